import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// The keys of an operation.
extension DraftReader {
  /// What a draft says about the data of an operation.
  struct DataUse {
    /// `read`, `write`, `read-write`, or a kind of update such as `append`.
    var kind: String?
    /// Whether the kind only follows from `reads` and `writes`, and so says nothing of other names.
    var isInferred = false
    /// What its steps in prose appear to say, such as `writes orders`.
    var clauses: [String] = []
    var targets: [Target] = []
    /// The items and stores that it names, if a question must say what it does to which data.
    var items: [String] = []
    var stores: [String] = []
    var facts: [DraftFact] = []

    var side: String? { kind.map { $0 == "read" ? "reads" : "writes" } }
    var isOpen: Bool { !items.isEmpty || !stores.isEmpty || !clauses.isEmpty }
  }

  /// A name in an operation, which can be an item, a store, a replica, a queue or a service.
  struct Target {
    let name: String
    /// `reads`, `writes`, `calls`, `publishes` or `consumes`; `nil` if the operation's kind decides.
    let key: String?
    /// Whether a service of that name is meant, and not an item.
    let mayBeService: Bool
    let fact: DraftFact
  }

  func readOperations(_ section: DraftFact, kind: String? = nil) {
    for (name, body) in entries(of: section) {
      if kind == nil, body.node.items != nil, let kind = vocabulary.lookUp(name, in: "kinds") {
        readOperations(body, kind: kind)
        continue
      }
      let path = ["operations", name]
      if spec[at: path] == nil { set(path, to: [:], from: body) }
      uses[name] = DataUse(kind: kind ?? vocabulary.lookUp(name, in: "kinds"))
      var facts = Self.facts(of: body.node, owner: name)
      if body.node.pairs == nil, !body.node.isNull {
        let isKind = body.node.scalarText.flatMap { vocabulary.lookUp($0, in: "kinds") } != nil
        let key = isKind ? "type" : body.node.items == nil ? "description" : "steps"
        facts = [DraftFact(owner: name, keys: [key], node: body.node, span: body.span)]
      }
      for fact in facts {
        // Read each requirement separately, so that an invalid one does not reject the valid ones.
        guard SpecFormat.key(fact.keys[0], under: path) == "requirements" else {
          read(fact, in: .operation, under: path)
          continue
        }
        for var item in fact.items {
          item.isRequirement = true
          if item.node.pairs == nil { statements.append(item) }
          for inner in Self.facts(of: item.node, owner: name, areRequirements: true) {
            read(inner, in: .operation, under: path)
          }
        }
      }
      if uses[name]?.kind == nil { inferKind(of: name) }
    }
  }

  /// Notes whether an operation reads or writes, by the keys that it has so far.
  func inferKind(of name: String) {
    let keys =
      (spec["operations", name]?.keys ?? []) + (uses[name]?.targets.compactMap(\.key) ?? [])
    uses[name, default: DataUse()].kind =
      keys.contains("writes") || keys.contains("publishes")
      ? "write" : keys.contains("reads") ? "read" : nil
    uses[name]?.isInferred = true
  }

  /// Reads a key of the operation `name`. Returns `false` if the value is invalid for the key.
  func readUse(_ fact: DraftFact, as meaning: Meaning, of name: String) -> Bool {
    let (path, text) = (["operations", name], fact.node.scalarText)
    switch meaning.handler {
    case "kind", "method", "flag": return readKind(fact, as: meaning, of: name)
    case "items", "stores", "parts", "reads", "writes", "events":
      return readTargets(fact, as: meaning, of: name)
    case "steps": return readSteps(fact, of: name)
    case "service":
      guard let text else { return false }
      set(path + ["service"], to: .text(text), from: fact)
    case "instances":
      guard fact.value.isValid(at: ["services", name, "instances"]) else { return false }
      deferred.append { [self] in
        let service = spec[at: path + ["service"]]?.text ?? name
        set(path + ["service"], to: .text(service), from: fact)
        set(["services", service, "instances"], to: fact.value, from: fact)
      }
    case "idempotent":
      guard text == "true" else { return false }
      if fact.isRequirement {
        set(path + ["requirements", "exactly_once"], to: "true", from: fact)
      } else if spec["stores"] == nil {
        // Without stores, this may be a requirement rather than a property of existing code.
        repeats.append(fact)
      } else {
        return false
      }
    case "any-loss":
      guard text.flatMap(meaning.value) != nil else { return false }
      deferred.append { [self] in allowLoss(in: name, fact) }
    case "quorum":
      guard text != nil else { return false }
      deferred.append { [self] in
        let named = DraftVocabulary.words(in: fact.keys.joined(separator: " ")).first {
          ["read", "write"].contains($0)
        }
        guard let side = named ?? uses[name]?.side.map({ String($0.dropLast()) }) else {
          return leftovers.append(fact)
        }
        layout.parts.append(.init(name: side, value: fact.value, fact: fact))
      }
    case "offline" where ["false", "no"].contains(text): descriptive.append(fact)
    case "offline":
      guard ["true", "yes"].contains(text) else { return false }
      set(["topology", "regions", "devices", "kind"], to: "device", from: fact)
      set(path + ["from"], to: ["devices"], from: fact)
      set(path + ["requirements", "on_partition"], to: "continue", from: fact)
    case "clients": places.clients.append(fact)
    default: return false
    }
    return true
  }

