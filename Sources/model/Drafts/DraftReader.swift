import SystemGraph
import SystemModel
import YAMLDocument

/// Converts a draft to a spec. Ambiguous keys become questions, and unusable keys become
/// `leftovers`.
final class DraftReader {
  typealias Scope = DraftVocabulary.Scope

  let vocabulary: DraftVocabulary
  let isProduct: (String) -> Bool

  var spec: YAMLValue = ["dsdesign": "1"]
  /// The facts that were carried over to the spec, each with the resulting edit.
  private(set) var carried: [(fact: DraftFact, edit: DraftEdit)] = []
  var questions: [DraftQuestion.Pending] = []
  /// The facts that are left out of the spec: `descriptive` ones do not affect the analysis, and
  /// `leftovers` could not be mapped to a spec key.
  var descriptive: [DraftFact] = []
  var leftovers: [DraftFact] = []
  /// Sentences that tell the user what the conversion added, such as placeholder region names.
  var remarks: [String] = []

  var uses: [String: DataUse] = [:]
  var places = Places()
  var ambiguities: [Ambiguity] = []
  /// The operations that the draft calls idempotent.
  var repeats: [DraftFact] = []
  /// The free-text statements in the draft's operations and requirements. Some describe invariants.
  var statements: [DraftFact] = []

  init(_ root: YAMLNode, vocabulary: DraftVocabulary, isProduct: @escaping (String) -> Bool) {
    (self.vocabulary, self.isProduct) = (vocabulary, isProduct)
    let facts = Self.sections(of: root, vocabulary)
    // Read the sections in dependency order: requirements refer to operations, and operations to
    // stores.
    let order = ["stores", "caches", "brokers", "services", "data", "operations", "topology", nil]
    for section in order {
      let start = leftovers.count
      for (kind, fact) in facts where kind == section { read(fact, in: section) }
      guard section == "operations" || section == nil else { continue }
      let isAside = { (fact: DraftFact) in fact.keys.first == "team" }
      statements += leftovers[start...].filter { !isAside($0) }
      leftovers[start...].removeAll { !isAside($0) }
    }
    finishPlaces()
    // Ask first which data the operations use, because later questions depend on the answers.
    questions =
      dataQuestions + ambiguityQuestions + questions + invariantQuestions + placeQuestions
      + storeQuestions
    keepAsConstraints(statements.filter { invariant(in: $0) == nil })
  }

  /// Adds free-text statements to `constraints`. Reports list those as not verified, so a reviewer
  /// cannot overlook them.
  private func keepAsConstraints(_ facts: [DraftFact]) {
    guard !facts.isEmpty else { return }
    guard spec["constraints"]?.entries.isEmpty != false else { return leftovers += facts }
    spec["constraints"] = .texts(unique((spec["constraints"]?.names ?? []) + facts.map(\.text)))
    remarks.append(
      "dsdesign has no key for the `constraints`, and reports them as not verified. Delete each once you have dealt with it."
    )
  }

  /// The top-level keys, each with the section that it stands for. Wrappers such as `spec` are removed.
  static func sections(of node: YAMLNode, _ vocabulary: DraftVocabulary, isNested: Bool = false)
    -> [(kind: String?, fact: DraftFact)]
  {
    facts(of: node).flatMap { fact -> [(kind: String?, fact: DraftFact)] in
      let key = fact.keys[0]
      let kind = vocabulary.lookUp(key, in: "sections")
      let isWrapper = vocabulary.isListed(key, in: "wrappers") && fact.node.pairs != nil
      if isWrapper { return sections(of: fact.node, vocabulary) }
      guard kind == "topology", fact.node.pairs != nil, !isNested else { return [(kind, fact)] }
      return sections(of: fact.node, vocabulary, isNested: true).map {
        ($0.kind ?? "topology", $0.fact)
      }
    }
  }

  static func facts(of node: YAMLNode, owner: String? = nil) -> [DraftFact] {
    (node.pairs ?? []).map {
      DraftFact(owner: owner, keys: [$0.key.scalarText ?? ""], node: $0.value, span: $0.key.span)
    }
  }

