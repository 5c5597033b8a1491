import Algorithms
import Analysis
import Benchmarks
import SystemGraph
import SystemModel

/// One row of a comparison of protocols, before it runs.
struct ProtocolOption {
  let builder: RunBuilder
  let target: RunTarget
  var built: BuiltRun
  var title = ""
  /// Whether this option simulates the spec unchanged, rather than an alternative.
  var isSpecified = false

  /// Builds the option's run. Returns `nil` if the protocol cannot be simulated for this spec.
  init?(_ builder: RunBuilder, _ target: RunTarget, isSpecified: Bool = false) {
    var target = target
    var builder = builder
    builder.allowsTooFewValidators = true
    // Raise the request count for stores and transactions, because a p99 needs several hundred
    // samples. The count is per region, so lower it if there are many.
    if target.subject.fits(.raft) || target.subject.fits(.saga) {
      let regions = (try? builder.run(target))?.clientRegions.count ?? 1
      target.changes.append(ParameterChange(.calls, regions > 3 ? 400 : 750))
    }
    guard let built = try? builder.run(target) else { return nil }
    (self.builder, self.target, self.built) = (builder, target, built)
    self.isSpecified = isSpecified
  }

  func titled(_ title: String) -> ProtocolOption {
    var option = self
    option.title = title
    return option
  }

  var kind: ProtocolKind { built.run.kind }

  /// How long the leader can be unresponsive before it is replaced, in milliseconds.
  var timeout: Double {
    let settings = built.run.settings
    // The election timeout is a range. A narrow range models a specified time ± 10%, so report its
    // midpoint. For a wide range, report the minimum.
    let (low, high) = (settings.electionTimeout.lowerBound, settings.electionTimeout.upperBound)
    let election = 2 * high < 3 * low ? (low + high) / 2 : low
    return Double(kind.hasPrimary ? settings.failoverTimeout : election) / 1e6
  }

  var timeoutText: String { "a timeout of \(BuiltRun.text(timeout))" }

  /// A sentence to append to `Comparison.setup` if a store's location is assumed; otherwise empty.
  var placementNote: String {
    built.assumesPlace ? " Stores without a location are assumed to be in one zone." : ""
  }

}

extension [ProtocolOption] {
  var parameters: [ParameterInUse] {
    flatMap(\.built.parameters).filter { $0.field != "--set" }.uniqued(on: \.name)
  }

  /// The client regions that the first two options share, sorted by distance from the first node.
  var clientRegions: [String] {
    self[1].built.clientRegionsByDistance.filter(self[0].built.clientRegions.contains)
  }

  /// The rows of a benchmark, whose sentence calls the second one `phrase`.
  func contenders(_ phrase: String) -> [Contender<BuiltRun>] {
    map { Contender($0.built, $0.title, phrase) }
  }
}
