import Analysis
import Design
import Evidence
import Knowledge
import Markup
import Parallel
import ReportModel

extension ReportedEvidence {
  /// Converts benchmark results. `file` is the spec's name in the commands that reproduce them.
  package init(_ evidence: EvidenceReport, file: String) {
    self.init(
      benchmarks: evidence.comparisons.map { Benchmark($0, file: file) },
      command: evidence.command(file),
      machine: evidence.machine)
  }
}

extension ReportedEvidence.Benchmark {
  package init(_ comparison: Comparison, file: String) {
    self.init(
      topics: comparison.topic.decisions, subject: comparison.subject,
      title: Self.markdown(comparison.title), setup: Self.markdown(comparison.setup),
      heading: comparison.heading, columns: comparison.headings,
      options: comparison.rows.map(Self.option), conclusion: Self.markdown(comparison.conclusion),
      replay: comparison.replayCommand(file))
  }

  private static func option(_ row: Comparison.Row) -> ReportedEvidence.Option {
    .init(
      title: row.title, isChosen: row.isChosen, isInUse: row.isInUse,
      figures: zip(row.figures + [nil], row.cells).map { ($0?.value ?? 0, $1) },
      timeline: Once {
        row.timeline.value.map {
          ReportedEvidence.Timeline(
            answered: $0.answered, interval: $0.interval, fault: $0.fault, lostSpan: $0.lostSpan,
            lostShare: $0.lostShare)
        }
      })
  }

  /// Escapes a sentence, and turns the names between `ValueText.nameMarks` into code spans.
  private static func markdown(_ text: String) -> String {
    let (start, end) = ValueText.nameMarks
    let parts = text.unicodeScalars.split(omittingEmptySubsequences: false) {
      $0 == start || $0 == end
    }
    return parts.enumerated().map { index, part in
      index.isMultiple(of: 2)
        ? MarkdownText.inline(String(part), trimmed: false) : MarkdownText.code(String(part))
    }.joined()
  }
}

extension Report {
  private static let measuredSteps = 3

  /// What to benchmark: the decisions of the advice, or else the major steps and the decisions in use.
  package var recommendations: Recommendations {
    if let proposal {
      var recommendations = Recommendations(proposal.spec)
      let (all, reported) = AdviceReport(proposal.advice).benchmarks
      (recommendations.requests, recommendations.reportedRequests) = (all, reported)
      return recommendations
    }
    let (plan, prose) = (plan(), Prose(analysis))
    let steps = plan.steps.indices.prefix(ReportResult.rowLimit).flatMap { index in
      StepPart.all(of: index, in: plan, prose: prose).filter { !$0.isFollowUp }.map {
        // An option that the plan leaves out for its cost is still the decision to measure.
        let option = $0.findings[0].choice == nil ? nil : plan.rejected[$0.findings[0].fingerprint]
        return Recommendations.Step(
          finding: $0.findings[0],
          fixes: ($0.fixes.isEmpty ? option.map { [$0] } ?? [] : $0.fixes).map(\.fix),
          isLeading: index < Self.measuredSteps
        )
      }
    }
    return Recommendations(analysis, steps: steps, decisions: approach.approach.leading)
  }
}

extension Approach {
  /// The two decisions that avoid the worst harm, followed by all decisions.
  var leading: [Recommendations.Decision] {
    let all = AvoidedHarm.allCases.flatMap { harm in
      decisions.flatMap { decision in
        decision.avoided.filter { $0.harm == harm }.map { (decision: decision, use: $0) }
      }
    }
    let worst = all.groups(by: \.decision.option.id).prefix(2).flatMap { alike in
      alike.filter { $0.use.harm == alike[0].use.harm }
    }
    return worst.map { decision, use in
      .init(
        topic: decision.topic.id, option: decision.option.id, subjects: [use.subject],
        harm: use.harm)
    } + decisions.map { .init(topic: $0.topic.id, option: $0.option.id, subjects: $0.subjects) }
  }
}
