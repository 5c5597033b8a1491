import Analysis
import JSONDocument
import Knowledge
import TextFormatting

/// A product's guarantees and settings as text.
struct ProductText {
  let evaluation: ProductEvaluation
  let inquiry: ProductQuery
  let measured: ProductMeasurements
  let citations: [String: Citation]

  init(
    _ evaluation: ProductEvaluation, _ inquiry: ProductQuery, _ measured: ProductMeasurements,
    _ citations: [String: Citation]
  ) {
    self.evaluation = evaluation
    self.inquiry = inquiry
    self.measured = measured
    self.citations = citations
  }

  var text: String {
    let product = evaluation.product
    let place =
      "\(English.count(inquiry.nodes, "node")), \(English.count(inquiry.regions, "region"))"
    var text = "\(product.name) (\(product.id)): \(product.kind)\n"
    text += "\(inquiry.version.map { "version \($0)" } ?? "version not specified"), \(place)\n"
    if let base = product.base { text += "based on \(base.name) (\(base.id))\n" }
    // Omit the engine's voter counts and timers for a hosted service, to which they do not apply.
    let isHosted = evaluation.settings.contains {
      $0.setting.names[0] == "service" && $0.value != "none"
    }
    if let voters = product.voters, !isHosted {
      text +=
        "voters: at least \(voters.least) to survive a failure; recommended: \(voters.advised)\n"
    }
    let failsOver = !evaluation.facts.contains { $0.fact == "fails_over" && $0.value == "none" }
    if failsOver,
      let takes = isHosted
        ? "managed" : product.failoverTakes ?? (product.managed == .only ? "managed" : nil)
    {
      text += "failover time: \(takes == "managed" ? "unknown; the provider handles it" : takes)\n"
    }
    text += section("Warnings", warnings)
    text += section("Support", support)
    text += section("Pitfalls", pitfalls)
    text += section("Guarantees", facts)
    text += section("Capabilities", capabilities)
    text += section("Layouts", layouts)
    text += section("Limits", limits)
    text += section("Measured on real servers", measured.lines)
    text += section("Reasons", reasons)
    text += section("Settings", settings + tuning)
    text += section("Effect of changing one setting", switches)
    text += section("Other profiles", inactiveProfiles)
    return product.naming(text, asIn: inquiry.version)
  }

  private func section(_ title: String, _ lines: [String]) -> String {
    lines.isEmpty ? "" : "\n\(title)\n" + lines.map { "  \($0)\n" }.joined()
  }

  private var warnings: [String] {
    var lines = evaluation.problems
    if let note = evaluation.versionNote {
      lines.append("No version is specified, so the weaker defaults are assumed: \(note).")
    }
    for setting in evaluation.settings where setting.newestDiffers && !isIrrelevant(setting.setting)
    {
      let newest = setting.setting.defaults.first?.value ?? ""
      lines.append(
        "\(setting.setting.names[0]) defaults to \(displayValue(setting.value)) in \(inquiry.version ?? "this version"); the latest version defaults to \(displayValue(newest))."
      )
    }
    for (what, instead) in zip(
      evaluation.refused + evaluation.reported,
      evaluation.refusedInstead + evaluation.reportedInstead)
    {
      lines.append("\(English.capitalized(what)). \(instead)")
    }
    return lines
  }

  /// Returns whether a setting is irrelevant to this configuration: only inactive profiles
  /// (conditional sets of product facts) read it, and changing it would not change a guarantee.
  private func isIrrelevant(_ setting: ProductSetting) -> Bool {
    let name = setting.names[0]
    let product = evaluation.product
    let isRead = product.readers.ofProfiles.joined().contains {
      product.settings[$0].names[0] == name
    }
    return isRead && !evaluation.switches.contains { $0.setting == name }
      && !evaluation.notes.defaults.contains { setting.isNamed($0.setting) }
  }

