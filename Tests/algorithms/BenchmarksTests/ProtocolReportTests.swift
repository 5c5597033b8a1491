import JSONDocument
import Testing

@testable import Benchmarks

@Suite struct ProtocolReportTests {
  /// A small plan, to keep the tests fast.
  private static func report(
    _ kinds: [ProtocolKind], sizes: [Int] = [3], seed: UInt64 = 1
  ) -> ProtocolReport {
    var plan = ProtocolBenchmarks.Plan.threeZones
    (plan.sizes, plan.losses, plan.seed) = (sizes, 1, seed)
    plan.clientsPerPlace = [1, 4]
    return ProtocolReport(plan: plan, results: ProtocolBenchmarks(plan).run(kinds))
  }

  @Test func `in a partition Raft serves only the majority side and multi-leader serves both`()
    throws
  {
    let report = Self.report([.raft, .multiLeader])
    let raft = try #require(report.results[0].sizes.first)
    let shares = try #require(raft.partition).places.map { $0.during ?? -1 }
    #expect(shares[0] < 0.2 && shares[1] > 0.8 && shares[2] > 0.8, "\(shares)")
    #expect(ProtocolReport.tables(of: report.results[0]).count == 2)
    #expect(raft.partition?.places.allSatisfy { $0.after == 1 } == true)
    #expect(raft.partition?.violations.allSatisfy { $0.count == 0 } == true)
    let gap = try #require(raft.leaderLoss?.medianGap)
    #expect((500_000_000...5_000_000_000).contains(gap))

    let copies = try #require(report.results[1].sizes.first)
    #expect(copies.partition?.places.allSatisfy { $0.during == 1 } == true)
    #expect(copies.partition?.violations.contains { $0.count > 0 } == true)
    let rates = [raft, copies].compactMap { $0.saturation?.perSecond }
    #expect(rates.count == 2 && rates[0] < rates[1] && rates[0] > 100, "\(rates)")
  }

  @Test(arguments: ProtocolKind.allCases)
  func `a short run has each protocol at the smallest size of a full run`(kind: ProtocolKind) {
    var plan = ProtocolBenchmarks.Plan.threeZones
    #expect(
      ProtocolBenchmarks(plan).sizes(of: kind) == (kind.isByzantine ? [] : [3]) + [4, 5, 7, 9])
    plan.runsEverySize = false
    #expect(
      ProtocolBenchmarks(plan).sizes(of: kind) == [kind.isByzantine || kind.family == .lock ? 4 : 3]
    )
  }

  @Test func `results are reported one by one, in the order of the protocols`() {
    var plan = ProtocolBenchmarks.Plan.threeZones
    (plan.sizes, plan.losses) = ([3, 4], 1)
    var reported: [ProtocolResult] = []
    let results = ProtocolBenchmarks(plan).run([.swim, .heartbeat]) { reported.append($0) }
    #expect(reported == results && results.map(\.kind) == [.swim, .heartbeat])
    #expect(results.allSatisfy { $0.sizes.map(\.nodes) == [3, 4] })
  }

  @Test func `a failure detector has a single table`() throws {
    let report = Self.report([.heartbeat])
    #expect(ProtocolReport.tables(of: report.results[0]).count == 1)
    let detection = try #require(report.results[0].sizes[0].detection)
    let noticed = try #require(detection.times.quantile(0.5))
    #expect((2_000_000_000...5_000_000_000).contains(noticed))
    #expect(detection.falseSuspicions == 0 && detection.unnoticed == 0)
  }

  @Test func `the same seed gives the same results, and a comparison lists each difference`() {
    let first = ProtocolJSON.value(Self.report([.heartbeat]))
    let again = ProtocolJSON.value(Self.report([.heartbeat]))
    #expect(first == again)
    let same = ProtocolJSON.differences(now: first, before: again)
    #expect(same.count == 1 && same[0].hasPrefix("All "))

    let text = JSONWriter.text(first).replacing("\"unnoticed\":0", with: "\"unnoticed\":2")
    let (changed, _) = JSONReader.read(.init(name: "old", text: text))
    let differences = ProtocolJSON.differences(now: first, before: changed ?? .null)
    #expect(
      differences.dropFirst() == [
        "heartbeat, sizes, 3 nodes, detection, unnoticed: changed from 2 to 0."
      ])
  }

  @Test func `a different seed is reported before the differences`() {
    let now = ProtocolJSON.value(Self.report([.heartbeat]))
    let before = ProtocolJSON.value(Self.report([.heartbeat], seed: 2))
    #expect(
      ProtocolJSON.differences(now: now, before: before).first
        == "Warning: the baseline has a different seed.")
  }

  @Test(arguments: [(7.9, 8.0), (99.4, 99), (101, 100), (1_248, 1_200), (98_765, 99_000)])
  func `rates are rounded to two significant digits`(rate: Double, expected: Double) {
    #expect(ProtocolReport.roundedToTwo(rate) == expected)
  }

  @Test func `the partition isolates a zone, or a region if there are several`() {
    var site = ProtocolDeployment.zones(3, nodes: 3)
    #expect(ProtocolBenchmarks.cut(of: site)?.name == "region/a")
    site.places[2].region = "far"
    #expect(ProtocolBenchmarks.cut(of: site)?.name == "region")
    #expect(ProtocolBenchmarks.cut(of: .zones(1, nodes: 3)) == nil)
  }
}
