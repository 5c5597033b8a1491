/// Searches the dependency graph for one cycle of each kind.
struct CycleSearch {
  let graph: DependencyGraph
  private let limits: CheckLimits
  /// The limit that stopped a search early, if any.
  private(set) var limit: LimitReached?
  var visits = 0
  private var found: [TransactionOrder: [ListAppendAnomaly: [Edge]]] = [:]
  private var componentIndices: [TransactionOrder: [Int]] = [:]

  init(_ graph: DependencyGraph, limits: CheckLimits) {
    self.graph = graph
    self.limits = limits
  }

  typealias Edge = DependencyGraph.Edge
  typealias Kinds = Set<DependencyGraph.Kind>

  /// Returns one cycle for each of the given anomalies that occurs, most severe first. Among cycles
  /// with rw edges, only the most severe is reported.
  ///
  /// Cycles are classified by their rw edges. G0 has no rw or wr edges, G1c has no rw edges,
  /// G-single has one, G-nonadjacent has several that are not adjacent, and G2-item has any number.
  mutating func cycles(
    _ anomalies: Set<ListAppendAnomaly>, in order: TransactionOrder
  ) -> [ListAppendFinding] {
    guard componentIndices(in: order).contains(where: { $0 >= 0 }) else { return [] }
    var findings: [ListAppendFinding] = []
    for anomaly in ListAppendAnomaly.allCases where anomalies.contains(anomaly) {
      let cycle = found[order]?[anomaly] ?? self.cycle(anomaly, in: order)
      found[order, default: [:]][anomaly] = cycle
      guard !cycle.isEmpty else { continue }
      findings.append(finding(anomaly, cycle))
      if cycle.contains(where: { $0.kind == .readWrite }) { break }
    }
    return findings
  }

  /// Returns a cycle that demonstrates the anomaly, or an empty array if there is none.
  private mutating func cycle(_ anomaly: ListAppendAnomaly, in order: TransactionOrder) -> [Edge] {
    let all = Self.kinds(in: order)
    let forward = all.subtracting([.readWrite])
    let whole = componentIndices(in: order)
    let indices: [Int]?
    switch anomaly {
    case .fracturedRead: return missedAncestor(whole, by: .writeRead) { _, _ in false }
    case .causalReadSkew: return missedAncestor(whole, by: .writeRead) { $1.kind == .writeRead }
    case .missedConflict:
      return missedAncestor(whole, by: .writeWrite) { $0.appendedKey == $1.appendedKey }
    case .g0: indices = shortest(forward.subtracting([.writeRead]), needing: .writeWrite)
    case .g1c: indices = shortest(forward, needing: .writeRead)
    case .gSingle: indices = single(whole, starting: .readWrite, returningBy: forward)
    case .gNonadjacent: indices = nonadjacent(forward)
    case .g2Item: indices = single(whole, starting: .readWrite, returningBy: all)
    default: indices = nil
    }
    return (indices ?? []).map { graph.edges[$0] }
  }

  static func kinds(in order: TransactionOrder) -> Kinds {
    var kinds: Kinds = [.writeWrite, .writeRead, .readWrite]
    if order >= .process { kinds.insert(.process) }
    if order >= .realtime { kinds.insert(.realtime) }
    return kinds
  }

  /// Returns the strongly connected component of each transaction, using all edges that `order`
  /// includes. Every cycle lies within one component.
  mutating func componentIndices(in order: TransactionOrder) -> [Int] {
    let known = componentIndices[order] ?? components(Self.kinds(in: order))
    componentIndices[order] = known
    return known
  }

  /// Whether a limit has been reached.
  mutating func isOverLimit() -> Bool {
    if visits > limits.maximumVisits { limit = .visits(limits.maximumVisits) }
    if limits.isExpired() { limit = .time }
    return limit != nil
  }

  // MARK: Searches

  private func subgraph(_ kinds: Kinds) -> DirectedGraph {
    var result = DirectedGraph(count: graph.leaving.count)
    for edge in graph.edges where kinds.contains(edge.kind) { result.add(edge.from, edge.to) }
    return result
  }

  /// Returns the index of each transaction's strongly connected component, or -1 if the transaction
  /// is not on a cycle.
  private func components(_ kinds: Kinds) -> [Int] {
    var component = [Int](repeating: -1, count: graph.leaving.count)
    for (index, members) in subgraph(kinds).components().enumerated() where members.count > 1 {
      for member in members { component[member] = index }
    }
    return component
  }

