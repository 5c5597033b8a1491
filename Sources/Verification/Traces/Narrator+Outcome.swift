import SystemModel

extension Narrator {
  /// The problem in one sentence that can be read without the trace.
  var message: String {
    let names = group.operations.uniqued().map { "`\(design.operations[$0].name)`" }
    let runs =
      names.count == 1
      ? "Two concurrent runs of \(list(names))" : "Concurrent runs of \(list(names))"
    let source = group.cells.first.map(name(ofCell:)) ?? ""
    switch ViolationKind(witness, in: design) {
    case .lostUpdate, .lostUpdateAcrossReplicas:
      return "\(runs) can both succeed while one overwrites the other's change to \(source)."
    case .checkThenAct, .writeSkew, .invariantAcrossReplicas:
      let items = list(group.cells.prefix(group.constrainedCells).map(name(ofCell:)))
      return "\(runs) can each check \(items) without seeing the other's write, and both commit."
    case .duplicateEffect:
      return "\(subjectName) can repeat \(repeatedEffect) for one \(unit)."
    case .dualWrite, .incompleteSaga, .rejectedStep, .partialFailure:
      let (applied, missing) = witness.effects
      let done = list(effects(applied))
      let harm = applied.contains { $0.service != nil } ? ", along with any charge for it" : ""
      return witness.counterexample.contains(.aborted)
        ? "\(subjectName) can \(subjectOperation?.ignoresErrors == true ? "ignore" : "report") a failure while \(done) stays in effect\(harm)."
        : "\(subjectName) can stop after \(done), without \(list(effects(missing)))."
    case .lostMessage:
      return
        "\(subjectName) acknowledges a \(unit) before processing it, so a crash loses the work."
    case .swallowedError:
      return
        "\(subjectName) acknowledges a \(unit) that it failed to process, so nothing retries it."
    case .deadlock:
      let items = list(group.cells.prefix(2).map(name(ofCell:)))
      return "\(runs) can deadlock on the same rows, because they lock \(items) in opposite orders."
    case .cursorGap:
      return
        "\(subjectName) permanently misses a row that commits after the cursor has moved past that row."
    case .ownWriteMissed: return "\(subjectName) can miss the user's own write to \(source)."
    case .staleReadInConsumer:
      return
        "\(subjectName) can read \(source) from a copy that does not yet have the triggering change."
    case .eventBeforeCommit:
      return
        "\(subjectName) can run before \(names[0]) has committed \(source), so it misses the change."
    case .outOfOrderUpdate:
      return
        "Updates from \(source) can reach \(name(ofCell: group.cells[1])) out of order, leaving an older version in place."
    case .copyMissesChange, .copySkipsRow:
      return
        "A change to \(source) can fail to reach \(name(ofCell: group.cells[1])), and nothing repairs the copy."
    case .copyFromStaleRead:
      return
        "\(name(ofCell: group.cells[1])) can be built from a stale read of \(source), and stay out of date."
    case .copyCountsTwice, .staleCacheEntry:
      return witness.counterexample.hasDoubled
        ? "\(name(ofCell: group.cells[1])) can count one change to \(source) twice."
        : "\(name(ofCell: group.cells[1])) can keep an old value for longer than its readers accept."
    case .staleLockHolder, .lockDoesNotExclude:
      let lock = witness.plans[0].lock.map { "`\(design.locks[$0].name)`" } ?? "the lock"
      let cause =
        hasLocalLock
        ? "because each process has its own \(lock)"
        : witness.counterexample.contains(.leaseExpired)
          ? "if the lease on \(lock) expires"
          : witness.counterexample.contains(.acquiredShared)
            ? "because the pooler shares the session that holds \(lock)"
            : "because \(lock) is released at the first commit"
      return "Two runs of \(list(names)) can both take effect \(cause)."
    }
  }

  var hasLocalLock: Bool {
    let store = witness.plans.lazy.compactMap(\.lock).first.flatMap { design.locks[$0].store }
    return store.map { design.stores[$0].hasSeparateCopies } ?? false
  }

  private var repeatedEffect: String {
    occurrences.last { $0.kind == .committed || $0.kind == .called }.map {
      effect(witness.action($0))
    }
      ?? "an effect"
  }

