import Knowledge
import Markup
import Reporting

/// The steps of the report, each after its prerequisites, divided where the severity drops.
struct PlanPhases {
  let builder: ReviewBuilder

  private var findings: [PresentedFinding] { builder.brief }

  var phases: [Review.Plan.Phase] {
    let steps = findings.indices.filter { findings[$0].severity >= .low }
    let serious = withPrerequisites(Array(steps.prefix { findings[$0].severity >= .high }))
    let ordered = withPrerequisites(steps)
    let decisions = builder.numbering.proposals.isEmpty ? [] : [decisions(after: ordered.count)]
    let parts = [
      ("Serious findings", serious, []),
      ("Hardening", Array(ordered.dropFirst(serious.count)), decisions),
    ].filter { !$0.1.isEmpty || !$0.2.isEmpty }
    return parts.enumerated().map { place, part in
      let (title, own, more) = part
      return .init(
        number: place + 1, title: title,
        steps: zip((place == 0 ? 1 : serious.count + 1)..., own).map {
          .init(number: $0, text: text(of: $1))
        } + more,
        exit: own.isEmpty
          ? nil : "\(Numbering.list("F", own.sorted())) \(own.count == 1 ? "is" : "are") closed.")
    }
  }

  private func withPrerequisites(_ steps: [Int]) -> [Int] {
    var (seen, ordered): (Set<Int>, [Int]) = ([], [])
    func add(_ step: Int) {
      guard findings.indices.contains(step), seen.insert(step).inserted else { return }
      findings[step].earlierSteps.forEach(add)
      ordered.append(step)
    }
    steps.forEach(add)
    return ordered
  }

  /// The fix, followed by the finding's ID and by any subjects that the fix does not mention.
  private func text(of index: Int) -> String {
    let finding = findings[index]
    let system = builder.analysis.description.system.value.name.value
    let subjects = finding.places.map(\.subject).filter { $0 != system }
    let missing = subjects.filter { !finding.mainChange.contains(MarkdownText.code($0)) }
    let also = missing.count < subjects.count ? "also for" : "affects"
    let notes =
      [Numbering.findingID(index)] + (missing.isEmpty ? [] : ["\(also) \(builder.names(missing))"])
    let condition =
      finding.isPresumed ? " Skip this step if the system already has this safeguard." : ""
    return "\(finding.mainChange)\(condition) (\(notes.joined(separator: ", ")))"
  }

  private func decisions(after count: Int) -> Review.Plan.Step {
    let ids = Numbering.list(
      "D", Array(0..<min(builder.numbering.proposals.count, ReviewBuilder.rowLimit)))
    return .init(
      number: count + 1,
      text:
        "Implement \(count > 0 ? "the remaining parts of " : "")\(ids), as adopted in this review.")
  }
}
