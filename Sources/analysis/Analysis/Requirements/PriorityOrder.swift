import Knowledge
import SystemModel

/// The order in which goals are kept if requirements conflict.
package struct PriorityOrder: Sendable {
  /// Every goal, with the most important first.
  package let goals: [Priority]
  private let stated: [Priority]

  /// Reads the spec's priorities. Unless it ranks them, correctness is first and durability second.
  package init(_ spec: SystemDescription) {
    stated = spec.priorities.values
    var goals = stated
    if !goals.contains(.correctness) { goals.insert(.correctness, at: 0) }
    if !goals.contains(.durability), let index = goals.firstIndex(of: .correctness) {
      goals.insert(.durability, at: index + 1)
    }
    for goal in Priority.allCases where !goals.contains(goal) { goals.append(goal) }
    self.goals = goals
  }

  /// Chooses among the options that resolve a conflict.
  ///
  /// - Parameter kept: For each option, the conflicting goals that it preserves.
  /// - Returns: The first option that preserves the most important goal, and that goal. The result
  ///   is `nil` if the spec has no priorities, or if they do not distinguish the options.
  func choose(keeping kept: [[Priority]]) -> (index: Int, by: Priority)? {
    guard !stated.isEmpty else { return nil }
    for goal in goals {
      let keeping = kept.indices.filter { kept[$0].contains(goal) }
      if let first = keeping.first, keeping.count < kept.count { return (first, goal) }
    }
    return nil
  }
}

extension RequirementKind {
  /// The goal that the requirement serves.
  package var goal: Priority {
    switch self {
    case .consistency, .staleness, .ordering, .atomicity, .exactlyOnce, .session, .invariants,
      .byzantine, .residency, .constraints:
      .correctness
    case .budget: .cost
    case .dataLoss, .keepFor: .durability
    case .latency, .deadline: .latency
    case .survive, .availability, .onPartition, .recoveryTime, .tolerateFaults: .availability
    }
  }
}
