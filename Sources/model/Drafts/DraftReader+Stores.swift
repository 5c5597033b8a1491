import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Stores and services.
extension DraftReader {
  func readStores(_ section: DraftFact, role: String?) {
    let isUnnamed = (section.node.pairs ?? []).contains {
      $0.value.scalarText != nil
        && vocabulary.meaning(of: [$0.key.scalarText ?? ""], in: .store) != nil
    }
    let name = section.node["name"]?.scalarText ?? role ?? "db"
    for (name, body) in isUnnamed ? [(name, section)] : entries(of: section) {
      readStore(name, body, role: role)
    }
  }

  private func readStore(_ name: String, _ body: DraftFact, role: String?) {
    if body.node.scalarText != nil, !body.node.isNull {
      spec["stores", name] = [:]
      if !readProduct(body, of: name) { leftovers.append(body) }
    } else {
      readEntry(name, body, in: .store, of: "stores")
    }
    spec["stores", name]?.fill([
      "product": isProduct(name) ? .text(name.lowercased()) : nil, "role": role.map(YAMLValue.text),
    ])
  }

  /// Sets a store's product or role from the fact's value. Returns `false` if the value is neither.
  func readProduct(_ fact: DraftFact, of store: String) -> Bool {
    guard let text = fact.node.scalarText else { return false }
    if isProduct(text) {
      set(["stores", store, "product"], to: .text(text.lowercased()), from: fact)
    } else if let section = vocabulary.lookUp(text, in: "sections"), section != "services" {
      let role = ["caches": "cache", "brokers": "broker"][section]
      if let role { set(["stores", store, "role"], to: .text(role), from: fact) }
    } else {
      return false
    }
    return true
  }

  /// Declares a store that the draft names outside its list of stores, as in `central_db: postgres`
  /// or a service's `database` key. Returns `false` if the fact names no such store.
  func readUnlistedStore(_ fact: DraftFact) -> Bool {
    let words = DraftVocabulary.words(in: fact.keys.last ?? "")
    guard let product = fact.node.scalarText, isProduct(product),
      words.last.flatMap({ vocabulary.lookUp($0, in: "sections") }) == "stores"
    else { return false }
    return readProduct(fact, of: ([fact.owner].compactMap(\.self) + words).joined(separator: "-"))
  }

  /// Reads a section of services. An entry whose type is a product or a kind of store becomes a
  /// store.
  func readServices(_ section: DraftFact) {
    for (name, body) in entries(of: section) {
      let kinds = Self.facts(of: body.node).filter {
        vocabulary.meaning(of: $0.keys, in: .store)?.0.handler == "product"
      }.compactMap(\.node.scalarText)
      let isStore = kinds.contains {
        isProduct($0)
          || ["stores", "caches", "brokers"].contains(vocabulary.lookUp($0, in: "sections"))
      }
      isStore
        ? readStore(name, body, role: nil) : readEntry(name, body, in: .service, of: "services")
    }
  }

  /// Asks where the nodes of each store are, and which store holds the data.
  var storeQuestions: [DraftQuestion.Pending] {
    let stores = spec["stores"]?.entries ?? []
    let databases = stores.filter { !["cache", "broker"].contains($0.value["role"]?.text) }.map(
      \.key)
    let shared = places.layout.filter { $0.store == nil }
    guard !stores.isEmpty else {
      let facts = shared.map(\.fact)
      return facts.isEmpty ? [] : [productQuestion(facts), replicaQuestion(facts, of: "db")]
    }
    if databases.count != 1 { leftovers += shared.map(\.fact) }
    return stores.map(\.key).compactMap { store -> DraftQuestion.Pending? in
      let facts =
        (places.layout.filter { $0.store == store } + (databases == [store] ? shared : [])).map(
          \.fact)
      guard !facts.isEmpty else { return nil }
      guard !regions.isEmpty, spec["stores", store, "replicas"] == nil else {
        leftovers += facts
        return nil
      }
      return replicaQuestion(facts, of: store)
    } + [{ [self] spec in homeQuestion(in: spec, databases: databases) }]
  }

