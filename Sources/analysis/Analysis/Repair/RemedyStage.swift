import Knowledge
import Parallel

/// Searches for the smallest settings change that resolves a finding. If there is no such change,
/// searches the catalog for products that resolve the finding.
struct RemedyStage {
  let knowledge: KnowledgeBase
  let facts: FactBase
  private let variants: DesignVariants
  private let regressionRules: RegressionRules
  private let targets: RemedyTargets
  /// The unrecognized settings, keyed by store name. A store's entry includes the settings of the
  /// operations that use the store.
  private let ignored: [String: [String]]
  /// The maximum number of setting changes to try. A large system has too many findings to search
  /// for a fix for each.
  private static let budget = 4000
  /// Cached results of the searches that finished within the budget, with the cost of each.
  private var completed: [Key: (remedy: Remedy?, cost: Int)] = [:]

  private struct Key: Hashable {
    let rule: String
    let severity: Severity
    let subject: ObjectIdentifier

    init(_ finding: Finding) {
      (rule, severity) = (finding.rule.id, finding.rule.severity)
      subject = ObjectIdentifier(finding.subject.record)
    }
  }

  /// A search of one store's settings for a fix for one finding.
  ///
  /// The type is `Sendable` because all attempts on a store, which share its design variants, run
  /// on a single thread.
  private final class Attempt: @unchecked Sendable {
    let target: SettingSearch.RemedyTarget
    let search: SettingSearch
    /// Whether the finding involves no other store, so that the attempt also tries other products.
    private let isOnly: Bool
    /// The result and cost of an earlier run, if it finished within its budget.
    private(set) var completed: (outcome: SettingSearch.Outcome, cost: Int)?

    init(_ search: SettingSearch, on target: SettingSearch.RemedyTarget, isOnly: Bool) {
      self.isOnly = isOnly
      self.search = search
      self.target = target
    }

    /// Runs the search, or reuses an earlier result if the cost of that result fits within the
    /// given budget.
    func run(budget: inout Int) -> SettingSearch.Outcome {
      if let completed, completed.cost < budget {
        budget -= completed.cost
        return completed.outcome
      }
      let before = budget
      var outcome = search.smallest(on: target, budget: &budget)
      if isOnly, outcome.remedy == nil, !outcome.isClearable {
        outcome.remedy = search.replacement(of: target, budget: &budget)
      }
      if budget > 0 { completed = (outcome, before - budget) }
      return outcome
    }
  }

  init(
    knowledge: KnowledgeBase, facts: FactBase,
    operations analyses: [OperationAnalysis], regressionRules: RegressionRules
  ) {
    self.knowledge = knowledge
    self.facts = facts
    self.regressionRules = regressionRules
    variants = DesignVariants(knowledge: knowledge, facts: facts, operations: analyses)
    targets = RemedyTargets(facts.graph)
    ignored = SettingCheck.ignoredSettings(in: facts.graph)
  }

  /// Returns all findings, with a fix attached wherever one was found. Searches are cached across
  /// calls, which does not affect the result.
  mutating func withRemedies(_ findings: [Finding], options: AnalysisOptions) -> [Finding] {
    let (leading, others) = worthTrying(findings, options: options)
    let selected = leading + others
    guard !selected.isEmpty else { return findings }
    var byStore: [String: DesignVariants] = [:]
    func attempts(for finding: Finding) -> [Attempt] {
      let all = targets.of(finding.subject)
      return all.map { target in
        let variants = byStore[target.store.name] ?? DesignVariants(like: variants)
        byStore[target.store.name] = variants
        let search = SettingSearch(
          finding: finding, facts: facts, variants: variants, knowledge: knowledge,
          regressionRules: regressionRules)
        return Attempt(search, on: target, isOnly: all.count == 1)
      }
    }
    let pending = selected.map {
      completed[Key(findings[$0])] == nil ? attempts(for: findings[$0]) : nil
    }
    // Search in parallel only for the top-priority findings, as the budget may not reach the rest.
    Self.runAhead(pending.prefix(leading.count).compactMap(\.self))
    var findings = findings
    var budget = Self.budget
    for (index, pending) in zip(selected, pending) {
      let key = Key(findings[index])
      let remedy: Remedy?
      if let known = completed[key], known.cost < budget {
        budget -= known.cost
        remedy = known.remedy
      } else {
        let before = budget
        remedy = self.remedy(from: pending ?? attempts(for: findings[index]), &budget)
        if budget > 0 { completed[key] = (remedy, before - budget) }
      }
      findings[index] = findings[index].with(remedy).presumed(ignoring: ignored)
    }
    return findings
  }

