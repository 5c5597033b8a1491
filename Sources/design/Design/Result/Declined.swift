import Analysis
import Budgets
import Diagnostics
import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// An operation that the design omits, because it would need an unreasonable cost or cluster size.
package struct Declined: Sendable {
  package let operation: String
  /// The items that no other operation uses.
  package let items: [String]
  /// The cost or cluster size of the best design that includes the operation, as a clause.
  package let reason: String

  /// The YAML key under which the generated spec keeps the omitted entries. The analysis ignores
  /// it.
  package static let key = "x-not-designed"
  /// The multiple of the budget above which a design is unreasonable.
  private static let budgetFactor = 3.0
  /// A store is unreasonable if it has at least this many nodes for fewer than this many bytes.
  private static let cluster = (nodes: 12, bytes: 100e6)
  /// The baseline monthly cost of a small system in dollars, which omitting operations cannot
  /// avoid.
  private static let floor = 1000.0
  /// The most operations that are left out.
  private static let limit = 2

  /// Designs a spec, and leaves out its busiest operations if that is what makes the design reasonable.
  static func designing(_ input: DesignInput, by design: (DesignInput) -> TargetDesign)
    -> TargetDesign
  {
    let whole = design(input)
    guard input.analysis.facts.graph.isUnbuilt, whole.obstacles.isEmpty else { return whole }
    var current = whole
    var declined: [Declined] = []
    while let next = Declined(in: current) {
      declined.append(next)
      if declined.count == input.spec.operations.entries.count {
        var none = TargetDesign(analysis: input.analysis)
        none.obstacles = declined.map(\.sentence)
        return none
      }
      guard declined.count <= limit,
        let rest = input.analysis.without(declined).flatMap(DesignInput.init(_:))
      else { return whole }
      let smaller = design(rest)
      guard smaller.obstacles.isEmpty, smaller.score.cost.total < current.score.cost.total / 2
      else {
        return whole
      }
      current = smaller
    }
    current.source = input.analysis
    current.declined = declined
    return current
  }

  package var sentence: String { "dsdesign cannot design \(code(operation)): \(reason)." }

  /// Whether the busiest of a store's original items has a size. If not, the store's size is unknown.
  private static func hasSizesForItsLoad(_ store: StoreNode, _ source: FactBase) -> Bool {
    func rate(_ item: DataNode) -> Double {
      let users = source.graph.item(item.name).map { $0.readers + $0.writers } ?? []
      return users.reduce(0) { $0 + source.budgets.rate(of: $1) }
    }
    return store.data.max { rate($0) < rate($1) }?.hasSize == true
  }

  /// Returns `nil` if the design is reasonable, or if no operation can be omitted.
  private init?(in design: TargetDesign) {
    let cost = design.score.cost
    let facts = design.analysis.facts
    let budget = design.source.description.constraints?.value.budget?.value.dollars ?? .infinity
    let cluster = facts.graph.stores.map {
      StoreProfile($0, in: facts, knowledge: design.analysis.knowledge)
    }.first {
      $0.store.isSourceOfTruth && $0.nodes >= Self.cluster.nodes && $0.bytes > 0
        && $0.bytes < Self.cluster.bytes && $0.archetype?.kind != .memory && !$0.isOnClients
        && !$0.isAtSites && Self.hasSizesForItsLoad($0.store, design.source.facts)
    }
    let price =
      "about \(dollarText(cost.total)) a month\(cost.proviso(in: design.analysis.description))"
    if let cluster {
      reason =
        "the best design that it knows takes \(cluster.nodes) nodes for \(sizeText(rounded(cluster.bytes))) of data, at \(price)"
    } else if cost.leastTotal(in: facts) > max(Self.budgetFactor * budget, Self.floor) {
      reason =
        "the best design that it knows costs \(price), against a budget of \(dollarText(budget))"
    } else {
      return nil
    }
    let store =
      cluster?.store
      ?? cost.lines.max { $0.dollars < $1.dollars }.flatMap { facts.graph.store($0.name) }
    let source = design.source.facts
    let users = source.graph.operations.filter { operation in
      store?.data.contains { item in
        (operation.reads + operation.writes).contains { $0.name == item.name }
      } ?? true
    }
    func load(_ operation: OperationNode) -> Double {
      let sizes = (operation.reads + operation.writes).map {
        Double($0.value.itemSize?.value.bytes ?? 1)
      }
      return source.budgets.rate(of: operation) * max(1000, sizes.max() ?? 0)
    }
    // Never omit an operation that publishes events, or its consumers would be sized for no load.
    guard let busiest = users.max(by: { load($0) < load($1) }), busiest.publishes.isEmpty,
      source.graph.description.blueprints.owner(of: busiest.name, in: "operations") == nil
    else {
      return nil
    }
    operation = busiest.name
    items = unique(busiest.reads + busiest.writes).filter { item in
      (item.readers + item.writers).allSatisfy { $0 === busiest }
    }.map(\.name)
  }
}

extension Analysis {
  /// Analyzes the spec with the declined entries moved under an ignored key. Returns `nil` if the
  /// spec is invalid without them.
  fileprivate func without(_ declined: [Declined]) -> Analysis? {
    guard var tree = SpecTree(facts.file) else { return nil }
    var moved: YAMLValue = [:]
    for (section, names) in [
      ("data", declined.flatMap(\.items)), ("operations", declined.map(\.operation)),
    ] {
      for name in names { moved[section, name] = tree[section][name] }
      tree[section] = tree[section].filter { !names.contains($0) }
    }
    guard
      var editor = tree.text(editing: facts.file).editor.applying([
        SpecEdit([Declined.key], to: moved)
      ])
    else { return nil }
    editor.finish(comments: [])
    let file = editor.files.count == 1 ? editor.files[0] : SourceFile(joining: editor.files)
    return evaluating(file)
  }
}
