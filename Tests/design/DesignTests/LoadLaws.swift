import Analysis
import Testing

@testable import Design

/// More load or a longer outage never makes a design look better.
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

  @Test(arguments: cases)
  func `a higher rate or a longer outage improves no result of the same design`(
    item: Int, need: Int
  ) throws {
    let text = try #require(proposal(spec(item, need, rate: 90)).written).text
    let series = [
      ["rate: 90/s", "rate: 4000/s", "rate: 12000/s", "rate: 40000/s", "rate: 4000000/s"],
      ["rate: 100/s", "rate: 50000/s", "rate: 5000000/s"],
      ["outage: 10s", "outage: 50s", "outage: 1h", "outage: 9d"],
    ]
    var worsened = false
    for values in series {
      try #require(text.contains(values[0]))
      let results = try values.map {
        try analyze(text.replacing(values[0], with: $0)).needs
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
