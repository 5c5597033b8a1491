import Quantities
import ReferenceAlgorithms

/// Deletes rows at one replica and updates them at another, at random times during a network partition,
/// and then merges the replicas.
package enum RemovalTrial {
  package struct Result: Sendable {
    /// The share of the deleted rows that exist after the merge.
    package let undone: SampleMean
    /// The share of the rows whose latest write was an update that the merge discarded.
    package let discarded: SampleMean
  }

  private static let rows = 50

  /// - Parameter removeWins: Whether a delete also adds its row to a set of tombstones, as in a 2P-Set.
  package static func run(removeWins: Bool, runs: Int, seed: UInt64) -> Result {
    var random = SeededGenerator(seed: seed)
    let counts = (0..<runs).map { _ -> (undone: Int, discarded: Int) in
      var (undone, discarded, tombstones) = (0, 0, GrowOnlySet<Int>())
      for row in 0..<rows {
        let stamps = (0...1).map {
          WriteTimestamp(time: HybridTimestamp(physical: random.next() >> 32), writer: $0)
        }
        var (deleting, updating) = (LastWriterWinsRegister<Bool>(), LastWriterWinsRegister<Bool>())
        deleting.write(false, stamp: stamps[0])
        updating.write(true, stamp: stamps[1])
        if removeWins { tombstones.add(row) }
        if deleting.merged(with: updating).value == true, !tombstones.contains(row) {
          undone += 1
        } else if stamps[0] < stamps[1] {
          discarded += 1
        }
      }
      return (undone, discarded)
    }
    return Result(
      undone: SampleMean(of: counts.map(\.undone)).scaled(by: 1 / Double(rows)),
      discarded: SampleMean(of: counts.map(\.discarded)).scaled(by: 1 / Double(rows)))
  }
}
