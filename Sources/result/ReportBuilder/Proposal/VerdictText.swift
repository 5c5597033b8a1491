import SystemGraph
import Analysis
import Design
import JSONDocument
import Markup

/// The texts of a proposal's verdict.
package struct VerdictText {
  let verdict: ProposalVerdict

  package init(_ verdict: ProposalVerdict) { self.verdict = verdict }

  /// Returns sentences on whether the proposal meets its requirements, and on what is left to
  /// decide.
  ///
  /// - Parameter conflicts: The number of conflicts that the design leaves open.
  package func sentences(conflicts: Int = 0) -> [String] {
    func names(_ names: [String]) -> String? {
      names.isEmpty ? nil : Phrasing.subjects(unique(names), limit: 4, style: MarkdownText.code)
    }
    func keys(_ status: Answer.Status, isRelaxed: Bool = false) -> String? {
      names(
        verdict.rows.filter { $0.answer.status == status && $0.isRelaxed == isRelaxed }.map(
          \.need.key))
    }
    let rest = verdict.undecided.isEmpty ? verdict.outlined : []
    let problems = Set(verdict.findings.map(\.rule.id)).count + verdict.flaws.count
    let isMet =
      !verdict.rows.isEmpty && problems == 0 && verdict.outlined.isEmpty && verdict.declined.isEmpty
      && verdict.undecidedChecks == 0
      && verdict.rows.allSatisfy { [.met, .metIf, .yoursToBuild].contains($0.answer.status) }
    let parts: [String?] = [
      isMet
        ? verdict.count(.yoursToBuild) > 0
          ? "It meets every requirement, once you follow the steps below."
          : "It meets every requirement." : nil,
      isMet ? keys(.metIf).map { "The table below gives a condition for \($0)." } : nil,
      keys(.missed, isRelaxed: true).map { "As a result, it relaxes \($0)." },
      keys(.missed).map { "**It does not meet \($0).**" }
        ?? (problems == 0 ? nil : "**It has \(Phrasing.count(problems, "open problem")).**"),
      conflicts == 0
        ? nil
        : "You decide how to resolve the open \(conflicts == 1 ? "conflict" : "conflicts") below.",
      names(verdict.undecided).map {
        "You decide the details of \($0), for which the steps below give only an outline."
      },
      names(rest).map { "The design for \($0) is an outline, which dsdesign has not verified." },
      verdict.undecidedChecks == 0
        ? nil
        : "**The analysis is incomplete:** the model checker left \(Phrasing.count(verdict.undecidedChecks, "check")) undecided.",
      verdict.rows.isEmpty
        ? "The spec states no requirement."
        : keys(.notDesigned).map { "dsdesign could not verify \($0)." },
    ]
    return verdict.declined.map { "**\($0.sentence)** The rest is designed without it." }
      + parts.compactMap(\.self)
  }

  private static func needs(_ rows: [ProposalVerdict.Row]) -> String {
    rows.map { RequirementTable.Row.designed($0).reported }.names
  }

  /// The unmet requirements, with one line for each distinct reason.
  package var shortfalls: [String] {
    verdict.rows.filter { $0.answer.status == .missed }.groups(by: \.answer.how).map {
      "**It does not meet** \(Self.needs($0)). \($0[0].answer.how)"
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
          "implied": .bool($0.isImplied),
          "status": .string(
            ($0.answer.status == .metIf ? .yoursToBuild : $0.answer.status).rawValue),
          "how": .string(MarkdownText.plain($0.answer.how)),
        ]
      })
  }
}
