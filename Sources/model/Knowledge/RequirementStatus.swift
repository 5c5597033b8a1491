/// The result of a requirement, ordered from best to worst. The JSON report uses the raw values.
package enum RequirementStatus: String, Sendable, CaseIterable, Comparable {
  /// A named mechanism guarantees the requirement.
  case met
  /// The requirement holds if an unenforced duration or rate stays within a limit. That quantity is
  /// monitored, or its typical value is at most a tenth of the limit.
  case metIf = "met-if"
  /// The requirement depends on a protocol that is still to be built.
  case toImplement = "yours-to-build"
  case notShown = "not-shown"
  case notMet = "not-met"

  package var holds: Bool { self <= .toImplement }

  package var label: String {
    switch self {
    case .met: "met"
    case .metIf: "met if"
    case .toImplement: "to implement"
    case .notShown: "not verified"
    case .notMet: "not met"
    }
  }

  private var rank: Int {
    switch self {
    case .met: 0
    case .metIf: 1
    case .toImplement: 2
    case .notShown: 3
    case .notMet: 4
    }
  }

  package static func < (left: Self, right: Self) -> Bool { left.rank < right.rank }
}
