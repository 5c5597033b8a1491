import Consistency
import Expressions
import Knowledge
import SystemModel
import SystemGraph

/// A product as deployed for one store. This type evaluates which of the product's profiles apply
/// under given settings.
///
/// Each profile's result is cached, keyed by the settings that the profile reads, because most of
/// the configurations tried on a store differ only in settings that few profiles read.
final class ProductConfiguration {
  let product: Product
  /// The store's record, containing the facts that are known before profiles are applied. The facts
  /// that profiles read must not change, apart from the settings.
  private let record: Expressions.Record
  private let globals: [Value]
  /// The store's effective settings before any trial change. They use the defaults of the specified
  /// version, or of the newest version if none is specified.
  private let usual: [Setting]
  /// The effective settings under the defaults of older versions. For each version that changed a
  /// default, there is one entry for the preceding release. The array is empty if a version is
  /// specified.
  private let older: [(before: Version, settings: [Setting])]
  /// The isolation levels that operations request, expressed as setting changes.
  private let levels: [[String: String]]
  /// Specified settings that the product does not define.
  let unknown: [Setting]
  /// The record that profiles read, containing the settings being tried.
  private lazy var trialRecord = Expressions.Record(copying: record)
  /// The cached results for each profile.
  private var profileResults: [[ProfileResult]]
  /// Cached outcomes, keyed by the position of each profile's result in `profileResults`.
  private var outcomes: [[Int]: Outcome] = [:]

  typealias Setting = (name: String, value: String)

  /// A profile's result for one combination of settings.
  private struct ProfileResult {
    /// The values of the settings that the profile reads.
    let values: [String]
    /// The facts that the profile sets, or `nil` if the profile does not apply.
    let facts: [(fact: ProvidedFact, text: String)]?
  }

  /// - Parameters:
  ///   - settings: The settings specified for the store.
  ///   - version: The product version, if specified.
  ///   - levels: The isolation levels that operations request, under the product's names.
  init(
    _ product: Product, at record: Expressions.Record, _ globals: [Value],
    settings stated: Settings? = nil, version: String? = nil, levels: [String] = []
  ) {
    self.product = product
    self.record = record
    self.globals = globals
    self.levels =
      product.levelSetting.map { setting in levels.map { [setting.names[0]: $0] } } ?? []
    let settings = product.settings
    let texts = settings.map { setting in
      stated.flatMap { stated in setting.names.lazy.compactMap { stated[$0]?.text }.first }
        ?? ReplicasByRegion(setting, in: stated).map { "\($0.most)" }
    }
    // A default can depend on the literal values specified for other settings.
    var bindings: [Value] = []
    if settings.contains(where: { !$0.topologyDefaults.isEmpty }) {
      let own = Expressions.Record(copying: record)
      own["settings"] = .textMap(zip(settings, texts).map { ($0.names[0], .string($1 ?? "")) })
      bindings = [.record(own)] + globals
    }
    let own = zip(settings, texts).map { setting, text in
      text.map(setting.canonical)
        ?? setting.topologyDefaults.first { entry in
          if case .bool(true) = entry.when.evaluate(bindings) { true } else { false }
        }?.value
    }
    func usual(_ version: Version?) -> [Setting] {
      zip(settings, own).map { ($0.names[0], $1 ?? $0.defaultValue(in: version)) }
    }
    let version = version.flatMap { Version($0) }
    self.usual = usual(version)
    older =
      version != nil ? [] : product.defaultChanges.map { ($0, usual(Version(justBefore: $0))) }
    unknown = (stated?.entries ?? []).filter { entry in
      !settings.contains { $0.isNamed(entry.name) }
    }.map { ($0.name, $0.text) }
    profileResults = Array(repeating: [], count: product.profiles.count)
  }

  /// The facts that the applicable profiles provide, along with the profile that last set each
  /// fact.
  struct Outcome {
    var facts = ProvidedFacts()
    /// The index of the profile that set each fact.
    var decidedBy = FactTable<Int>()
    /// The strength of the guarantees. In order of significance, the elements are durability, read
    /// and write consistency, and isolation.
    fileprivate(set) var strength = (0, 0, 0)
  }

