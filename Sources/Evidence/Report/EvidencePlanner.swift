import Analysis
import Knowledge

/// Chooses and runs the simulations for an analysis, most severe findings first.
package struct EvidencePlanner: Sendable {
  private let analysis: Analysis
  private let depth: EvidenceDepth
  /// The maximum estimated number of events to simulate for comparisons.
  private let budget: Int

  /// Converts a budget in seconds to simulated events, at roughly the speed of one core. The budget
  /// is enforced with this estimate instead of a clock, so that reports are deterministic.
  package static let eventsPerSecond = 600_000
  /// The budget for `quick`, in events.
  static let quickBudget = 400_000

  /// - Parameter seconds: The budget for `full`; `nil` for no limit.
  package init(_ analysis: Analysis, depth: EvidenceDepth, seconds: Double? = nil) {
    self.analysis = analysis
    self.depth = depth
    let full = seconds.map { Int(min(max(0, $0), 1e6) * Double(Self.eventsPerSecond)) } ?? .max
    budget = depth == .quick ? min(full, Self.quickBudget) : full
  }

  /// Produces the counterexamples, which are very cheap, and as many comparisons as the budget
  /// allows.
  package func report() -> EvidenceReport {
    adding(decisionsBySeverity, to: counterexamples(depth == .quick ? 20 : 200), isBrief: false)
  }

  /// Produces the evidence for the default report. This consists of counterexamples for the first
  /// `count` rules, and a comparison with the current design for each recommended change to the
  /// subject of a serious finding.
  package func summary(_ count: Int) -> EvidenceReport {
    let serious = analysis.findings.filter { !$0.isAccepted && $0.rule.severity >= .high }
    let subjects = Set(serious.map(\.subject.name))
    let changes = decisionsBySeverity.filter {
      !analysis.decisions[$0].isKept && subjects.contains(analysis.decisions[$0].subject.name)
    }
    return adding(Array(changes.prefix(4 * count)), to: counterexamples(count), isBrief: true)
  }

  private func adding(_ decisions: [Int], to report: EvidenceReport, isBrief: Bool)
    -> EvidenceReport
  {
    var report = report
    var spent = 0
    var made: [(place: Int, comparison: Comparison)] = []
    for place in decisions {
      let decision = analysis.decisions[place]
      guard let contest = OptionComparison(decision, in: analysis, depth: depth),
        !made.contains(where: { contest.repeats($0.comparison) })
      else { continue }
      let cost = contest.estimatedEvents
      guard cost <= budget - spent else {
        report.leftOut.append("\(decision.topic.id)/\(decision.subject.name)")
        continue
      }
      spent += cost
      if let comparison = contest.comparison(withAlternative: !isBrief) {
        made.append((place, comparison))
      }
    }
    report.comparisons = made.sorted { $0.place < $1.place }.map(\.comparison)
    return report
  }

  /// Produces a report without comparisons, containing up to three counterexamples for each of the
  /// first `count` rules.
  package func counterexamples(_ count: Int) -> EvidenceReport {
    var seen: [String: Int] = [:]
    let first = analysis.findings.filter { finding in
      let rule = finding.rule
      guard !finding.isAccepted, rule.severity >= .medium else { return false }
      guard seen[rule.id] != nil || seen.count < count else { return false }
      seen[rule.id, default: 0] += 1
      return seen[rule.id, default: 0] <= 3
    }
    var report = EvidenceReport()
    report.counterexamples = CounterexampleSearch(analysis).all(for: first)
    return report
  }

  /// The indices of the decisions, ordered by the most severe finding on their subject.
  private var decisionsBySeverity: [Int] {
    let ranks = Dictionary(
      analysis.findings.enumerated().map { ($1.subject.name, $0) }, uniquingKeysWith: min)
    let decisions = analysis.decisions
    func rank(_ place: Int) -> Int { ranks[decisions[place].subject.name] ?? .max }
    return decisions.indices.sorted { (rank($0), $0) < (rank($1), $1) }
  }
}
