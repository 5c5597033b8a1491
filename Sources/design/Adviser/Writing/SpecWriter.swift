import Expressions
import SystemGraph
import SystemModel
import YAMLDocument

/// Applies the decisions' edits to the user's spec, which gives a design that can be analyzed.
package struct SpecWriter {
  /// The sections in which `SpecTree` keeps named entries.
  private static let sections = ["services", "stores", "data", "operations"]

  /// The keys that say where data is stored and read, and that change no protocol.
  private static let placementKeys = ["store", "reads_from", "session_by"]

  private let advice: SystemAdvice
  private var tree: SpecTree
  /// The names in use, and the name that each new one got.
  private var taken: Set<String>
  private var newNames: [String: String] = [:]

  /// The declared stores that have their own replicas or settings, and so get no edit.
  private var kept: Set<String> = []
  /// The new names that stand for a declared store that the edits of other data configure.
  private var guests: Set<String> = []

  private init?(_ advice: SystemAdvice) {
    guard let tree = SpecTree(advice.subjects.facts.file) else { return nil }
    let spec = advice.subjects.graph.description
    let names = [
      spec.services.names, spec.stores.names, spec.data.names, spec.operations.names,
      spec.coordination.names, spec.failureDetection.names,
      advice.subjects.geography.regions.map(\.name),
    ]
    (self.advice, self.tree, taken) = (advice, tree, Set(names.joined()))
  }

  /// Returns the complete spec, or `nil` if the user's file cannot be parsed. A store that the spec
  /// declares with only its product gets no product here, because the edits describe an algorithm.
  package static func spec(from advice: SystemAdvice) -> SpecTree? {
    guard var writer = SpecWriter(advice) else { return nil }
    let blueprints = advice.subjects.graph.description.blueprints
    writer.tree.listEntries(of: blueprints)
    writer.adoptStores()
    for decision in advice.decisions {
      for edit in decision.choice.edits { writer.apply(edit, advice.bindings(of: decision)) }
    }
    writer.tree.removeEntries(of: blueprints)
    return writer.tree
  }

  /// The keys that record an answer to a decision's fork.
  package static func edits(answering isYes: Bool, to decision: Decision, of advice: SystemAdvice)
    -> [SpecEdit]
  {
    guard let fork = decision.fork, var writer = SpecWriter(advice) else { return [] }
    func leaves(_ value: YAMLValue, at path: [String]) -> [SpecEdit] {
      guard case .map(let entries) = value else { return [SpecEdit(path, to: value)] }
      return entries.flatMap { leaves($0.value, at: path + [$0.key]) }
    }
    return (isYes ? fork.yes : fork.no).flatMap { edit in
      edit.instances(advice.bindings(of: decision)).flatMap {
        leaves(writer.value(of: edit.fragment, $0), at: [])
      }
    }
  }

  /// Makes the edits use the declared stores, in place of the ones that they would add.
  private mutating func adoptStores() {
    let graph = advice.subjects.graph
    for (name, role) in [("events", StoreRole.broker), ("locks", .coordination)] {
      if let store = graph.keptStores(as: role).first { adopt(store, as: name) }
    }
    // Groups that share a store cannot all configure it, so primary data comes first.
    let secondary: [String: StoreRole] = ["derived": .derived, "file": .blob, "disposable": .cache]
    let groups = advice.subjects.all(.group).map { group in
      let scheme = group["scheme"].map(Self.plain) ?? ""
      return (
        name: "\(group.path)-db", role: secondary[scheme] ?? .sourceOfTruth,
        rank: scheme == "leader" ? 0 : secondary[scheme] == nil ? 1 : 2,
        items: group.subjects("items").compactMap { graph.item($0.path) }
      )
    }
    var adopted = Set<String>()
    for (name, role, _, items) in groups.sorted(by: { $0.rank < $1.rank }) {
      let own = items.compactMap { role == .cache ? $0.home : $0.declaredDatabase }
      let spare = graph.keptStores(as: role).filter {
        $0.data.isEmpty && !adopted.contains($0.name) && (role == .cache || !$0.mayBeCache)
      }
      guard let store = (own + spare).first else { continue }
      if adopted.insert(store.name).inserted {
        adopt(store, as: name)
      } else if role == .sourceOfTruth, !kept.contains(store.name) {
        move(items, from: store, to: newName(name))
      } else {
        newNames[name] = store.name
        guests.insert(name)
      }
    }
  }

  private mutating func adopt(_ store: StoreNode, as name: String) {
    newNames[name] = store.name
    if !store.isBare || store.value.legacy?.value == true {
      kept.insert(store.name)
    } else if store.value.vendorProduct != nil {
      for key in ["product", "version", "settings"] { tree["stores"][store.name][key] = nil }
    }
  }

  /// Moves items out of a bare store that other data needs to replicate in another way.
  private mutating func move(_ items: [DataNode], from store: StoreNode, to name: String) {
    for item in items where item.stores.contains(identical: store) {
      let stores = item.stores.map { $0 === store ? name : $0.name }
      tree["data"][item.name]["store"] = stores.count == 1 ? .text(name) : nil
      tree["data"][item.name]["stores"] = stores.count == 1 ? nil : .texts(stores)
    }
  }

  private mutating func apply(_ edit: Edit, _ bindings: [Value]) {
    for bindings in edit.instances(bindings) {
      let fragment = value(of: edit.fragment, bindings)
      guard ![.move, .copy].contains(edit.kind) else {
        let (from, to) = (fragment["from"]?.items ?? [], fragment["to"]?.items ?? [])
        guard let moved = self[from.compactMap(\.text)] else { continue }
        if edit.kind == .move { self[from.compactMap(\.text)] = nil }
        self[to.compactMap(\.text)] = moved
        continue
      }
      for section in fragment.entries {
        for entry in section.value.entries {
          let path = [section.key, entry.key]
          self[path] = edit.kind.merging(entry.value, into: self[path])
        }
      }
    }
  }

  /// The value at a path. Of a blueprint's entries, only the keys in `placementKeys` can be set.
  private subscript(path: [String]) -> YAMLValue? {
    get {
      guard path.count > 1, Self.sections.contains(path[0]) else { return tree.rest[at: path] }
      return tree[path[0]][path[1]][at: Array(path[2...])]
    }
    set {
      guard path.count > 1, Self.sections.contains(path[0]) else {
        return tree.rest[at: path] = newValue
      }
      let blueprints = advice.subjects.graph.description.blueprints
      if path[0] == "stores", kept.contains(path[1]) { return }
      if blueprints.owner(of: path[1], in: path[0]) != nil {
        for key in Self.placementKeys where path.count == 2 && newValue?[key] != nil {
          tree[path[0]][path[1]][key] = newValue?[key]
        }
        return
      }
      if path.count > 2 { return tree[path[0]][path[1]][at: Array(path[2...])] = newValue }
      tree[path[0]][path[1]] = newValue ?? [:]
    }
  }

  private mutating func value(of fragment: Edit.Fragment, _ bindings: [Value]) -> YAMLValue {
    switch fragment {
    case .text(let template):
      // A slot that is a whole value can be a list.
      if template.source.hasPrefix("{"), template.programs.count == 1,
        case .list(let values) = template.programs[0].evaluate(bindings)
      {
        return .texts(values.map(Self.plain))
      }
      return .text(text(template, bindings))
    case .list(let items):
      return .list(
        items.map { value(of: $0, bindings) }.flatMap {
          if case .list = $0 { $0.items } else { [$0] }
        })
    case .map(let entries):
      // A key is left out if its slot is empty, or if all its own keys are.
      let all = entries.filter { !isGuest($0.key, bindings) }.map {
        YAMLValue.Entry(text($0.key, bindings), value(of: $0.value, bindings))
      }
      return .map(all.filter { $0.value != "" && $0.value != [] && $0.value != [:] })
    }
  }

  /// A text that starts with `+` is a new name. It gets a number if the spec already has that name.
  private mutating func text(_ template: TextTemplate, _ bindings: [Value]) -> String {
    let text = template.render(bindings, format: Self.plain)
    guard template.source.hasPrefix("+") else { return text }
    return newName(String(text.dropFirst()))
  }

  private func isGuest(_ key: TextTemplate, _ bindings: [Value]) -> Bool {
    !guests.isEmpty && key.source.hasPrefix("+")
      && guests.contains(String(key.render(bindings, format: Self.plain).dropFirst()))
  }

  private mutating func newName(_ base: String) -> String {
    if let name = newNames[base] { return name }
    let name = (1...).lazy.map { $0 == 1 ? base : "\(base)-\($0)" }.first { [taken] in
      !taken.contains($0)
    }!
    taken.insert(name)
    newNames[base] = name
    return name
  }

  private static func plain(_ value: Value) -> String {
    switch value {
    case .record(let subject): subject.path
    case .double(let number): Int(exactly: number).map(String.init) ?? "\(number)"
    default: TableFunctions.text(value)
    }
  }
}

