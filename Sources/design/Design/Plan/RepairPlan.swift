import Analysis
import Diagnostics
import Knowledge
import Parallel
import SystemModel

/// The steps that repair a spec, their patches, and the analysis of the spec with exactly those patches.
package struct RepairPlan: Sendable {
  package struct Step: Sendable {
    /// The findings that this step fixes directly, followed by those that appear only after its
    /// patches are applied.
    package internal(set) var findings: [Finding]
    /// The findings that are expected to disappear once `findings` are fixed.
    let consequences: [Finding]
    /// The fingerprints of the findings that its patches uncover.
    package internal(set) var uncovered: Set<String> = []
    package internal(set) var patches: [Patch] = []

    package init(_ findings: [Finding], consequences: [Finding] = []) {
      (self.findings, self.consequences) = (findings, consequences)
    }
  }

  package struct Patch: Sendable {
    package let checked: CheckedFix
    /// The search round that found the patch. It applies on top of the patches of earlier rounds.
    let round: Int

    /// Whether only the user may choose it, as with an option of a conflict or a suggested value.
    package internal(set) var isChoice = false

    package var fix: SpecFix { checked.fix }
  }

  package let source: Analysis
  package internal(set) var steps: [Step]
  /// The analysis of the spec with all patches.
  package private(set) var result: Analysis
  /// The analysis without the patches that depend on how the user resolves a conflict.
  package private(set) var unconditional: Analysis
  /// The last fix that was rejected for each finding, by its fingerprint.
  package internal(set) var rejected: [String: CheckedFix] = [:]
  /// The open findings of `result`, by fingerprint.
  private var remaining: [String: Finding]
  private let scopes: FixScopes?
  /// The spec after each sequence of steps. Every edit parses the whole spec again, so the rounds
  /// of a search and the report share these results.
  private let editedSpecs = Memo<[[SpecEdit]], SpecEditor?>()

  init(_ steps: [Step], checker: FixChecker) {
    self.steps = steps
    (source, result, unconditional) = (checker.analysis, checker.analysis, checker.analysis)
    remaining = Self.openFindings(of: source)
    scopes = checker.canCheck(minimumAnalyses: 0) ? checker.scopes.value : nil
  }

  package var patches: [Patch] { steps.flatMap(\.patches) }

  /// The findings of a step that are still reported after the plan, with the advice for the patched spec.
  package func open(in index: Int) -> [Finding] {
    func open(_ findings: [Finding]) -> [Finding] {
      findings.compactMap { old in
        remaining[old.fingerprint].flatMap {
          $0.rule.severity >= min(old.rule.severity, .medium) ? $0 : nil
        }
      }
    }
    // A consequence waits for the advice on its cause, but not for a patch that has left it open.
    let own = open(steps[index].findings)
    let isCauseOpen = own.first?.fingerprint == steps[index].findings[0].fingerprint
    return isCauseOpen
      ? own : own + open(steps[index].consequences).filter { $0.rule.severity >= .medium }
  }

  /// Whether the spec with the whole plan no longer has the finding.
  package func closes(_ finding: Finding) -> Bool { remaining[finding.fingerprint] == nil }

  /// Whether the finding has a fix that the search could not check within its work limit.
  package func hasUncheckedFix(_ finding: Finding) -> Bool {
    rejected[finding.fingerprint]?.failure == .notChecked && finding.choice == nil
  }

  /// Maps the fingerprint of each finding, in the original or the patched spec, to its step's
  /// index.
  package func stepIndices() -> [String: Int] {
    Dictionary(
      steps.enumerated().flatMap { index, step in
        (step.findings + step.consequences).map { ($0.fingerprint, index) }
      },
      uniquingKeysWith: min)
  }

  /// The steps whose patches close or uncover a finding, or else touch its subject.
  package func steps(affecting finding: Finding) -> [Int] {
    func steps(where matches: (Patch) -> Bool) -> [Int] {
      self.steps.indices.filter {
        self.steps[$0].patches.contains(where: matches)
      }
    }
    let tests: [(Patch) -> Bool] = [
      {
        $0.checked.resolved.contains(finding.fingerprint)
          || $0.checked.uncovered.contains { $0.name == finding.shortName }
      },
      {
        $0.fix.edits.contains { $0.keys.prefix(2).joined(separator: ".") == finding.subject.path }
      },
      { patch in scopes.map { !$0.of(patch.fix).isDisjoint(with: $0.of(finding.subject)) } ?? false
      },
      { _ in true },
    ]
    return tests.lazy.map { steps(where: $0) }.first { !$0.isEmpty } ?? []
  }

  /// The other steps whose patches this step's patches depend on.
  package func prerequisites(of index: Int) -> [Int] {
    let own = steps[index].patches
    let edits = Set(own.flatMap(\.fix.prerequisites))
    // A patch depends on the patches of earlier rounds that change an entry it edits or refers to.
    let late = own.prefix(1).filter { $0.fix.finding.rule.severity >= .medium }
    let names = Set(
      late.flatMap(\.fix.edits).flatMap { [$0.keys.dropFirst().first, $0.value] }.compactMap(\.self)
    )
    return steps.indices.filter { other in
      other != index
        && steps[other].patches.contains { patch in
          !edits.isDisjoint(with: patch.fix.edits)
            || late.contains { $0.round > patch.round } && !patch.isChoice
              && patch.fix.edits.contains { !names.isDisjoint(with: $0.keys.dropFirst().prefix(1)) }
        }
    }
  }

  /// The step that moves each store to another product, by the store's name.
  package var replacements: [String: Int] {
    let pairs = steps.indices.flatMap { index in
      let advised = open(in: index).prefix(1).flatMap(\.resolution.needs).compactMap(
        \.record.first?.edit)
      return (steps[index].patches.flatMap(\.fix.edits) + advised).map(\.keys).filter {
        $0.count == 3 && $0[0] == "stores" && $0[2] == "product"
      }.map { ($0[1], index) }
    }
    return Dictionary(pairs, uniquingKeysWith: min)
  }

  /// The spec before the first step and after each one; `nil` if an edit cannot be made in that order.
  package func editors(withChoices: Bool = true) -> [SpecEditor]? {
    var editors = [SpecEditor(source.facts.file)]
    var made: Set<SpecEdit> = []
    var applied: [[SpecEdit]] = []
    for step in steps {
      let fixes = step.patches.filter { withChoices || !$0.isChoice }.map(\.fix)
      let edits = fixes.flatMap(\.edits).filter { made.insert($0).inserted }
      applied.append(edits)
      let previous = editors[editors.count - 1]
      guard let next = editedSpecs.value(for: applied, { previous.applying(edits) })
      else { return nil }
      editors.append(next)
    }
    return editors
  }

  /// Analyzes the patched spec, and gives each new finding to the step that uncovers it.
  ///
  /// - Returns: `nil` if the patches do not give a valid spec.
  func analyzed() -> RepairPlan? {
    guard let (spec, file) = editors()?.last?.read(editing: source.description) else { return nil }
    var plan = self
    plan.result = result.evaluating(spec, in: file)
    if !patches.contains(where: \.isChoice) { plan.unconditional = plan.result }
    plan.remaining = Self.openFindings(of: plan.result)
    let listed = stepIndices()
    let known = Set(listed.keys).union(source.majorFindings.map(\.fingerprint))
    for finding in plan.result.majorFindings where !known.contains(finding.fingerprint) {
      // If a new finding explains a requirement that was already unmet, add it to the step that
      // addresses that requirement.
      let explained = plan.result.requirements.all.filter {
        $0.finding?.fingerprint == finding.fingerprint
      }
      let earlier = explained.flatMap { new in
        source.requirements[path: new.subject.path].filter { $0.kind == new.kind }
      }.compactMap(\.finding)
      let sameLayout = finding.layoutEdits.flatMap { edits in
        steps.lazy.flatMap(\.findings).first { $0.layoutEdits == edits }
      }
      let related = (source.conflict(explaining: finding) ?? sameLayout ?? earlier.first).flatMap {
        listed[$0.fingerprint]
      }
      guard let index = related ?? steps(affecting: finding).first else { continue }
      plan.steps[index].findings.append(finding)
      plan.steps[index].uncovered.insert(finding.fingerprint)
    }
    return plan
  }

  private static func openFindings(of analysis: Analysis) -> [String: Finding] {
    Dictionary(analysis.findings.filter { !$0.isAccepted }.map { ($0.fingerprint, $0) }) {
      first, _ in first
    }
  }
}

extension Analysis {
  /// The open findings of medium or higher severity.
  var majorFindings: [Finding] { findings.filter { !$0.isAccepted && $0.rule.severity >= .medium } }
}
