import SystemGraph
import TextFormatting
import SystemModel
import YAMLDocument

/// Operations, and the data that they use.
extension DraftReader {
  /// What a draft says about the data of an operation.
  struct DataUse {
    /// `read`, `write`, `read-write`, or a kind of update such as `append`.
    var kind: String?
    var items: [String] = []
    var stores: [String] = []
    var facts: [DraftFact] = []

    var side: String? { kind.map { $0 == "read" ? "reads" : "writes" } }
  }

  func readOperations(_ section: DraftFact, kind: String? = nil) {
    for (name, body) in entries(of: section) {
      if kind == nil, body.node.items != nil, let kind = vocabulary.lookUp(name, in: "kinds") {
        readOperations(body, kind: kind)
        continue
      }
      let path = ["operations", name]
      if spec[at: path] == nil { spec[at: path] = [:] }
      uses[name] = DataUse(kind: kind ?? vocabulary.lookUp(name, in: "kinds"))
      var facts = Self.facts(of: body.node, owner: name)
      if body.node.pairs == nil, !body.node.isNull {
        let isKind = body.node.scalarText.flatMap { vocabulary.lookUp($0, in: "kinds") } != nil
        facts = [
          DraftFact(
            owner: name, keys: [isKind ? "type" : "description"], node: body.node, span: body.span)
        ]
      }
      for fact in facts {
        // Read each key under `requirements` separately, so that an invalid key does not cause the
        // valid ones to be rejected.
        let isNested =
          SpecFormat.key(fact.keys[0], under: path) == "requirements" && fact.node.pairs != nil
        for fact in isNested ? Self.facts(of: fact.node, owner: name) : [fact] {
          read(fact, in: .operation, under: path)
        }
      }
      finishOperation(name)
    }
  }

  /// Reads a key of the operation `name`, such as its kind or its data. `handler` is the
  /// vocabulary's name for the key's meaning. Returns `false` if the value is invalid for the key.
  func readUse(_ fact: DraftFact, as handler: String, of name: String) -> Bool {
    let path = ["operations", name]
    switch handler {
    case "kind", "method":
      guard let text = fact.node.scalarText else { return false }
      if vocabulary.isListed(text, in: "transactions") {
        set(path + ["requirements", "atomicity"], to: "all-or-nothing", from: fact)
      } else if let kind = vocabulary.lookUp(text, in: handler + "s") {
        uses[name]?.kind = kind
      } else if handler == "method" {
        descriptive.append(fact)
      } else {
        return false
      }
    case "items", "stores":
      let names = fact.value.names
      guard !names.isEmpty else { return false }
      let stores = names.filter { spec["stores", $0] != nil }
      guard handler == "items" || stores == names else { return false }
      uses[name]?.stores += stores
      uses[name]?.items += names.filter { !stores.contains($0) }
    case "reads", "writes":
      let names = fact.value.names
      for name in names
      where spec["stores", name] != nil && spec["data", name] == nil && isNamedAfterData(name) {
        set(["data", name, "store"], to: .text(name), from: fact)
      }
      let isStore =
        !names.isEmpty && names.allSatisfy { spec["stores", $0] != nil && spec["data", $0] == nil }
      guard isStore || names == ["true"] || names == ["false"] else {
        return fact.value.text == nil
          ? carry(fact, to: path + [handler]) : carry(names, of: fact, to: path + [handler])
      }
      guard names != ["false"] else {
        descriptive.append(fact)
        return true
      }
      let (own, earlier) = (String(handler.dropLast()), uses[name]?.kind)
      uses[name]?.kind = earlier == nil || earlier == own ? own : "read-write"
      uses[name]?.stores += isStore ? names : []
    case "idempotent":
      // If the system has no stores yet, `idempotent: true` may be a requirement rather than a
      // property of existing code, so ask the user.
      guard fact.node.scalarText == "true", spec["stores"] == nil else {
        return carry(fact, to: path + ["idempotent"])
      }
      repeats.append(fact)
      return true
    case "offline" where ["true", "yes"].contains(fact.node.scalarText):
      set(["topology", "regions", "devices", "kind"], to: "device", from: fact)
      set(path + ["from"], to: ["devices"], from: fact)
      set(path + ["requirements", "on_partition"], to: "continue", from: fact)
      return true
    case "clients":
      places.clients.append(fact)
      return true
    default: return false
    }
    uses[name]?.facts.append(fact)
    return true
  }

  private func carry(_ names: [String], of fact: DraftFact, to path: [String]) -> Bool {
    set(path, to: .texts(names), from: fact)
    return true
  }

  /// Sets an operation's `reads` and `writes` if the draft determines them, and declares the data
  /// items and the service that the operation refers to.
  private func finishOperation(_ name: String) {
    guard let use = uses[name] else { return }
    if let kind = use.kind, !use.items.isEmpty, Self.items(of: spec["operations", name]).isEmpty {
      for edit in Self.edits(kind, of: use.items, by: name) {
        for fact in use.facts { set(edit.path, to: edit.value, from: fact) }
      }
    }
    let operation = spec["operations", name]
    if use.kind == nil, !Self.items(of: operation).isEmpty {
      uses[name]?.kind = operation?["writes"] == nil ? "read" : "write"
    }
    for item in Self.items(of: operation) where spec["data", item] == nil {
      spec["data", item] = [:]
    }
    for service in operation?["service"]?.names ?? [] where spec["services", service] == nil {
      spec["services", service] = [:]
    }
  }

