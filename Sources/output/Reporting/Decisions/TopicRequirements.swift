import Analysis
import Knowledge
import Markup
import SystemGraph
import SystemModel

/// The stated requirements that concern one topic, and how they fare.
struct TopicRequirements {
  private struct Entry {
    let text: String
    let operation: String
    let verdict: RequirementVerdict
  }

  private let entries: [Entry]
  private let names: ([String]) -> String

  /// - Parameter operations: Indices into the operations of the analysis.
  init(
    _ topic: DesignTopic, of operations: [Int], in graph: Graph, verdicts: [[RequirementVerdict]],
    names: @escaping ([String]) -> String
  ) {
    self.names = names
    entries = zip(operations, verdicts).flatMap { index, verdicts in
      let node = graph.operations[index]
      return verdicts.filter { $0.isStated && topic.kinds.contains($0.kind) }.compactMap {
        verdict in
        node.plan.requirements.text(of: verdict.kind).map {
          Entry(text: $0, operation: node.name, verdict: verdict)
        }
      }
    }
  }

  var isEmpty: Bool { entries.isEmpty }
  /// The findings that threaten them.
  var findings: [Finding] {
    entries.flatMap { [$0.verdict.threat, $0.verdict.doubt] }.compactMap(\.self)
  }

  var sentence: String? { list(entries).map { "You ask for \($0)" } }

  var broken: String? {
    let failing = entries.filter { $0.verdict.hasGap || $0.verdict.threat != nil }
    let certain = failing.filter { $0.verdict.status == .notMet }
    let shown = certain.isEmpty ? failing : certain
    let verb = unique(shown.map(\.text)).count == 1 ? "is" : "are"
    return list(shown).map { "\($0) \(verb) \(certain.isEmpty ? "at risk" : "not met")" }
  }

  /// The operations whose staleness bound nothing enforces.
  var unenforced: [String] {
    entries.filter { $0.verdict.kind == .staleness && $0.verdict.hasGap }.map(\.operation)
  }

  var undecided: String? {
    let open = entries.filter(\.verdict.isUndecided)
    return open.isEmpty
      ? nil : "The spec says too little to check that for \(names(unique(open.map(\.operation))))"
  }

  private func list(_ entries: [Entry]) -> String? {
    entries.isEmpty ? nil : names(unique(entries.map(\.text)))
  }
}

extension DesignTopic {
  var kinds: [RequirementKind] {
    switch self {
    case .partitions: [.onPartition]
    case .consistency: [.consistency, .staleness]
    case .replication: [.survive, .dataLoss]
    case .transactions: [.atomicity, .exactlyOnce]
    case .clocks: [.ordering]
    case .detection: [.recoveryTime]
    case .election, .conflicts: []
    }
  }
}

extension Requirements {
  /// A requirement as the spec could state it; `nil` if it demands nothing.
  func text(of kind: RequirementKind) -> String? {
    func bound(_ duration: Duration?) -> String? {
      duration.flatMap {
        $0 == .endless ? nil : $0 == .zero ? "0s" : ValueText.time($0).filter { $0 != " " }
      }
    }
    let value: String? =
      switch kind {
      case .onPartition: onPartition?.value.rawValue
      case .consistency: consistency?.value.rawValue
      case .staleness: bound(staleness?.value.duration)
      case .survive: survive?.value.rawValue
      case .dataLoss: dataLoss?.value.duration == .zero ? "none" : bound(dataLoss?.value.duration)
      case .atomicity: atomicity?.value.rawValue
      case .exactlyOnce: "true"
      case .ordering: ordering?.value.rawValue
      case .recoveryTime: bound(recoveryTime?.value)
      case .deadline: bound(deadline?.value)
      case .availability, .latency: nil
      }
    if kind == .consistency, value == nil { return session.values.first?.rawValue }
    return value.map { kind == .exactlyOnce ? kind.rawValue : "\(kind.rawValue): \($0)" }
  }
}
