import Expressions
import Knowledge
import SystemGraph
import SystemModel

extension Finding {
  /// The kind of evidence that supports the finding.
  package var grounds: Grounds {
    if violation != nil { return .trace }
    let premises = derivation.premises.map { (keys: $0.path.split(separator: "."), premise: $0) }
    guard !premises.isEmpty else {
      return broken.map(Self.isCalculated) == true ? .calculation : .pattern
    }
    let isDocumented = premises.contains { keys, premise in
      // A premise whose value is `false` does not make the finding one that product documentation
      // supports. It means only that the product lacks a feature that would avoid the problem.
      guard premise.origin != .unknown, premise.value != .bool(false), let last = keys.last else {
        return false
      }
      let stores =
        ["provided", "missing"].contains(last)
        ? subject.graph.operation(subject.name)?.stores ?? []
        : keys.count > 2 && keys[0] == "stores"
          && (keys[2] == "settings" || ProvidedFact(rawValue: String(last)) != nil)
          ? [subject.graph.store(String(keys[1]))].compactMap(\.self) : []
      return stores.contains { $0.product != nil }
    }
    if isDocumented { return .documentedBehavior }
    let quantities = premises.filter { _, premise in
      switch premise.value {
      case .duration, .double: true
      default: false
      }
    }
    let isCalculated =
      quantities.count > 1
      || premises.contains { Self.calculatedFacts.contains($0.keys.last ?? "") }
    return isCalculated ? .calculation : .pattern
  }

  private static let calculatedFacts: Set<Substring> = [
    "overloads", "budgets", "margins", "gaps", "load_factor", "latency", "voters",
    "zone_loss_stops",
    "region_loss_stops",
  ]

  private static func isCalculated(_ kind: RequirementKind) -> Bool {
    ![.consistency, .session, .ordering, .atomicity, .exactlyOnce, .invariants].contains(kind)
  }
}
