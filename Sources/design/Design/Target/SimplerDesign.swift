import Adviser
import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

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

  /// Returns `nil` unless the design is far too large for its load, team or budget, and the advice
  /// for its requirements is one database without a conflict.
  package init?(_ analysis: Analysis, advice: () -> SystemAdvice?) {
    let graph = analysis.facts.graph
    guard graph.stores.allSatisfy({ $0.product != nil && $0.value.legacy?.value != true }),
      let load = analysis.description.peakLoad,
      let reason = Self.mismatch(in: analysis, load: load),
      let advice = advice(),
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
}
