import Testing

@testable import Analysis

/// Store access protocols and their latency.
@Suite struct AccessTests {
  @Test(arguments: [("spanner", "lease-read"), ("etcd", "leader-quorum-read")])
  func `a leader confirms its leadership with a quorum unless it holds a lease`(
    _ product: String, _ way: String
  )
    throws
  {
    let analysis = try analyze(
      """
      topology: {regions: {r: {zones: [a, b, c]}}}
      stores: {db: {product: \(product), replicas: [r/a, r/b, r/c]}}
      data: {x: {store: db}}
      operations: {get: {reads: [x], from: [r]}}
      """, with: ProjectKnowledge.base)
    let options = analysis.numbers.details.routes[0].options
    #expect(options.filter(\.isInUse).map(\.id) == [way])
  }

  private static func fourPlaces(_ replication: String) -> String {
    """
    topology:
      regions: {a: {}, b: {}, c: {}, d: {}}
      links:
        - {between: [a, b], rtt: 10ms, jitter: 0ms}
        - {between: [a, c], rtt: 10ms, jitter: 0ms}
        - {between: [a, d], rtt: 10ms, jitter: 0ms}
        - {between: [b, c], rtt: 10ms, jitter: 0ms}
        - {between: [b, d], rtt: 10ms, jitter: 0ms}
        - {between: [c, d], rtt: 10ms, jitter: 0ms}
    stores: {ledger: {product: custom, replicas: [a, b, c, d], guarantees: {reads: sequential, writes: linearizable, replication: \(replication)}}}
    data: {x: {store: ledger}}
    operations: {put: {writes: [x], from: [a]}}
    """
  }

  @Test func `Byzantine agreement takes three message delays and offers no single-node protocol`()
    throws
  {
    let liars = try analyze(Self.fourPlaces("bft"), with: minimalKnowledge([:])).numbers
    #expect(liars.operations[0].latency?.floorMilliseconds == 15)
    #expect(liars.details.routes[0].options.map(\.id) == ["leader-quorum-write"])
    let crashing = try analyze(Self.fourPlaces("raft"), with: minimalKnowledge([:])).numbers
    #expect(crashing.operations[0].latency?.floorMilliseconds == 10)
    #expect(crashing.details.routes[0].options.contains { $0.id == "local-write" })
  }

  private static func call(_ more: String) -> String {
    """
    topology:
      regions: {us: {}, eu: {}}
      links: [{between: [us, eu], rtt: 76ms}]
    services: {app: {runs_in: [us]}, bank: {runs_in: [eu], external: true}}
    operations: {pay: {service: app, calls: bank, from: [us]\(more)}}
    """
  }

  @Test func `the link to a called service counts unless there is a fallback`() throws {
    let pay = try analyze(Self.call(""), with: minimalKnowledge([:])).numbers.operations[0]
    #expect(pay.latency?.floorMilliseconds == 76)
    #expect(pay.factors.contains { $0.name == "link to eu" })
    let later = try analyze(Self.call(", fallback: paid later"), with: minimalKnowledge([:]))
      .numbers
      .operations[0]
    #expect(later.latency?.floorMilliseconds == 0)
    #expect(!later.factors.contains { $0.name == "link to eu" })
  }

  @Test func `a commit waits for the distant standby if the nearby one fails`() throws {
    func copies(_ last: String) throws -> [RemoteReplicaFallback] {
      try analyze(
        """
        topology:
          regions: {us: {zones: [a, b, c]}, eu: {zones: [a]}}
          links: [{between: [us, eu], rtt: 76ms}]
        stores: {db: {product: custom, replicas: [us/a, us/b, \(last)], guarantees: {reads: linearizable, writes: linearizable, replication: sync}}}
        data: {x: {store: db}}
        operations: {put: {writes: [x], from: [us]}}
        """, with: minimalKnowledge([:])
      ).numbers.details.fartherCopies
    }
    let found = try #require(try copies("eu/a").first)
    #expect(found.near == ["us/b"])
    #expect(found.next == "eu/a")
    #expect(found.thenMilliseconds == 76)
    #expect(try copies("us/c").isEmpty)
  }
}
