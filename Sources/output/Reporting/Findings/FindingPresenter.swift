import Algorithms
import Analysis
import Design
import Knowledge
import Markup
import Parallel
import SystemModel
import TextFormatting
import Verification

/// Builds the presented form of a report's findings.
package struct FindingPresenter: Sendable {
  private let report: Report
  private let prose: Prose
  /// Whether to leave out explanations and alternatives.
  private let isBrief: Bool

  /// - Complexity: O(subjects), so create one presenter for many findings.
  package init(_ report: Report, isBrief: Bool = false) {
    self.report = report
    self.isBrief = isBrief
    prose = Prose(report.analysis)
  }

  /// Returns the open findings, with the serious ones first. Findings that have the same cause are
  /// combined into one.
  ///
  /// - Parameter limit: The maximum number of findings to present. Generating each finding's patch
  /// parses the spec again.
  package func all(atLeast severity: Severity = .note, limit: Int = MarkdownReport.rowLimit)
    -> [PresentedFinding]
  {
    let entries = FindingSummary(report: report, prose: prose).allEntries
    let shown = entries.indices.filter { entries[$0].severity >= severity }.prefix(limit)
    // Checking the fixes uses every core, so it must not start inside the loop.
    for finding in shown.flatMap({ entries[$0].blamed }) { _ = report.checkedFix(for: finding) }
    let plan = report.plan(isForAll: shown.contains { entries[$0].severity < .medium })
    return Chunks.map(Array(shown), smallest: 4) {
      $0.map { index in
        let entry = entries[index]
        guard index < plan.steps.count else {
          let parts = RepairPlan.parts(of: entry.blamed) { _ in nil }
          return present(
            entry.groups, severity: entry.severity, consequences: entry.consequences, parts: parts)
        }
        var finding = present(
          entry.groups, severity: entry.severity, consequences: entry.consequences,
          parts: plan.steps[index], after: plan.fixes(before: index))
        let earlier = prerequisites(of: index, in: plan)
        finding.earlierSteps = Array(earlier.map(\.step).uniqued())
        finding.order =
          earlier.isEmpty ? nil : "First fix \(earlier.map(\.finding.label).phrase())."
        return finding
      }
    }.flatMap(\.self)
  }

  /// The findings whose steps must come before a step, or with it.
  private func prerequisites(of index: Int, in plan: RepairPlan) -> [(step: Int, finding: Finding)]
  {
    let parts = plan.steps[index]
    let edits = Set(parts.flatMap(\.fixes).flatMap(\.fix.prerequisites))
    let patched = parts.patchedStores
    let waiting = parts.flatMap(\.findings).flatMap { finding in
      finding.advice.filter { !$0.after.isEmpty && !patched.contains($0.component ?? "") }
        .map { (finding, $0) }
    }
    let receivers = receivers(of: parts.flatMap(\.fixes).flatMap(\.fix.edits))
    // Running an operation in more places needs a rule for conflicting writes first.
    let spread = parts.flatMap(\.findings).filter {
      $0.rule.category == "availability-infeasible"
    }.flatMap { [$0.subject.name] + $0.subject.names(of: "writes") }
    guard !edits.isEmpty || !waiting.isEmpty || !receivers.isEmpty || !spread.isEmpty else {
      return []
    }
    func mustPrecede(_ other: Finding) -> Bool {
      let owners = [other.subject.name, other.subject.record.record("service")?.string("name")]
      return receivers.contains(other.subject.name)
        && ["non-idempotent-retry", "check-then-act-race"].contains(other.rule.category)
        || other.rule.milestone == "conflicts-and-merges" && spread.contains(other.subject.name)
        || waiting.contains { finding, advice in
          advice.after.contains(other.rule.category)
            && owners.contains(advice.component ?? finding.subject.name)
        }
    }
    return plan.steps.indices.filter { $0 != index }.flatMap { step in
      plan.steps[step].filter { part in
        part.fixes.contains { !edits.isDisjoint(with: $0.fix.edits) }
          || part.findings.contains(where: mustPrecede)
      }.map { (step, $0.findings[0]) }
    }
  }

  /// The consumers that get more deliveries after the edits, and so must be safe first.
  private func receivers(of edits: [SpecEdit]) -> Set<String> {
    let events = edits.filter { $0.key == "via" }.map { $0.keys[$0.keys.count - 2] }
    let consumers = report.analysis.facts.graph.operations.filter { operation in
      operation.consumes.contains { events.contains($0.event) }
    }
    return Set(consumers.map(\.name) + edits.filter { $0.key == "ack" }.map { $0.keys[1] })
  }

  /// Presents a single finding without related findings or a patch, for formats that list every
  /// finding.
  ///
  /// - Parameter checksFix: If `false`, the fix is only the rule's advice, which needs no analysis.
  package func present(_ finding: Finding, checksFix: Bool = true) -> PresentedFinding {
    let parts = RepairPlan.parts(of: [finding]) { checksFix ? report.checkedFix(for: $0) : nil }
    return present(
      [FindingGroup(rule: finding.rule, findings: [finding])], severity: finding.rule.severity,
      parts: parts, checksFix: checksFix)
  }

  /// Describes a fix that passed the check.
  package func change(_ checked: CheckedFix) -> PresentedFinding.Change {
    ChangeWriter(report: report, prose: prose).change(for: [checked.fix.finding], fixes: [checked])
  }

  /// - Parameters:
  ///   - consequences: The findings in `groups` that need no change of their own.
  ///   - earlier: The fixes of the earlier steps, to which the patch adds; `nil` for no patch.
  private func present(
    _ groups: [FindingGroup], severity: Severity, consequences: [Finding] = [],
    parts: [RepairPlan.Part], after earlier: [CheckedFix]? = nil, checksFix: Bool = true
  ) -> PresentedFinding {
    let first = groups[0].findings[0]
    let folded = Set(consequences.map(ObjectIdentifier.init))
    let blamed = groups.flatMap(\.findings).filter { !folded.contains(ObjectIdentifier($0)) }
    let places = blamed.uniqued(on: \.subject.path).map {
      PresentedFinding.Place(subject: $0.subject.name, location: report.location(of: $0))
    }
    let fixes = parts.flatMap(\.fixes)
    let writer = ChangeWriter(
      report: report, prose: prose, isBrief: isBrief, makesPatches: earlier != nil,
      patched: parts.patchedStores)
    let namesSubject = Set(parts.map { $0.findings[0].subject.path }).count > 1
    let changes = parts.map {
      writer.change(for: $0.findings, fixes: $0.fixes, namesSubject: namesSubject)
    }
    let patch = fixes.isEmpty ? nil : earlier.flatMap { self.patch(fixes, after: $0) }
    let covering =
      earlier?.filter { !Set($0.fix.edits).isDisjoint(with: fixes.flatMap(\.fix.edits)) } ?? []
    let notes = [
      covering.isEmpty
        ? nil
        : "The patch for \(covering.map(\.fix.finding.label).phrase()) \(patch == nil ? "includes this" : "has the rest of this change").",
      checksFix ? checkNote(blamed, fixes) : nil,
    ].compactMap(\.self)
    return PresentedFinding(
      groups: groups, severity: severity, consequences: self.consequences(consequences, of: first),
      title: MarkdownText.fragment(Phrasing.capitalized(first.rule.title)),
      places: places, impact: first.harm.map(prose.full),
      headline: Sentences.first(prose.full(first.message.withoutPreface)),
      mechanism: mechanism(first),
      evidence: evidence(first), changes: changes,
      toVerify: toVerify(first, hasEdits: !changes[0].edits.isEmpty),
      patch: patch, checkNote: notes.isEmpty ? nil : notes.joined(separator: " "),
      questions: parts.filter(\.fixes.isEmpty).flatMap(\.findings).flatMap(\.advice)
        .compactMap { $0.question.map(prose.full) }.uniqued().map(\.self), blamed: blamed)
  }

  /// The lines that fixes change in the spec with the earlier fixes; `nil` if there are none.
  private func patch(_ fixes: [CheckedFix], after earlier: [CheckedFix]) -> String? {
    let checker = report.fixChecker
    guard let before = checker.applyingOwnEdits(of: earlier.map(\.fix)),
      let after = checker.applyingOwnEdits(of: (earlier + fixes).map(\.fix)),
      case let patch = after.compactPatch(since: before), !patch.isEmpty
    else { return nil }
    return patch
  }

  private func consequences(_ findings: [Finding], of root: Finding) -> PresentedFinding
    .Consequences?
  {
    // A finding about the same violation only says it in other words.
    let others = findings.filter { $0.violation == nil || $0.violation?.key != root.violation?.key }
    let stated = others.filter { root.isPresumed || !$0.isPresumed }
    guard !others.isEmpty else { return nil }
    let worst = stated.max { $0.rule.severity < $1.rule.severity }
    let rest = others.filter { $0 !== worst }.map(\.label)
    return .init(
      worst: worst.map { Sentences.first(prose.full($0.message.withoutPreface)) },
      outweighsCause: worst.map {
        $0.rule.severity > root.rule.severity
          || $0.rule.severity == root.rule.severity
            && root.violation?.checks[0].property == .legalTransition
      } == true,
      others: rest.isEmpty ? nil : rest.phrase(), all: others.map(\.label).phrase())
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
    let assumed = defaults.isEmpty ? "" : " The spec omits \(list); this assumes the default."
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
        "The spec omits \(MarkdownText.code(requirement)), but the data suggests it. On that assumption, \(consequence)"
    }
    let source = report.hasSpec ? "The spec mentions" : "The files show"
    return
      "\(source) nothing that \(MarkdownText.fragment(presumption.does)). Without that safeguard, \(consequence)"
  }

  private func toVerify(_ finding: Finding, hasEdits: Bool) -> String? {
    guard report.hasSpec, let presumption = finding.presumption else { return nil }
    let action =
      hasEdits
      ? "Then only the spec needs to change."
      : "Declare it in the spec, for example \(MarkdownText.code(presumption.settledBy))."
    return "\(MarkdownText.fragment(presumption.question)) \(action)"
  }

  private func evidence(_ finding: Finding) -> PresentedFinding.Demonstration? {
    finding.violation.map { violation in
      let sentences = [violation.trace.summary] + violation.assumptions
      return .init(
        summary: ViolationSections.markdown(sentences.joined(separator: " ")),
        assumptions: violation.assumptions.isEmpty
          ? nil : ViolationSections.markdown(violation.assumptions.joined(separator: " ")),
        trace: violation.trace)
    }
  }

  private func checkNote(_ findings: [Finding], _ fixes: [CheckedFix]) -> String? {
    func list(_ names: [String]) -> String {
      Phrasing.subjects(names, limit: 3, style: MarkdownText.code)
    }
    let left = fixes.flatMap(\.remainder).map { message, advice in
      prose.value(.string("\(Sentences.first(message)) \(Sentences.first(advice))"))
    }.uniqued().prefix(2)
    var notes = zip(["This fix leaves a problem.", "It also leaves another."], left).map {
      "\($0) \($1)"
    }
    if fixes.isEmpty, let rejected = report.checkedFix(for: findings[0]),
      let failure = rejected.failure,
      ![.notChecked, .remains].contains(failure)
    {
      if rejected.fix.text.isWritten(as: findings[0].instead) {
        notes.append("There is no patch. \(failure.sentence)")
      } else if case .harms(let phrase) = failure {
        notes.append(
          "There is no patch. The only one that was found would \(ViolationSections.markdown(phrase))."
        )
      }
    }
    let unchecked = findings.filter { report.checkedFix(for: $0)?.failure == .notChecked }
    if !unchecked.isEmpty {
      notes.append(
        "The work limit was reached before a fix was checked for \(list(unchecked.map(\.subject.name))). "
          + "To check it, run \(MarkdownText.code("dsdesign fix --diff \(unchecked[0].rule.id)")).")
    }
    return notes.isEmpty ? nil : notes.joined(separator: " ")
  }
}

extension Report {
  /// Findings as numbered Markdown sections. The first few also draw their traces.
  package func markdown(of findings: [PresentedFinding]) -> String {
    findings.enumerated().map { index, finding in
      let isFirst = index < FindingSummary.limit
      let trace = isFirst ? finding.evidence?.trace : nil
      let diagram = trace.map { SequenceDiagram($0).markdown(diagramStyle) }
      return "### \(index + 1). \(finding.title)\n\n" + finding.markdown(diagram: diagram)
    }.joined(separator: "\n\n")
  }
}
