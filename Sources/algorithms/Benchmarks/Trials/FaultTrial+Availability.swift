import ReferenceAlgorithms
import Simulation

/// The success rate of requests before, during and after a fault, grouped by send time.
package struct RequestTimeline: Sendable, Hashable {
  /// The fraction of requests that got a response in each interval; `nil` if none were sent.
  package var answered: [Double?]
  package var interval: Nanoseconds
  package var fault: ClosedRange<Nanoseconds>
  /// The period in which requests are acknowledged only to be lost later. `lostShare` is the
  /// fraction of that period's requests that are lost.
  package var lostSpan: ClosedRange<Nanoseconds>?
  package var lostShare = 1.0

  init(_ runs: [ProtocolMetrics]) {
    answered = (0..<Int(ProtocolMetrics.bucketCount)).map { index in
      let buckets = runs.compactMap { $0.timeline.dropFirst(index).first }
      let called = buckets.map(\.called).reduce(0, +)
      return called == 0 ? nil : Double(buckets.map(\.answered).reduce(0, +)) / Double(called)
    }
    (interval, fault) = (runs.first?.bucket ?? 1, runs.first?.faultSpan ?? 0...0)
  }
}

/// Measures availability from the start of a fault until the protocol has recovered.
extension FaultTrial {
  package struct Outage: Sendable {
    /// The time without a response; `nil` if responses do not resume.
    package var gap: Nanoseconds?
    package var timeline: RequestTimeline
  }

  package struct Partition: Sendable {
    package var refused: SampleMean
    /// The number of acknowledged writes overwritten by writes from the partition's other side.
    package var overwritten: SampleMean
    package var timeline: RequestTimeline
  }

  /// Injects a fault once and measures how long clients get no response. `recovery` is the longest
  /// time that recovery can take. `lost` is a separately measured count of lost requests to mark on
  /// the timeline.
  package func outage(
    _ fault: ProtocolFault.FaultAction, lasting: Nanoseconds? = nil, recovery: Nanoseconds,
    lost: SampleMean
  ) -> Outage {
    var run = Self.spreading(480, over: max(3_000_000_000, 2 * recovery), in: run)
    (run.load.keys, run.load.hottestShare) = (.max, 0)
    run.faults = [.init(at: run.load.duration / 5, lasting: lasting, fault)]
    let metrics = run.figures()
    var timeline = RequestTimeline(metrics.map { [$0] } ?? [])
    if lost.value > 0 {
      let start = timeline.fault.lowerBound
      timeline.lostSpan = max(0, start - Nanoseconds(lost.value / rate * 1e9))...start
    }
    let resumes = timeline.answered.suffix(6).contains { $0 ?? 0 > 0 }
    return Outage(
      gap: resumes ? metrics?.unavailable : nil, timeline: timeline)
  }

  /// The time without a response after the leader fails, in milliseconds.
  package func failovers(_ fault: ProtocolFault.FaultAction = .leaderCrash, recovery: Nanoseconds)
    -> SampleMean
  {
    let run = Self.spreading(60, over: recovery, in: run)
    let runs = seeds(max(8, faults / 4), of: run) { run in
      var run = run
      let period = max(run.settings.heartbeat, run.settings.blockInterval)
      run.faults = [.init(at: recovery / 6 + run.phase(within: period), fault)]
      // The outage is timed from the first request after the crash. Raise the request rate at the
      // crash, so that this request comes promptly.
      (run.load.lead, run.load.perSecondBeforeFault) = (
        0, 50 / Double(run.deployment.clients.count)
      )
      return run.figures()
    }.compactMap(\.self)
    return SampleMean(of: runs.map { Double($0.unavailable ?? 0) / 1e6 })
  }

  /// Counts the writes rejected or overwritten in a partition, with equal load from each client
  /// region.
  package func partition(_ sides: [[Fault.Target]], lasting: Nanoseconds) -> Partition {
    var run = withOneClientSitePerRegion
    let (simulated, real) = (80.0, rate * Double(lasting) / 1e9)
    run = Self.spreading(1.5 * simulated, over: lasting / 2 * 3, in: run)
    // Replicate less often to save simulator events. No message can cross the partition anyway.
    run.settings.replicationInterval = max(run.settings.replicationInterval, lasting / 30)
    run.faults = [.init(at: lasting / 4, lasting: lasting, .fault(.partition(sides)))]
    // Scale the key count with the request count, so that each key gets as many writes as in the
    // real system. If conflicts would then be too rare to measure, use fewer keys to get more
    // conflicts, and scale the measured count down by the same factor.
    let keys = max(1, min(1e15, Double(run.load.keys) * simulated / max(real, 1e-9)))
    let used = run.load.hottestShare > 0 ? keys : min(keys, 4 * simulated)
    run.load.keys = Int(used.rounded())
    let runs = seeds(max(8, faults / 4), of: run) { $0.figures() }.compactMap(\.self)
    let refused = SampleMean(of: runs.map { 1 - ($0.overall.during.answeredShare ?? 1) })
    let lost = SampleMean(of: runs.map { $0.count(of: .lostWrites) }).scaled(
      by: used / keys / simulated)
    var timeline = RequestTimeline(runs)
    if lost.value > 0 { (timeline.lostSpan, timeline.lostShare) = (timeline.fault, lost.value) }
    return Partition(
      refused: refused.scaled(by: real), overwritten: lost.scaled(by: real), timeline: timeline)
  }

  /// The share of the reads during a partition that miss an acknowledged write, if every item is
  /// written on both sides.
  package func staleReads(_ sides: [[Fault.Target]]) -> SampleMean {
    var run = Self.spreading(120, over: 10_000_000_000, in: withOneClientSitePerRegion)
    (run.load.reads, run.load.keys, run.load.hottestShare) = (0.5, 2, 0)
    run.load.judged = .reads
    run.faults = [.init(at: 0, .fault(.partition(sides)))]
    let runs = seeds(max(8, faults / 4), of: run) { $0.figures() }.compactMap(\.self)
    return SampleMean(
      of: runs.map { Double($0.count(of: .staleReads)) / Double(max(1, $0.overall.during.called)) })
  }

  private var withOneClientSitePerRegion: ProtocolRun {
    var run = run
    let places = run.deployment.places
    run.deployment.clients = run.deployment.clients.uniqued {
      places[$0].origin ?? places[$0].region
    }
    return run
  }

  private static func spreading(_ requests: Double, over duration: Nanoseconds, in run: ProtocolRun)
    -> ProtocolRun
  {
    var run = run
    run.load.duration = duration
    run.load.perSecond =
      requests / (Double(duration) / 1e9) / Double(max(1, run.deployment.clients.count))
    run.load.settling = run.load.deadline + duration / 10
    return run
  }
}
