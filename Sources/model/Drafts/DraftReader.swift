import Knowledge
import SystemGraph
import SystemModel
import YAMLDocument

/// Converts the keys of a draft, or the stray keys of a spec, to those of the format. Ambiguous keys
/// become questions, and unusable keys become `leftovers`.
final class DraftReader {
  typealias Scope = DraftVocabulary.Scope
  typealias Meaning = DraftVocabulary.Meaning
  typealias Term = DraftVocabulary.Term

  let vocabulary = DraftVocabulary.shared
  lazy var phrases = Phrase.all(in: vocabulary)
  let knowledge: KnowledgeBase
  /// Whether `spec` is the user's own, which gets no store or item that it does not name.
  let isSpec: Bool

  var spec: YAMLValue
  /// The facts that were carried over to the spec, each with the resulting edit.
  private(set) var carried: [(fact: DraftFact, edit: DraftEdit)] = []
  /// The keys of the spec that the reading of a fact has replaced.
  private(set) var removed: [(fact: DraftFact, path: [String])] = []
  var questions: [DraftQuestion.Pending] = []
  /// The facts that are left out of the spec: `descriptive` ones do not affect the analysis, and
  /// `leftovers` could not be mapped to a spec key.
  var descriptive: [DraftFact] = []
  var leftovers: [DraftFact] = []
  /// Sentences that tell the user what the conversion added, such as placeholder region names.
  var remarks: [String] = []
  /// The readings that declare a store once all others are listed.
  var declarations: [() -> Void] = []
  /// The readings that wait until the data of each operation is known.
  var deferred: [() -> Void] = []

  var uses: [String: DataUse] = [:]
  var places = Places()
  var layout = DraftLayout()
  var ambiguities: [Ambiguity] = []
  /// The operations that the draft calls idempotent.
  var repeats: [DraftFact] = []
  /// The free text in the draft's operations and requirements, which may state a requirement.
  var statements: [DraftFact] = []

  /// Prepares to add to a spec.
  init(continuing spec: YAMLValue, knowledge: KnowledgeBase) {
    (self.spec, self.knowledge, isSpec) = (spec, knowledge, true)
    for operation in spec["operations"]?.keys ?? [] { inferKind(of: operation) }
  }

  /// Reads a whole draft.
  init(_ root: YAMLNode, knowledge: KnowledgeBase) {
    (spec, self.knowledge, isSpec) = (["dsdesign": "1"], knowledge, false)
    let facts = Self.sections(of: root)
    // Requirements refer to operations, so they come last.
    let order = ["stores", "caches", "brokers", "services", "data", "operations", "topology", nil]
    for section in order {
      for (kind, fact) in facts where kind == section { read(fact, inSection: section) }
    }
    finish()
    // Ask first which data the operations use, because later questions depend on the answers.
    let (first, home) = (dataQuestions, { [self] in homeQuestion(in: $0) })
    _ = settle(home)
    questions = first + questions + placeQuestions + [home]
    if first.isEmpty { questions = questions.filter { !settle($0) } }
    questions += repeatQuestions + [{ [self] in feedQuestion(in: $0) }]
  }

  /// Applies the facts that depend on others.
  func finish() {
    while !declarations.isEmpty { declarations.removeFirst()() }
    finishOperations()
    while !deferred.isEmpty { deferred.removeFirst()() }
    finishPlaces()
    finishLayout()
    finishStatements()
    questions = ambiguityQuestions + questions
  }

  /// Answers a question that has only one possible answer. Returns whether it did.
  private func settle(_ pending: DraftQuestion.Pending) -> Bool {
    guard let question = pending(spec), question.isSettled,
      let edits = question.edits(question.suggestion)
    else { return false }
    spec = spec.applying(edits)
    for fact in question.facts { remark(fact, as: edits) }
    return true
  }

  func remark(_ fact: DraftFact, as edits: [DraftEdit]) {
    remarks.append(
      "`\(fact.text)` is read as \(edits.map { "`\($0.text())`" }.joined(separator: ", ")).")
  }

  // MARK: Sections

  /// The top-level keys, each with the section that it stands for. Wrappers such as `spec` are removed.
  static func sections(of node: YAMLNode, isNested: Bool = false) -> [(
    kind: String?, fact: DraftFact
  )] {
    facts(of: node).flatMap { fact -> [(kind: String?, fact: DraftFact)] in
      let key = fact.keys[0]
      let kind = DraftVocabulary.shared.lookUp(key, in: "sections")
      if DraftVocabulary.shared.isListed(key, in: "wrappers") {
        return fact.node.pairs == nil ? [(nil, fact)] : sections(of: fact.node)
      }
      guard kind == "topology", fact.node.pairs != nil, !isNested else { return [(kind, fact)] }
      return sections(of: fact.node, isNested: true).map { ($0.kind ?? "topology", $0.fact) }
    }
  }

