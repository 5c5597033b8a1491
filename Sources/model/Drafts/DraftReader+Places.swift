import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Regions, zones, links and clients.
extension DraftReader {
  /// The facts that can be applied only once all regions are known.
  struct Places {
    var zones: DraftFact?
    var cloud: DraftFact?
    var primary: (name: String, fact: DraftFact)?
    var writers: DraftFact?
    var clients: [DraftFact] = []
    var links: [(ends: [String], time: String, isRoundTrip: Bool, fact: DraftFact)] = []
    /// The draft's node counts, replica counts and replication modes, each with the store or region
    /// that it is listed under.
    var layout: [(store: String?, region: String?, fact: DraftFact)] = []
    var hasPlaceholders = false

    /// The keys to add to every data item: `written_in`, if the draft names a primary region.
    var dataKeys: YAMLValue { ["written_in": primary.map { .texts([$0.name]) }] }
  }

  /// The regions that have servers.
  var regions: [String] {
    (spec["topology", "regions"]?.entries ?? []).filter { $0.value["kind"] != "device" }.map(\.key)
  }

  /// Reads a key about the deployment, such as regions, zones or links. `handler` is the
  /// vocabulary's name for the key's meaning. Returns `false` if the value is invalid for the key.
  func readPlace(
    _ fact: DraftFact, as handler: String, _ meaning: DraftVocabulary.Meaning,
    _ term: DraftVocabulary.Term,
    in scope: Scope, under path: [String]
  ) -> Bool {
    let (text, region) = (fact.node.scalarText, scope == .region ? path.last : nil)
    switch handler {
    case "regions": readRegions(fact)
    case "primary":
      if let region {
        guard let role = meaning.value(for: text ?? "") else { return false }
        if role == "note" { descriptive.append(fact) } else { places.primary = (region, fact) }
      } else {
        guard let text else { return false }
        addRegion(text, from: fact)
        places.primary = (text, fact)
      }
    case "zones":
      guard let region else {
        places.zones = fact
        return true
      }
      return setZones(of: region, from: fact)
    case "cloud" where text != nil: places.cloud = fact
    case "clients": places.clients.append(fact)
    case "links", "round-trip":
      return readLinks(fact, unit: term.unit, isRoundTrip: handler != "links")
    case "layout":
      if text.flatMap(meaning.value) != nil, scope != .store {
        places.writers = fact
      } else if fact.node.items != nil
        || fact.node.pairs?.contains(where: { $0.value.pairs != nil }) == true
      {
        readNodes(fact, of: scope == .store ? path.last : nil)
      } else {
        places.layout.append((scope == .store ? path.last : nil, region, fact))
      }
    case "product": return readProduct(fact, of: path[1])
    default: return false
    }
    return true
  }

  func addRegion(_ name: String, from fact: DraftFact) {
    if !regions.contains(name) { set(["topology", "regions", name], to: [:], from: fact) }
  }

  private func readRegions(_ fact: DraftFact) {
    if let count = fact.node.scalarText.flatMap({ Int($0) }) {
      guard (1...100).contains(count) else { return leftovers.append(fact) }
      places.hasPlaceholders = true
      remarks.append("The draft only counts its regions, so their names are placeholders.")
      return (1...count).forEach { addRegion("region-\($0)", from: fact) }
    }
    for (name, body) in entries(of: fact) {
      // In `regions: {primary: eu, secondary: us}`, the values name the regions, not the keys.
      if vocabulary.meaning(of: [name], in: .topology)?.0.handler.map(
        ["primary", "regions"].contains) == true
        || name == "count", body.node.pairs == nil, !body.node.isNull
      {
        name == "count" ? readRegions(body) : read(body, in: .topology, under: ["topology"])
        continue
      }
      addRegion(name, from: fact)
      if body.node.items != nil, setZones(of: name, from: body) { continue }
      if body.node.pairs == nil, !body.node.isNull { places.layout.append((nil, name, body)) }
      for fact in Self.facts(of: body.node, owner: name) {
        read(fact, in: .region, under: ["topology", "regions", name])
      }
    }
  }

