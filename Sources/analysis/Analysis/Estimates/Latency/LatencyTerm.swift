import Quantities
import Synchronization

/// A latency distribution and the assumed values that it depends on.
struct LatencyTerm: Sendable {
  let latency: LatencyDistribution
  let keys: AssumedKeySet
  /// A unique ID. The ID 0 is reserved for zero latency.
  let identity: Int

  private static let identities = Atomic(0)

  init(latency: LatencyDistribution, keys: AssumedKeySet = AssumedKeySet()) {
    self.init(latency, keys, Self.identities.wrappingAdd(1, ordering: .relaxed).newValue)
  }

  private init(_ latency: LatencyDistribution, _ keys: AssumedKeySet, _ identity: Int) {
    self.latency = latency
    self.keys = keys
    self.identity = identity
  }

  static let zero = LatencyTerm(.zero, AssumedKeySet(), 0)
}

/// Creates and combines latency terms, caching every result.
///
/// The hit rate is high because the zones of a region are equidistant, stores share the same
/// assumed processing time, and routes have common prefixes.
final class LatencyTermCache: Sendable {
  private struct Leaf: Hashable {
    let model: DelayModel
    let keys: AssumedKeySet
  }

  private enum Combination: Hashable {
    case sum, slowest, mixture
    case waiting(Int)
    case repeated(count: Int, share: Double)
  }

  private struct CombinationKey: Hashable {
    let combination: Combination
    let parts: [Int]
  }

  private let leaves = Mutex<[Leaf: LatencyTerm]>([:])
  private let combined = Mutex<[CombinationKey: LatencyTerm]>([:])

  /// The model's distribution, or zero latency if its parameters are invalid.
  func part(_ model: DelayModel, keys: AssumedKeySet = AssumedKeySet()) -> LatencyTerm {
    let leaf = Leaf(model: model, keys: keys)
    if let known = leaves.withLock({ $0[leaf] }) { return known }
    let part = LatencyTerm(
      latency: (try? LatencyDistribution(model)).map(Self.trimmed)?.coarsened() ?? .zero, keys: keys
    )
    leaves.withLock { $0[leaf] = part }
    return part
  }

  /// Clamps a narrow distribution from below at its 0.0001 quantile. A lognormal starts at zero,
  /// so `coarsened()` would otherwise spread the fastest 4% of requests down to 0 ms.
  private static func trimmed(_ latency: LatencyDistribution) -> LatencyDistribution {
    let least = latency.milliseconds(atQuantile: 1e-4)
    guard latency.minimumMilliseconds == 0, least > latency.meanMilliseconds / 4 else {
      return latency
    }
    return .slowest(of: [latency, LatencyDistribution(constantMilliseconds: least)])
  }

  /// Returns the total latency of steps that run one after another.
  func sum(_ parts: LatencyTerm...) -> LatencyTerm { sum(parts) }

  /// Returns the total latency of steps that run one after another. An empty list has zero latency.
  func sum(_ parts: [LatencyTerm]) -> LatencyTerm {
    parts.reduce(.zero) { left, right in
      if left.identity == 0 { return right }
      if right.identity == 0 { return left }
      return combine(.sum, [left, right]) {
        $0[0].latency.coarselyFollowed(by: $0[1].latency)
      }
    }
  }

  /// Returns the time until all of the concurrent requests have completed.
  func slowest(_ parts: [LatencyTerm]) -> LatencyTerm {
    guard parts.count != 1 else { return parts[0] }
    return combine(.slowest, parts) {
      LatencyDistribution.slowest(of: $0.map(\.latency)).coarsened()
    }
  }

  /// Returns the time for `count` parallel requests, each of which is sent with probability `share`.
  func repeated(_ part: LatencyTerm, count: Int, share: Double) -> LatencyTerm {
    guard share > 0 else { return .zero }
    guard count > 1 || share < 1 else { return part }
    return combine(.repeated(count: count, share: share), [part]) {
      LatencyDistribution.mixture([(share, $0[0].latency), (1 - share, .zero)]).slowest(of: count)
        .coarsened()
    }
  }

  /// Returns the time until `count` of the concurrent requests have completed, or `nil` if there
  /// are fewer than `count` requests. The distribution is not coarsened; `mixture` coarsens it for
  /// use in sums.
  func waiting(for count: Int, of parts: [LatencyTerm]) -> LatencyTerm? {
    guard count > 0 else { return .zero }
    guard count <= parts.count else { return nil }
    return combine(.waiting(count), parts) {
      LatencyDistribution.waiting(for: count, of: $0.map(\.latency)) ?? .zero
    }
  }

  /// Returns the latency of a term that is chosen uniformly at random from `parts`, or `nil` if the
  /// list is empty.
  func mixture(_ parts: [LatencyTerm]) -> LatencyTerm? {
    guard !parts.isEmpty else { return nil }
    return combine(.mixture, parts) {
      LatencyDistribution.mixture($0.map { (1, $0.latency) }).coarsened()
    }
  }

  private func combine(
    _ combination: Combination, _ parts: [LatencyTerm],
    _ latency: ([LatencyTerm]) -> LatencyDistribution
  ) -> LatencyTerm {
    let recipe = CombinationKey(combination: combination, parts: parts.map(\.identity))
    if let known = combined.withLock({ $0[recipe] }) { return known }
    let part = LatencyTerm(
      latency: latency(parts), keys: parts.reduce(into: AssumedKeySet()) { $0.formUnion($1.keys) })
    combined.withLock { $0[recipe] = part }
    return part
  }
}
