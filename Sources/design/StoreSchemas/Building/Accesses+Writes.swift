import Design
import SystemGraph
import SystemModel

/// Builds the statements that write an item.
extension Accesses {
  /// Whether a write stores an amount that the application computed from the one that it read.
  func setsAmount(_ write: OperationPlan.ItemAccess) -> Bool {
    rewritesAmount(write) && operation.reads.contains(identical: item)
      && operation.polledItem !== item
  }

  private func rewritesAmount(_ write: OperationPlan.ItemAccess) -> Bool {
    rows.layout.hasAmount && [.update, .upsert].contains(change(write)) && write.newState == nil
      && write.fields.allSatisfy { $0 == "all" }
  }

  /// The statements for one write. `failure` says what to do if a bound or unique key rejects it.
  func write(
    _ write: OperationPlan.ItemAccess, in step: OperationPlan.Step,
    failure: Statement.NoRowAction = .stop
  )
    -> [Procedure.Action]
  {
    switch change(write) {
    case .unknown:
      [
        .missing(
          "The write of \(rows.name). Set its `update`, to say whether it inserts a row or changes one."
        )
      ]
    case .insert, .insertIfAbsent: inserts(write, failure: failure).map(Procedure.Action.run)
    default: update(write, in: step, failure: failure).map(Procedure.Action.run)
    }
  }

  private func update(
    _ write: OperationPlan.ItemAccess, in step: OperationPlan.Step, failure: Statement.NoRowAction
  ) -> [Statement] {
    let change = change(write)
    var statement = Statement(
      .update, rows.name, key: rows.key, onNoRow: Statement.NoRowAction(write.otherwise))
    let states =
      known(write.states).isEmpty && isFirst(write, in: step) ? polledStates : known(write.states)
    statement.conditions = Condition.status(states) + timeliness(states)
    if operation.leasesRows, !operation.lacksProtocol, !states.isEmpty,
      states.allSatisfy(polledStates.contains)
    {
      statement.conditions.append(Lease.fence)
    }
    if !operation.leasesRows, !polledStates.isEmpty, isFirst(write, in: step) {
      statement.lockSubstitute = poll.conditions
    }
    if rows.comparesVersion(write, by: operation) {
      statement.conditions.append(Condition(.version, .equal, .computed(rows.parameter("version"))))
      statement.onNoRow = .retry
    }
    if change == .delete {
      statement.kind = .delete
      if statement.conditions.isEmpty { statement.onNoRow = nil }
      return [statement]
    }
    statement.assignments =
      transition(to: write.newState, from: states, in: step) + fields(of: write)
    if change == .upsert
      || change == .increment && rows.table.bounds.isEmpty && write.states.isEmpty
    {
      statement.kind = .upsert
      statement.initial = newValues(state: states.first ?? write.newState)
    }
    if write.newState == nil, [.update, .upsert].contains(change) {
      // A write of the whole row also sets the indexed columns, because they can change too.
      if write.fields.allSatisfy({ $0 == "all" }), !rewritesAmount(write) {
        let indexed = rows.required.filter {
          ![Column.capacity.name, Column.uniqueKey.name].contains($0)
            && !statement.assignments.map(\.name).contains($0)
        }
        statement.assignments += indexed.map { Binding($0, .computed(rows.parameter(for: $0))) }
      }
      statement.assignments += dueTime(orElse: nil)
    }
    var credit: [Statement] = []
    let bound = statement.onNoRow == .stop && states.isEmpty ? failure : statement.onNoRow
    let quantity = quantity(in: step)
    switch change {
    case .increment, .decrement:
      add(quantity, to: &statement, subtracts: change == .decrement, onNoRow: bound)
    case .transfer:
      var other = Statement(.update, rows.name, key: toKey)
      add(quantity, to: &other, onNoRow: failure)
      statement.key = fromKey
      add(quantity, to: &statement, subtracts: true, onNoRow: bound)
      credit = [touched(other)]
    case _
    where setsAmount(write)
      || rewritesAmount(write)
        && (write.update.value != nil || rows.keepsNewest(write, by: operation)):
      statement.assignments.append(Binding(.amount, .computed(rows.parameter("new_amount"))))
    case _ where rewritesAmount(write):
      let delta = Value.parameter(rows.parameter("change"))
      add(delta, to: &statement, onNoRow: bound)
      if rows.has(.nonNegative) {
        statement.conditions.append(Condition(.amount, .atLeast, .difference(.number(0), delta)))
      }
    default: break
    }
    if rows.keepsNewest(write, by: operation) {
      let version = Value.computed(rows.parameter("version"))
      statement.assignments.append(Binding(.version, version))
      statement.conditions.append(Condition(.version, .less, version))
      statement.note =
        "The version must start at 1 and grow with each change, like an event's outbox ID or log position."
      statement.onNoRow = .continue
    }
    if statement.kind == .upsert, statement.conditions.isEmpty { statement.onNoRow = nil }
    return [touched(statement)] + credit
  }

