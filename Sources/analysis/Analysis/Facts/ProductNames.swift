import Knowledge
import SystemModel

extension SystemDescription {
  /// Returns the spec with product names replaced by their catalog IDs. Rules compare products by
  /// name, so all aliases of a product must map to one name.
  func namingProducts(by knowledge: KnowledgeBase) -> SystemDescription {
    let references = stores.entries.map { knowledge.reference(of: $0.value) }
    // Normalize only the names of products that some store uses. Any other name matches no store,
    // however it is spelled.
    let used = references.compactMap(\.self)
    func named(_ name: String) -> String {
      let match =
        used.first { $0.product.isCalled(name) }
        ?? used.first { ([$0.named] + $0.product.lineage).contains { $0.isCalled(name) } }
      let engine = used.lazy.flatMap(\.product.engines).first { $0.isCalled(name) }
      return match?.product.id ?? engine?.id ?? name
    }
    var result = self
    if let span = stores.span {
      result.stores = NamedMap(
        zip(stores.entries, references).map { entry, reference in
          guard let reference else { return entry }
          return Named(
            entry.name, at: entry.nameSpan, entry.value.resolved(to: reference), at: entry.span)
        }, at: span)
    }
    if let team, let span = team.skills.span,
      team.skills.contains(where: { named($0.name) != $0.name })
    {
      var value = team.value
      value.skills = NamedMap(
        team.skills.map { Named(named($0.name), at: $0.nameSpan, $0.value, at: $0.span) }, at: span)
      result.team = team.replacing(value)
    }
    if let constraints {
      // Keep a product name that implies a setting, such as `rds-mysql`. Replacing it with the
      // product ID would widen the constraint to stores that lack that setting.
      func constrained(_ name: String) -> String {
        knowledge.reference(to: name).flatMap { $0.settings.isEmpty ? $0.product.id : nil } ?? name
      }
      var value = constraints.value
      value.forbidden = value.forbidden.mapped(constrained)
      value.required = value.required.mapped(constrained)
      result.constraints = constraints.replacing(value)
    }
    return result
  }
}

extension KnowledgeBase {
  /// The product that a store runs, given its product name and its settings.
  func reference(of store: Store) -> ProductReference? {
    let settings = store.settings?.value.entries.flatMap { [$0.name, $0.shortName] } ?? []
    return store.product.flatMap { reference(to: $0.value, settings: settings) }
  }
}

extension Store {
  /// Returns a copy of the store that has the product's catalog ID, along with the version and
  /// settings that the original product name implies.
  fileprivate func resolved(to reference: ProductReference) -> Store {
    guard let name = product else { return self }
    var store = self
    store.product = name.replacing(reference.product.id)
    store.version = reference.version(specified: version?.value).map((version ?? name).replacing)
    for (setting, value) in reference.settings {
      let names = reference.product.setting(named: setting)?.names ?? []
      guard names.allSatisfy({ store.settings?.value[$0] == nil }) else { continue }
      let all = Settings(store.settings?.value, adding: setting, value, at: name.span)
      store.settings =
        store.settings?.replacing(all) ?? Stated(all, at: name.span, key: name.keySpan)
    }
    for entry in settings?.value.entries ?? [] {
      guard let name = reference.product.unprefixed(entry.name) else { continue }
      let all = Settings(store.settings?.value, adding: name, entry.text, at: entry.span)
      if reference.product.setting(named: name) != nil {
        store.settings = store.settings?.replacing(all)
      }
    }
    return store
  }
}

extension Product {
  /// Returns a setting's name without its environment prefix (`ETCD_NAME`) or section prefix
  /// (`postgresql.parameters.fsync`), or `nil` if the product already recognizes `name`.
  func unprefixed(_ name: String) -> String? {
    guard setting(named: name) == nil else { return nil }
    if let prefix = ["\(id.uppercased())_CFG_", "\(id.uppercased())_"].first(where: name.hasPrefix)
    {
      return String(name.dropFirst(prefix.count))
    }
    let parts = name.split(separator: ".")
    return parts.dropLast().lastIndex { $0 == "parameters" || $0.hasSuffix("Configuration") }.map {
      parts[($0 + 1)...].joined(separator: ".")
    }
  }
}

extension Stated {
  /// Replaces the value and keeps the source location.
  fileprivate func replacing(_ value: Value) -> Stated { Stated(value, at: span, key: keySpan) }
}

extension StatedList {
  fileprivate func mapped(_ change: (Element) -> Element) -> StatedList {
    guard let span else { return self }
    return StatedList(items.map { $0.replacing(change($0.value)) }, at: span, key: keySpan)
  }
}
