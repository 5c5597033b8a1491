import YAMLDocument

/// Reads the fields of a product file that declare its base product and its other names.
extension EntryReader {
  func productLinks(_ fields: EntryFields) -> ProductLinks {
    ProductLinks(
      base: identifier(fields["base"]), extended: identifier(fields["extends"]),
      engines: texts(fields["engines"], "engines").compactMap(identifier),
      variants: entries(fields["variants"], "variants").map { id, _, settings in
        (id, texts(settings, "settings").compactMap { text($0, "a name") })
      },
      aliases: list(fields["aliases"], "aliases").map(alias),
      versions: versionScheme(fields["versions"]) ?? .same,
      isRecommended: flag(fields["recommend"], "recommend") ?? (fields["base"] == nil),
      platform: identifier(fields["platform"]), interface: identifier(fields["interface"]),
      traits: texts(fields["traits"], "traits").compactMap {
        word($0, "trait", as: ProductTrait.self)
      })
  }

  private func flag(_ node: YAMLNode?, _ what: String) -> Bool? {
    guard let node, let text = text(node, what) else { return nil }
    if Bool(text) == nil { fail("'\(what)' must be true or false", at: node) }
    return Bool(text)
  }

  private func alias(_ node: YAMLNode) -> ProductAlias {
    let fields = fields(
      node, of: "an alias", known: ["names", "settings", "versions", "sources"], required: ["names"]
    )
    _ = sources(fields["sources"])
    return ProductAlias(
      names: texts(fields["names"], "names").compactMap { text($0, "a name") },
      settings: pairs(fields["settings"], "settings").map { ($0.0, $0.1) },
      versions: versionScheme(fields["versions"]))
  }

  private func versionScheme(_ node: YAMLNode?) -> VersionScheme? {
    guard let node else { return nil }
    func invalid(_ text: String) {
      fail(
        "'\(text)' is not a version scheme", at: node,
        help: "write none, a lowest version such as 9+, or a map such as {\"5.5\": \"2.5\"}")
    }
    guard let text = node.scalarText else {
      return .table(
        pairs(node, "versions").compactMap { own, version in
          guard let series = Version(own), Version(version) != nil else {
            invalid("\(own): \(version)")
            return nil
          }
          return (series, version)
        })
    }
    if text == "none" { return .table([]) }
    if let lowest = Version(text), text == lowest.text + "+" { return .from(lowest) }
    invalid(text)
    return nil
  }

  func inheritedDefaults(_ node: YAMLNode?) -> [(setting: String, value: String, assumed: String?)]
  {
    entries(node, "defaults").compactMap { name, _, entry in
      if let value = entry.scalarText { return (name, value, nil) }
      let fields = fields(entry, of: "a default", known: ["value", "assumed"], required: ["value"])
      return text(fields["value"], "value").map { (name, $0, text(fields["assumed"], "assumed")) }
    }
  }

  func dropped(_ node: YAMLNode?) -> ProductParts.Dropped {
    guard let node else { return ProductParts.Dropped() }
    let fields = fields(node, of: "drop", known: ["settings", "facts", "sections"])
    return ProductParts.Dropped(
      settings: texts(fields["settings"], "settings").compactMap { text($0, "a name") },
      facts: texts(fields["facts"], "facts").compactMap {
        word($0, "provided fact", as: ProvidedFact.self)
      },
      sections: texts(fields["sections"], "sections").compactMap {
        word($0, "section", as: ProductParts.Dropped.Section.self)
      })
  }

  /// The entries of a map whose keys are arbitrary names.
  func entries(_ node: YAMLNode?, _ what: String) -> [(
    name: String, key: YAMLNode, value: YAMLNode
  )] {
    guard let node else { return [] }
    guard case .mapping(let pairs) = node.content else {
      fail("\(what) must be a map, not \(node.kindName)", at: node)
      return []
    }
    return pairs.compactMap { pair in pair.key.scalarText.map { ($0, pair.key, pair.value) } }
  }
}
