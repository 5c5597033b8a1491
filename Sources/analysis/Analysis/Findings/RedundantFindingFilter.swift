import SystemGraph
import Expressions
import Knowledge
import Parallel

/// Removes a general finding if a more specific finding covers the same subject or one of its
/// dependencies. A minor finding never replaces a finding of medium or higher severity.
struct RedundantFindingFilter: Sendable {
  private let graph: Graph
  /// The categories of findings about fault tolerance.
  private let outages: Set<String>
  private let categories: [FindingCategory]

  init(_ facts: FactBase, knowledge: KnowledgeBase) {
    (graph, categories) = (facts.graph, knowledge.categories)
    outages = Set(knowledge.categories.filter { $0.threatens.contains(.survive) }.map(\.id))
  }

  func removed(
    from found: [(rule: Int, finding: Finding)]
  ) -> [(rule: Int, finding: Finding)] {
    guard found.contains(where: { !$0.finding.rule.unlessFound.isEmpty }) else { return found }
    return removed(from: found, given: found.filter(\.finding.rule.unlessFound.isEmpty)) {
      $0.rule.unlessFound
    }
  }

  /// Removes a finding about an inferred requirement if one of `others` already reports a threat to
  /// that requirement.
  func removed(fromInferred inferred: FindingFilter.Found, given others: FindingFilter.Found)
    -> FindingFilter.Found
  {
    guard !inferred.isEmpty else { return [] }
    return removed(from: inferred, given: others) { finding in
      let kind = finding.presumption?.inferred?.kind
      return [finding.rule.category] + finding.rule.unlessFound
        + categories.filter { $0.threatens.contains { $0 == kind } }.map(\.id)
    }
  }

  /// Removes the findings that one of `others` makes redundant. `covering` returns the categories
  /// whose findings can replace a given finding.
  private func removed(
    from found: FindingFilter.Found, given others: FindingFilter.Found,
    covering: @Sendable (Finding) -> [String]
  ) -> FindingFilter.Found {
    // Record the highest severity for each category and subject.
    var reported: [String: [ObjectIdentifier: Severity]] = [:]
    for (_, finding) in others {
      reported[finding.rule.category, default: [:]].merge(
        [ObjectIdentifier(finding.subject.record): finding.rule.severity], uniquingKeysWith: max)
    }
    return Chunks.filter(found) { [reported] _, finding in
      let specific = covering(finding)
      guard !specific.isEmpty else { return true }
      let least = min(finding.rule.severity, .medium)
      func isCovered(_ record: Record) -> Bool {
        specific.contains { reported[$0]?[ObjectIdentifier(record)].map { $0 >= least } ?? false }
      }
      let subject = finding.subject
      if isCovered(subject.record) { return false }
      guard subject.kind == .operation, let operation = graph.operation(subject.name) else {
        return true
      }
      // An outage finding is redundant only if other findings cover every component that causes the
      // outage.
      let stopping =
        outages.contains(finding.rule.category)
        ? subject.record.list("stopping_components").map(ValueText.plain) : []
      let causes: [ComponentNode] = stopping.compactMap { graph.store($0) ?? graph.service($0) }
      guard causes.isEmpty else {
        return !causes.allSatisfy { ([$0] + $0.neededBy).map(\.record).contains(where: isCovered) }
      }
      return !operation.neededParts.contains { !($0 is OperationNode) && isCovered($0.record) }
    }
  }
}
