/// The graph of explored transitions, used to find the transitions that make the goal unreachable.
struct ProgressGraph {
  private struct Edge {
    let origin: UInt64
    /// The index of the previous edge with the same target, or -1.
    let previous: Int32
    let isProgress: Bool
  }

  private var edges: [Edge] = []
  /// For each state, the index of the last edge that enters it, or -1.
  private var entering: [Int32] = []

  var count: Int { edges.count }

  mutating func add(origin: UInt64, to target: Int, isProgress: Bool) {
    while entering.count <= target { entering.append(-1) }
    edges.append(Edge(origin: origin, previous: entering[target], isProgress: isProgress))
    entering[target] = Int32(edges.count - 1)
  }

  /// Returns the edges that lead from a state that can reach the goal to a state that cannot. Each
  /// is encoded as `source state index << 32 | action`, and the result is sorted. Returns `nil` if
  /// even the initial state cannot reach the goal.
  ///
  /// - Parameter goals: For each state, whether it counts as the goal.
  func fatalEdges(goals: [Bool]) -> [UInt64]? {
    var reaches = goals
    var open = goals.indices.filter { goals[$0] }
    while let state = open.popLast() {
      forEachEdge(entering: state) { edge in
        let source = Int(edge.origin >> 32)
        guard edge.isProgress, !reaches[source] else { return }
        reaches[source] = true
        open.append(source)
      }
    }
    guard reaches[0] else { return nil }
    var fatal: [UInt64] = []
    for state in reaches.indices where !reaches[state] {
      forEachEdge(entering: state) { if reaches[Int($0.origin >> 32)] { fatal.append($0.origin) } }
    }
    return fatal.sorted()
  }

  private func forEachEdge(entering state: Int, _ body: (Edge) -> Void) {
    var index = state < entering.count ? entering[state] : -1
    while index >= 0 {
      body(edges[Int(index)])
      index = edges[Int(index)].previous
    }
  }
}
