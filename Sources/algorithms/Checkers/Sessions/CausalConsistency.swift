/// The three variants of causal consistency in the literature, and PRAM.
///
/// `memory` and `convergence` each imply `weak`, and neither implies the other.
/// - Source: Bouajjani, Enea, Guerraoui & Hamza, On verifying causal consistency, POPL 2017.
package enum CausalConsistency: String, Sendable, CaseIterable {
  /// Weak causal consistency (CC), in which each read is explained by some order of its causal
  /// past.
  case weak = "causal"
  /// Causal memory (CM; Ahamad et al. 1995), in which a single order for each session explains all
  /// of that session's reads.
  case memory = "causal-memory"
  /// Causal convergence (CCv), in which a single order of all writes explains all reads.
  case convergence = "causal-convergence"
  /// Each session sees every other session's writes in the order in which they were issued.
  case pram

  /// The maximum number of reads and writes. The result for a longer history is undecided.
  static let maximumSteps = 20_000
  /// The maximum number of reads and writes for the variants that compute an additional transitive
  /// closure for each session.
  static let maximumStepsOfClosures = 4_000

  /// Searches for the bad patterns in POPL 2017, table 2, which exactly characterize each variant.
  ///
  /// PRAM is checked like causal memory, but with session order plus the session's own reads
  /// instead of the causal order.
  ///
  /// - Complexity: O(n²) to O(n³) / 64 bits for n reads and writes.
  package func check<Value: Hashable & Sendable>(
    _ history: SessionHistory<Value>
  ) -> Verdict<SessionFinding> {
    let limit = self == .weak ? Self.maximumSteps : Self.maximumStepsOfClosures
    guard history.steps.count <= limit else {
      return .undecided(
        "\(history.steps.count) reads and writes exceed the limit of \(limit)")
    }
    return CausalCheck(history).verdict(of: self)
  }
}

/// Builds the causal order of a history and searches it for bad patterns.
private struct CausalCheck<Value: Hashable & Sendable> {
  private let history: SessionHistory<Value>
  private let graph: DirectedGraph

  init(_ history: SessionHistory<Value>) {
    self.history = history
    var graph = DirectedGraph(count: history.steps.count)
    for (index, step) in history.steps.enumerated() {
      if let previous = step.previous { graph.add(previous, index) }
      if case .step(let writer)? = step.source { graph.add(writer, index) }
    }
    self.graph = graph
  }

  func verdict(of notion: CausalConsistency) -> Verdict<SessionFinding> {
    if let finding = thinAirRead() { return .violation(finding) }
    if notion == .pram { return pramVerdict() }
    guard let order = graph.topologicalOrder() else { return .violation(causalCycle()) }
    let past = graph.ancestors(order)
    if let finding = staleRead(past) { return .violation(finding) }
    switch notion {
    case .convergence:
      if let finding = conflictCycle(past) { return .violation(finding) }
    case .memory:
      for session in history.sessions.indices {
        if let finding = SessionView(history, session, graph, past).contradiction() {
          return .violation(finding)
        }
      }
    case .weak, .pram: break
    }
    return .holds
  }

  private func pramVerdict() -> Verdict<SessionFinding> {
    for session in history.sessions.indices {
      var graph = DirectedGraph(count: history.steps.count)
      for (index, step) in history.steps.enumerated() {
        if let previous = step.previous { graph.add(previous, index) }
        if step.session == session, case .step(let writer)? = step.source {
          graph.add(writer, index)
        }
      }
      guard let order = graph.topologicalOrder() else { return .violation(causalCycle()) }
      let view = SessionView(history, session, graph, graph.ancestors(order), isPRAM: true)
      if let finding = view.contradiction() { return .violation(finding) }
    }
    return .holds
  }

  private func thinAirRead() -> SessionFinding? {
    guard let step = history.steps.first(where: { $0.source == .unwritten }) else { return nil }
    return SessionFinding(
      pattern: "ThinAirRead", explanation: ["{0} returned a value that was never written."],
      operations: [step.operation])
  }

  private func causalCycle() -> SessionFinding {
    let cycle = graph.shortestCycle() ?? []
    return history.finding(
      "CyclicCO", cycle,
      ["These operations form a cycle in the causal order:"]
        + history.explainEdges(cycle, in: 0))
  }

  /// Finds a read that returned a value that was overwritten in its causal past. These are the
  /// WriteCOInitRead and WriteCORead patterns.
  private func staleRead(_ past: BitMatrix) -> SessionFinding? {
    for (read, step) in history.steps.enumerated() {
      guard let source = step.source else { continue }
      for write in history.writes[step.key] where past.contains(read, write) {
        switch source {
        case .initial:
          let path = history.condensed(graph.path(from: write, to: read) ?? [write, read])
          return history.finding(
            "WriteCOInitRead", path,
            history.explainEdges(path, in: 0) + [
              "So {\(path.count - 1)} must no longer return the initial value."
            ])
        case .step(let writer) where writer != write && past.contains(write, writer):
          let first = history.condensed(graph.path(from: writer, to: write) ?? [writer, write])
          let second = history.condensed(graph.path(from: write, to: read) ?? [write, read])
          let path = first + second.dropFirst()
          return history.finding(
            "WriteCORead", path,
            history.explainEdges(path, in: 0) + [
              "So {\(path.count - 1)} must not return the value that {0} wrote, because {\(first.count - 1)} had "
                + "overwritten it."
            ])
        default: continue
        }
      }
    }
    return nil
  }

