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
  /// The delay before the recovery job claims a new row of `table`, and the claim's duration, in
  /// seconds.
  package var claim = (wait: 0.0, lease: 0.0)
  /// Whether the outline describes all steps of its operation, rather than only their recovery.
  package var isWhole = false
  /// The paths of the other spec elements that the outline covers: the operation's lock, or the
  /// items that a job writes.
  var parts: [String] = []

  /// A decision option that supplies a subject's protocol outline, before the outline's timers and
  /// texts are computed.
  private struct Match {
    let topic: DecisionTopic
    let option: DecisionOption
    let subject: Subject
    var operation: OperationNode?
    var tableName: String?
    var table: Table?
  }

  /// The tables of the outlines. Unlike the timers, they need no estimates of failover times.
  static func tables(in facts: FactBase, knowledge: KnowledgeBase) -> [Table] {
    matches(in: facts, knowledge: knowledge, pending: []).compactMap(\.table)
  }

  /// The outlines of a system that is still to be built.
  ///
  /// - Parameter pending: The operations that respond before they make their calls.
  package static func all(in facts: FactBase, knowledge: KnowledgeBase, pending: Set<String> = [])
    -> [TargetDesign.Choice]
  {
    matches(in: facts, knowledge: knowledge, pending: pending).map { match in
      let (option, subject) = (match.option, match.subject)
      guard let operation = match.operation else {
        let item = subject.kind == .data ? facts.graph.item(subject.name) : nil
        return .init(
          option, of: match.topic, for: subject, in: facts,
          figures: item.map { figures(of: $0, in: facts.graph) } ?? [:])
      }
      let parameters = OutlineParameters(operation, facts)
      var choice = TargetDesign.Choice(
        option, of: match.topic, for: subject, in: facts,
        figures: parameters.figures.merging([
          "table": match.tableName.map(code),
          pending.contains(subject.name) ? "pending" : "waits": "",
        ]) { $1 })
      choice.outline?.isWhole = option.recipe.covers.contains(wholeHazard)
      let jobs = option.id == "claimed-job" ? operation.writes.map(\.record.path) : []
      choice.outline?.parts =
        jobs + [operation.plan.lock.stated?.value.record.path].compactMap(\.self)
      choice.outline?.table = match.table
      let waits = ["send-after-commit": 0, "tracked-object": parameters.uploadAge]
      let age = parameters.recovery.age
      choice.outline?.claim = (wait: waits[option.id] ?? age, lease: age)
      return choice
    }
  }

  private static func matches(in facts: FactBase, knowledge: KnowledgeBase, pending: Set<String>)
    -> [Match]
  {
    let graph = facts.graph
    guard graph.description.isNew else { return [] }
    var tables = Set(graph.data.map(\.name))
    let own = knowledge.topics.filter { $0.isCustom && $0.use != nil }
    return knowledge.topics.filter { $0.use?.stage == .outlines }.flatMap { topic in
      facts.all(topic.subject).compactMap { subject -> Match? in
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
        var match = Match(topic: topic, option: option, subject: subject, operation: operation)
        guard let operation else { return match }
        // An outline for a whole operation applies only if the spec does not give its steps.
        guard !option.recipe.covers.contains(wholeHazard) || operation.lacksProtocol else {
          return nil
        }
        guard let suffix = option.recipe.table else { return match }
        let name = unusedName("\(subject.name)-\(suffix)", tables.contains)
        tables.insert(name)
        match.tableName = name
        match.table = OutlineParameters(operation, facts).store.map {
          Table(
            name: name, store: $0.name, rate: facts.budgets.rate(of: operation),
            averageRate: facts.averageRate(of: operation))
        }
        return match
      }
    }
  }

  /// An outline that addresses this finding category describes all the steps of its operation.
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
  var tables: [Outline.Table] { compactMap(\.outline?.table) }

  /// The operations whose steps are only outlined.
  package var outlinedOperations: [String] {
    unique(filter { $0.outline?.isWhole == true }.map(\.subject))
  }

  /// The outline that provides a requirement of an operation.
  func providing(_ kind: RequirementKind, for operation: String) -> TargetDesign.Choice? {
    first { $0.path == ["operations", operation] && $0.outline?.provides.contains(kind) == true }
  }

  /// The protocol outline to report instead of a requirement's result. The result no longer
  /// applies, because the outline replaces the steps that were analyzed.
  func answering(_ result: RequirementResult, of operation: OperationNode) -> TargetDesign.Choice? {
    if let outline = providing(result.kind, for: operation.name) { return outline }
    guard result.kind.dependsOnProtocol, result.kind != .deadline, result.finding == nil else {
      return nil
    }
    let required = operation.plan.requirements
    // Keep the analyzed result if no protocol could meet the requirement: exactly-once calls
    // without an idempotency key, or isolation across separate commits.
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
