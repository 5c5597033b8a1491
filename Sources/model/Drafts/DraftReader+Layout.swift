import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Counts of nodes, replication modes and quorums, which become the keys of a store.
extension DraftReader {
  func readLayout(_ fact: DraftFact, as meaning: Meaning, in scope: Scope, under path: [String])
    -> Bool
  {
    let (store, part) = (scope == .store ? path[1] : nil, meaning.part ?? "")
    func note(_ name: String, _ value: YAMLValue) -> Bool {
      layout.parts.append(.init(store: store, name: name, value: value, fact: fact))
      return true
    }
    let text = fact.node.scalarText
    switch part {
    case "mode":
      if scope == .store, fact.keys == ["replication"],
        fact.value.isValid(at: path + ["replication"])
      {
        return note(part, fact.value)
      }
      guard let text,
        let mode = meaning.value(for: text)
          ?? (fact.value.isValid(at: ["stores", "", "replication"])
            ? .text(text.lowercased()) : nil)
      else { return false }
      if mode == "note" { descriptive.append(fact) }
      return mode == "note" || note(part, mode)
    case "read", "write": return text != nil && note(part, fact.value)
    default: break
    }
    if let count = text.flatMap({ Int($0) }), part != "places" {
      guard scope == .region else { return note(part, fact.value) }
      guard (1...100).contains(count) else { return false }
      return note(
        part == "followers" ? "follower-places" : "places",
        .texts(Array(repeating: path[2], count: count)))
    }
    let isList = fact.node.pairs == nil && fact.items.allSatisfy { $0.node.scalarText != nil }
    if scope == .store, fact.keys == ["replicas"], fact.value.isValid(at: path + ["replicas"]) {
      return note("places", fact.node.items == nil ? [fact.value] : fact.value)
    }
    if isList, text == nil || ["places", "leader"].contains(part), text.flatMap({ Int($0) }) == nil
    {
      if part == "places",
        vocabulary.isRead(fact.keys[fact.keys.count - 1], by: "regions", in: .topology)
      {
        for name in fact.value.names { addRegion(name, from: fact) }
      }
      if part == "leader" { return text != nil && note(part, fact.value) }
      return note(part == "followers" ? "follower-places" : "places", .texts(fact.value.names))
    }
    guard text == nil, part != "places" else { return false }
    if part == "leader" {
      readNode(fact, of: store, isLeader: true)
      return true
    }
    guard fact.node.items != nil || fact.children.allSatisfy({ $0.node.pairs != nil }) else {
      return false
    }
    for node in fact.node.items == nil ? fact.children : fact.items {
      let isComponent = node.children.contains {
        vocabulary.isRead($0.keys[$0.keys.count - 1], by: "product", in: .store)
      }
      if scope == .store || isNode(node) || !isComponent {
        readNode(node, of: store, in: scope == .region ? path[2] : nil)
      } else {
        let name = node.keys.count > fact.keys.count ? node.keys[node.keys.count - 1] : nil
        let key = YAMLNode(content: .scalar(name ?? "", .plain), span: fact.span)
        readComponents(
          node.with(
            YAMLNode(
              content: name == nil
                ? .sequence([node.node]) : .mapping([YAMLPair(key: key, value: node.node)]),
              span: fact.span)))
      }
    }
    return true
  }

  private func role(ofNode body: DraftFact) -> DraftFact? {
    body.children.first {
      ["role", "type"].contains($0.keys.last?.lowercased())
        && vocabulary.lookUp($0.node.scalarText ?? "", in: "nodes") != nil
    }
  }

  /// Whether an entry is one node of a store, because it is a leader or a follower.
  func isNode(_ body: DraftFact) -> Bool {
    role(ofNode: body) != nil && body.node["product"] == nil
  }

