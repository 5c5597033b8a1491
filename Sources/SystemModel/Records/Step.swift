// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation
// Each property is documented in its `Field` declaration.

/// A step of an operation.
public struct Step: Record {
  public var name: Stated<String> = .missing("")
  public var reads: StatedList<DataName> = .init()
  public var writes: StatedList<DataName> = .init()
  public var calls: Stated<Calls>?
  public var undo: Stated<String>?
  public var undoReliable: Stated<Bool>?
  public var idempotent: Stated<Bool>?
  public var retriable: Stated<Bool>?
  package var runTime: Stated<StepTime>?
  package var transaction: Stated<String>?
  package var update: Stated<UpdateKind>?
  package var guardKind: Stated<GuardKind>?
  package var idempotencyKey: Stated<String>?
  package var onTimeout: Stated<TimeoutHandling>?
  package var fanOut: Stated<Int>?

  public init() {}

  public static let schema = RecordSchema<Step>("a step", main: "do") {
    Field("do", \.name, bounds: .atLeast(1), "Name of the step.")
    Field("reads", \.reads, "Data items that the step reads.")
    Field("writes", \.writes, "Data items that the step writes.")
    Field(
      "calls", \.calls, default: Calls(services: []),
      "Services that the step calls, including external ones.")
    Field("undo", \.undo, "Name of the compensating action that reverts the step.")
    Field("undo_reliable", \.undoReliable, "Whether the compensating action always succeeds.")
    Field(
      "idempotent", \.idempotent,
      "Whether running the step twice has the same effect as running it once.")
    Field(
      "retriable", \.retriable,
      "Whether the step eventually succeeds if it is retried enough times.")
    Field("duration", \.runTime, "Time that the step takes; one value or percentiles.")
    Field(
      "transaction", \.transaction,
      "Name of a transaction; steps that give the same name share one transaction.")
    Field(
      "update", \.update,
      "How the step's writes change the stored value; overrides the operation's `update`.")
    Field(
      "guard", \.guardKind,
      "Concurrency control for the step's writes; overrides the operation's `guard`.")
    Field("idempotency_key", \.idempotencyKey, "Key that deduplicates retries of this step.")
    Field("on_timeout", \.onTimeout, "What the operation does when this step's call times out.")
    Field(
      "fan_out", \.fanOut, bounds: .atLeast(1),
      "Number of parallel calls that the step makes, all of which are awaited.")
  }
}

/// The action that an operation takes when a call times out and its outcome is unknown.
package enum TimeoutHandling: String, Vocabulary {
  case retry, undo, reconcile
}
