import Analysis
import Budgets
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// The gradual move of the spec's items out of a legacy store, or out of one that the plan replaces.
package struct StoreMigration {
  private struct Move {
    let item: DataNode
    let source: Node
    /// The new store, as a phrase; `nil` if nothing names one.
    var destination: String?
    /// The copy in that store, if the spec declares one.
    var copy: DataNode?
    /// Whether the user has yet to choose the destination.
    var isOpen = false
  }

  private let analysis: Analysis
  private let moves: [Move]
  private let isLegacy: Bool

  init(_ target: TargetDesign) {
    let graph = target.source.facts.graph
    let isLegacyStage = graph.description.system.value.stage?.value == .legacy
    let marked = graph.stores.filter { $0.value.legacy?.value == true }
    let chosen = target.source.choices.joined().flatMap(\.resolution.needs).flatMap(\.record).map(
      \.edit.keys)
    let unfit = Self.unfitStores(of: target.analysis)
    func successor(of item: DataNode, in graph: Graph) -> DataNode? {
      graph.data.first { (copy: DataNode) -> Bool in
        guard let home = copy.home, home.role == .sourceOfTruth, home.value.legacy?.value != true
        else { return false }
        return copy.value.derivedFrom.values == [item.name] && home.name != item.home?.name
      }
    }
    analysis = target.source
    isLegacy =
      isLegacyStage || !marked.isEmpty
      || graph.services.contains { $0.value.legacy?.value == true && !$0.isExternal }
    moves = graph.data.compactMap { item in
      if item.home == nil,
        let old = graph.services.first(where: { $0.value.legacy?.value == true && !$0.isExternal }),
        !item.writers.contains(where: { $0.service === old }), item.owningService != old.name,
        item.value.derivedFrom.isEmpty, let new = target.analysis.facts.graph.item(item.name)?.home
      {
        return Move(item: item, source: old, destination: new.label)
      }
      guard let store = item.home, item.value.derivedFrom.isEmpty, !store.isCache,
        !store.isInProcess
      else {
        return nil
      }
      var move = Move(item: item, source: store)
      let new = target.analysis.facts.graph.item(item.name)?.home
      if graph.description.system.value.stage?.value != .greenfield, !target.isProposal {
        if let new, let old = store.product, let product = new.product,
          new.name != store.name || product.id != old.id
        {
          move.destination =
            graph.store(new.name) != nil && new.name != store.name ? new.label : product.name
          return move
        }
        if chosen.contains(["stores", store.name, "product"]) || unfit.contains(store.name) {
          return move
        }
      }
      guard
        marked.isEmpty
          ? isLegacyStage && store.role == .sourceOfTruth : marked.contains(identical: store)
      else { return nil }
      move.copy = successor(of: item, in: graph)
      move.destination = successor(of: item, in: target.analysis.facts.graph)?.home?.label
      move.isOpen = move.destination == nil
      return move
    }
  }

  /// The databases with a confirmed finding that only another product can close.
  private static func unfitStores(of analysis: Analysis) -> Set<String> {
    let names = analysis.findings.filter {
      !$0.isAccepted && !$0.isPresumed && $0.subject.kind == .store
        && analysis.knowledge.archetypes.replacementRules.contains($0.rule.id)
    }.map(\.subject.name)
    // A queue that carries no events is a database, because its role is only a default.
    return Set(
      names.compactMap(analysis.facts.graph.store).filter {
        $0.isSourceOfTruth || $0.role == .broker && $0.value.role == nil && $0.messaging.isEmpty
      }.map(\.name))
  }

  package var question: String? {
    list(moves.filter(\.isOpen).map(\.item.label)).map {
      "Which store takes over \($0)? Mark the old store `legacy: true`, and declare each copy in the new one with `derived_from`. "
    }
  }

  package var phases: [String] {
    guard isLegacy || !moves.isEmpty else { return [] }
    let copies = moves.compactMap(\.copy)
    let items = moves.map(\.item) + copies
    let users = unique(items.flatMap { $0.readers + $0.writers }).filter { !isCopying($0) }
    let writers = users.filter { $0.writes.contains { items.contains(identical: $0) } }
    let readers = users.filter { !writers.contains(identical: $0) }
    let routes = moves.groups { [$0.source.name, $0.destination] }.map { alike in
      "\(list(alike.map(\.item.label)) ?? "") from \(alike[0].source.label) to \(alike[0].destination ?? "its successor")"
    }
    let rivals = writers.filter { $0.writes.contains { copies.contains(identical: $0) } }
    let reverse = moves.flatMap(\.item.writers).filter(isCopying)
    let old = list(moves.map(\.source.label)) ?? "the old system"
    let preparations = [
      list(rivals.map(\.label)).map { "have \($0) write only to \(old)" },
      list(reverse.map(\.label)).map {
        "stop \($0) and reconcile both sides with the business records"
      },
    ].compactMap(\.self)
    let regions = Set(copies.compactMap(\.home).flatMap(\.allRegions))
    let cutOff = writers.filter {
      $0.plan.requirements.onPartition?.value == .continue && !regions.isEmpty
        && !regions.isSuperset(of: $0.clientRegions)
    }
    let figures: Figures = [
      "warning": list(cutOff.map(\.label)).map {
        "This puts a network link between \($0) and the data, so settle `on_partition` first. "
      } ?? "",
      "routes": routes.isEmpty
        ? "the data of the old system to the new one" : routes.joined(separator: ", and "),
      "old": old,
      "new": moves.isEmpty || moves.contains { $0.destination == nil }
        ? "the new store" : list(moves.compactMap(\.destination)),
      "first": preparations.isEmpty ? "" : "First \(preparations.joined(separator: ", and ")). ",
      "early": list(readers.filter { !needsCurrentData($0) }.map(\.label))
        ?? "the reads that tolerate stale data",
      "writers": list(writers.map(\.label)) ?? "the writes",
      "late": list(readers.filter(needsCurrentData).map(\.label)).map {
        ", and the reads of \($0), which must be current"
      } ?? "",
    ]
    let texts = FigureTexts(figures, subject: "")
    return analysis.knowledge.archetypes.migration.map { texts.fill($0) }
  }

  /// Whether the operation only carries changes between an item and its copy.
  private func isCopying(_ operation: OperationNode) -> Bool {
    !operation.isRequest
      && moves.contains { move in
        guard let copy = move.copy else { return false }
        let polled: [DataNode] =
          if case .poll(let item, _) = operation.plan.trigger { [item] } else { [] }
        return operation.writes.contains(identical: copy)
          || operation.writes.contains(identical: move.item)
            && (operation.reads + polled).contains(identical: copy)
      }
  }

  /// Whether an operation cannot read a lagging copy, because it has side effects or requires
  /// current data.
  private func needsCurrentData(_ operation: OperationNode) -> Bool {
    guard operation.writes.allSatisfy({ !$0.value.derivedFrom.isEmpty }), operation.calls.isEmpty,
      operation.publishes.isEmpty,
      let index = analysis.description.operations.position(of: operation.name)
    else { return true }
    let needs = analysis.operations[index].needs
    return !needs.session.isEmpty || needs.age == .zero
      || needs.consistency.contains { $0 != .eventual } && needs.age == nil
  }

  private func list(_ names: [String]) -> String? {
    names.isEmpty ? nil : English.list(unique(names))
  }
}
