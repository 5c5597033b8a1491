/// The states that a search has reached, ordered by path cost and then by depth.
package struct Frontier: ~Copyable {
  /// A buffer in which a transition system builds a successor state before it calls `add`.
  package let scratch: UnsafeMutablePointer<UInt64>

  private let words: Int
  private let stateLimit: Int
  private var table: StateTable
  /// A copy of the state being expanded. The copy is needed because insertions can reallocate the
  /// table.
  private let current: UnsafeMutablePointer<UInt64>
  /// The index of the next state to expand, and the end of its breadth-first layer.
  private var cursor = 0
  private var layerEnd = 0
  private var depth = 0
  /// The path cost of the state being expanded.
  private(set) var cost = 0
  private(set) var isFull = false

  /// A transition whose successor has a higher path cost than the current `cost`, and so must wait.
  private struct Deferred {
    let origin: UInt64
    let depth: Int32
    /// The index of the successor in `successors`.
    let successor: Int32
  }

  /// The deferred transitions, indexed by cost.
  private var deferred: [[Deferred]] = []
  private var deferredCount = 0
  /// The successor states of the deferred transitions. Many transitions lead to the same state, so
  /// each state is stored once.
  private var successors: StateTable
  /// The deferred transitions at the current path cost whose successors have yet to be inserted
  /// into `table`, deepest first.
  private var seeds: [Deferred] = []
  private var seedCount = 0

  /// The transitions explored so far, or `nil` if the system has no goal that must stay reachable.
  private var graph: ProgressGraph?
  /// The transitions added with `isForbidden`, in order of discovery. Each is encoded as
  /// `source state index << 32 | action`.
  private(set) var forbidden: [UInt64] = []

  init(wordsPerState: Int, stateLimit: Int, keepsEdges: Bool) {
    graph = keepsEdges ? ProgressGraph() : nil
    words = wordsPerState
    self.stateLimit = min(stateLimit, Int(Int32.max))
    table = StateTable(wordsPerState: wordsPerState)
    successors = StateTable(wordsPerState: wordsPerState)
    scratch = .allocate(capacity: 2 * wordsPerState)
    scratch.initialize(repeating: 0, count: 2 * wordsPerState)
    current = scratch + wordsPerState
  }

  deinit { scratch.deallocate() }

  var count: Int { table.count }

  /// Adds the state in `scratch` as a successor of the state being expanded.
  ///
  /// - Parameters:
  ///   - action: The identifier of the transition, which is reported in a counterexample.
  ///   - extraCost: A non-negative cost that expresses how unusual the transition is.
  ///   - isOptional: Whether the transition may never happen, so that it cannot be relied on to
  ///     reach the goal. A transition with a cost is always optional.
  ///   - isForbidden: Whether the transition is a violation. The search continues after it.
  package mutating func add(
    action: UInt32, cost extraCost: Int = 0, isOptional: Bool = false, isForbidden: Bool = false
  ) {
    let origin = UInt64(truncatingIfNeeded: max(cursor &- 1, 0)) << 32 | UInt64(action)
    if isForbidden, forbidden.count < 4 * stateLimit { forbidden.append(origin) }
    if extraCost > 0 {
      postpone(origin: origin, until: cost + extraCost)
    } else {
      insert(scratch, origin: origin, isProgress: !isOptional)
    }
  }

  @inline(__always)
  private mutating func insert(
    _ state: UnsafePointer<UInt64>, origin: UInt64, isProgress: Bool = false
  ) {
    let index =
      table.count < stateLimit ? table.insert(state, origin: origin) : table.index(of: state)
    guard let index, graph?.count ?? 0 < 8 * stateLimit else {
      isFull = true
      return
    }
    graph?.add(origin: origin, to: index, isProgress: isProgress)
  }

  @inline(never)
  private mutating func postpone(origin: UInt64, until level: Int) {
    guard table.index(of: scratch) == nil else { return insert(scratch, origin: origin) }
    guard deferredCount < 4 * stateLimit else {
      isFull = true
      return
    }
    deferredCount += 1
    let successor =
      successors.count < stateLimit
      ? successors.insert(scratch, origin: 0) : successors.index(of: scratch)
    // If `successors` is full, drop the transition without setting `isFull`. The stored successors
    // will fill `table` later anyway, and the search can still find a violation before then.
    guard let successor else { return }
    while deferred.count <= level { deferred.append([]) }
    deferred[level].append(
      Deferred(origin: origin, depth: Int32(depth + 1), successor: Int32(successor)))
  }

  /// Returns the next state to expand, or `nil` if no state remains or the state limit was reached.
  mutating func next() -> UnsafePointer<UInt64>? {
    guard !isFull, cursor < layerEnd || startLayer() else { return nil }
    current.update(from: table.state(at: cursor), count: words)
    cursor &+= 1
    return UnsafePointer(current)
  }

  /// Starts the next breadth-first layer and adds the deferred states of that depth. Moves to the
  /// next higher cost once all states of the current cost have been expanded.
  private mutating func startLayer() -> Bool {
    depth += 1
    insertSeeds()
    while cursor == table.count {
      if let seed = seeds.last {
        depth = Int(seed.depth)
        insertSeeds()
        continue
      }
      guard cost + 1 < deferred.count else { return false }
      deferredCount -= seedCount
      cost += 1
      swap(&seeds, &deferred[cost])
      seedCount = seeds.count
      // The sort is stable, so transitions of one depth keep their order.
      seeds.sort { $0.depth < $1.depth }
      seeds.reverse()
    }
    layerEnd = table.count
    return true
  }

  private mutating func insertSeeds() {
    while let seed = seeds.last, Int(seed.depth) == depth {
      seeds.removeLast()
      insert(successors.state(at: Int(seed.successor)), origin: seed.origin)
    }
  }

  /// The actions that lead from the initial state to the state being expanded.
  var path: [UInt32] { path(to: cursor - 1) }

  /// The actions that lead to a transition, followed by that transition.
  func path(through origin: UInt64) -> [UInt32] {
    path(to: Int(origin >> 32)) + [UInt32(truncatingIfNeeded: origin)]
  }

  /// Returns the transitions that make the goal unreachable; see `ProgressGraph.fatalEdges`. A
  /// state that was not fully expanded counts as a goal state, because it might lead to one.
  func fatalEdges(isGoal: (UnsafePointer<UInt64>) -> Bool) -> [UInt64]? {
    guard let graph else { return [] }
    var goals = [Bool](repeating: true, count: count)
    for index in 0..<(isFull ? cursor - 1 : cursor) {
      goals[index] = isGoal(table.state(at: index))
    }
    return graph.fatalEdges(goals: goals)
  }

  private func path(to state: Int) -> [UInt32] {
    var actions: [UInt32] = []
    var index = state
    while index > 0 {
      let (parent, action) = table.origin(of: index)
      actions.append(action)
      index = parent
    }
    return actions.reversed()
  }
}
