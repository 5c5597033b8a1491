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
  /// The store's record, with the facts that are known before the product's profiles are applied.
  /// Results are cached by settings, so any other fact that a profile reads must not change.
  private let record: Expressions.Record
  private let globals: [Value]
  /// The store's effective settings before any trial change, by product version. The first entry
  /// uses the defaults of the specified version. If no version is specified, it uses the newest
  /// defaults, and each version that changed a default adds an entry for the release before it.
  private let versions: [(before: Version?, settings: [Setting])]
  /// The isolation levels that operations request, expressed as setting changes.
  private let levels: [Change]
  /// Specified settings that the product does not define.
  let unknown: [Setting]
  /// The record that profiles read, containing the settings being tried.
  private lazy var trialRecord = Expressions.Record(copying: record)
  /// The cached results for each profile.
  private var profileResults: [[ProfileResult]]
  /// Cached outcomes, keyed by the position of each profile's result in `profileResults`.
  private var outcomes: [[Int]: Outcome] = [:]

  /// The distinct sets of facts in `outcomes`, indexed by `Outcome.id`.
  private var distinctFacts: [ProvidedFacts] = []
  /// The outcome of each entry in `versions` before any setting is changed, with the position of
  /// each profile's cached result in `profileResults`.
  private lazy var baselines: [(positions: [Int], outcome: Outcome)] = versions.map {
    let positions = positions(under: $0.settings)
    return (positions, outcome(at: positions))
  }
  /// For each setting, the indices of the profiles that read it.
  private lazy var profilesBySetting = product.settings.indices.map { setting in
    readers.indices.filter { readers[$0].contains(setting) }
  }
  /// For each profile, the indices of the settings that it reads.
  private let readers: [[Int]]

  typealias Setting = (name: String, value: String)
  /// A new value in canonical spelling for the setting at an index in `product.settings`.
  typealias Change = (setting: Int, value: String)

  /// A profile's result for one combination of settings.
  private struct ProfileResult {
    /// The values of the settings that the profile reads.
    let values: [String]
    /// The facts that the profile sets, or `nil` if the profile does not apply.
    let facts: [(fact: ProvidedFact, text: String)]?
  }

  /// Creates the configuration from a store's specified settings and version. `levels` are the
  /// isolation levels that operations request, under the product's names.
  init(
    _ product: Product, at record: Expressions.Record, _ globals: [Value],
    settings stated: Settings? = nil, version: String? = nil, levels: [String] = []
  ) {
    self.product = product
    self.record = record
    self.globals = globals
    readers = product.readers.ofProfiles
    let settings = product.settings
    let levelName = product.levelSetting?.names[0]
    self.levels =
      settings.firstIndex { $0.names[0] == levelName }.map { index in
        levels.map { (index, settings[index].canonical($0)) }
      } ?? []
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
    let older = version == nil ? product.defaultChanges : []
    versions = [(nil, usual(version))] + older.map { ($0, usual(Version(justBefore: $0))) }
    unknown = (stated?.entries ?? []).filter { entry in
      !settings.contains { $0.isNamed(entry.name) }
    }.map { ($0.name, $0.text) }
    profileResults = Array(repeating: [], count: product.profiles.count)
  }

  /// The facts that the applicable profiles provide, along with the profile that last set each
  /// fact.
  final class Outcome {
    /// A small number that is the same for all outcomes with equal facts.
    let id: Int
    let facts: ProvidedFacts
    /// The index of the profile that set each fact.
    let decidedBy: FactTable<Int>
    /// The strength of the guarantees. In order of significance, the elements are durability, read
    /// and write consistency, and isolation.
    fileprivate lazy var strength = ProductConfiguration.strength(facts)

    fileprivate init(id: Int, facts: ProvidedFacts, decidedBy: FactTable<Int>) {
      (self.id, self.facts, self.decidedBy) = (id, facts, decidedBy)
    }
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
    let changes = self.changes(changes)
    func settings(of version: Int) -> [Setting] {
      changes.reduce(into: versions[version].settings) { $0[$1.setting].value = $1.value }
    }
    let (version, outcome) = weakestVersion(after: changes)
    let effective = settings(of: version)
    let weakerDefaults = versions[version].before.map { before in
      let changed = zip(effective, settings(of: 0)).filter { $0 != $1 }.map { old, new in
        WeakerDefaults.Setting(name: old.name, value: old.value, newest: new.value)
      }
      return WeakerDefaults(before: before, settings: changed)
    }
    return ResolvedSettings(settings: effective, outcome: outcome, weakerDefaults: weakerDefaults)
  }

  /// Converts values that are keyed by documented name, and drops those of unknown settings.
  func changes(_ values: [String: String]) -> [Change] {
    values.compactMap { name, value in
      versions[0].settings.firstIndex { $0.name == name }
        .map { ($0, product.settings[$0].canonical(value)) }
    }
  }

  /// Returns the same outcome as `settle`, without copying the settings.
  func outcome(after changes: [Change]) -> Outcome { weakestVersion(after: changes).outcome }

  /// Returns the outcome of the effective settings, given in the order of `product.settings`.
  func outcome(_ settings: [Setting]) -> Outcome { outcome(at: positions(under: settings)) }

  private func weakestVersion(after changes: [Change]) -> (version: Int, outcome: Outcome) {
    var best = (version: 0, outcome: outcome(of: 0, after: changes))
    for version in versions.indices.dropFirst() {
      let older = outcome(of: version, after: changes)
      func isWeaker(at level: Change) -> Bool {
        outcome(of: version, after: changes + [level]).strength
          < outcome(of: best.version, after: changes + [level]).strength
      }
      if older.strength < best.outcome.strength
        || older.strength == best.outcome.strength && levels.contains(where: isWeaker)
      {
        best = (version, older)
      }
    }
    return best
  }

  /// Looks up only the profiles that read a changed setting. If a setting is changed twice, the
  /// later change wins.
  private func outcome(of version: Int, after changes: [Change]) -> Outcome {
    let (baseline, settings) = (baselines[version], versions[version].settings)
    var positions = baseline.positions
    for change in changes {
      for profile in profilesBySetting[change.setting] {
        positions[profile] = position(ofProfile: profile) { setting in
          changes.last { $0.setting == setting }?.value ?? settings[setting].value
        }
      }
    }
    return positions == baseline.positions ? baseline.outcome : outcome(at: positions)
  }

  private func positions(under settings: [Setting]) -> [Int] {
    readers.indices.map { position(ofProfile: $0) { settings[$0].value } }
  }

  /// Returns the position of a profile's result in `profileResults`, and computes the result if it
  /// is new.
  ///
  /// - Parameter value: Returns the value of the setting at an index.
  private func position(ofProfile profile: Int, _ value: (Int) -> String) -> Int {
    let read = readers[profile]
    let known = profileResults[profile].firstIndex { result in
      read.indices.allSatisfy { result.values[$0] == value(read[$0]) }
    }
    if let known { return known }
    let values = read.map(value)
    let settings = zip(read, values).map { (versions[0].settings[$0].name, $1) }
    profileResults[profile].append(
      ProfileResult(values: values, facts: facts(of: product.profiles[profile], under: settings)))
    return profileResults[profile].count - 1
  }

  private func outcome(at positions: [Int]) -> Outcome {
    if let known = outcomes[positions] { return known }
    var (facts, decidedBy) = (ProvidedFacts(), FactTable<Int>())
    for (profile, position) in positions.enumerated() {
      for (fact, text) in profileResults[profile][position].facts ?? [] {
        facts[fact] = text
        decidedBy[fact] = profile
      }
    }
    let id = distinctFacts.firstIndex(of: facts) ?? distinctFacts.count
    if id == distinctFacts.count { distinctFacts.append(facts) }
    let outcome = Outcome(id: id, facts: distinctFacts[id], decidedBy: decidedBy)
    outcomes[positions] = outcome
    return outcome
  }

  /// The facts that a profile sets, or `nil` if its condition does not hold for the settings.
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
