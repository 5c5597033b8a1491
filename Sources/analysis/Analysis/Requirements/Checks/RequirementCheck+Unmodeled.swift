import SystemGraph
import SystemModel
import TextFormatting

/// Reports spec keys that affect a requirement but that no check or estimate models.
extension RequirementCheck {
  func unmodeledKeys(for kind: RequirementKind, of node: OperationNode) -> [Conclusion?] {
    func key(_ key: String, of owner: Node, _ effect: String, if applies: Bool) -> Conclusion? {
      applies
        ? .notExamined(
          .notModeled, "dsdesign does not model \(effect) (\(code("\(owner.record.path).\(key)")))",
          at: owner)
        : nil
    }
    switch kind {
    case .exactlyOnce, .dataLoss:
      // Only background work can be dropped silently. A request's client sees the error and
      // retries.
      guard !node.inputs.isEmpty, let service = node.service, node.plan.repairers.timely.isEmpty
      else { return [] }
      return [
        key(
          "on_bad_input", of: service, "which work is skipped",
          if: service.run.onBadInput?.value == .skip),
        key(
          "queue.overflow", of: service, "when work is dropped",
          if: service.run.queue?.value.overflow?.value == .drop),
      ]
    case .availability, .latency, .deadline:
      return [kind == .latency ? packetLoss(of: node) : nil]
        + components(of: node).flatMap { part in
          let isReached = part.run.limits.values.contains {
            $0.now?.value.magnitude ?? 0 >= $0.at?.value.magnitude ?? .infinity
          }

          return [
            key("limits", of: part, "a limit that is already reached", if: isReached),
            (part as? StoreNode)?.overload(isNew: graph.description.isNew),
          ]
        }
    default: return []
    }
  }

  private func packetLoss(of node: OperationNode) -> Conclusion {
    guard let tail = node.plan.requirements.latency?.value.entries.last,
      let links = graph.description.topology?.value.links.values.filter({
        $0.loss?.value.fraction ?? 0 > 1 - tail.percent.fraction + 1e-9
      }), !links.isEmpty
    else { return .satisfied }
    let isCrossed = links.contains { link in
      components(of: node).contains { node.crosses(link, toReach: $0.places) }
    }
    return isCrossed
      ? .notExamined(
        .notModeled,
        "dsdesign does not model the retransmissions that decide its \(tail.key) (`topology.links[].loss`)"
      ) : .satisfied
  }
}

extension Link {
  var regions: [String] { [between.first.value.region, between.second.value.region] }
}

extension OperationNode {
  /// Whether some of the operation's clients must cross `link` to reach `places`.
  func crosses(_ link: Link, toReach places: [Place]) -> Bool {
    let sites = places.map(\.region)
    return zip(link.regions, link.regions.reversed()).contains { near, far in
      clientRegions.contains(near) && sites.contains(far) && !sites.contains(near)
    }
  }
}

extension StoreNode {
  /// The store's load as a multiple of its planned or tested capacity, and a phrase that compares
  /// them.
  package var loadFactor: (factor: Double, text: String)? {
    guard case .double(let factor)? = record["load_factor"],
      case .string(let text)? = record["load_text"]
    else { return nil }
    return (factor, text)
  }

  /// Why no estimate holds for the store's users; `nil` unless its load is too high. A new system has
  /// no record of sustaining more than the planning figure.
  fileprivate func overload(isNew: Bool) -> Conclusion? {
    guard let (factor, load) = loadFactor else { return nil }
    let isKnown = if case .bool(false)? = record["sustains_load"] { true } else { false }
    guard isKnown || isNew && factor > 1 + 1e-9 else { return nil }
    return .notShown("\(label) must handle \(load); state its `tested_load`", at: self)
  }
}
