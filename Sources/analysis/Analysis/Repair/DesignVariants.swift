import Expressions
import Knowledge
import SystemGraph
import FactDefinitions

/// A variant of the design in which one store has different settings or a different product.
///
/// A variant copies only the nodes and facts that the change affects. It shares the rest with the
/// analyzed design and never modifies that design.
struct DesignVariant {
  let store: StoreNode
  let operations: [OperationNode]
  /// The overrides that redirect a rule's reads from the original records to the variant's copies.
  let supposition: Supposition
}

/// Builds variants of a design.
final class DesignVariants {
  private let facts: FactBase
  private let stage: ProductStage
  /// The requirements of each operation, by name.
  let needs: [String: Needs]
  private var byGuarantees: [Guarantees: ChangedStore] = [:]
  private var configurations: [Deployment: ProductConfiguration] = [:]
  private var choices: [String: SettingChoices] = [:]

  /// A store and the product that it runs. A `nil` product stands for the store's own product.
  private struct Deployment: Hashable {
    let store: String
    let product: String?
  }

  private struct Guarantees: Hashable {
    let deployment: Deployment
    let provided: ProvidedFacts
  }

  struct ChangedStore {
    let node: StoreNode
    /// Copies of the records of the store's first `dataLimit` data items.
    let data: [Expressions.Record]

    var records: [Expressions.Record] { [node.record] + data }
  }

  private static let dataLimit = 32

  var graph: Graph { facts.graph }

  init(knowledge: KnowledgeBase, facts: FactBase, operations: [OperationAnalysis]) {
    self.facts = facts
    stage = ProductStage(knowledge: knowledge, base: facts, graph: facts.graph)
    needs = Dictionary(operations.map { ($0.subject.name, $0.needs) }) { first, _ in first }
  }

  /// Creates a builder for the same design that has separate caches, for use on another thread.
  init(like other: DesignVariants) {
    (facts, stage, needs) = (other.facts, other.stage, other.needs)
  }

  /// Builds a variant with other settings or another product, and recomputes the guarantees of
  /// `operations`.
  func variant(
    of store: StoreNode, changing settings: [String: String], product: Product? = nil,
    for operations: [OperationNode] = []
  ) -> DesignVariant {
    variant(with: changed(store, settings, product), for: operations)
  }

  /// Builds a variant with the settings of `choice`, and recomputes the guarantees of `operations`.
  func variant(of store: StoreNode, choosing choice: SettingChoice, for operations: [OperationNode])
    -> DesignVariant
  {
    variant(with: effect(of: choice, on: store).store, for: operations)
  }

  private func variant(with changed: ChangedStore, for operations: [OperationNode]) -> DesignVariant
  {
    let name = changed.node.name
    let copies = operations.map { operation in
      let copy = OperationNode(operation, using: changed.node)
      stage.applyRequestSettings(copy, only: changed.node)
      if operation.effectiveStores[name] != nil || copy.effectiveStores[name] != nil {
        stage.fillOwnStores(copy, only: changed.node)
        fill(copy.record, Self.operationFacts, copy)
      }
      gap(of: copy)?.fill(copy.record)
      return copy
    }
    return DesignVariant(
      store: changed.node, operations: copies,
      supposition: Supposition(replacingOriginalsOf: changed.records + copies.map(\.record)))
  }

  /// The setting changes that can affect a fact about the store.
  func choices(of store: StoreNode) -> SettingChoices {
    if let known = choices[store.name] { return known }
    let found = SettingChoices(store, configuration: configuration(of: store, nil))
    choices[store.name] = found
    return found
  }

  /// Returns the guarantees that another product would provide in place of the store's product.
  /// This is cheaper than building a complete variant.
  func provided(
    by product: Product, under settings: [String: String], at store: StoreNode
  ) -> ProvidedFacts {
    guard let configuration = configuration(of: store, product) else { return ProvidedFacts() }
    return configuration.outcome(after: configuration.changes(settings)).facts
  }

