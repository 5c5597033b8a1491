import Analysis
import Budgets
import Diagnostics
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// A much smaller design that meets the requirements of an existing system.
package struct SimplerDesign: Sendable {
  package let design: TargetDesign
  /// Today's stores, all of which it replaces.
  package let replaced: [String]
  /// The monthly price of today's design, in dollars.
  package let currentPrice: Double
  /// Why the current design is oversized, as a clause.
  package let reason: String
  /// The fingerprints of the findings that replacing the current stores resolves.
  package let closed: Set<String>

  /// The requests per second that one database serves with a hundredfold margin.
  private static let smallLoad = 50.0
  /// A design counts as much simpler if it has fewer components and costs at most this fraction of
  /// the current design's price.
  private static let share = 0.5
  /// The keys that describe today's deployment, and not what the system must do.
  private static let deploymentKeys = [
    "data": ["store", "stores", "written_in", "conflict", "timestamps", "home"],
    "operations": ["settings", "reads_from", "session_by", "isolation", "coordinated_by"],
  ]

  /// Returns `nil` unless the design is far too large for its load, team or budget, and a smaller
  /// design meets the requirements.
  package init?(_ analysis: Analysis) {
    let graph = analysis.facts.graph
    guard Designer.hasTarget(analysis), !graph.isUnbuilt,
      graph.stores.allSatisfy({ $0.product != nil && $0.value.legacy?.value != true })
    else { return nil }
    let cost = CostEstimate(analysis.facts, analysis.knowledge, tables: [])
    guard let reason = Self.mismatch(in: analysis, costing: cost),
      let file = Self.requirements(of: analysis)?.file(named: analysis.facts.file.name),
      let unbuilt = analysis.evaluating(file),
      let design = Designer.target(of: unbuilt).map(Designer.deployment), design.isProposal,
      design.obstacles.isEmpty, design.noProductReason == nil, design.resolutions.isEmpty,
      design.score.flaws.allSatisfy(\.isFinding), Verdict(design.analysis).undecidedChecks == 0
    else { return nil }
    // Tolerate findings on operations that are already flawed, which need a fix in either design.
    let flawed = Set(
      analysis.majorFindings.filter { $0.subject.kind == .operation }.map(\.subject.name))
    let unmet = design.analysis.requirements.stated.filter { !$0.conclusion.holds }
    guard
      design.openFindings.allSatisfy({
        $0.rule.severity < .high || $0.isPresumed || flawed.contains($0.subject.name)
      }),
      unmet.allSatisfy({ $0.status != .notMet || flawed.contains($0.owner ?? "") })
    else { return nil }
    let holding = Set(analysis.requirements.stated.filter(\.conclusion.holds).map(\.path))
    guard design.score.cost.total <= cost.total * Self.share, design.score.cost.parts < cost.parts,
      !unmet.contains(where: { holding.contains($0.path) })
    else { return nil }
    (self.design, self.reason, currentPrice, replaced) = (
      design, reason, cost.total, graph.stores.map(\.name)
    )
    // Do not count findings about races and retries as resolved by the simpler design, because they
    // need a fix with any store.
    let kept = Set(design.analysis.findings.map(\.fingerprint))
    let isMerged = design.stores.count == 1
    closed = Set(
      analysis.majorFindings.filter {
        [.store, .system].contains($0.subject.kind) && $0.resolution.needs.first?.kind != .test
          || isMerged && $0.rule.category == "dual-write"
            && $0.subject.names(of: "external_calls").isEmpty
      }.map(\.fingerprint)
    ).subtracting(kept)
  }

  private static func mismatch(in analysis: Analysis, costing cost: CostEstimate) -> String? {
    let (spec, stores) = (analysis.description, analysis.facts.graph.stores)
    // Without a stated load, the designer would size for zero load.
    guard
      let load = spec.system.value.scale?.value.peakRate?.value.perSecond
        ?? spec.operations.compactMap({ $0.value.rate?.value.perSecond }).max()
    else { return nil }
    let engineers = spec.team?.value.engineers?.value
    let isLarge = stores.count >= 3 || stores.contains { $0.record["oversized"]?.isTrue == true }
    let isOverBudget =
      spec.constraints?.value.budget.map { $0.value.dollars <= cost.total * share } == true
    let isUnderstaffed = engineers.map { $0 < max(cost.engineers, stores.count) } == true
    guard isOverBudget || isUnderstaffed || isLarge && load <= smallLoad else { return nil }
    let team = engineers.map { "a team of \($0)" } ?? "the system"
    return
      "\(team) runs \(English.count(stores.count, "store")) for a peak of \(rateText(load))\(isOverBudget ? ", far over the budget" : "")"
  }

  /// The spec without its deployment.
  private static func requirements(of analysis: Analysis) -> SpecTree? {
    guard var tree = SpecTree(analysis.facts.file) else { return nil }
    let stores = Set(tree["stores"].names)
    tree.rest["system", "stage"] = "greenfield"
    for key in ["coordination", "failure_detection", "automation", "accepted_risks"] {
      tree.rest[key] = nil
    }
    for section in ["stores", "changes"] { tree[section] = tree[section].filter { _ in false } }
    for service in analysis.facts.graph.services where !service.isExternal {
      tree["services"][service.name] = .map([])
    }
    for (section, keys) in deploymentKeys {
      for name in tree[section].names {
        for key in keys { tree[section][name][key] = nil }
      }
    }
    for name in tree["operations"].names {
      tree["operations"][name] = removing(stores, from: tree["operations"][name])
    }
    return tree
  }

  /// Removes the brokers, caches and locks that an operation names.
  private static func removing(_ stores: Set<String>, from value: YAMLValue) -> YAMLValue {
    switch value {
    case .text: return value
    case .list(let items): return .list(items.map { removing(stores, from: $0) })
    case .map(let entries):
      let kept = entries.filter { entry in
        let names = ([entry.value] + entry.value.items).compactMap(\.text)
        return !["via", "holds"].contains(entry.key)
          && (["service", "calls", "data", "do"].contains(entry.key)
            || stores.isDisjoint(with: names))
      }
      return .map(kept.map { .init($0.key, removing(stores, from: $0.value)) })
    }
  }
}
