import Knowledge
import SystemGraph
import SystemModel
import YAMLDocument

/// The edits that move a store to a layout.
package struct LayoutChange: Sendable {
  package let layout: ProductLayout
  /// All replicas afterward.
  package let places: [Place]
  /// The replicas to add; `nil` if existing replicas must move.
  let added: [Place]?
  package internal(set) var edits: [SpecEdit]
  /// Whether the topology declares every needed zone and region, so that the edits can be a patch.
  let fits: Bool
  /// The edits that declare the missing zones and regions, under example names.
  let sites: [SpecEdit]
  let offeredRegions: [String]
  /// The store's spec entry after the change.
  let keys: YAMLValue
}

extension LayoutSearch {
  /// Computes the edits that move the store to a candidate layout. The store keeps its current
  /// nodes and settings unless the layout's nodes and settings meet `needs` better.
  func change(to candidate: Candidate, for needs: [LayoutNeed]) -> LayoutChange {
    let (layout, path) = (candidate.layout, ["stores", store.name])
    let existing = store.nodes.nodes.map { node -> YAMLValue in
      node.role.map { ["place": .text(node.place.description), "role": .text($0.rawValue)] }
        ?? .text(node.place.description)
    }
    let replicas =
      arrangements(of: existing, toward: candidate).first { replicas in
        !probe.outcome(
          of: YAMLValue.map([.init("replicas", .list(replicas))]).filled(candidate.keys), for: needs
        ).isWorse(than: candidate.outcome)
      } ?? candidate.replicas

    var groups = differences(from: layout, with: candidate.keys)
    let ofLayout = groups.map(\.edits)
    func keys(with groups: [Difference]) -> YAMLValue {
      groups.flatMap(\.edits).reduce(into: currentKeys.filled(["replicas": .list(replicas)])) {
        keys, edit in
        guard case .set(let value) = edit.change else { return }
        if edit.keys.count == 3 {
          keys[edit.key] = value
        } else {
          keys[edit.keys[2], edit.key] = value
        }
      }
    }
    // Restore the default of any setting that defeats the layout, such as a long timeout.
    for reset in resets where !groups.contains(where: { $0.edits[0].path == reset.edits[0].path }) {
      let present = probe.outcome(of: keys(with: groups), for: needs)
      guard present.isWorse(than: candidate.outcome) else { break }
      let restored = probe.outcome(of: keys(with: groups + [reset]), for: needs)
      if present.isWorse(than: restored), !restored.isWorse(than: present) { groups.append(reset) }
    }
    // Also check RPO 0, so that the change does not trade an outage for lost writes.
    let strict = needs + [LayoutNeed(values: [.dataLoss: "none"])]
    let best = probe.outcome(of: keys(with: groups), for: strict)
    // Drop unneeded optional edits in two passes, as dropping one can make an earlier one unneeded.
    for group in groups + groups where group.isOptional {
      let others = groups.filter { $0.edits != group.edits }
      if !probe.outcome(of: keys(with: others), for: strict).isWorse(than: best) { groups = others }
    }

    // If the store already has the layout, make no edits. Other findings report its bad settings.
    if replicas == existing, groups.allSatisfy({ group in !ofLayout.contains(group.edits) }) {
      groups = []
    }

    let isExtended =
      layout.offering.has(.serverless) ? replicas == existing : replicas.starts(with: existing)
    let added = isExtended ? Array(replicas.dropFirst(existing.count)) : nil
    let placing =
      (store.value.replicaCount == nil || added == [] ? added : nil)?.enumerated().map {
        offset, replica in
        SpecEdit(
          components: (path + ["replicas"]).map(SpecEdit.Component.key) + [
            .entry(store.value.replicas.values.count + offset, name: replica.place.description)
          ],
          change: .set(replica))
      } ?? [SpecEdit(path + ["replicas"], to: .list(replicas))]
    return LayoutChange(
      layout: layout, places: replicas.map(\.place), added: added?.map(\.place),
      edits: placing + groups.flatMap(\.edits).map(namedForVersion),
      fits: store.isPlaced && candidate.newRegions + candidate.newZones == 0
        && candidate.offeredRegions == nil, sites: declarations(of: replicas.map(\.place)),
      offeredRegions: candidate.offeredRegions ?? [],
      keys: keys(with: groups))
  }

  private func declarations(of places: [Place]) -> [SpecEdit] {
    places.groups(by: \.region).compactMap { places in
      let known = graph.description.topology?.value.regions[places[0].region]?.value.zoneNames
      let zones = unique((known ?? []) + places.compactMap(\.zone))
      return zones == known
        ? nil : SpecEdit(["topology", "regions", places[0].region, "zones"], to: .texts(zones))
    }
  }

  private func namedForVersion(_ edit: SpecEdit) -> SpecEdit {
    guard edit.isSetting else { return edit }
    let name = product.naming(edit.key, asIn: store.value.version?.value)
    var named = SpecEdit(components: edit.components.dropLast() + [.key(name)], change: edit.change)
    named.settingAliases = edit.settingAliases
    return named
  }