  private var support: [String] {
    guard let support = evaluation.notes.support else { return [] }
    let line =
      switch (inquiry.version, evaluation.notes.supportEnds) {
      case (let version?, ProductSupport.ended?): "Regular support for \(version) has ended."
      case (let version?, let end?): "Regular support for \(version) runs until \(end)."
      default: "Regular support: \(support.text)."
      }
    return [line + (support.note.map { " \($0)" } ?? ""), "    \(sources(support.sources))"]
  }

  private var capabilities: [String] {
    evaluation.capabilities.flatMap { name, value -> [String] in
      // Omit these capabilities when unknown, because they apply only to some kinds of product.
      if value.isOffered == nil, [.redelivery, .strongReads, .regionSurvival].contains(name) {
        return []
      }
      let answer = value.isOffered.map { $0 ? "yes" : "no" } ?? "unknown"
      let feature = value.name.map {
        value.isOffered == true ? "; \($0)" : "; the nearest is \($0)"
      }
      return ["\(name.rawValue): \(answer)\(feature ?? "")"]
        + (value.sources.isEmpty ? [] : ["    \(sources(value.sources))"])
    }
  }

  private var layouts: [String] {
    evaluation.layouts.flatMap { summary -> [String] in
      let settings = (summary.layout.keys["settings"]?.entries ?? []).map {
        "\($0.key)=\($0.value.text ?? "")"
      }
      let details = [
        "If a \(summary.survives.rawValue) fails, \(summary.failover), and \(summary.dataLoss).",
        settings.joined(separator: ", "),
        summary.layout.offering.sources.isEmpty ? "" : sources(summary.layout.offering.sources),
      ]
      return [English.capitalized(summary.name)]
        + details.filter { !$0.isEmpty }.map { "    \($0)" }
    }
  }

  private var limits: [String] {
    let own = evaluation.limits.flatMap { name, limit in
      let range = [limit.worst] + (limit.best > limit.worst ? [limit.best] : [])
      let amount = range.map(name.text).joined(separator: " to ")
      return ["\(name.rawValue): \(amount) (\(limit.note))", "    \(sources(limit.sources))"]
    }
    guard let pooler = evaluation.product.pooler else { return own }
    let defaults = [
      pooler.mode.map { "\($0) mode" }, pooler.size.map { "\($0) server connections" },
      pooler.shareOfConnections.map { "up to \(Int($0 * 100))% of the database's connections" },
      pooler.maxClients.map { "\($0) clients" },
    ]
    let text = defaults.compactMap(\.self).joined(separator: ", ")
    return own + ["pooler defaults: \(text)", "    \(sources(pooler.sources))"]
  }

  private var pitfalls: [String] {
    evaluation.notes.pitfalls.flatMap { [$0.text, "    \(sources($0.sources))"] }
  }

  private var tuning: [String] {
    inquiry.stated.filter { evaluation.product.isHarmless($0.name, at: $0.value) }.map {
      "\($0.name) = \(displayValue($0.value)) (specified; does not affect the analysis)"
    }
  }

  private var facts: [String] {
    let width = evaluation.facts.map(\.fact.count).max() ?? 0
    let values = evaluation.facts.map { fact -> String in
      let mark = fact.profile.map { " [\($0 + 1)]" } ?? ""
      return fact.fact.padded(to: width + 2) + fact.value + mark
    }
    let whole = values.map(\.count).max() ?? 0
    return zip(values, evaluation.facts).map { text, fact in
      text.padded(to: whole + 2) + measured.basis(of: fact.fact, fact.value)
    }
  }

  /// Lines that explain the product's facts. For each profile that sets a fact's final value, they
  /// give the profile's condition, rationale and sources.
  private var reasons: [String] {
    let deciding = Set(evaluation.facts.compactMap(\.profile))
    return evaluation.profiles.indices.filter(deciding.contains).flatMap { index -> [String] in
      let profile = evaluation.profiles[index]
      let values = profile.reads.compactMap { name in
        evaluation.settings.first { $0.setting.names[0] == name }.map {
          "\(name) is \(displayValue($0.value)), \(origin($0))"
        }
      }
      let when = profile.condition.map { "when \($0)" } ?? "always"
      return [
        "[\(index + 1)] \(when)\(values.isEmpty ? "" : " (\(values.joined(separator: "; ")))")",
        "    \(profile.why)", "    \(sources(profile.sources))",
      ]
    }
  }

