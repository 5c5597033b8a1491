import Algorithms
import Analysis
import Knowledge
import Markup
import ReportModel
import Verification

/// What must happen before a design is approved, and what could change that.
struct SummarySection {
  let builder: ReviewBuilder

  private static let unmetLimit = 3

  private var analysis: Analysis { builder.analysis }

  var conditions: [String] {
    let steps = builder.document.steps
    func condition(_ text: String, where matches: (PresentedFinding) -> Bool) -> String? {
      let own = steps.indices.filter { steps[$0].severity >= .medium && matches(steps[$0]) }
      return own.isEmpty ? nil : text.replacing("%", with: ShortID.steps(own))
    }
    let breaking = Set(
      analysis.requirements.stated.filter { !$0.conclusion.holds }.compactMap(
        \.finding?.fingerprint))
    func blocks(_ step: PresentedFinding) -> Bool {
      step.severity >= .high || step.first.rule.isAnalysisGap
        || step.findings.contains { breaking.contains($0.fingerprint) }
    }
    let unshown = builder.report.verdict.undecided.map { MarkdownText.code($0.name) }.uniqued(
      on: \.self)
    let outlined = analysis.outlines.all.map { MarkdownText.code($0.subject.name) }.uniqued(
      on: \.self)
    let hasMore = builder.entries.dropFirst(steps.count).contains {
      $0.severity >= .medium
    }
    return [
      condition("Choose an option in %.") { $0.choice != nil },
      condition("Complete %, or accept the risk with an `owner`.") { blocks($0) && !$0.isPresumed },
      condition(
        "Check % against the code. If a safeguard exists, declare it in the spec; if not, implement it."
      ) { blocks($0) && $0.isPresumed },
      unshown.isEmpty
        ? nil
        : "Complete the spec for \(Phrasing.joined(unshown)), or accept that it is not verified.",
      outlined.isEmpty
        ? nil
        : "Write the protocol of \(Phrasing.joined(outlined)) in the spec, in place of its `outline`.",
      condition("Schedule %.") { !blocks($0) },
      hasMore ? "Do the same for the further problems in the JSON report." : nil,
    ].compactMap(\.self)
      + builder.report.blueprintShortfalls.map {
        "\($0) Have a named owner accept that, or change the requirement."
      }
  }

  var caveats: String? {
    let count = QuestionsSection(builder: builder).seriousCount
    let isBlocked = !builder.report.verdict.needsScope
    let hasSerious = analysis.findings.contains { !$0.isAccepted && $0.rule.severity >= .high }
    let questions =
      "At least \(Phrasing.count(count, "open question")) could reveal \(hasSerious ? "another" : "a") high-severity or critical finding, depending on the answer."
    let parts = [
      count == 0 ? nil : questions, isBlocked ? nil : AnalysisScope(builder.report).text,
    ]
    .compactMap(\.self)
    return parts.isEmpty ? nil : parts.joined(separator: " ")
  }

  /// Lists the SLOs that are not met.
  var missed: String? {
    let results = analysis.requirements.all.filter {
      $0.isStated && $0.checked.status == .notMet && [.latency, .availability].contains($0.kind)
    }
    let groups = results.groups(by: \.checked.reason)
    let texts = groups.prefix(Self.unmetLimit).map {
      "For the \($0[0].kind.rawValue) of \(builder.names($0.map(\.subject.name), limit: 3)), \($0[0].checked.reason)."
    }
    let more = groups.dropFirst(Self.unmetLimit).joined().map(\.subject.name).uniqued(on: \.self)
    let rest = "The estimates also show missed SLOs for \(builder.names(more, limit: 3))."
    return groups.isEmpty ? nil : (texts + (more.isEmpty ? [] : [rest])).joined(separator: " ")
  }
}
