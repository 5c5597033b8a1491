// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation
// Each property is documented in its `Field` declaration.

/// A program or script that acts on the system automatically or on a single command.
package struct Automation: Record {
  package var actsOn: StatedList<ComponentName> = .init()
  package var does: Stated<AutomaticAction>?
  package var concurrency: Stated<Bound>?
  package var backoff: Stated<Backoff>?
  package var floor: Stated<Bool>?
  package var checksCurrentState: Stated<StateCheck>?
  package var killSwitch: Stated<Bool>?
  package var instances: Stated<Int>?
  package var fencing: Stated<TokenFencing>?

  package init() {}

  package static let schema = RecordSchema<Automation>("an automation") {
    Field("acts_on", \.actsOn, "Stores and services that the automation acts on.", affects: [])
    Field("does", \.does, "Action that the automation performs on its targets.", affects: [])
    Field(
      "concurrency", \.concurrency, bounds: .atLeast(1),
      "Number of targets that the automation acts on concurrently, or `unbounded`.", affects: [])
    Field(
      "backoff", \.backoff, "Backoff between attempts when an action does not fix the problem.",
      affects: [])
    Field(
      "floor", \.floor,
      "Whether a limit stops the automation from going below the required capacity.", affects: [],
      isSafeguard: true)
    Field(
      "checks_current_state", \.checksCurrentState,
      "When the automation checks the current state of its targets.", affects: [])
    Field(
      "kill_switch", \.killSwitch, "Whether an operator can stop the automation immediately.",
      affects: [], isSafeguard: true)
    Field(
      "instances", \.instances, bounds: .atLeast(1),
      "Number of instances of the automation that may act concurrently.", affects: [])
    Field(
      "fencing", \.fencing, "Whether a fencing token stops a stale instance of the automation.",
      affects: [], isSafeguard: true)
  }
}

package enum AutomaticAction: String, Vocabulary {
  case failover, repair, scale, remove, rebalance, update, restart
}

/// When an automation checks the current state of its targets.
package enum StateCheck: String, Vocabulary {
  case eachAction = "each-action"
  case once
  case never = "none"
}
