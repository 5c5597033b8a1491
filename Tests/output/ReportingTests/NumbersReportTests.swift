import JSONDocument
import DataFormats
import Testing

@testable import ReportBuilder

/// Estimates appear where they affect a decision, together with their assumptions.
@Suite struct NumbersReportTests {
  static let system = """
    dsdesign: 1
    system: {name: Example}
    priorities: [correctness, latency]
    topology:
      regions: {us: {zones: [a, b, c]}, eu: {zones: [a]}}
      links: [{between: [us, eu], rtt: 76ms}]
    services: {bank: {external: true, availability: 99.5%}}
    stores:
      db: {product: custom, replicas: [us/a, us/b, us/c], guarantees: {reads: linearizable, writes: linearizable, replication: raft, flush: each-write}}
    data: {x: {store: db}}
    operations:
      put:
        writes: [x]
        from: [us, eu]
        requirements: {consistency: linearizable, latency: {p99: 20ms}}
      pay: {writes: [x], calls: bank, from: [us], requirements: {availability: 99.9%}}
    """

  @Test func `a conflict lists the minimal set of requirements and quantifies each relaxation`()
    throws
  {
    let text = try Sample.markdown(Sample.report(Self.system))
    #expect(
      text.contains(
        "`put` cannot meet both `latency` and `consistency`"))
    #expect(text.contains("the round trips alone take at least 76 ms"))
    #expect(text.contains("Apply the latency target only to clients in us"))
    // Correctness has a higher priority than latency.
    #expect(text.contains("**Recommended:** Raise the latency target to 150 ms"))
  }

  @Test(arguments: [(76, false), (150, true)])
  func `the recommended latency target can be met, unlike the round trip alone`(
    milliseconds: Int, isMet: Bool
  ) throws {
    let report = try Sample.report(
      Self.system.replacing("p99: 20ms", with: "p99: \(milliseconds)ms"))
    let latency = report.result().requirements.value.first { $0.path.last == "latency" }
    #expect(latency?.status.holds == isMet)
  }

  @Test func `an infeasible availability SLO is shown with its calculation`() throws {
    let text = try Sample.markdown(Sample.report(Self.system))
    #expect(text.contains("`pay` cannot be more available than a service that it waits for"))
    #expect(text.contains("Lower the availability target of this operation to less than 99.5%"))
    #expect(text.contains("respond with `pending`"))
  }

  @Test func `each failure has a column, and estimates list their assumptions`() throws {
    let report = try Sample.report(Self.system)
    let text = try ReviewTests.variables(report) + Sample.markdown(report)
    #expect(text.contains("| region `us` (survival not required) |"))
    #expect(text.contains("down in `eu`"))

    #expect(text.contains("`zone-availability` 99.9%"))
    #expect(text.contains("`us–eu` 76 ms (stated)"))
  }

  @Test func `a failure names the stores if they lose different things`() throws {
    let text = try ReviewTests.document(
      Sample.report(
        """
        dsdesign: 1
        system: {name: Example}
        topology:
          regions: {us: {zones: [a, b]}, eu: {zones: [a]}}
          links: [{between: [us, eu], rtt: 76ms}]
        stores:
          log: {product: custom, replicas: [us/a], guarantees: {reads: linearizable, writes: linearizable, replication: none, flush: each-write}}
          db: {product: custom, replicas: [us/a, us/b, eu/a], failover: {mode: automatic}, guarantees: {reads: linearizable, writes: linearizable, replication: async, flush: each-write}}
          kept: {product: custom, replicas: [us/a, us/b, eu/a], guarantees: {reads: linearizable, writes: linearizable, replication: sync, flush: each-write}}
        data: {x: {store: log}, y: {store: db}, z: {store: kept}}
        operations: {put: {writes: [x, y], from: [us]}, keep: {writes: [z], from: [us]}}
        """))
    #expect(
      text.contains(
        "`log`, if the failure is permanent and no backup exists elsewhere |\n|  | `keep`: unknown | The latest writes to `db`"
      ))

  }

  @Test func `the JSON has the conflict with its values and the heat map cells`() throws {
    let text = JSONReport(try Sample.report(Self.system).result()).text()
    let (document, _) = JSONReader.read(.init(name: "report.json", text: text))
    let root = try #require(document)
    guard case .array(let conflicts)? = root["conflicts"],
      case .array(let ways)? = root["numbers"]?["ways"]
    else {
      Issue.record("no conflicts, or no ways")
      return
    }
    #expect(conflicts.count == 2)
    guard case .array(let relaxations)? = conflicts[0]["relaxations"] else { return }
    #expect(
      relaxations.contains {
        $0["gives"] == .array([.string("latency")]) && $0["value"] == .double(76)
      })
    guard case .array(let losses)? = ways[0]["losses"] else { return }
    #expect(losses.contains { $0["name"] == .string("us") && $0["outcome"] == .string("refuses") })
  }
}
