import SystemGraph
import SystemModel
import YAMLDocument

/// Caches and their expiry.
extension DraftReader {
  /// Reads `cache` on an item or an operation, or `ttl` on a store.
  func readCache(_ fact: DraftFact, as meaning: Meaning, under path: [String]) -> Bool {
    guard meaning.handler == "cache" else {
      guard SpecFormat.accepts(fact.value, at: path + ["cache", "ttl"]) else { return false }
      deferred.append { [self] in readExpiry(fact, of: path[1]) }
      return true
    }
    // This comes before any `ttl`, whose meaning depends on it.
    deferred.insert(
      { [self] in
        let details = fact.children.filter { $0.keys.last != "store" }
        let named = (fact.node["store"] ?? fact.node).scalarText ?? "cache"
        let items = path[0] == "data" ? [path[1]] : Self.names(spec[at: path + ["reads"]])
        guard let cache = store(named: named == "true" ? "cache" : named), !items.isEmpty else {
          return leftovers.append(fact)
        }
        for item in items { keep(item, in: cache, from: fact) }
        // Beside a cache, an item's `ttl` may be that of its copies. A spec's own checks report that.
        if let (ttl, edit) = carried.first(where: {
          $0.fact.keys == ["ttl"] && $0.edit.path.starts(with: path)
        }), !isSpec {
          remove(edit.path, for: ttl)
          _ = offer(
            [[DraftEdit(["stores", cache, "cache", "ttl"], edit.value)], [edit]], for: ttl, nil)
        }
        for var detail in details {
          detail.keys = detail.keys.suffix(1)
          read(detail, in: Scope("cache-policy"), under: ["stores", cache, "cache"])
        }
      }, at: 0)
    return true
  }

  /// Adds a cache to the stores of an item.
  func keep(_ item: String, in cache: String, from fact: DraftFact) {
    let entry = spec["data", item]
    let homes = (entry?["store"]?.names ?? []) + (entry?["stores"]?.names ?? [])
    guard let home = homes.first ?? stores(.database).filter({ $0 != cache }).only, home != cache
    else {
      return leftovers.append(fact)
    }
    remove(["data", item, "store"], for: fact)
    add([home, cache], to: ["data", item, "stores"], from: fact)
    if spec["stores", cache, "role"] == nil, self.items(homedIn: cache).isEmpty {
      set(["stores", cache, "role"], to: "cache", from: fact)
    }
  }

  private func items(homedIn store: String) -> [YAMLValue.Entry] {
    (spec["data"]?.entries ?? []).filter {
      ($0.value["store"] ?? $0.value["stores"])?.names.first == store
    }
  }

  /// A cache's entries expire. In any other store, the items themselves do.
  private func readExpiry(_ fact: DraftFact, of store: String) {
    let own = items(homedIn: store).filter { $0.value["derived_from"] == nil }
    let hasCopies = (spec["data"]?.entries ?? []).contains {
      ($0.value["store"] ?? $0.value["stores"])?.names.contains(store) == true && !own.contains($0)
    }
    if stores(.cache).contains(store) || hasCopies && own.isEmpty {
      set(["stores", store, "cache", "ttl"], to: fact.value, from: fact)
    } else if own.isEmpty || hasCopies {
      leftovers.append(fact)
    } else {
      for item in own { set(["data", item.key, "expires_after"], to: fact.value, from: fact) }
    }
  }
}
