import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Computes the values for the placeholders in a decision's texts, from the analyzed spec.
struct ApproachFigures {
  let analysis: Analysis

  var graph: Graph { analysis.facts.graph }

  /// The placeholder values for one subject.
  func of(_ subject: Subject) -> Figures {
    let figures: Figures? =
      switch subject.kind {
      case .store:
        graph.store(subject.name).map(requirements)
      case .data:
        graph.item(subject.name).map {
          [

            "grows": $0.onlyGrows ? "" : nil, "classed": $0.value.dataClass.map { _ in "" },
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
