import Analysis
import Budgets
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Determines whether and how the design meets the requirements on operations.
extension NeedsTable {
  func answer(_ need: StatedNeed, of operation: OperationNode) -> Answer? {
    switch need.key {
    case _ where need.path[2] == "requirements":
      requirement(need.key, of: operation, isInherited: false)
        ?? RequirementKind(rawValue: need.key).map { _ in
          .notDesigned("It does not apply to what this operation does.")
        }
    case "repeated_by_users", "once_per":
      requirement("exactly_once", of: operation, isInherited: false)
    case "follows":
      requirement("session", of: operation, isInherited: false)
        ?? requirement("consistency", of: operation, isInherited: false)
    case "not_before": step(for: operation.name, topic: "waits")
    case "pushes":
      budget(.pushes, of: [operation.service ?? operation]).flatMap {
        $0.status == .missed ? $0 : nil
      } ?? step(for: operation.name, topic: "pushes")
    case "progress", "coordinated_by": requirement("atomicity", of: operation, isInherited: false)
    case "burst": burst(of: operation)
    default: nil
    }
  }

  /// Whether and how an operation meets a requirement; `nil` if the requirement does not apply.
  func requirement(_ name: String, of operation: OperationNode, isInherited: Bool) -> Answer? {
    guard let kind = RequirementKind(rawValue: name) else { return nil }
    if let design = target.blueprints.owning(operation.name), kind.dependsOnProtocol {
      // A system-wide deadline applies only to background work.
      if kind == .deadline, isInherited, design.text.needs[name] == nil { return nil }
      return answer(to: name, by: design)
    }
    if let outline = target.choices.providing(kind, for: operation.name) {
      return .yours(outline.outline?.premise.last ?? "See the outline for \(code(operation.name)).")
    }
    let own = results[operation].filter { $0.kind == kind && ($0.isStated || !isInherited) }
    let result = own.max { $0.conclusion.isBetter(than: $1.conclusion) }
    let work = instructions(for: kind, of: operation)
    guard let result, result.conclusion.caveat != .unchecked else {
      return isInherited ? nil : work
    }
    if [.latency, .availability].contains(kind), !result.checked.holds,
      let callees = deferredCalls(of: operation.name)
    {
      return .yours(
        "The outline takes the call to \(callees) out of the request. The rest is not estimated.")
    }
    if let outline = target.choices.answering(result, of: operation) { return Answer(outline) }
    if result.conclusion.status == .notMet {
      var answer = Answer(result.conclusion)
      // Suggest an alternative design only if the score records this miss, because alternatives are
      // compared by score.
      if target.score.shortfalls.contains(where: {
        $0.subject == operation.name && $0.requirement == name
      }) {
        answer.how += target.remedy(for: name)
      }
      return answer
    }
    // Show the estimate itself, which is more informative than the finding that reports it.
    if result.checked.caveat == .assumedShortfall {
      return Answer(result.checked)
    }
    if result.conclusion.caveat == .needsOperator { return .yours(Answer(result.conclusion).how) }
    // Show instructions on what to build only if no finding is attached to the requirement's
    // result.
    return (result.finding == nil ? work : nil) ?? Answer(result.conclusion)
  }

  /// What the team must build so that a requirement holds; `nil` if the stores provide it.
  private func instructions(for kind: RequirementKind, of operation: OperationNode) -> Answer? {
    switch kind {
    case .exactlyOnce: outline(of: operation) ?? repeats(of: operation)
    case .atomicity: outline(of: operation) ?? transaction(of: operation)
    case .ordering: ordering(of: operation)
    case .session where operation.value.sessionKind != nil:
      step(for: operation.name, topic: "read-source")
    case .consistency: outline(of: operation)
    case .onPartition, .staleness: step(for: operation.name, topic: "disconnected-clients")
    case .dataLoss where choice(for: operation.name, topic: "disconnected-clients") != nil:
      .yours(
        "It holds only once a change has been sent. Until then, the change is lost with its location."
      )
    case .latency, .deadline:
      target.choices.first { $0.subject == operation.name && $0.id == "lock-tested-row" }?.problem
        .map {
          .yours("\($0) The estimate holds only with the copies of that row.")
        }
    default: nil
    }
  }

  /// The services that an operation calls after it responds, as text; `nil` if it defers no calls.
  func deferredCalls(of operation: String) -> String? {
    guard
      choice(for: operation, topic: "remote-calls")?.id == "send-after-commit"
        || target.settled?.pending.contains(operation) == true
    else {
      return nil
    }
    return codes(graph.operation(operation)?.effects.map(\.name) ?? [])
  }

  // MARK: Effects

  private func repeats(of operation: OperationNode) -> Answer? {
    if operation.plan.idempotencyKey.value != nil
      || operation.plan.steps.contains(where: { $0.key != nil })
    {
      return .yours("An idempotency key detects a duplicate.")
    }
    return operation.plan.isSafeToRepeat == true
      || operation.plan.writes.contains { !$0.states.isEmpty }
      ? .yours("Its writes must change nothing when they are repeated.") : nil
  }

  private func transaction(of operation: OperationNode) -> Answer? {
    guard operation.value.steps.count < 2, operation.effects.isEmpty else {
      return .yours("By its own `steps`.")
    }
    guard operation.writtenStores.count == 1, operation.writtenStores[0].provided.has(.transactions)
    else { return nil }
    return .yours("Make its writes in one transaction in \(operation.writtenStores.labels).")
  }

  private func ordering(of operation: OperationNode) -> Answer? {
    guard operation.consumes.isEmpty else { return nil }
    let topics = ["ordered-overwrites", "clocks-and-ordering", "gapless-numbers"]
    let engine = operation.writtenStores.lazy.compactMap {
      step(for: $0.name, topic: "in-memory-state")
    }.first
    let own = topics.lazy.compactMap { choice(for: operation.name, topic: $0) }.first {
      !$0.recipe.isEmpty
    }
    return engine ?? own.map { .yours($0.recipe[0]) }
  }

  private func burst(of operation: OperationNode) -> Answer? {
    let limited = operation.calls.first {
      $0.value.rateLimit != nil && $0.value.destinations == nil
    }
    return limited.flatMap { step(for: $0.name, topic: "call-limits") }
      ?? (operation.burstRate == nil
        ? .notDesigned("The sizes follow `rate`. With a `deadline`, they cover the burst too.")
        : outline(of: operation)
          ?? .yours(
            "The stores are sized for its own writes within the deadline. Test the whole path."))
  }
}
