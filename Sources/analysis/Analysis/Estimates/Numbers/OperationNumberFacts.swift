import Expressions
import Quantities
import SystemGraph
import SystemModel
import FactDefinitions

/// Exposes an operation's estimates as facts. The estimates depend on assumed values, so a serious
/// finding must not rely on them alone.
enum OperationNumberFacts {
  struct Context {
    let numbers: OperationNumbers
    /// The largest failure domain that the operation must survive.
    let mustSurvive: SystemModel.Loss?
    /// The single points of failure. They are computed once because seven facts depend on them.
    let singlePoints: [FailureCase]
    let downtimeCause: DowntimeCause?
    var latencyCause: LatencyCause? { numbers.numbers.latencyCause }

    init(numbers: OperationNumbers, mustSurvive: SystemModel.Loss?) {
      self.numbers = numbers
      self.mustSurvive = mustSurvive
      singlePoints = numbers.singlePoints
      downtimeCause = numbers.downtimeCause
    }
  }

  static let computations = all.map { fact in
    Computation(
      place: FactTypes.operation.type.index(of: fact.field.name)!, stratum: fact.stratum,
      compute: fact.compute)
  }

  static let all: [ComputedFact<Context>] = estimates + causes

  private static let estimates: [ComputedFact<Context>] = [
    .init(
      "latency_p50", .duration,
      "The estimated median latency from the slowest client region, excluding queueing delay.",
      from: .requirements
    ) { latency($0.numbers, 0.5) },
    .init(
      "latency_p99", .duration, "Like `latency_p50`, but the 99th percentile.", from: .requirements
    ) { latency($0.numbers, 0.99) },
    .init(
      "latency_p999", .duration, "Like `latency_p50`, but the 99.9th percentile.",
      from: .requirements
    ) { latency($0.numbers, 0.999) },
    .init(
      "availability_estimate", .double, unit: "fraction of time",
      "Its availability, estimated from its nodes, zones, regions, external services and failovers.",
      from: .requirements
    ) { $0.numbers.availability.map { .double($0.availability) } ?? .unstated },
    .init(
      "survives", .list(.string),
      "The kinds of failure that it survives in any location without losing acknowledged writes: node, zone, region, link, shared-fate, power.",
      from: .requirements
    ) { .texts($0.numbers.survives.map(\.rawValue)) },
    .init(
      "single_points", .list(.string),
      "Its single points of failure. Each makes it unavailable until the failed part recovers or an operator intervenes.",
      from: .requirements
    ) { .texts($0.singlePoints.map(\.name)) },
    .init(
      "stopped_by", .list(.string),
      "The single points of failure that its requirements say it must survive. Each makes it unavailable until the failed part recovers or an operator intervenes.",
      from: .requirements
    ) { .texts(stoppingFailures($0).map(\.name)) },
    .init(
      "stopping_components", .list(.string),
      "The store or service that each node in `stopped_by` belongs to.", from: .requirements
    ) { .texts(stoppingFailures($0).filter { $0.kind == .node }.compactMap(\.component)) },
    .init(
      "stopping_domains", .list(.string), "The zones and regions in `stopped_by`.",
      from: .requirements
    ) { .texts(stoppingFailures($0).filter { $0.kind != .node }.map(\.name)) },
    .init(
      "single_point_nodes", .list(.string),
      "The entries of `single_points` that are a node or an instance, or the only zone of a store.",
      from: .requirements
    ) { .texts($0.singlePoints.filter { $0.component != nil }.map(\.name)) },
    .init(
      "single_point_leaders", .list(.string),
      "The stores whose leader is a single point of failure for it.", from: .requirements
    ) { .texts($0.singlePoints.filter(\.isLeader).compactMap(\.component)) },
    .init(
      "refused_when_cut", .list(.string),
      "The inter-region links whose failure makes it unavailable to some clients.",
      from: .requirements
    ) { located in
      let losses = located.singlePoints
      return .texts(losses.filter { $0.kind == .link }.map(\.name))
    },
    .init(
      "refused_when_isolated", .list(.string),
      "The regions whose isolation from all others makes it unavailable to some clients.",
      from: .requirements
    ) { .texts($0.numbers.stoppingIsolations) },
    .init(
      "required_pause", .duration,
      "The longest automatic failover after a failure that it must survive.",
      from: .requirements
    ) { .duration(.seconds($0.numbers.requiredPause(surviving: $0.mustSurvive))) },
    .init(
      "smallest_cut", .int,
      "The smallest number of nodes, zones, regions or shared-fate groups whose combined failure makes it unavailable.",
      from: .requirements
    ) {
      let cut = $0.numbers.availability?.smallestCut.count ?? 0
      return cut > 0 ? .count(cut) : .unstated
    },
    .init(
      "fresh_at_once", .double, unit: "probability",
      "The probability that a read sees a write immediately after the write is acknowledged.",
      from: .requirements
    ) { $0.numbers.staleness.map { .double($0.freshAtOnce) } ?? .unstated },
    .init(
      "fresh_after", .duration,
      "The time from a write's acknowledgment until 99.9% of reads see the write.",
      from: .requirements
    ) { located in
      guard let time = located.numbers.staleness?.freshAfterMilliseconds else {
        return .unstated
      }
      return .time(time.isFinite ? duration(time) : .endless)
    },
  ]

