import Knowledge
import SystemModel

extension TargetDesign {
  /// A technique or product that the design needs and the team lacks.
  package struct SkillGap: Sendable {
    package let skill: String
    /// The ID of a learning topic.
    package let topic: String?
    package let simpler: String

    static func all(of candidate: Candidate, _ input: DesignInput) -> [SkillGap] {
      let skills = input.team.skills
      let options = Set(
        (candidate.sketch.choices + candidate.score.outlines).map(\.id)
          + candidate.sketch.placements.compactMap { $0.placement.explainedScheme?.option.id })
      var gaps = input.catalog.techniques.compactMap { technique -> SkillGap? in
        guard technique.options.contains(where: options.contains),
          let name = technique.names.first(where: { skills[$0]?.value == .unskilled })
        else { return nil }
        return SkillGap(skill: name, topic: technique.learningTopic, simpler: technique.simpler)
      }
      for (_, placement) in candidate.sketch.placements
      where input.team.skill(with: placement.offering, input.knowledge) == .unskilled
        && !gaps.contains(where: { $0.skill == placement.offering.id })
      {
        let topics = [placement.offering.id, placement.offering.skill ?? "", "start"]
        gaps.append(
          SkillGap(
            skill: placement.offering.id,
            topic: topics.first { id in input.knowledge.learning.contains { $0.id == id } },
            simpler: "Rehearse a failover and a restore before launch."))
      }
      return gaps
    }
  }
}
