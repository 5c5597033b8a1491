/// What the simpler option would break. The cases are ordered from the worst consequence to the least.
package enum AvoidedHarm: String, Sendable, CaseIterable {
  /// An invariant or a rule: work is half done, repeated or undone, or data leaves its region.
  case violation
  /// The data of a region that is lost.
  case regionLoss = "region-loss"
  /// Requests fail in a network partition.
  case partition
  /// The system cannot take its load.
  case overload
  case latency
  /// The latest writes or events, in a crash or a failover.
  case lostWrites = "lost-writes"
  case downtime
}

extension Recipe {
  /// A case in which a requirement or a figure rules out a simpler option.
  package struct DecisiveCase: Sendable {
    /// The figures that must be known for the case to apply.
    package let conditions: [String]
    package let harm: AvoidedHarm
    /// The requirement or the arithmetic, as sentences; `nil` to use the option's `problem`.
    package let reason: String?
    /// The simpler option, as a noun phrase.
    package let ruledOut: String
    /// What to do instead, and what that costs, as clauses for the headline.
    package let advice: String
    package let price: String
  }
}
