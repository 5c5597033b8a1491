import Analysis
import DSDesignKit
import JSONDocument
import Parallel
import SystemGraph
import TestScale
import Testing

/// Knowing less never gives a better result.
struct OmissionLaw {
  /// The keys that declare a hazard, so that a system without them does not have it.
  private static let hazards: Set = [
    // The work that an operation does, and the components that it needs
    "operations.*.reads", "operations.*.writes", "operations.*.calls", "operations.*.publishes",
    "operations.*.consumes", "operations.*.steps", "operations.*.polls", "operations.*.service",
    "failure_detection.*.watches", "failure_detection.*.on_suspect",
    "coordination.*.protects", "coordination.*.purpose", "data.*.class",
    // Delays
    "operations.*.every", "operations.*.polls.older_than", "operations.*.retries.backoff",
    // Failures that are ignored or compensated, and the state tests that refute `idempotent`
    "operations.*.optional", "operations.*.on_timeout", "operations.*.writes.*.from",
    "operations.*.writes.*.to", "operations.*.consumes.*.ack",
    // Clocks that disagree
    "topology.clocks", "topology.clocks.max_offset", "topology.clocks.sync",
  ]

  /// The keys that declare a hazard only where a rule reports it: a guard and a product that lacks it, and
  /// the replicas of a store that accepts writes in several regions.
  private static let hazardsByRule = [
    "guard-not-offered": ["guard", "product"], "multi-leader-loses-unsent-writes": ["replicas"],
    "last-writer-drops-members": ["replicas"],
  ]

  /// The keys whose omission selects a default that the manual documents.
  private static let defaults: Set = [
    "operations.*.update", "operations.*.writes.*.update", "operations.*.reads_from",
    "operations.*.retries", "operations.*.retries.max_elapsed", "services.*.external",
    "stores.*.failover", "stores.*.failover.mode", "stores.*.settings", "operations.*.from",
  ]

  private static var specs: [String] {
    let covered = Hazard.allCases.flatMap(SafeguardCoverageLaw.Case.all).enumerated()
      .filter { $0.offset.isMultiple(of: runsFullTests ? 1 : 13) }.map(\.element.spec)
    return (0..<scaled(200, quick: 15)).map(SpecGenerator.spec) + covered
      + SafeguardScopeTests.specs
  }

  @Test func `deleting a key that describes the system turns no result into met`() throws {
    let failures = Chunks.map(Self.specs, smallest: 1) { $0.flatMap(Self.improvements) }
      .flatMap(\.self)
    for (key, cases) in Dictionary(grouping: failures, by: \.key).sorted(by: { $0.key < $1.key }) {
      Issue.record("\(key) improves \(cases.count) results, such as \(cases[0].text)")
    }
  }

  private static func improvements(of text: String) -> [(key: String, text: String)] {
    // In production, a spec without stores is checked too, and gets no advice instead.
    let text = text.replacing("system: {", with: "system: {stage: production, ")
    guard let sample = try? Sample(text) else { return [("an invalid spec", text)] }
    let open = results(of: sample).filter { !$0.value.holds }
    guard !open.isEmpty else { return [] }
    let shown = Set(
      sample.result.analysis.findings.flatMap { finding in
        (hazardsByRule[finding.rule.id] ?? []).flatMap { key in
          let name = finding.subject.name
          let users = sample.spec[at: "operations"].entries.map(\.key).filter {
            sample.components(of: $0).contains(name)
          }
          return sample.components(of: name).union(users).map { [$0, key] }
        }
      })
    return paths(in: sample.spec).flatMap { path -> [(key: String, text: String)] in
      let key = pattern(of: path)
      // A spec that is no longer valid has no result.
      guard !hazards.contains(key), !defaults.contains(key),
        !shown.contains([path[1], path[path.count - 1]]),
        let reduced = try? sample.edited({ $0 = removing(path[...], from: $0) })
      else { return [] }
      return results(of: reduced).compactMap { name, after in
        guard let before = open[name], after.status <= .metIf else { return nil }
        return (
          "\(key), for \(name.prefix { $0 != " " }),",
          "\(name) without \(path): \(before.reason) → \(after.reason)\n\(text)"
        )
      }
    }
  }

  /// The result of each stated requirement and subject, and of each key that has one.
  private static func results(of sample: Sample) -> [String: Conclusion] {
    let analysis = sample.result.analysis
    let stated = analysis.requirements.all.filter(\.isStated).map {
      ("\($0.kind.rawValue) of \($0.subject.name)", $0.conclusion)
    }
    let keys = analysis.keyResults.map { ($0.path.joined(separator: "."), $0.conclusion) }
    return Dictionary(stated + keys) { $0.isBetter(than: $1) ? $1 : $0 }
  }

  /// The path of every key, apart from the requirements and the names of entries.
  private static func paths(in value: JSONValue, below path: [String] = []) -> [[String]] {
    if case .array(let items) = value {
      return items.enumerated().flatMap { paths(in: $1, below: path + ["\($0)"]) }
    }
    return value.entries.filter { !["requirements", "invariants"].contains($0.key) }.flatMap {
      key, child in
      let own = path + [key]
      return (own.count > 2 || own == ["topology", key] ? [own] : []) + paths(in: child, below: own)
    }.filter { !pattern(of: $0).hasSuffix("*") }
  }

  /// The path with `*` for each name. A key means the same in a step as in its operation.
  private static func pattern(of path: [String]) -> String {
    let named: Set = [
      "services", "stores", "data", "operations", "coordination", "failure_detection", "regions",
      "links", "steps", "reads", "writes", "publishes", "consumes", "invokes", "settings", "states",
    ]
    return path.indices.map { $0 > 0 && named.contains(path[$0 - 1]) ? "*" : path[$0] }
      .joined(separator: ".").replacing("steps.*.", with: "")
  }

  private static func removing(_ path: ArraySlice<String>, from value: JSONValue) -> JSONValue {
    guard let key = path.first else { return .null }
    if case .array(var items) = value, let index = Int(key) {
      items[index] = removing(path.dropFirst(), from: items[index])
      return .array(items)
    }
    var value = value
    value[at: key] = removing(path.dropFirst(), from: value[at: key])
    return value
  }
}
