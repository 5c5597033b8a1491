import Analysis
import Benchmarks
import Knowledge
import Parallel
import TextFormatting

/// Runs the benchmark of a fault.
///
/// Each benchmark is defined once, in an extension that measures its contenders. The extension also
/// builds them from `figures`, for advice and for the sample system. ``ComparisonPlanner`` builds them
/// from the stores of an existing system.
package struct Experiment: Sendable {
  /// The names from the spec that the benchmark is about; empty for the sample system.
  let subjects: [String]
  private let figures: [BenchmarkFigure: Double]
  /// Which option is recommended; `nil` for the sample system, whose rows say when each one wins.
  let preference: Preference?
  let depth: EvidenceDepth
  let seed: UInt64

  /// The base of every count in a table.
  static let thousand = 1_000.0

  init(
    _ subjects: [String], figures: [BenchmarkFigure: Double?], preference: Preference?,
    depth: EvidenceDepth, seed: UInt64
  ) {
    self.figures = figures.compactMapValues { $0 }.filter { $0.value > 0 && $0.value.isFinite }
    (self.subjects, self.preference, self.depth, self.seed) = (subjects, preference, depth, seed)
  }

  /// Compares the option of a decision with its rival.
  package static func run(_ request: BenchmarkRequest, depth: EvidenceDepth, seed: UInt64)
    -> Comparison
  {
    let experiment = Experiment(
      request.subjects, figures: request.figures, preference: .kept(for: nil), depth: depth,
      seed: seed)
    var comparison = experiment.run(request.fault, request.options)
    comparison.decisionID = request.decision
    return comparison
  }

  /// Compares all the options of a fault on the sample system.
  package static func sample(
    _ fault: BenchmarkFault, depth: EvidenceDepth = .quick, seed: UInt64 = 1
  ) -> Comparison {
    Experiment([], figures: [:], preference: nil, depth: depth, seed: seed).run(
      fault, fault.options)
  }

  private func run(_ fault: BenchmarkFault, _ options: [BenchmarkOption]) -> Comparison {
    switch fault {
    case .readsInPartition: readsInPartition(options)
    case .partition: partition(options)
    case .limitInPartition: limitInPartition(options)
    case .leaderLoss: leaderLoss(options)
    case .regionLoss: regionLoss(options)
    case .replicasDown: replicasDown(options)
    case .lyingLeader: lyingLeader(options)
    case .race: race(options)
    case .lostResponse: lostResponse(options)
    case .publisherCrash: publisherCrash(options)
    case .coordinatorCrash: coordinatorCrash(options)
    case .pausedHolder: pausedHolder(options)
    case .clockSkew: clockSkew(options.map(Contender.clock), isAssumed: self[.clockOffset] == nil)
    case .reorderedReplication: reorderedReplication(options.map(Contender.clock))
    case .concurrentUpdates: concurrentUpdates(options.map(Contender.merge))
    case .congestion: congestion(options)
    case .memberCrash: memberCrash(options)
    }
  }

  // MARK: Figures

  subscript(figure: BenchmarkFigure) -> Double? { figures[figure] }

  /// A figure or else its assumed value, limited to the range that a simulation can run quickly.
  func value(_ figure: BenchmarkFigure, else assumed: Double, in range: ClosedRange<Double>)
    -> Double
  {
    min(max(self[figure] ?? assumed, range.lowerBound), range.upperBound)
  }

  func count(_ figure: BenchmarkFigure, else assumed: Int, in range: ClosedRange<Int>) -> Int {
    Int(
      value(figure, else: Double(assumed), in: Double(range.lowerBound)...Double(range.upperBound)))
  }

  /// Says how often a harm occurs, given its count for each request a second.
  func frequency(_ count: Double, per fault: String, _ faults: String) -> String? {
    guard let count = self[.rate].map({ $0 * count }), count > 0, count.isFinite else { return nil }
    let amount = Comparison.MeasuredValue.rounded(
      count < 0.75 ? max(2, (1 / count).rounded()) : count.rounded())
    return "at the stated load, about "
      + (count < 0.75 ? "one in \(amount) \(faults)" : "\(amount) per \(fault)")
  }

  /// The writes per second to the busiest key, if the spec states enough.
  var keyRate: Double? {
    self[.rate].flatMap { rate in
      (self[.hottestShare] ?? self[.keys].map { 1 / $0 }).map { rate * $0 }
    }
  }

  /// Says how often a harm occurs, given the share of the busiest key's writes that it affects.
  func dailyFrequency(_ share: Double) -> String? {
    let hottest = self[.hottestShare]
    return frequency(86_400 * share * (hottest ?? 1), per: "day", "days").map {
      $0 + (hottest == nil ? " if keys are used evenly" : " on the busiest key")
    }
  }

  // MARK: Tables

  /// The subjects after a preposition, such as ` of x and y`; empty for the sample system.
  func naming(_ preposition: String) -> String {
    let names = subjects.prefix(2).map(marked) + (subjects.count > 2 ? ["others"] : [])
    return subjects.isEmpty ? "" : " \(preposition) \(ValueText.joined(names))"
  }

  /// Builds the table. If the first contender has a weakness, its column comes first.
  ///
  /// - Parameter lesson: What the table shows on the sample system.
  /// - Parameter details: Columns that only the JSON report has.
  func table<Model>(
    _ topic: ComparisonTopic, _ contenders: [Contender<Model>], title: String, setup: String,
    heading: String, columns: [Column], lesson: String, details: [Column] = [],
    timelines: @autoclosure @escaping @Sendable () -> [RequestTimeline] = []
  ) -> Comparison {
    let harm = preference == nil ? nil : contenders[0].weakness
    let columns = columns.filter { $0.id == harm } + columns.filter { $0.id != harm }
    let timelines = Once(timelines)
    let rows = contenders.enumerated().map { index, contender in
      Comparison.Row(
        title: contender.title, algorithm: contender.model.algorithm,
        isChosen: index == preference?.chosen, figures: columns.map { $0.figures[index] },
        winsIf: preference == nil ? contender.winsIf : nil, work: contender.model.work,
        details: details.map { $0.figures[index] },
        timeline: Once { timelines.value.dropFirst(index).first })
    }
    return Comparison(
      topic: topic, subject: subjects.joined(separator: ", "), title: title, setup: setup,
      heading: heading, columns: columns.map(\.title), rows: rows,
      conclusion: preference.map { TradeOff(columns).sentence(about: contenders[1].phrase, $0) }
        ?? lesson)
  }
}

/// Wraps a name or key in `ValueText.nameMarks`, for use in a sentence.
func marked(_ name: String) -> String {
  "\(ValueText.nameMarks.start)\(ValueText.unmarked(name))\(ValueText.nameMarks.end)"
}
