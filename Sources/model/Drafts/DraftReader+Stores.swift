import Knowledge
import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Stores and services, wherever a draft lists them.
extension DraftReader {
  enum StoreUse { case database, cache, broker, lock }

  /// The value for `product` that a text names, such as `postgres:16` for `library/Postgres:16-alpine`.
  func product(in text: String) -> String? {
    if let kind = vocabulary.lookUp(text, in: "store-kinds") ?? StoreKind(named: text)?.rawValue {
      return kind
    }
    let written = text.lowercased().split(separator: "/").last ?? ""
    let version = written.firstMatch(of: /[: ]v?(\d+(?:\.\d+)*)\S*$/)
    let name = written[..<(version?.range.lowerBound ?? written.endIndex)].prefix { $0 != ":" }
      .split(separator: " ").joined(separator: "-")
    return knowledge.product(named: name) == nil ? nil : name + (version.map { ":\($0.1)" } ?? "")
  }

  func product(of store: String) -> Product? {
    spec["stores", store, "product"]?.text.flatMap {
      knowledge.product(named: String($0.prefix { $0 != ":" }))
    }
  }

  private func use(of store: String) -> StoreUse {
    let entry = spec["stores", store]
    let (roles, kind) = (
      (entry?["role"]?.names ?? []) + [entry?["product"]?.text ?? ""], product(of: store)?.family
    )
    if roles.contains("cache") || entry?["cache"] != nil { return .cache }
    if roles.contains("broker") || roles.contains("queue") || kind == .log || kind == .queue {
      return .broker
    }
    return roles.contains("coordination") ? .lock : .database
  }

  func stores(_ use: StoreUse) -> [String] {
    (spec["stores"]?.keys ?? []).filter { self.use(of: $0) == use }
  }

  /// The one store that can hold the data: the only database, or else a broker that carries no event.
  var soleHome: String? {
    let hasEvents = (spec["operations"]?.entries ?? []).contains {
      $0.value["publishes"] ?? $0.value["consumes"] != nil
    }
    let homes = stores(.database).isEmpty && !hasEvents ? stores(.broker) : stores(.database)
    return homes.count == 1 ? homes[0] : nil
  }

  /// The `role` that a word such as `cache` or `queues` stands for.
  func role(_ word: String) -> String? {
    ["caches": "cache", "brokers": "broker"][vocabulary.lookUp(word, in: "sections") ?? ""]
  }

  func isStoreWord(_ word: String) -> Bool {
    role(word) != nil || vocabulary.lookUp(word, in: "sections") == "stores"
  }

  /// Whether a fact says that its entry is a store.
  func namesProduct(_ fact: DraftFact) -> Bool {
    guard vocabulary.isRead(fact.keys[fact.keys.count - 1], by: "product", in: .store),
      let text = fact.node.scalarText
    else { return false }
    return product(in: text) != nil || isStoreWord(text)
  }

  /// Whether a key of the topology is one of a store, such as `failover`.
  func isStoreKey(_ fact: DraftFact) -> Bool {
    guard let key = fact.keys.only else { return false }
    return SpecFormat.key(key, under: ["stores", ""]).map {
      fact.value.isValid(at: ["stores", "", $0])
    }
      ?? vocabulary.meanings(of: [key], in: .store).contains { $0.meaning.target != nil }
  }

  private func isStore(_ name: String, _ body: DraftFact) -> Bool {
    body.children.contains(where: namesProduct)
      || (body.node.scalarText.flatMap { body.node.isNull ? nil : $0 }).map {
        product(in: $0) != nil
      } ?? (product(in: name) != nil)
  }

  func readStores(_ section: DraftFact, role: String?) {
    let isUnnamed = section.children.contains { fact in
      let key = fact.keys[fact.keys.count - 1]
      let isKey =
        !vocabulary.meanings(of: [key], in: .store).isEmpty
        || SpecFormat.key(key, under: ["stores", ""]) != nil
      return isKey
        && (fact.node.scalarText.map { product(in: $0) == nil || namesProduct(fact) }
          ?? (vocabulary.lookUp(key, in: "nodes") != nil && !isStore(key, fact)))
    }
    let name = section.node["name"]?.scalarText ?? role ?? "db"
    if isUnnamed || section.node.scalarText.flatMap(product(in:)) != nil {
      return readStore(name, section, role: role)
    }
    readComponents(section, asStoresWithRole: .some(role))
  }

