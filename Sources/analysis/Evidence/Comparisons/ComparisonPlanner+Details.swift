import Benchmarks

/// Extra measurements that appear in the JSON report but not in a comparison's table.
extension ComparisonPlanner {
  /// Returns the faults that apply to at least one run. For example, a region outage applies only
  /// if the nodes span several regions.
  static func faults(on runs: [BuiltRun]) -> [FaultKind] {
    let spansZones = runs.contains { Set($0.sites.map(\.zone)).count > 1 }
    let spansRegions = runs.contains { Set($0.sites.map(\.region)).count > 1 }
    return [.leaderLoss] + (spansZones ? [.zoneLoss] : [])
      + (spansRegions ? [.regionLoss, .partition] : [])
  }

  private static func metrics(under fault: FaultKind) -> [Metric] {
    switch fault {
    case .outageAndRestart: [.harm(.halfDone)]
    case .leaderCrash: [.noticedByMajority]
    case .leaderPause: [.harm(.falseSuspicions)]
    case .partition: [.answered(from: Metric.everywhere), .harm(.lostWrites)]
    default: [.unavailable, .harm(.lostWrites)]
    }
  }

  /// Measures an option under each fault, and adds the latency and traffic metrics that `row`
  /// lacks.
  func details(of option: ProtocolOption, under faults: [FaultKind], beside row: Comparison.Row)
    -> [Comparison.MeasuredValue]
  {
    guard measuresDetails, !faults.isEmpty else { return [] }

    let latencies = option.built.clientRegions.flatMap { region in
      [50, 99].map { Metric.latency(from: region, percent: $0) }
    }
    let steady = Trial(option.target, seed: seed, seeds: depth.seeds)
    let trials = faults.compactMap { trial(of: option, under: $0) }
    let results = TrialRunner(option.builder).run([steady] + trials, costs: [option.target])
    let costs = (latencies + [.messages, .bytes]).filter {
      !row.allFigures.map(\.id).contains($0.id)
    }
    return costs.compactMap { Comparison.MeasuredValue($0, steady, results) }
      + trials.flatMap { trial in
        Self.metrics(under: trial.faults[0]).map { metric in
          let measured = MetricValue(metric, trial, results)
          return Comparison.MeasuredValue(
            id: metric.id, value: measured.value ?? .infinity, unit: metric.unit,
            amount: measured.text, trial: trial, total: measured.of)
        }
      }
  }

  /// Returns a trial of the option under a fault, or `nil` if it would take too long to simulate.
  private func trial(of option: ProtocolOption, under fault: FaultKind) -> Trial? {
    var target = option.target
    // Restore the default request count. `ProtocolOption` raises it only to measure tail latency.
    target.changes.removeAll { $0.parameter == .calls }
    let deployment = option.built.run.deployment
    let (first, clients) = (option.built.sites[0], deployment.clients.map { deployment.places[$0] })
    let losesClients = clients.allSatisfy {
      fault == .regionLoss && $0.region == first.region
        || fault == .zoneLoss && $0.zone == first.zone
    }
    // If the outage also takes down every client, use clients that are co-located with the nodes.
    if losesClients, case .store(let store, _) = target.subject {
      target.subject = .store(store, operation: nil)
    }
    guard let built = try? option.builder.run(target),
      built.injecting([fault], seed: seed).estimatedEvents * depth.seeds <= ceiling
    else { return nil }
    return Trial(target, [fault], seed: seed, seeds: depth.seeds)
  }
}
