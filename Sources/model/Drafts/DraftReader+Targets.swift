import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Resolves the names in operations, once all stores and services are known.
extension DraftReader {
  /// The store that a name stands for: its own name, its product, or a word such as `database`,
  /// `replica` or `cache` if only one store fits.
  func store(named name: String) -> String? {
    let all = spec["stores"]?.keys ?? []
    if let same = SpecFormat.key(name, among: all) { return same }
    if vocabulary.lookUp(name, in: "nodes") != nil { return stores(.database).only }
    if let use = ["stores": StoreUse.database, "caches": .cache, "brokers": .broker][
      vocabulary.lookUp(name, in: "sections") ?? ""]
    {
      return stores(use).only
    }
    return knowledge.product(named: name).flatMap { named in
      all.filter { product(of: $0) === named }.only
    }
  }

  func finishOperations() {
    let operations = spec["operations"]?.keys ?? []
    let hasItems =
      !(spec["data"]?.keys ?? []).isEmpty
      || operations.contains { name in uses[name]?.targets.contains { isItem($0, of: name) } == true
      }
    // A cache holds what a database holds, so caches come last.
    for isCache in [false, true] {
      for name in operations {
        let targets = uses[name]?.targets ?? []
        for target in targets.filter({ isItem($0, of: name) })
          + targets.filter({ !isItem($0, of: name) })
        where store(of: target).map(stores(.cache).contains) ?? false == isCache {
          resolve(target, in: name, hasItems: hasItems)
        }
      }
    }
    guard !isSpec else { return }
    for name in operations {
      let operation = spec["operations", name]
      let parts = [operation].compactMap(\.self) + (operation?["steps"]?.items ?? [])
      for item in parts.flatMap(Self.items) where spec["data", item] == nil {
        spec["data", item] = [:]
      }
      for service in operation?["service"]?.names ?? [] where spec["services", service] == nil {
        spec["services", service] = [:]
      }
    }
  }

  private func store(of target: Target) -> String? {
    spec["data", target.name] == nil ? store(named: target.name) : nil
  }

  private func isItem(_ target: Target, of operation: String) -> Bool {
    guard [nil, "reads", "writes"].contains(target.key), store(of: target) == nil else {
      return false
    }
    return spec["data", target.name] != nil
      || !isStoreWord(target.name) && vocabulary.lookUp(target.name, in: "nodes") == nil
        && !(target.mayBeService && spec["services", target.name] != nil)
  }

  private func resolve(_ target: Target, in name: String, hasItems: Bool) {
    let (path, fact, store) = (["operations", name], target.fact, store(of: target))
    let kind = target.key.flatMap { ["reads": "read", "writes": "write"][$0] } ?? uses[name]?.kind
    if let store, stores(.broker).contains(store),
      store != soleHome || target.key != nil && !["reads", "writes"].contains(target.key)
        || !hasItems
    {
      guard target.key != nil || kind != nil else { return leftovers.append(fact) }
      let isRead = target.key == "consumes" || target.key != "publishes" && kind == "read"
      let event =
        store == target.name || isStoreWord(target.name) ? "\(store)-message" : target.name
      addEvent(
        event, at: path + [isRead ? "consumes" : "publishes"],
        [isRead ? "from" : "to": .text(store)], from: fact)
    } else if let key = target.key, ["publishes", "consumes"].contains(key) {
      guard store == nil else { return leftovers.append(fact) }
      if key == "consumes", isSpec, spec["data", target.name] != nil {
        return set(path + ["polls", "data"], to: .text(target.name), from: fact)
      }
      let broker = isSpec ? nil : stores(.broker).only.map(YAMLValue.text)
      addEvent(
        target.name, at: path + [key], [key == "publishes" ? "to" : "from": broker], from: fact)
    } else if isItem(target, of: name) {
      guard !isSpec || spec["data", target.name] != nil else { return leftovers.append(fact) }
      // An operation that writes can also depend on an item that it only reads.
      if target.key != nil || kind == "read"
        || !target.mayBeService && uses[name]?.isInferred == false
      {
        access([target.name], as: kind, by: name, from: fact)
      } else if isSpec {
        let options = ["reads", "writes"].map { key in
          [
            DraftEdit(
              path + [key], .texts(unique(Self.names(spec[at: path + [key]]) + [target.name])))
          ]
        }
        _ = offer(options, for: fact, nil)
      } else if !Self.items(of: spec[at: path]).contains(target.name) {
        access([target.name], as: nil, by: name, from: fact)
      }
    } else if store == nil,
      target.key == "calls" || target.mayBeService && spec["services", target.name] != nil
    {
      call(target, from: name)
    } else if isSpec {
      leftovers.append(fact)
    } else {
      resolve(store: store, target, as: kind, in: name, hasItems: hasItems)
    }
  }

