import Design

/// The table that records each attempt of an operation whose protocol is only described in prose
/// (an `Outline`). It does not reference the user's tables.
struct Attempts {
  private let operation: String
  private let name: String
  private let outlined: Outline.Table
  private let claim: (wait: Double, lease: Double)
  private let hasSteps: Bool

  private static let open = "open"
  private static let unknown = "unknown"
  private static let closed = ["done", "failed"]

  private var key: [Binding] { [Binding(.id, .computed("attempt_id"))] }

  /// Returns `nil` if the design choice needs no table of attempts. The closure `name` makes a
  /// table name unique.
  init?(_ choice: TargetDesign.Choice, name: (String) -> String) {
    guard let outline = choice.outline, let table = outline.table else { return nil }
    operation = choice.subject
    outlined = table
    claim = outline.claim
    hasSteps = choice.id == "saga"
    self.name = name(Names.identifier(table.name))
  }

  var table: Table {
    var table = Table(name: name, key: [Column.id.name])
    table.notes = [
      "The bookkeeping of the outline for \(Names.word(operation)). The payload holds what a repeat needs."
    ]
    table.states = [Self.open] + Self.closed + [Self.unknown]
    table.columns =
      [.id, .status, .payload] + (hasSteps ? [.nextStep] : []) + [.dueAt, .attempts, .createdAt]
    table.indexes = [
      .init(columns: [Column.dueAt.name], states: [Self.open]),
      .init(columns: [Column.createdAt.name], states: Self.closed, isForPruning: true),
    ]
    return table
  }

  var procedures: [Procedure] {
    let step = hasSteps ? [Binding(.nextStep, .computed(Column.nextStep.name))] : []
    let opening = Statement(.insertIfAbsent, name, key: key, onNoRow: .stop).with {
      $0.assignments =
        [Binding(.status, .text(Self.open)), Binding(.payload, .computed(Column.payload.name))]
        + step
        + [Binding(.dueAt, .time(claim.wait))]
      $0.note = "The outline says from what to derive the ID, and which key a call gets."
    }
    let advancing = Statement(.update, name, key: key, onNoRow: .end).with {
      $0.assignments = step + [Binding(.dueAt, .time(claim.lease))]
      $0.conditions =
        Condition.status([Self.open]) + [Condition(.nextStep, .equal, .computed("finished_step"))]
    }
    let closing = Statement(.update, name, key: key, onNoRow: .end).with {
      $0.assignments = [Binding(.status, .computed("outcome"))]
      $0.conditions = Condition.status([Self.open, Self.unknown])
      $0.note =
        "Your own writes for this outcome belong in the same transaction, after this statement."
    }
    let due = Statement.next(
      in: name, where: Condition.status([Self.open]) + [Condition(.dueAt, .atMost, .now)],
      by: .dueAt,
      outputs: [Binding("attempt_id", .column(Column.id.name))]
        + ([.payload, .createdAt] + (hasSteps ? [Column.nextStep] : [])).map {
          Binding($0, .column($0.name))
        })
    let steps: [(String, Statement)] =
      [("open", opening)] + (hasSteps ? [("advance", advancing)] : []) + [("close", closing)]
    return [
      Procedure(
        name: outlined.name, trigger: .request,
        notes: ["The outline says what happens between these steps."],
        steps: steps.map { .init(name: $0, actions: [.run($1)]) }),
      Procedure(
        name: "resume-\(outlined.name)", trigger: .poll,
        notes: ["Takes over an attempt that is still open. The outline says what to do with it."],
        steps: [
          .init(
            name: "poll",
            actions: Lease(for: nil, stated: .seconds(claim.lease)).claim(due, key: key)),
          Lease.backOff("back-off", in: name, key: key, states: [Self.open]),
        ]),
      .pruning(
        name,
        where: Condition.status(Self.closed) + [
          Condition(.createdAt, .atMost, .time(-Outline.Table.retention))
        ]),
    ]
  }
}