  struct ResolvedSettings {
    let settings: [Setting]
    let outcome: Outcome
    let weakerDefaults: WeakerDefaults?
  }

  /// Resolves the settings using the version's defaults. If no version is specified, the version
  /// with the weakest defaults is used, so that the analysis never assumes a guarantee that the
  /// deployed version may lack.
  ///
  /// - Parameter changes: The settings to try in place of the specified settings, keyed by
  ///   documented name.
  func settle(changing changes: [String: String] = [:]) -> ResolvedSettings {
    let newest = changed(usual, changes)
    var best = (settings: newest, outcome: outcome(newest))
    var before: Version?
    for (change, settings) in older {
      let older = changed(settings, changes)
      if zip(older, best.settings).allSatisfy({ $0 == $1 }) { continue }
      let outcome = outcome(older)
      let isWeakerAtLevel = levels.contains { level in
        self.outcome(self.changed(older, level)).strength
          < self.outcome(self.changed(best.settings, level)).strength
      }
      if outcome.strength < best.outcome.strength
        || outcome.strength == best.outcome.strength && isWeakerAtLevel
      {
        best = (older, outcome)
        before = change
      }
    }
    guard let before else {
      return ResolvedSettings(settings: newest, outcome: best.outcome, weakerDefaults: nil)
    }
    let changed = zip(best.settings, newest).filter { $0 != $1 }.map { old, new in
      WeakerDefaults.Setting(name: old.name, value: old.value, newest: new.value)
    }
    return ResolvedSettings(
      settings: best.settings, outcome: best.outcome,
      weakerDefaults: WeakerDefaults(before: before, settings: changed))
  }

  private func changed(_ settings: [Setting], _ changes: [String: String]) -> [Setting] {
    var settings = settings
    for (name, value) in changes {
      guard let position = settings.firstIndex(where: { $0.name == name }) else { continue }
      settings[position].value = product.settings[position].canonical(value)
    }
    return settings
  }

  /// - Parameter settings: The effective settings, in the order of `product.settings`.
  func outcome(_ settings: [Setting]) -> Outcome {
    let readers = product.readers.ofProfiles
    let positions = product.profiles.indices.map { index in
      if let known = profileResults[index].firstIndex(where: { known in
        zip(known.values, readers[index]).allSatisfy { $0 == settings[$1].value }
      }) {
        return known
      }
      let read = readers[index].map { settings[$0] }
      profileResults[index].append(
        ProfileResult(
          values: read.map(\.value), facts: facts(of: product.profiles[index], under: read)))
      return profileResults[index].count - 1
    }
    if let known = outcomes[positions] { return known }
    var outcome = Outcome()
    for (index, position) in positions.enumerated() {
      guard let facts = profileResults[index][position].facts else { continue }
      for (fact, text) in facts {
        outcome.facts[fact] = text
        outcome.decidedBy[fact] = index
      }
    }
    outcome.strength = Self.strength(outcome.facts)
    outcomes[positions] = outcome
    return outcome
  }

  /// - Parameter settings: The settings that the profile reads.
  private func facts(
    of profile: ProductProfile, under settings: [Setting]
  ) -> [(fact: ProvidedFact, text: String)]? {
    trialRecord["settings"] = .textMap(settings.map { ($0.name, .string($0.value)) })
    let bindings = [Value.record(trialRecord)] + globals
    if let when = profile.when {
      guard case .bool(true) = when.evaluate(bindings) else { return nil }
    }
    return profile.set.map { ($0.fact, $0.value.render(bindings, format: ValueText.plain)) }
  }

  private static func strength(_ facts: ProvidedFacts) -> (Int, Int, Int) {
    func implied(_ fact: ProvidedFact) -> Int {
      let models = facts[fact].flatMap { ProvidedFact.models($0) } ?? []
      return ModelSet(models).impliedModels.count
    }
    return (
      -ProvidedFact.gravity(ofLoss: facts[.losesAcknowledged]),
      implied(.reads) + implied(.writes), implied(.isolation)
    )
  }
}
