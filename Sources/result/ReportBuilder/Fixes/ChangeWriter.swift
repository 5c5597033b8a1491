import Algorithms
import Analysis
import Diagnostics
import Expressions
import Knowledge
import Markup
import ReportModel
import SystemGraph
import TextFormatting

/// Writes the text of a finding's fix, together with its cost, the edits to the spec and the
/// product commands that apply it.
struct ChangeWriter {
  let report: Report
  let prose: Prose
  /// Whether to leave out explanations and alternatives.
  var isBrief = false

  /// The maximum number of remedies in one change.
  private static let remedyLimit = 4

  private var analysis: Analysis { report.analysis }

  /// Describes the change for one part of a step. `rejected` is a fix that failed its check.
  func change(for part: StepPart, namesSubject: Bool, rejected: CheckedFix?)
    -> PresentedFinding.Change
  {
    let first = part.findings[0]
    // If the fix failed its check, still show advice that the analysis computed for this finding,
    // because the check did not test that advice.
    let hasOwnAdvice = first.advice.isEmpty && first.instead.isLiteral
    var change =
      part.fixes.isEmpty && rejected?.refutes(first) == true && !hasOwnAdvice
      ? .init(
        action: .init(instruction: "dsdesign could not verify any of the fixes that it tried."))
      : change(
        for: part.findings, fixes: part.fixes, namesSubject: namesSubject && !part.isFollowUp)
    if part.isFollowUp { change.action.remainingProblem = prose.statement(of: first) }
    return change
  }

  /// Describes one change that resolves all of `findings`.
  ///
  /// `fixes` have passed their check and share one text. If there are none, the first finding's
  /// advice is used. `namesSubject` makes the advice say which subject it is for.
  func change(for findings: [Finding], fixes: [CheckedFix], namesSubject: Bool = false)
    -> PresentedFinding.Change
  {
    let fix = fixes.first?.fix
    let finding = fix?.finding ?? findings[0]
    if fix == nil, !finding.advice.isEmpty { return remedies(of: findings) }
    let costs = fix?.costs ?? [analysis.knowledge.costOfFix([finding.rule.id])].compactMap(\.self)
    let cost = costs.prefix(isBrief ? 1 : .max).map { shortened(MarkdownText.sentence($0)) }
    var change = PresentedFinding.Change(
      action: prose.action(fix?.text ?? finding.instead),
      cost: cost.isEmpty ? nil : cost.joined(separator: " "), fixes: fixes)
    func address() {
      change.action.instruction = addressed(
        change.action.instruction, naming: (fix?.text ?? finding.instead).mentionedNames,
        to: findings, namesSubject: namesSubject,
        isSameForAll: fix?.isFromModelChecker == true)
    }
    switch fix?.origin {
    case .modelChecker(let states):
      change.verifiedStates = states
      address()
    case .settings(let settings):
      let text =
        "\(Phrasing.capitalized(RemedyText.changes(settings, isBrief: isBrief || settings.count > 1)))."
      change.action = cautioned(.init(instruction: text), for: finding)
    case .catalog where finding.choice != nil: break
    case .catalog where fix?.edits == finding.layoutEdits:
      let stores = unique(fixes.flatMap(\.fix.finding.advice).compactMap(\.component))
      if let others = codes(Array(stores.dropFirst(finding.advice.count))) {
        change.action.instruction += " Do the same for \(others)."
      }
      // Other cautions ask for nodes that a layout already has.
      if finding.rule.causes.contains("only-copy") {
        change.action = cautioned(change.action, for: finding)
      }
    case .product, .catalog, nil:
      // In brief output, omit the alternative fixes, but only if a checked patch shows that the
      // main fix works.
      if isBrief, !finding.rule.isSearched, fix != nil { change.action.alternatives = nil }
      change.action = cautioned(change.action, for: finding)
      address()
      if fix == nil, finding.rule.isSearched, !finding.instead.isLiteral,
        let violation = finding.violation, violation.hasSafeguard
      {
        // The spec already has the safeguard that the rule advises, so state the fix's goal
        // instead.
        change.action = .init(instruction: ViolationSections.markdown(violation.goal))
      }
    }
    change.snippets = ProductSnippets(analysis: analysis).snippets(
      for: fix?.edits ?? [], of: finding.subject)
    return change
  }

