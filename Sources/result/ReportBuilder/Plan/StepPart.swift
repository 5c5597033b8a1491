import Analysis
import Design
import Knowledge
import SystemGraph
import SystemModel

/// One instruction within a step, with the findings that it resolves and the fixes that implement
/// it.
struct StepPart: Sendable {
  var findings: [Finding]
  var fixes: [CheckedFix]
  /// Whether the findings appear only after the spec is patched.
  var isFollowUp = false

  /// The maximum number of instructions without a patch, per step and rule.
  private static let adviceLimit = 3

  /// Returns the parts of a step: its patches, and advice for the findings that they do not fix.
  static func all(of index: Int, in plan: RepairPlan, prose: Prose) -> [StepPart] {
    let step = plan.steps[index]
    let positions = Dictionary(zip(step.findings.map(\.fingerprint), 0...), uniquingKeysWith: min)
    let all =
      step.patches.map { StepPart(findings: [$0.fix.finding], fixes: [$0.checked]) }
      + FixSelection.parts(of: plan.open(in: index)) { _ in nil }.map {
        StepPart(findings: $0.findings, fixes: [])
      }
    // The instruction of a conflict is its first option, even if only its consequences remain open.
    let lacksOption =
      step.findings[0].choice != nil && !all.isEmpty
      && all.allSatisfy { $0.fixes.isEmpty && $0.findings[0].choice == nil }
    let ordered = (lacksOption ? [StepPart(findings: [step.findings[0]], fixes: [])] + all : all)
      .map { (part: $0, position: positions[$0.findings[0].fingerprint] ?? .max) }
      .sorted { $0.position < $1.position }
    return merged(ordered.map(\.part), prose: prose).enumerated().map { position, part in
      StepPart(
        findings: part.findings, fixes: part.fixes,
        isFollowUp: position > 0 && step.uncovered.contains(part.findings[0].fingerprint))
    }
  }

  /// Merges parts that describe the same change.
  private static func merged(_ all: [StepPart], prose: Prose) -> [StepPart] {
    var parts: [StepPart] = []
    var patterns: [[String]: Int] = [:]
    for part in all {
      let first = part.findings[0]
      // Skip advice for a minor finding about a missed availability target, because that finding
      // results from the step's other findings.
      if part.fixes.isEmpty, !parts.isEmpty, first.rule.severity < .medium,
        first.rule.category == "availability-infeasible"
      {
        continue
      }
      let pattern = part.pattern(prose)
      if let index = pattern.flatMap({ patterns[$0] }) ?? parts.firstIndex(where: part.readsLike) {
        parts[index].findings += part.findings
        parts[index].fixes += part.fixes
      } else if !part.fixes.isEmpty
        || parts.count(where: { $0.findings[0].rule.id == first.rule.id }) < adviceLimit
      {
        if let pattern { patterns[pattern] = parts.count }
        parts.append(part)
      }
    }
    return parts
  }

  private var text: BoundText { fixes.first?.fix.text ?? findings[0].instead }

  /// A key that is equal for fixes that make the same change in different operations or stores.
  private func pattern(_ prose: Prose) -> [String]? {
    guard let fix = fixes.first?.fix else { return nil }
    let editsOwnOperation = fix.edits.allSatisfy {
      $0.keys[0] == "services" || $0.keys.starts(with: ["operations", fix.finding.subject.name])
    }
    let editsOneStore = fix.edits == fix.finding.layoutEdits && fix.finding.advice.count == 1
    guard fix.isFromModelChecker ? editsOwnOperation : editsOneStore else { return nil }
    return [DistinctTexts.shape(of: prose.full(fix.text))]
      + unique(fix.edits.map { "\($0.key): \($0.value ?? "")" })
  }

  /// Whether the part has per-component remedies but no patch. Such parts are merged into one.
  private var isByComponent: Bool { fixes.isEmpty && !findings[0].advice.isEmpty }

  private func readsLike(_ other: StepPart) -> Bool {
    isByComponent && other.isByComponent
      || fixes.isEmpty == other.fixes.isEmpty && text.isWritten(as: other.text)
  }
}
