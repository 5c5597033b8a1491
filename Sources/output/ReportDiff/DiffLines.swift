import TextFormatting
import Knowledge
import Markup
import ReportModel

/// Renders each change as one line of Markdown, worst first. Similar changes share a line.
struct DiffLines {
  let diff: DesignDiff

  var all: [String] {
    let worse = diff.findings.worse.filter { !$0.isAccepted }
    let fresh = worse.filter { !diff.isRemainder($0) }
    let stated = fresh.filter { !$0.isPresumed }
    let presumed = fresh.filter(\.isPresumed)
    func isSerious(_ finding: RecordedFinding) -> Bool {
      finding.severity >= .high || diff.weakening.contains(finding.fingerprint)
    }
    let parts: [[String]] = [
      findings(stated.filter(isSerious)), guarantees(.weaker), numbers.missed,
      BudgetChange.lines("**Budgets near or over their limit**", diff.budgets.filter(\.isSerious)),
      findings(presumed.filter(isSerious)), findings(worse.filter(diff.isRemainder)), accepted,
      cleared,
      guarantees(.incomparable), findings(fresh.filter { !isSerious($0) }), guarantees(nil),
      operations,
      BudgetChange.lines("Tighter budgets", diff.budgets.filter { $0.isTighter && !$0.isSerious }),
      BudgetChange.lines("Looser budgets", diff.budgets.filter { !$0.isTighter }),
      guarantees(.stronger), numbers.others,
    ]
    return parts.flatMap(\.self)
  }

  private func names(_ names: [String]) -> String {
    Phrasing.subjects(names, limit: 3, style: MarkdownText.code)
  }

  // MARK: Findings

  private func findings(_ findings: [RecordedFinding]) -> [String] {
    let ordered = Severity.allCases.sorted(by: >).flatMap { severity in
      findings.filter { $0.severity == severity }
    }
    return ordered.groups { [$0.rule, label($0)] }.map { group in
      let finding = group[0]
      let message = Sentences.first(MarkdownText.inline(finding.message))
      let also = group.count > 1 ? " Also affects \(names(group.dropFirst().map(\.subject)))." : ""
      let remedy = finding.remedy.map { " → \($0)" } ?? ""
      let settle =
        finding.settledBy.map { " *Already handled? Declare it with \(MarkdownText.code($0)).*" }
        ?? ""
      let line = diff.isNewProposed ? "" : finding.line.map { ", line \($0)" } ?? ""
      return
        "**\(label(finding)):** \(message)\(also)\(remedy)\(settle) (\(MarkdownText.code(finding.rule))\(line))"
    }
  }

  private func label(_ finding: RecordedFinding) -> String {
    if finding.isPresumed { return "Verify" }
    let state =
      switch diff.findings.before(finding) {
      case let old? where old.isPresumed: "Confirmed"
      case let old? where old.isAccepted: "No longer accepted"
      case _?: "More severe"
      case nil: diff.isRemainder(finding) ? "Remains" : "New"
      }
    let weaker = diff.weakening.contains(finding.fingerprint) ? ", weaker guarantee" : ""
    return "\(state), \(finding.severity.rawValue)\(weaker)"
  }

  private func line(_ label: String, _ findings: [RecordedFinding]) -> [String] {
    let rules = findings.groups { [$0.rule] }.map {
      "\(MarkdownText.code($0[0].rule)) on \(names($0.map(\.subject))) (\($0[0].severity.rawValue))"
    }
    return rules.isEmpty ? [] : ["\(label): \(Phrasing.subjects(rules, limit: 3, style: { $0 }))."]
  }

  private var accepted: [String] {
    let changed = diff.findings.changed.filter { !$0.old.isAccepted }.map(\.new)
    return line("**Now accepted**", (diff.findings.new + changed).filter(\.isAccepted))
  }

