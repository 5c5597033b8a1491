import Expressions
import Knowledge

/// Orders an operation's steps as a saga and determines which compensations each failure triggers.
struct SagaPlanner {
  let facts: FactBase
  let knowledge: KnowledgeBase

  /// Returns the operation's saga, or `nil` if fewer than two steps change state.
  func plan(_ subject: Subject) -> SagaPlan? {
    var taken: Set<String> = []
    var steps = subject.record.records("steps").enumerated().map { StatedStep($1, $0, &taken) }
    for index in steps.indices { steps[index].settle(before: steps[(index + 1)...]) }
    guard steps.filter(\.changesState).count > 1 else { return nil }
    let events = subject.record.records("publishes").compactMap { $0.string("event") }
    let ordered = SagaOrder(steps, events: events)
    return SagaPlan(
      steps: ordered.planned, pivot: ordered.pivot, gaps: ordered.gaps,
      // Countermeasures are needed only if a compensation can roll back state that others saw.
      countermeasures: ordered.planned.contains { !$0.undos.isEmpty }
        ? countermeasures(subject) : [])
  }

  private func countermeasures(_ subject: Subject) -> [(Countermeasure, BoundText)] {
    let bindings = facts.bindings(subject)
    return knowledge.countermeasures.compactMap { measure in
      guard case .bool(true) = measure.when.evaluate(bindings) else { return nil }
      return (measure, facts.bind(measure.text, subject))
    }
  }
}

/// A step as declared in the spec. A property is `nil` if the spec does not set it.
private struct StatedStep {
  let name: String
  let specIndex: Int
  let participants: [String]
  let undo: String?
  let isUndoReliable: Bool?
  let isIdempotent: Bool?
  let isRetriable: Bool?
  private(set) var changesState: Bool
  /// Whether the step looks like a read-only call: it is idempotent without an idempotency key and
  /// has no compensation.
  let mayBeReadOnly: Bool
  let isExternal: Bool
  let keyless: [String]
  /// Whether the step writes data and calls no service.
  let isLocalWrite: Bool
  /// Whether the step takes an hour or more, which suggests that it is manual.
  let isManual: Bool
  /// Whether the step writes only derived data.
  let isDerived: Bool
  /// Whether the step's writes are harmless if the operation is aborted.
  let mayStay: Bool

  /// Creates a step from its fact record. `taken` holds the data items that earlier steps write,
  /// and this step's items are added to it.
  init(_ record: Record, _ specIndex: Int, _ taken: inout Set<String>) {
    self.specIndex = specIndex
    name = record.string("name") ?? ""
    undo = record.string("undo").flatMap { $0.isEmpty ? nil : $0 }
    isUndoReliable = record.bool("undo_reliable")
    isIdempotent = record.bool("idempotent")
    let written = Set(record.records("writes").map { $0.string("class") ?? "" })
    isLocalWrite = !written.isEmpty && record.records("calls").isEmpty
    isDerived = isLocalWrite && Self.derived.isSuperset(of: written)
    mayStay = isLocalWrite && Self.harmless.isSuperset(of: written)
    let isRefusable = record.records("writes").contains { data in
      guard case .string(let name)? = data["name"] else { return false }
      return taken.insert(name).inserted && Self.isContended(data)
    }
    // By default, a write of derived data is retriable, because that data can be rebuilt. A
    // contended resource (which can sell out) and a step that takes hours (a manual decision) can
    // be rejected for good, so they are not retriable.
    isManual =
      if case .duration(let time)? = record["duration"] { time >= .seconds(3600) } else { false }
    isRetriable =
      record.bool("retriable") ?? (isDerived ? true : isRefusable || isManual ? false : nil)
    isExternal = record.bool("is_external") ?? false
    let takesKey = record.records("calls").contains { $0["idempotency_keys"] == .bool(true) }
    mayBeReadOnly =
      isExternal && written.isEmpty && undo == nil && isIdempotent == true && !takesKey
      && record.bool("retriable") == nil
    changesState = record.bool("changes_state") ?? false
    keyless = record.records("calls").filter { $0.bool("idempotency_keys") == false }.compactMap {
      $0.string("name")
    }
    participants = record.list("participants").map(ValueText.plain)
  }

  /// Whether the data is a limited resource that is allocated first come, first served.
  private static func isContended(_ data: Record) -> Bool {
    contendedClasses.contains(data.string("class") ?? "")
      && scarce.contains { data.list("invariants").contains(.string($0)) }
  }

  private static let contendedClasses: Set = ["inventory", "booking", "uniqueness"]
  private static let scarce: Set = ["unique", "exactly-one", "non-negative", "upper-bound"]
  private static let derived: Set = ["feed", "search", "analytics"]
  private static let harmless = derived.union([
    "uniqueness", "coordination", "session", "audit-log", "telemetry",
  ])

