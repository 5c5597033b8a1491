import Adviser
import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// One database in place of an existing system's stores, if the adviser needs no more for the same
/// requirements.
package struct SimplerDesign: Sendable {
  /// Today's stores, all of which it replaces.
  package let replaced: [String]
  /// Why the current design is oversized, as a clause.
  package let reason: String
  /// How the database is replicated, and when to revisit the design, as Markdown.
  package let replication: String
  package let limit: String
  /// The fingerprints of the findings that replacing the current stores resolves.
  package let closed: Set<String>

  /// The requests per second that one database serves with a hundredfold margin.
  private static let smallLoad = 50.0
  /// The keys that describe today's deployment, and not what the system must do.
  private static let deploymentKeys = [
    "data": ["store", "stores", "written_in", "conflict", "timestamps", "home", "owner"],
    "operations": [
      "settings", "reads_from", "session_by", "isolation", "coordinated_by",
    ],
  ]

  /// Returns `nil` unless the design is far too large for its load, team or budget, and the advice
  /// for its requirements is one database without a conflict.
  package init?(_ analysis: Analysis, tables: () -> Tables?) {
    let graph = analysis.facts.graph
    guard TargetDesign.canBeWritten(for: analysis), !graph.isUnbuilt,
      graph.stores.allSatisfy({ $0.product != nil && $0.value.legacy?.value != true }),
      let load = Self.peakLoad(of: analysis.description),
      let reason = Self.mismatch(in: analysis, load: load),
      let file = Self.requirements(of: analysis, load: load)?.file(named: analysis.facts.file.name),
      let spec = analysis.description.readEdit(file), let tables = tables(),
      let advice = try? Adviser.advise(
        analysis.evaluatingFacts(of: spec, in: file, withEstimates: true).facts, by: tables),
      !advice.decisions.contains(where: \.isConflict)
    else { return nil }
    func text(_ paragraph: Paragraph, of topic: String) -> String? {
      advice.passages(paragraph, of: advice.decisions.filter { $0.topic == topic }).first?.text
    }
    // Files and search indexes keep their own stores.
    let stores = graph.stores.filter {
      ![.blob, .searchIndex].contains($0.role) && !$0.isInProcess
    }
    guard let limit = text(.cost, of: "small-scale"),
      let replication = text(.answer, of: "replication"),
      stores.count > 1 || stores.contains(where: Self.isOversized)
    else { return nil }
    (replaced, self.reason) = (stores.map(\.name), reason)
    (self.replication, self.limit) = (replication, limit)
    // Races and retries need a fix with any store.
    closed = Set(
      analysis.majorFindings.filter { finding in
        finding.subject.kind == .store && stores.contains { $0.name == finding.subject.name }
          && finding.resolution.needs.first?.kind != .test
          || finding.subject.kind == .system && finding.rule.category == "over-engineering"
          || finding.rule.category == "dual-write" && stores.count == graph.stores.count
            && finding.subject.names(of: "external_calls").isEmpty
      }.map(\.fingerprint))
  }

  private static func isOversized(_ store: StoreNode) -> Bool {
    store.record["oversized"]?.isTrue == true
  }

  /// The highest stated rate, in requests per second.
  private static func peakLoad(of spec: SystemDescription) -> Double? {
    spec.system.value.scale?.value.peakRate?.value.perSecond
      ?? spec.operations.compactMap { $0.value.rate?.value.perSecond }.max()
  }

  private static func mismatch(in analysis: Analysis, load: Double) -> String? {
    let (spec, stores) = (analysis.description, analysis.facts.graph.stores)
    let engineers = spec.team?.value.engineers?.value
    let isLarge = stores.count >= 3 || stores.contains(where: isOversized)
    let isOverBudget = analysis.requirements.stated.contains {
      $0.kind == .budget && $0.conclusion.ratio >= 2
    }
    let isUnderstaffed = engineers.map { $0 < stores.count } == true
    guard isOverBudget || isUnderstaffed || isLarge && load <= smallLoad else { return nil }
    let team = engineers.map { "a team of \($0)" } ?? "the system"
    return
      "\(team) runs \(English.count(stores.count, "store")) for a peak of \(rateText(load))\(isOverBudget ? ", far over the budget" : "")"
  }

  /// The spec without its deployment.
  private static func requirements(of analysis: Analysis, load: Double) -> SpecTree? {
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
    // The adviser calls no system small unless every request has a rate. At worst, the peak is all writes.
    let unrated = analysis.facts.graph.operations.filter {
      $0.isRequest && $0.value.rate == nil && tree["operations"].contains($0.name)
    }
    let writers = Double(unrated.count { !$0.writes.isEmpty })
    for operation in unrated {
      let share = operation.writes.isEmpty ? load : load / writers
      tree["operations"][operation.name]["rate"] = .text("\(share)/s")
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