  private var settings: [String] {
    evaluation.settings.flatMap { entry -> [String] in
      let setting = entry.setting
      var lines = [
        "\(setting.names[0]) = \(displayValue(entry.value)) (\(origin(entry)))",
        "    \(setting.meaning)",
        "    \(setting.assumed == nil ? "default" : "if not specified"): \(defaults(setting)); \(sources(setting.sources))",
      ]
      if let reason = entry.assumption { lines.append("    \(reason).") }
      let words = setting.values.filter { !$0.isEmpty }
      if !words.isEmpty { lines.append("    values: \(words.joined(separator: ", "))") }
      for value in setting.candidates {
        guard let how = setting.how(to: value) else { break }
        lines.append("    for \(displayValue(value)): \(how)")
      }
      if let reason = setting.noEffect {
        lines.append("    does not affect the analysis: \(reason)")
      }
      return lines
    }
  }

  private func defaults(_ setting: ProductSetting) -> String {
    setting.defaults.map { entry in
      displayValue(entry.value)
        + (entry.since.map { " since \($0.text)" }
          ?? (setting.defaults.count > 1 ? " in earlier versions" : ""))
    }.joined(separator: ", ")
  }

  private var switches: [String] {
    evaluation.switches.map { entry in
      let changes = entry.changes.map { "\($0.fact) \($0.before) → \($0.after)" }
      return "\(entry.setting)=\(displayValue(entry.to)): \(changes.joined(separator: "; "))"
    }
  }

  private var inactiveProfiles: [String] {
    evaluation.profiles.enumerated().filter { !$0.element.holds }.flatMap { index, profile in
      let sets = profile.sets.map { "\($0.fact) \($0.value)" }.joined(separator: ", ")
      return [
        "[\(index + 1)] when \(profile.condition ?? "always"): \(sets)", "    \(profile.why)",
      ]
    }
  }

  private func origin(_ entry: ProductEvaluation.Setting) -> String {
    switch entry.origin {
    case .stated: "specified"
    case .standard: entry.assumption == nil ? "the default" : "assumed"
    case .olderDefault: "the default in an older version"
    }
  }

  private func displayValue(_ value: String) -> String { value.isEmpty ? "empty" : value }

  private func sources(_ sources: [Source]) -> String {
    sources.map { source in
      (citations[source.cite]?.short ?? source.cite) + (source.at.map { ", \($0)" } ?? "")
    }.joined(separator: "; ")
  }
}

/// A product's guarantees and settings as JSON.
struct ProductJSON {
  private let evaluation: ProductEvaluation
  private let inquiry: ProductQuery
  private let measured: ProductMeasurements

  init(_ evaluation: ProductEvaluation, _ inquiry: ProductQuery, _ measured: ProductMeasurements) {
    self.evaluation = evaluation
    self.inquiry = inquiry
    self.measured = measured
  }

  var value: JSONValue {
    let product = evaluation.product
    return [
      "product": .string(product.id), "name": .string(product.name),
      "version": inquiry.version.map { .string($0) } ?? .null,
      "nodes": .int(Int64(inquiry.nodes)), "regions": .int(Int64(inquiry.regions)),
      "notes": .array(
        (evaluation.problems + [evaluation.versionNote].compactMap(\.self) + evaluation.refused
          + evaluation.reported).map { .string($0) }),
      "support_ends": evaluation.notes.supportEnds.map { .string($0) } ?? .null,
      "pitfalls": .array(
        evaluation.notes.pitfalls.map {
          ["text": .string($0.text), "sources": sources($0.sources)]
        }),
      "gives": .array(evaluation.facts.map(given)),
      "capabilities": .array(evaluation.capabilities.map(capability)),
      "layouts": .array(evaluation.layouts.map(layout)),
      "limits": .array(evaluation.limits.map(limit)),
      "profiles": .array(evaluation.profiles.map(profile)),
      "settings": .array(evaluation.settings.map(setting)),
      "switches": .array(evaluation.switches.map(change)),
    ]
  }

