// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation
// Each property is documented in its `Field` declaration.

/// A program or script that acts on the system automatically or on a single command.
public struct Automation: Record {
  public var actsOn: StatedList<ComponentName> = .init()
  public var does: Stated<AutomaticAction>?
  public var concurrency: Stated<Bound>?
  public var backoff: Stated<Backoff>?
  public var floor: Stated<Bool>?
  public var checksCurrentState: Stated<StateCheck>?
  public var killSwitch: Stated<Bool>?
  public var instances: Stated<Int>?
  public var fencing: Stated<TokenFencing>?

  public init() {}

  public static let schema = RecordSchema<Automation>("an automation") {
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
      "Whether a limit stops the automation from going below the required capacity.", affects: [])
    Field(
      "checks_current_state", \.checksCurrentState,
      "When the automation checks the current state of its targets.", affects: [])
    Field(
      "kill_switch", \.killSwitch, "Whether an operator can stop the automation immediately.",
      affects: [])
    Field(
      "instances", \.instances, bounds: .atLeast(1),
      "Number of instances of the automation that may act concurrently.", affects: [])
    Field(
      "fencing", \.fencing, "Whether a fencing token stops a stale instance of the automation.",
      affects: [])
  }
}

public enum AutomaticAction: String, Vocabulary {
  case failover, repair, scale, remove, rebalance, update, restart
}

/// When an automation checks the current state of its targets.
public enum StateCheck: String, Vocabulary {
  case eachAction = "each-action"
  case once
  case never = "none"
}
