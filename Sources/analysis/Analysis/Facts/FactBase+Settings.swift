import Knowledge
import SystemGraph

extension FactBase {
  /// Returns each single setting change that makes a store provide a wanted value of `fact`.
  /// Changes with the smallest read and write quorums come first within each setting.
  ///
  /// `index` is the store's position in the spec. If `reader` names an operation, a change must
  /// work with the write settings of every operation whose data `reader` reads.
  package func settings(
    ofStore index: Int, giving fact: ProvidedFact, for reader: String? = nil,
    where isWanted: (String) -> Bool
  ) -> [(setting: ProductSetting, value: String)] {
    guard index < graph.stores.count, let product = graph.stores[index].product else { return [] }
    let store = graph.stores[index]
    let configuration = ProductConfiguration(
      product, at: store.record, globals, settings: store.value.settings?.value,
      version: store.value.version?.value)
    let writers = (reader.flatMap(graph.operation)?.reads ?? []).flatMap(\.writers).map { writer in
      Dictionary(
        writer.effectiveStore(store).settings.filter {
          product.setting(named: $0.name)?.governs == .writes
        }
      ) { $1 }
    }
    let contexts = writers.isEmpty ? [[:]] : unique(writers)
    return product.settings.flatMap { setting -> [(setting: ProductSetting, value: String)] in
      // In a tie, prefer the catalog's example values, which work for any number of replicas.
      let ranked = unique(setting.examples.filter(setting.values.contains) + setting.values)
        .compactMap { value -> (value: String, wait: Int)? in
          let outcomes = contexts.map {
            configuration.settle(changing: $0.merging([setting.names[0]: value]) { $1 }).outcome
              .facts
          }
          guard
            outcomes.allSatisfy({
              ($0[fact] ?? (fact == .acknowledgesOnDelivery ? "false" : nil)).map(isWanted) ?? false
            })
          else { return nil }
          let copies = store.copies ?? 1
          let counts = [ProvidedFact.readQuorum, .writeQuorum].map { outcomes[0][$0] ?? "1" }.map {
            Int($0) ?? ($0 == "all" ? copies : copies / 2 + 1)
          }
          return (value, counts.reduce(0, +))
        }
      let wanted = ranked.sorted { $0.wait < $1.wait }.map(\.value)
      // If every value provides the fact, it does not depend on this setting.
      return wanted.count == setting.values.count ? [] : wanted.map { (setting, $0) }
    }
  }
}