  /// The named entries of a map or a list. An entry without a usable name is a leftover.
  func entries(of fact: DraftFact) -> [(name: String, body: DraftFact)] {
    func entry(_ name: String, _ node: YAMLNode) -> (String, DraftFact) {
      (name, DraftFact(keys: [name], node: node, span: fact.span))
    }
    func empty(_ node: YAMLNode) -> YAMLNode { YAMLNode(content: .mapping([]), span: node.span) }
    if let pairs = fact.node.pairs { return pairs.map { entry($0.key.scalarText ?? "", $0.value) } }
    return (fact.node.items ?? [fact.node]).flatMap { item -> [(String, DraftFact)] in
      guard let pairs = item.pairs else {
        // A number, as in `services: 3`, is a count and cannot be used as a name.
        if item.items != nil || item.scalarText.flatMap({ Double($0) }) != nil {
          leftovers.append(DraftFact(keys: fact.keys, node: item, span: fact.span))
          return []
        }
        let names = fact.node.items == nil ? item.scalarText?.listed : item.scalarText.map { [$0] }
        return item.isNull ? [] : (names ?? []).map { entry($0, empty(item)) }
      }
      let named = ["name", "id", "operation", "op", "region", "type"].lazy.compactMap { key in
        pairs.firstIndex { $0.key.scalarText?.lowercased() == key && $0.value.scalarText != nil }
      }.first
      guard let named else {
        if pairs.count == 1 { return [entry(pairs[0].key.scalarText ?? "", pairs[0].value)] }
        leftovers.append(DraftFact(keys: fact.keys, node: item, span: fact.span))
        return []
      }
      let rest = pairs.indices.filter { $0 != named }.map { pairs[$0] }
      return [
        entry(
          pairs[named].value.scalarText ?? "", YAMLNode(content: .mapping(rest), span: item.span))
      ]
    }
  }

  private func read(_ fact: DraftFact, in section: String?) {
    switch section {
    case "operations": readOperations(fact)
    case "topology": read(fact, in: .topology, under: ["topology"])
    case "stores", "caches", "brokers":
      readStores(fact, role: ["caches": "cache", "brokers": "broker"][section ?? ""])
    case "services": readServices(fact)
    case "data":
      for (name, body) in entries(of: fact) { readEntry(name, body, in: .data, of: "data") }
    default: readGeneral(fact)
    }
  }

  func readEntry(_ name: String, _ body: DraftFact, in scope: Scope, of section: String) {
    if spec[section, name] == nil { set([section, name], to: [:], from: body) }
    if body.node.pairs == nil, !body.node.isNull { leftovers.append(body) }
    for fact in Self.facts(of: body.node, owner: name) {
      read(fact, in: scope, under: [section, name])
    }
  }

  private func readGeneral(_ fact: DraftFact) {
    let key = fact.keys[0]
    if key.lowercased() == "dsdesign" { return }
    let home = SpecFormat.key(key, under: []) ?? vocabulary.lookUp(key, in: "homes")
    guard let home, ["requirements", "constraints", "team"].contains(home),
      fact.node.scalarText == nil
    else { return read(fact, in: .general, under: []) }
    let list = (fact.node.items ?? []).filter { $0.scalarText != nil }
    if home == "constraints", !list.isEmpty, list.count == fact.node.items?.count {
      return read(fact, in: .general, under: [])
    }
    statements += list.map { DraftFact(keys: fact.keys, node: $0, span: fact.span) }
    var rest = fact
    if let items = fact.node.items {
      rest.node = YAMLNode(
        content: .sequence(items.filter { $0.scalarText == nil }), span: fact.span)
    }
    let inner = fact.node.pairs == nil ? entries(of: rest).map(\.body) : Self.facts(of: fact.node)
    for var fact in inner {
      if let key = SpecFormat.key(fact.keys[0], under: [home]), carry(fact, to: [home, key]) {
        continue
      }
      if home == "team" { fact.keys.insert(home, at: 0) }
      read(fact, in: .general, under: [])
    }
  }

