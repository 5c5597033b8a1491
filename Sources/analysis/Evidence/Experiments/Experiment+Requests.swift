import Benchmarks
import Knowledge

/// The guards of a single request: a conditional write against a race, and a key against a retry.
extension Experiment {
  func race(_ options: [BenchmarkOption]) -> Comparison {
    let built = run(.raft, on: Self.spread(3))
    let contenders = options.map { option -> Contender<Labeled<Bool>> in
      option == .conditional
        ? .init(
          .init(algorithm: option.rawValue, value: true), "A guard in the write",
          "a guard in the write",
          winsIf: "two requests can share a row")
        : .init(
          .init(algorithm: option.rawValue, value: false), "An earlier read", "an earlier read",
          winsIf: "a row has only one writer", weakness: "unchecked")
    }
    let limit = self[.limit] == nil ? nil : 1
    let results = contenders.map {
      RaceTrial(built.run, isConditional: $0.model.value, limit: limit ?? .max)
    }
    let harm =
      limit == nil ? ("Updates lost", "lost updates") : ("Wrongly accepted", "a second winner")
    let window = results[0].duration.value / 1_000
    return table(
      .transaction, contenders, title: "Two requests race for one row\(naming("in"))",
      setup: "In this contended case, 1,000 requests arrive in pairs, and each pair "
        + (limit == nil ? "updates the same row." : "wants something that only one can have."),
      heading: "The check is",
      columns: [
        Column(
          "unchecked", harm.0, harm.1, shares: results.map(\.unchecked),
          frequency: keyRate.flatMap { limit == nil ? dailyFrequency(min(1, $0 * window)) : nil }
            ?? "possible whenever two requests overlap"),
        Column("retried", "Had to read again", "second reads", shares: results.map(\.retried)),
        Column("duration", "Mean request", "the mean request time", times: results.map(\.duration)),
      ], lesson: "Without a guard, one update of each pair is lost.")
  }

  func lostResponse(_ options: [BenchmarkOption]) -> Comparison {
    let built = run(.raft, on: Self.spread(3))
    let contenders = options.map { option -> Contender<Labeled<RetryTrial.Policy>> in
      switch option {
      case .noRetry:
        .init(
          .init(algorithm: option.rawValue, value: .never), "No retry", "not retrying",
          winsIf: "a repeat is worse than a miss", weakness: "missing")
      case .blindRetry:
        .init(
          .init(algorithm: option.rawValue, value: .blind), "A blind retry", "a retry",
          winsIf: "a repeat is harmless", weakness: "repeated")
      default:
        .init(
          .init(algorithm: option.rawValue, value: .keyed), "A retry with the same key",
          "an idempotency key",
          winsIf: "the receiver can store keys")
      }
    }
    let results = contenders.map { RetryTrial(built.run, $0.model.value) }
    func column(_ id: String, _ title: String, _ noun: String, _ share: (RetryTrial) -> SampleMean)
      -> Column
    {
      Column(
        id, title, noun, shares: results.map(share),
        frequency: frequency(
          share(results[0]).value * Double(results[0].latency) / 1e9, per: "crash", "crashes"))
    }
    let keys = contenders.map { SampleMean($0.model.value == .keyed ? 1 : 0) }
    var stored = Column(
      "keys_stored", "Keys to store", "a stored key for each request", shares: keys)
    stored.verb = "need"
    return table(
      .transaction, contenders,
      title: "The receiver crashes with 1,000 requests\(naming("of")) in flight",
      setup: "A sender that gets no response cannot tell whether its request took effect.",
      heading: "After a timeout",
      columns: [
        column("repeated", "Applied twice", "duplicates", \.repeated),
        column("missing", "Never applied", "missed requests", \.missing), stored,
      ], lesson: "Only a retry with the same key applies every request exactly once.")
  }
}
