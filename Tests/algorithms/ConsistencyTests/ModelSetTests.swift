import Consistency
import Testing

@Suite struct ModelSetTests {
  /// Single models, important pairs, and every kind of staleness bound.
  static let samples: [ModelSet] =
    ConsistencyModel.all.map { ModelSet([$0]) } + [
      .none,
      ModelSet([.serializable, .linearizable]),
      ModelSet([.readYourWrites, .monotonicReads]),
      ModelSet([.causal], staleness: StalenessBound(time: .seconds(2))),
      ModelSet([], staleness: StalenessBound(time: .seconds(5), versions: 3)),
      ModelSet([.serializable], staleness: StalenessBound(versions: 10)),
      ModelSet([], staleness: .unspecified),
    ]

  @Test func `join and meet are the least upper and greatest lower bound of every pair`() {
    for a in Self.samples {
      #expect(a.join(a) == a)
      #expect(a.meet(a) == a)
      for b in Self.samples {
        let (join, meet) = (a.join(b), a.meet(b))
        #expect(join == b.join(a))
        #expect(meet == b.meet(a))
        #expect(join.implies(a) && join.implies(b))
        #expect(a.implies(meet) && b.implies(meet))
        #expect(a.join(meet) == a, "absorption \(a) \(b)")
        #expect(a.meet(join) == a, "absorption \(a) \(b)")
        #expect(a.implies(b) == (join == a))
        #expect(a.implies(b) == (meet == b))
        #expect(a.implies(b) == a.missing(from: b).isEmpty)
        #expect(join.availability >= a.availability)
      }
    }
  }

  @Test func `join and meet are associative`() {
    for a in Self.samples {
      for b in Self.samples {
        let (join, meet) = (a.join(b), a.meet(b))
        for c in Self.samples
        where join.join(c) != a.join(b.join(c))
          || meet.meet(c) != a.meet(b.meet(c))
        {
          Issue.record("\(a.models) \(b.models) \(c.models)")
        }
      }
    }
  }

  @Test func `a set lists only its strongest members`() {
    for set in Self.samples {
      for a in set.models {
        for b in set.models where a != b { #expect(!a.implies(b)) }
      }
    }
    #expect(
      ModelSet([.causal, .pram, .linearizable, .readCommitted]).models
        == [.readCommitted, .linearizable])
  }

  @Test func `serializable and linearizable together are not strict serializable`() {
    let both = ModelSet([.serializable, .linearizable])
    #expect(!both.implies(.strictSerializable))
  }

  @Test func `meet gives the guarantees that two stores share`() {
    let common = ModelSet([.snapshotIsolation]).meet(ModelSet([.repeatableRead]))
    #expect(common.models == [.cursorStability, .monotonicAtomicView])
    #expect(ModelSet([.serializable]).meet(ModelSet([.linearizable])) == .none)
  }

  @Test func `the four session guarantees do not prove causal consistency`() {
    let four: [ConsistencyModel] = [
      .readYourWrites, .monotonicReads, .monotonicWrites, .writesFollowReads,
    ]
    #expect(!ModelSet(four).implies(.causal))
    #expect(!ModelSet(four).implies(.pram))
    #expect(four.allSatisfy { ModelSet([.causal]).implies($0) })
    #expect(four.filter { !ModelSet([.pram]).implies($0) } == [.writesFollowReads])
    #expect(!four.contains { ModelSet([.serializable]).implies($0) })
  }
}