  /// The candidate replica placements, starting with the one that moves the fewest nodes. No
  /// placement removes a node.
  private func arrangements(of existing: [YAMLValue], toward candidate: Candidate) -> [[YAMLValue]]
  {
    let wanted = candidate.replicas
    var unmatched = existing
    let missing = wanted.filter { replica in
      unmatched.firstIndex {
        replica.place.contains($0.place)
          && (replica["role"] == nil || replica["role"] == $0["role"])
      }.map { unmatched.remove(at: $0) }
        == nil
    }
    let remote = unmatched.filter { !candidate.regions.contains($0.place.region) }
    let spare = max(0, existing.count - remote.count - wanted.count)
    let respread = wanted + (0..<spare).map { wanted[$0 % wanted.count] } + remote
    // Surplus read replicas can stay, but a surplus voter would change the majority.
    let keepsAll =
      unmatched.count == remote.count
      || candidate.regions.count > 1 && !candidate.layout.shape.has(.remoteCommit)
    let keepsVoter = unmatched.contains { node in
      let peers = wanted.filter { $0.place.region == node.place.region }
      return node["role"] == nil && !peers.isEmpty && peers.allSatisfy { $0["role"] != nil }
    }
    return (existing.count >= wanted.count ? [existing] : [])
      + (keepsAll && !keepsVoter && !candidate.layout.offering.has(.serverless)
        ? [existing + missing] : []) + [
        respread
      ]
  }

  /// A group of edits that are applied together. A group is optional if it overrides a user's
  /// choice or is unrelated to redundancy. An optional group is dropped if the layout works without
  /// it.
  private typealias Difference = (edits: [SpecEdit], isOptional: Bool)

  private func differences(from layout: ProductLayout, with wanted: YAMLValue) -> [Difference] {
    let (path, current) = (["stores", store.name], currentKeys)
    let settings = (wanted["settings"]?.entries ?? []).compactMap { entry -> Difference? in
      guard let setting = product.setting(named: entry.key), let value = entry.value.text else {
        return nil
      }
      let name = setting.names[0]
      guard
        setting.canonical(value) != store.settings.first(where: { $0.name == name })?.value
          || setting.type == .copies && setting.assumption(in: store) != nil
      else { return nil }
      var edit = SpecEdit(path + ["settings", name], to: entry.value)
      edit.settingAliases = setting.names
      // Always apply a replica or acknowledgment count that was raised to meet `tolerate_faults`.
      guard layout.keys["settings", entry.key] == entry.value else { return ([edit], false) }
      return (
        [edit],
        current["settings", name] != nil || layout.offering.settings[entry.key] != nil
          || store.nodes.regions.count > layout.shape.fewestRegions
      )
    }
    let failover = (wanted["failover"]?.entries ?? []).filter { entry in
      let own = current["failover", entry.key]
      return entry.key == "fencing" ? own == nil || own == "none" : own != entry.value
    }
    // Turn the product's automatic failover back on if the spec has turned it off.
    let mode: [YAMLValue.Entry] =
      wanted["failover", "mode"] == nil
        && ![nil, "automatic"].contains(current["failover", "mode"])
      ? [.init("mode", "automatic")] : []
    // When automating a manual failover, remove its timeout, which was the operator's response
    // time.
    let timeout =
      current["failover", "mode"] == "manual" && (failover + mode).contains { $0.key == "mode" }
        && store.value.failover?.value.timeout != nil
      ? [SpecEdit(path + ["failover", "timeout"], to: nil)] : []
    let declared =
      current["guarantees"] == nil
      ? [] : [SpecEdit(path + ["guarantees", "replication"], to: "sync")]
    return settings
      + [
        (
          (failover + mode).map { SpecEdit(path + ["failover", $0.key], to: $0.value) } + timeout,
          !layout.isPromotedManually
        ),
        (declared, true),
        (wanted["per"].map { [SpecEdit(path + ["per"], to: $0)] } ?? [], false),
      ].filter { !$0.0.isEmpty }
  }

  /// An edit for each stated setting that restores its default.
  private var resets: [Difference] {
    (currentKeys["settings"]?.entries ?? []).compactMap { entry in
      guard let setting = product.setting(named: entry.key), !setting.isFixed,
        setting.noEffect == nil,
        case let value = setting.defaultValue(in: nil), !value.isEmpty, value != entry.value.text
      else { return nil }
      var edit = SpecEdit(["stores", store.name, "settings", entry.key], to: .text(value))
      edit.settingAliases = setting.names
      return ([edit], false)
    }
  }

  /// The store's current spec entry, limited to the keys that a layout can override.
  private var currentKeys: YAMLValue {
    let (value, failover) = (store.value, store.value.failover?.value)
    func text(_ text: String?) -> YAMLValue? { text.map(YAMLValue.text) }
    let settings = product.settings.compactMap { setting in
      let own = setting.names.lazy.compactMap { value.settings?.value[$0]?.text }.first
      return (own ?? ReplicasByRegion(setting, in: value.settings?.value).map { "\($0.most)" }).map
      { YAMLValue.Entry(setting.names[0], .text($0)) }
    }
    return [
      "product": .text(product.id), "version": text(value.version?.value),
      "settings": .map(settings),
      "guarantees": value.guarantees?.value.replication.map {
        ["replication": .text($0.value.rawValue)]
      },
      "failover": failover.map {
        [
          "mode": text($0.mode?.value.rawValue), "region_mode": text($0.regionMode?.value.rawValue),
          "fencing": text($0.fencing?.value.rawValue),
          "cross_region": text($0.crossRegion.map { "\($0.value)" }),
        ]
      },
    ]
  }
}
