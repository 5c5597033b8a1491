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

  init(_ facts: FactBase, knowledge: KnowledgeBase) {
    graph = facts.graph
    outages = Set(knowledge.categories.filter { $0.threatens.contains(.survive) }.map(\.id))
  }

  func removed(
    from found: [(rule: Int, finding: Finding)]
  ) -> [(rule: Int, finding: Finding)] {
    guard found.contains(where: { !$0.finding.rule.unlessFound.isEmpty }) else { return found }
    // Record the highest severity for each category and subject.
    var reported: [String: [ObjectIdentifier: Severity]] = [:]
    for (_, finding) in found where finding.rule.unlessFound.isEmpty {
      reported[finding.rule.category, default: [:]].merge(
        [ObjectIdentifier(finding.subject.record): finding.rule.severity], uniquingKeysWith: max)
    }
    return Chunks.filter(found) { [reported] _, finding in
      let specific = finding.rule.unlessFound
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
      // A finding about one component does not explain an outage that another one causes.
      let stopping =
        outages.contains(finding.rule.category)
        ? subject.record.list("stopping_components").map(ValueText.plain) : []
      let causes: [ComponentNode] = stopping.compactMap { graph.store($0) ?? graph.service($0) }
      guard causes.isEmpty else {
        return !causes.allSatisfy { ([$0] + $0.neededBy).map(\.record).contains(where: isCovered) }
      }
      let callees = reach(from: operation) { $0.awaitedHandlers.map(\.operation) }
      return !([operation] + callees).flatMap(parts).map(\.record).contains(where: isCovered)
    }
  }

  /// The data, stores and services that an operation uses, and their transitive dependencies.
  private func parts(of operation: OperationNode) -> [SystemGraph.Node] {
    let data = operation.reads + operation.writes
    var used: [ComponentNode] = data.flatMap(\.stores)
    used += operation.publishes.compactMap(\.store) as [ComponentNode]
    used += operation.dependencies.map(\.node)
    if let service = operation.service { used.append(service) }
    let needed = used + used.flatMap(\.transitiveDependencies)
    return data as [SystemGraph.Node] + needed
  }
}
