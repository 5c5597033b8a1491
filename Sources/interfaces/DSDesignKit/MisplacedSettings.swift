import Diagnostics
import Knowledge
import SystemModel
import YAMLDocument

/// Recognizes unknown spec keys that are really misplaced product settings. The parser cannot do
/// this, because it has no access to the product catalog.
struct MisplacedSettings {
  let spec: SystemDescription
  let knowledge: KnowledgeBase

  func explaining(_ diagnostic: Diagnostic) -> Diagnostic {
    var diagnostic = diagnostic
    diagnostic.help = diagnostic.strayKey.flatMap(help) ?? diagnostic.help
    return diagnostic
  }

  private func help(for stray: Diagnostic.StrayKey) -> String? {
    if let name = stray.product {
      return knowledge.product(named: name).flatMap {
        help(for: stray, of: $0, under: "`settings`")
      }
    }
    guard !stray.isPlaced else { return nil }
    return spec.stores.entries.lazy.compactMap { store in
      store.value.product.flatMap { knowledge.product(named: $0.value) }.flatMap {
        help(for: stray, of: $0, under: "`settings` of '\(store.name)' or of an operation")
      }
    }.first
  }

  private func help(for stray: Diagnostic.StrayKey, of product: Product, under place: String)
    -> String?
  {
    let help = "this is a setting of \(product.name), so move it under \(place)"
    let setting = product.setting(named: stray.key)
    if let setting, let value = stray.value, setting.allows(value), value.utf8.count <= 60 {
      return "\(help): `settings: {\(YAMLText.scalar(stray.key)): \(YAMLText.scalar(value))}`"
    }
    return !stray.isPlaced && (setting != nil || product.isTuning(stray.key)) ? help : nil
  }
}
