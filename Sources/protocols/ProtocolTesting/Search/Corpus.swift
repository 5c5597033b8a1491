import ProtocolModel
import Quantities

/// The beginnings of schedules that reached something new, from which later schedules continue.
struct Corpus: Sendable {
  private struct Entry {
    let moves: ArraySlice<Move>
    /// Its uses so far, and a handicap for the faults that it has spent.
    var wear: Int
  }

  /// The most entries that one schedule adds, and that one point keeps.
  private static let limits = (schedule: 3, point: 200)

  private var seen: Set<UInt64> = []
  /// The entries by the step and outcome at which they end, so that rare steps get as many turns as common ones.
  private var entries: [Int: [Entry]] = [:]
  private var points: [Int] = []

  mutating func add(_ features: [Observations.Feature], of moves: [Move]) {
    let fresh = features.filter { seen.insert($0.hash).inserted }
    var cuts: Set<Int> = []
    let rarest = fresh.sorted {
      (entries[$0.point]?.count ?? 0, $0.moves, $0.hash) < (
        entries[$1.point]?.count ?? 0, $1.moves, $1.hash
      )
    }
    for feature in rarest
    where cuts.count < Self.limits.schedule && cuts.insert(feature.moves).inserted {
      if entries[feature.point] == nil {
        points += repeatElement(feature.point, count: feature.weight)
      }
      entries[feature.point, default: []].append(
        Entry(moves: moves.prefix(feature.moves), wear: feature.faults * feature.faults))
      if entries[feature.point, default: []].count > Self.limits.point {
        entries[feature.point]?.remove(at: Self.limits.point / 2)
      }
    }
  }

  /// The moves that the next schedule starts with.
  mutating func takePrefix(_ random: inout SeededGenerator) -> ArraySlice<Move> {
    func index(below count: Int) -> Int { Int(random.next() % UInt64(count)) }
    guard !points.isEmpty, index(below: 6) > 0 else { return [] }
    let point = points[index(below: points.count)]
    let all = entries[point, default: []]
    let chosen =
      (0..<3).map { _ in index(below: all.count) }.min { all[$0].wear < all[$1].wear } ?? 0
    entries[point]?[chosen].wear += 1
    return all[chosen].moves
  }
}
