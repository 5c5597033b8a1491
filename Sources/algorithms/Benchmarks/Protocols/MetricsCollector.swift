import ReferenceAlgorithms
import Simulation

/// Computes the metrics of a run from the outcome of each operation.
struct MetricsCollector {
  let run: ProtocolRun
  private let faults: FaultSchedule
  /// The period from the start of the first fault to the end of the last, in virtual time, or `nil`
  /// if there are no faults.
  private let span: ClosedRange<VirtualTime>?

  init(run: ProtocolRun, faults: FaultSchedule) {
    self.run = run
    self.faults = faults
    let end = run.load.warmUp + run.load.duration
    let begin = faults.entries.map(\.at).min()
    span = begin.map { begin in
      begin...max(begin, min(end, faults.end ?? end))
    }
  }

  func figures(_ outcomes: [ClientOutcome]) -> ProtocolMetrics {
    var figures = ProtocolMetrics(
      bucket: max(50_000_000, run.load.duration / ProtocolMetrics.bucketCount))
    figures.faultSpan = span.map {
      $0.lowerBound - run.load.warmUp...$0.upperBound - run.load.warmUp
    }
    let outcomes = outcomes.filter { isMeasured($0) && !isFromFailedSite($0) }
    // Client sites with the same name are reported as a single site.
    for place in run.deployment.clients {
      let name = run.deployment.places[place].name
      guard !figures.regions.contains(where: { $0.name == name }) else { continue }
      var region = ProtocolMetrics.SiteMetrics(name: name)
      for outcome in outcomes where run.deployment.places[outcome.place].name == name {
        add(outcome, to: &region)
      }
      figures.regions.append(region)
    }
    for outcome in outcomes { add(outcome, to: &figures) }
    if let span {
      figures.unavailable = longestGap(
        outcomes, in: span.lowerBound...run.load.warmUp + run.load.duration)
    }
    return figures
  }

  private func add(_ outcome: ClientOutcome, to region: inout ProtocolMetrics.SiteMetrics) {
    var one = ProtocolMetrics.OperationCounts()
    one.called = 1
    if let answered = outcome.answered {
      one.answered = 1
      one.latency.add(answered - outcome.called)
      region.latency.add(answered - outcome.called)
    }
    guard let span, outcome.called >= span.lowerBound else { return region.before.merge(one) }
    if outcome.called < lastMeasured {
      // A response that arrives only after the fault has ended counts as a failure during the
      // fault.
      if let answered = outcome.answered, answered > span.upperBound {
        one = ProtocolMetrics.OperationCounts()
        one.called = 1
      }
      region.during.merge(one)
    } else if outcome.called >= span.upperBound {
      region.after.merge(one)
    }
  }

  /// Whether the operation came from a failed site while other sites in its region were up. A load
  /// balancer would route no clients to the failed site.
  private func isFromFailedSite(_ outcome: ClientOutcome) -> Bool {
    let place = run.deployment.places[outcome.place]
    for entry in faults.entries {
      guard case .loss(let targets) = entry.fault, outcome.called >= entry.at,
        entry.lasting.map({ outcome.called < entry.at + $0 }) ?? true,
        targets.contains(where: { $0.covers(place) })
      else { continue }
      let others = run.deployment.clients.map { run.deployment.places[$0] }.filter {
        ($0.origin ?? $0.region) == (place.origin ?? place.region)
      }
      return others.contains { other in !targets.contains { $0.covers(other) } }
    }
    return false
  }

  private func isMeasured(_ outcome: ClientOutcome) -> Bool {
    switch run.load.judged {
    case .all: true
    case .reads: outcome.isRead
    case .writes: !outcome.isRead
    }
  }

  /// The latest invocation time at which an operation counts toward the metrics during a fault. For
  /// a long fault that ends within the run, this is one client deadline before the fault ends, so
  /// that every counted operation has its full deadline in which to complete.
  private var lastMeasured: VirtualTime {
    guard let span else { return 0 }
    let isLong = span.upperBound - span.lowerBound > 2 * run.load.deadline
    let isEnding = span.upperBound < run.load.warmUp + run.load.duration
    return span.upperBound - (isLong && isEnding ? run.load.deadline : 0)
  }

  private func add(_ outcome: ClientOutcome, to figures: inout ProtocolMetrics) {
    let bucket = Int((outcome.called - run.load.warmUp) / figures.bucket)
    guard bucket >= 0, bucket < 1_000 else { return }
    while figures.timeline.count <= bucket { figures.timeline.append(.init()) }
    figures.timeline[bucket].called += 1
    guard let answered = outcome.answered else { return }
    figures.timeline[bucket].answered += 1
    figures.timeline[bucket].nanoseconds += answered - outcome.called
  }

  /// The longest time in which a client was waiting and no client got a response. A gap starts at
  /// the first invocation after a response and ends at the next response.
  private func longestGap(
    _ outcomes: [ClientOutcome], in range: ClosedRange<VirtualTime>
  ) -> Nanoseconds {
    let calls = outcomes.map(\.called).sorted()
    var next = 0
    var last = range.lowerBound
    var longest: Nanoseconds = 0
    for answer in outcomes.compactMap(\.answered).sorted() + [.max] where answer > last {
      let end = min(answer, range.upperBound)
      while next < calls.count, calls[next] < last { next += 1 }
      if next < calls.count { longest = max(longest, end - calls[next]) }
      last = answer
      if answer >= range.upperBound { break }
    }
    return longest
  }
}
