import Knowledge
import Quantities
import Diagnostics

/// The result of `calc quorum`.
struct QuorumOutput {
  struct QuorumRequest {
    let goal: QuorumSystem.Goal
    let workload: QuorumWorkload
    let limits: QuorumSystem.Limits
    let failures: Int
    let hasLatencies: Bool
    let isSearching: Bool
  }

  private let system: QuorumSystem
  private let question: QuorumRequest
  private let strategy: QuorumStrategy
  private let found: QuorumSearch.Found?

  init(_ system: QuorumSystem, _ question: QuorumRequest) throws {
    self.system = system
    self.question = question
    guard let strategy = try Self.strategy(of: system, question) else {
      throw try Self.infeasible(system, question)
    }
    self.strategy = strategy
    found = try question.isSearching ? Self.search(system, question) : nil
  }

  private static func strategy(
    of system: QuorumSystem, _ question: QuorumRequest
  ) throws(QuantityError) -> QuorumStrategy? {
    try system.strategy(
      question.goal, workload: question.workload, limits: question.limits,
      failures: question.failures)
  }

  /// Explains why no strategy exists and what the best achievable values are.
  private static func infeasible(_ system: QuorumSystem, _ question: QuorumRequest) throws
    -> DiagnosticError
  {
    func best(_ goal: QuorumSystem.Goal) throws -> QuorumStrategy? {
      try system.strategy(goal, workload: question.workload, failures: question.failures)
    }
    guard let load = try best(.load), let latency = try best(.latency),
      let network = try best(.network)
    else {
      let resilience = try system.resilience()
      return DiagnosticError(
        "no set of nodes is still a quorum after \(question.failures) of its nodes fail",
        file: "-f",
        help: "reads and writes tolerate \(resilience) "
          + (resilience == 1 ? "failure" : "failures")
          + "; lower -f or use a different quorum system")
    }
    let limits = question.limits
    var least: [String] = []
    if limits.load != nil {
      least.append("load \(FigureText.number(load.load(question.workload)))")
    }
    if limits.latencyMilliseconds != nil {
      least.append("latency \(FigureText.time(latency.latencyMilliseconds(question.workload)))")
    }
    if limits.network != nil {
      least.append("\(FigureText.number(network.networkLoad(question.workload))) nodes contacted")
    }
    return DiagnosticError(
      "no strategy satisfies the limits", file: "calc quorum",
      help: "raise a limit; optimized separately, the minimums are \(least.joined(separator: ", "))"
    )
  }

  private static func search(
    _ system: QuorumSystem, _ question: QuorumRequest
  ) throws(QuantityError) -> QuorumSearch.Found? {
    try QuorumSearch(
      nodes: system.nodes, goal: question.goal, workload: question.workload,
      limits: question.limits, resilience: question.failures, failures: question.failures
    ).best()
  }

  var calculation: Calculation {
    get throws {
      var calculation = Calculation()
      calculation.rows = try rows
      calculation.tables = [quorums, nodes, try comparison]
      calculation.notes = notes
      calculation.formulas = Self.formulas
      return calculation
    }
  }

  private var names: [String] { system.nodes.map(\.name) }

  private var rows: [Calculation.Row] {
    get throws(QuantityError) {
      let latency = question.hasLatencies ? strategy.latencyMilliseconds(question.workload) : nil
      return [
        .init("read quorums", "reads", .text(system.reads.notation(names))),
        .init("write quorums", "writes", .text(system.writes.notation(names))),
        .init(
          "load", "load", .number(strategy.load(question.workload)),
          "seconds per operation on the busiest node"),
        .init(
          "capacity", "capacity", .perSecond(strategy.capacity(question.workload)),
          "throughput at which the busiest node saturates"),
        .init(
          "resilience", "resilience", .count(try system.resilience()),
          "node failures that are always tolerated"),
        .init("  of reads", "read_resilience", .count(try system.readResilience())),
        .init("  of writes", "write_resilience", .count(try system.writeResilience())),
        .init(
          "latency, mean", "latency", .milliseconds(latency),
          latency == nil ? "not every node has a latency" : "until enough nodes have responded"),
        .init(
          "network load", "network_load", .number(strategy.networkLoad(question.workload)),
          "nodes contacted per operation"),
      ]
    }
  }

  private var quorums: Calculation.Table {
    let choices = [("read", strategy.reads), ("write", strategy.writes)]
    return .init(
      heading: "Strategy: how often each quorum is chosen", key: "strategy",
      columns: [("operation", "operation"), ("share", "probability"), ("quorum", "nodes")],
      rows: choices.flatMap { operation, choices in
        choices.map {
          [
            .text(operation), .fraction($0.probability),
            .list($0.quorum.indices.map { .text(names[$0]) }),
          ]
        }
      })
  }

