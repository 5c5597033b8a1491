import Knowledge

/// The steps of one operation, ordered so that every failure can be recovered from.
///
/// Compensatable steps come first, then the pivot (the point of no return), then steps that are
/// retried until they succeed (Garcia-Molina & Salem 1987; Richardson 2018, §4.3).
public struct SagaPlan: Sendable {
  /// The steps in execution order.
  public let steps: [Step]
  /// The index of the pivot in `steps`, or `nil` if every step can be compensated.
  public let pivot: Int?
  /// The problems that make the saga incomplete.
  public let gaps: [Gap]
  /// Measures that keep other operations from acting on partial results.
  public let countermeasures: [(measure: Countermeasure, words: BoundText)]

  /// Whether the steps run in the same order as in the spec.
  public var keepsOrder: Bool {
    steps.indices.dropFirst().allSatisfy { steps[$0 - 1].place < steps[$0].place }
  }

  public struct Step: Sendable {
    /// The step's name in the spec.
    public let name: String
    /// The step's zero-based position in the spec.
    public let place: Int
    public let role: Role
    /// The stores that the step writes to and the services that it calls.
    public let participants: [String]
    /// Whether the step calls an external service.
    public let isExternal: Bool
    /// The services that the step calls and that do not support idempotency keys.
    public let keyless: [String]
    /// The names of the compensations to run, in order, if this step is rejected.
    public let undos: [String]
    /// Earlier steps that stay in effect if this step is rejected, because they have no
    /// compensation.
    public let staying: [String]
    /// The step's own compensation, or `nil` if none is specified.
    public let undo: String?
    /// Whether the step's writes are harmless if the operation is aborted.
    public let mayStay: Bool
  }

  public enum Role: String, Sendable {
    /// The step changes no state.
    case check
    /// The step is compensated if a later step is rejected.
    case compensatable
    /// The step cannot be rolled back once it completes.
    case pivot
    /// The step is retried until it succeeds.
    case retriable
  }

  /// A problem that makes a saga incomplete.
  public enum Gap: Sendable, Hashable {
    /// The step precedes the pivot and has no compensation.
    case noUndo(step: String, pivot: String)
    /// The compensation can fail.
    case unreliableUndo(step: String, undo: String)
    /// The step follows the pivot and can be rejected permanently.
    case refusableAfterPivot(step: String, pivot: String)
    /// The step follows the pivot and is not declared to succeed eventually.
    case perhapsRefusableAfterPivot(step: String, pivot: String)
    /// The pivot is an external call, and no later local step records its outcome.
    case noRecord(pivot: String, store: String, events: [String])
    /// The step is not idempotent. `keyless` lists the services without idempotency keys.
    case notIdempotent(step: String, keyless: [String])
  }
}
