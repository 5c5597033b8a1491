import SystemModel
import YAMLDocument

extension EntryReader {
  func archetypeCatalog(_ node: YAMLNode) -> ArchetypeCatalog {
    let keys = ["products_for", "replace_for", "layouts", "archetypes", "migration"]
    let fields = fields(
      node, of: "the archetypes file", known: keys + ["layout_for"], required: keys)
    var catalog = ArchetypeCatalog()
    for (kind, _, ids) in entries(fields["products_for"], "products_for") {
      catalog.implementations[kind] = strings(ids)
    }
    catalog.replacementRules = strings(fields["replace_for"])
    rulesUsed += zip(catalog.replacementRules, texts(fields["replace_for"], "replace_for")).map {
      (key: $0, node: $1)
    }
    catalog.layoutRules = strings(fields["layout_for"])
    rulesUsed += zip(catalog.layoutRules, texts(fields["layout_for"], "layout_for")).map {
      (key: $0, node: $1)
    }
    catalog.layouts = entries(fields["layouts"], "layouts").map { layout($0.0, $0.2) }
    catalog.archetypes = entries(fields["archetypes"], "archetypes").map { archetype($0.0, $0.2) }
    catalog.migration = strings(fields["migration"])
    return catalog
  }

  private func layout(_ id: String, _ node: YAMLNode) -> StoreLayout {
    let parts = fields(
      node, of: "a layout", known: ["say", "regions", "has"],
      required: ["say", "regions"])
    return StoreLayout(
      id: id, phrase: text(parts["say"], "say") ?? "",
      fewestRegions: wholeFigure(parts["regions"]) ?? 1,

      properties: texts(parts["has"], "has").compactMap {
        word($0, "property", as: StoreLayout.Property.self)
      })
  }

  private func archetype(_ id: String, _ node: YAMLNode) -> Archetype {
    let parts = fields(
      node, of: "an archetype",
      known: [
        "role", "envelope", "shard", "key_writes", "covers", "products", "upgrades", "kind",
      ], required: ["products"])
    return Archetype(
      id: id, role: text(parts["role"], "role"),
      storeKind: word(parts["kind"], "kind of store", as: StoreKind.self),
      envelope: figures(parts["envelope"]),
      shard: figures(parts["shard"]), keyWrites: figure(parts["key_writes"]),

      covers: strings(parts["covers"]),
      products: list(parts["products"], "products").map(offering),
      upgrades: list(parts["upgrades"], "upgrades").map(offering))
  }

  func offering(_ node: YAMLNode) -> Archetype.Offering {
    let parts = fields(
      node, of: "a product",
      known: [
        "product", "title", "skill", "copies", "shard", "store",
        "layouts", "is", "needs", "notes", "terms",
        "platform",
        "called", "sources",
      ], required: ["product", "layouts"])
    let layouts = entries(parts["layouts"], "layouts").map {
      ($0.0, specKeys(parts["store"]) + specKeys($0.2))
    }
    func byLayout<Value>(_ key: String, _ read: (YAMLNode) -> Value) -> [String: Value] {
      let known = ["all", "sharded"] + layouts.map(\.0)
      var values: [String: Value] = [:]
      for (layout, name, value) in entries(parts[key], key) {
        if !known.contains(layout) { fail("the product has no layout '\(layout)'", at: name) }
        values[layout] = read(value)
      }
      return values
    }
    return Archetype.Offering(
      id: text(parts["product"], "product") ?? "", title: text(parts["title"], "title"),
      skill: text(parts["skill"], "skill"), platform: text(parts["platform"], "platform"),
      settings: parts["store"]?["settings"].map(YAMLValue.init) ?? [:],
      names: byLayout("called") { text($0, "called") ?? "" }, sources: sources(parts["sources"]),

      copies: wholeFigure(parts["copies"]),
      shard: figures(parts["shard"]), layouts: Dictionary(layouts) { first, _ in first },

      needs: byLayout("needs") { list($0, "needs").map(part) }, notes: byLayout("notes", strings),
      terms: byLayout("terms") { Dictionary(pairs($0, "terms")) { $1 } },

      properties: texts(parts["is"], "is").compactMap {
        word($0, "property", as: Archetype.Offering.Property.self)
      })
  }

  private func part(_ node: YAMLNode) -> Archetype.Offering.Part {
    let parts = fields(
      node, of: "a part", known: ["part", "title", "nodes"], required: ["title", "nodes"])
    return .init(
      product: text(parts["part"], "part"), title: text(parts["title"], "title") ?? "",
      nodes: wholeFigure(parts["nodes"]) ?? 0)
  }

  private func specKeys(_ node: YAMLNode?) -> [YAMLValue.Entry] {
    entries(node, "spec keys").map { YAMLValue.Entry($0.0, YAMLValue($0.2)) }
  }

  private func strings(_ node: YAMLNode?) -> [String] {
    texts(node, "a list").compactMap { text($0, "an entry") }
  }

  private func figures<Key: RawRepresentable & CaseIterable & Hashable>(_ node: YAMLNode?) -> [Key:
    Double]
  where Key.RawValue == String {
    var figures: [Key: Double] = [:]
    for (_, key, value) in entries(node, "figures") {
      if let key = word(key, "figure", as: Key.self) { figures[key] = figure(value) }
    }
    return figures
  }

  private func wholeFigure(_ node: YAMLNode?) -> Int? { figure(node).map { Int(min($0, 1000)) } }

  private func figure(_ node: YAMLNode?) -> Double? {
    guard let node, let text = text(node, "a figure") else { return nil }
    let digits = text.prefix { $0.isNumber || $0 == "." }
    let units: [Substring: Double] = ["": 1, "k": 1e3, "MB": 1e6, "GB": 1e9, "TB": 1e12]
    if let number = Double(digits), let unit = units[text.dropFirst(digits.count)] {
      return number * unit
    }
    fail("expected a number such as 500, 10k or 2TB", at: node)
    return nil
  }
}
