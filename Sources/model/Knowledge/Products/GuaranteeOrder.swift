import Consistency

/// How a guarantee compares with an earlier one. Patch checking and `diff` share this comparison.
package enum GuaranteeOrder: String, Sendable {
  case weaker, stronger
  /// The guarantee is weaker in one respect and stronger in another.
  case incomparable

  /// Compares consistency models. Returns `nil` if they are equivalent.
  ///
  /// - Parameter required: The models whose loss makes the result `weaker`, regardless of any gain.
  package init?(from old: ModelSet, to new: ModelSet, required: ModelSet = .none) {
    let isGain = !old.implies(new)
    // If the new models add a guarantee, assume that they also provide eventual consistency.
    // Otherwise an upgrade would appear to lose it, because a product lists only one model and most
    // stronger models do not formally imply convergence.
    let kept = isGain ? new.join(ModelSet([.eventual])) : new
    if kept.implies(old) {
      guard isGain else { return nil }
      self = .stronger
    } else {
      let isNeeded = required.models.contains { old.implies($0) && !kept.implies($0) }
      self = isGain && !isNeeded ? .incomparable : .weaker
    }
  }

  /// Compares two values of a durability fact. Returns `nil` if they are equally safe.
  ///
  /// - Parameter copies: The number of replicas. With one replica, a change from `power-loss` to
  ///   `node-loss` is not weaker, because no setting can protect against losing the only node.
  package init?(_ fact: ProvidedFact, from old: String?, to new: String?, copies: Int) {
    let (before, after) = (old.flatMap(fact.rank) ?? 0, new.flatMap(fact.rank) ?? 0)
    guard before != after else { return nil }
    let isUnavoidable = copies <= 1 && old == "power-loss" && new == "node-loss"
    self = after > before && !isUnavoidable ? .weaker : .stronger
  }

  package var losesSomething: Bool { self != .stronger }
}
