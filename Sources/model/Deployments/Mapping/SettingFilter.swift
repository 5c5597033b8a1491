import Knowledge

/// Filters a store's configuration down to the settings that its product's profile uses. All other
/// settings are dropped, so that a password in the same file never reaches the model.
struct SettingFilter {
  private(set) var known: [Attribute.Entry] = []
  /// The settings whose values the files do not determine.
  private(set) var unknown: [String] = []
  /// The facts about the store that depend on unknown settings.
  private(set) var unknownFacts: Set<String> = []

  /// Maps a product fact to the facts that are computed from it.
  private static let consequences = [
    "copies": ["data_copies", "tolerated"], "write_quorum": ["tolerated"],
    "fails_over": ["automatic_failover"], "replication": ["is_consensus"],
  ]

  init(_ settings: Attribute, of product: Product) {
    // Free text that only a hazard reads, such as a shell command, can hold a secret.
    let others =
      product.readers.ofProfiles + product.readers.ofRemarks.dropLast(product.hazards.count)
    let hazardous = Set(product.readers.ofRemarks.joined()).subtracting(others.joined()).map {
      product.settings[$0].names
    }
    func isOpaque(_ setting: ProductSetting) -> Bool {
      setting.type == .text && setting.values.isEmpty && hazardous.contains(setting.names)
    }
    var values: [String: Attribute] = [:]
    for (key, value) in Self.flattened(settings) {
      guard let setting = product.setting(named: key), setting.noEffect == nil else { continue }
      guard !isOpaque(setting) else { continue }
      values[setting.names[0]] = Self.checked(value, as: setting)
    }
    let isOpen = settings.isUnknown || settings.isIncomplete
    var positions: Set<Int> = []
    for (position, setting) in product.settings.enumerated() {
      let name = setting.names[0]
      if let value = values[name], !value.isUnknown {
        known.append((name, value))
      } else if values[name] != nil || isOpen {
        positions.insert(position)
        if values[name] != nil { unknown.append(name) }
      }
    }
    guard !positions.isEmpty else { return }
    let readers = zip(product.profiles, product.readers.ofProfiles)
    unknownFacts = Self.facts(of: readers.filter { !positions.isDisjoint(with: $0.1) }.map(\.0))
    if product.readers.ofRemarks.contains(where: { !positions.isDisjoint(with: $0) }) {
      unknownFacts.formUnion(["refused", "reported", "hazards"])
    }
    // Budgets and a few rules read settings directly.
    if isOpen || unknown.contains(where: { $0.has("connections") || $0.has("clients") }) {
      unknownFacts.formUnion(["settings", "overloads"])
    }
  }

  /// Returns the facts that the given profiles set, and the facts derived from them.
  static func facts(of profiles: [ProductProfile]) -> Set<String> {
    let facts = profiles.flatMap(\.set).map(\.fact.rawValue)
    return Set(facts + facts.flatMap { consequences[$0] ?? [] })
  }

  private static func flattened(_ value: Attribute, prefix: String = "") -> [Attribute.Entry] {
    (value.entries ?? []).flatMap { key, value in
      value.entries == nil ? [(prefix + key, value)] : flattened(value, prefix: prefix + key + ".")
    }
  }

  /// Validates the value of a setting. A value that the profile cannot interpret is treated as
  /// unknown, because the product may still accept it.
  private static func checked(_ value: Attribute, as setting: ProductSetting) -> Attribute {
    guard let written = value.text, written.utf8.count <= 64,
      written.allSatisfy({
        $0.isASCII && ($0.isLetter || $0.isNumber) || " ._,()*+-\"".contains($0)
      })
    else { return .unknown }
    let text = setting.canonical(written)
    let isValid =
      setting.values.isEmpty
      ? setting.type != .count || Int(text) != nil : setting.values.contains(text)
    return isValid ? .of(text, at: value.span) : .unknown
  }
}
