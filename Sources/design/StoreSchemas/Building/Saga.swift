import Design
import SystemGraph
import SystemModel

/// Adds compensations to a procedure. A durable saga stores its next step in a progress row, and a
/// worker may continue only if its update of that row succeeds.
struct Saga {
  private typealias Step = Procedure.Step

  private let builder: ProcedureBuilder
  private var groups: [ProcedureBuilder.Group]
  let isDurable: Bool
  private let table: String
  private let lease: Lease

  private var operation: OperationNode { builder.operation }
  private var runID: String { Names.identifier(operation.name, "run_id") }
  private var key: [Binding] { [Binding(.id, .computed(runID))] }

  init?(builder: ProcedureBuilder, groups: [ProcedureBuilder.Group]) {
    let operation = builder.operation
    let model = builder.model
    let value = operation.value
    let home = operation.plan.writes.lazy.compactMap(\.primary).first { $0.role != .blob }
    // No progress table is needed if a repair job, a poll or a redelivery already resumes the work.
    let isResumed = model.repaired.contains(operation.name) || operation.leasesRows
    let compensates = operation.plan.steps.contains { $0.listed?.undo != nil }
    isDurable =
      value.progress?.value == .durable && home === model.store && !isResumed
      && (compensates || operation.plan.consumes.isEmpty)
    guard groups.count > 1, isDurable || compensates else { return nil }
    self.builder = builder
    self.groups = groups
    table = model.unusedTableName(Names.identifier(operation.name, "progress"))
    lease = Lease(for: operation)
  }

  /// Returns the job that resumes the saga, and the table that it polls.
  mutating func complete(_ procedure: inout Procedure) -> (job: Procedure, table: Table)? {
    if isDurable, procedure.steps[0].actions.contains(where: { $0.call != nil }) {
      procedure.steps.insert(Step(name: procedure.unusedName("start")), at: 0)
      groups.insert(.init(steps: []), at: 0)
    }
    let undoing = addCompensations(to: &procedure)
    for index in groups.indices.dropFirst() { link(index, in: &procedure, undoing: undoing) }
    guard isDurable else { return nil }
    if procedure.steps.dropFirst().flatMap(\.statements).contains(where: { $0.onNoRow == .stop }) {
      let end = Statement(.delete, table, key: key)
      procedure.steps.append(
        Step(
          name: procedure.unusedName("abandon"), actions: [.run(end)], outcomes: [.stop],
          handled: procedure.steps.dropFirst().filter {
            $0.statements.contains { $0.onNoRow == .stop }
          }.map(\.name)))
    }
    let carried = builder.model.inputs(of: Array(procedure.steps.dropFirst())).filter {
      $0.name != runID
    }
    procedure.steps[0].close(
      with: Statement(.insert, table, key: key).with {
        $0.assignments =
          [
            Binding(.nextStep, .text(procedure.steps[1].name)),
            Binding(.dueAt, .time(lease.seconds)),
          ]
          + carried.map { Binding($0, .parameter($0.name)) }
      })
    var progress = Table(name: table, key: [Column.id.name])
    progress.notes = [
      "One row for each unfinished run of \(Names.word(operation.name)). Alert on old rows."
    ]
    progress.columns = [.id, .nextStep, .dueAt, .attempts, .createdAt]
    for column in carried { progress.add(column) }
    progress.indexes = [.init(columns: [Column.dueAt.name])]
    let query = Statement.next(
      in: table, where: [Condition(.dueAt, .atMost, .now)], by: .dueAt,
      outputs: [Binding(runID, .column(Column.id.name))]
        + ([.nextStep] + carried).map { Binding($0, .column($0.name)) })
    let poll = Step(
      name: "poll", actions: lease.claim(query, key: key),
      next: ":\(Column.nextStep.name) of \(Names.word(operation.name))")
    let job = Procedure(
      name: "resume-\(operation.name)", trigger: .poll,
      notes: [
        "Continues the runs that a crash, a timeout or a failed compensation left unfinished."
      ], steps: [poll])
    return (job, progress)
  }

  /// Moves the row from one step to the next, or deletes it after the last.
  private func advance(from step: String, to next: String?) -> Statement {
    Statement(next == nil ? .delete : .update, table, key: key, onNoRow: .end).with {
      $0.conditions = [Condition(.nextStep, .equal, .text(step))]
      $0.assignments =
        next.map { [Binding(.nextStep, .text($0)), Binding(.dueAt, .time(lease.seconds))] } ?? []
    }
  }

