import Quantities
import ReferenceAlgorithms
import Simulation

/// Measures a group's failure detection time and false suspicions when one member crashes and some
/// links are congested, as in ``SuspicionTrial``.
package struct MembershipTrial: Sendable {
  /// The time until most members suspect the crashed one, in milliseconds.
  package let detection: SampleMean
  /// The fraction of (observer, peer) pairs in which the observer suspected a healthy peer.
  package let falseSuspicions: SampleMean

  /// Runs the trial until `limit` after the crash. `delay` is the mean of the exponentially
  /// distributed delay on a congested link.
  package init(_ run: ProtocolRun, delay: Nanoseconds, within limit: Nanoseconds) {
    var run = run
    run.deployment = Self.congested(run.deployment, delay: delay)
    run.load.duration = limit + run.settings.interval
    run.faults = [.init(at: 0, .leaderCrash)]
    let runs = (0..<8).compactMap { number in
      var run = run
      run.seed = run.seed &* 1_000 &+ UInt64(number)
      return run.figures()
    }
    let times = runs.map { $0.detectionTimes.sorted() }.filter { !$0.isEmpty }
    let members = Double(run.deployment.nodes.count)
    detection = SampleMean(of: times.map { Double($0[$0.count / 2]) / 1e6 })
    falseSuspicions = SampleMean(of: runs.map { $0.count(of: .falseSuspicions) })
      .scaled(by: 1 / (members * (members - 1)))
  }

  /// Gives each member its own site, so that single links can be congested.
  private static func congested(_ site: ProtocolDeployment, delay: Nanoseconds)
    -> ProtocolDeployment
  {
    var paths = site.nodes.map { from in site.nodes.map { site.path(from, $0) } }
    // Order the links so that the first ones, which get congested, are spread evenly over the
    // members.
    let links = paths.indices.dropFirst().flatMap { distance in
      paths.indices.map { ($0, ($0 + distance) % paths.count) }
    }
    for (from, to) in links.prefix(
      Int((SuspicionTrial.congestedShare * Double(links.count)).rounded()))
    {
      paths[from][to].loss = SuspicionTrial.loss
      paths[from][to].jitter = .exponential(meanMilliseconds: Double(delay) / 1e6)
    }
    return ProtocolDeployment(
      places: site.nodes.map { site.places[$0] }, paths: paths, nodes: Array(paths.indices),
      clients: [])
  }
}
