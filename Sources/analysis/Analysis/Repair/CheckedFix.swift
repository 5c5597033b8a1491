import SystemGraph

/// A fix and the result of analyzing the spec with it.
package struct CheckedFix: Sendable {
  package enum Failure: Sendable, Equatable {
    /// The work budget ran out before the fix was checked.
    case notChecked
    case notEditable
    case remains
    case adds(FindingLabel)
    /// The fix would weaken a guarantee, such as "durability", of the operation or store with this name.
    case weakens(String, guarantee: String)
    /// The fix would do other harm, such as violating a requirement. The string describes the harm,
    /// with names in backticks.
    case harms(String)

    /// Whether the fix closes its finding and fails only because of a side effect.
    package var isSideEffect: Bool { ![.notChecked, .notEditable, .remains].contains(self) }
  }

  package let fix: SpecFix
  /// Why the fix must not be shown or applied, or `nil` if it passed.
  package var failure: Failure?
  /// The fingerprints of the findings that the fix closes.
  package var resolved: Set<String> = []
  /// The findings that only the edited spec has.
  package var uncovered: [FindingLabel] = []
  package var impacts: [FixImpact] = []

  package init(fix: SpecFix, failure: Failure? = nil) {
    self.fix = fix
    self.failure = failure
  }
}