  func gap(of operation: OperationNode) -> GuaranteeGap? {
    needs[operation.name].map { GuaranteeGap(of: operation, needing: $0) }
  }

  private func configuration(of store: StoreNode, _ product: Product?) -> ProductConfiguration? {
    let deployment = Deployment(store: store.name, product: product?.id)
    if let known = configurations[deployment] { return known }
    configurations[deployment] =
      product.map { ProductConfiguration($0, at: store.record, facts.globals) }
      ?? stage.configuration(of: StoreNode(copying: store))
    return configurations[deployment]
  }

  private func changed(
    _ store: StoreNode, _ settings: [String: String], _ product: Product?
  ) -> ChangedStore {
    let deployment = Deployment(store: store.name, product: product?.id)
    let copy = StoreNode(copying: store)
    if let product { copy.product = product }
    stage.configure(
      copy, as: configuration(of: store, product), changing: settings, isOther: product != nil)
    let changed = derivingFacts(
      of: copy, Guarantees(deployment: deployment, provided: copy.provided))
    CatalogFacts(base: facts, graph: graph)
      .fillRemarks(copy, supposing: Supposition(replacingOriginalsOf: changed.records))
    return changed
  }

  /// Computes the derived facts of a changed store. Many settings lead to the same guarantees, so
  /// the facts are computed once for each distinct set of guarantees.
  private func derivingFacts(of store: StoreNode, _ guarantees: Guarantees) -> ChangedStore {
    if let known = byGuarantees[guarantees] {
      for fact in Self.storeFacts {
        store.record.copyValue(at: fact.place, from: known.node.record)
      }
      return ChangedStore(node: store, data: known.data)
    }
    fill(store.record, Self.storeFacts, store)
    let data = store.data.prefix(Self.dataLimit).map { item in
      let record = Expressions.Record(copying: item.record)
      fill(record, Self.dataFacts, DataNode(item, keptIn: store))
      return record
    }
    let changed = ChangedStore(node: store, data: data)
    byGuarantees[guarantees] = changed
    return changed
  }

  /// The effect of a setting choice on a store and its data.
  struct Effect {
    let store: ChangedStore
    /// The facts that change, such as `store.flush`.
    let facts: Set<String>
    /// The field names of `facts`, such as `flush` for `store.flush`.
    let fields: [String]
  }

  func effect(of choice: SettingChoice, on store: StoreNode) -> Effect {
    if let known = choice.effect { return known }
    let changed = changed(store, choice.changes, nil)
    let originals = [store.record] + store.data.prefix(Self.dataLimit).map(\.record)
    var (facts, fields): (Set<String>, [String]) = ([], [])
    for (original, copy) in zip(originals, changed.records) {
      for field in original.fields(differingFrom: copy)
      where facts.insert("\(original.type.name).\(field.name)").inserted {
        fields.append(field.name)
      }
    }
    let effect = Effect(store: changed, facts: facts, fields: fields)
    choice.effect = effect
    return effect
  }

  private func fill<Part>(
    _ record: Expressions.Record, _ computations: [Computation<Located<Part>>], _ node: Part
  ) {
    let context = Located(node: node, graph: graph)
    for fact in computations { record.values[fact.place] = fact.compute(context) }
  }

  /// The store facts to recompute for a variant. `default_writers` is excluded, because operations
  /// outside the variant keep their old settings and would appear to override the new settings.
  private static let storeFacts = FactTypes.store.computed.filter {
    $0.stratum != .products && FactTypes.store.fields[$0.place].name != "default_writers"
  }
  private static let dataFacts = FactTypes.data.computed.filter { $0.stratum != .products }
  private static let operationFacts = FactTypes.operation.computed.filter {
    ["stores", "read_stores", "written_stores"].contains(FactTypes.operation.fields[$0.place].name)
  }
}
