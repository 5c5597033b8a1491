/// The kind of evidence behind a finding, which tells a reader how far to trust it.
package enum Grounds: String, Sendable {
  /// The model checker has a counterexample.
  case trace
  case calculation
  /// The finding follows from the catalog's description of a product and its settings.
  case documentedBehavior = "documented behavior"
  /// The spec matches a known failure pattern.
  case pattern = "known pattern"
}
