import Algorithms
import Analysis
import Design
import Knowledge
import Markup
import Parallel
import ReportModel
import SystemGraph
import SystemModel
import TextFormatting
import Verification

/// Turns findings into report steps, each with its problem, fix and evidence as text.
package final class FindingPresenter: Sendable {
  let report: Report
  private let prose: Prose
  /// Whether to leave out explanations and alternatives.
  private let isBrief: Bool
  /// The findings of each requirement conflict.
  private let conflicts: Once<[[Finding]]>

  /// Creates a presenter in O(subjects) time, so reuse one for many findings.
  package init(_ report: Report, isBrief: Bool = false) {
    self.report = report
    self.isBrief = isBrief
    prose = Prose(report.analysis)
    conflicts = Once { report.analysis.choices }
  }

  /// Returns the open findings, with the serious ones first. Findings that have the same cause are
  /// combined into one.
  ///
  /// - Parameter withPatches: Whether to include the text of each patch, which parses the spec again.
  package func all(
    atLeast severity: Severity = .note, limit: Int = ReportResult.rowLimit,
    withPatches: Bool = true
  )
    -> [PresentedFinding]
  {
    let entries = FindingSummary(report: report, prose: prose).allEntries
    let shown = entries.indices.filter { entries[$0].severity >= severity }.prefix(limit)
    let plan = report.plan(isForAll: shown.contains { entries[$0].severity < .medium })
    let parts = (0..<(shown.last.map { $0 + 1 } ?? 0)).map {
      StepPart.all(of: $0, in: plan, prose: prose)
    }
    let patches = withPatches ? StepPatch.all(of: plan, count: parts.count) : parts.map { _ in nil }
    let replacements = plan.replacements
    // The projection uses every core, so it must not start among the parallel steps.
    _ = report.projection
    return Chunks.map(Array(shown), smallest: 4) {
      $0.map { index in
        let entry = entries[index]
        var finding = self.present(
          entry.groups, severity: entry.severity, consequences: entry.consequences,
          parts: parts[index],
          in: plan, patch: patches[index])
        let earlier = Set(
          plan.prerequisites(of: index) + self.prerequisites(of: index, among: parts)
        )
        .sorted()
        (finding.step.number, finding.step.after) = (index + 1, earlier.map { $0 + 1 })
        finding.step.earlierProblems =
          earlier.isEmpty ? nil : earlier.map { entries[$0].first.label }.phrase()
        finding.step.operations = FindingOperations.names(of: finding.findings)
        if let note = Self.replacementNote(for: finding, replacements) {
          finding.step.checkNote = [finding.checkNote, note].compactMap(\.self).joined(
            separator: " ")
        }
        return finding
      }
    }.flatMap(\.self)
  }

  /// Returns a note if the step's fix applies to a product that another step replaces.
  ///
  /// - Parameter replacements: The index of the step that replaces each store.
  private static func replacementNote(for step: PresentedFinding, _ replacements: [String: Int])
    -> String?
  {
    let subject = step.first.subject
    let isStore = subject.kind == .store
    let stores =
      isStore
      ? step.subjectsAtFault : step.snippets.isEmpty ? [] : subject.names(of: "written_stores")
    guard let store = stores.first(where: { replacements[$0] != nil }),
      let index = replacements[store], index + 1 != step.number
    else { return nil }
    return "Step \(index + 1) moves \(MarkdownText.code(store)) to another product. "
      + (isStore
        ? "This fix protects the current one until then."
        : "The code above is for the current one, so port this safeguard when you migrate.")
  }

  /// Returns the steps that must be deployed no later than this one to keep the rollout safe.
  private func prerequisites(of index: Int, among steps: [[StepPart]]) -> [Int] {
    let parts = steps[index]
    let waiting = parts.flatMap(\.findings).flatMap { finding in
      finding.advice.filter { !$0.after.isEmpty }.map { (finding, $0) }
    }
    let receivers = self.receivers(of: parts.flatMap(\.fixes).flatMap(\.fix.edits))
    // An availability fix can run an operation in more locations, which can cause write conflicts.
    // The steps that handle those conflicts must therefore come first.
    let infeasible = parts.flatMap(\.findings).filter {
      $0.rule.category == "availability-infeasible"
    }
    let spread = Set(infeasible.flatMap { [$0.subject.name] + $0.subject.names(of: "writes") })
    guard !waiting.isEmpty || !receivers.isEmpty || !spread.isEmpty else {
      return []
    }
    func mustPrecede(_ other: Finding) -> Bool {
      var owners: [String?] {
        [other.subject.name, other.subject.record.record("service")?.string("name")]
      }
      return receivers.contains(other.subject.name)
        && ["non-idempotent-retry", "check-then-act-race"].contains(other.rule.category)
        || spread.contains(other.subject.name) && handlesConflicts(other)
        || waiting.contains { finding, advice in
          advice.after.contains(other.rule.category)
            && owners.contains(advice.component ?? finding.subject.name)
        }
    }
    return steps.indices.filter {
      $0 != index && steps[$0].contains { $0.findings.contains(where: mustPrecede) }
    }
  }

  /// Whether a finding's fix decides how concurrent writes are resolved.
  private func handlesConflicts(_ finding: Finding) -> Bool {
    let topic = report.analysis.direction(of: finding)?.topic
    return topic == .conflicts || topic == .clocks && finding.subject.kind == .data
  }

  /// Returns the consumers that could receive more duplicate messages after the edits. Findings
  /// about idempotency and races in these consumers must be fixed before the edits are applied.
  private func receivers(of edits: [SpecEdit]) -> Set<String> {
    let events = edits.filter { $0.key == "via" }.map { $0.keys[$0.keys.count - 2] }
    let operations = events.isEmpty ? [] : report.analysis.facts.graph.operations
    let consumers = operations.filter { operation in
      operation.consumes.contains { events.contains($0.event) }
    }
    return Set(consumers.map(\.name) + edits.filter { $0.key == "ack" }.map { $0.keys[1] })
  }

  /// Presents a single finding without related findings or a patch, for formats that list every
  /// finding.
  ///
  /// - Parameter checksFix: If `false`, the fix is only the rule's advice, which needs no analysis.
  package func present(_ finding: Finding, checksFix: Bool = true) -> PresentedFinding {
    let fix = checksFix ? report.checkedFix(for: finding) : nil
    let parts = [
      StepPart(findings: [finding], fixes: [fix].compactMap(\.self).filter { $0.failure == nil })
    ]
    return present(
      [FindingGroup(rule: finding.rule, findings: [finding])], severity: finding.rule.severity,
      parts: parts, rejected: fix)
  }

  /// Describes a fix that passed the check.
  package func change(_ checked: CheckedFix) -> PresentedFinding.Change {
    ChangeWriter(report: report, prose: prose).change(for: [checked.fix.finding], fixes: [checked])
  }

  /// Builds one step from related findings. `consequences` are the findings in `groups` that need
  /// no fix of their own. `plan` is `nil` if a finding is presented outside a plan.
  private func present(
    _ groups: [FindingGroup], severity: Severity, consequences: [Finding] = [],
    parts: [StepPart], in plan: RepairPlan? = nil, patch: StepPatch? = nil,
    rejected: CheckedFix? = nil
  ) -> PresentedFinding {
    let first = groups[0].findings[0]
    let folded = Set(consequences.map(ObjectIdentifier.init))
    let rootCauses = groups.flatMap(\.findings).filter { !folded.contains(ObjectIdentifier($0)) }
    let places = rootCauses.uniqued(on: \.subject.path).map {
      ReportedStep.Place(subject: $0.subject.name, location: $0.location)
    }
    let fixes = parts.flatMap(\.fixes)
    let writer = ChangeWriter(
      report: report, prose: prose, isBrief: isBrief)
    let namesSubject = Set(parts.map { $0.findings[0].subject.path }).count > 1
    func failed(_ part: StepPart) -> CheckedFix? {
      rejected ?? plan?.rejected[part.findings[0].fingerprint]
    }
    var changes = parts.map { part in
      var change = writer.change(for: part, namesSubject: namesSubject, rejected: failed(part))
      // A later patch can reopen a finding.
      if let plan, !part.findings.allSatisfy(plan.closes) { change.verifiedStates = nil }
      return change
    }
    if changes.isEmpty {
      let steps = Phrasing.steps(plan?.steps(affecting: first) ?? [])
      let text =
        first.choice == nil
        ? "This finding is gone after the whole plan, which changes its subject in \(steps)."
        : "If you make the changes of \(steps), you need none of these options."
      changes = [.init(action: .init(instruction: text))]
    }
    let open = parts.filter(\.fixes.isEmpty).map { (findings: $0.findings, rejected: failed($0)) }
    let needs =
      plan == nil || !report.hasSpec
      ? []
      : unique(
        open.flatMap(
          ResolutionText(
            prose: prose, analysis: plan?.result ?? report.analysis,
            withheld: report.projection.rejected
          ).paragraphs))
    let notes = [patch?.note, limitNote(open.compactMap(\.rejected))].compactMap(\.self)
    var step = ReportedStep(
      title: MarkdownText.fragment(Phrasing.capitalized(first.rule.title)), changes: changes)
    step.findings = groups.flatMap(\.findings).map {
      .init(
        fingerprint: $0.fingerprint, rule: $0.rule, subject: $0.subject.path,
        isPresumed: $0.isPresumed)
    }
    (step.severity, step.places, step.evidence) = (severity, places, evidence(first))
    (step.impact, step.mechanism) = (first.harm.map(prose.full), mechanism(first))
    step.headline = prose.statement(of: first)
    let impact = step.impact.flatMap { step.mechanism.contains($0) ? nil : $0 }
    step.problem = [impact, step.mechanism].compactMap(\.self).joined(separator: " ")
    step.consequences = self.consequences(consequences, of: first)
    step.furtherProblems = furtherProblems(groups.flatMap(\.findings))
    step.closesAll =
      plan.map { plan in
        groups.flatMap(\.findings).allSatisfy { plan.closes($0) || report.projection.closes($0) }
      } ?? false
    step.measuredCost = ImpactText.sentences(fixes.flatMap(\.impacts))
    step.toVerify = toVerify(first, hasEdits: !changes[0].edits.isEmpty || !needs.isEmpty)
    (step.patch, step.needs) = (patch?.text, needs)
    step.choice =
      first.choice == nil ? nil : ReportedConflict.letter(of: first, in: conflicts.value)
    step.checkNote = notes.isEmpty ? nil : notes.joined(separator: " ")
    let advice = parts.filter(\.fixes.isEmpty).flatMap(\.findings).flatMap(\.advice)
    step.questions = unique(advice.compactMap { $0.question.map(prose.full) })
    return PresentedFinding(groups: groups, changes: changes, rootCauses: rootCauses, step: step)
  }

  private func consequences(_ findings: [Finding], of root: Finding) -> ReportedStep.Consequences? {
    // Skip findings that only restate the model checker violation that `root` reports.
    let others = findings.filter { $0.violation == nil || $0.violation?.key != root.violation?.key }
    let stated = others.filter { root.isPresumed || !$0.isPresumed }
    guard !others.isEmpty else { return nil }
    let worst = stated.max { $0.rule.severity < $1.rule.severity }
    let rest = others.filter { $0 !== worst }.map(\.label)
    return .init(
      worst: worst.map(prose.statement),
      outweighsCause: worst.map {
        $0.rule.severity > root.rule.severity
          || $0.rule.severity == root.rule.severity
            && root.violation?.checks[0].property == .legalTransition
      } == true,
      others: rest.isEmpty ? nil : rest.phrase())
  }

  /// Returns a sentence for each distinct high or critical finding other than the main one.
  private func furtherProblems(_ findings: [Finding]) -> [String] {
    let serious = findings.dropFirst().filter {
      // A separate fault in the same protocol has its own instruction, which needs its problem.
      $0.rule.severity >= .high
        || $0.rule.severity >= .medium && $0.violation != nil && report.cause(of: $0) == nil
          && $0.subject.path == findings[0].subject.path
    }
    let distinct = ([findings[0]] + serious).uniqued { [$0.label.problem, $0.subject.path] }
    var shapes = DistinctTexts()
    let texts = distinct.compactMap { finding -> String? in
      let text = prose.statement(of: finding)
      guard shapes.isNew(text) else { return nil }
      return finding.isPresumed && !findings[0].isPresumed
        ? "To verify: \(English.lowercasingFirst(text))" : text
    }
    return Array(texts.dropFirst())
  }

  private func mechanism(_ finding: Finding) -> String {
    let whole = prose.full(finding.message.withoutPreface)
    let message = isBrief ? Sentences.first(whole) : whole
    // Do not mention the default role of a store or the default priorities, because readers expect
    // those defaults.
    let defaults = report.analysis.assumedDefaults(of: finding).filter {
      report.hasSpec && !$0.hasSuffix(".role") && $0 != "priorities"
    }
    let list = Phrasing.subjects(defaults, limit: 3, style: MarkdownText.code)
    let assumed =
      defaults.isEmpty
      ? ""
      : " The spec omits \(list), so the \(defaults.count == 1 ? "default applies" : "defaults apply")."
    guard let presumption = finding.presumption else { return message + assumed }
    let consequence = English.lowercasingFirst(message) + assumed
    guard presumption.ignoredSettings.isEmpty else {
      let ignored = Phrasing.subjects(
        presumption.ignoredSettings, limit: 3, style: MarkdownText.code)
      return
        "The analysis does not recognize \(ignored), which could overturn this finding. Otherwise, \(consequence)"
    }
    if let requirement = presumption.inferred?.text {
      return
        "\(message) This assumes that you need \(MarkdownText.code(requirement)), as is usual for such data.\(assumed)"
    }
    let source = report.hasSpec ? "The spec mentions" : "The files show"
    return "\(message) \(source) nothing that \(MarkdownText.fragment(presumption.does)).\(assumed)"
  }

  private func toVerify(_ finding: Finding, hasEdits: Bool) -> String? {
    guard report.hasSpec, let presumption = finding.presumption else { return nil }
    if presumption.inferred != nil {
      return
        "If you do not need that guarantee, declare \(MarkdownText.code(presumption.settledBy)) instead."
    }
    let action =
      hasEdits
      ? "If so, update only the spec."
      : "If so, declare it in the spec, for example with \(MarkdownText.code(presumption.settledBy))."
    return "\(MarkdownText.fragment(presumption.question)) \(action)"
  }

  private func evidence(_ finding: Finding) -> ReportedStep.Demonstration? {
    finding.violation.map { violation in
      let sentences = [violation.trace.summary] + violation.assumptions
      return .init(
        summary: ViolationSections.markdown(sentences.joined(separator: " ")),
        assumptions: violation.assumptions.isEmpty
          ? nil : ViolationSections.markdown(violation.assumptions.joined(separator: " ")),
        trace: violation.trace)
    }
  }

  private func limitNote(_ rejected: [CheckedFix]) -> String? {
    rejected.first { $0.failure == .notChecked }.map(\.fix.finding).map {
      "The work limit was reached before a fix was checked for \(MarkdownText.code($0.subject.name)). "
        + "To check it, run \(MarkdownText.code("dsdesign fix --diff \($0.rule.id)"))."
    }
  }
}