  private var nodes: Calculation.Table {
    let fraction = question.workload.meanReadFraction
    let busiest = strategy.load(readFraction: fraction)
    return .init(
      heading: "Nodes at the mean read fraction", key: "nodes",
      columns: [
        ("node", "node"), ("reads", "read_capacity"), ("writes", "write_capacity"),
        ("latency", "latency"), ("load", "load"), ("relative to busiest", "relative_load"),
      ],
      rows: system.nodes.enumerated().map { index, node in
        let load = strategy.load(ofNode: index, readFraction: fraction)
        return [
          .text(node.name), .perSecond(node.readCapacity), .perSecond(node.writeCapacity),
          .milliseconds(question.hasLatencies ? node.latencyMilliseconds : nil), .number(load),
          .fraction(busiest > 0 ? min(1, load / busiest) : 0),
        ]
      })
  }

  private var comparison: Calculation.Table {
    get throws(QuantityError) {
      let used = system.reads.nodes.union(system.writes.nodes).indices
      let all = QuorumExpression.majority(used)
      let majority = try QuorumSystem(nodes: system.nodes, reads: all, writes: all)
      // Reuse the strategy if the system is already a majority system.
      let isSame =
        majority.minimalReads == system.minimalReads
        && majority.minimalWrites == system.minimalWrites
      let best = isSame ? strategy : try Self.strategy(of: majority, question)
      var rows = [
        try row("this, best strategy", system, strategy),
        try row(
          "this, uniform strategy", system,
          try system.uniformStrategy(failures: question.failures)),
        try row("majority, best strategy", majority, best),
        try row(
          "majority, uniform strategy", majority,
          try majority.uniformStrategy(failures: question.failures)),
      ]
      if let found {
        rows.append(
          try row("found: " + found.system.reads.notation(names), found.system, found.strategy))
      }
      return .init(
        heading: "Comparison", key: "compared",
        columns: [
          ("system", "system"), ("load", "load"), ("capacity", "capacity"),
          ("latency", "latency"), ("network", "network_load"), ("resilience", "resilience"),
        ], rows: rows)
    }
  }

  /// Returns the comparison row for a quorum system. The metrics are empty if the system has no
  /// strategy within the limits.
  private func row(
    _ name: String, _ system: QuorumSystem, _ strategy: QuorumStrategy?
  ) throws(QuantityError) -> [CalculatedValue] {
    let workload = question.workload
    return [
      .text(name), .number(strategy?.load(workload)), .perSecond(strategy?.capacity(workload)),
      .milliseconds(question.hasLatencies ? strategy?.latencyMilliseconds(workload) : nil),
      .number(strategy?.networkLoad(workload)), .count(try system.resilience()),
    ]
  }

  private var notes: [String] {
    var notes: [String] = []
    let unused = system.nodes.indices.filter {
      !system.reads.nodes.union(system.writes.nodes).contains($0)
    }
    if !unused.isEmpty {
      notes.append("Not in any quorum: " + unused.map { names[$0] }.joined(separator: ", ") + ".")
    }
    if question.isSearching {
      notes.append(searchNote)
    }
    if strategy.load(question.workload) > 1 / strategy.capacity(question.workload) * (1 + 1e-9) {
      notes.append(
        "Load and capacity are each averaged over the read fractions, so they are not reciprocals.")
    }
    return notes
  }

  private var searchNote: String {
    guard let found else { return "The search found no system within the limits." }
    return
      "The search tried \(FigureText.number(Double(found.tried))) systems, "
      + (found.isComplete
        ? "covering every expression that names each node once."
        : "but not every expression that names each node once.")
  }

  private static let formulas: [Calculation.Formula] = [
    .init(
      "load of a node = r · P(in the read quorum) / its read capacity + (1 - r) · P(in the write "
        + "quorum) / its write capacity; the system's load is the maximum over all nodes, minimized by a "
        + "linear program", Source(cite: "nw98"), Source(cite: "quoracle21", at: "§4")),
    .init("capacity = mean over the workload of 1 / load", Source(cite: "quoracle21")),
    .init(
      "resilience = the size of the smallest node set that intersects all read quorums or all write quorums, minus one",
      Source(cite: "quoracle21")),
    .init(
      "latency = mean time until the nodes that have responded form a quorum",
      Source(cite: "quoracle21")),
    .init("every read quorum intersects every write quorum", Source(cite: "gifford79")),
  ]
}