  func readStore(_ name: String, _ body: DraftFact, role: String?) {
    if body.node.scalarText != nil, !body.node.isNull {
      set(["stores", name], to: [:], from: body)
      if !readProduct(body, of: name) { leftovers.append(body) }
    } else {
      if !body.children.contains(where: namesProduct), let named = product(in: name),
        StoreKind(named: named) == nil
      {
        set(["stores", name, "product"], to: .text(named), from: body)
      }
      readEntry(name, body, in: .store, under: ["stores"])
    }
    let isCalledCache = DraftVocabulary.words(in: name).last == "cache"
    if spec["stores", name, "role"] == nil,
      let role = role ?? (isCalledCache && body.node["product"] == nil ? "cache" : nil)
    {
      set(["stores", name, "role"], to: .text(role), from: body)
    }
  }

  /// Sets a store's product or role from the fact's value. Returns `false` if the value is neither.
  func readProduct(_ fact: DraftFact, of store: String) -> Bool {
    guard let text = fact.node.scalarText else { return false }
    if fact.keys.last == "product" { return carry(fact, to: ["stores", store, "product"]) }
    guard let named = product(in: text) ?? (isStoreWord(text) ? "" : nil) else { return false }
    if let role = role(text) { set(["stores", store, "role"], to: .text(role), from: fact) }
    if StoreKind(named: named) != nil {
      // A kind counts only if no other key names the product.
      declarations.append { [self] in
        if spec["stores", store, "product"] == nil {
          set(["stores", store, "product"], to: .text(named), from: fact)
        } else {
          descriptive.append(fact)
        }
      }
    } else if named.isEmpty {
      descriptive.append(fact)
    } else {
      set(["stores", store, "product"], to: .text(named), from: fact)
    }
    return true
  }

  /// Reads a setting of a product that is written on its store, or on an operation.
  func readSetting(_ fact: DraftFact, _ meanings: [Meaning], in scope: Scope, under path: [String])
    -> Bool
  {
    let key = fact.keys.joined(separator: ".")
    guard [.store, .operation].contains(scope), !fact.isRequirement,
      let text = fact.node.scalarText,
      SpecFormat.key(key, under: path) == nil,
      !namesProduct(fact) || spec[at: path + ["product"]] != nil
    else { return false }
    let isRequirement = meanings.contains { meaning in
      meaning.target?.first == "requirements"
        && (meaning.value(for: text) != nil
          || SpecFormat.accepts(fact.value, at: path + (meaning.target ?? [])))
    }
    let products = (scope == .store ? [path[1]] : spec["stores"]?.keys ?? []).compactMap(
      product(of:))
    // The settings with other names are all periods.
    let isPeriod = fact.value.isValid(at: ["data", "", "keep_for"])
    let names = [key] + meanings.flatMap { isPeriod ? $0.entry["setting"]?.words ?? [] : [] }
    let name = names.first { name in
      products.contains {
        $0.setting(named: name)?.allows(text)
          ?? (scope == .store && meanings.isEmpty && $0.isTuning(name))
      }
    }
    guard !isRequirement, let name else { return false }
    set(path + ["settings", name], to: fact.value, from: fact)
    return true
  }

  /// Declares the stores that a draft names outside its list of stores, as in `central_db: postgres`
  /// or under `sinks`. Returns `false` if the fact names none.
  func readUnlistedStores(_ fact: DraftFact) -> Bool {
    let key = fact.keys[fact.keys.count - 1]
    let words = DraftVocabulary.words(in: key)
    let isTechnology = vocabulary.isRead(key, by: "product", in: .store)
    if isTechnology, fact.owner == nil, namesProduct(fact), stores(.database).isEmpty {
      readStore("db", fact, role: nil)
    } else if !isTechnology, isStore(key, fact),
      fact.node.pairs != nil || fact.node.scalarText != nil
    {
      let name = ([fact.owner].compactMap(\.self) + words).joined(separator: "-")
      readStore(name, fact, role: words.last.flatMap(role))
    } else if fact.node.scalarText == nil,
      Self.entries(in: fact).named.contains(where: { $1.children.contains(where: namesProduct) })
    {
      readComponents(fact)
    } else {
      return false
    }
    return true
  }

