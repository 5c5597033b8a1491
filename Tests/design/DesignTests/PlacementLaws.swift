import Analysis
import Foundation
import GeneratedSpecs
import SystemGraph
import TestScale
import Testing
import YAMLDocument

@testable import Design

/// The laws of placement hold for the designs of generated specs with several regions, and the
/// analysis notices when an edit breaks one.
struct PlacementLaws {
  static let seeds = 0..<scaled(24, quick: 3)
  private static let designs = seeds.map { seed in
    SharedFixture { try Proposal(RegionalGenerator(seed: seed).spec) }
  }

  private func rules(_ spec: YAMLValue?) throws -> [String] {
    try analyze(YAMLText.flow(try #require(spec))).findings.map(\.rule.id)
  }

  private func stores(of item: String, in spec: YAMLValue) -> [String] {
    (spec["data", item]?["stores"] ?? spec["data", item]?["store"])?.words ?? []
  }

  private func regions(of store: YAMLValue?) -> Set<String> {
    let places = (store?["replicas"]?.items ?? []).compactMap { ($0["place"] ?? $0).text }
    return Set(places.map { String($0.prefix { $0 != "/" }) })
  }

  /// An existing system with a cache in each process and one database for each of some regions.
  private func deployed(in count: Int, seed: Int) -> String {
    let names = (0..<count).map { "r\($0)" }
    let topology = names.enumerated().map {
      "\($1): {zones: [a, b], location: {lat: 0, lon: \(($0 * (20 + seed)) % 180)}}"
    }
    let zones = names.flatMap { ["\($0)/a", "\($0)/b"] }.joined(separator: ", ")
    let all = "[\(names.joined(separator: ", "))]"
    return """
      dsdesign: 1
      system: {name: Deployed}
      topology: {regions: {\(topology.joined(separator: ", "))}}
      services: {app: {runs_in: [\(zones)]}}
      stores:
        db: {product: postgresql, per: region, replicas: [\(zones)]}
        memory: {product: in-process, role: cache, cache: {ttl: 10s, hit_ratio: 100%}}
      data:
        rows: {store: db, written_in: \(all), home: per-item}
        flags: {store: memory}
      operations:
        put: {service: app, writes: [rows], from: \(all), rate: \(1200 * (seed + 1))/s}
        look: {service: app, reads: [flags], from: \(all), rate: 10/s}
      """
  }

  @Test(arguments: seeds) func `every copy of resident data stays in its home region`(seed: Int)
    throws
  {
    let (design, homes) = (try Self.designs[seed].get(), RegionalGenerator(seed: seed).regions)
    let holders = ["records", "digests"].flatMap { stores(of: $0, in: design.spec) }
    let brokers = design.target.analysis.facts.graph.stores.filter { $0.role == .broker }
    try #require(holders.count >= 2)
    for name in Set(holders + brokers.map(\.name)) {
      let store = try #require(design.spec["stores", name])
      guard store["product"] != "in-process" else { continue }
      #expect(store["per"] == "region" && regions(of: store) == Set(homes), "\(design.text)")
      #expect(
        [[], Set(homes)].contains(Set(store["backups", "at"]?.words ?? [])), "\(design.text)")
    }
    #expect(!(try rules(design.spec).contains("copy-outside-residency")))
    let shared = try design.spec.setting(["stores", holders[0], "per"], to: "absent")
    #expect(try rules(shared).contains("copy-outside-residency"), "\(design.text)")
  }

  @Test(arguments: seeds) func `an invariant that spans regions has one authority`(seed: Int) throws
  {
    let design = try Self.designs[seed].get()
    let store = try #require(design.target.analysis.facts.graph.item("handles")?.home)
    #expect(store.value.per == nil && !store.provided.has(.multiWriter), "\(design.text)")
    let split = try design.spec.setting(
      ["data", "handles", "store"], to: .text(stores(of: "records", in: design.spec)[0]))
    #expect(!(try rules(design.spec).contains("each-place-decides-alone")))
    #expect(try rules(split).contains("each-place-decides-alone"), "\(design.text)")
  }

  @Test(arguments: seeds) func `a quorum orders the claims of three or more regions`(seed: Int)
    throws
  {
    guard RegionalGenerator(seed: seed).regions.count >= 3 else { return }
    let design = try Self.designs[seed].get()
    let store = try #require(design.target.analysis.facts.graph.item("handles")?.home)
    // The quorum can be that of a consensus group or of a leaderless store.
    #expect(
      Access(store).write.quorum.least > store.nodes.largestGroup(by: \.region), "\(design.text)")
    #expect(
      !design.target.analysis.findings.contains { $0.rule.id == "invariant" }, "\(design.text)")
  }

  @Test(arguments: seeds) func `copies that are written apart meet by a named path`(seed: Int)
    throws
  {
    let design = try Self.designs[seed].get()
    let store = try #require(design.target.analysis.facts.graph.item("tallies")?.home)
    #expect(design.spec["data", "tallies"]?["conflict"] != nil, "\(design.text)")
    #expect(!(try rules(design.spec).contains("copies-never-meet")))
    guard store.value.per != nil else { return #expect(store.allRegions.count > 1) }
    let apart = try design.spec.setting(["operations", "exchange-tallies"], to: "absent")
    #expect(try rules(apart).contains("copies-never-meet"), "\(design.text)")
  }

  @Test(arguments: seeds) func `few events need no broker`(seed: Int) throws {
    let design = try Self.designs[seed].get()
    let graph = design.target.analysis.facts.graph
    // Consumers can poll an outbox only in a store with transactions.
    guard try #require(graph.item("records")?.home).provided.has(.transactions) else { return }
    #expect(!graph.stores.contains { $0.role == .broker }, "\(design.text)")
  }

  @Test(arguments: seeds) func `deployments share the load`(seed: Int) throws {
    func load(in count: Int) throws -> Double {
      try #require(analyze(deployed(in: count, seed: seed)).facts.graph.store("db")?.loadFactor)
        .factor
    }
    let count = 2 + seed % 3
    #expect(abs(try load(in: 1) / load(in: count) - Double(count)) < 0.01)
  }

  @Test(arguments: seeds) func `a regional store and process memory are local everywhere`(seed: Int)
    throws
  {
    let (alone, spread) = (
      try analyze(deployed(in: 1, seed: seed)), try analyze(deployed(in: 2 + seed % 3, seed: seed))
    )
    for (near, far) in zip(alone.numbers.operations, spread.numbers.operations) {
      let times = try [near, far].map { try #require($0.latency).milliseconds(atQuantile: 0.5) }
      #expect(times[1] < times[0] + 2)
      #expect(!far.cutOff.isEmpty && far.cutOff.allSatisfy { $0.outcome.state != .refuses })
    }
  }

  @Test(arguments: seeds) func `more load never costs less on the same design`(seed: Int) throws {
    let design = try Self.designs[seed].get()
    var previous = 0.0
    for factor in [1, 2, 3, 5, 9, 30, 200] {
      let text = design.text.replacing(/(rate|size): (\d+)/) {
        "\($0.1): \(Int($0.2)! * factor)"
      }
      let cost = Score(try analyze(text)).cost.total
      #expect(cost >= previous, "at \(factor) times the load of\n\(design.text)")
      previous = cost
    }
    #expect(previous > design.target.score.cost.total)
  }
}
