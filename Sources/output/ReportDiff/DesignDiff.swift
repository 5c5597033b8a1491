import JSONDocument
import Knowledge
import ReportModel

/// The differences between two designs in guarantees, findings and estimates.
package struct DesignDiff {
  package var oldName: String
  package var newName: String
  /// The designs side by side, or `nil` if one of them is known only from its saved report.
  package var comparison: ReportedComparison?
  /// Markdown messages that explain why no design could be produced for one or both specs.
  package var obstacles: [String] = []
  /// Whether the new design is a generated proposal, whose line numbers do not match the user's
  /// file.
  package var isNewProposed = false
  /// The operations that only have a new name, under which they are compared.
  package var renamed: [(old: String, new: String)] = []
  /// Whether the specs are known to differ in nothing but requirements and names.
  package var isSystemUnchanged = false
  let relaxed: [RelaxedRequirement]
  let systemName: String
  let added: [RecordedOperation]
  let removed: [RecordedOperation]
  let guarantees: [GuaranteeChange]
  package let findings: Difference<RecordedFinding>
  let numbers: [NumberChange]
  let budgets: [BudgetChange]
  private let labels: [LabelChange]
  /// The fingerprints of new or more severe findings that weaken a guarantee, such as data loss,
  /// split brain or a requirement that is no longer met.
  let weakening: Set<String>
  /// Whether a new finding reports a missing guarantee that only the new design requires.
  let hasUnmetNewRequirement: Bool
  /// The fingerprints of new findings that replace an equally or more severe finding with the same
  /// subject and category.
  private let remainders: Set<String>

  /// Compares two reports. `categories` identifies the findings that concern guarantees.
  ///
  /// - Parameter suppressed: The fingerprints of findings that the new design has but does not
  ///   report. These findings do not count as resolved.
  package init(
    from old: RecordedReport, to new: RecordedReport, categories: [FindingCategory] = [],
    suppressed: Set<String> = []
  ) {
    oldName = old.fileName
    newName = new.fileName
    systemName = new.systemName
    let results = (old: old.results, new: new.results)
    relaxed = RelaxedRequirement.all(from: results.old, to: results.new)
    findings = Difference(
      from: (old.findings.filter { !suppressed.contains($0.fingerprint) }, results.old),
      to: (new.findings, results.new))
    let before = Self.operations(old)
    let after = Self.operations(new)
    let oldByName = Dictionary(
      before.map { ($0.name, $0) }, uniquingKeysWith: { first, _ in first })
    let newNames = Set(after.map(\.name))
    added = after.filter { oldByName[$0.name] == nil }
    removed = before.filter { !newNames.contains($0.name) }
    let pairs = after.compactMap { operation in
      oldByName[operation.name].map { (old: $0, new: operation) }
    }
    var grouped = Grouping<GuaranteeChange>()
    for pair in pairs {
      for var change in GuaranteeComparison(old: pair.old, new: pair.new).changes {
        change.operations = []
        grouped.add(change, pair.new.name, \.operations)
      }
    }
    guarantees =
      findings.results.filter { !$0.new.isEstimate }.map {
        GuaranteeChange(from: $0.old, to: $0.new)
      } + grouped.items
      + StoreChanges.changes(
        old.document["stores"]?.items ?? [], new.document["stores"]?.items ?? [])

    labels = LabelChange.changes(
      old.document["labels"]?.items ?? [], new.document["labels"]?.items ?? [])
    let limits = Dictionary(
      categories.compactMap { category in category.guarantee.map { (category.id, $0) } },
      uniquingKeysWith: { first, _ in first })
    let moreSevere = findings.changed.filter { $0.new.severity > $0.old.severity }.map(\.new)
    let missing = (findings.new + moreSevere).filter { finding in
      !finding.isPresumed && limits[finding.category].map { finding.severity >= $0 } ?? false
    }
    // Track the operations that are new or have new requirements, because failing to meet a new
    // requirement does not count as losing a guarantee.
    let withNewRequirements = Set(
      added.map(\.name) + pairs.filter { $0.new.needsMore(than: $0.old) }.map(\.new.name))
    let (resolved, arrived) = (Self.worst(findings.cleared), Self.worst(findings.new))
    let replacing = findings.new.filter { finding in
      let kind = [finding.subject, finding.category]
      guard let before = resolved[kind], let after = arrived[kind] else { return false }
      return !finding.isPresumed && before >= after
    }
    let remainders = Set(replacing.map(\.fingerprint)).union(
      Self.explanations(in: results.new, ofUnmetIn: results.old, relaxed: Set(relaxed.map(\.path))))
    let fresh = missing.filter { !remainders.contains($0.fingerprint) }
    self.remainders = remainders
    weakening = Set(fresh.filter { !withNewRequirements.contains($0.subject) }.map(\.fingerprint))
    hasUnmetNewRequirement = fresh.contains { withNewRequirements.contains($0.subject) }
    budgets = BudgetChange.changes(old.document, new.document)
    numbers = NumberComparison.changes(
      pairs, old.document["numbers"] ?? .null, new.document["numbers"] ?? .null)
  }

  /// Finds the requirements that are unmet in both reports, for the same reason or although they were
  /// relaxed, and returns the fingerprints of the findings that explain them in `new`.
  private static func explanations(
    in new: [ComparedResult], ofUnmetIn old: [ComparedResult], relaxed: Set<String>
  ) -> [String] {
    func key(_ result: ComparedResult) -> [String] {
      [result.path, relaxed.contains(result.path) ? "" : result.reason]
    }
    let known = Set(old.filter { $0.status == .notMet }.map(key))
    return new.filter { $0.status == .notMet && known.contains(key($0)) }.compactMap(\.finding)
  }

  /// Returns the highest severity among confirmed findings, keyed by subject and category.
  private static func worst(_ findings: [RecordedFinding]) -> [[String]: Severity] {
    let stated = findings.filter { !$0.isPresumed }
    return Dictionary(
      stated.map { ([$0.subject, $0.category], $0.severity) }, uniquingKeysWith: max)
  }

  private static func operations(_ report: RecordedReport) -> [RecordedOperation] {
    let routes = report.document["numbers"]?["ways"]?.items ?? []
    var results: [String: [String: String]] = [:]
    // The worst result comes first, so it is assigned last.
    for requirement in (report.document["requirements"]?.items ?? []).reversed() {
      guard let key = requirement["path"]?.text?.split(separator: ".").last else { continue }
      for subject in requirement["subjects"]?.texts ?? [] {
        results[subject, default: [:]][String(key)] = requirement["result"]?.text
      }
    }
    return (report.document["operations"]?.items ?? []).map {
      RecordedOperation($0, routes: routes, results: results[$0["name"]?.text ?? ""] ?? [:])
    }
  }

  /// Whether any operation has a weaker guarantee than before, as shown by a direct comparison or
  /// by a finding.
  ///
  /// If the old and new consistency models are incomparable, the change counts only if the
  /// operation loses a model that it requires. Removing an operation does not count.
  package var isWeaker: Bool {
    !weakening.isEmpty || guarantees.contains { $0.direction == .weaker }
  }

  /// Returns the changed `stage`, `role`, `class` or requirement that may explain why a finding is no longer
  /// reported. Such a finding does not count as resolved.
  func changedLabel(behind finding: RecordedFinding) -> String? {
    labels.last { $0.affects(finding) }?.fact ?? (isSystemUnchanged ? relaxed.first?.path : nil)
  }

  /// Returns whether a new finding is left over from a partial fix of an earlier finding.
  func isRemainder(_ finding: RecordedFinding) -> Bool { remainders.contains(finding.fingerprint) }

  package var isEmpty: Bool { listsNothing && comparison?.isChanged != true }

  /// Whether there are no changes to list. The side-by-side `comparison` may still show
  /// differences.
  var listsNothing: Bool {
    added.isEmpty && removed.isEmpty && renamed.isEmpty && relaxed.isEmpty && guarantees.isEmpty
      && findings.hasSameFindings && numbers.isEmpty && budgets.isEmpty
  }
}
