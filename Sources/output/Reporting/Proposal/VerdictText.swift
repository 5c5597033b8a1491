import Analysis
import Design
import JSONDocument
import Markup

/// The texts of a proposal's verdict: its sentences for the headline, and the table of needs.
package struct VerdictText {
  let verdict: ProposalVerdict

  package init(_ verdict: ProposalVerdict) { self.verdict = verdict }

  /// What is open, with the most serious first.
  package var sentences: [String] {
    let causes = Set(verdict.findings.map(\.rule.id)).count + verdict.flaws.count
    let outlined = Phrasing.subjects(verdict.outlined, limit: 4, style: MarkdownText.code)
    let parts: [String?] = [
      verdict.count(.missed) == 0
        ? nil : "**It misses \(Phrasing.count(verdict.count(.missed), "need")).**",
      causes == 0 ? nil : "**It has \(Phrasing.count(causes, "open problem")).**",
      verdict.undecidedChecks == 0
        ? nil
        : "**The analysis is incomplete:** the model checker left \(Phrasing.count(verdict.undecidedChecks, "check")) undecided.",
      verdict.outlined.isEmpty
        ? nil
        : verdict.outlined.count == 1
          ? "**\(outlined) is only outlined,** and needs decisions from you."
          : "**\(outlined) are only outlined,** and need decisions from you.",
      undesigned,
    ]
    return verdict.declined.map { "**\($0.sentence)** The rest is designed without it." }
      + parts.compactMap(\.self)
  }

  private var undesigned: String? {
    let rows = verdict.rows.filter { $0.answer.status == .notDesigned }
    guard !verdict.rows.isEmpty else { return "The spec states no requirement." }
    return rows.isEmpty
      ? nil
      : rows.count > 3
        ? "**\(rows.count) needs are not designed.**" : "**Not designed:** \(Self.needs(rows))."
  }

  private static func label(_ status: Answer.Status) -> String {
    switch status {
    case .met: "Met"
    case .yoursToBuild: "Yours to build"
    case .missed: "Missed"
    case .notDesigned: "Not designed"
    }
  }

  /// The rows with one answer, worst first.
  private var groups: [[ProposalVerdict.Row]] {
    Answer.Status.allCases.reversed().flatMap { status in
      verdict.rows.filter { $0.answer.status == status }.groups(by: \.answer.how)
    }
  }

  private static func needs(_ rows: [ProposalVerdict.Row]) -> String {
    if rows.count > 1, let subject = rows[0].need.subject,
      rows.allSatisfy({ $0.need.subject == subject && !$0.isImplied })
    {
      return "\(Phrasing.joined(rows.map(\.need.text))) for \(MarkdownText.code(subject))"
    }
    return rows.groups { $0.need.text }.map { alike in
      let subjects = alike.compactMap(\.need.subject)
      let names = Phrasing.subjects(subjects, limit: subjects.count, style: MarkdownText.code)
      let scope =
        subjects.isEmpty
        ? "" : subjects.count < alike.count ? ", also for \(names)" : " for \(names)"
      return alike[0].need.text + scope + (alike[0].isImplied ? " (implied)" : "")
    }.joined(separator: "; ")
  }

  /// The table of needs; `nil` if the spec states none.
  ///
  /// - Parameter isFull: If `false`, a need that the steps answer has a row only if it is a requirement.
  package func table(isFull: Bool = true) -> String? {
    let shown = groups.map { alike in
      alike.filter { row in
        isFull || [.missed, .notDesigned].contains(row.answer.status)
          || row.need.path.contains { ["requirements", "constraints"].contains($0) }
      }
    }
    return MarkdownText.table(
      ["you asked for", "status", "how"],
      shown.filter { !$0.isEmpty }.map { alike in
        let (status, label) = (alike[0].answer.status, Self.label(alike[0].answer.status))
        return [Self.needs(alike), status == .missed ? "**\(label)**" : label, alike[0].answer.how]
          .map(MarkdownText.cell)
      })
  }

  /// A line for each answer that is a miss.
  package var misses: [String] {
    groups.filter { $0[0].answer.status == .missed }.map {
      "**It misses** \(Self.needs($0)). \($0[0].answer.how)"
    }
  }

  var json: JSONValue {
    [
      "status": .string(verdict.status.rawValue),
      "outlined": .array(verdict.outlined.map { .string($0) }),
      "declined": .array(verdict.declined.map { .string($0.operation) }),
      "findings": .array(verdict.findings.map { .string($0.fingerprint) }),
      "undecided_checks": JSONValue(verdict.undecidedChecks),
    ]
  }

  var needsJSON: JSONValue {
    .array(
      verdict.rows.map {
        [
          "path": .string($0.need.path.joined(separator: ".")),
          "stated": .string(MarkdownText.plain($0.need.text)),
          "implied": .bool($0.isImplied), "status": .string($0.answer.status.rawValue),
          "how": .string(MarkdownText.plain($0.answer.how)),
        ]
      })
  }
}