  /// Finds a transaction that missed an append that it should have seen. The writer precedes that
  /// transaction through zero or more edges that satisfy `extend`, followed by one edge of the
  /// given `kind`.
  private mutating func missedAncestor(
    _ component: [Int], by kind: DependencyGraph.Kind, extend: (_ last: Edge, Edge) -> Bool
  ) -> [Edge] {
    for last in graph.edges
    where last.kind == kind && component[last.to] >= 0
      && component[last.from] == component[last.to]
    {
      var onward = [last.from: last]
      var queue = [last.from][...]
      while let ancestor = queue.popFirst() {
        visits += 1
        if let missed = graph.missed(by: last.to, of: ancestor) {
          return Array(sequence(first: missed) { onward[$0.to] })
        }
        for index in graph.entering[ancestor] {
          let edge = graph.edges[index]
          guard extend(last, edge), component[edge.from] == component[ancestor],
            edge.from != last.to, onward[edge.from] == nil
          else { continue }
          onward[edge.from] = edge
          queue.append(edge.from)
        }
      }
      if isOverLimit() { break }
    }
    return []
  }

  /// The shortest cycle that contains an edge of `kind`.
  private mutating func shortest(_ kinds: Kinds, needing kind: DependencyGraph.Kind) -> [Int]? {
    single(components(kinds), starting: kind, returningBy: kinds)
  }

  /// The shortest cycle that consists of one edge of `kind` and a return path of `kinds`.
  private mutating func single(
    _ component: [Int], starting kind: DependencyGraph.Kind, returningBy kinds: Kinds
  ) -> [Int]? {
    var best: [Int]?
    for (index, edge) in graph.edges.enumerated()
    where edge.kind == kind && component[edge.from] >= 0
      && component[edge.from] == component[edge.to]
    {
      let bound = best.map { $0.count - 2 } ?? .max
      guard bound > 0 else { break }
      if let route = shortestPath(from: edge.to, to: edge.from, kinds, component, atMost: bound) {
        best = [index] + route
      }
      if limit != nil { break }
    }
    return best
  }

  /// A shortest path between two transactions within a component.
  private mutating func shortestPath(
    from start: Int, to goal: Int, _ kinds: Kinds, _ component: [Int], atMost length: Int
  ) -> [Int]? {
    var reached: [Int: Int] = [:]
    var layer = [start]
    var distance = 0
    while !layer.isEmpty, distance < length {
      distance += 1
      var next: [Int] = []
      for node in layer {
        for index in graph.leaving[node] {
          let edge = graph.edges[index]
          guard kinds.contains(edge.kind), component[edge.to] == component[start],
            edge.to != start, reached[edge.to] == nil
          else { continue }
          visits += 1
          reached[edge.to] = index
          if edge.to == goal {
            var route: [Int] = []
            var node = goal
            while node != start, let edge = reached[node] {
              route.append(edge)
              node = graph.edges[edge].from
            }
            return route.reversed()
          }
          next.append(edge.to)
        }
      }
      if isOverLimit() { return nil }
      layer = next
    }
    return nil
  }

  /// Finds a cycle with several rw edges, no two of them adjacent. The search uses a graph with two
  /// nodes per transaction, in which a path that enters a transaction by an rw edge cannot leave it
  /// by another rw edge.
  private func nonadjacent(_ kinds: Kinds) -> [Int]? {
    let count = graph.leaving.count
    var doubled = DirectedGraph(count: 2 * count)
    for edge in graph.edges {
      if kinds.contains(edge.kind) {
        doubled.add(edge.from, edge.to)
        doubled.add(edge.from + count, edge.to)
      } else if edge.kind == .readWrite {
        doubled.add(edge.from, edge.to + count)
      }
    }
    guard let cycle = doubled.shortestCycle() else { return nil }
    let edges = zip(cycle, cycle.dropFirst()).compactMap { from, to in
      graph.leaving[from % count].first { index in
        let edge = graph.edges[index]
        return edge.to == to % count
          && (to >= count ? edge.kind == .readWrite : kinds.contains(edge.kind))
      }
    }
    return edges.contains { graph.edges[$0].kind == .readWrite } ? edges : nil
  }

  // MARK: Explanations

  func finding(_ anomaly: ListAppendAnomaly, _ edges: [Edge]) -> ListAppendFinding {
    // Name the cycle after the weakest order that includes all of its edges.
    let needed: TransactionOrder =
      edges.contains { $0.kind == .realtime }
      ? .realtime : edges.contains { $0.kind == .process } ? .process : .data
    let lines = edges.indices.map { index in
      graph.explanation(edges[index], index, (index + 1) % edges.count)
    }
    return ListAppendFinding(
      anomaly: anomaly, order: needed, shape: Self.shape(edges.map(\.kind)),
      explanation: lines, transactions: edges.map(\.from))
  }

  private static func shape(_ kinds: [DependencyGraph.Kind]) -> String {
    let orders: Kinds = [.process, .realtime]
    guard !kinds.contains(where: orders.contains) else { return "" }
    let reads = kinds.count { $0 == .readWrite }
    if kinds.count == 2, reads == 2 { return "write skew" }
    if kinds.count == 4, reads == 2, kinds.count(where: { $0 == .writeRead }) == 2,
      kinds[0] == kinds[2]
    {
      return "long fork"
    }
    if reads == 1, kinds.contains(.writeRead) { return "read skew" }
    return ""
  }
}
