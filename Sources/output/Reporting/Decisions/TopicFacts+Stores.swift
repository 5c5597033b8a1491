import Analysis
import Design
import Markup
import SystemGraph
import TextFormatting
import SystemModel

/// The topics that are decided for each store, item or lock.
extension TopicFacts {
  /// The stores that hold original data or events. A design without a deployment has none.
  var durableStores: [StoreNode] {
    guard proposal?.undeployedReason == nil else { return [] }
    return graph.stores.prefix(500).filter {
      ($0.isSourceOfTruth || $0.role == .broker) && !$0.isInProcess
    }
  }

  private var items: [DataNode] {
    graph.data.prefix(500).filter {
      proposal == nil || proposal?.source.description.data[$0.name] != nil
    }
  }

  private func newStore(_ store: StoreNode) -> TargetDesign.NewStore? {
    proposal?.stores.first { $0.name == store.name }
  }

  // MARK: Replication

  var replication: [Entry] {
    durableStores.map { store in
      (store.name, scheme(of: store) + (store.isDeployedPerSite ? ", in each location" : ""))
    }
  }

  private func scheme(of store: StoreNode) -> String {
    let (nodes, scheme) = (store.nodes, store.scheme)
    if store.product == nil, scheme.replication == nil { return "unknown" }
    let isOpaque = store.product?.managed == .only && !store.provided.has(.oneZone)
    if nodes.nodes.count <= nodes.regions.count, nodes.nodes.allSatisfy({ store.spans($0.place) }),
      store.isPlaced || isOpaque
    {
      return nodes.regions.count > 1
        ? "replicated by its provider in \(nodes.regions.count) regions"
        : "replicated by its provider"
    }
    if newStore(store)?.layout == "remote-replicas" {
      return "one primary, with asynchronous replicas in the other regions"
    }
    guard store.isPlaced else { return "replicas not specified" }
    guard nodes.nodes.count > 1 else {
      return store.provided.has(.keepsRemoteCopy) ? "one node on replicated storage" : "one node"
    }
    guard store.copies != 1 else { return "one copy of each item" }
    let spread =
      nodes.regions.count > 1
      ? " in \(nodes.regions.count) regions"
      : nodes.zones.allSatisfy { $0.zone != nil }
        ? " in \(Phrasing.count(nodes.zones.count, "zone"))" : ""
    let kinds = ["async": "asynchronous", "sync": "synchronous", "semi-sync": "semi-synchronous"]
    let kind = scheme.replication.flatMap { kinds[$0] }
    let all = "\(nodes.nodes.count) nodes\(spread)"
    return switch scheme.tolerance {
    case .byzantine: "BFT consensus, \(nodes.voters.count) validators\(spread)"
    case .majority: "consensus, \(all)"
    case .quorum: "leaderless quorums, \(all)"
    case .leaderBased where store.provided.has(.multiWriter): "multi-leader, \(all)"
    case .leaderBased:
      (kind.map { "\($0), " } ?? "") + all
        + (scheme.isAutomatic == false && scheme.home == nil ? ", no automatic failover" : "")
    }
  }

  // MARK: Leader election

  var elections: [Entry] {
    let locks = graph.coordination.filter {
      $0.isForCorrectness || $0.value.purpose?.value == .efficiency
    }
    .map { lock -> Entry in
      let kind =
        lock.value.lease?.value.timeToLive.map { "a lease of \(ValueText.time($0.value))" }
        ?? "a lock"
      let fencing =
        lock.value.fencing.map { $0.value == .token ? ", fenced" : ", not fenced" } ?? ""
      return (
        lock.name, kind + (lock.store.map { " in \(MarkdownText.code($0.name))" } ?? "") + fencing
      )
    }
    let stores = durableStores.compactMap { store -> Entry? in
      if store.scheme.isConsensus, let agreement = newStore(store)?.agreement {
        return (store.name, agreement)
      }
      let voters = store.dependsOn.filter { ($0 as? StoreNode)?.role == .coordination }
      if !voters.isEmpty {
        return (store.name, "leader lease in \(names(voters.map(\.name)))")
      }
      return store.value.failover?.value.fencing.map {
        (store.name, "failover \($0.value == .unfenced ? "without" : "with") fencing")
      }
    }
    return locks + stores
  }

  var electionReason: String? {
    let locks = graph.coordination.filter(\.isForCorrectness)
    guard locks.isEmpty else {
      return locks.allSatisfy { $0.value.fencing?.value == .token }
        ? "The token rejects the writes of a stale holder" : nil
    }
    guard proposal == nil else {
      return "The application needs no leader, because \(leaderlessJobs)"
    }
    return graph.coordination.isEmpty
      ? "Only one leader may accept writes" : "Two holders only waste work"
  }

