import Analysis
import Benchmarks
import SystemModel
import Testing

@testable import Evidence

/// What the analysis promises about a store, no simulated fault refutes.
struct SimulatedGuaranteeLaws {
  private static let failover = "failover: {mode: automatic, timeout: 5s, fencing: lease}"
  private static let kinds =
    ["async", "semi-sync", "sync"].flatMap { replication in
      [failover, failover.replacing("lease", with: "none"), "failover: {mode: manual}"].map {
        "product: sql, replication: \(replication), \($0)"
      }
    } + ["raft", "paxos"].map { "product: sql, replication: \($0)" }
    + [(1, 1), (1, 2), (2, 2), (1, 3)].map {
      "product: key-value, replication: quorum, guarantees: {quorum: {read: \($0), write: \($1)}}"
    }
  private static let products = [
    "postgresql, \(failover)", "postgresql, settings: {synchronous_standby_names: ANY 1 (*)}",
    "patroni", "patroni, settings: {synchronous_mode: true, synchronous_mode_strict: true}",
    "mysql, \(failover)", "redis-sentinel", "etcd", "zookeeper", "consul", "cockroachdb",
    "mongodb", "mongodb, settings: {w: 1}", "mongodb, settings: {readConcern: linearizable}",
    "cassandra, settings: {replication_factor: 3}",
    "cassandra, settings: {replication_factor: 3, write_consistency: QUORUM, read_consistency: QUORUM}",
  ].map { "product: \($0)" }
  private static let placements = ["eu/a, eu/b, eu/c", "eu/a, eu/b, us/a"]
  private static let stores = (kinds + products).flatMap { store in
    placements.map { "{\(store), replicas: [\($0)]}" }
  }

  /// The results that are met, and the harms that the faults cause.
  private func compare(_ store: String) throws -> (
    met: Set<RequirementKind>, harms: [FaultKind: Set<ProtocolMetrics.ProtocolViolationKind>]
  ) {
    let analysis = try Sample.analysis(
      """
      dsdesign: 1
      system: {name: Register}
      topology:
        regions: {eu: {zones: [a, b, c]}, us: {zones: [a]}}
        links: [{between: [eu, us], rtt: 30ms}]
      stores: {db: \(store)}
      data: {value: {store: db, type: register}}
      operations:
        put: {from: [eu, us], writes: {value: {update: overwrite}}, requirements: {data_loss: none}}
        get: {from: [eu, us], reads: value, requirements: {consistency: linearizable}}
      """)
    let faults: [FaultKind] = [.leaderCrash, .leaderLoss, .leaderPause, .leaderPartition]
    let trials = faults.flatMap { fault in
      ["put", "get"].map {
        Trial(
          RunTarget(.store("db", operation: $0), changes: [ParameterChange(.calls, 40)]), [fault],
          seed: 1)
      }
    }
    let results = TrialRunner(RunBuilder(analysis)).run(trials, countsCosts: false)
    var harms: [FaultKind: Set<ProtocolMetrics.ProtocolViolationKind>] = [:]
    for trial in trials {
      let found = try #require(results.result(trial)).harms.filter { $0.count > 0 }
      harms[trial.faults[0], default: []].formUnion(found.map(\.kind))
    }
    return (Set(analysis.requirements.stated.filter { $0.status == .met }.map(\.kind)), harms)
  }

  @Test(arguments: stores) func `no fault refutes a result that is met`(store: String) throws {
    let (met, harms) = try compare(store)
    for (fault, found) in harms {
      #expect(!(met.contains(.dataLoss) && found.contains(.lostWrites)), "\(fault)")
      #expect(!(met.contains(.consistency) && found.contains(.staleReads)), "\(fault)")
      // A failover that loses writes breaks the history too.
      #expect(!(met.contains(.consistency) && found.contains(.lostWrites)), "\(fault)")
    }
  }

  @Test func `both sides of the comparison can tell a safe store from an unsafe one`() throws {
    let safe = try compare("{product: sql, replicas: 3, replication: raft}")
    #expect(safe.met == [.dataLoss, .consistency])
    let unsafe = try compare(
      "{product: sql, replicas: 3, replication: async, failover: {mode: automatic, timeout: 5s, fencing: none}}"
    )
    #expect(unsafe.met == [])
    #expect(Set(unsafe.harms.values.joined()).isSuperset(of: [.lostWrites, .staleReads]))
  }
}
