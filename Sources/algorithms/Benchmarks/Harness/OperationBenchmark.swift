/// A microbenchmark of one operation of an algorithm at one size.
package struct OperationBenchmark: Sendable {
  /// The name shown in tables, such as `merge`.
  package let name: String
  /// The number of operations per iteration. Times are reported per operation.
  package let operations: Int
  /// Builds a fresh benchmark state, outside the timed section. The harness calls this in every
  /// round, because memory layout and hash seeds affect timings randomly, and reusing one state
  /// would bias all rounds in the same way.
  let begin: @Sendable () -> any BenchmarkRound

  /// Creates a benchmark whose operation does not change the size of its state.
  ///
  /// - Parameters:
  ///   - state: Creates the state, including the inputs.
  ///   - loop: Runs the given number of iterations and passes each result to `keep`.
  init<State>(
    _ name: String, operations: Int = 1, state: @escaping @Sendable () -> State,
    loop: @escaping @Sendable (inout State, Int) -> Void
  ) {
    self.name = name
    self.operations = operations
    begin = { Round(state: state(), loop: loop) }
  }
}

/// The state and the timed loop for one round.
protocol BenchmarkRound: AnyObject {
  func run(_ iterations: Int)
}

private final class Round<State>: BenchmarkRound {
  private var state: State
  private let loop: @Sendable (inout State, Int) -> Void

  init(state: State, loop: @escaping @Sendable (inout State, Int) -> Void) {
    self.state = state
    self.loop = loop
  }

  func run(_ iterations: Int) { loop(&state, iterations) }
}

/// The benchmarks of one algorithm at one size, together with its space costs.
package struct BenchmarkSubject: Sendable {
  /// The operation benchmarks, in the order in which tables list them.
  package var operations: [OperationBenchmark]
  /// The metadata overhead of a message or version; `nil` if not applicable.
  package var metadataBytes: Int?
  /// Builds `count` node states for measuring memory use; `nil` if not applicable.
  let states: (@Sendable (_ count: Int) -> AnyObject)?

  /// Creates a subject whose memory use is not measured.
  init(_ operations: [OperationBenchmark]) {
    self.operations = operations
    states = nil
  }

  /// Creates a subject whose memory use is measured. `state` builds the state of one node.
  init<State>(
    _ operations: [OperationBenchmark], metadataBytes: Int? = nil,
    state: @escaping @Sendable () -> State
  ) {
    self.operations = operations
    self.metadataBytes = metadataBytes
    states = { count in States((0..<count).map { _ in state() }) }
  }
}

private final class States<State> {
  private let states: [State]

  init(_ states: [State]) { self.states = states }
}

/// The operation benchmarks of one algorithm at each measured size.
package struct AlgorithmBenchmarks: Sendable {
  /// The name used on the command line, such as `vector-clock`.
  package let id: String
  /// A one-sentence description of the benchmark.
  package let summary: String
  /// The unit of size, such as `nodes` or `elements`.
  package let parameter: String
  /// The sizes to measure, in ascending order.
  package let sizes: [Int]
  let subject: @Sendable (Int) -> BenchmarkSubject

  init(
    _ id: String, _ summary: String, by parameter: String, _ sizes: [Int],
    subject: @escaping @Sendable (Int) -> BenchmarkSubject
  ) {
    self.id = id
    self.summary = summary
    self.parameter = parameter
    self.sizes = sizes
    self.subject = subject
  }
}
