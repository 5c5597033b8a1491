import Expressions
import SystemModel
import YAMLDocument

/// Applies the decisions' edits to the user's spec, which gives a design that can be analyzed.
package struct SpecWriter {
  /// The sections in which `SpecTree` keeps named entries.
  private static let sections = ["services", "stores", "data", "operations"]

  private let advice: SystemAdvice
  private var tree: SpecTree
  /// The names in use, and the name that each new one got.
  private var taken: Set<String>
  private var newNames: [String: String] = [:]

  /// The declared stores that have their own replicas or settings, and so get no edit.
  private var kept: Set<String> = []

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
    var stores = [("events", StoreRole.broker), ("locks", .coordination)].map { name, role in
      (name: name, store: graph.stores.first { $0.role == role && $0.value.legacy?.value != true })
    }
    stores += advice.subjects.all(.group).map { group in
      let items = group.subjects("items").lazy.compactMap { graph.item($0.path) }
      return ("\(group.path)-db", items.compactMap(\.declaredDatabase).first)
    }
    for case (let name, let store?) in stores {
      newNames[name] = store.name
      if !store.isBare || store.value.legacy?.value == true {
        kept.insert(store.name)
      } else if store.value.vendorProduct != nil {
        for key in ["product", "version", "settings"] { tree["stores"][store.name][key] = nil }
      }
    }
  }

  private mutating func apply(_ edit: Edit, _ bindings: [Value]) {
    for bindings in edit.instances(bindings) {
      let fragment = value(of: edit.fragment, bindings)
      guard edit.kind != .move else {
        let (from, to) = (fragment["from"]?.items ?? [], fragment["to"]?.items ?? [])
        guard let moved = self[from.compactMap(\.text)] else { continue }
        self[from.compactMap(\.text)] = nil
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

  /// The value at a path. Of a blueprint's entries, only the store of an item can be set.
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
        guard path[0] == "data", let store = newValue?["store"] else { return }
        return tree[path[0]][path[1]]["store"] = store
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
      // A key whose slot is empty is left out.
      let all = entries.map {
        YAMLValue.Entry(text($0.key, bindings), value(of: $0.value, bindings))
      }
      return .map(all.filter { $0.value != "" && $0.value != [] })
    }
  }

  /// A text that starts with `+` is a new name. It gets a number if the spec already has that name.
  private mutating func text(_ template: TextTemplate, _ bindings: [Value]) -> String {
    let text = template.render(bindings, format: Self.plain)
    guard template.source.hasPrefix("+") else { return text }
    let base = String(text.dropFirst())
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

extension Edit.Kind {
  /// Merges maps key by key. With `replace`, the value `~` removes a key.
  fileprivate func merging(_ new: YAMLValue, into old: YAMLValue?) -> YAMLValue? {
    switch (self, new, old) {
    case (.replace, "~", _): return nil
    case (_, .map(let entries), .map?), (_, .map(let entries), nil):
      return entries.reduce(into: old ?? [:]) { $0[$1.key] = merging($1.value, into: $0[$1.key]) }
    case (.add, .list(let items), .list(let earlier)?): return .list(earlier + items)
    case (.replace, _, _): return new
    default: return old ?? new
    }
  }
}
