import Budgets
import Diagnostics
import Expressions
import Knowledge
import Parallel
import SystemModel
import SystemGraph
import FactDefinitions

/// Stage 1: builds the facts for a spec.
///
/// Order matters only if one fact depends on another. Components are linked first, then stores get
/// their products' guarantees, and then the computed facts are filled in. The type is `Sendable`
/// because each thread writes to different records.
struct FactBuilder: @unchecked Sendable {
  let description: SystemDescription
  let knowledge: KnowledgeBase
  private let base: FactBase
  let graph: Graph
  private let assumed: AssumedValues

  init(
    _ description: SystemDescription, file: SourceFile, knowledge: KnowledgeBase,
    simulations: QuorumSimulation.Cache? = nil
  ) {
    self.description = description
    self.knowledge = knowledge
    assumed = AssumedValues(knowledge)
    graph = Graph(
      description,
      distances: Distances(description, known: knowledge.regions, defaults: assumed.distances),
      defaults: assumed.shared)
    base = FactBase(file: file, graph: graph, simulations: simulations ?? .init())
  }

  /// Builds the facts and estimates. `overrides` replaces store settings, keyed by store name.
  func build(overrides: [String: [String: String]] = [:]) -> (FactBase, SystemNumbers) {
    let (system, products) = fillComponents(overrides: overrides)
    // The budgets read no facts or estimates, so another core computes them meanwhile.
    let budgets = Background { BudgetSheet(graph, knowledge: knowledge) }
    let numbers = NumbersBuilder(graph: graph, assumed: assumed, simulations: base.simulations)
      .build()
    base.lazyEstimates = Once { [all = numbers.operations] in all }
    fillOperations(products, numbers)
    base.budgets = budgets.take()
    finish(system)
    BudgetFacts(base: base).fill()
    let matrix = FaultMatrix(graph: graph, assumed: assumed, budgets: base.budgets)
    base.faultMatrix = matrix
    FaultFacts.fill(graph, from: matrix)
    MarginFacts(base: base, model: MarginModel(matrix: matrix, knowledge: knowledge)).fill()
    return (base, numbers)
  }

  /// Builds the facts that do not depend on estimates or budgets. The others stay unknown.
  func buildWithoutEstimates() -> FactBase {
    let (system, products) = fillComponents(overrides: [:])
    fillOperations(products, nil)
    finish(system)
    return base
  }

  /// Builds the facts and the budgets. The facts that depend on estimates stay unknown.
  func buildWithBudgets() -> FactBase {
    let (system, products) = fillComponents(overrides: [:])
    let numbers = NumbersBuilder(graph: graph, assumed: assumed, simulations: base.simulations)
    base.lazyEstimates = Once { numbers.build().operations }
    fillOperations(products, nil)
    base.budgets = BudgetSheet(graph, knowledge: knowledge)
    finish(system)
    BudgetFacts(base: base).fill()
    return base
  }

  private func finish(_ system: Expressions.Record) {
    fillSystem(system)
    CatalogFacts(base: base, graph: graph).fill()
    FitFacts(graph: graph, knowledge: knowledge, budgets: base.budgets).fill()
    DeployabilityFacts(base: base, graph: graph, knowledge: knowledge).fill()
    collectSubjects(system)
  }

  /// Links the graph and fills in the facts about everything except the operations and the system.
  private func fillComponents(overrides: [String: [String: String]])
    -> (system: Expressions.Record, products: ProductStage)
  {
    Linker(graph: graph).link { knowledge.product(named: $0) }
    let system = fill(
      Expressions.Record(type: FactTypes.system.type, path: ""), FactTypes.system, nil, graph)
    let topology = fill(
      Expressions.Record(type: FactTypes.topology.type, path: "topology"), FactTypes.topology,
      RecordView(description.topology?.value ?? Topology()), graph)
    topology.values[topology.type.index(of: "regions")!] = .records(
      (description.topology?.regions.entries ?? []).map { entry in
        let record = Expressions.Record(
          type: FactTypes.region.type, path: "topology.regions.\(entry.name)")
        fillSpecified(record, FactTypes.region, RecordView(entry.value))
        compute(record, FactTypes.region, entry.name)
        return record
      })
    topology.values[topology.type.index(of: "links")!] = .records(
      (description.topology?.links.values ?? []).enumerated().map { index, link in
        let record = Expressions.Record(type: FactTypes.link.type, path: "topology.links[\(index)]")
        fillSpecified(record, FactTypes.link, RecordView(link))
        compute(record, FactTypes.link, link)
        return record
      })
    let team = fill(
      Expressions.Record(type: FactTypes.team.type, path: "team"), FactTypes.team,
      description.team.map { RecordView($0.value) }, graph)
    base.globals = [.record(system), .record(topology), .record(team)]
    fillStores()
    let products = ProductStage(knowledge: knowledge, base: base, graph: graph)
    products.run(overrides: overrides)
    CopyAges.resolve(graph)
    fillRest()
    return (system, products)
  }

  // MARK: Specified facts

  /// Copies each store's spec fields to its facts. This runs first because product guarantees
  /// depend on those fields.
  private func fillStores() {
    for node in graph.stores { fillSpecified(node.record, FactTypes.store, RecordView(node.value)) }
  }

