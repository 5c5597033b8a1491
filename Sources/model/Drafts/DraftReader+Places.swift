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
    /// The regions that accept writes, if the draft says that several do.
    var writers: [String]?
    var clients: [DraftFact] = []
    var links: [(ends: [String], time: String, isRoundTrip: Bool, fact: DraftFact)] = []
    var hasPlaceholders = false
  }

  /// The most regions or zones between all of which a general round trip is written.
  private static let linkedLimit = 100

  /// The keys of an item that an answer adds, which the draft states for all its data.
  var dataKeys: YAMLValue {
    let regions = places.writers ?? places.primary.map { [$0.name] }
    return ["store": soleHome.map(YAMLValue.text), "written_in": regions.map(YAMLValue.texts)]
  }

  /// The regions that have servers.
  var regions: [String] {
    (spec["topology", "regions"]?.entries ?? []).filter { $0.value["kind"] != "device" }.map(\.key)
  }

  /// Reads a key about the deployment, such as regions, zones or links. Returns `false` if the value is invalid for the key.
  func readPlace(
    _ fact: DraftFact, as meaning: Meaning, _ term: Term, in scope: Scope, under path: [String]
  ) -> Bool {
    let (text, region) = (fact.node.scalarText, scope == .region ? path.last : nil)
    let handler = meaning.handler
    switch handler {
    case "regions": readRegions(fact)
    case "primary":
      if let region {
        guard let role = meaning.value(for: text ?? "") else { return false }
        if role == "note" { descriptive.append(fact) } else { places.primary = (region, fact) }
      } else {
        guard let text, Int(text) == nil, product(in: text) == nil else { return false }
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
    case "clients" where fact.items.allSatisfy({ $0.node.scalarText != nil }):
      places.clients.append(fact)
    case "links", "round-trip":
      return readLinks(fact, term, isRoundTrip: handler != "links")
    default: return false
    }
    return true
  }

  func addRegion(_ name: String, from fact: DraftFact) {
    if spec["topology", "regions", name] == nil {
      set(["topology", "regions", name], to: [:], from: fact)
    }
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
      if ["primary", "regions"].contains(where: { vocabulary.isRead(name, by: $0, in: .topology) })
        || name == "count", body.node.pairs == nil, !body.node.isNull
      {
        name == "count" ? readRegions(body) : read(body, in: .topology, under: ["topology"])
        continue
      }
      guard !["none", "no", "false"].contains(body.node.scalarText) else {
        leftovers.append(body)
        continue
      }
      addRegion(name, from: fact)
      if body.node.items != nil, setZones(of: name, from: body) { continue }
      if body.node.pairs == nil, !body.node.isNull { leftovers.append(body) }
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

  private func readLinks(_ fact: DraftFact, _ outer: Term, isRoundTrip: Bool) -> Bool {
    if let time = Self.time(fact.value, outer) {
      places.links.append(([], time, isRoundTrip, fact))
      return true
    }
    if fact.node.pairs != nil { return readPairs(fact, outer, isRoundTrip: isRoundTrip) }
    guard let items = fact.node.items else { return false }
    for node in items {
      var (link, own) = (YAMLValue(node), fact)
      own.node = node
      let ends = ["between", "regions", "from", "to", "source", "target"].flatMap {
        link.take($0)?.names ?? []
      }
      let timed = link.entries.lazy.compactMap {
        entry -> (key: String, time: String, isRoundTrip: Bool)? in
        guard let (meaning, term) = self.vocabulary.meanings(of: [entry.key], in: .topology).first,
          ["links", "round-trip"].contains(meaning.handler),
          let time = Self.time(entry.value, term.unit == nil ? outer : term)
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

  /// Reads times whose keys name two regions, as in `{us-eu: 90}`.
  private func readPairs(_ fact: DraftFact, _ term: Term, isRoundTrip: Bool) -> Bool {
    let links = fact.children.compactMap { child -> ([String], String, Bool, DraftFact)? in
      let key = child.keys[child.keys.count - 1]
      let ends = regions.filter(key.hasPrefix).lazy.compactMap { first in
        self.regions.first { last in
          ["-", "_", "-to-", "_to_"].contains { key == "\(first)\($0)\(last)" }
        }.map { [first, $0] }
      }.first
      return ends.flatMap { ends in
        Self.time(child.value, term).map { (ends, $0, isRoundTrip, child) }
      }
    }
    guard links.count == fact.children.count else { return false }
    places.links += links
    return true
  }

  private static func time(_ value: YAMLValue?, _ term: Term) -> String? {
    value?.text.flatMap { quantity(in: $0, term) }.flatMap {
      Duration(written: $0) ?? .zero > .zero ? $0 : nil
    }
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
    if let fact = places.zones { askForZones(fact) }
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
        set(["data", item, "written_in"], to: [.text(primary.name)], from: primary.fact)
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
    let linked = ends.count > Self.linkedLimit || places.links.isEmpty ? [] : ends
    let pairs = linked.indices.flatMap { first in
      linked[(first + 1)...].map { [linked[first], $0] }
    }
    let (general, named) = (
      places.links.filter(\.ends.isEmpty), places.links.filter { !$0.ends.isEmpty }
    )
    let usable = named.filter { $0.ends.allSatisfy(regions.contains) }
    let stated = Set(usable.map { Set($0.ends) })
    let rest = pairs.filter { !stated.contains(Set($0)) }
    let links =
      usable
      + general.prefix(1).flatMap { link in
        rest.map { ($0, link.time, link.isRoundTrip, link.fact) }
      }
    let used = Set((usable + general.prefix(rest.isEmpty ? 0 : 1)).map(\.fact.text))
    let isFree = spec["topology", "links"] == nil
    leftovers += places.links.filter { link in
      !isFree || !used.contains(link.fact.text)
    }.map(\.fact)
    guard isFree, !links.isEmpty else { return }
    func value(doubling isOneWay: Bool) -> YAMLValue {
      .list(
        links.map { ends, time, isRoundTrip, _ in
          let doubled = Duration(written: time).map { ($0 * 2).notation } ?? time
          return ["between": .texts(ends), "rtt": .text(isOneWay && !isRoundTrip ? doubled : time)]
        })
    }
    let unclear = links.filter { !$0.2 }.map(\.3).groups(by: \.text).map { $0[0] }
    guard !unclear.isEmpty else {
      let all = value(doubling: false)
      return (usable + general.prefix(1)).forEach {
        set(["topology", "links"], to: all, from: $0.fact)
      }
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
    let regions = regions
    guard regions.count > 1 else { return [] }
    let clients: DraftQuestion.Pending = { spec in
      let open = (spec["operations"]?.entries ?? []).filter { entry in
        !["from", "consumes", "every", "polls"].contains { entry.value[$0] != nil }
      }
      // A proposal assumes clients in every region, and says so.
      guard !open.isEmpty, spec["stores"] != nil else { return nil }
      return DraftQuestion(
        text: "In which regions are the clients?", suggestion: regions.joined(separator: ", ")
      ) { answer in
        let names = answer == "all" ? regions : answer.listed
        return open.map { DraftEdit(["operations", $0.key, "from"], .texts(names)) }
      }
    }
    let replicas: DraftQuestion.Pending = { spec in
      let open = (spec["stores"]?.entries ?? []).filter { $0.value["replicas"] == nil }.map(\.key)
      guard !open.isEmpty else { return nil }
      return DraftQuestion(
        text:
          "Which regions have a replica of \(English.list(open.map { "`\($0)`" }))? A leader comes first.",
        suggestion: regions.joined(separator: ", ")
      ) { answer in
        answer == DraftQuestion.nothing
          ? [] : open.map { DraftEdit(["stores", $0, "replicas"], .texts(answer.listed)) }
      }
    }
    return [clients, replicas]
  }

  private func askForZones(_ fact: DraftFact) {
    questions.append { [regions] _ in
      DraftQuestion(
        text: "The draft has \([fact].quoted). How many zones does each region have?",
        suggestion: fact.value.text ?? "\(max(1, fact.value.items.count / regions.count))",
        facts: [fact]
      ) { answer in
        Self.zones(.text(answer)).map { zones in
          regions.map { DraftEdit(["topology", "regions", $0, "zones"], zones) }
        }
          ?? (answer == DraftQuestion.nothing ? [] : nil)
      }
    }
  }
}
