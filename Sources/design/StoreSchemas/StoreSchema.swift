import Analysis
import Design
import Knowledge
import SystemGraph

/// What to create in one store, and how each operation uses it.
package struct StoreSchema {
  enum Output {
    case sql(SQLDialect)
    case keys(KeyLayout.Interface)
    case nothing
  }

  let model: StoreModel
  let output: Output
  /// The blueprint instances whose tables are in this store.
  private var blueprints: [BlueprintDesign] = []

  package var name: String { model.store.name }
  /// A message for each collision in which different names in the spec map to the same identifier.
  package var conflicts: [String] { script == nil && layout == nil ? [] : model.conflicts }

  package init(_ store: StoreNode, in graph: Graph) {
    model = StoreModel(store, in: graph)
    output = Output(store)
  }

  /// The schemas of a design's stores, apart from those that hold neither data nor events.
  package static func all(of target: TargetDesign) -> [StoreSchema] {
    let graph = target.analysis.facts.graph
    return graph.stores.filter { !$0.data.isEmpty || !$0.messaging.isEmpty }.map {
      var schema = StoreSchema($0, in: graph)
      schema.blueprints = target.analysis.blueprints.filter { $0.stores.contains(schema.name) }
      return schema
    }
  }

  var script: SQLScript? {
    if case .sql(let dialect) = output { SQLScript(model: model, dialect: dialect) } else { nil }
  }

  private var layout: KeyLayout? {
    if case .keys(let interface) = output {
      KeyLayout(model: model, interface: interface)
    } else {
      nil
    }
  }

  /// The name of the SQL dialect, or `nil` if the store gets no SQL.
  package var dialect: String? { script?.dialect.rawValue }

  /// A script that a client can load. For a store without SQL, it has only comments.
  package var text: String {
    let isPostgreSQL = script?.dialect == .postgreSQL
    return ownText
      + BlueprintScript(designs: blueprints, model: model, isPostgreSQL: isPostgreSQL).text
  }

  private var ownText: String {
    let head = "-- store: \(Names.word(name))"
    if let script {
      let shards =
        model.store.partitions?.count.value ?? 1 > 1
        ? "\n-- The store is sharded. Keep the rows of one transaction, and of one unique key, on one shard."
        : ""
      return "\(head), in \(script.dialect.rawValue)\(shards)\n"
        + (script.text.isEmpty ? "" : "\n\(script.text)\n")
    }
    var lines = ["No SQL, because \(reason)."]
    if let layout {
      lines += ["", "Keys and indexes:"] + keys.map { "  \($0)" } + ["", "Writes:"]
      lines +=
        (model.procedures.flatMap(layout.writes) + [layout.atomicity].compactMap(\.self))
        .map { "  \($0)" }
    }
    return ([head] + lines.map { $0.isEmpty ? "--" : "-- \($0)" }).map { $0 + "\n" }.joined()
  }

  private var reason: String {
    guard let product = model.store.product else { return "its product is not in the catalog" }
    let name = product.name.filter { !$0.isNewline }
    if model.store.role == .cache {
      return "it is a cache, whose entries take the keys of their source"
    }
    return [.relational, .analytics].contains(product.family)
      ? "dsdesign writes only the PostgreSQL and MySQL dialects, and the catalog lists neither for \(name)"
      : "\(name) is not a relational database"
  }

  // MARK: Excerpts for reports

  /// For a store without SQL, the key and the indexes of each table, with names in backticks.
  package var keys: [String] { layout?.tables ?? [] }
}

extension StoreSchema.Output {
  init(_ store: StoreNode) {
    let interfaces = store.product?.interfaces ?? []
    let isPostgreSQL = interfaces.contains("postgresql")
    let isMySQL = !interfaces.isDisjoint(with: ["mysql", "mariadb"])
    if isPostgreSQL || isMySQL {
      // If a product offers both PostgreSQL and MySQL, its engine setting selects the dialect.
      let engine = store.engineSetting ?? ""
      self = .sql(isPostgreSQL && (!isMySQL || engine.hasPrefix("postgres")) ? .postgreSQL : .mySQL)
    } else if store.role != .cache, !store.data.isEmpty,
      let interface = KeyLayout.Interface.allCases.first(where: {
        interfaces.contains($0.rawValue)
          || $0 == .relational && store.product?.family == .relational
      })
    {
      self = .keys(interface)
    } else {
      self = .nothing
    }
  }
}
