import Testing

@testable import Analysis

/// A read from a follower that has reached the client's last position in the leader's log.
struct SequentialReadTests {
  private static let raft = "{product: sql, replicas: *zones, replication: raft}"
  private static let waiting = "reads: [x], session_by: position"

  private func holds(store: String = raft, reader: String = waiting, model: String = "sequential")
    throws -> Bool
  {
    let results = try RequirementSpecs.analysis(
      """
      stores: {db: \(store), other: \(Self.raft)}
      data: {x: {store: db}, y: {store: other}}
      operations:
        save: {writes: [x]}
        note: {writes: [y]}
        show: {\(reader), reads_from: follower, requirements: {consistency: \(model)}}
      """
    ).requirements.stated
    return try #require(results.first { $0.kind == .consistency }).conclusion.holds
  }

  @Test func `one log and a position give sequential consistency, and no more`() throws {
    #expect(try holds())
    #expect(try !holds(model: "linearizable"))
  }

  @Test(arguments: [
    "reads: [x]", "reads: [x], session_by: sticky", "reads: [x], session_by: overlay",
    "reads: [x, y], session_by: position",
  ])
  func `a read needs a position in a single log`(reader: String) throws {
    #expect(try !holds(reader: reader))
  }

  @Test(arguments: [
    "{product: sql, replicas: *zones, replication: raft, shards: 4}",
    "{product: sql, replicas: *zones, replication: async, failover: automatic}",
    "{product: sql, replicas: *zones, replication: sync, failover: {mode: automatic, fencing: none}}",
    "{product: key-value, replicas: *zones, replication: quorum, guarantees: {quorum: {read: 2, write: 2}}}",
    "{product: mysql, replicas: *zones}",
  ])
  func `a store needs one history that its replicas apply in order`(store: String) throws {
    #expect(try !holds(store: store))
  }
}