  /// Combines the findings' per-component remedies into one change, without duplicates.
  private func remedies(of findings: [Finding]) -> PresentedFinding.Change {
    let all = findings.flatMap(\.advice)
    // Remedies that differ only in the operation are shown once, for the first operation.
    let alike = all.groups { [$0.component ?? "", DistinctTexts.shape(of: prose.full($0.text))] }
    let shown = alike.prefix(Self.remedyLimit)
    let texts = shown.map { group in
      let text = prose.full(group[0].text)
      let others = findings.filter { finding in
        finding.advice.contains { advice in
          advice.component == group[0].component && advice.text.isWritten(as: group[0].text)
            && prose.full(advice.text) != text
        }
      }.map(\.subject.name)
      return others.isEmpty
        ? text
        : "\(text) Do the same for \(Phrasing.subjects(others, limit: 3, style: MarkdownText.code))."
    }
    let rest = unique(alike.dropFirst(Self.remedyLimit).compactMap { $0[0].component })
    let note =
      rest.isEmpty
      ? []
      : [
        "The problem also affects \(Phrasing.subjects(rest, limit: 20, style: MarkdownText.code))."
      ]
    let costs = Array(shown.compactMap { $0[0].cost.map(prose.full) }.uniqued())
    return PresentedFinding.Change(
      action: .init(instruction: (texts + note).joined(separator: " ")),
      cost: costs.isEmpty ? nil : costs.joined(separator: " ")
    )
  }

  private func shortened(_ text: String) -> String { isBrief ? Sentences.first(text) : text }

  /// Adds the rule's caveat to the action, either as its precondition or at the end of its
  /// instruction.
  private func cautioned(_ action: ReportedStep.Action, for finding: Finding) -> ReportedStep.Action
  {
    guard let template = finding.rule.caution else { return action }
    let text = shortened(prose.full(template, analysis.facts.bindings(finding.subject)))
    if text.isEmpty || action.text.contains(text) { return action }
    var action = action
    if finding.hasPrecondition {
      action.precondition = text
    } else {
      action.instruction += " \(text)"
    }
    return action
  }

  /// Returns the advice, extended with the names of the subjects that it applies to but does not
  /// mention.
  ///
  /// - Parameter mentioned: The names in the advice.
  private func addressed(
    _ advice: String, naming mentioned: Set<String>, to findings: [Finding], namesSubject: Bool,
    isSameForAll: Bool
  ) -> String {
    let first = findings[0]
    let subjects = findings.filter {
      isSameForAll || !$0.hasCause(of: first) && !first.hasCause(of: $0)
    }.map(\.subject.name)
    let others = unique(subjects).filter { $0 != first.subject.name && !mentioned.contains($0) }
    let isNamed = mentioned.contains(first.subject.name) || first.subject.kind == .system
    let text =
      isNamed || !namesSubject && others.isEmpty
      ? advice : "For \(MarkdownText.code(first.subject.name)), \(English.lowercasingFirst(advice))"
    guard !others.isEmpty else { return text }
    let names = Phrasing.subjects(others, limit: 20, style: MarkdownText.code)
    // A capacity fix is calculated for one subject, so do not say "Do the same" for the others.
    let isCalculated = first.rule.when.referencedFields.contains { $0.field == "overloads" }
    let changesOtherComponent = !isNamed && !mentioned.isEmpty
    return !isSameForAll && (isCalculated || changesOtherComponent)
      ? "\(text) The problem also affects \(names)." : "\(text) Do the same for \(names)."
  }
}

extension CheckedFix.Failure {
  /// Why the fix did not pass its check, as a Markdown sentence.
  package var sentence: String {
    switch self {
    case .notChecked: "The edit was not checked, because the work limit was reached."
    case .notEditable: "The value comes from a YAML alias or cannot be edited in place."
    case .remains: "The problem would still be reported after the edit."
    case .adds(let finding):
      "After the edit, dsdesign would report another finding: \(finding.phrase)."
    case .weakens(let subject, let guarantee):
      "The edit would weaken the \(guarantee) of \(MarkdownText.code(subject))."
    case .harms(let phrase): "The edit would \(ViolationSections.markdown(phrase))."
    }
  }
}
