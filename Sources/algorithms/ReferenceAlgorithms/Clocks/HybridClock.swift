/// A hybrid logical clock: it orders events like a Lamport clock and stays close to the wall clock.
///
/// If clocks are within ε of each other, `0 <= l - pt <= ε` at every event. The counter stays below
/// n (ε + 1) if every clock advances at least one tick between two events of its node. Coarse
/// clocks do not meet that condition, so ``Rules/overflow`` specifies what happens when the counter
/// is full.
///
/// - Source: Kulkarni, Demirbas, Madappa, Avva & Leone, Logical Physical Clocks, OPODIS 2014,
///   Figure 5. Rejecting remote timestamps follows their §6 and CockroachDB's maximum offset.
package struct HybridClock: Hashable, Sendable {
  /// Choices that the paper leaves to the implementation.
  package struct Rules: Hashable, Sendable {
    /// What to do when 65,535 events have shared one tick.
    package enum Overflow: Hashable, Sendable {
      /// Run one tick ahead of the wall clock. Order is preserved, but each carry may push
      /// timestamps further beyond the clock skew bound.
      case carry
      /// Reject the event until the wall clock advances.
      case refuse
    }

    /// The clock rejects remote timestamps that are more than this many ticks ahead of the local
    /// wall clock. If `nil`, it accepts every timestamp, so one faulty clock can pull every other
    /// clock forward.
    package var maximumAhead: UInt64?
    package var overflow: Overflow
    /// Whether the wall clock is used. If not, this is a Lamport clock.
    package var followsPhysical: Bool

    package init(
      maximumAhead: UInt64? = nil, overflow: Overflow = .carry, followsPhysical: Bool = true
    ) {
      self.maximumAhead = maximumAhead
      self.overflow = overflow
      self.followsPhysical = followsPhysical
    }
  }

  /// The reason that the clock could not timestamp an event. The clock is left unchanged.
  package enum TimestampError: Error, Hashable, Sendable {
    /// The remote timestamp is `by` ticks ahead of the local wall clock.
    case remoteTooFarAhead(by: UInt64)
    /// The counter is full, or the wall clock exceeds 48 bits.
    case overflow
  }

  /// The timestamp of the last event.
  package private(set) var latest = HybridTimestamp(physical: 0)
  package let rules: Rules

  package init(rules: Rules = Rules()) { self.rules = rules }

  /// Returns the timestamp of a local or send event.
  /// - Parameter physical: The wall clock in ticks. It may stall or step backward.
  package mutating func tick(physical: UInt64) throws(TimestampError) -> HybridTimestamp {
    try advance(past: latest, physical: physical)
  }

  /// Returns the timestamp for receiving a message that was sent at `remote`.
  package mutating func receive(
    _ remote: HybridTimestamp, physical: UInt64
  ) throws(TimestampError) -> HybridTimestamp {
    if let limit = rules.maximumAhead, remote.physical > physical,
      remote.physical - physical > limit
    {
      throw .remoteTooFarAhead(by: remote.physical - physical)
    }
    return try advance(past: max(latest, remote), physical: physical)
  }

  /// Advances the clock past `floor`, or to the wall clock time if that is later. This covers all
  /// four cases in the paper.
  private mutating func advance(
    past floor: HybridTimestamp, physical: UInt64
  ) throws(TimestampError) -> HybridTimestamp {
    var next = floor
    if rules.followsPhysical && physical > floor.physical {
      next = HybridTimestamp(physical: physical)
    } else if floor.logical < .max {
      next.logical += 1
    } else if rules.overflow == .carry {
      next = HybridTimestamp(physical: floor.physical + 1)
    } else {
      throw .overflow
    }
    guard next.physical <= HybridTimestamp.largestPhysical else { throw .overflow }
    latest = next
    return next
  }
}
