import Parallel

/// The benchmarks behind the decisions.
package struct ReportedEvidence: Sendable {
  /// A simulation that compares a decision's options by their failures and their overhead.
  package struct Benchmark: Sendable {
    /// The topic IDs and the subject of the decisions that the benchmark supports.
    package let topics: [String]
    package let subject: String
    package let title: String
    package let setup: String
    /// The headings of the option column and of the measurement columns, as plain text.
    package let heading: String
    package let columns: [String]
    package let options: [Option]
    package let conclusion: String
    /// The command that replays the failure step by step, as plain text.
    package let replay: String?

    package init(
      topics: [String], subject: String, title: String, setup: String, heading: String,
      columns: [String], options: [Option], conclusion: String, replay: String?
    ) {
      (self.topics, self.subject, self.title, self.setup) = (topics, subject, title, setup)
      (self.heading, self.columns, self.options) = (heading, columns, options)
      (self.conclusion, self.replay) = (conclusion, replay)
    }
  }

  /// One option's results. All strings are plain text.
  package struct Option: Sendable {
    package let title: String
    package let isChosen: Bool
    package let isInUse: Bool
    /// One figure for each column.
    package let figures: [(value: Double, text: String)]
    package let timeline: Once<Timeline?>

    package init(
      title: String, isChosen: Bool, isInUse: Bool, figures: [(value: Double, text: String)],
      timeline: Once<Timeline?>
    ) {
      (self.title, self.isChosen, self.isInUse, self.figures) = (title, isChosen, isInUse, figures)
      self.timeline = timeline
    }

    package var cells: [String] { figures.map(\.text) }
  }

  /// The outcomes of requests before, during and after a fault. Times are send times in
  /// nanoseconds.
  package struct Timeline: Sendable {
    /// The fraction of requests answered in each interval; `nil` for an interval without requests.
    package let answered: [Double?]
    package let interval: Int64
    package let fault: ClosedRange<Int64>
    /// The period in which requests are acknowledged but later lost. `lostShare` is the fraction of
    /// that period's requests that are lost.
    package let lostSpan: ClosedRange<Int64>?
    package let lostShare: Double

    package init(
      answered: [Double?], interval: Int64, fault: ClosedRange<Int64>,
      lostSpan: ClosedRange<Int64>?, lostShare: Double
    ) {
      (self.answered, self.interval, self.fault) = (answered, interval, fault)
      (self.lostSpan, self.lostShare) = (lostSpan, lostShare)
    }
  }

  package let benchmarks: [Benchmark]
  /// The command that reproduces the benchmarks, and the machine on which the CPU times were
  /// measured, as plain text.
  package let command: String
  package let machine: String?

  package init(benchmarks: [Benchmark], command: String, machine: String?) {
    (self.benchmarks, self.command, self.machine) = (benchmarks, command, machine)
  }
}
