/// Turns the plans of a group into a model: cells and triggers become bit masks, and instructions
/// that cannot affect the property are skipped.
struct Linker {
  let design: Design
  let group: Group
  /// The plan of each role in the group.
  let plans: [Plan]
  /// Whether the copy is corrected in time by expiry or a rebuild.
  var copyIsRefreshed = false

  /// Returns the model, or `nil` if the group exceeds the limits of a model.
  func link() -> Model? {
    guard plans.count <= Model.maximumPrograms,
      plans.allSatisfy(\.fitsModel)
    else { return nil }
    var model = Model(
      programs: plans.indices.map(program), roots: group.roots, cellCount: group.cells.count,
      property: group.property, subject: group.subject, faultBudget: group.faultBudget,
      faults: group.faults)
    if group.property == .convergence {
      model.copyIsRefreshed = copyIsRefreshed
      model.copyIsAggregate = plans.contains { plan in
        plan.write(of: group.cells[1]).map { $0.kind != .copy && $0.kind != .evict } ?? false
      }
    }
    return model
  }

  private func slot(_ cell: Int?) -> UInt8 {
    cell.flatMap(group.cells.firstIndex).map { UInt8($0) } ?? Instruction.absent
  }

  private func bit(_ cell: Int) -> UInt8 { group.cells.firstIndex(of: cell).map { 1 << $0 } ?? 0 }

  private func mask(_ cells: [Int]) -> UInt8 { cells.reduce(0) { $0 | bit($1) } }

  private func program(_ role: Int) -> Program {
    let plan = plans[role]
    var delivery = plan.delivery
    if let mutex = plan.mutex {
      delivery.mutex = UInt8((plans.firstIndex { $0.mutex == mutex } ?? role) + 1)
    }
    // Do not overlap deliveries of a write. Two concurrent intents already cover that behavior.
    if group.property.tracksCopies, group.roots.contains(role) { delivery.overlap = .never }
    // A model has only two locks. The root roles come first in `plans`, so their locks take
    // priority.
    let lock = plan.lock.flatMap { plans.compactMap(\.lock).uniqued().firstIndex(of: $0) } ?? 0
    delivery.lock = UInt8(min(lock, 1))
    var code: [Instruction] = []
    code.reserveCapacity(plan.actions.count)
    var followsEffect = false
    for action in plan.actions {
      var instruction = instruction(for: action, role: role)
      if instruction.opcode == .acquire, lock > 1 { instruction.opcode = .skip }
      if instruction.opcode != .skip {
        // A crash just after a read or a lock is equivalent to a crash just before it.
        instruction.mayCrash =
          followsEffect && group.roles[role].operation != nil
          && !(action.isRepaired && group.property == .atomicity)
        followsEffect =
          instruction.isEffect || [.acknowledge, .compensate].contains(instruction.opcode)
      }
      code.append(instruction)
    }
    return Program(code: code, delivery: delivery)
  }

  private func instruction(for action: PlannedAction, role: Int) -> Instruction {
    var instruction = action.instruction
    instruction.rows = mask(action.rows)
    instruction.validated = mask(action.validated)
    if role + 1 < plans.count {
      for later in role + 1..<plans.count where triggers(action, of: role, later) {
        instruction.sends |= 1 << later
      }
    }
    var isRelevant = true
    let tracksEffects =
      !group.property.tracksCopies && group.property != .noLostUpdate
      && group.property != .invariant
    switch instruction.opcode {
    case .read:
      instruction.cell = slot(action.cell)
      if instruction.cell == 0, group.property.tracksCopies {
        instruction.cache = slot(action.cache)
      }
      // Treat a cache that the model does not track as a replica that may lag.
      if action.cache != nil, instruction.cache == Instruction.absent { instruction.mayLag = true }
      if instruction.cell == Instruction.absent { instruction.mayLag = false }
      instruction.expectsWrite =
        group.property == .readYourWrites && role == group.subject
        && instruction.cell != Instruction.absent
        && (instruction.cell == 0 || plans[role].write(of: group.cells[1])?.kind != .copy)
      isRelevant =
        instruction.cell != Instruction.absent || instruction.effect != Instruction.absent
    case .commit:
      link(action.writes, into: &instruction)
      isRelevant =
        !action.isImplicit
        || group.property.tracksCopies && instruction.copied | instruction.evicted != 0
    case .publish:
      instruction.appended = mask(action.writes.map(\.cell)) & 1
      isRelevant = tracksEffects || instruction.sends != 0
    case .call: isRelevant = tracksEffects
    case .lockRows: isRelevant = instruction.rows != 0
    case .stamp: isRelevant = plans.contains(where: \.delivery.hasCursor) && group.roots.count > 1
    default: break
    }
    if !isRelevant {
      (instruction.opcode, instruction.isRequired) = (.skip, false)
    }
    return instruction
  }

  private func link(_ writes: [Write], into instruction: inout Instruction) {
    for write in writes {
      let bit = bit(write.cell)
      guard bit != 0 else { continue }
      // A copy must match the stored value of its source, regardless of how that value was written.
      let isSource = group.property.tracksCopies && bit == 1
      switch write.kind {
      case .modify where !isSource: instruction.modified |= bit
      case .copy where group.property.tracksCopies && !isSource:
        instruction.copied |= bit
        instruction.isVersioned = write.isVersioned
      case .evict where !isSource: instruction.evicted |= bit
      default: instruction.appended |= bit
      }
      if Int(bit) < 1 << group.constrainedCells,
        !group.cells.prefix(group.constrainedCells).allSatisfy({ design.item(of: $0).isEnforced })
      {
        instruction.decides = true
      }
    }
  }

  private func triggers(_ action: PlannedAction, of role: Int, _ later: Int) -> Bool {
    if group.subjectFollows, later == group.subject {
      return role == 0 && action.instruction.opcode == .finish
    }
    switch group.roles[later] {
    case .stream(let copy): return action.streams.contains(copy)
    case .owner: return false
    case .operation(let index, let consumption):
      if case .owner = group.roles[role] { return action.instruction.opcode == .commit }
      switch design.operations[index].trigger {
      case .message:
        return action.events.contains(design.operations[index].consumes[consumption].event)
      case .poll(let item, _):
        return action.instruction.opcode == .commit
          && action.writes.contains { $0.cell == design.items[item].cell }
      default: return false
      }
    }
  }
}

extension Plan {
  /// Creates the plan for a role that is not in the spec. The plan is one write that never fails.
  init(writing write: Write, isOrdered: Bool) {
    var commit = PlannedAction(.commit)
    commit.writes = [write]
    commit.instruction.effect = 0
    self.init(actions: [commit, PlannedAction(.finish)])
    delivery.isOrdered = isOrdered
  }
}