  private func addEvent(
    _ event: String, at path: [String], _ details: YAMLValue, from fact: DraftFact
  ) {
    guard spec[at: path]?.isMap != false else { return leftovers.append(fact) }
    set(path + [event], to: details, from: fact)
  }

  private func access(_ items: [String], as kind: String?, by name: String, from fact: DraftFact) {
    guard let kind else {
      uses[name]?.items += items
      uses[name]?.facts.append(fact)
      return
    }
    for edit in Self.accesses(kind, of: items, by: name) {
      edit.value.isMap
        ? set(edit.path, to: edit.value, from: fact) : add(items, to: edit.path, from: fact)
    }
  }

  private func call(_ target: Target, from name: String) {
    let (service, fact) = (target.name, target.fact)
    guard spec["operations", name, "service"] != .text(service) else {
      return set(["operations", name, "service"], to: .text(service), from: fact)
    }
    if spec["services", service] == nil {
      guard !isSpec else { return leftovers.append(fact) }
      set(["services", service], to: [:], from: fact)
      questions.append { _ in
        DraftQuestion(
          text:
            "Is `\(service)`, which `\(name)` calls, a third party (yes) or your own service (no)?",
          suggestion: "yes"
        ) {
          ["y": "true", "n": "false"][$0.prefix(1).lowercased()].map {
            [DraftEdit(["services", service, "external"], $0)]
          }
        }
      }
    }
    add([service], to: ["operations", name, "calls"], from: fact)
  }

  /// Gives an operation that names a store the data of that store.
  ///
  /// - Parameter hasItems: Whether the draft names any data. If not, each database holds one item.
  private func resolve(
    store: String?, _ target: Target, as kind: String?, in name: String, hasItems: Bool
  ) {
    let (path, fact) = (["operations", name], target.fact)
    if kind == "read", let node = vocabulary.lookUp(target.name, in: "nodes") {
      set(path + ["reads_from"], to: .text(node), from: fact)
    }
    let isCache = store.map(stores(.cache).contains) == true
    // An item that the operation reads says nothing about a store that it writes.
    let named = unique(
      (uses[name]?.targets ?? []).filter {
        isItem($0, of: name) && ($0.key == nil || target.key == nil || $0.key == target.key)
      }.map(\.name))
    let own = isCache ? unique(Self.items(of: spec[at: path])) : named
    let all = unique(
      (spec["data"]?.keys ?? [])
        + (spec["operations"]?.entries ?? []).flatMap { Self.items(of: $0.value) })
    let held = all.filter {
      isCache
        || (spec["data", $0, "store"] ?? spec["data", $0, "stores"])?.names.first ?? soleHome
          == store
    }
    let derived = store.flatMap(itemName) ?? "records"
    let hasOtherStore =
      !isCache
      && uses[name]?.targets.count { self.store(of: $0).map(stores(.database).contains) == true }
        ?? 0 > 1
    let items: [String]? =
      !own.isEmpty && !hasOtherStore
      ? own
      : held.only.map { [$0] }
        ?? (held.isEmpty && (!hasItems || derived != "records")
          && (!isCache || stores(.database).count < 2) ? [derived] : nil)
    guard let items else {
      // A question asks for the data, and its answer cannot place it in a cache.
      if isCache { return leftovers.append(fact) }
      uses[name]?.stores += [store].compactMap(\.self)
      uses[name]?.facts.append(fact)
      return
    }
    if own.isEmpty || hasOtherStore || target.key != nil && !isCache {
      access(items, as: kind, by: name, from: fact)
    }
    guard let store else { return }
    for item in items {
      if isCache, !stores(.database).isEmpty {
        keep(item, in: store, from: fact)
      } else if spec["data", item, "stores"]?.names.first != store {
        set(["data", item, "store"], to: .text(store), from: fact)
      }
    }
  }

  /// The name of a store without the words that say what it is: `orders` for `orders-db`.
  func itemName(of store: String) -> String? {
    let all = DraftVocabulary.words(in: store)
    let words = all.filter {
      !isStoreWord($0) && product(in: $0) == nil && !["main", "primary"].contains($0)
    }
    if words.isEmpty { return stores(.database).count > 1 ? "\(store)-records" : nil }
    return words == all ? store : words.joined(separator: "-")
  }
}
