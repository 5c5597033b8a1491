/// A requirement, invariant or constraint that gets its own result. The raw value is its key.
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

  /// Whether the steps of an operation decide it, and not its stores.
  package var dependsOnProtocol: Bool {
    [.exactlyOnce, .atomicity, .ordering, .deadline, .invariants].contains(self)
  }

  /// The name under which `accepted_risks` accepts that such a requirement is not shown.
  package var riskID: String { rawValue.replacing("_", with: "-") + "-not-shown" }
}