  /// The amount parameter of a write. Error steps reuse the first write's amount, which they
  /// reverse. Other later steps get their own parameter.
  private func quantity(in step: OperationPlan.Step) -> Value {
    let first = operation.plan.steps.first { $0.writes.contains { $0.item === item } }
    guard let name = step.listed?.name.value, step.listed?.when == nil,
      first?.position != step.position
    else { return .parameter(rows.parameter("amount")) }
    return .computed(rows.parameter(Names.identifier(name, "amount")))
  }

  /// The write that compensates for another one. Only a change of an amount has a known reverse.
  func reversal(of write: OperationPlan.ItemAccess, in step: OperationPlan.Step) -> [Procedure
    .Action]
  {
    func adding(to key: [Binding], subtracts: Bool) -> Procedure.Action {
      .run(
        touched(
          Statement(.update, rows.name, key: key).with {
            add(quantity(in: step), to: &$0, subtracts: subtracts, onNoRow: .retry)
          }))
    }
    return switch change(write) {
    case .transfer: [adding(to: toKey, subtracts: true), adding(to: fromKey, subtracts: false)]
    case .increment, .decrement: [adding(to: rows.key, subtracts: change(write) == .increment)]
    default:
      [
        .missing(
          "What undoes the write of \(rows.name). Describe it in a step with `when: after-undo`.")
      ]
    }
  }

  private func isFirst(_ write: OperationPlan.ItemAccess, in step: OperationPlan.Step) -> Bool {
    let first = operation.plan.steps.first {
      $0.writes.contains { $0.item === item && $0.newState != nil }
    }
    return first.map { $0.position == step.position } ?? true
  }

  /// Conditions that reject an expired row, even if the expiry job is late.
  private func timeliness(_ states: [String]) -> [Condition] {
    guard case .request = operation.plan.trigger, let lifetime = item.value.expiresAfter?.value,
      !states.isEmpty, states.allSatisfy(item.value.transient.values.contains),
      // Do not reject a write that follows a call, because it must record the outcome however late.
      operation.calls.isEmpty || operation.lacksProtocol
    else { return [] }
    // In the initial state, measure the row's age from its creation, so that returning to that
    // state does not postpone the expiry.
    let start: Column = states == rows.table.states.prefix(1).map(\.self) ? .createdAt : .statusAt
    return [Condition(start, .greater, .time(-lifetime.inSeconds))]
  }

  /// The inserts for a write. Two rows of a double-entry ledger become a debit and a matching
  /// credit.
  private func inserts(_ write: OperationPlan.ItemAccess, failure: Statement.NoRowAction)
    -> [Statement]
  {
    let entry = insert(write, failure: failure)
    guard rows.has(.balanced) else { return [entry] }
    guard write.rows.value == 2 else {
      return [
        entry.with {
          $0.note =
            "Run this for each entry of the posting. Their signed amounts must add up to zero."
        }
      ]
    }
    let moved = operation.plan.writes.first { change($0) == .transfer }?.item.name ?? item.name
    let quantity = Value.parameter(Names.identifier(Names.identifier(moved), "amount"))
    return [(fromKey, Value.difference(.number(0), quantity)), (toKey, quantity)].map {
      key, amount in
      entry.with {
        $0.key = key
        $0.assignments =
          $0.assignments.filter { $0.name != Column.amount.name } + [Binding(.amount, amount)]
      }
    }
  }

  private func insert(_ write: OperationPlan.ItemAccess, failure: Statement.NoRowAction)
    -> Statement
  {
    let isPlain = change(write) == .insert
    var statement = Statement(isPlain ? .insert : .insertIfAbsent, rows.name, key: rows.key)
    // The application generates the ID of a new row.
    statement.key = rows.key.map { binding in
      Column.standard[binding.name] == nil
        ? binding : Binding(binding.name, .computed(rows.parameter(for: binding.name)))
    }
    statement.assignments = newValues(state: write.newState)
    statement.assignments += fields(of: write).filter {
      !statement.assignments.map(\.name).contains($0.name)
    }
    if rows.layout.hasAmount {
      statement.assignments.append(Binding(.amount, .computed(rows.parameter("new_amount"))))
    }
    guard !isPlain else { return statement }
    let isRepeat = operation.value.idempotent?.value == true && !rows.layout.hasUniqueField
    statement.onNoRow =
      !write.states.isEmpty
      ? Statement.NoRowAction(write.otherwise) : isRepeat ? .continue : failure
    if rows.lacksUniqueIndex {
      statement.note =
        "This refuses a value that is taken only once the missing unique index exists."
    } else if !write.states.isEmpty || isRepeat {
      statement.note =
        "Derive the ID from the request, event or period, so that a repeat finds this row."
    }
    return statement
  }