  private func layout(_ summary: LayoutSummary) -> JSONValue {
    var settings: JSONObject = [:]
    for entry in summary.layout.keys["settings"]?.entries ?? [] {
      settings[entry.key] = entry.value.text.map(JSONValue.string)
    }
    return [
      "name": .string(summary.name), "survives": .string(summary.survives.rawValue),
      "settings": .object(settings),
      "data_loss": .string(summary.dataLoss), "failover": .string(summary.failover),
    ]
  }

  private func given(_ entry: (fact: String, value: String, profile: Int?)) -> JSONValue {
    let outcomes = measured.json(entry.fact, entry.value)
    return [
      "fact": .string(entry.fact), "value": .string(entry.value),
      "profile": entry.profile.map { .int(Int64($0 + 1)) } ?? .null,
      "basis": .string(outcomes.isEmpty ? "documented" : "measured"), "measured": .array(outcomes),
    ]
  }

  private func capability(_ name: Capability, _ value: StoreCapability) -> JSONValue {
    [
      "capability": .string(name.rawValue), "offered": value.isOffered.map { .bool($0) } ?? .null,
      "called": value.name.map { .string($0) } ?? .null, "sources": sources(value.sources),
    ]
  }

  /// Converts a limit to JSON. An unbounded value is encoded as `null`.
  private func limit(_ name: LimitName, _ limit: StoreLimit) -> JSONValue {
    func number(_ value: Double) -> JSONValue { value.isFinite ? .double(value) : .null }
    return [
      "limit": .string(name.rawValue), "unit": .string(name.unit.rawValue),
      "lowest": number(limit.worst), "highest": number(limit.best), "note": .string(limit.note),
      "sources": sources(limit.sources),
    ]
  }

  private func profile(_ profile: ProductEvaluation.Profile) -> JSONValue {
    [
      "when": profile.condition.map { .string($0) } ?? .null, "holds": .bool(profile.holds),
      "why": .string(profile.why),
      "sets": .array(
        profile.sets.map { ["fact": .string($0.fact), "value": .string($0.value)] }),
      "sources": sources(profile.sources),
    ]
  }

  private func setting(_ entry: ProductEvaluation.Setting) -> JSONValue {
    [
      "setting": .string(entry.setting.names[0]), "value": .string(entry.value),
      "assumed": entry.assumption.map { .string($0) } ?? .null,
      "origin": .string(entry.origin.rawValue), "meaning": .string(entry.setting.meaning),
      "values": .array(entry.setting.values.map { .string($0) }),
      "how": entry.setting.how(to: entry.value).map { .string($0) } ?? .null,
      "no_effect": entry.setting.noEffect.map { .string($0) } ?? .null,
      "defaults": .array(
        entry.setting.defaults.map { entry in
          [
            "since": entry.since.map { .string($0.text) } ?? .null, "value": .string(entry.value),
          ]
        }),
      "sources": sources(entry.setting.sources),
    ]
  }

  private func change(_ entry: ProductEvaluation.SettingEffect) -> JSONValue {
    [
      "setting": .string(entry.setting), "from": .string(entry.from), "to": .string(entry.to),
      "changes": .array(
        entry.changes.map { change in
          [
            "fact": .string(change.fact), "before": .string(change.before),
            "after": .string(change.after),
          ]
        }),
    ]
  }

  private func sources(_ sources: [Source]) -> JSONValue {
    .array(
      sources.map { ["cite": .string($0.cite), "at": $0.at.map { .string($0) } ?? .null] })
  }
}