  /// The facts that name the largest contributors to the operation's latency and downtime.
  private static let causes: [ComputedFact<Context>] = [
    .init(
      "latency_cause_kind", .string,
      "The largest contributor to `latency_p99`: store, call, network or processing. Empty if there is no estimate.",
      from: .requirements
    ) { .string($0.latencyCause?.kind.rawValue ?? "") },
    .init(
      "latency_cause", .string,
      "The store or called service that contributes most to `latency_p99`. Empty for other kinds of cause.",
      from: .requirements
    ) { context in
      guard let index = context.latencyCause?.component else { return .string("") }
      return .string(context.numbers.names[index])
    },
    .init(
      "latency_cause_assumed", .bool,
      "The spec omits the latency of the largest contributor to `latency_p99`.", from: .requirements
    ) { .bool($0.latencyCause?.isAssumed ?? false) },
    .init(
      "downtime_cause_kind", .string,
      "The largest contributor to its estimated downtime: service, node, zone, region, shared-fate, link, failover, or a combination of failures. Empty if there is no estimate.",
      from: .requirements
    ) { .string($0.downtimeCause?.kind.rawValue ?? "") },
    .init(
      "downtime_cause", .string,
      "The name of the largest contributor to its estimated downtime.", from: .requirements
    ) { .string($0.downtimeCause?.name ?? "") },
    .init(
      "downtime_cause_components", .list(.string),
      "The stores and services that a failure of `downtime_cause` makes unavailable.",
      from: .requirements
    ) { .texts($0.downtimeCause?.components ?? []) },
    .init(
      "downtime_cause_assumed", .double, unit: "fraction of time",
      "The availability that is assumed for `downtime_cause`. Unknown if the spec sets it.",
      from: .requirements
    ) { context in
      guard let share = context.downtimeCause?.assumedAvailability else { return .unstated }
      return .double(share)
    },
    .init(
      "single_point_components", .list(.string),
      "The stores and services that the entries of `single_point_nodes` belong to.",
      from: .requirements
    ) { context in
      let components: [String] = context.singlePoints.compactMap(\.component)
      return .texts(unique(components))
    },
  ]

  private static func stoppingFailures(_ context: Context) -> [FailureCase] {
    let kinds = context.mustSurvive?.failureKinds ?? []
    return context.singlePoints.filter { kinds.contains($0.kind) }
  }

  private static func latency(_ numbers: OperationNumbers, _ quantile: Double) -> Value {
    .time(numbers.latency.map { duration($0.milliseconds(atQuantile: quantile)) })
  }

  /// Converts milliseconds to a duration, rounded to a microsecond. The models are less precise
  /// than that.
  private static func duration(_ milliseconds: Double) -> Duration {
    .microseconds(Int64((min(milliseconds, 1e12) * 1000).rounded()))
  }
}