  /// Adds one node to a store, or else to the system's database.
  func readNode(
    _ body: DraftFact, of store: String? = nil, in region: String? = nil, isLeader: Bool = false
  ) {
    let role = role(ofNode: body)
    var (store, region, zone): (String?, String?, String?) = (store, region, nil)
    var rest: [DraftFact] = []
    for fact in body.children where fact.keys != role?.keys {
      let (key, text) = (fact.keys[fact.keys.count - 1], fact.node.scalarText)
      if let text, vocabulary.isRead(key, by: "regions", in: .topology) || key == "location" {
        region = text
      } else if let text, ["zone", "az"].contains(key.lowercased()) {
        zone = text
      } else if namesProduct(fact), let text {
        store = store ?? product(in: text).map { String($0.prefix { $0 != ":" }) }
        if let store, !readProduct(fact, of: store) { leftovers.append(fact) }
      } else {
        rest.append(fact)
      }
    }
    if let region { addRegion(region, from: body) }
    if let region, let zone {
      add([zone], to: ["topology", "regions", region, "zones"], from: body)
    }
    let place = [region, zone].compactMap(\.self).joined(separator: "/")
    let leads = isLeader || vocabulary.lookUp(role?.node.scalarText ?? "", in: "nodes") == "leader"
    layout.parts.insert(
      .init(store: store, name: "places", value: [.text(place)], fact: body),
      at: leads ? 0 : layout.parts.count)
    for var fact in rest {
      (fact.owner, fact.keys) = (store, fact.keys.suffix(1))
      if ["name", "id"].contains(fact.keys[0]) { continue }
      read(
        fact, in: store == nil ? .topology : .store,
        under: store.map { ["stores", $0] } ?? ["topology"])
    }
  }

  /// Writes the layout of each store. A layout of the whole system is that of its one database.
  func finishLayout() {
    var shared = layout.parts.filter { $0.store == nil }
    if let first = shared.first, DraftLayout(parts: shared).modes.isEmpty, !isSpec,
      spec["requirements", "byzantine"] == "true"
    {
      shared.append(.init(name: "mode", value: "bft", fact: first.fact))
    }
    let isStoreless = (stores(.database) + stores(.broker)).isEmpty
    let home = isSpec ? nil : soleHome
    for store in spec["stores"]?.keys ?? [] {
      let own =
        store != home
        ? []
        : shared.filter { part in
          part.name == "mode" || !readSetting(part.fact, [], in: .store, under: ["stores", store])
        }
      write(DraftLayout(parts: layout.parts.filter { $0.store == store } + own), to: store)
    }
    guard home == nil, let first = shared.first else { return }
    let all = DraftLayout(parts: shared)
    if all.modes == ["multi-leader"], regions.count > 1, !isSpec, !isStoreless || shared.count == 1
    {
      writeEverywhere(regions, in: nil, from: first.fact)
      leftovers += shared.filter { $0.name != "mode" }.map(\.fact)
    } else if isSpec || !isStoreless {
      leftovers += shared.map(\.fact)
    } else if all.modes.isEmpty && !all.hasQuorums {
      askForReplication(of: all, store: nil)
    } else {
      set(["stores", "db", "product"], to: Self.kind(for: all.replication), from: first.fact)
      remarks.append(
        "The draft names no product, so `db` is a kind of store. Name its `product` if you have one."
      )
      write(all, to: "db")
    }
  }

  private static func kind(for replication: String?) -> YAMLValue {
    replication == "quorum" ? "key-value" : "sql"
  }

  /// The layout with each list of names that are no locations, such as `[node1, node2]`, as a count.
  private func counting(_ layout: DraftLayout) -> DraftLayout {
    let known = Set(
      (spec["topology", "regions"]?.entries ?? []).flatMap {
        [$0.key] + ($0.value["zones"] ?? $0.value).names
      })
    func isPlace(_ value: YAMLValue) -> Bool {
      value.text.map { known.contains(String($0.prefix { $0 != "/" })) } ?? true
    }
    var parts = layout.parts
    for (name, total) in [
      ("places", "nodes"), ("follower-places", "followers"), ("leader", "leader"),
    ] {
      let listed = parts.filter { $0.name == name && $0.value.text.flatMap { Int($0) } == nil }
      let names = listed.flatMap { $0.value.text == nil ? $0.value.items : [$0.value] }
      guard let first = listed.first, !names.contains(where: isPlace) || names.contains("") else {
        continue
      }
      parts.removeAll { part in listed.contains { $0.name == part.name && $0.value == part.value } }
      parts.append(
        .init(store: first.store, name: total, value: .text("\(names.count)"), fact: first.fact))
    }
    return DraftLayout(parts: parts)
  }

