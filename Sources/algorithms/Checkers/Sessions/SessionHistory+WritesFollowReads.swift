extension SessionHistory {
  /// Checks the writes-follow-reads guarantee by building a version order in which each write
  /// follows everything that its session had read. The order must be acyclic, and no reader may see
  /// a key move backward in it.
  func writeBeforeItsRead() -> SessionFinding? {
    // Each step has two graph nodes. The node at the step's index represents its write, and the
    // node at that index plus `count` represents its session's reads so far.
    let count = steps.count
    var graph = DirectedGraph(count: 2 * count)
    for (index, step) in steps.enumerated() {
      if let previous = step.previous { graph.add(count + previous, count + index) }
      if case .step(let write)? = step.source { graph.add(write, count + index) }
      if step.isWrite { graph.add(count + index, index) }
    }
    let pattern = SessionGuarantee.writesFollowReads.rawValue
    guard let order = graph.topologicalOrder() else {
      let (shown, words) = explainPath(graph.shortestCycle() ?? [], isCycle: true)
      return finding(pattern, shown, words + ["So a write would have to follow itself."])
    }
    var rank = order
    for (position, node) in order.enumerated() { rank[node] = position }
    for session in sessions {
      // For each key, the writes that this session has read, and the step that read each.
      var seen: [Int: [Int: Int]] = [:]
      for step in session {
        guard case .step(let write)? = steps[step].source else { continue }
        let earlier = seen[steps[step].key] ?? [:]
        if let later = successor(of: write, among: earlier, graph, rank), let read = earlier[later]
        {
          let (shown, words) = explainPath(graph.path(from: write, to: later) ?? [], isCycle: false)
          let last = shown.count
          return finding(
            pattern, shown + [read, step],
            words + [
              "{\(last)} returned the value that {\(last - 1)} wrote, but then {\(last + 1)} by the same "
                + "reader returned the value that {0} wrote."
            ])
        }
        seen[steps[step].key, default: [:]][write] = step
      }
    }
    return nil
  }

  /// Returns any element of `writes` that follows `write` in the version order.
  private func successor(
    of write: Int, among writes: [Int: Int], _ graph: DirectedGraph, _ rank: [Int]
  ) -> Int? {
    let bound = writes.keys.map { rank[$0] }.max() ?? -1
    var visited: Set<Int> = []
    var stack = [write]
    while let node = stack.popLast() {
      for next in graph.successors[node] where rank[next] <= bound && visited.insert(next).inserted
      {
        if writes[next] != nil { return next }
        stack.append(next)
      }
    }
    return nil
  }

  /// Explains a path between two writes. The steps are the first write, then each read and the
  /// write that follows it.
  private func explainPath(_ path: [Int], isCycle: Bool) -> (steps: [Int], words: [String]) {
    // Rotate a cycle so that it starts at its lowest-numbered node, which is a write.
    let start = isCycle ? path.min().flatMap(path.firstIndex) ?? 0 : 0
    let path = Array(path[start...]) + (isCycle ? Array(path[..<(start + 1)].dropFirst()) : [])
    var shown = Array(path.prefix(1))
    for (from, to) in zip(path, path.dropFirst()) where from < steps.count || to < steps.count {
      shown.append(to % steps.count)
    }
    let words = stride(from: 0, to: shown.count - 2, by: 2).map {
      "In {\($0 + 1)}, a session read the value that {\($0)} wrote. It then performed {\($0 + 2)}."
    }
    return (shown, words)
  }
}