  static func facts(of node: YAMLNode, owner: String? = nil, areRequirements: Bool = false)
    -> [DraftFact]
  {
    (node.pairs ?? []).map {
      DraftFact(
        owner: owner, keys: [$0.key.scalarText ?? ""], node: $0.value, span: $0.key.span,
        isRequirement: areRequirements)
    }
  }

  /// The named entries of a map or a list, and the entries without a usable name.
  static func entries(in fact: DraftFact) -> (
    named: [(name: String, body: DraftFact)], others: [DraftFact]
  ) {
    func entry(_ name: String, _ node: YAMLNode) -> (name: String, body: DraftFact) {
      (name, DraftFact(keys: [name], node: node, span: fact.span))
    }
    func map(_ pairs: [YAMLPair]) -> YAMLNode {
      YAMLNode(content: .mapping(pairs), span: fact.span)
    }
    if let pairs = fact.node.pairs {
      return (pairs.map { entry($0.key.scalarText ?? "", $0.value) }, [])
    }
    var (named, others): ([(name: String, body: DraftFact)], [DraftFact]) = ([], [])
    for item in fact.items where !item.node.isNull {
      // A number, as in `services: 3`, is a count and cannot be used as a name.
      if let text = item.node.scalarText, Double(text) == nil {
        named += (fact.node.items == nil ? text.listed : [text]).map { entry($0, map([])) }
      } else if var pairs = item.node.pairs, let index = indexOfName(in: pairs) {
        // A type can name the entry, and still says what it is.
        let pair =
          pairs[index].key.scalarText?.lowercased() == "type"
          ? pairs[index] : pairs.remove(at: index)
        named.append(entry(pair.value.scalarText ?? "", map(pairs)))
      } else if let pairs = item.node.pairs, pairs.count == 1 {
        named.append(entry(pairs[0].key.scalarText ?? "", pairs[0].value))
      } else {
        others.append(item)
      }
    }
    let repeated = named.groups(by: \.name).flatMap { $0.dropFirst() }
    return (named, others + repeated.map(\.body))
  }

  private static func indexOfName(in pairs: [YAMLPair]) -> Int? {
    let keys = pairs.map {
      $0.value.scalarText == nil ? [] : DraftVocabulary.words(in: $0.key.scalarText ?? "")
    }
    return keys.firstIndex(of: ["name"]) ?? keys.firstIndex(of: ["id"]) ?? keys.firstIndex {
      $0.last == "name"
    }
      ?? ["operation", "op", "path", "endpoint", "route", "region", "type"].lazy.compactMap {
        keys.firstIndex(of: [$0])
      }.first
  }

  /// The named entries of a map or a list. An entry without a usable name is a leftover.
  func entries(of fact: DraftFact) -> [(name: String, body: DraftFact)] {
    let (named, others) = Self.entries(in: fact)
    leftovers += others
    return named
  }

  func read(_ fact: DraftFact, inSection section: String?) {
    switch section {
    case "operations": readOperations(fact)
    case "topology": read(fact, in: .topology, under: ["topology"])
    case "stores", "caches", "brokers":
      readStores(fact, role: ["caches": "cache", "brokers": "broker"][section ?? ""])
    case "services": readComponents(fact)
    case "data":
      for (name, body) in entries(of: fact) { readEntry(name, body, in: .data, under: ["data"]) }
    default: readGeneral(fact)
    }
  }

  func readEntry(_ name: String, _ body: DraftFact, in scope: Scope, under section: [String]) {
    if spec[at: section + [name]] == nil { set(section + [name], to: [:], from: body) }
    if body.node.pairs == nil, !body.node.isNull { leftovers.append(body) }
    // The product comes first, because it decides which keys are its settings.
    let facts = Self.facts(of: body.node, owner: name)
    for fact in facts.filter(namesProduct) + facts.filter({ !namesProduct($0) }) {
      read(fact, in: scope, under: section + [name])
    }
  }

