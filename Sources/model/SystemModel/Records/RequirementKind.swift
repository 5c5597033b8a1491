/// A kind of requirement, invariant or constraint that is checked and reported separately. The raw
/// value is its key in the spec.
package enum RequirementKind: String, Sendable, CaseIterable {
  case consistency, staleness, ordering, atomicity, survive, latency, availability, deadline
  case exactlyOnce = "exactly_once"
  case onPartition = "on_partition"
  case dataLoss = "data_loss"
  case recoveryTime = "recovery_time"
  case session, byzantine
  case tolerateFaults = "tolerate_faults"
  case invariants, residency, budget
  case keepFor = "keep_for"
  /// The constraints on products, and those in free text.
  case constraints

  /// Whether meeting the requirement depends on an operation's steps rather than on its stores.
  package var dependsOnProtocol: Bool {
    [.exactlyOnce, .atomicity, .ordering, .deadline, .invariants].contains(self)
  }

  /// The ID to list in `accepted_risks` to accept a "not shown" result for this requirement.
  package var riskID: String { Self.riskID(of: rawValue) }
}

extension RequirementKind {
  /// The ID that accepts a "not verified" result of the requirement or key with this name.
  package static func riskID(of key: String) -> String {
    key.replacing("_", with: "-") + "-not-shown"
  }
}
