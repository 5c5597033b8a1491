/// An operation, compiled to instructions that still refer to the design's cells and events.
/// Linking turns the plans of a group into a `Model`.
struct Plan: Sendable {
  var actions: [PlannedAction] = []
  var delivery = Delivery()
  /// The index of the lock that the operation acquires.
  var lock: Int?
  /// Programs with the same mutex never run concurrently.
  var mutex: Mutex?
  /// The protections that the compiler looked up and that the spec neither states nor denies.
  var unknowns: [Protection] = []
  /// The guesses about the design that the compiled instructions depend on.
  var inferences: [Inference] = []
  /// The number of writes, calls and events, counted before those that share a commit are merged.
  var effectCount = 0
  /// Whether the plan has few enough actions for an instruction to address all of them.
  var fitsModel = true

  enum Mutex: Hashable, Sendable {
    case singleWriter
    case service(Int)
    case operation(Int)
  }

  func write(of cell: Int) -> Write? {
    for action in actions {
      if let write = action.writes.first(where: { $0.cell == cell }) { return write }
    }
    return nil
  }

  func modifies(_ cell: Int) -> Bool {
    actions.contains { $0.writes.contains { $0.cell == cell && $0.kind == .modify } }
  }

  /// Returns the cells that the operation reads before it writes the given cell.
  func reads(before cell: Int) -> [Int] {
    let commit = actions.lastIndex { $0.writes.contains { $0.cell == cell } } ?? 0
    return actions[..<commit].compactMap(\.cell)
  }
}

/// An instruction, together with the parts of the design that it refers to.
struct PlannedAction: Sendable {
  /// The instruction. The linker fills in its cell masks and `sends`.
  var instruction: Instruction
  /// The index of the action's step in `Design.Operation.steps`.
  var step: Int?
  /// The cell that a read accesses. `cache` is the cache in front of that cell.
  var cell: Int?
  var cache: Int?
  var writes: [Write] = []
  var rows: [Int] = []
  var validated: [Int] = []
  /// The callee of a call, or of a read from a service.
  var service: Int?
  /// If the action publishes an event directly, its index in `Design.Operation.publishes`.
  var publication: Int?
  var events: [String] = []
  /// The copies whose change streams this action feeds.
  var streams: [Int] = []
  /// Whether the action was added only to maintain a copy, and is not listed in the spec.
  var isImplicit = false
  /// Whether a recovery mechanism completes the operation after a crash just before this action.
  var isRepaired = false
  /// For a compensation, the position of the action that it compensates.
  var compensates: Int?

  init(_ opcode: Instruction.Opcode, step: Int? = nil) {
    instruction = Instruction(opcode)
    self.step = step
  }
}

struct Write: Sendable {
  enum Kind: Sendable {
    /// The insertion of a new row, which cannot be locked beforehand.
    case insert
    /// A change that the store applies to the current value: an increment, an upsert or a blind
    /// overwrite.
    case update
    /// A read-modify-write.
    case modify
    /// A write that replaces the copy with the writer's view of the source.
    case copy
    case evict
  }

  var cell: Int
  var kind: Kind
  /// Whether applying the write twice has the same result as applying it once.
  var isIdempotent = false
  var isVersioned = false
}

/// A guess about the design. A violation that depends on a guess is always classified as presumed.
enum Inference: Hashable, Sendable {
  case source(copy: Int)
  case holder(operation: Int, lock: Int)
  case follower(reader: Int, writer: Int)
  case invariant(item: Int)
  case unlistedRead(operation: Int, item: Int)
  case keyLocation(operation: Int, item: Int)
  case defaultStaleness(copy: Int)
  case defaultReads(operation: Int, store: Int)
  case unpublishedChange(operation: Int, copy: Int)
}
