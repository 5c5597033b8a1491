import Expressions

/// Requirements of one operation that no design on this topology can satisfy together.
public struct FeasibilityConflict: Sendable {
  /// The operation's index in the spec.
  public let operation: Int
  /// The operation's name.
  public let subject: String
  /// The field names of the conflicting requirements. Removing any one requirement makes the others
  /// feasible.
  public let requirements: [String]
  /// An explanation of why the requirements conflict, with the relevant numbers.
  public let because: String
  /// All minimal ways to resolve the conflict.
  public let relaxations: [Relaxation]
  /// The index of the relaxation that sacrifices the lowest priority, or `nil` if the spec's
  /// priorities do not determine one.
  public let settled: Int?
  /// Why the relaxation at `settled` was chosen: the highest priority that it preserves, or the
  /// topic of the decision that selected it.
  public let settledBy: String?
  /// Whether a design decision selected the relaxation, which keeps the report's conflicts
  /// consistent with its decisions.
  public var isDecided = false
}

extension FeasibilityConflict {
  /// Records the conflict in the operation's facts so that rules can report it.
  func fill(_ record: Record) { Self.fill(record, requirements: requirements, reason: because) }

  static func fill(_ record: Record, requirements: [String], reason: String) {
    record.values[record.type.index(of: "conflicting_requirements")!] = .texts(requirements)
    record.values[record.type.index(of: "conflict_reason")!] = .string(reason)
  }
}

/// A minimal change that makes a set of requirements feasible.
public struct Relaxation: Sendable {
  /// A clause that describes the change, including the relevant numbers.
  public let text: String
  /// The requirements that are relaxed.
  public let gives: [String]
  /// The priority that this relaxation favors.
  public let favours: String
  /// The tightest feasible bound, in milliseconds for times or as a fraction for availability.
  public let value: Double?
  /// The latency target that `text` names, if it names one.
  var latencyTarget: Duration?
}
