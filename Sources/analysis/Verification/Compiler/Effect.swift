import SystemModel

/// One write, call or event of a plan. A commit can have several.
struct Effect: Sendable {
  enum Target: Hashable, Sendable {
    case cell(Int)
    case service(Int)
    case event(String)
  }

  /// Effects of different operations are the same if their identities are equal.
  struct Identity: Hashable, Sendable {
    let target: Target
    var state: UInt8 = 0
    var step = ""
  }

  let identity: Identity
  /// The position of the action in the plan.
  let position: Int
  /// Whether atomicity requires this effect once the operation has begun. Conversely, `obliges`
  /// says whether applying this effect makes the operation's other effects required.
  var isOwed = false
  var obliges = false
  var isOncePerEntity = false
  /// 1 if the effect adds to its target, -1 if it subtracts, and 0 if the spec does not say.
  var direction = 0
  /// The name of a call's idempotency key, if the key is derived from an entity.
  var key: String?
  /// The class of the data, if the effect inserts a row that has no status, such as a ledger entry.
  var entryClass: DataClass?

  var isCall: Bool { if case .service = identity.target { true } else { false } }

  /// Whether the two effects are the same. A callee identifies a call by its idempotency key.
  func equals(_ other: Effect) -> Bool {
    identity.target == other.identity.target && !opposes(other)
      && (identity == other.identity || key != nil && key == other.key)
  }

  func opposes(_ other: Effect) -> Bool {
    identity.target == other.identity.target && direction * other.direction < 0
  }

  /// Whether this effect of an error step can be the compensation of the other one.
  func mayUndo(_ other: Effect) -> Bool {
    identity.target == other.identity.target && direction * other.direction <= 0
  }
}

extension AbstractDesign.WriteDetails {
  /// Returns 1 if the write adds to the item, -1 if it subtracts, and otherwise 0. An insert counts
  /// only for an entity, because a log entry can itself be a reversal.
  fileprivate func direction(in item: AbstractDesign.Item) -> Int {
    switch update {
    case .increment?: 1
    case .decrement?, .delete?: -1
    default: creates && item.isEntity ? 1 : 0
    }
  }
}

extension Plan {
  func effects(of operation: AbstractDesign.Operation, in design: AbstractDesign) -> [Effect] {
    var effects: [Effect] = []
    for (position, action) in actions.enumerated()
    where action.instruction.isEffect && !action.isImplicit {
      func add(
        _ identity: Effect.Identity, step index: Int?, isLasting: Bool = true, accumulates: Bool
      ) {
        let step = index.map { operation.steps[$0] }
        let tolerates = step?.tolerates ?? operation.tolerates
        let counts = isLasting && action.instruction.isRequired
        effects.append(
          Effect(
            identity: identity, position: position, isOwed: counts && !tolerates.contains(.loss),
            // Once a commit is applied, atomicity requires the later effects. A call that tolerates
            // duplicates creates no such obligation, because it can just be repeated.
            obliges: counts
              && (!tolerates.contains(.duplicate) || action.instruction.opcode == .commit),
            isOncePerEntity: accumulates && step?.oncePer != nil && !tolerates.contains(.duplicate))
        )
      }
      func name(_ step: Int?) -> String {
        step.flatMap { operation.steps[$0].name } ?? operation.name
      }

      if let service = action.service {
        add(
          .init(target: .service(service), step: name(action.step)), step: action.step,
          accumulates: true)
        let step = action.step.map { operation.steps[$0] }
        effects[effects.count - 1].direction = step?.reverses == true ? -1 : 1
        effects[effects.count - 1].key = step?.entityKey
        if step?.callsOnlyOnMiss == true { effects[effects.count - 1].isOwed = false }
      }
      for write in action.writes where action.instruction.opcode == .commit {
        let item = design.item(of: write.cell)
        let details = write.details
        let state = details.to == 0 && details.creates && item.isEntity ? 1 : details.to
        let isEntityRow =
          write.step.flatMap { operation.steps[$0].oncePer } == design.cells[write.cell].item
        let isOptional = details.otherwise == .skip && details.from != .absent
        add(
          .init(
            target: .cell(write.cell), state: details.to,
            step: details.to == 0 ? name(write.step) : ""),
          step: write.step,
          isLasting: design.isOriginal(write.cell) && !isOptional,
          accumulates: !write.isIdempotent
            && !(isEntityRow && (write.kind == .modify || item.isUnique)))
        effects[effects.count - 1].direction = details.direction(in: item)
        if write.kind == .insert, item.states.isEmpty {
          effects[effects.count - 1].entryClass = item.dataClass
        }
        if details.creates, recordsOutcomeLater(of: write.cell, after: position, operation, design)
        {
          effects[effects.count - 1].obliges = false
        }
        guard item.transient.has(state) else { continue }
        // The write sets a transient state, so the `no-stuck-state` check detects missing later
        // effects. If the row was already in a transient state, that check also detects the loss of
        // this write.
        let wasTransient =
          operation.steps.contains {
            $0.tests(of: write.cell).contains { $0.states.isSubset(of: item.transient) }
          }
          || effects.dropLast().contains { $0.identity.target == .cell(write.cell) }
        if wasTransient { effects[effects.count - 1].isOwed = false }
        let later = actions[(position + 1)...].filter(\.instruction.isRequired)
        if !later.allSatisfy({
          $0.publication != nil && !design.leads(from: $0.events[0], to: write.cell)
        }) {
          effects[effects.count - 1].obliges = false
        }
      }
      for event in action.events {
        let step = operation.publishes.first { $0.event == event }?.step
        add(.init(target: .event(event)), step: step, accumulates: false)
        if operation.atomicity == nil,
          design.consumers[event]?.allSatisfy({ design.operations[$0].toleratesLoss }) == true
        {
          effects[effects.count - 1].isOwed = false
        }
      }
    }
    return effects
  }

  /// Whether the request's next action is a call, and a later state change of the row records the
  /// call's success. If so, the row's current state stays accurate when the call fails.
  private func recordsOutcomeLater(
    of cell: Int, after position: Int, _ operation: AbstractDesign.Operation,
    _ design: AbstractDesign
  ) -> Bool {
    let later = actions[(position + 1)...].filter(\.instruction.isRequired)
    guard operation.trigger == .request, operation.atomicity != .allOrNothing,
      let callee = later.first?.service
    else { return false }
    return later.flatMap(\.writes).contains { $0.cell == cell && $0.details.to != 0 }
      || design.cells[cell].writers.lazy.map { design.operations[$0] }.contains { webhook in
        webhook.trigger == .webhook(sender: callee)
          && webhook.steps.contains { $0.details(of: cell).to != 0 }
      }
  }
}

extension [Effect] {
  /// Returns the matching effects as a bit mask of their indices.
  func mask(where isIncluded: (Effect) -> Bool) -> UInt64 {
    indices.reduce(0) { isIncluded(self[$1]) ? $0 | 1 << $1 : $0 }
  }

  /// Returns the ledger-style entries that a commit reverses. Entries are never deleted, so a
  /// reversal inserts another entry of the same data class and makes the opposite change to the
  /// balance.
  func entries(reversedBy commit: [Effect]) -> UInt64 {
    mask { entry in
      entry.entryClass != nil && commit.contains { $0.entryClass == entry.entryClass }
        && contains { $0.position == entry.position && commit.contains(where: $0.opposes) }
    }
  }

  /// Whether a failure can come between an effect and another that must follow it.
  var canSeparate: Bool {
    guard let first = first(where: \.obliges) else { return false }
    return contains { $0.isOwed && $0.position > first.position }
  }
}