  /// The values of a new row, apart from its key.
  private func newValues(state: String?) -> [Binding] {
    var values: [Binding] = []
    if rows.has(.status), !rows.table.key.contains(Column.status.name) {
      let state = state ?? rows.table.states.first
      values.append(Binding(.status, state.map(Value.text) ?? .computed(rows.parameter("status"))))
    }
    for column in rows.required where !rows.carried.contains(column) {
      values.append(Binding(column, .computed(rows.parameter(for: column))))
    }
    let later = item.writers.filter { $0.polledItem !== item }.flatMap(\.plan.steps).flatMap(
      recorded)
    for name in rows.carried where !later.contains(name) {
      values.append(Binding(name, .parameter(name)))
    }
    return values + dueTime(orElse: nil)
  }

  /// The parameters that a step saves in the row when it hands the row to a job. The job needs them
  /// to compensate for the step's other writes.
  func recorded(by step: OperationPlan.Step) -> [String] {
    let awaited = rows.pollers.flatMap { $0.value.polls?.value.state.values ?? [] }
    guard step.listed?.when == nil,
      step.writes.contains(where: { write in
        write.item === item && write.update.value != .append
          && write.newState.map(awaited.contains) == true
          && !write.states.contains(where: awaited.contains)
      })
    else { return [] }
    let prefixes = step.writes.filter { $0.item !== item }.map {
      Names.identifier($0.item.name) + "_"
    }
    return rows.carried.filter { parameter in prefixes.contains(where: parameter.hasPrefix) }
  }

  func fields(of write: OperationPlan.ItemAccess) -> [Binding] {
    var managed: [Column] = [.version, .updatedAt, .statusAt]
    if !rows.table.states.isEmpty { managed.append(.status) }
    if change(write) == .increment || change(write) == .decrement { managed.append(.amount) }
    let taken: [String] = rows.table.key + managed.map(\.name)
    return unique(write.fields.filter { $0 != "all" }.map { Names.identifier($0) })
      .filter { !taken.contains($0) }
      .map { Binding($0, .computed(rows.parameter(for: $0))) }
  }

  /// The time at which scheduled work falls due. The jobs that do the work never choose it.
  private func dueTime(orElse fallback: Value?) -> [Binding] {
    let isScheduled =
      operation.polledItem !== item
      && rows.pollers.contains { $0.value.polls?.value.dueWithin != nil }
    let time = isScheduled ? Value.computed(rows.parameter("due_at")) : fallback
    return time.map { [Binding(.dueAt, $0)] } ?? []
  }

  private func transition(to state: String?, from states: [String], in step: OperationPlan.Step)
    -> [Binding]
  {
    guard let state, !rows.table.states.isEmpty else { return [] }
    var assignments = [Binding(.status, .text(state)), Binding(.statusAt, .now)]
    let waiting = rows.pollers.filter { $0.value.polls?.value.state.values.contains(state) == true }
    if !states.contains(state), !polledStates.contains(state) {
      // Reset the due time and attempt count for the job that polls the new state.
      if waiting.contains(where: { $0.value.polls?.value.dueWithin != nil }) {
        assignments += dueTime(orElse: .now)
      } else if waiting.contains(where: \.leasesRows) {
        assignments.append(Binding(.dueAt, .now))
      }
      if waiting.contains(where: \.leasesRows) {
        assignments.append(Binding(.attempts, .number(0)))
        if rows.has(.firstAttemptAt) { assignments.append(Binding(.firstAttemptAt, .null)) }
      }
    }
    let recorded = operation.polledItem === item ? [] : recorded(by: step)
    return assignments + recorded.map { Binding($0, .parameter($0)) }
  }

  private func add(
    _ quantity: Value, to statement: inout Statement, subtracts: Bool = false,
    onNoRow: Statement.NoRowAction?
  ) {
    statement.assignments.append(
      Binding(.amount, subtracts ? .difference(amount, quantity) : .sum(amount, quantity)))
    if subtracts, rows.has(.nonNegative) {
      statement.conditions.append(Condition(.amount, .atLeast, quantity))
    } else if !subtracts, rows.has(.upperBound) {
      statement.conditions.append(
        Condition(.amount, .atMost, .difference(.column(Column.capacity.name), quantity)))
    }
    statement.onNoRow = onNoRow
  }

  /// Makes a statement also advance the row's version and update time, if the table has them.
  private func touched(_ statement: Statement) -> Statement {
    statement.with { statement in
      if rows.has(.version),
        !statement.assignments.contains(where: { $0.name == Column.version.name })
      {
        statement.assignments.append(
          Binding(.version, .sum(.column(Column.version.name), .number(1))))
      }
      if rows.has(.updatedAt) { statement.assignments.append(Binding(.updatedAt, .now)) }
    }
  }
}
