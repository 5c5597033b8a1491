import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Finds the items of a new system that belong in memory or in a column store. The `store-kind`
/// decision topic decides this from each item's requirements and load.
struct StoreFit {
  /// An item that a general database holds, although it belongs elsewhere.
  struct Misplacement: Sendable {
    let item: String
    /// The problem, as a sentence.
    let text: String
  }

  private let facts: FactBase
  private var kinds: [String: Archetype.Kind] = [:]

  init(_ facts: FactBase, _ knowledge: KnowledgeBase) {
    self.facts = facts
    guard facts.graph.description.isNew,
      let topic = knowledge.topics.first(where: { $0.id == StoreChoice.topic })
    else { return }
    for item in facts.all(.data) {
      let best = facts.options(of: topic, for: item).first.flatMap {
        Archetype.Kind(rawValue: $0.option.id)
      }
      if best == .memory || best == .columns { kinds[item.name] = best }
    }
  }

  /// Whether a store is of the kind that one of its items calls for.
  func isCalledFor(_ profile: StoreProfile) -> Bool {
    profile.ownItems.contains { kinds[$0.name] != nil && kinds[$0.name] == profile.archetype?.kind }
  }

  func misplacements(in profile: StoreProfile) -> [Misplacement] {
    guard profile.archetype?.isGeneral == true, !profile.isOnClients, !profile.isAtSites else {
      return []
    }
    let items = profile.ownItems
    let critical = items.filter {
      kinds[$0.name] == nil && $0.value.derivedFrom.isEmpty && !$0.isOf(.analytics, .telemetry)
    }
    return items.compactMap { item in
      switch kinds[item.name] {
      case .memory:
        Misplacement(
          item: item.name,
          text:
            "It keeps \(item.label) in a durable database, although that data is busy and may be lost."
        )
      case .columns where !critical.isEmpty:
        Misplacement(
          item: item.name,
          text:
            "It keeps the bulk data in \(item.label) in the same database as \(critical.labels).")
      default: nil
      }
    }
  }

  /// Whether an operation writes several stores only because of its incidental writes to an item
  /// that belongs in memory or in a column store.
  func splits(_ name: String) -> Bool {
    guard let operation = facts.graph.operation(name), operation.effects.isEmpty else {
      return false
    }
    let others = operation.writes.filter {
      kinds[$0.name] == nil || !facts.budgets.isIncidental(operation, to: $0)
    }
    return others.count < operation.writes.count && unique(others.compactMap(\.home)).count < 2
  }
}