  private static func zones(_ value: YAMLValue) -> YAMLValue? {
    guard let count = value.text.flatMap({ Int($0) }) else {
      return value.names.isEmpty ? nil : .texts(value.names)
    }
    return (1...26).contains(count)
      ? .texts("abcdefghijklmnopqrstuvwxyz".prefix(count).map(String.init)) : nil
  }

  private func setZones(of region: String, from fact: DraftFact) -> Bool {
    guard let zones = Self.zones(fact.value) else { return false }
    if fact.value.text.flatMap({ Int($0) }) != nil {
      remarks.append("The draft only counts its zones, so their names are placeholders.")
    }
    set(["topology", "regions", region, "zones"], to: zones, from: fact)
    return true
  }

  /// Declares the regions that a list of nodes mentions. The list's other details are ambiguous, so
  /// they are saved for a question to the user.
  private func readNodes(_ fact: DraftFact, of store: String?) {
    for node in fact.value.items + fact.value.entries.map(\.value) {
      let place = node.entries.first {
        vocabulary.meaning(of: [$0.key], in: .topology)?.0.handler == "regions"
      }
      for name in place?.value.names ?? [] { addRegion(name, from: fact) }
    }
    places.layout.append((store, nil, fact))
  }

  private func readLinks(_ fact: DraftFact, unit: String?, isRoundTrip: Bool) -> Bool {
    func time(_ value: YAMLValue?, _ unit: String?) -> String? {
      value?.text.flatMap { text in
        Self.spellings(of: text, unit: unit).first {
          Duration(written: $0).map { $0 > .zero } == true
        }
      }
    }
    if let time = time(fact.value, unit) {
      places.links.append(([], time, isRoundTrip, fact))
      return true
    }
    guard let items = fact.node.items else { return false }
    for node in items {
      var (link, own) = (YAMLValue(node), fact)
      own.node = node
      let ends = ["between", "regions", "from", "to", "source", "target"].flatMap {
        link.take($0)?.names ?? []
      }
      let timed = link.entries.lazy.compactMap {
        entry -> (key: String, time: String, isRoundTrip: Bool)? in
        guard let (meaning, term) = self.vocabulary.meaning(of: [entry.key], in: .topology),
          ["links", "round-trip"].contains(meaning.handler),
          let time = time(entry.value, term.unit ?? unit)
        else { return nil }
        return (entry.key, time, isRoundTrip || meaning.handler == "round-trip")
      }.first
      if let timed, ends.count == 2 {
        places.links.append((ends, timed.time, timed.isRoundTrip, own))
      }
      if timed == nil || ends.count != 2 || link.keys.count > 1 { leftovers.append(own) }
    }
    return true
  }

  /// Applies the facts collected in `places`, once all regions are known.
  func finishPlaces() {
    if regions.isEmpty, let fact = places.zones {
      addRegion("main", from: fact)
      places.hasPlaceholders = true
      remarks.append("The draft names no region, so `main` is a placeholder.")
    }
    if let fact = places.zones,
      regions.count == 1
        || DraftVocabulary.words(in: fact.keys.joined(separator: " ")).contains("per")
    {
      places.zones = nil
      if !regions.allSatisfy({ setZones(of: $0, from: fact) }) { leftovers.append(fact) }
    }
    if let fact = places.cloud {
      let cloud = vocabulary.lookUp(fact.node.scalarText ?? "", in: "clouds")
      if let cloud, !places.hasPlaceholders, !regions.isEmpty {
        for region in regions {
          set(["topology", "regions", region, "provider"], to: "\(cloud):\(region)", from: fact)
        }
      } else {
        leftovers.append(fact)
      }
    }
    if let primary = places.primary {
      for item in spec["data"]?.keys ?? [] where spec["data", item, "written_in"] == nil {
        set(["data", item], to: places.dataKeys, from: primary.fact)
      }
    }
    for fact in places.clients {
      let names = fact.value.names
      guard !names.isEmpty, names.allSatisfy(regions.contains) else {
        descriptive.append(fact)
        continue
      }
      for name in fact.owner.map({ [$0] }) ?? spec["operations"]?.keys ?? []
      where spec["operations", name, "from"] == nil {
        set(["operations", name, "from"], to: .texts(names), from: fact)
      }
    }
    finishLinks()
  }