  /// Adds the compensations in execution order, and returns each one's name with the index of the
  /// step that it reverses. Error-handling steps that run after the rollback are also added, and
  /// are returned with the index -1.
  private func addCompensations(to procedure: inout Procedure) -> [(index: Int, name: String)] {
    var chain: [(index: Int, step: Step)] = []
    for (index, group) in groups.enumerated().reversed() {
      let undone = group.steps.filter { $0.listed?.undo != nil }.reversed()
      guard let name = undone.first?.listed?.undo?.value else { continue }
      let calls = undone.flatMap { step in
        step.calls.filter(\.mayHaveSideEffect).map { call -> Procedure.Action in
          var undo = builder.call(call, in: step)
          undo.kind = .undo
          undo.isKeyed = false
          return .call(undo)
        }
      }
      let writes = undone.flatMap { step in
        (step.writes.filter { $0.item.value.states != nil }
          + step.writes.filter { $0.item.value.states == nil })
          .flatMap { write -> [Procedure.Action] in
            guard write.stores.contains(identical: builder.model.store),
              let accesses = builder.accesses(to: write.item)
            else { return [.elsewhere("Reverse the write of \(Names.word(write.item.name)).")] }
            return accesses.reversal(of: write, in: step)
          }
      }
      chain.append((index, Step(name: name, actions: calls + writes)))
    }
    for step in operation.plan.errorSteps where step.listed?.when?.value == .afterUndo {
      chain.append(
        (
          -1,
          Step(
            name: step.listed?.name.value ?? "",
            actions: builder.actions(of: step, isFirst: true))
        ))
    }
    let start = procedure.steps.count
    for (_, step) in chain {
      procedure.steps.append(
        Step(
          name: procedure.unusedName(Names.word(step.name)), actions: step.actions,
          outcomes: [.jump]))
    }
    for index in procedure.steps.indices.dropFirst(start) {
      let next = procedure.steps.dropFirst(index + 1).first?.name
      procedure.steps[index].next = next
      if isDurable {
        procedure.steps[index].lead(with: advance(from: procedure.steps[index].name, to: next))
      }
    }
    return zip(chain, procedure.steps[start...]).map { ($0.index, $1.name) }
  }

  /// Records the success of a step, and adds the steps that handle its failure.
  private func link(
    _ index: Int, in procedure: inout Procedure, undoing: [(index: Int, name: String)]
  ) {
    let step = procedure.steps[index]
    let listed = groups[index].steps.compactMap(\.listed)
    let next = index + 1 < groups.count ? procedure.steps[index + 1].name : nil
    let calls = step.actions.compactMap(\.call)
    // A call without an idempotency key must not be retried, so mark its outcome as unknown.
    let escalates = listed.contains { $0.onTimeout?.value == .escalate }
    let isUnsafe =
      isDurable && escalates
      || isDurable && calls.contains { $0.kind == .call && !$0.isKeyed }
        && groups[index].steps.contains {
          !$0.effectCalls.isEmpty && !$0.tolerates.contains(.duplicate)
            && $0.listed?.idempotent?.value != true
        }
    let current = isUnsafe ? procedure.unusedName("check-\(step.name)") : step.name
    if isDurable { procedure.steps[index].lead(with: advance(from: current, to: next)) }
    if isUnsafe {
      let canAsk =
        !escalates
        && groups[index].steps.flatMap(\.calls).allSatisfy {
          $0.service.value.statusLookup?.value != false
        }
      let lookups = procedure.steps[index].actions.map { action -> Procedure.Action in
        action.call.map { .call(.init(kind: .lookup, service: $0.service, subject: $0.subject)) }
          ?? action
      }
      let manual = Procedure.Action.elsewhere(
        "The outcome cannot be looked up. An operator must find it out, and set next_step.")
      procedure.steps.append(
        Step(
          name: current, actions: canAsk ? lookups : [manual], outcomes: [.jump],
          next: canAsk ? next : nil))
      procedure.steps[index].actions.insert(.run(advance(from: step.name, to: current)), at: 0)
      procedure.steps[index].isAtomic = false
    }
    func handle(
      _ outcome: Procedure.Outcome, by name: String, at target: String?, continues: Bool = true
    ) {
      guard isDurable || target != nil else { return }
      procedure.steps.append(
        Step(
          name: procedure.unusedName("\(name)-\(step.name)"),
          actions: isDurable ? [.run(advance(from: current, to: target))] : [], outcomes: [outcome],
          handled: unique([step.name, current]), next: continues ? target : nil))
    }
    if listed.contains(where: { $0.retriable?.value == true }) {
      if isUnsafe { handle(.rejected, by: "repeat", at: step.name, continues: false) }
    } else if !calls.isEmpty || step.statements.contains(where: { $0.onNoRow == .reject }) {
      handle(.rejected, by: "abort", at: undoing.first { $0.index < index }?.name)
    }
    if listed.contains(where: { $0.onTimeout?.value == .undo }) {
      handle(.timeout, by: "abort", at: undoing.first { $0.index <= index }?.name)
    }
  }
}