  private func readKind(_ fact: DraftFact, as meaning: Meaning, of name: String) -> Bool {
    guard let text = fact.node.scalarText else { return false }
    let kind =
      meaning.handler == "flag"
      ? (text == "true" ? meaning.value(for: fact.keys[fact.keys.count - 1])?.text : nil)
      : vocabulary.lookUp(text, in: meaning.handler == "kind" ? "kinds" : "methods")
    if vocabulary.isListed(text, in: "transactions") {
      set(["operations", name, "requirements", "atomicity"], to: "all-or-nothing", from: fact)
    } else if let kind {
      // In a spec, `reads` and `writes` already say it, unless the two disagree.
      if isSpec,
        DataUse(kind: kind).side != uses[name]?.side
          || !["read", "write", "read-write"].contains(kind)
      {
        return false
      }
      if isSpec { descriptive.append(fact) }
      uses[name]?.isInferred = false
      uses[name]?.kind = kind
      uses[name]?.facts.append(fact)
    } else if meaning.handler == "method" {
      descriptive.append(fact)
    } else {
      return false
    }
    return true
  }

  /// Reads a `reads_from` of the whole system as that of each operation that only reads.
  func readSource(_ fact: DraftFact) -> Bool {
    guard fact.value.isValid(at: ["operations", "", "reads_from"]) else { return false }
    deferred.append { [self] in
      let readers = (spec["operations"]?.keys ?? []).filter { uses[$0]?.side == "reads" }
      if readers.isEmpty { leftovers.append(fact) }
      for name in readers { set(["operations", name, "reads_from"], to: fact.value, from: fact) }
    }
    return true
  }

  /// Lets the items that only this operation writes be lost.
  private func allowLoss(in name: String, _ fact: DraftFact) {
    let items = Self.names(spec["operations", name, "writes"])
    let others = (spec["operations"]?.entries ?? []).filter { $0.key != name }.flatMap {
      Self.names($0.value["writes"])
    }
    guard !items.isEmpty, !items.contains(where: others.contains) else {
      return leftovers.append(fact)
    }
    for item in items { set(["data", item, "data_loss"], to: "any", from: fact) }
  }

  private func readTargets(_ fact: DraftFact, as meaning: Meaning, of name: String) -> Bool {
    let written = fact.keys[fact.keys.count - 1]
    let key =
      meaning.part
      ?? (["reads", "writes"].contains(meaning.handler)
        ? meaning.handler : written == "calls" ? written : nil)
    let names = fact.value.names
    if names == ["true"] || names == ["false"], let key, ["reads", "writes"].contains(key) {
      let (own, earlier) = (String(key.dropLast()), uses[name]?.kind)
      guard names == ["true"] else {
        descriptive.append(fact)
        return true
      }
      uses[name]?.kind = earlier == nil || earlier == own ? own : "read-write"
      uses[name]?.facts.append(fact)
      return true
    }
    if written == "reads_from", fact.value.isValid(at: ["operations", name, written]) {
      return false
    }
    guard !names.isEmpty, fact.items.allSatisfy({ $0.node.scalarText != nil }) else { return false }
    uses[name]?.targets += names.map {
      Target(name: $0, key: key, mayBeService: meaning.handler == "parts", fact: fact)
    }
    return true
  }

  /// Keeps steps in the format's own form. Steps in prose become the suggestion of a question.
  private func readSteps(_ fact: DraftFact, of name: String) -> Bool {
    if fact.keys == ["steps"], fact.items.contains(where: { $0.node.pairs != nil }),
      carry(fact, to: ["operations", name, "steps"])
    {
      return true
    }
    func words(_ value: YAMLValue) -> [String] {
      value.text?.split { $0.isWhitespace || "(),:".contains($0) }.map(String.init)
        ?? value.entries.flatMap { [$0.key] + words($0.value) } + value.items.flatMap(words)
    }
    guard !isSpec else { return false }
    for step in fact.items {
      let words = words(step.value)
      let verbs = words.indices.filter { vocabulary.lookUp(words[$0], in: "actions") != nil }
      guard let verb = verbs.only, let key = vocabulary.lookUp(words[verb], in: "actions") else {
        leftovers.append(step)
        continue
      }
      let objects = words[(verb + 1)...].filter { !vocabulary.isListed($0, in: "articles") }
      let known = objects.filter {
        spec["services", $0] != nil && key == "calls" || spec["data", $0] != nil
      }
      let store = objects.lazy.compactMap(store(named:)).first
      var object = known.first ?? objects.only
      if let store, known.isEmpty {
        object =
          stores(.broker).contains(store) ? "\(store)-message" : itemName(of: store) ?? "records"
      }
      guard let object else {
        leftovers.append(step)
        continue
      }
      let isEvent = known.isEmpty && store.map(stores(.broker).contains) == true
      let action = !isEvent ? key : ["reads", "consumes"].contains(key) ? "consumes" : "publishes"
      uses[name]?.clauses.append("\(action) \(object)")
      uses[name]?.stores += [store].compactMap(\.self)
      uses[name]?.facts.append(step)
    }
    return true
  }

  /// The names in a list, or the keys of a map.
  static func names(_ value: YAMLValue?) -> [String] { value.map { $0.names + $0.keys } ?? [] }

  static func items(of operation: YAMLValue?) -> [String] {
    ["reads", "writes"].flatMap { names(operation?[$0]) }
  }

  static func accesses(_ kind: String, of items: [String], by name: String) -> [DraftEdit] {
    let keys = ["read": ["reads"], "read-write": ["reads", "writes"]][kind] ?? ["writes"]
    let value: YAMLValue =
      ["read", "write", "read-write"].contains(kind)
      ? .texts(items) : .map(items.map { .init($0, ["update": .text(kind)]) })
    return keys.map { DraftEdit(["operations", name, $0], value) }
  }
}