  /// The lines for findings that are no longer reported or are less severe. Two cases are listed
  /// separately and do not count as fixed: an unconfirmed finding that disappears, and a confirmed
  /// finding that becomes unconfirmed.
  private var cleared: [String] {
    let changed = diff.findings.changed
    let byLabel = diff.findings.cleared.groups { [diff.changedLabel(behind: $0) ?? ""] }
    let relabeled = byLabel.flatMap { group in
      diff.changedLabel(behind: group[0]).map {
        line(
          "**Not reported since \(MarkdownText.code($0)) changed**, which fixes nothing by itself",
          group)
      } ?? []
    }
    let cleared = diff.findings.cleared.filter { diff.changedLabel(behind: $0) == nil }
    return relabeled + line("Resolved", cleared.filter { !$0.isPresumed })
      + line("Less severe", changed.filter { $0.new.severity < $0.old.severity }.map(\.new))
      + line(
        "No longer specified, needs verification",
        changed.filter { $0.new.isPresumed && !$0.old.isPresumed }.map(\.new))
      + line("No longer needs verification", cleared.filter(\.isPresumed))
  }

  // MARK: Guarantees

  private func guarantees(_ direction: GuaranteeOrder?) -> [String] {
    let changes = diff.guarantees.filter { $0.direction == direction }
    let losses = changes.filter { $0.loss != nil }
    // Skip a change in survivability or store durability if the changed outcome of a specific
    // failure already reports it.
    let listed = changes.filter { change in
      if let store = change.store { return !losses.contains { $0.aspect.contains(" \(store) ") } }
      return change.loss == nil && (change.aspect != GuaranteeChange.survives || losses.isEmpty)
    }
    let label =
      switch direction {
      case .weaker?: "**Weaker:** "
      case .stronger?: "Stronger: "
      case .incomparable?: "Different: "
      case nil: ""
      }
    return (losses + listed).groups {
      $0.operations + [$0.before, $0.after, $0.loss == nil ? $0.aspect : ""]
    }
    .map { group in
      let change = group[0]
      let places = Phrasing.subjects(group.compactMap(\.loss), limit: 2, style: MarkdownText.inline)
      let aspect = change.loss == nil ? MarkdownText.inline(change.aspect) : "on loss of \(places)"
      return "\(label)\(names(change.operations)), \(aspect): \(MarkdownText.inline(step(change)))."
    }
  }

  /// Describes a change, omitting the part that stayed the same.
  private func step(_ change: GuaranteeChange) -> String {
    change.lostData.map { "\(change.direction == .weaker ? "now" : "no longer") \($0)" }
      ?? "\(change.afterText) (before: \(change.beforeText))"
  }

  private var operations: [String] {
    func line(_ operations: [RecordedOperation], _ state: String) -> [String] {
      let verb = operations.count == 1 ? "was" : "were"
      return operations.isEmpty ? [] : ["\(names(operations.map(\.name))) \(verb) \(state)."]
    }
    return line(diff.added, "added") + line(diff.removed, "removed")
      + diff.renamed.map {
        "\(MarkdownText.code($0.old)) was renamed to \(MarkdownText.code($0.new))."
      }
  }

  // MARK: Numbers

  /// The changes to estimates, with one line per subject. If p99 changed, p50 and p99.9 are
  /// omitted, because SLOs use p99.
  private var numbers: (missed: [String], others: [String]) {
    func isMissed(_ change: NumberChange) -> Bool {
      change.meets == .init(before: true, after: false)
    }
    func lines(_ changes: [NumberChange], _ label: String) -> [String] {
      changes.groups(by: \.subjects).map { group in
        let hasTail = group.contains { $0.key == "p99_ms" }
        let figures = group.filter { !hasTail || !["p50_ms", "p999_ms"].contains($0.key) }.map {
          "\($0.title) \($0.beforeText) → \($0.afterText)"
            + ($0.meets == .init(before: false, after: true) ? " (now meets its SLO)" : "")
        }
        return "\(label) \(names(group[0].subjects)), \(figures.joined(separator: ", "))."
      }
    }
    return (
      lines(diff.numbers.filter(isMissed), "**Now estimated to miss its SLO:**"),
      lines(diff.numbers.filter { !isMissed($0) }, "Estimates:")
    )
  }
}
