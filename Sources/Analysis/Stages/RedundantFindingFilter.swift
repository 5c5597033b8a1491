import Expressions
import Knowledge
import Parallel

/// Removes a general finding if a more specific finding covers the same subject or one of its
/// dependencies. A minor finding never replaces a finding of medium or higher severity.
struct RedundantFindingFilter: Sendable {
  private let components: [String: Record]

  init(_ facts: FactBase) {
    components = Dictionary(
      (facts.all(.store) + facts.all(.service)).map { ($0.name, $0.record) }
    ) { first, _ in first }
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
      let record = finding.subject.record
      let concerned = [record] + records(record["touches"]) + needed(by: record)
      let least = min(finding.rule.severity, .medium)
      return !specific.contains { category in
        concerned.contains {
          reported[category]?[ObjectIdentifier($0)].map { $0 >= least } ?? false
        }
      }
    }
  }

  /// The stores and services that an operation uses, and their transitive dependencies.
  private func needed(by operation: Record) -> [Record] {
    var open =
      ["stores", "service", "calls"].flatMap { names(operation[$0]) }
      + records(operation["publishes"]).flatMap { names($0["to"]) }
      + records(operation["consumes"]).flatMap { names($0["from"]) }
    var seen: Set<String> = []
    var found: [Record] = []
    while let name = open.popLast() {
      guard seen.insert(name).inserted, let record = components[name] else { continue }
      found.append(record)
      open += names(record["depends_on"])
    }
    return found
  }

  private func names(_ value: Value?) -> [String] {
    switch value {
    case .string(let name)?: [name]
    case .record(let part)?: names(part["name"])
    case .list(let parts)?: parts.flatMap(names)
    default: []
    }
  }

  private func records(_ value: Value?) -> [Record] {
    guard case .list(let parts)? = value else { return [] }
    return parts.compactMap { if case .record(let part) = $0 { part } else { nil } }
  }
}
