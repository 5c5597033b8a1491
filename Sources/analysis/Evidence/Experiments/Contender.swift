import Benchmarks

/// What a row of a benchmark runs.
protocol BenchmarkModel: Sendable {
  /// Its name in `bench`, `simulate` and JSON.
  var algorithm: String { get }
  /// The operation benchmark that measures its CPU time.
  var work: Comparison.Work? { get }
}

/// A row of a benchmark, before it runs.
struct Contender<Model: BenchmarkModel>: Sendable {
  var model: Model
  var title: String
  /// Its name within a sentence.
  var phrase: String
  var winsIf: String
  /// The ID of the column that shows its harm, if it is the rival.
  var weakness: String?

  init(
    _ model: Model, _ title: String, _ phrase: String, winsIf: String = "", weakness: String? = nil
  ) {
    (self.model, self.title, self.phrase) = (model, title, phrase)
    (self.winsIf, self.weakness) = (winsIf, weakness)
  }
}

/// A model that has no operation benchmark.
struct Labeled<Value: Sendable>: BenchmarkModel {
  let algorithm: String
  let value: Value
  var work: Comparison.Work? { nil }
}

extension BuiltRun: BenchmarkModel {
  var algorithm: String { run.kind.rawValue }

  var work: Comparison.Work? {
    let nodes = run.deployment.nodes.count
    func work(_ benchmark: String, _ operation: String, _ size: Int) -> Comparison.Work {
      .init(benchmark: benchmark, operations: [operation], size: size)
    }
    return switch run.kind {
    case .raft, .multiPaxos: work(algorithm, "leader", nodes)
    case .pbft: work(algorithm, "primary", nodes)
    case .asynchronous: work("primary-backup", "asynchronous", nodes)
    case .synchronous, .semiSynchronous: work("primary-backup", "synchronous", nodes)
    case .leaderlessQuorum: work(algorithm, "coordinator", nodes)
    case .twoPhaseCommit: work(algorithm, "coordinator", nodes - 1)
    case .saga: work(algorithm, "complete", run.settings.steps?.count ?? 1)
    case .heartbeat: work("missed-heartbeats", "heartbeat", 1)
    case .phiAccrual: work(algorithm, "heartbeat", 1_000)
    default: nil
    }
  }
}