  /// Fills the facts about components and data items once store guarantees are known.
  private func fillRest() {
    for node in graph.services {
      fillSpecified(node.record, FactTypes.service, RecordView(node.value))
      compute(node.record, FactTypes.service, Located(node: node, graph: graph))
    }
    inChunks(graph.stores) { builder, node in
      builder.compute(node.record, FactTypes.store, Located(node: node, graph: builder.graph))
    }
    for node in graph.coordination {
      fillSpecified(node.record, FactTypes.coordination, RecordView(node.value))
      compute(node.record, FactTypes.coordination, Located(node: node, graph: graph))
    }
    for node in graph.detections {
      fillSpecified(node.record, FactTypes.detection, RecordView(node.value))
      compute(node.record, FactTypes.detection, Located(node: node, graph: graph))
    }
    for node in graph.changes {
      fillSpecified(node.record, FactTypes.change, RecordView(node.value))
      compute(node.record, FactTypes.change, Located(node: node, graph: graph))
    }
    for node in graph.automation {
      fillSpecified(node.record, FactTypes.automation, RecordView(node.value))
      compute(node.record, FactTypes.automation, Located(node: node, graph: graph))
    }
    inChunks(graph.data) { builder, node in
      builder.fillSpecified(node.record, FactTypes.data, RecordView(node.value))
      builder.compute(node.record, FactTypes.data, Located(node: node, graph: builder.graph))
    }
  }

  private func fillOperations(_ products: ProductStage, _ numbers: SystemNumbers?) {

    inChunks(Array(graph.operations.indices)) { builder, index in
      let node = builder.graph.operations[index]
      if !node.effectiveStores.isEmpty { products.fillOwnStores(node) }
      builder.fillSpecified(node.record, FactTypes.operation, RecordView(node.value))
      builder.fillPlan(node)
      builder.compute(
        node.record, FactTypes.operation, Located(node: node, graph: builder.graph))
      guard let numbers else { return }
      let survive = node.plan.requirements.survive
      builder.compute(
        node.record, OperationNumberFacts.computations,
        .init(numbers: numbers.operations[index], mustSurvive: survive?.value))
    }
  }

  /// Runs `work` on each node in parallel.
  private func inChunks<Part: Sendable>(
    _ nodes: [Part], _ work: @Sendable (FactBuilder, Part) -> Void
  ) {
    _ = Chunks.map(nodes, smallest: 16) { part in
      for node in part { work(self, node) }
    }
  }

  func fillSpecified<Context>(
    _ record: Expressions.Record, _ layout: RecordLayout<Context>, _ view: RecordView
  ) {
    FactTypes.nested.fill(record, from: view, layout.stated)
  }

  // MARK: Computed facts

  /// Computes the record's derived facts. If a computation returns `unstated`, the fact keeps its
  /// current value. In a new record, that value is an unknown that refers to the fact itself.
  func compute<Context>(
    _ record: Expressions.Record, _ layout: RecordLayout<Context>, _ context: Context
  ) {
    compute(record, layout.computed, context)
  }

  private func compute<Context>(
    _ record: Expressions.Record, _ facts: [Computation<Context>], _ context: Context
  ) {
    for fact in facts {
      let value = fact.compute(context)
      if value.isUnknown {
        if case .stated = record.origin(of: fact.place) { continue }
        record.setOrigin(of: fact.place, .unknown)
      } else {
        record.values[fact.place] = value
      }
    }
  }

  private func fill<Context>(
    _ record: Expressions.Record, _ layout: RecordLayout<Context>, _ view: RecordView?,
    _ context: Context
  ) -> Expressions.Record {
    if let view { fillSpecified(record, layout, view) }
    return record
  }

  private func fillSystem(_ system: Expressions.Record) {
    let info = RecordView(description.system.value)
    let whole = RecordView(description)
    var origins = [FactOrigin](repeating: .computed, count: system.values.count)
    func copy(_ view: RecordView, _ index: Int, path: String) {
      let field = view.fields[index]
      guard let factIndex = system.type.index(of: field.key) else { return }
      if let stated = view.field(index) {
        system.values[factIndex] = FactTypes.nested.value(
          stated.value, path: path, key: field.key)
        origins[factIndex] = .stated(stated.span)
      } else if let fallback = field.default {
        system.values[factIndex] = FactTypes.nested.value(
          fallback, path: path, key: field.key)
        origins[factIndex] = .assumed
      } else if field.key == "constraints" {
        // Omitting `constraints` means that there are none.
        system.values[factIndex] = .record(
          FactTypes.nested.record(RecordView(Constraints()), path: field.key))
      } else {
        origins[factIndex] = .unknown
      }
    }
    for index in info.fields.indices { copy(info, index, path: "system") }
    for (index, field) in whole.fields.enumerated() where FactTypes.topLevelKeys.contains(field.key)
    {
      copy(whole, index, path: "")
    }
    system.origins = origins
    compute(system, FactTypes.system, graph)
    if case .record(let topology) = base.globals[1] { compute(topology, FactTypes.topology, graph) }
    if case .record(let team) = base.globals[2] { compute(team, FactTypes.team, graph) }
  }

  private func collectSubjects(_ system: Expressions.Record) {
    func subjects(_ kind: SubjectKind, _ nodes: [Node]) {
      base.subjects[kind] = nodes.map {
        Subject(kind: kind, name: $0.name, record: $0.record, span: $0.span, graph: graph)
      }
    }
    base.subjects[.system] = [
      Subject(
        kind: .system, name: description.system.value.name.value, record: system,
        span: description.system.value.name.span, graph: graph)
    ]
    subjects(.operation, graph.operations)
    subjects(.data, graph.data)
    subjects(.store, graph.stores)
    subjects(.service, graph.services)
    subjects(.coordination, graph.coordination)
    subjects(.failureDetection, graph.detections)
    subjects(.change, graph.changes)
    subjects(.automation, graph.automation)
  }
}
