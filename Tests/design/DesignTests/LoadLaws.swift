import Analysis
import Foundation
import SystemGraph
import SystemModel
import Testing

@testable import Design

/// A design follows its load, and more load or a longer outage never makes it look better.
struct LoadLaws {
  private static let items = [
    ("class: order, key: buyer-id", "writes: [item]"),
    ("key: device-id, data_loss: 1m, items: 1000000", "writes: [item]"),
    ("type: log, key: page-id", "writes: [item]"),
    ("type: counter, items: 10", "writes: {item: {update: increment}}"),
    ("invariants: [non-negative], hottest_key: 30%", "writes: {item: {update: decrement}}"),
    ("invariants: [unique], key: name", "writes: {item: {update: insert}}"),
    (
      "class: money, invariants: [sum-preserved], items: 1000000000",
      "reads: [item], writes: [item]"
    ),
    ("invariants: [sequential-id]", "writes: [item]"),
  ]
  private static let needs = ["survive: zone", "on_partition: continue, staleness: 1m"]
  private static let cases = items.indices.flatMap { item in needs.indices.map { (item, $0) } }

  private func spec(_ item: Int, _ need: Int, rate: Int) -> String {
    """
    dsdesign: 1
    system: Load
    requirements: {latency: {p99: 2s}, availability: 99%}
    topology:
      regions: {eu: {zones: [a, b, c]}, us: {zones: [a, b, c]}}
      links: [{between: [eu, us], rtt: 70ms, outage: 10s}]
    data: {item: {\(Self.items[item].0)}}
    operations:
      put: {from: [eu], rate: \(rate)/s, \(Self.items[item].1)}
      get: {from: [eu, us], rate: 100/s, reads: [item], requirements: {\(Self.needs[need])}}
    """
  }

  /// The writes per second that a store is planned for, from the table in the manual.
  private func figure(of store: StoreNode) -> Double? {
    let shards = Double(store.value.shards?.value ?? 1)
    let deployments = store.value.per == nil ? 1 : Double(store.allRegions.count)
    let each: [StoreKind: Double] = [
      .sql: shards == 1 ? 10_000 : 5000, .keyValue: 10_000, .cache: 50_000, .queue: 10_000,
      .columnStore: 200_000,
    ]
    return store.kind.flatMap { each[$0] }.map { $0 * shards * deployments }
  }

  @Test(arguments: Self.items.indices)
  func `the design changes or a result fails before a store exceeds its figure`(item: Int) throws {
    var grown = false
    for rate in [200, 2000, 20_000, 200_000, 2_000_000, 200_000_000, 2_000_000_000] {
      let design = try #require(Designer.target(of: analyze(spec(item, 0, rate: rate))))
      let put = try #require(design.analysis.facts.graph.operation("put"))
      let commits = Double(rate) / Double(put.value.batch?.value.size?.value ?? 1)
      let store = try #require((put.writtenStores + put.publishes.compactMap(\.store)).first)
      let isWithin = try commits <= #require(figure(of: store))
      let latency = try #require(design.needs["requirements.latency"])
      #expect(isWithin || !latency.holds, "\(rate)/s on \(store.name)")
      grown = grown || store.value.shards != nil || !latency.holds
    }
    #expect(grown)
  }

  @Test(arguments: cases)
  func `a higher rate or a longer outage improves no result of the same design`(
    item: Int, need: Int
  ) throws {
    let design = try #require(Designer.target(of: analyze(spec(item, need, rate: 4000))))
    let text = String(decoding: design.files[0].bytes, as: UTF8.self)
    let series = [
      ["rate: 4000/s", "rate: 12000/s", "rate: 40000/s", "rate: 4000000/s"],
      ["rate: 100/s", "rate: 50000/s", "rate: 5000000/s"],
      ["outage: 10s", "outage: 50s", "outage: 1h", "outage: 9d"],
    ]
    var worsened = false
    for values in series {
      try #require(text.contains(values[0]))
      let results = try values.map {
        TargetDesign(analysis: try analyze(text.replacing(values[0], with: $0))).needs
      }
      for (before, after) in zip(results, results.dropFirst()) {
        for (path, result) in before {
          let later = try #require(after[path], "\(path)")
          #expect(later.status >= result.status, "\(path): \(result.reason), then \(later.reason)")
          worsened = worsened || later.status > result.status
        }
      }
    }
    #expect(worsened)
  }
}