  private func keys(of layout: DraftLayout) -> (keys: YAMLValue, unused: [DraftLayout.Part]) {
    let leader = layout.parts.first { $0.name == "leader" }?.value.text
    let first: String? =
      leader.flatMap { regions.contains($0) ? $0 : nil }
      ?? places.primary.flatMap { regions.first == $0.name ? nil : $0.name }
    let ordered = first.map { unique([$0] + regions) }
    return counting(layout).keys(regionCount: regions.count, from: ordered)
  }

  private func write(_ layout: DraftLayout, to store: String) {
    guard !layout.parts.isEmpty else { return }
    var (keys, unused) = keys(of: layout)
    let isVendorFree = product(of: store) == nil
    if let part = layout.parts.first(where: { $0.value == "multi-leader" }) {
      let listed = unique(
        (keys["replicas"]?.items ?? []).compactMap { $0.text?.prefix { $0 != "/" } }.map(
          String.init))
      let writing = listed.isEmpty ? regions : listed
      if writing.count < 2 {
        unused.append(part)
      } else {
        writeEverywhere(writing, in: store, from: part.fact)
      }
      keys.fill([
        "replicas": writing.count > 1 ? .texts(writing) : nil,
        "replication": isVendorFree ? "async" : nil,
      ])
    }
    // A product's own settings say how it replicates, unless the draft does.
    if !isVendorFree, layout.modes.isEmpty { keys["replication"] = nil }
    let names = ["replication": ["mode"], "guarantees": ["read", "write"]]
    for part in layout.parts where !unused.contains(where: { $0.fact.text == part.fact.text }) {
      let key = names.first { $0.value.contains(part.name) }?.key ?? "replicas"
      for key in isVendorFree ? keys.keys : [key] {
        if let value = keys[key] { set(["stores", store, key], to: value, from: part.fact) }
      }
      if part.value == "multi-leader", let value = keys["replicas"] {
        set(["stores", store, "replicas"], to: value, from: part.fact)
      }
      if part.value == "leader" { descriptive.append(part.fact) }
    }
    leftovers += unused.map(\.fact)
    if isVendorFree, !isSpec, keys["replication"] == nil, keys["replicas"] != "1",
      spec["stores", store, "guarantees"] == nil,
      stores(.database).contains(store), spec["stores", store, "product"] != "custom"
    {
      askForReplication(of: layout, store: store)
    }
  }

  private func writeEverywhere(_ regions: [String], in store: String?, from fact: DraftFact) {
    let isOnly = store == nil || store == soleHome
    if isOnly { places.writers = regions }
    for item in spec["data"]?.entries ?? [] where item.value["written_in"] == nil {
      let home = (item.value["store"] ?? item.value["stores"])?.names.first
      if home == store || store == nil || home == nil && isOnly {
        set(["data", item.key, "written_in"], to: .texts(regions), from: fact)
      }
    }
    if !isOnly, !(spec["data"]?.entries ?? []).contains(where: { $0.value["written_in"] != nil }) {
      leftovers.append(fact)
    }
  }

  /// Asks how the nodes replicate. Without a `store`, the answer declares one.
  private func askForReplication(of layout: DraftLayout, store: String?) {
    let (facts, stated) = (layout.parts.map(\.fact), keys(of: layout).keys)
    questions.append { spec in
      DraftQuestion(
        text:
          "The draft has \(facts.quoted). How is a write replicated: async, sync, quorum or raft?"
          + (store == nil ? " Answer none to have dsdesign propose the store." : ""),
        suggestion: store == nil ? DraftQuestion.nothing : "async", facts: facts
      ) { answer in
        guard answer != DraftQuestion.nothing || store != nil else { return [] }
        guard YAMLValue.text(answer).isValid(at: ["stores", "", "replication"]) else { return nil }
        if let store { return [DraftEdit(["stores", store, "replication"], .text(answer))] }
        let keys: YAMLValue = ["product": Self.kind(for: answer), "replication": .text(answer)]
        return [DraftEdit(["stores", "db"], keys.filled(stated))]
          + (spec["data"]?.keys ?? []).map { DraftEdit(["data", $0, "store"], "db") }
      }
    }
  }
}

extension YAMLValue {
  func isValid(at path: [String]) -> Bool { SpecFormat.accepts(self, at: path) }
}
