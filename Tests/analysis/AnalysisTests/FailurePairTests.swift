import Testing

@testable import Analysis

/// Pairs of failures that cause an outage although neither does alone. The search skips most pairs.
@Suite struct FailurePairTests {
  private func pairs(_ text: String, project: Bool = false) throws -> [String] {
    try analyze(text, with: project ? ProjectKnowledge.base : minimalKnowledge([:])).numbers.details
      .routes[0]
      .pairs.map { "\($0.first.name) + \($0.second.name)" }
  }

  @Test
  func
    `with two Raft groups of three, two nodes of one group cause an outage but one of each does not`()
    throws
  {
    let group = """
      {product: custom, replicas: [r/a, r/b, r/c],
          guarantees: {reads: linearizable, writes: linearizable, replication: raft}}
      """
    let found = try pairs(
      """
      topology: {regions: {r: {zones: [a, b, c]}}}
      stores:
        db: \(group)
        log: \(group)
      data: {x: {store: db}, y: {store: log}}
      operations: {put: {writes: [x, y], from: [r]}}
      """)
    let losses = [
      ("db", "a", "db at r/a (leader)"), ("db", "b", "db at r/b"), ("db", "c", "db at r/c"),
      ("log", "a", "log at r/a (leader)"), ("log", "b", "log at r/b"), ("log", "c", "log at r/c"),
      ("", "a", "r/a"), ("", "b", "r/b"), ("", "c", "r/c"),
    ]
    var expected: [String] = []
    for (index, first) in losses.enumerated() {
      for second in losses[(index + 1)...] where first.1 != second.1 {
        // A zone outage takes down one node of each group.
        guard first.0 == second.0 || second.0.isEmpty else { continue }
        expected.append("\(first.2) + \(second.2)")
      }
    }
    #expect(found == expected)
  }

  /// Requests then go to the service instance in the other region, whose local replica is down.
  /// This applies only if items are not owned by a region, because then only the owner's store
  /// matters.
  @Test(arguments: [
    ("product: postgresql, role: coordination, per: region", true),
    (
      "product: cassandra, settings: {replication_factor: 1, write_consistency: LOCAL_QUORUM}",
      true
    ),
    ("product: cassandra, settings: {replication_factor: 1, write_consistency: ONE}", false),
  ])
  func
    `with region-local quorums, a service failure and a remote replica failure combine into an outage`(
      store: String, isFatal: Bool
    ) throws
  {
    let found = try pairs(
      """
      topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}}
      services: {app: {runs_in: [us/a, eu/a]}}
      stores: {db: {\(store), replicas: [us/a, eu/a]}}
      data: {x: {store: db}}
      operations: {put: {service: app, writes: [x], from: [us]}}
      """, project: true)
    #expect(found.contains { $0.hasPrefix("app at us/a + db at eu/a") } == isFatal)
    #expect(found.contains("app at us/a + app at eu/a"))
  }
}