  private func readGeneral(_ fact: DraftFact) {
    let key = fact.keys[0]
    if key.lowercased() == "dsdesign" { return }
    let home = SpecFormat.key(key, under: []) ?? vocabulary.lookUp(key, in: "homes")
    guard let home, ["requirements", "constraints", "team"].contains(home),
      fact.node.scalarText == nil
    else { return read(fact, in: .general, under: []) }
    // The format's short form is a list of required products, and not of sentences.
    if home == "constraints", fact.node.items != nil,
      !fact.value.names.contains(where: { $0.contains(" ") && product(in: $0) == nil }),
      carry(fact, to: [home])
    {
      return
    }
    for var item in fact.items {
      item.isRequirement = home != "team"
      if item.node.pairs == nil { statements.append(item) }
      let inner =
        fact.node.pairs == nil && item.node.pairs != nil
        ? entries(of: item.with(YAMLNode(content: .sequence([item.node]), span: item.span))).map(
          \.body)
        : Self.facts(of: item.node)
      for var fact in inner {
        if let key = SpecFormat.key(fact.keys[0], under: [home]), carry(fact, to: [home, key]) {
          continue
        }
        fact.isRequirement = item.isRequirement
        if home == "team" { fact.keys.insert(home, at: 0) }
        read(fact, in: .general, under: [])
      }
    }
  }

  // MARK: Keys

  /// Reads one key of the draft into the spec entry at `path`.
  func read(_ fact: DraftFact, in scope: Scope, under path: [String]) {
    guard !fact.node.isNull, fact.node.pairs?.isEmpty != true else { return }
    let key = fact.keys[fact.keys.count - 1]
    if fact.keys.count == 1, isExtensionKey(key) {
      return set(path + [key], to: fact.value, from: fact)
    }
    let meanings = vocabulary.meanings(of: fact.keys, in: scope).filter {
      !fact.isRequirement || $0.meaning.suitsRequirements
    }
    func isRead(always: Bool) -> Bool {
      meanings.contains { $0.isAlways == always && read(fact, as: $0, $1, in: scope, under: path) }
    }
    guard !readSetting(fact, meanings.map(\.meaning), in: scope, under: path),
      !isRead(always: true),
      !carryOwnKey(fact, in: scope, under: path), !isRead(always: false),
      !readNestedRecord(fact, under: path)
    else { return }
    if scope == .general, fact.node.pairs == nil || fact.keys.count == 1,
      spec["operations", key] != nil
    {
      readForOperation(key, fact)
    } else if [.general, .topology, .region, .service].contains(scope), !fact.isRequirement,
      readUnlistedStores(fact)
    {
      return
    } else if fact.node.pairs != nil {
      for child in fact.children { read(child, in: scope, under: path) }
    } else if scope == .topology, !isSpec, isStoreKey(fact) {
      deferred.append { [self] in
        guard let soleHome else { return read(fact, in: .general, under: []) }
        read(fact, in: .store, under: ["stores", soleHome])
      }
    } else if scope == .topology {
      read(fact, in: .general, under: [])
    } else if [.general, .operation].contains(scope),
      fact.items.allSatisfy({ $0.node.scalarText != nil })
    {
      statements += fact.items
    } else {
      leftovers.append(fact)
    }
  }

  /// Whether a draft's free text may state a requirement.
  private func isDemand(_ fact: DraftFact) -> Bool {
    !isSpec
      && DraftVocabulary.words(in: fact.node.scalarText ?? "").contains {
        vocabulary.isListed($0, in: "demands")
      }
  }

  /// Copies a key that the format has here, or among the requirements that go here.
  private func carryOwnKey(_ fact: DraftFact, in scope: Scope, under path: [String]) -> Bool {
    let others = scope == .general ? [["system"], ["topology"]] : []
    let homes =
      ([.general, .operation].contains(scope) ? [path + ["requirements"]] : [])
      + (fact.isRequirement ? [] : [path] + others)
    return fact.keys.count == 1
      && homes.contains { home in
        SpecFormat.key(fact.keys[0], under: home).map { carry(fact, to: home + [$0]) } == true
      }
  }

  /// Reads a key of the format whose records have stray keys, such as `retries: {max: 3}`.
  private func readNestedRecord(_ fact: DraftFact, under path: [String]) -> Bool {
    guard fact.keys.count == 1, !fact.isRequirement, fact.node.pairs != nil,
      let key = SpecFormat.key(fact.keys[0], under: path)
    else { return false }
    if let record = SpecFormat.recordName(at: path + [key]), !SpecFormat.isList(at: path + [key]) {
      let owner = [fact.owner, key].compactMap(\.self).joined(separator: ".")
      for inner in Self.facts(of: fact.node, owner: owner) {
        read(inner, in: Scope(record), under: path + [key])
      }
    } else if let record = SpecFormat.recordName(at: path + [key, ""]),
      fact.children.allSatisfy({ $0.node.pairs != nil })
    {
      for (name, body) in entries(of: fact) {
        readEntry(name, body, in: Scope(record), under: path + [key])
      }
    } else {
      return false
    }
    return true
  }