  /// Why a proposal elects no leader of its own.
  var leaderlessJobs: String {
    let hasJobs =
      graph.operations.contains { $0.period != nil || $0.polledItem != nil }
      || proposal?.choices.contains { $0.outline?.table != nil } == true
    return hasJobs ? "jobs claim their work in the database" : "the stores order the writes"
  }

  // MARK: Clocks and conflicts

  var clocks: [Entry] {
    let stamped = items.compactMap { item in
      item.value.timestamps.map { Entry(item.name, "\($0.value.rawValue) timestamps") }
    }
    let sources: [OrderingSource: String] = [
      .wallClock: "wall clocks", .lamport: "a Lamport clock", .vector: "version vectors",
      .hlc: "a hybrid logical clock", .truetime: "an interval clock", .logOffset: "log offsets",
      .sequence: "sequence numbers", .timeOrderedID: "time-ordered IDs",
    ]
    let ordered = operations.compactMap { operation in
      operation.value.orderingBy.flatMap { sources[$0.value] }.map {
        Entry(operation.name, "ordered by \($0)")
      }
    }
    let bounded = durableStores.filter { $0.provided.has(.clockBound) }.map {
      Entry($0.name, "needs bounded clock skew")
    }
    return stamped + ordered + bounded
  }

  /// The items that more than one replica can change.
  private var contendedItems: [DataNode] {
    items.filter { item in
      !item.writers.isEmpty && item.record["is_mutable"]?.isTrue == true
        && (Set(item.value.writtenIn.values.map(\.region)).count > 1
          || [.merge, .application].contains(item.value.conflict?.value)
          || item.stores.contains { $0.isSourceOfTruth && $0.provided.has(.multiWriter) })
    }
  }

  var mergeRules: [Entry] {
    contendedItems.map { item in
      if let use = proposal?.blueprints.owning(item.name, in: "data"), item.value.home == nil {
        return (item.name, "as the \(use.instance.blueprint.name) blueprint describes")
      }
      if item.value.escrow?.value == true { return (item.name, "a share for each site") }
      if item.value.home != nil { return (item.name, "one owner for each row") }
      let isLastWriter = item.stores.contains { $0.provided[.conflicts] == "last-writer-wins" }
      let isOrdered = item.stores.allSatisfy {
        $0.provided.flag(.multiWriter) == false && $0.value.per == nil
      }
      let rule =
        switch item.value.conflict?.value {
        case .merge?: "merged as a CRDT"
        case .application?: "merged by the application"
        case .reject?: "a conflicting write is rejected"
        case .lastWriterWins?: "last write wins"
        case nil:
          isLastWriter
            ? "last write wins" : isOrdered ? "one leader orders the writes" : "no rule specified"
        }
      return (item.name, rule)
    }
  }

  var mergeReason: String? {
    let regions = unique(contendedItems.flatMap { $0.value.writtenIn.values.map(\.region) })
    return regions.count > 1
      ? "Writes arise in \(names(regions))" : "Writes to one item can be concurrent"
  }

  // MARK: Failure detection

  var detectors: [Entry] {
    let declared = graph.detections.map { detector -> Entry in
      let method = detector.value.method.map {
        $0.value == .undetected ? "nothing" : $0.value.rawValue
      }
      let parts = [
        method, detector.value.detectionTime.map { "suspects after \(ValueText.time($0))" },
        detector.value.observers.map { Phrasing.count($0.value, "observer") },
      ].compactMap(\.self)
      return (detector.name, parts.isEmpty ? "timing not specified" : parts.joined(separator: ", "))
    }
    var pauses: [String: Double] = [:]
    for index in indices {
      for (loss, outcome) in analysis.numbers.operations[index].losses
      where loss.kind == .node && outcome.state == .pauses {
        if let name = loss.component { pauses[name] = max(pauses[name] ?? 0, outcome.pauseSeconds) }
      }
    }
    return declared
      + durableStores.compactMap { store -> Entry? in
        let detector = newStore(store).map { ", on \($0.detection)" } ?? ""
        guard let pause = pauses[store.name] else {
          return store.failoverTimeout == nil || store.scheme.isAutomatic != true
            ? nil
            : (store.name, "failover after \(ValueText.time(store.failoverTimeout ?? .zero))")
        }
        let isManual = store.value.failover?.value.regionMode?.value == .manual
        return (
          store.name,
          "failover in about \(timeText(rounded(pause)))\(detector)"
            + (isManual ? ", but by an operator across regions" : "")
        )
      }
  }
}