  /// Reads a section of services and stores. Entries that are a leader or a follower form one store.
  ///
  /// - Parameter asStoresWithRole: Set if all entries are stores, to their role.
  func readComponents(_ section: DraftFact, asStoresWithRole role: String?? = nil) {
    for (name, body) in entries(of: section) {
      if isNode(body) {
        readNode(body)
      } else if role != nil || isStore(name, body) {
        readStore(name, body, role: role ?? nil)
      } else {
        readEntry(name, body, in: .service, under: ["services"])
      }
    }
  }

  /// Reads the stores and services that a service names, such as `database: postgres`.
  func readDependencies(_ fact: DraftFact, of service: String) -> Bool {
    if fact.node.pairs != nil { return readUnlistedStores(fact) }
    declarations.append { [self] in
      for item in fact.items {
        guard let name = item.node.scalarText else {
          leftovers.append(item)
          continue
        }
        let known = spec["stores"]?.keys ?? []
        let isDeclared = known.contains(name) || spec["services", name] != nil
        if !isDeclared, !readUnlistedStores(item) { leftovers.append(item) }
        let names =
          isDeclared ? [name] : (spec["stores"]?.keys ?? []).filter { !known.contains($0) }
        if !names.isEmpty { add(names, to: ["services", service, "depends_on"], from: item) }
      }
    }
    return true
  }

  /// Reads a list of links such as `api -> db` as the dependencies of services.
  func readConnections(_ fact: DraftFact) -> Bool {
    guard fact.node.items != nil else { return false }
    deferred.append { [self] in
      for item in fact.items {
        let link = item.value
        let ends =
          link.text?.split(separator: "->").flatMap { String($0).listed }
          ?? [link["from"], link["to"]].compactMap(\.?.text)
        guard ends.count == 2, link.keys.count <= 2, spec["services", ends[0]] != nil,
          spec["services", ends[1]] ?? spec["stores", ends[1]] != nil
        else {
          leftovers.append(item)
          continue
        }
        add([ends[1]], to: ["services", ends[0], "depends_on"], from: item)
      }
    }
    return true
  }

  /// Whether a fact that was left out names a product that no store has.
  private var mayHaveOtherStore: Bool {
    let declared = (spec["stores"]?.keys ?? []).compactMap(product(of:))
    return leftovers.flatMap { $0.text.split { !$0.isLetter } }.contains { word in
      knowledge.product(named: word.lowercased()).map { named in !declared.contains { $0 === named }
      } == true
    }
  }

  /// Asks which store holds the items that name none.
  func homeQuestion(in spec: YAMLValue) -> DraftQuestion? {
    let items = (spec["data"]?.entries ?? []).filter {
      $0.value["store"] ?? $0.value["stores"] == nil
    }.map(\.key)
    let databases = soleHome.map { [$0] } ?? stores(.database)
    // Ask nothing if the draft has no database, because the advice covers that.
    guard !items.isEmpty, let usual = databases.first else { return nil }
    let operations = spec["operations"]?.entries ?? []
    let homes = items.map { item in
      let users = operations.filter { Self.items(of: $0.value).contains(item) }
      let named =
        users.flatMap { uses[$0.key]?.stores ?? [] }
        + users.flatMap {
          spec["services", $0.value["service"]?.text ?? "", "depends_on"]?.names ?? []
        }
      return named.first(where: databases.contains) ?? Self.item(named: [item], among: databases)
        ?? usual
    }
    let choice =
      " There are \(English.list(databases.map { "`\($0)`" })). Name one for all or one for each, and join copies with '+'."
    return DraftQuestion(
      text: "Which store holds \(English.list(items.map { "`\($0)`" }))?"
        + (databases.count > 1 ? choice : ""),
      suggestion: (Set(homes).count == 1 ? [homes[0]] : homes).joined(separator: ", "),
      isSettled: databases.count == 1 && !mayHaveOtherStore
    ) { answer in
      let names = answer.listed
      guard names.count == 1 || names.count == items.count else { return nil }
      return items.enumerated().map { index, item in
        let copies = names[index % names.count].replacing("+", with: ",").listed
        return copies.count == 1
          ? DraftEdit(["data", item, "store"], .text(copies[0]))
          : DraftEdit(["data", item, "stores"], .texts(copies))
      }
    }
  }
}
