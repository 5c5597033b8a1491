import Analysis
import Benchmarks
import Foundation
import Testing

@testable import Evidence

/// The writes that a store loses in a partition.
@Suite struct PartitionLossTests {
  private func lost(_ store: String, _ fault: FaultKind) throws -> Int? {
    let yaml = """
      dsdesign: 1
      system: {name: One}
      topology:
        regions: {here: {zones: [a, b, c]}, there: {zones: [a]}}
      stores: {db: \(store)}
      data: {cart: {store: db, class: cart}}
      operations: {fill: {writes: [cart], from: [here, there]}}
      """
    let target = RunTarget(.store("db", operation: "fill"), changes: [ParameterChange(.calls, 60)])
    let trial = Trial(target, [fault], seed: 1)
    let results = TrialRunner(RunBuilder(try Sample.analysis(yaml))).run(
      [trial], countsCosts: false)
    return results.result(trial)?.harm(.lostWrites)?.count
  }

  @Test func `a partition loses writes under multi-region last write wins`() throws {
    let wide =
      "{product: cassandra, replicas: [here/a, here/b, there/a], settings: {replication_factor: 3, "
    #expect(try lost(wide + "write_consistency: ONE}}", .partition) ?? 0 > 0)
    #expect(try lost(wide + "write_consistency: QUORUM}}", .partition) == 0)
  }

  @Test func `an in-sync set shrinks only while the leader reaches its controller`() throws {
    let log = """
      {product: kafka, replicas: [here/a, here/b, here/c],
        settings: {acks: all, replication.factor: 3, min.insync.replicas: 1}}
      """
    #expect(try lost(log, .leaderPartition) == 0)
    #expect(try lost(log, .lagAndLoss) ?? 0 > 0)
    let two = log.replacingOccurrences(of: "replicas: 1", with: "replicas: 2")
    #expect(try lost(two, .lagAndLoss) == 0)
  }
}
