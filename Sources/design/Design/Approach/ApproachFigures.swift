import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Computes the values for the placeholders in a decision's texts, from the analyzed spec.
struct ApproachFigures {
  let analysis: Analysis
  let proposal: TargetDesign?
  var graph: Graph { analysis.facts.graph }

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
        graph.store(subject.name).map {
          replication(of: $0).merging(needs(of: $0)) { $1 }.merging([
            "substituted": isSubstituted ? "" : nil
          ]) { $1 }
        }
      case .data:
        graph.item(subject.name).map {
          [
            "tombstones": timeText(Convergence.tombstoneLifetime(in: graph)),
            "fields": proposal != nil && $0.value.type?.value == .map ? "" : nil,
            "grows": $0.onlyGrows ? "" : nil, "classed": $0.value.dataClass.map { _ in "" },
            "hybrid": $0.value.timestamps?.value == .hybrid ? "" : nil,
          ].merging(overspend(of: $0)) { $1 }.merging(revocation(of: $0)) { $1 }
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
    // A read that only displays the amount, or that copies it, authorizes nothing.
    let readers = item.readers.filter { reader in
      !reader.writes.contains(identical: item)
        && (!reader.effects.isEmpty || !reader.publishes.isEmpty
          || reader.writes.contains { $0.value.derivedFrom.isEmpty })
    }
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

  /// The values for the texts that `StoreDescription` does not supply: the alternative, and the reasons
  /// and instructions for a store that the design adds.
  private func replication(of store: StoreNode) -> Figures {
    let standbys = store.nodes.voters.count - 1
    let awaited = Access(store).write.quorum.answers - 1
    return [
      "farthest": farthest(in: store.nodes.regions).map { latencyText($0 / 1000) },
      "new": proposal?.isVendorFree == true ? "" : nil,
      "timeout": store.value.failover?.value.timeout.map { timeText($0.value.inSeconds) },
      "pause": outlasted(by: store.failoverTimeout?.inSeconds).map { "a pause of \($0)" }
        ?? Self.usualPause,
      // Any `awaited` standbys can hold a commit, so one of this many has it.
      "compared": standbys > awaited
        ? (awaited < 2 ? "all" : "at least \(standbys - awaited + 1)") : nil,
      "pair": standbys == 1 && awaited == 1 ? "" : nil,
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
      "sharded": operation.writtenStores.count == 1 && operation.writtenStores[0].partitions != nil
        ? "" : nil,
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
    ].merging(Leases.load(on: lock, in: analysis.facts)) { $1 }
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
