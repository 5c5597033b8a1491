import Adviser
import Analysis
import Design
import Evidence
import Markup
import ReportModel
import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

extension Proposal {
  /// The decisions that have a benchmark, most important first, on the spec that they write.
  var recommendations: Recommendations {
    let measured = AdviceReport(advice).ranked.filter { $0.choice.benchmark != nil }
    guard var design = written?.analysis else { return Recommendations(spec) }
    let topics = measured.compactMap {
      $0.choice.benchmark.flatMap { ComparisonTopic(rawValue: $0.topic) }
    }
    if topics.contains(.transaction) || topics.contains(.detection) {
      design = design.placingServices() ?? design
    }
    let decisions = measured.compactMap { decision -> Recommendations.Decision? in
      decision.choice.benchmark.map {
        .init(
          topic: $0.topic, option: $0.option,
          subjects: subjects(of: decision, for: $0.topic, in: design.facts.graph), harm: $0.harm)
      }
    }
    var recommendations = Recommendations(design, decisions: decisions)
    recommendations.isAdvised = true
    return recommendations
  }

  /// The parts of the written spec that a comparison of a decision runs on.
  private func subjects(of decision: Decision, for topic: String, in graph: Graph) -> [String] {
    switch ComparisonTopic(rawValue: topic) {
    case .replication: unique(decision.items.compactMap { graph.item($0)?.home?.name })
    case .conflicts: decision.items
    case .fencing:
      unique(decision.operations.compactMap { graph.operation($0)?.plan.lock.value?.name })
    case .detection: decision.subjects
    default: decision.operations
    }
  }

  /// The stores and locks that only the written spec has, each with a phrase in the user's names.
  var newNames: [(name: String, phrase: String)] {
    guard let graph = written?.analysis.facts.graph else { return [] }
    func names(_ names: [String]) -> String {
      Phrasing.subjects(names, limit: 2, style: MarkdownText.code)
    }
    let stores = graph.stores.filter { spec.description.stores[$0.name] == nil }.map { store in
      (
        store.name,
        store.data.isEmpty
          ? "the \(store.role.rawValue) service"
          : "the database of \(names(store.data.map(\.name)))"
      )
    }
    let locks = graph.coordination.filter { spec.description.coordination[$0.name] == nil }.map {
      lock in
      let holders = graph.operations.filter { $0.plan.lock.value === lock }
      return (lock.name, "the lease of \(names(holders.map(\.name)))")
    }
    return stores + locks
  }
}

extension Analysis {
  /// The design with each of the user's services beside its data, or `nil` if all have a place.
  ///
  /// The advice places no service, but a simulation of messages between services needs their distances.
  fileprivate func placingServices() -> Analysis? {
    let regions = (description.topology?.value.regions.entries ?? []).filter {
      $0.value.kind == nil
    }
    let open = facts.graph.services.filter {
      !$0.isExternal && $0.value.runsIn.isEmpty
        && description.blueprints.owner(of: $0.name, in: "services") == nil
    }
    let edits = open.compactMap { service -> SpecEdit? in
      let leader = service.operations.flatMap(\.stores).lazy.compactMap(\.nodes.leader?.region)
        .first
      guard let region = regions.first(where: { $0.name == leader }) ?? regions.first else {
        return nil
      }
      let zones = region.value.zoneNames.map { "\(region.name)/\($0)" }
      let places = (zones.isEmpty ? [region.name] : zones).map(YAMLValue.text)
      return SpecEdit(["services", service.name, "runs_in"], to: .list(places))
    }
    return edits.isEmpty ? nil : evaluating(SpecEditor(facts.file).applying(edits))
  }
}

extension ReportedEvidence {
  /// Replaces names in the benchmarks' texts.
  func renaming(_ names: [(name: String, phrase: String)]) -> ReportedEvidence {
    func renamed(_ text: String) -> String {
      Sentences.split(
        names.reduce(text) { $0.replacing(MarkdownText.code($1.name), with: $1.phrase) }
      )
      .map(English.capitalized).joined(separator: " ")
    }
    let all = benchmarks.map {
      Benchmark(
        topics: $0.topics, subject: $0.subject, title: renamed($0.title), setup: renamed($0.setup),
        heading: $0.heading, columns: $0.columns, options: $0.options,
        conclusion: renamed($0.conclusion), replay: $0.replay)
    }
    return ReportedEvidence(benchmarks: all, command: command, machine: machine)
  }
}