extension Graph {
  /// The declared stores with a role that are not due to be replaced.
  func keptStores(as role: StoreRole) -> [StoreNode] {
    stores.filter { $0.role == role && $0.value.legacy?.value != true }
  }
}

extension StoreNode {
  /// Whether its product is mostly used as a cache, whatever role the spec gives it.
  fileprivate var mayBeCache: Bool {
    family == .cache || family == .keyValue && provided[.flush] != "each-write"
  }
}

extension Edit.Kind {
  /// Merges maps key by key, and steps by their names. With `replace`, the value `~` removes a key.
  fileprivate func merging(_ new: YAMLValue, into old: YAMLValue?) -> YAMLValue? {
    switch (self, new, old) {
    case (.replace, "~", _): return nil
    case (_, .map(let entries), .map?), (_, .map(let entries), nil):
      return entries.reduce(into: old ?? [:]) { $0[$1.key] = merging($1.value, into: $0[$1.key]) }
    case (.add, .list(let items), .list(let earlier)?): return .list(earlier + items)
    case (_, .list(let changes), .list(let steps)?) where changes.first?["do"] != nil:
      return .list(
        steps.map { step in
          changes.first { $0["do"] == step["do"] }.flatMap { merging($0, into: step) } ?? step
        })
    case (.replace, _, _): return new
    default: return old ?? new
    }
  }
}