  /// Precomputes search results in parallel, grouped by store. It tries each finding's first store,
  /// then the next store for the findings that still have no fix, and so on.
  ///
  /// This is only an optimization and has a separate budget. The main budget is spent afterward, in
  /// the order of the findings.
  private static func runAhead(_ attempts: [[Attempt]]) {
    var open = attempts.map { $0[...] }.filter { !$0.isEmpty }
    var budget = Self.budget
    while !open.isEmpty {
      let stores = Dictionary(grouping: open.map { $0[$0.startIndex] }, by: \.target.store.name)
        .sorted { ($1.value.count, $0.key) < ($0.value.count, $1.key) }.map(\.value)
      let share = budget / stores.count
      guard share > 0 else { return }
      budget -= Chunks.map(stores, count: stores.count, smallest: 2) { stores in
        var left = share
        for attempt in stores.joined() where left > 0 { _ = attempt.run(budget: &left) }
        return share - left
      }.reduce(0, +)
      open = open.filter { attempts in
        guard attempts.count > 1, let completed = attempts.first?.completed else { return false }
        return completed.outcome.remedy == nil
      }.map { $0.dropFirst() }
    }
  }

  /// Returns the indices of the findings for which to search for a fix, most important first. For
  /// each rule that settings can affect, `leading` has the first few unaccepted findings and any
  /// that an unrecognized setting might invalidate. `others` has one finding per remaining store.
  private func worthTrying(_ findings: [Finding], options: AnalysisOptions) -> (
    leading: [Int], others: [Int]
  ) {
    let coversAllStores =
      options.remediesPerRule > 0 && facts.file.bytes.count <= Analyzer.largeSpec
    var count: [String: Int] = [:]
    var covered: Set<[String]> = []
    var (leading, others): ([Int], [Int]) = ([], [])
    for (index, finding) in findings.enumerated() where !finding.isAccepted && !finding.isPresumed {
      count[finding.rule.id, default: 0] += 1
      let stores =
        coversAllStores || !ignored.isEmpty ? targets.of(finding.subject).map(\.store.name) : []
      let isNew = coversAllStores && covered.insert([finding.rule.id] + stores).inserted
      if count[finding.rule.id]! <= options.remediesPerRule
        || stores.contains(where: { ignored[$0] != nil })
        || options.subjectsToFix.contains(finding.subject.name)
      {
        leading.append(index)
      } else if isNew {
        others.append(index)
      }
    }
    func isSettable(_ index: Int) -> Bool { SettingSearch.readsSettable(findings[index].rule) }
    return (leading.filter(isSettable), others.filter(isSettable))
  }

  /// Returns the first fix that the attempts find, or `nil` if nothing resolves the finding or the
  /// search budget is exhausted.
  private func remedy(from attempts: [Attempt], _ budget: inout Int) -> Remedy? {
    var isClearable = false
    for attempt in attempts {
      let outcome = attempt.run(budget: &budget)
      if let remedy = outcome.remedy { return remedy }
      if outcome.isClearable { isClearable = true }
    }
    guard attempts.count > 1, !isClearable else { return nil }
    return attempts[0].search.replacement(of: attempts[0].target, budget: &budget)
  }
}