  private func finishLinks() {
    let zones = regions.flatMap { region in
      (spec["topology", "regions", region, "zones"]?.names ?? []).map { "\(region)/\($0)" }
    }
    let ends = regions.count > 1 ? regions : zones
    let pairs = ends.indices.flatMap { first in ends[(first + 1)...].map { [ends[first], $0] } }
    let (general, named) = (
      places.links.filter(\.ends.isEmpty), places.links.filter { !$0.ends.isEmpty }
    )
    let usable = named.filter { $0.ends.allSatisfy(regions.contains) }
    let rest = pairs.filter { pair in !usable.contains { Set($0.ends) == Set(pair) } }
    let links =
      usable
      + general.prefix(1).flatMap { link in
        rest.map { ($0, link.time, link.isRoundTrip, link.fact) }
      }
    let isFree = spec["topology", "links"] == nil
    leftovers += places.links.filter { link in
      !isFree || !links.contains { $0.3.text == link.fact.text }
    }.map(\.fact)
    guard isFree, let first = links.first else { return }
    func value(doubling isOneWay: Bool) -> YAMLValue {
      .list(
        links.map { ends, time, isRoundTrip, _ in
          let doubled = Duration(written: time).map { ($0 * 2).notation } ?? time
          return ["between": .texts(ends), "rtt": .text(isOneWay && !isRoundTrip ? doubled : time)]
        })
    }
    let unclear = links.filter { !$0.2 }.map(\.3).groups(by: \.text).map { $0[0] }
    guard !unclear.isEmpty else {
      return set(["topology", "links"], to: value(doubling: false), from: first.3)
    }
    let among = regions.count > 1 ? "regions" : "zones"
    questions.append { _ in
      DraftQuestion(
        text:
          "The draft has \(unclear.quoted). Is that the round trip between \(among) (round-trip), "
          + "half of it (one-way), or neither (none)?", suggestion: "round-trip", facts: unclear
      ) { answer in
        let isOneWay = ["r": false, "y": false, "o": true][answer.prefix(1).lowercased()]
        return isOneWay.map { [DraftEdit(["topology", "links"], value(doubling: $0))] }
          ?? (answer == DraftQuestion.nothing ? [] : nil)
      }
    }
  }

  var placeQuestions: [DraftQuestion.Pending] {
    let (regions, places) = (regions, places)
    guard regions.count > 1 else {
      leftovers += [places.writers].compactMap(\.self)
      return []
    }
    /// Asks for a list of regions, and sets it as `key` on the entries of `section` that need it.
    func question(_ text: String, _ section: String, _ key: String, _ fact: DraftFact?)
      -> DraftQuestion.Pending
    {
      { spec in
        let open = (spec[section]?.entries ?? []).filter { entry in
          ![key, "consumes", "every", "polls"].contains { entry.value[$0] != nil }
        }
        guard !open.isEmpty else { return nil }
        return DraftQuestion(
          text: (fact.map { "The draft has \([$0].quoted). " } ?? "") + text,
          suggestion: regions.joined(separator: ", "), facts: [fact].compactMap(\.self)
        ) { answer in
          let names = answer == "all" ? regions : answer.listed
          return open.map { DraftEdit([section, $0.key, key], .texts(names)) }
        }
      }
    }
    let zones = places.zones.map { fact -> DraftQuestion.Pending in
      { _ in
        DraftQuestion(
          text: "The draft has \([fact].quoted). How many zones does each region have?",
          suggestion: fact.value.text ?? "\(max(1, fact.value.items.count / regions.count))",
          facts: [fact]
        ) { answer in
          Self.zones(.text(answer)).map { zones in
            regions.map { DraftEdit(["topology", "regions", $0, "zones"], zones) }
          }
        }
      }
    }
    return [
      zones,
      places.writers.map { question("Which regions accept writes?", "data", "written_in", $0) },
      question("In which regions are the clients?", "operations", "from", nil),
    ].compactMap(\.self)
  }
}
