/// The body of a product file.
struct ProductParts: Sendable {
  var oldest: Version?
  var voters: (least: String, advised: String)?
  var failoverTakes: String?
  var protocols: [String: String] = [:]
  var settings: [ProductSetting] = []
  var profiles: [ProductProfile] = []
  var refuses: [ProductRemark] = []
  var reports: [ProductRemark] = []
  var support: [ProductSupport] = []
  var pitfalls: [ProductPitfall] = []
  var tuning: [String] = []
  var harmless: [HarmlessSetting] = []
  var harmlessSources: [Source] = []
  var hazards: [ProductHazard] = []
  /// The names of the database engine's settings that a managed service lets users change.
  var engineSettings: [String] = []
  var limits: [ProductLimit] = []
  var capabilities: [ProductCapability] = []
  var regions: [RegionChoice] = []
  var needs: [ProductRemark] = []
  var latency: ProductLatency?
  var pooler: PoolerDefaults?
  var snippets: [ProductSnippet] = []
  /// Defaults that replace those of the base product's settings.
  var defaults: [(setting: String, value: String, assumed: String?)] = []
  var dropped = Dropped()
  /// The number of variables other than `store` that are in scope in the product's expressions.
  var globalCount = 0

  /// The parts of the base product that are not inherited.
  struct Dropped: Sendable {
    enum Section: String, Sendable, CaseIterable { case support, voters, pitfalls }

    /// The settings that are not inherited. Inherited entries that read one of them are also
    /// dropped.
    var settings: [String] = []
    var facts: [ProvidedFact] = []
    var sections: [Section] = []
  }

  /// Returns the result of merging these parts into those of the base product.
  func inheriting(from base: ProductParts) -> ProductParts {
    func survives(_ texts: [String?]) -> Bool {
      !texts.contains { text in
        (SettingReaders.names(in: text ?? "") ?? []).contains(where: dropped.settings.contains)
      }
    }
    func survives(_ remark: ProductRemark) -> Bool { survives([remark.when.source]) }
    var result = self
    result.oldest = oldest ?? base.oldest
    result.failoverTakes =
      failoverTakes ?? (dropped.sections.contains(.voters) ? nil : base.failoverTakes)
    result.voters = voters ?? (dropped.sections.contains(.voters) ? nil : base.voters)
    result.protocols = base.protocols.merging(protocols) { $1 }
    result.pooler = pooler ?? base.pooler
    result.latency = latency ?? base.latency
    // `regions` and `needs` are not inherited, because they depend on who hosts the product.
    result.settings = inheritedSettings(base.settings) + settings
    result.tuning = tuning + base.tuning
    result.harmless += base.harmless
    result.hazards += base.hazards.filter { survives($0.remark) }
    // Later profiles override earlier ones, whereas the first matching limit or support entry is
    // used.
    result.profiles =
      base.profiles.compactMap { profile in
        let set = profile.set.filter { !dropped.facts.contains($0.fact) }
        guard !set.isEmpty, survives([profile.when?.source] + set.map(\.value.source)) else {
          return nil
        }
        return ProductProfile(
          when: profile.when, set: set, why: profile.why, sources: profile.sources,
          location: profile.location)
      } + profiles
    result.limits += base.limits.filter { limit in
      !limits.contains { $0.name == limit.name }
        && !limit.settingsRead.contains(where: dropped.settings.contains)
    }
    result.capabilities += base.capabilities.filter { entry in
      !capabilities.contains { $0.capability == entry.capability } && survives([entry.when?.source])
        && !dropped.facts.contains { $0 == entry.capability.fact }
    }
    result.refuses += base.refuses.filter(survives)
    result.reports += base.reports.filter(survives)
    if !dropped.sections.contains(.support) { result.support += base.support }
    if !dropped.sections.contains(.pitfalls) {
      // A pitfall that tells the reader to change a dropped setting does not apply either.
      result.pitfalls += base.pitfalls.filter { pitfall in
        survives([pitfall.when?.source])
          && !dropped.settings.contains { pitfall.say.source.contains($0) }
      }
    }
    return result
  }

  /// Returns a copy that adds the database engine's settings listed in `engineSettings`, and the
  /// engine's hazards that depend on those settings. The settings' other effects are not copied,
  /// because they depend on the managed service.
  func running(_ engine: ProductParts) -> ProductParts {
    let added = engine.settings.filter { setting in
      engineSettings.contains(setting.names[0])
        && !settings.contains { $0.names[0] == setting.names[0] }
    }
    var result = self
    result.settings += added
    let known = Set(result.settings.map { $0.names[0] })
    result.hazards += engine.hazards.filter { hazard in
      let read = SettingReaders.names(in: hazard.remark.when.source) ?? []
      return known.isSuperset(of: read) && added.contains { read.contains($0.names[0]) }
    }
    return result
  }

  private func inheritedSettings(_ inherited: [ProductSetting]) -> [ProductSetting] {
    inherited.compactMap { setting in
      let name = setting.names[0]
      if dropped.settings.contains(name) || settings.contains(where: { $0.names[0] == name }) {
        return nil
      }
      guard let change = defaults.first(where: { $0.setting == name }) else { return setting }
      var setting = setting
      setting.defaults = [(nil, change.value)]
      setting.topologyDefaults = []
      setting.assumed = change.assumed
      return setting
    }
  }
}
