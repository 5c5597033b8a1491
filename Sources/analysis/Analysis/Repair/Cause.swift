import Knowledge
import SystemModel
import Verification

/// One problem: a finding, and the other findings that follow from it.
package struct Cause: Sendable {
  /// The finding whose subject must change.
  package let root: Finding
  /// The findings that disappear with the root's fix, most important first.
  package private(set) var consequences: [Finding] = []
  /// The findings whose rules declare the same cause as the root's rule, and less serious findings
  /// with the same category and subject as the root. They may need a fix of their own.
  package private(set) var related: [Finding] = []

  /// The highest severity among the root and its consequences. Presumed consequences count only if
  /// the root is also presumed.
  package var severity: Severity {
    ([root] + consequences).filter { root.isPresumed || !$0.isPresumed }.map(\.rule.severity).max()
      ?? root.rule.severity
  }

  /// Assigns each finding to one cause. Causes are in the order of their most important finding.
  ///
  /// - Parameters:
  ///   - findings: The open findings, most important first.
  ///   - conflict: The finding whose conflict of requirements explains a finding.
  ///   - fix: The fix of a finding that has passed its check, if there is one.
  package static func all(
    of findings: [Finding], conflict: (Finding) -> Finding?, fix: (Finding) -> CheckedFix?
  ) -> [Cause] {
    let index = Index(findings)
    let fixes = findings.map { $0.violation?.isConsequence == true ? nil : fix($0) }
    let explained = Dictionary(grouping: findings.indices) { conflict(findings[$0])?.fingerprint }
    let repaired = findings.indices.map { position in
      // Fixing another finding never resolves a requirement conflict.
      index.repaired(with: position, fixes: fixes).filter { findings[$0].choice == nil }
        .union(explained[findings[position].fingerprint] ?? [])
    }
    // A finding is a symptom if another finding's fix removes it, but not vice versa. Symptoms rank
    // lower as candidates for the root.
    let symptoms = Set(
      findings.indices.flatMap { root in repaired[root].filter { !repaired[$0].contains(root) } }
        + findings.flatMap(index.users))
    func rank(_ position: Int) -> (Int, Int, Int, Int) {
      let finding = findings[position]
      let severity = Severity.allCases.firstIndex(of: finding.rule.severity) ?? 0
      return (finding.isPresumed ? 1 : 0, symptoms.contains(position) ? 1 : 0, -severity, position)
    }
    var assigned: Set<Int> = []
    var causes: [(first: Int, cause: Cause)] = []
    for root in findings.indices.sorted(by: { rank($0) < rank($1) })
    where assigned.insert(root).inserted {
      let consequences = repaired[root].sorted().filter { assigned.insert($0).inserted }
      let related = index.related(to: root).filter {
        findings[$0].choice == nil && conflict(findings[$0]) == nil && assigned.insert($0).inserted
      }
      let cause = Cause(
        root: findings[root], consequences: consequences.map { findings[$0] },
        related: related.map { findings[$0] })
      causes.append(((consequences + related).reduce(root, min), cause))
    }
    return causes.sorted { $0.first < $1.first }.map(\.cause)
  }
}

/// Finds the findings that may share a cause without comparing all pairs.
private struct Index {
  private let findings: [Finding]
  private let byFingerprint: [String: [Int]]
  private let byViolation: [Int?: [Int]]
  private let bySubject: [String: [Int]]
  private let byLayout: [[SpecEdit]?: [Int]]
  /// The findings whose rules declare a cause, keyed by the path of each data item, service or
  /// in-memory queue in the finding's `partsWorkedOn`.
  private var byPart: [String: [Int]] = [:]

  init(_ findings: [Finding]) {
    self.findings = findings
    byFingerprint = Dictionary(grouping: findings.indices) { findings[$0].fingerprint }
    byViolation = Dictionary(grouping: findings.indices) { findings[$0].violation?.cause }
    bySubject = Dictionary(grouping: findings.indices) { findings[$0].subject.path }
    byLayout = Dictionary(grouping: findings.indices) { findings[$0].layoutEdits }
    for (position, finding) in findings.enumerated() where !finding.rule.causes.isEmpty {
      for part in finding.partsWorkedOn { byPart[part, default: []].append(position) }
    }
  }

  /// The findings whose model checker violation has the same cause as the violation of `root`.
  private func violations(with root: Finding) -> [Int] {
    root.violation.flatMap { byViolation[$0.cause] } ?? []
  }

  /// If `root` is about a store, the findings about operations that lose messages in that store or
  /// need the same change to its replica layout. No operation can compensate for either defect, so
  /// the store must change first.
  func users(of root: Finding) -> [Int] {
    guard root.subject.kind == .store else { return [] }
    return byPart[root.subject.path, default: []].filter { root.hasCause(of: findings[$0]) }
      + sharingLayout(with: root).filter { findings[$0].subject.kind != .store }
  }

  private func sharingLayout(with root: Finding) -> [Int] {
    root.layoutEdits.flatMap { byLayout[$0] } ?? []
  }

  /// The other findings that the fix of a finding removes.
  func repaired(with position: Int, fixes: [CheckedFix?]) -> Set<Int> {
    let (root, checked) = (findings[position], fixes[position])
    let closed = (checked?.resolved ?? []).flatMap { byFingerprint[$0] ?? [] }.filter { other in
      guard let fix = checked?.fix else { return false }
      // Require the same cause, because a multi-step fix can also contain another cause's fix.
      if fix.isFromModelChecker, let violation = findings[other].violation {
        return violation.cause == root.violation?.cause
      }
      // A fix that deletes a component supersedes the other fix, which would still refer to it.
      if fix.edits.contains(where: { $0.value == nil && $0.keys.count == 2 }) { return true }
      return fixes[other].map { Set($0.fix.edits).isStrictSubset(of: fix.edits) } != true
    }
    let searched =
      root.violation?.isConsequence == false
      ? violations(with: root).filter {
        findings[$0].rule.isSearched && findings[$0].violation?.isConsequence == true
      } : []
    // Without a checked fix, assume that the advice for a store also fixes its users' findings.
    let lost = checked == nil ? users(of: root) + sharingLayout(with: root) : []
    return Set(
      (closed + searched + lost).filter { $0 != position && root.canExplain(findings[$0]) })
  }

  func related(to position: Int) -> [Int] {
    let root = findings[position]
    let paths = [root.subject.path] + (root.rule.causes.isEmpty ? [] : root.partsWorkedOn)
    let near =
      violations(with: root) + paths.flatMap { bySubject[$0] ?? [] }
      + (paths.first.flatMap { byPart[$0] } ?? [])
    return near.sorted().filter {
      findings[$0].rule.severity <= root.rule.severity && root.canExplain(findings[$0])
        && (root.hasCause(of: findings[$0]) || root.hasHarm(of: findings[$0]))
    }
  }
}

extension Finding {
  /// A finding that only presumes a safeguard to be missing can explain only other such findings.
  fileprivate func canExplain(_ other: Finding) -> Bool { !isPresumed || other.isPresumed }

  /// Whether `other` has the same category and subject. Serious findings and counterexamples are
  /// excluded, because each gets its own step.
  fileprivate func hasHarm(of other: Finding) -> Bool {
    other.rule.category == rule.category && other.rule.severity < .high && other.violation == nil
      && subject.isSame(as: other.subject)
  }
}
