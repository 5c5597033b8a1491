import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Computes the values for the placeholders in a decision's texts, from the analyzed spec.
struct ApproachFigures {
  private let analysis: Analysis
  private let proposal: TargetDesign?
  private var graph: Graph { analysis.facts.graph }

  /// Describes the process pause that a timeout must outlast, for a spec that declares no pause.
  private static let usualPause = "a restart or a long garbage collection"

  init(_ analysis: Analysis, proposal: TargetDesign?) {
    (self.analysis, self.proposal) = (analysis, proposal)
  }

  /// The placeholder values for one subject.
  ///
  /// - Parameter isSubstituted: Whether the store gives the option's guarantees by another
  ///   protocol.
  func of(_ subject: Subject, isSubstituted: Bool) -> Figures {
    let figures: Figures? =
      switch subject.kind {
      case .store:
        graph.store(subject.name).map { store in
          placement(of: store).merging(isSubstituted ? ["substituted": ""] : replicas(of: store)) {
            $1
          }
        }
      case .data:
        graph.item(subject.name).map {
          [
            "tombstones": timeText(Convergence.tombstoneLifetime(in: graph)),
            "fields": proposal != nil && $0.value.type?.value == .map ? "" : nil,
            "grows": $0.onlyGrows ? "" : nil,
            "hybrid": $0.value.timestamps?.value == .hybrid ? "" : nil,
          ].merging(overspend(of: $0)) { $1 }
        }
      case .operation: graph.operation(subject.name).map(order)
      case .coordination: graph.lock(subject.name).map(lease)
      case .failureDetection: graph.detections.first { $0.name == subject.name }.map(timers)
      default: nil
      }
    return figures ?? [:]
  }

  private var pause: Double? {
    graph.description.topology?.value.pauses?.value.max?.value.inSeconds
  }

  /// The longest process pause in the spec, if it is shorter than `seconds`.
  private func outlasted(by seconds: Double?) -> String? {
    pause.flatMap { $0 < seconds ?? 0 ? timeText($0) : nil }
  }

  /// The figures for the warning that spending authorized by stale reads can exceed an escrow
  /// share, keyed by their `$name` in the text.
  private func overspend(of item: DataNode) -> Figures {
    let readers = item.readers.filter { !$0.writes.contains(identical: item) }
    let rate = unique(item.writers).reduce(0) { $0 + analysis.budgets.rate(of: $1) }
    guard item.isEscrowed, rate > 0, let age = readers.compactMap(\.stalenessBound).max(),
      age < Duration.endless.inSeconds
    else { return [:] }
    return [
      "readers": readers.labels, "age": timeText(age), "rate": rateText(rate),
      "excess": countText(Double(whole(rate * age))),
    ]
  }

  // MARK: Stores

  private func placement(of store: StoreNode) -> Figures {
    let regions = store.nodes.regions
    let trips = regions.flatMap { one in
      regions.map { graph.distances.expected(Place(region: one), Place(region: $0)).milliseconds }
    }
    let pauses = analysis.numbers.operations.prefix(500).flatMap(\.losses).filter { loss, outcome in
      loss.kind == .node && loss.component == store.name && outcome.state == .pauses
    }.map(\.1.pauseSeconds)
    let isManual = store.value.failover?.value.regionMode?.value == .manual && regions.count > 1
    return [
      "regions": codes(regions), "leader": store.nodes.leader.map { code($0.region) },
      "farthest": regions.count > 1 ? trips.max().map { latencyText($0 / 1000) } : nil,
      "failover": pauses.max().map { timeText(rounded($0)) }, "manual": isManual ? "" : nil,
      "separate": store.value.per != nil && store.allRegions.count > 1
        ? codes(store.allRegions) : nil,
      "backups": store.value.backups?.value.every.map { timeText($0.value.inSeconds) },
      "load": excess(of: store),
      "product": proposal?.isVendorFree == false ? " of this product" : "",
    ]
  }

  /// The load of a vendor-free store, if it exceeds the planning capacity of one SQL primary.
  private func excess(of store: StoreNode) -> String? {
    guard proposal?.isVendorFree == true,
      let limits = analysis.knowledge.archetypes.archetype(.sql)?.envelope
    else { return nil }
    let load = StoreProfile(store, in: analysis.facts, knowledge: analysis.knowledge)
      .load
    let deployments = store.value.per == nil ? 1 : Double(store.nodes.regions.count)
    return [LoadMeasure.writes, .freshReads, .size].lazy.compactMap { measure in
      load[measure].flatMap {
        $0 / deployments > limits[measure] ?? .infinity ? measure.text(rounded($0)) : nil
      }
    }.first
  }