  /// A description of what is wrong at the end of the trace.
  var outcome: String {
    guard let last = occurrences.last else { return group.property.meaning }
    switch group.property {
    case .noLostUpdate:
      let lost = occurrences.first { $0.intent == witness.counterexample.failedIntent } ?? last
      return "Both writes succeed, but the change that \(actor(lost)) made to "
        + "\(name(ofCell: group.cells[0])) is overwritten."
    case .invariant:
      let item = design.item(of: group.cells[0])
      let invariants = item.invariants.filter { $0 != .sumPreserved && $0 != .balanced }
      let invariant =
        invariants.isEmpty
        ? "the condition that they checked"
        : "the \(list(invariants.map { "`\($0.rawValue)`" })) invariant\(invariants.count > 1 ? "s" : "")"
      return "Both commit without having seen the other's write, so \(invariant) on "
        + "\(list(group.cells.prefix(group.constrainedCells).map(name(ofCell:)))) can be violated."
    case .atMostOnce:
      return "\(capitalized(repeatedEffect)) is applied twice for one \(unit)."
    case .atomicity:
      let (applied, missing) = witness.effects
      let done = effects(applied)
      let lost = effects(missing).map {
        done.contains($0) ? "another" + $0.trimmingPrefix("the") : $0
      }
      let failed = occurrences.contains { $0.kind == .aborted }
      let remains = "\(list(done)) \(done.count == 1 ? "remains" : "remain") in effect"
      if failed { return "The operation has failed, but \(remains)." }
      return
        "\(capitalized(remains)), but \(list(lost)) \(lost.count == 1 ? "is" : "are") missing, "
        + "and nothing completes the operation."
    case .noLostMessage:
      return witness.counterexample.contains(.skippedByCursor)
        ? "\(subjectName) never processes the row that committed late."
        : "The \(unit) is not delivered again, so \(subjectName) never finishes processing it."
    case .readYourWrites:
      let item = name(ofCell: group.cells[0])
      return group.subjectFollows
        ? "\(subjectName) does not see the user's own write to \(item)."
        : "\(subjectName) does not see the write to \(item) that triggered it."
    case .convergence:
      let (source, copy) = (group.cells[0], group.cells[1])
      let values = witness.counterexample.cells
      if witness.counterexample.hasDoubled {
        return "\(name(ofCell: copy)) counts one change to \(name(ofCell: source)) twice."
      }
      let origin =
        design.cells[source].item == design.cells[copy].item
        ? "`\(design.store(of: source).name)`" : name(ofCell: source)
      let until =
        design.isCache(copy)
        ? design.timeToLive(of: copy).map { "for up to \($0.notation)" } ?? "until it is evicted"
        : "until the next change"
      return "\(name(ofCell: copy)) keeps \(version(values[1])) \(until), although "
        + "\(origin) has \(version(values[0]))."
    case .noDeadlock:
      return "Each transaction now waits for the row that the other has locked, until the database "
        + "aborts one of them."
    case .mutualExclusion:
      let stale = occurrences.last { [.committed, .called, .published].contains($0.kind) } ?? last
      return "\(actor(stale)) acts after a newer lock holder has acted, and nothing rejects "
        + "\(effect(witness.action(stale)))."
    }
  }

  /// Describes the effects as noun phrases, and combines all writes into one phrase.
  private func effects(_ actions: [PlannedAction]) -> [String] {
    var writes = PlannedAction(.commit)
    writes.writes = actions.filter { $0.instruction.opcode == .commit }.flatMap(\.writes)
    let others = actions.filter { $0.instruction.opcode != .commit }
    return (others + (writes.writes.isEmpty ? [] : [writes])).map(effect).uniqued()
  }

  private var subjectOperation: Design.Operation? {
    group.roles[group.subject].operation.map { design.operations[$0] }
  }

  private var subjectName: String { "`\(subjectOperation?.name ?? "")`" }

  /// The noun for one unit of work of the checked operation, such as "request" or "message".
  private var unit: String {
    switch subjectOperation?.trigger {
    case .message?: "message"
    case .webhook?: "webhook event"
    case .schedule?: "scheduled run"
    case .poll?: "row"
    case .request?, nil: "request"
    }
  }

  private func capitalized(_ text: String) -> String {
    text.prefix(1).uppercased() + text.dropFirst()
  }
}

extension Inference {
  /// Describes the guess, and how the spec can confirm or correct it.
  func text(in design: Design) -> String {
    func operation(_ index: Int) -> String { "`\(design.operations[index].name)`" }
    func item(_ index: Int) -> String { "`\(design.items[index].name)`" }
    switch self {
    case .source(let copy):
      let source = design.item(of: design.cells[copy].sources[0]).name
      return "\(item(design.cells[copy].item)) is assumed to be a copy of `\(source)`; "
        + "set `derived_from` to name its source."
    case .holder(let holder, let lock):
      return "\(operation(holder)) is assumed to run under `\(design.locks[lock].name)`. "
        + "Set `holds` on the operation that takes the lock."
    case .follower(let reader, let writer):
      return "A user is assumed to call \(operation(reader)) right after \(operation(writer)); "
        + "set `follows` to name the preceding operation."
    case .invariant(let index):
      return
        "The read of \(item(index)) is assumed to check a condition; list that condition under `invariants`."
    case .unlistedRead(let writer, let index):
      return "\(operation(writer)) is assumed to read \(item(index)) before writing it. "
        + "If the store applies the change atomically, declare that with `update`."
    case .keyLocation(let writer, let index):
      return "\(operation(writer)) is assumed to keep its idempotency key in \(item(index))."
    case .defaultReads(let reader, let store):
      return
        "\(operation(reader)) is assumed to read `\(design.stores[store].name)` with the product's "
        + "default consistency; use `settings` to override that default."
    case .defaultStaleness(let copy):
      return "Readers of \(item(design.cells[copy].item)) are assumed to accept "
        + "\(Design.defaultStaleness.notation) of staleness; set `requirements.staleness` to change the limit."
    case .unpublishedChange(let writer, let copy):
      return "\(operation(writer)) lists no event that leads to \(item(design.cells[copy].item)); "
        + "list its events under `publishes`."
    }
  }
}
