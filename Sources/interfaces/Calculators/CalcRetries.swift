import ArgumentParser
import Knowledge
import Quantities
import Diagnostics

/// Computes retry amplification and how long callers wait.
struct CalcRetries: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "retries", abstract: "How retries multiply load along a chain of calls.",
    discussion: """
      Example: dsdesign calc retries --attempts 3 --depth 3 --failure 10% --budget 10% \
      --base 100ms --cap 10s --timeout 1s
      """)

  enum Backoff: String, CaseIterable, ExpressibleByArgument { case exponential, constant, none }
  enum Jitter: String, CaseIterable, ExpressibleByArgument { case full, none }

  @Option(help: "The maximum number of attempts per call, including the first (default: 3).")
  var attempts: Int?

  @Option(help: "The number of layers that retry, each calling the next (default: 1).")
  var depth: Int?

  @Option(help: "The failure rate of calls to the innermost service (default: 10%).")
  var failure: String?

  @Option(
    help: "The retry budget: maximum retries as a percentage of first attempts (default: none).")
  var budget: String?

  @Option(help: "The backoff strategy: exponential, constant or none.")
  var backoff: Backoff = .exponential

  @Option(help: "The delay before the first retry (default: 100ms).")
  var base: String?

  @Option(help: "The maximum delay between attempts (default: 10s).")
  var cap: String?

  @Option(
    help:
      "The jitter: full picks each delay uniformly between 0 and the backoff; none uses the backoff as is."
  )
  var jitter: Jitter = .full

  @Option(help: "The timeout for each attempt (default: 1s).")
  var timeout: String?

  @OptionGroup var options: CalcOptions

  func run() throws {
    try options.printCalculation("retries") { inputs in
      let attempts = try inputs.count(
        "--attempts", attempts, "attempts", in: 1...100,
        default: .value("3", because: "one attempt and two retries"))
      let depth = try inputs.count(
        "--depth", depth, "layers that retry", in: 1...20, default: .value("1", because: "one"))
      let failure = try inputs.fraction(
        "--failure", failure, "failure rate per call",
        default: .value("10%", because: "a partial outage"))
      let share = try budget.map { text throws(DiagnosticError) in
        try inputs.fraction("--budget", text, "retry budget")
      }
      let schedule = try schedule(&inputs, attempts)
      let timeout = try inputs.milliseconds(
        "--timeout", timeout, "timeout per attempt",
        default: .value("1s", because: "a round number"))
      let chain = try RetryAmplification(
        layers: Array(repeating: .init(attempts: attempts, budget: share), count: depth))
      return try Self.makeCalculation(chain, failure: failure, schedule, timeout: timeout)
    }
  }

  private func schedule(_ inputs: inout Inputs, _ attempts: Int) throws -> BackoffSchedule {
    inputs.note("--backoff", "backoff", .text(backoff.rawValue))
    if backoff == .none { return try BackoffSchedule(baseMilliseconds: 0, attempts: attempts) }
    let base = try inputs.milliseconds(
      "--base", base, "first delay", default: .known("retry-base"))
    let cap = try inputs.milliseconds("--cap", cap, "maximum delay", default: .known("retry-cap"))
    inputs.note("--jitter", "jitter", .text(jitter.rawValue))
    return try BackoffSchedule(
      baseMilliseconds: base, factor: backoff == .exponential ? 2 : 1, capMilliseconds: cap,
      attempts: attempts, jitter: jitter == .full ? .full : .none)
  }

  private static func makeCalculation(
    _ chain: RetryAmplification, failure: Double, _ schedule: BackoffSchedule, timeout: Double
  ) throws -> Calculation {
    var calculation = Calculation()
    calculation.rows = [
      .init(
        "load, worst", "amplification_worst", .number(chain.worstFactor),
        "calls to the innermost service per top-level call, if all calls fail"),
      .init(
        "load, expected", "amplification_expected",
        .number(try chain.factor(failureProbability: failure)),
        "if calls to that service fail independently"),
      .init(
        "total backoff, worst", "sleep_longest", .milliseconds(schedule.longestTotalMilliseconds),
        "in one layer, across all attempts"),
      .init("total backoff, mean", "sleep_mean", .milliseconds(schedule.meanTotalMilliseconds)),
      .init(
        "each delay, worst", "waits",
        .list(schedule.longestWaitsMilliseconds.prefix(12).map { .milliseconds($0) }),
        schedule.attempts > 13 ? "and \(schedule.attempts - 13) more" : nil),
      .init(
        "longest call", "longest_call",
        .milliseconds(schedule.longestCallMilliseconds(timeoutMilliseconds: timeout)),
        "in the innermost layer"),
    ]
    calculation.tables = [layers(chain, schedule, timeout)]
    calculation.notes = notes(chain, schedule)
    calculation.formulas = formulas
    return calculation
  }

  /// Returns a table of the longest time that the caller at each layer may have to wait. The times
  /// are computed from the innermost layer outward.
  private static func layers(
    _ chain: RetryAmplification, _ schedule: BackoffSchedule, _ timeout: Double
  ) -> Calculation.Table {
    var wait = timeout
    var rows: [[CalculatedValue]] = []
    for layer in (1...chain.layers.count).reversed() {
      wait = schedule.longestCallMilliseconds(timeoutMilliseconds: wait)
      var outer = chain
      outer.layers = Array(chain.layers.prefix(layer))
      rows.append([.count(layer), .number(outer.worstFactor), .milliseconds(wait)])
    }
    return .init(
      heading:
        "Worst case per layer (1 is the outermost): calls sent downstream and the caller's wait",
      key: "layers",
      columns: [
        ("layer", "layer"), ("calls sent", "calls_sent_worst"), ("longest call", "longest_call"),
      ], rows: rows.reversed())
  }

  private static func notes(_ chain: RetryAmplification, _ schedule: BackoffSchedule) -> [String] {
    var notes: [String] = []
    if chain.worstFactor > 3 {
      notes.append(
        "If overload makes calls fail, retries raise the load by a factor of \(FigureText.number(chain.worstFactor)), "
          + "which can sustain the overload (a retry storm). Retry in only one layer, with a retry budget."
      )
    }
    if schedule.jitter == .none, schedule.longestTotalMilliseconds > 0 {
      notes.append("Without jitter, callers that fail together also retry together.")
    }
    return notes
  }

  private static let formulas: [Calculation.Formula] = [
    .init(
      "worst load = product over layers of min(attempts, 1 + budget)", Source(cite: "awsjit"),
      Source(cite: "bronson21"), Source(cite: "sre16", at: "ch. 21 and 22")),
    .init("mean attempts per layer = (1 - p^n) / (1 - p); the layer fails with probability p^n"),
    .init(
      "delay i = min(cap, base · 2^i); with full jitter, uniform between 0 and that value",
      Source(cite: "awsjit")),
    .init("longest call = attempts · timeout + all delays"),
  ]
}
