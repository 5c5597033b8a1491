import Analysis
import Knowledge
import Markup
import ReportModel

extension ReviewContent.FailureModes {
  init(_ builder: ReviewBuilder, survival: ReviewContent.Survival?) {
    let all = FailureRows(builder.analysis, isFull: true).rows.map(Self.row) + Self.ofSteps(builder)
    let rows = Array(all.sorted { $0.priority > $1.priority }.prefix(ReviewBuilder.rowLimit))
    let further = ReviewContent.omissionNote(all.count, shown: rows.count, "failure mode")
    let safe = (survival?.columns ?? []).enumerated().filter { index, _ in
      survival?.rows.allSatisfy { $0.cells[index] == FailureRows.unaffected } == true
    }
    let harmless =
      safe.isEmpty || survival?.furtherLosses != nil
      ? nil : "These failures have no effect: \(safe.map(\.element).joined(separator: "; "))."
    self.init(rows: rows, furtherModes: further, harmless: harmless)
  }

  private static func row(_ row: ReportedFailure) -> Row {
    let often: Row.Rated =
      switch row.scope {
      case .node, .dependency: ("common", 4)
      case .network: ("occasional", 3)
      case .zone: ("rare", 2)
      case .site: ("very rare", 1)
      }
    let severity = row.impact == .failover ? 3 : row.impact == .degraded ? 2 : 4
    return Row(
      "\(row.scope)", row.failure, often: often,
      effect: row.loss.map { ("\(row.effect); loses: \($0)", 5) } ?? (row.effect, severity),
      detection: row.impact == .failover ? ("by the failover", 2) : ("not specified", 4),
      mitigation: row.impact == .failover ? "failover" : "–")
  }

  private static func ofSteps(_ builder: ReviewBuilder) -> [Row] {
    let patterns = builder.analysis.knowledge.failurePatterns
    return builder.document.steps.enumerated().compactMap { index, step in
      let pattern = step.findings.lazy.compactMap { finding in
        patterns.first {
          $0.categories.contains(finding.rule.category)
            && ($0.kinds.isEmpty || $0.kinds.contains(finding.subject.kind))
        }
      }.first
      func rated(_ known: FailurePattern.Rated?, else other: Row.Rated) -> Row.Rated {
        known.map { ($0.words, $0.rating) } ?? other
      }
      guard
        pattern != nil
          || step.findings.contains(where: {
            builder.analysis.knowledge.category(of: $0.rule)?.harm != .noFailure
          })
      else { return nil }
      let effect = (
        step.impact ?? step.title, step.severity == .critical ? 5 : step.severity == .high ? 4 : 3
      )
      return Row(
        builder.names(step.places.map(\.subject)), pattern?.failure ?? step.name,
        often: rated(pattern?.often, else: ("not rated", 3)),
        effect: rated(pattern?.effect, else: effect),
        detection: rated(pattern?.detection, else: ("not specified", 4)),
        mitigation: ShortID.finding(index))
    }
  }
}