  /// Marks a call that looks read-only as having no side effects, provided that the later steps do
  /// more than record its result.
  mutating func settle(before later: some Sequence<StatedStep>) {
    if mayBeReadOnly, later.contains(where: { $0.undo != nil || $0.isManual || !$0.isLocalWrite }) {
      changesState = false
    }
  }

  /// Whether the step can neither be compensated nor be retried until it succeeds.
  var isIrrevocable: Bool { changesState && undo == nil && isRetriable != true }
}

/// The steps in saga order.
private struct SagaOrder {
  let planned: [SagaPlan.Step]
  let pivot: Int?
  let gaps: [SagaPlan.Gap]

  init(_ steps: [StatedStep], events: [String]) {
    // The pivot is the last irrevocable step. External and manual steps take precedence over other
    // calls, and calls take precedence over local writes, which can be retried until they succeed.
    // If no step is irrevocable, the pivot is the last step before the retriable steps.
    let deciding =
      steps.last { $0.isIrrevocable && ($0.isExternal || $0.isManual) }
      ?? steps.last { $0.isIrrevocable && !$0.isLocalWrite }
    let irrevocable = (deciding ?? steps.last(where: \.isIrrevocable))?.specIndex
    let boundary = irrevocable ?? steps.lastIndex { $0.undo != nil } ?? -1
    var order: [StatedStep] = []
    var tail: [StatedStep] = []
    for step in steps where step.specIndex != irrevocable {
      let isLate = step.specIndex > boundary
      // Local steps keep their position because later steps depend on them. For example, a later
      // step may need a claimed key or an amount, or may need the old leader to be stopped before
      // it starts a new one.
      let mayMove = step.undo == nil && (step.isExternal || step.isDerived)
      let isTail =
        step.changesState
        && (step.isRetriable == true && (mayMove || isLate) || step.isIrrevocable && isLate)
      if isTail { tail.append(step) } else { order.append(step) }
    }
    var pivot: Int?
    if let irrevocable {
      pivot = order.count
      order.append(steps[irrevocable])
    } else if !tail.isEmpty {
      pivot = order.lastIndex(where: \.changesState)
    }
    // If every step is retried until it succeeds, nothing is ever compensated.
    let forward = pivot.map { $0 + 1 } ?? (tail.isEmpty ? nil : order.count)
    order += tail
    self.pivot = pivot
    planned = Self.planned(order, pivot, forward: forward ?? order.count)
    gaps = Self.gaps(order, pivot) + [Self.noRecord(order, pivot, events)].compactMap(\.self)
  }

  /// Detects an external pivot whose outcome is never recorded. If a local write precedes the pivot
  /// but no local write follows it, the written record stays pending.
  private static func noRecord(_ order: [StatedStep], _ pivot: Int?, _ events: [String])
    -> SagaPlan.Gap?
  {
    guard let pivot, order[pivot].isExternal,
      !order[(pivot + 1)...].contains(where: \.isLocalWrite),
      let store = order[..<pivot].last(where: \.isLocalWrite)?.participants.first
    else { return nil }
    return .noRecord(pivot: order[pivot].name, store: store, events: events)
  }

  /// Gives each step its role and compensations. Steps from index `forward` on are retried until
  /// they succeed.
  private static func planned(
    _ order: [StatedStep], _ pivot: Int?, forward: Int
  ) -> [SagaPlan.Step] {
    order.enumerated().map { index, step in
      let isAfter = index >= forward
      let role: SagaPlan.Role =
        !step.changesState
        ? .check : index == pivot ? .pivot : isAfter ? .retriable : .compensatable
      let before = isAfter ? [] : order[..<index]
      return SagaPlan.Step(
        name: step.name, place: step.specIndex, role: role, participants: step.participants,
        isExternal: step.isExternal, keyless: step.keyless,
        undos: before.reversed().compactMap(\.undo),
        staying: before.filter { $0.changesState && $0.undo == nil && !$0.mayStay }.map(\.name),
        undo: step.undo, mayStay: step.mayStay)
    }
  }

  private static func gaps(_ order: [StatedStep], _ pivot: Int?) -> [SagaPlan.Gap] {
    order.enumerated().flatMap { index, step -> [SagaPlan.Gap] in
      guard step.changesState else { return [] }
      var gaps: [SagaPlan.Gap] = []
      if let pivot, index < pivot, step.undo == nil, !step.mayStay {
        gaps.append(.noUndo(step: step.name, pivot: order[pivot].name))
      }
      if let pivot, index > pivot, step.isRetriable != true {
        let name = order[pivot].name
        gaps.append(
          step.isRetriable == false
            ? .refusableAfterPivot(step: step.name, pivot: name)
            : .perhapsRefusableAfterPivot(step: step.name, pivot: name))
      }
      if let undo = step.undo, step.isUndoReliable == false, pivot.map({ index < $0 }) ?? true {
        gaps.append(.unreliableUndo(step: step.name, undo: undo))
      }
      if step.isIdempotent == false {
        gaps.append(.notIdempotent(step: step.name, keyless: step.keyless))
      }
      return gaps
    }
  }
}
