import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// A generic prose description of a protocol. It is neither written into the spec nor checked.
///
/// Outlines are derived from a complete spec, so a target has the same outlines as its proposal.
package struct Outline: Sendable {
  /// The table in which the outlined protocol records each attempt.
  package struct Table: Sendable {
    package let name: String
    package let store: String
    /// The rows per second at peak, and on average.
    let rate: Double
    let averageRate: Double
    /// The delay before the recovery job claims a new row, and the claim's duration, in seconds.
    package let wait: Double
    package let lease: Double

    /// The time for which a row is kept so that it detects repeats, in seconds.
    package static let retention = 30 * 86400.0
    static let rowSize = 300.0
  }

  /// The timing of the recovery job that resumes unfinished attempts, in seconds.
  package struct Recovery: Sendable {
    package let age: Double
    package let interval: Double
    /// The time after which the job gives up; `nil` if nothing limits it.
    package let span: Double?
    /// Whether the work is safe to repeat, and whether an idempotency key makes it so.
    package let isRepeatable: Bool
    package let isKeyed: Bool
    package let canLookUp: Bool
  }

  package let premise: [String]
  package let rules: [String]
  /// What only the user can decide, and how to write it down.
  package let decisions: [String]
  /// The categories of the findings that the outlined protocol addresses, such as `dual-write`.
  let covers: [String]
  /// The requirements of its operation that hold once it is implemented.
  let provides: [RequirementKind]
  package var table: Table?
  /// Whether the outline describes all steps of its operation, rather than only their recovery.
  package var isWhole = false
  /// The paths of the other subjects that the outline covers: a lock, or the rows of a job.
  var parts: [String] = []

  /// The outlines of a system that is still to be built.
  ///
  /// - Parameter pending: The operations that respond before they make their calls.
  package static func all(in facts: FactBase, knowledge: KnowledgeBase, pending: Set<String> = [])
    -> [TargetDesign.Choice]
  {
    let graph = facts.graph
    guard graph.description.isNew else { return [] }
    var tables = Set(graph.data.map(\.name))
    let own = knowledge.topics.filter { $0.isCustom && $0.use != nil }
    return knowledge.topics.filter { $0.use?.stage == .outlines }.flatMap { topic in
      facts.all(topic.subject).compactMap { subject -> TargetDesign.Choice? in
        let operation = subject.kind == .operation ? graph.operation(subject.name) : nil
        guard operation?.service?.value.legacy?.value != true,
          graph.description.blueprints.owner(ofPath: subject.path) == nil,
          case let options = facts.options(of: topic, for: subject).map(\.option), !options.isEmpty
        else { return nil }
        let wanted = RetiredRewrites.outlines(for: subject, in: facts, topics: own)
        let isPending = operation != nil && pending.contains(subject.name)
        // An operation that responds `pending` needs an option that records requests in a table, so
        // that a background job can finish them.
        let option =
          options.first { wanted.contains($0.id) } ?? options.first {
            !isPending || $0.recipe.table != nil
          } ?? options[0]
        guard let operation else {
          let item = subject.kind == .data ? graph.item(subject.name) : nil
          return .init(
            option, of: topic, for: subject, in: facts,
            figures: item.map { figures(of: $0, in: graph) } ?? [:]
          )
        }
        // An outline for a whole operation applies only if the spec does not give its steps.
        let isWhole = option.recipe.covers.contains(Self.wholeHazard)
        guard !isWhole || operation.lacksProtocol else { return nil }
        let parameters = OutlineParameters(operation, facts)
        let name = option.recipe.table.map { unusedName("\(subject.name)-\($0)", tables.contains) }
        if let name { tables.insert(name) }
        var choice = TargetDesign.Choice(
          option, of: topic, for: subject, in: facts,
          figures: parameters.figures.merging([
            "table": name.map(code), isPending ? "pending" : "waits": "",
          ]) { $1 })
        choice.outline?.isWhole = isWhole
        let jobs = option.id == "claimed-job" ? operation.writes.map(\.record.path) : []
        choice.outline?.parts =
          jobs + [operation.plan.lock.stated?.value.record.path].compactMap(\.self)

        if let name, let store = parameters.store {
          let waits = ["send-after-commit": 0, "tracked-object": parameters.uploadAge]
          choice.outline?.table = Table(
            name: name, store: store.name, rate: facts.budgets.rate(of: operation),
            averageRate: facts.averageRate(of: operation),
            wait: waits[option.id] ?? parameters.recovery.age, lease: parameters.recovery.age)
        }
        return choice
      }
    }
  }

  /// The finding category that marks an outline as covering a whole operation.
  private static let wholeHazard = "dual-write"

  private static func figures(of item: DataNode, in graph: Graph) -> Figures {
    let lifetime = item.value.expiresAfter?.value.inSeconds
    return [
      "lifetime": lifetime.map(timeText), "states": codes(item.value.transient.values),
      "ambiguous": item.value.transient.isEmpty ? "" : nil,
      "interval": lifetime.map { timeText(roundTime(min(60, $0 / 10))) },
    ].merging(Convergence.figures(of: item, in: graph)) { $1 }
  }
}

extension [TargetDesign.Choice] {
  /// The operations whose steps are only outlined.
  package var outlinedOperations: [String] {
    unique(filter { $0.outline?.isWhole == true }.map(\.subject))
  }

  /// The outline that provides a requirement of an operation.
  func providing(_ kind: RequirementKind, for operation: String) -> TargetDesign.Choice? {
    first { $0.path == ["operations", operation] && $0.outline?.provides.contains(kind) == true }
  }

  /// The outline that supersedes a requirement's result, because it replaces the analyzed steps.
  func answering(_ result: RequirementResult, of operation: OperationNode) -> TargetDesign.Choice? {
    if let outline = providing(result.kind, for: operation.name) { return outline }
    guard result.kind.dependsOnProtocol, result.kind != .deadline, result.finding == nil else {
      return nil
    }
    let required = operation.plan.requirements
    // An outline cannot excuse what no protocol provides: exactly-once calls without an idempotency
    // key, or isolation across separate commits.
    let isBeyondOutline =
      switch result.kind {
      case .exactlyOnce:
        required.exactlyOnce?.value == true
          && !operation.effects.allSatisfy { $0.takesKeys || $0.value.statusLookup?.value == true }
      case .atomicity: required.atomicity?.value == .allOrNothing && operation.lacksProtocol
      default: result.isStated
      }
    return first {
      !isBeyondOutline && $0.path == ["operations", operation.name]
        && ($0.outline?.isWhole == true || $0.topic == "stated-sagas")
    }
  }

  /// Whether a finding describes the hazard that one of the outlines addresses.
  package func cover(_ finding: Finding) -> Bool {
    contains { choice in
      guard let outline = choice.outline,
        outline.covers.contains(finding.rule.category) || outline.covers.contains(finding.rule.id)
      else { return false }
      if ([choice.path.joined(separator: ".")] + outline.parts).contains(finding.subject.path) {
        return true
      }
      // Also match by the trace's operations, because a race can be reported on the other
      // operation, and a stuck row on its item.
      let isRace = finding.rule.category == "check-then-act-race"
      guard let violation = finding.violation else { return false }
      return (isRace || finding.subject.kind == .data)
        && choice.operations.contains(where: violation.operations.contains)
    }
  }
}