  /// Finds a cycle in the union of the orders in which readers saw writes. This is the CyclicCF
  /// pattern.
  private func conflictCycle(_ past: BitMatrix) -> SessionFinding? {
    var full = graph
    var isConflict: Set<[Int]> = []
    for writes in history.writes {
      for later in writes {
        let readers = history.readers[later] ?? []
        for earlier in writes where earlier != later {
          guard readers.contains(where: { past.contains($0, earlier) }) else { continue }
          full.add(earlier, later)
          isConflict.insert([earlier, later])
        }
      }
    }
    if full.topologicalOrder() != nil { return nil }
    guard let cycle = full.shortestCycle() else { return nil }
    var operations = cycle
    var lines = ["All sessions must agree on one order of the writes, but that order has a cycle:"]
    for (index, pair) in zip(cycle, cycle.dropFirst()).enumerated() {
      let next = index + 1 == cycle.count - 1 ? 0 : index + 1
      if !isConflict.contains([pair.0, pair.1]) {
        lines.append("{\(index)} causally precedes {\(next)}.")
      } else if let reader = (history.readers[pair.1] ?? []).first(where: {
        past.contains($0, pair.0)
      }) {
        operations.append(reader)
        lines.append(
          "{\(operations.count - 1)} causally follows {\(index)} but returned the value that {\(next)} wrote, so "
            + "{\(index)} comes before {\(next)}.")
      }
    }
    return history.finding("CyclicCF", operations, lines)
  }
}

/// The happened-before relation as seen by one session (HB in POPL 2017).
private struct SessionView<Value: Hashable & Sendable> {
  private let history: SessionHistory<Value>
  private let session: Int
  private let graph: DirectedGraph
  private let isPRAM: Bool
  /// The predecessors of each step.
  private var before: BitMatrix
  /// The causal past of the session's last completed step, including that step.
  private let known: [Int]

  init(
    _ history: SessionHistory<Value>, _ session: Int, _ graph: DirectedGraph, _ past: BitMatrix,
    isPRAM: Bool = false
  ) {
    self.history = history
    self.session = session
    self.graph = graph
    self.isPRAM = isPRAM
    before = past
    let last = history.sessions[session].last { history.steps[$0].isAnswered }
    known = history.steps.indices.filter { index in
      last.map { past.contains($0, index) || $0 == index } ?? false
    }
  }

  /// Derives orderings of writes from reads until it reaches a fixed point or a contradiction.
  func contradiction() -> SessionFinding? {
    var before = before
    let known = Set(known)
    let reads = history.sessions[session].filter { known.contains($0) }
    var isChanging = true
    while isChanging {
      isChanging = false
      for read in reads {
        guard let source = history.steps[read].source else { continue }
        for write in history.writes[history.steps[read].key]
        where known.contains(write) && before.contains(read, write) && .step(write) != source {
          guard case .step(let writer) = source else {
            return history.finding(
              isPRAM ? "PRAM" : "WriteHBInitRead", [write, read],
              [
                "From the point of view of its session, {1} came after {0}, but it returned the initial "
                  + "value."
              ])
          }
          if before.contains(writer, write) { continue }
          if before.contains(write, writer) {
            return history.finding(
              isPRAM ? "PRAM" : "CyclicHB", [writer, write, read],
              [
                "{2} returned the value that {0} wrote, although its session had already seen {1}, so {1} came "
                  + "before {0}.",
                "But session order and this session's other reads imply that {0} came before "
                  + "{1}.",
              ])
          }
          isChanging = true
          for step in known where step == writer || before.contains(step, writer) {
            before.formUnion(step, with: write)
            before.insert(step, write)
          }
        }
      }
    }
    return nil
  }
}

extension SessionHistory {
  /// Creates a finding from step indices.
  func finding(_ pattern: String, _ steps: [Int], _ explanation: [String]) -> SessionFinding {
    SessionFinding(
      pattern: pattern, explanation: explanation, operations: steps.map { self.steps[$0].operation }
    )
  }

  /// Shortens a path in the causal order by dropping the intermediate steps within a session.
  func condensed(_ path: [Int]) -> [Int] {
    var corners: [Int] = []
    for (index, step) in path.enumerated() {
      let isInside =
        index > 0 && index + 1 < path.count
        && steps[path[index - 1]].session == steps[step].session
        && steps[step].session == steps[path[index + 1]].session
      if !isInside { corners.append(step) }
    }
    return corners
  }

  /// Explains each edge of a path.
  func explainEdges(_ path: [Int], in start: Int) -> [String] {
    zip(path, path.dropFirst()).enumerated().map { index, pair in
      let from = "{\(start + index)}"
      let to = "{\(start + index + 1)}"
      return steps[pair.0].session == steps[pair.1].session
        ? "\(from) came before \(to) in the same session."
        : "\(to) returned the value that \(from) wrote."
    }
  }
}