  private func replicaQuestion(_ facts: [DraftFact], of store: String) -> DraftQuestion.Pending {
    { [self] spec in
      guard spec["stores", store] != nil, !regions.isEmpty else { return nil }
      return DraftQuestion(
        text:
          "The draft has \(facts.quoted). Where is each replica of `\(store)`, with the leader first?",
        suggestion: replicas(for: facts, in: spec).joined(separator: ", "), facts: facts,
        isPartial: true
      ) { answer in
        guard answer != DraftQuestion.nothing else { return [] }
        // Declare any region that the draft names only in its list of replicas.
        let new = answer.listed.filter { name in
          spec["topology", "regions", name] == nil
            && facts.contains { $0.value.names.contains(name) }
        }
        return [DraftEdit(["stores", store, "replicas"], .texts(answer.listed))]
          + new.map { DraftEdit(["topology", "regions", $0], [:], isDeclaration: true) }
      }
    }
  }

  /// Suggests replica locations, spread over the regions and zones. The number of replicas is the
  /// smallest count that `facts` specify.
  private func replicas(for facts: [DraftFact], in spec: YAMLValue) -> [String] {
    let counts = facts.compactMap { fact in
      let count =
        fact.value.text.flatMap { Int($0) } ?? fact.value["factor"]?.text.flatMap { Int($0) }
      return count ?? fact.node.items?.count
    }
    let ordered = unique([places.primary?.name].compactMap(\.self) + regions)
    return (0..<min(max(counts.min() ?? 1, 1), 15)).map { index in
      let region = ordered[index % ordered.count]
      let zones = spec["topology", "regions", region, "zones"]?.names ?? []
      return zones.isEmpty ? region : "\(region)/\(zones[index / ordered.count % zones.count])"
    }
  }

  private func productQuestion(_ facts: [DraftFact]) -> DraftQuestion.Pending {
    { [self] spec in
      DraftQuestion(
        text:
          "The draft has \(facts.quoted). Is that a store that you already run? Name its product, "
          + "or have dsdesign propose the replicas (none).", suggestion: DraftQuestion.nothing,
        facts: facts, isPartial: regions.isEmpty
      ) { [self] answer in
        guard isProduct(answer) else {
          return [DraftQuestion.nothing, "no"].contains(answer) ? [] : nil
        }
        return [DraftEdit(["stores", "db", "product"], .text(answer))]
          + (spec["data"]?.keys ?? []).map { DraftEdit(["data", $0, "store"], "db") }
      }
    }
  }

  private func homeQuestion(in spec: YAMLValue, databases: [String]) -> DraftQuestion? {
    let items = (spec["data"]?.entries ?? []).filter {
      $0.value["store"] == nil && $0.value["stores"] == nil
    }.map(\.key)
    // Ask nothing if the draft has no database, because the designer will propose one.
    guard !items.isEmpty, let usual = databases.first else { return nil }
    let operations = spec["operations"]?.entries ?? []
    let homes = items.map { item in
      let named = operations.filter { Self.items(of: $0.value).contains(item) }.flatMap {
        uses[$0.key]?.stores ?? []
      }
      return named.isEmpty
        ? Self.item(named: [item], among: databases) ?? usual : unique(named).joined(separator: "+")
    }
    let stores = (spec["stores"]?.keys ?? []).map { "`\($0)`" }
    let choice =
      " There are \(English.list(stores)). Name one for all or one for each, and join copies with '+'."
    return DraftQuestion(
      text: "Which store holds \(English.list(items.map { "`\($0)`" }))?"
        + (stores.count > 1 ? choice : ""),
      suggestion: (Set(homes).count == 1 ? [homes[0]] : homes).joined(separator: ", ")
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