  static func items(of operation: YAMLValue?) -> [String] {
    ["reads", "writes"].compactMap { operation?[$0] }.flatMap { $0.names + $0.keys }
  }

  private static func edits(_ kind: String, of items: [String], by name: String) -> [DraftEdit] {
    let keys = ["read": ["reads"], "read-write": ["reads", "writes"]][kind] ?? ["writes"]
    let value: YAMLValue =
      ["read", "write", "read-write"].contains(kind)
      ? .texts(items) : .map(items.map { .init($0, ["update": .text(kind)]) })
    return keys.map { DraftEdit(["operations", name, $0], value) }
  }

  /// The first item whose name has one of the words, in the singular or the plural.
  static func item(named words: [String], among items: [String]) -> String? {
    let stems = words.map { $0.trimmingSuffix("s") }
    return items.first {
      DraftVocabulary.words(in: $0).contains { stems.contains($0.trimmingSuffix("s")) }
    }
  }

  /// The questions that ask which data an operation uses, for each operation with no reads, writes,
  /// steps, calls or events. Write operations come first, so that the data items they introduce can
  /// be suggested for the read operations.
  var dataQuestions: [DraftQuestion.Pending] {
    let idle = (spec["operations"]?.entries ?? []).filter { operation in
      !["reads", "writes", "steps", "calls", "publishes", "consumes"].contains {
        operation.value[$0] != nil
      }
    }.map(\.key)
    func isRead(_ name: String) -> Bool { likelyKind(of: name) == "read" }
    return (idle.filter { !isRead($0) } + idle.filter(isRead)).map { name in
      { [self] spec in dataQuestion(on: name, in: spec) }
    } + (repeats.isEmpty ? [] : [{ [repeats] _ in Self.question(onRepeats: repeats) }])
  }

  private func likelyKind(of name: String) -> String {
    uses[name]?.kind
      ?? DraftVocabulary.words(in: name).lazy.compactMap { self.vocabulary.lookUp($0, in: "verbs") }
      .first
      ?? "write"
  }

  private func dataQuestion(on name: String, in spec: YAMLValue) -> DraftQuestion {
    let (use, likely) = (uses[name] ?? DataUse(), likelyKind(of: name))
    let known = spec["data"]?.keys ?? []
    let words = DraftVocabulary.words(in: name)
    // If several words of the operation's name can be verbs, take the first as the verb. In
    // `create_post`, for example, `post` is then the noun.
    let verb = words.firstIndex { vocabulary.lookUp($0, in: "verbs") != nil } ?? 0
    let noun = words.indices.last { $0 != verb && Int(words[$0]) == nil }.map { words[$0] }
    let fresh = likely == "read" && !known.isEmpty ? nil : noun
    let items =
      use.items.isEmpty
      ? [Self.item(named: words, among: known) ?? fresh ?? known.first ?? "records"] : use.items
    let verbs = [
      "read": "reads", "write": "writes", "read-write": "updates", "delete": "deletes",
      "append": "appends", "increment": "increments",
    ]
    let predicate =
      ["read-write": "read and write", "append": "append to"][use.kind ?? ""] ?? use.kind
    return DraftQuestion(
      text: predicate.map { "Which data does `\(name)` \($0)?" }
        ?? "What does `\(name)` do to which data? It reads, writes, updates (both) or deletes.",
      suggestion: (use.kind == nil ? "\(verbs[likely] ?? "") " : "")
        + items.joined(separator: ", "),
      facts: use.facts
    ) { [places] answer in
      // A verb applies to the names after it, as in `reads a, b; writes c`.
      var (kind, named) = (likely, [(kind: String, item: String)]())
      for word in answer.listed.flatMap({ $0.split(separator: " ") }).map(String.init)
      where word != "and" {
        if let verb = verbs.first(where: { $0.value == word.lowercased() }) {
          kind = verb.key
        } else {
          named.append((kind, word))
        }
      }
      guard !named.isEmpty else { return nil }
      let accesses = named.flatMap { Self.edits($0.kind, of: [$0.item], by: name) }
      let merged = accesses.groups(by: \.path).map { edits -> DraftEdit in
        let isList = edits.allSatisfy(\.value.keys.isEmpty)
        let entries = edits.flatMap { $0.value.entries + $0.value.names.map { .init($0, [:]) } }
        return DraftEdit(edits[0].path, isList ? .texts(unique(entries.map(\.key))) : .map(entries))
      }
      return merged
        + unique(named.map(\.item)).filter { !known.contains($0) }.map {
          DraftEdit(["data", $0], places.dataKeys, isDeclaration: true)
        }
    }
  }

  /// Whether a store's name can also name its data: true for `users`, false for `main-db` or
  /// `redis`.
  private func isNamedAfterData(_ store: String) -> Bool {
    !isProduct(store)
      && DraftVocabulary.words(in: store).allSatisfy {
        vocabulary.lookUp($0, in: "sections") == nil
      }
  }

  private static func question(onRepeats facts: [DraftFact]) -> DraftQuestion {
    DraftQuestion(
      text: "The draft has \(facts.quoted). Must the design detect a repeated request (yes), "
        + "or is the work harmless to repeat (no)?", suggestion: "yes", facts: facts
    ) { answer in
      let key = ["y": ["requirements", "exactly_once"], "n": ["idempotent"]][
        answer.prefix(1).lowercased()]
      return key.map { key in
        facts.compactMap(\.owner).map { DraftEdit(["operations", $0] + key, "true") }
      }
    }
  }
}
