import SystemModel
import Testing

@testable import Analysis

/// No requirement is met unless the store's mechanism provides it, whatever the store declares.
struct MechanismLaws {
  struct Design: Sendable, CustomTestStringConvertible {
    let replication: String
    let zones: [String]
    var read = 1
    var write = 1
    var fencing: String?
    let readsLeader, declares: Bool

    var testDescription: String { store + (readsLeader ? "" : ", read from a follower") }

    var store: String {
      let guarantees = [
        replication == "quorum"
          ? "quorum: {replicas: \(zones.count), read: \(read), write: \(write)}" : nil,
        declares ? "reads: linearizable, writes: linearizable" : nil,
      ]
      let keys = [
        "product: key-value", "replication: \(replication)",
        "replicas: [\(zones.map { "eu/\($0)" }.joined(separator: ", "))]",
        "guarantees: {\(guarantees.compactMap(\.self).joined(separator: ", "))}",
        fencing.map { "failover: {mode: automatic, timeout: 10s, fencing: \($0)}" },
      ]
      return "{\(keys.compactMap(\.self).joined(separator: ", "))}"
    }

    // The oracle: the most that the mechanism can provide.

    private var acknowledgments: Int {
      ["async": 1, "semi-sync": 1, "sync": 2, "raft": zones.count / 2 + 1][replication] ?? write
    }
    private var largestZone: Int { zones.map { zone in zones.count { $0 == zone } }.max() ?? 0 }

    var isLinearizable: Bool {
      switch replication {
      case "raft": readsLeader
      case "sync": readsLeader && fencing == "lease"
      case "quorum": declares && read + write > zones.count && 2 * write > zones.count
      default: false
      }
    }
    var readsOwnWrites: Bool {
      replication == "quorum" ? read + write > zones.count : readsLeader
    }
    func keepsWrites(in failure: String) -> Bool { acknowledgments > lost(in: failure) }
    func survives(_ failure: String) -> Bool {
      let needed = ["raft", "quorum"].contains(replication) ? acknowledgments : 1
      return zones.count - lost(in: failure) >= needed
    }
    private func lost(in failure: String) -> Int { failure == "zone" ? largestZone : 1 }
  }

  static let designs: [Design] = {
    let placements = [["a", "b"], ["a", "b", "c"], ["a", "a", "b"], ["a", "a", "b", "b", "c"]]
    var all: [Design] = []
    for zones in placements {
      for declares in [false, true] {
        for readsLeader in [true, false] {
          all.append(
            Design(replication: "raft", zones: zones, readsLeader: readsLeader, declares: declares))
          for replication in ["async", "semi-sync", "sync"] {
            all += ["none", "lease"].map {
              Design(
                replication: replication, zones: zones, fencing: $0, readsLeader: readsLeader,
                declares: declares)
            }
          }
        }
        for (read, write) in [(1, 1), (1, 2), (2, 1), (2, 2), (3, 1), (1, 3), (3, 3)]
        where max(read, write) <= zones.count {
          all.append(
            Design(
              replication: "quorum", zones: zones, read: read, write: write, readsLeader: true,
              declares: declares))
        }
      }
    }
    return all
  }()

  /// The requirements that are met, each after the name of its operation.
  private func met(_ design: Design) throws -> Set<String> {
    let path =
      design.replication == "quorum"
      ? "" : "reads_from: \(design.readsLeader ? "leader" : "follower"), "
    let analysis = try analyze(
      """
      topology: {regions: {eu: {zones: [a, b, c]}}}
      stores: {db: \(design.store)}
      data: {value: {store: db}}
      operations:
        latest: {reads: value, \(path)requirements: {consistency: linearizable}}
        own: {reads: value, \(path)requirements: {session: [read-your-writes]}}
        node: {writes: value, requirements: {survive: node, data_loss: none}}
        zone: {writes: value, requirements: {survive: zone, data_loss: none}}
      """, with: ProjectKnowledge.base)
    return Set(
      analysis.requirements.stated.filter { $0.status == .met }.flatMap { stated in
        stated.results.map { "\($0.subject.name) \(stated.kind.rawValue)" }
      })
  }

  @Test(arguments: designs) func `a result is met only if the mechanism provides it`(
    design: Design
  ) throws {
    let possible = [
      "latest consistency": design.isLinearizable, "own session": design.readsOwnWrites,
      "node survive": design.survives("node"), "zone survive": design.survives("zone"),
      "node data_loss": design.keepsWrites(in: "node"),
      "zone data_loss": design.keepsWrites(in: "zone"),
    ]
    let met = try met(design)
    #expect(met.filter { possible[$0] != true } == [])
    // With one node in each of three zones, nothing that the mechanism provides is left open.
    if design.zones == ["a", "b", "c"], design.fencing != "none", design.read <= 2,
      ["raft", "sync", "quorum"].contains(design.replication)
    {
      #expect(met == Set(possible.filter(\.value).keys))
    }
  }

  /// The first zone of each region has its leader, and the others have its standbys.
  @Test(arguments: [["a"], ["a", "a"], ["a", "b"], ["a", "a", "b"], ["a", "b", "c"]], [1, 2])
  func `a leader in each region keeps a write only if a standby outlives the failure`(
    zones: [String], write: Int
  ) throws {
    let replicas = ["eu", "us"].flatMap { region in
      zones.enumerated().map { "{place: \(region)/\($1)\($0 == 0 ? ", role: leader" : "")}" }
    }
    let operations = ["node", "zone", "region"].map {
      "\($0): {writes: value, requirements: {survive: \($0), data_loss: none}}"
    }
    let analysis = try analyze(
      """
      topology: {regions: {eu: {zones: [a, b, c]}, us: {zones: [a, b, c]}}}
      stores:
        db: {product: sql, replication: async, replicas: [\(replicas.joined(separator: ", "))], guarantees: {quorum: {write: \(write)}}}
      data: {value: {store: db, conflict: merge, written_in: [eu, us]}}
      operations: {\(operations.joined(separator: ", "))}
      """, with: ProjectKnowledge.base)
    let kept = Set(
      analysis.requirements.stated.filter { $0.kind == .dataLoss && $0.status == .met }
        .flatMap { $0.results.map(\.subject.name) })
    let hasStandby = write > 1 && zones.count > 1
    let isSpread = zones.count { $0 == zones[0] } == 1
    #expect(kept.isSubset(of: !hasStandby ? [] : isSpread ? ["node", "zone"] : ["node"]))
    if hasStandby, isSpread { #expect(kept == ["node", "zone"]) }
  }
}