  /// Reads one key of the draft into the spec entry at `path`.
  func read(_ fact: DraftFact, in scope: Scope, under path: [String]) {
    guard !fact.node.isNull, fact.node.pairs?.isEmpty != true else { return }
    let key = fact.keys[fact.keys.count - 1]
    if fact.keys.count == 1, isExtensionKey(key) {
      return set(path + [key], to: fact.value, from: fact)
    }
    let meaning = vocabulary.meaning(of: fact.keys, in: scope)
    if fact.keys.count == 1, meaning?.0.entry["always"] == nil {
      let homes =
        [path] + ([.general, .operation].contains(scope) ? [path + ["requirements"]] : [])
      for home in homes + (scope == .general ? [["system"]] : []) {
        if let key = SpecFormat.key(key, under: home), carry(fact, to: home + [key]) { return }
      }
    }
    if let (meaning, term) = meaning, read(fact, as: meaning, term, in: scope, under: path) {
      return
    }
    if scope == .general, fact.node.pairs == nil || fact.keys.count == 1,
      spec["operations", key] != nil
    {
      return readForOperation(key, fact)
    }
    if fact.node.pairs != nil {
      for child in fact.children { read(child, in: scope, under: path) }
    } else if scope != .operation, readUnlistedStore(fact) {
      return
    } else if scope == .topology {
      read(fact, in: .general, under: [])
    } else {
      leftovers.append(fact)
    }
  }

  /// Reads a requirement that is listed under the name of its operation.
  private func readForOperation(_ name: String, _ fact: DraftFact) {
    var own = fact
    (own.owner, own.keys) = (name, fact.keys.dropLast())
    for fact in own.keys.isEmpty ? own.children : [own] {
      read(fact, in: .operation, under: ["operations", name])
    }
    if own.keys.isEmpty, own.node.pairs == nil { leftovers.append(fact) }
  }

  /// Reads a fact whose key the vocabulary recognizes. Returns `false` if the value is unusable.
  private func read(
    _ fact: DraftFact, as meaning: DraftVocabulary.Meaning, _ term: DraftVocabulary.Term,
    in scope: Scope, under path: [String]
  ) -> Bool {
    switch meaning.handler {
    case nil: return readValue(fact, as: meaning, term, under: path)
    case "note": descriptive.append(fact)
    case "description":
      guard let text = fact.node.scalarText else { return false }
      let home = scope == .general ? ["system", "summary"] : path + ["description"]
      set(
        home, to: .text(text.split(whereSeparator: \.isWhitespace).joined(separator: " ")),
        from: fact)
      if DraftVocabulary.words(in: text).contains(where: { vocabulary.isListed($0, in: "demands") })
      {
        statements.append(fact)
      }
    case "statement":
      guard fact.node.pairs == nil else { return false }
      statements += (fact.node.items ?? [fact.node]).map {
        DraftFact(owner: fact.owner, keys: fact.keys, node: $0, span: fact.span)
      }
    case let handler? where scope == .operation: return readUse(fact, as: handler, of: path[1])
    case let handler?: return readPlace(fact, as: handler, meaning, term, in: scope, under: path)
    }
    return true
  }

  /// Copies the fact's value unchanged to `path`. Returns `false` if it is not valid there.
  func carry(_ fact: DraftFact, to path: [String]) -> Bool {
    guard SpecFormat.accepts(fact.value, at: path) else { return false }
    set(path, to: fact.value, from: fact)
    return true
  }

  /// Sets a value in the spec, or adds the fact to `leftovers` if it contradicts an earlier value.
  func set(_ path: [String], to value: YAMLValue, from fact: DraftFact) {
    let merged = spec[at: path]?.filled(value) ?? value
    let replacesText = path.indices.contains { spec[at: Array(path[..<$0])]?.text != nil }
    guard !replacesText, value.filled(merged).isSameContent(as: merged) else {
      return leftovers.append(fact)
    }
    spec[at: path] = merged
    carried.append((fact, DraftEdit(path, value)))
  }
}

extension YAMLValue {
  /// Whether two values are equal, apart from the order of their keys.
  fileprivate func isSameContent(as other: YAMLValue) -> Bool {
    guard case .map = self, case .map = other else { return self == other }
    return entries.count == other.entries.count
      && entries.allSatisfy { other[$0.key]?.isSameContent(as: $0.value) == true }
  }
}
