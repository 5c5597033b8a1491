import Diagnostics
import Knowledge
import SystemModel
import YAMLDocument

/// A design in progress: a spec, and the choices that produced it.
struct Sketch: Sendable {
  var tree: SpecTree
  let selection: Selection
  var choices: [TargetDesign.Choice] = []
  /// The stores that the design adds or completes, in order.
  var placements: [(name: String, placement: Placement)] = []
  /// The regions that the data of a store must not leave. The list is empty if there is no such limit.
  var permittedRegions: [String: [String]] = [:]
  /// The service that has each store to itself.
  var owners: [String: String] = [:]
  /// How the busy rows of each item are split.
  var splits: [String: DecidingFact.Split] = [:]
  var moves: [Variation] = []
  /// The moves that replace several stores with a new one.
  var merges: [Variation] = []
  /// The user's constraints that this design deliberately breaks, to find out what they cost.
  var broken: [String] = []
  /// Why the sketch cannot be completed.
  var obstacles: [String] = []

  var operations: SpecTree.Section {
    get { tree["operations"] }
    _modify { yield &tree["operations"] }
  }
  var data: SpecTree.Section {
    get { tree["data"] }
    _modify { yield &tree["data"] }
  }
  var stores: SpecTree.Section {
    get { tree["stores"] }
    _modify { yield &tree["stores"] }
  }
  var services: SpecTree.Section {
    get { tree["services"] }
    _modify { yield &tree["services"] }
  }

  var hasResidentData: Bool { permittedRegions.values.contains { !$0.isEmpty } }

  func placement(of store: String?) -> Placement? {
    placements.first { $0.name == store }?.placement
  }

  /// Returns the selected alternative or else the first one, and offers the others to the search.
  mutating func choose(
    _ question: DesignQuestion, among alternatives: [DesignAnswer], remedies: [String]? = nil
  )
    -> Int
  {
    let chosen = selection[question].flatMap(alternatives.firstIndex) ?? 0
    for other in alternatives.indices where other != chosen {
      moves.append(Variation(changes: [question: alternatives[other]], remedies: remedies))
    }
    return chosen
  }

  /// Answers a yes-or-no question, by default with no. The search tries yes if `subject` has a problem.
  mutating func affirms(_ question: DesignQuestion, remedying subject: String) -> Bool {
    choose(question, among: [.no, .yes], remedies: [subject]) == 1
  }

  /// Lists a guessed value under `unconfirmed`, so that it is not mistaken for a measurement. Does
  /// nothing without a cost budget, because only the budget check depends on the distinction.
  mutating func markAsGuess(_ key: String, of name: String, in section: String) {
    guard tree.rest["constraints", "budget"] != nil else { return }
    let value = tree[section][name][key]
    tree.rest["unconfirmed", "\(section).\(name).\(key)"] = value
  }

  /// Adds a data item under a free name, and returns the name.
  mutating func addItem(_ name: String, _ value: YAMLValue) -> String {
    let name = unusedName(name, data.contains)
    data[name] = value
    return name
  }

  /// Adds a store or a service under a name that neither section uses.
  mutating func addComponent(_ name: String, to section: String, _ value: YAMLValue) -> String {
    let name = unusedName(name) { stores.contains($0) || services.contains($0) }
    tree[section][name] = value
    return name
  }

  /// Adds a background operation, which does not inherit the SLOs of client requests.
  ///
  /// - Parameter source: An operation whose service also runs the new one.
  @discardableResult
  mutating func addWorker(_ name: String, beside source: String?, _ value: YAMLValue) -> String {
    let name = unusedName(name, operations.contains)
    let shared = tree.rest["requirements"]
    var worker: YAMLValue = ["service": source.flatMap { operations[$0]["service"] }]
    worker.fill(value)
    if shared?["on_partition"] != nil { worker.fill(["requirements": ["on_partition": "refuse"]]) }
    if shared?["consistency"] != nil { worker.fill(["requirements": ["consistency": "eventual"]]) }
    operations[name] = worker
    return name
  }

  /// Applies `edit` to the YAML of an operation and of each of its steps.
  mutating func editParts(of operation: String, _ edit: (inout YAMLValue) -> Void) {
    var value = operations[operation]
    edit(&value)
    value["steps"] = value["steps"].map {
      .list(
        $0.items.map { step in
          var step = step
          edit(&step)
          return step
        })
    }
    operations[operation] = value
  }

  /// Adds `details` to the entry `name` under `key`, such as `stock` under `writes`, wherever the
  /// operation or its steps list that entry.
  mutating func fill(_ key: String, _ name: String, of operation: String, _ details: YAMLValue) {
    editParts(of: operation) { $0[key, name]?.fill(details) }
  }

  /// Removes an operation's reads or writes of an item, and returns the details of the first.
  @discardableResult
  mutating func remove(_ key: String, _ item: String, from operation: String) -> YAMLValue? {
    var details: YAMLValue?
    editParts(of: operation) { part in
      details = details ?? part[key, item]
      part[key, item] = nil
      if part[key] == [:] { part[key] = nil }
    }
    return details
  }

  /// Moves the operation-level `update` key into each write, so that new writes do not inherit it.
  mutating func spellOutUpdates(of operation: String) {
    guard let update = operations[operation].take("update") else { return }
    editParts(of: operation) { part in
      for item in part["writes"]?.keys ?? [] where part["update"] == nil {
        part["writes", item]?.fill(["update": update])
      }
    }
  }
}

extension SpecTree {
  /// Returns `nil` if the tree is not a valid spec.
  func read(for input: DesignInput) -> (spec: SystemDescription, file: SourceFile)? {
    let file = file(named: Designer.fileName)
    return SystemDescription.read(file, uses: .keeping(input.spec.blueprints)).0.map { ($0, file) }
  }
}
