import Consistency
import Knowledge
import Parallel
import SystemModel
import SystemGraph
import FactDefinitions

/// Applies per-request settings, such as a write that waits for more replicas or a majority read.
extension ProductStage {
  /// The operations that get different guarantees from a store than the store's own settings imply.
  func operationsWithSettings() -> [OperationNode] {
    let candidates = Chunks.filter(graph.operations) { operation in
      operation.value.settings?.value.entries.isEmpty == false
        || operation.writesUnconditionally
          && operation.writtenStores.contains(where: configuresConditionalWrites)
        || operation.writesConditionally
          && operation.writtenStores.contains(where: hasConditionalWriteDefault)
    }
    for operation in candidates {
      for data in operation.writes { data.hasWriterWithOwnSettings = true }
    }
    return Chunks.filter(graph.operations) { operation in
      operation.value.settings != nil || operation.requestedIsolation != nil
        || (operation.reads + operation.writes).contains(where: \.hasWriterWithOwnSettings)
    }
  }

  /// Whether the store's own settings define how conditional writes reach consensus.
  private func configuresConditionalWrites(_ store: StoreNode) -> Bool {
    store.product?.settings.contains { setting in
      setting.isForConditionalWrites
        && store.settings.contains {
          $0.name == setting.names[0] && $0.value != setting.defaultValue(in: nil)
        }
    } ?? false
  }

  /// Whether the product has a default for how conditional writes reach consensus.
  private func hasConditionalWriteDefault(_ store: StoreNode) -> Bool {
    store.product?.settings.contains { $0.conditionalDefault != nil } ?? false
  }

  /// Selects the profiles that apply to this operation's requests. Explicit `guarantees` still take
  /// precedence.
  ///
  /// The result of a read also depends on how the data was written. Reads therefore use the
  /// writers' settings instead of the store's defaults. If the writers' settings differ, the
  /// settings that give the weakest read guarantees are used.
  func applyRequestSettings(_ operation: OperationNode, only: StoreNode? = nil) {
    for store in operation.configuredStores where only == nil || store === only {
      guard let product = store.product else { continue }
      // The configuration is lazy because most operations use the store's own settings and never
      // need it.
      lazy var configuration = ProductConfiguration(product, at: store.record, base.globals)
      let settings = chosen(by: operation, over: store.settings, product)
      var provided = settings == store.settings ? nil : configuration.outcome(settings).facts
      let choices = writersChoices(of: operation, at: store, product, ofAllData: provided != nil)
      let seen = choices.map { choice in
        configuration.outcome(chosen(by: operation, over: choice, product, except: .writes)).facts
      }
      if let weakest = seen.min(by: { Self.strength(ofReads: $0) < Self.strength(ofReads: $1) }) {
        if operation.writtenStores.contains(where: { $0 === store }) {
          provided = provided ?? store.provided
          provided?[.reads] = weakest[.reads]
        } else {
          provided = weakest
        }
      }
      guard let provided else { continue }
      let own = StoreNode(over: store)
      // These facts differ from the store's own only because of the operation's settings, so use
      // the source location of those settings.
      let value = operation.value
      let span =
        value.settings?.span ?? value.isolation?.span ?? operation.plan.guardKind.stated?.span
      own.record.origins = Array(
        repeating: .stated(span ?? operation.span), count: own.record.values.count)
      own.settings = settings
      own.provided = provided
      Mechanism(store: own).apply()
      // The store's isolation level applies only to operations that do not request one.
      if operation.level(at: product) != nil { own.provided[.isolation] = provided[.isolation] }
      own.scheme = scheme(of: own)
      operation.effectiveStores[store.name] = own
    }
  }

  /// Computes the store facts that are affected by an operation's own settings. Call this method
  /// after the stores' facts have been filled in.
  func fillOwnStores(_ operation: OperationNode, only: StoreNode? = nil) {
    for (store, own) in operation.configuredStores.map({ ($0, operation.effectiveStore($0)) })
    where own !== store && (only == nil || store === only) {
      for fact in Self.ownFacts {
        let value = fact.compute(Located(node: own, graph: graph))
        if value != store.record.values[fact.place] { own.record.values[fact.place] = value }
      }
    }
  }

  /// The facts that depend on a store's settings.
  private static let ownFacts =
    settingFacts + FactTypes.store.computed.filter { $0.stratum != .products }

  /// Returns the distinct settings used by the writers of the data that the operation reads.
  ///
  /// - Parameter ofAllData: Whether to also include data whose writers all use the store's
  ///   settings. Pass `true` if the reader has its own settings, so that they are not mistaken for
  ///   the settings with which that data was written.
  private func writersChoices(
    of operation: OperationNode, at store: StoreNode, _ product: Product, ofAllData: Bool
  ) -> [[ProductConfiguration.Setting]] {
    var choices: [[ProductConfiguration.Setting]] = []
    for data in operation.reads where ofAllData || data.hasWriterWithOwnSettings {
      guard data.stores.contains(where: { $0 === store }) else { continue }
      for writer in data.writers {
        let choice = chosen(by: writer, over: store.settings, product, only: .writes)
        if !choices.contains(where: { $0 == choice }) { choices.append(choice) }
      }
    }
    return choices
  }

  private func chosen(
    by operation: OperationNode, over settings: [ProductConfiguration.Setting], _ product: Product,
    only side: ProductSetting.Side? = nil, except other: ProductSetting.Side? = nil
  ) -> [ProductConfiguration.Setting] {
    let stated = operation.value.settings?.value
    let isPlain = operation.writesUnconditionally
    let level = operation.level(at: product)
    guard stated != nil || isPlain || operation.writesConditionally || level != nil else {
      return settings
    }
    return settings.map { setting in
      let known = product.setting(named: setting.name)
      if let side, known?.governs != side { return setting }
      if let other, known?.governs == other { return setting }
      let own = (known?.names ?? [setting.name]).lazy.compactMap { stated?[$0]?.text }.first
      if own == nil, let level, setting.name == product.levelSetting?.names[0] {
        return (name: setting.name, value: level)
      }
      if operation.writesConditionally, (own ?? setting.value).isEmpty,
        let usual = known?.conditionalDefault
      {
        return (name: setting.name, value: usual)
      }
      if own == nil, isPlain, let known, known.isForConditionalWrites {
        return (name: setting.name, value: known.defaultValue(in: nil))
      }
      return (name: setting.name, value: own.map { known?.canonical($0) ?? $0 } ?? setting.value)
    }
  }

  private static func strength(ofReads facts: ProvidedFacts) -> Int {
    facts.models(.reads)?.impliedModels.count ?? 0
  }
}

extension OperationNode {
  /// Whether the operation writes with compare-and-set.
  fileprivate var writesConditionally: Bool {
    !writes.isEmpty && plan.writeGuard == .compareAndSet
  }

  /// Whether the spec shows that the operation's writes are unconditional. This can follow from the
  /// operation's guard, from commutative writes, or from conflicts being resolved after the write.
  fileprivate var writesUnconditionally: Bool {
    guard !writes.isEmpty else { return false }
    if let how = plan.writeGuard { return how != .compareAndSet }
    return value.commutative?.value == true
      || writes.allSatisfy { item in item.value.conflict.map { $0.value != .reject } ?? false }
  }
}

private func == (
  left: [ProductConfiguration.Setting], right: [ProductConfiguration.Setting]
) -> Bool {
  left.count == right.count && zip(left, right).allSatisfy { $0 == $1 }
}