  /// The placeholder values that describe one deployment's replicas; empty if the store is sharded
  /// or does not expose its nodes.
  private func replicas(of store: StoreNode) -> Figures {
    let (scheme, all) = (store.scheme, store.nodes.nodes)
    guard let home = store.nodes.leader?.region ?? store.nodes.regions.first,
      store.value.shards?.value ?? 1 == 1, !all.contains(where: { store.spans($0.place) })
    else { return [:] }
    let isLocal = store.value.per != nil || scheme.hasLeader && !store.commitsAcrossRegions
    let group = all.filter {
      (!isLocal || $0.place.region == home) && (!scheme.isConsensus || $0.votes)
    }
    let others = store.nodes.regions.filter { region in
      !group.contains { $0.place.region == region }
    }
    let (regions, zones) = (unique(group.map(\.place.region)), Set(group.compactMap(\.place.zone)))
    let spread =
      regions.count > 1 || zones.count < 2
      ? "in \(codes(regions) ?? "")" : "in \(zones.count) zones of \(code(home))"
    let (count, isByzantine) = (
      min(group.count, store.copies ?? .max), scheme.tolerance == .byzantine
    )
    let faults = (count - 1) / (isByzantine ? 3 : 2)
    let commit = store.commitsAcrossRegions ? LatencyFloor(graph: graph).commit(store) : nil
    let awaited = max(1, (scheme.writeQuorum ?? 2) - 1)
    let isNew = proposal?.isVendorFree == true
    return [
      "spread": spread, "nodes": English.count(group.count, "replica"),
      "standbys": group.count > 1 ? English.count(group.count - 1, "standby") : nil,
      "awaited": awaited == 1 ? "one standby" : "\(awaited) standbys", "voters": "\(count)",
      "quorum": count > 2 ? "\(isByzantine ? count - faults : count / 2 + 1)" : nil,
      "faults": English.count(faults, "failed node"),
      "algorithm": ["raft": "Raft", "paxos": "Multi-Paxos"][scheme.replication ?? ""]
        ?? "consensus",
      "writes": scheme.writeQuorum.map { English.count($0, "replica") },
      "reads": store.count(.readQuorum).map { "\($0)" },
      "remote": store.value.per == nil ? codes(others) : nil,
      "trip": commit.map { latencyText($0.inSeconds) }, "new": isNew ? "" : nil,
      "timeout": store.value.failover?.value.timeout.map { timeText($0.value.inSeconds) },
      "pause": outlasted(by: store.failoverTimeout?.inSeconds).map { "a pause of \($0)" }
        ?? Self.usualPause,
    ]
  }

  // MARK: Operations, locks and detectors

  private func order(of operation: OperationNode) -> Figures {
    let writers = operation.stores.map { store in
      store.nodes.regions.count > 1 ? store.nodes.regions.count : store.nodes.nodes.count
    }.max()
    let model = operation.plan.requirements.statement(of: .consistency)?.value
    return [
      "writers": writers.flatMap { $0 > 1 ? "\($0)" : nil },
      "causal": model?.hasPrefix("causal") == true ? "" : nil,
      "external": codes(operation.effects.filter(\.isExternal).map(\.name)),
    ]
  }

  private func lease(of lock: CoordinationNode) -> Figures {
    let lease = lock.value.lease?.value
    let term = lease?.timeToLive?.value.inSeconds
    return [
      "lease": term.map(timeText),
      "renewal": lease?.renewEvery.map { timeText($0.value.inSeconds) },
      "store": lock.store.map { code($0.name) }, "outlasted": outlasted(by: term),
    ]
  }

  private func timers(of detector: DetectionNode) -> Figures {
    let (value, timeout) = (detector.value, detector.value.detectionTime?.inSeconds)
    return [
      "interval": value.interval.map { timeText($0.value.inSeconds) },
      "timeout": timeout.map(timeText), "phi": value.phi.map { countText($0.value) },
      "outlasted": outlasted(by: timeout),
    ]
  }
}