  /// Reads a requirement that is listed under the name of its operation.
  private func readForOperation(_ name: String, _ fact: DraftFact) {
    var own = fact
    (own.owner, own.keys) = (name, fact.keys.dropLast())
    for fact in own.keys.isEmpty ? own.children : [own] {
      read(fact, in: .operation, under: ["operations", name])
    }
    if own.keys.isEmpty, own.node.pairs == nil { statements += fact.items }
  }

  /// Reads a fact whose key the vocabulary recognizes. Returns `false` if the value is unusable.
  private func read(
    _ fact: DraftFact, as meaning: Meaning, _ term: Term, in scope: Scope, under path: [String]
  ) -> Bool {
    switch meaning.handler {
    case nil: return readValue(fact, as: meaning, term, under: path)
    case "note":
      descriptive.append(fact)
      if isDemand(fact) { statements.append(descriptive.removeLast()) }
    case "description":
      guard let text = fact.node.scalarText else { return false }
      let home = scope == .general ? ["system", "summary"] : path + ["description"]
      set(
        home, to: .text(text.split(whereSeparator: \.isWhitespace).joined(separator: " ")),
        from: fact)
      if isDemand(fact) { statements.append(fact) }
    case "statement":
      guard fact.node.pairs == nil else { return false }
      statements += fact.items
    case "lock", "lock-guard", "lock-store":
      return readLock(fact, as: meaning, in: scope, under: path)
    case "cache", "ttl": return readCache(fact, as: meaning, under: path)
    case "product": return readProduct(fact, of: path[1])
    case "dependencies": return readDependencies(fact, of: path[1])
    case "read-source": return readSource(fact)
    case "connections": return readConnections(fact)
    case "layout": return readLayout(fact, as: meaning, in: scope, under: path)
    case _ where scope == .operation: return readUse(fact, as: meaning, of: path[1])
    default: return readPlace(fact, as: meaning, term, in: scope, under: path)
    }
    return true
  }

  // MARK: Edits

  /// Copies the fact's value unchanged to `path`. Returns `false` if it is not valid there.
  func carry(_ fact: DraftFact, to path: [String]) -> Bool {
    guard SpecFormat.accepts(fact.value, at: path) else { return false }
    set(path, to: fact.value, from: fact)
    return true
  }

  /// Sets a value in the spec, or adds the fact to `leftovers` if it contradicts an earlier value.
  func set(_ path: [String], to value: YAMLValue, from fact: DraftFact) {
    let value = isSpec ? value : Secrets.masking(value, at: path)
    let merged = spec[at: path]?.filled(value) ?? value
    let isInMap = path.indices.allSatisfy { spec[at: Array(path[..<$0])]?.isMap != false }
    guard isInMap, value.filled(merged).isSameContent(as: merged) else {
      return leftovers.append(fact)
    }
    spec[at: path] = merged
    carried.append((fact, DraftEdit(path, value)))
  }

  /// Adds names to the list at `path`, or to the map that stands for such a list.
  func add(_ names: [String], to path: [String], from fact: DraftFact) {
    if spec[at: path]?.isMap == true {
      return names.forEach { set(path + [$0], to: [:], from: fact) }
    }
    let all = YAMLValue.texts(unique((spec[at: path]?.names ?? []) + names))
    spec[at: path] = nil
    set(path, to: all, from: fact)
  }

  func remove(_ path: [String], for fact: DraftFact) {
    guard spec[at: path] != nil else { return }
    spec[at: path] = nil
    removed.append((fact, path))
  }
}

extension DraftVocabulary.Meaning {
  /// Whether a key under `requirements` can have this meaning.
  fileprivate var suitsRequirements: Bool {
    handler.map(
      [
        "note", "description", "statement", "any-loss", "idempotent", "offline", "layout",
        "regions", "clients",
      ].contains)
      ?? ["requirements", "constraints", "system", "team", "rate", "*"].contains(target?.first)
  }
}

extension YAMLValue {
  var isMap: Bool { if case .map = self { true } else { false } }

  /// Whether two values are equal, apart from the order of their keys.
  fileprivate func isSameContent(as other: YAMLValue) -> Bool {
    guard isMap, other.isMap else { return self == other }
    return entries.count == other.entries.count
      && entries.allSatisfy { other[$0.key]?.isSameContent(as: $0.value) == true }
  }
}
