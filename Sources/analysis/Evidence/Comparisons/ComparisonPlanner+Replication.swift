import Analysis
import Benchmarks
import Knowledge
import SystemGraph
import SystemModel

extension ComparisonPlanner {
  /// Returns a comparison option that simulates `store` as configured in the builder's spec, with
  /// the clients of the operation `writer`.
  func option(_ builder: RunBuilder, _ store: String, _ writer: String, isSpecified: Bool = false)
    -> ProtocolOption?
  {
    ProtocolOption(builder, RunTarget(.store(store, operation: writer)), isSpecified: isSpecified)
  }

  /// Returns a variant of the option `today` with other replica locations, another protocol or
  /// other parameters.
  func variant(
    of today: ProtocolOption, on places: [Place]? = nil, _ kind: ProtocolKind? = nil,
    _ changes: ParameterChange...
  ) -> ProtocolOption? {
    var builder = builder
    builder.placement = places ?? today.built.places
    return ProtocolOption(builder, RunTarget(today.target.subject, kind, changes: changes))
  }

  /// Returns up to four operations that write to the store, ordered by latency target and then by
  /// rate. Excludes an operation if its latency includes a wait that is not simulated.
  func writers(of name: String) -> [OperationInputs] {
    // Skip a store whose elections involve a witness (a voter without data). The simulation has no
    // witnesses, so it would miscount the votes.
    guard let store = inputs.store(name), !store.replicatesInternally,
      graph.store(name)?.nodes.nodes.contains(where: { $0.votes && !$0.holdsData }) == false
        || !store.isElected
    else { return [] }
    let all = store.users.compactMap(inputs.operation).filter {
      ($0.publication?.store == name || $0.writes && $0.stores.contains(name))
        && $0.unmodeledWait(in: $0.own(store)) == nil
    }
    let timed = all.map {
      (writer: $0, limit: latencyTarget(of: $0.name) ?? .infinity)
    }
    return timed.sorted { $0.limit < $1.limit }.prefix(4).map(\.writer)
  }

  /// An operation's tightest latency target, in milliseconds.
  private func latencyTarget(of operation: String) -> Double? {
    let entries = graph.operation(operation)?.plan.requirements.latency?.value.entries ?? []
    return entries.filter { $0.percent.fraction >= 0.5 }.map(\.duration.value.inMilliseconds).filter
    { $0 > 0 }.min()
  }

  /// Compares a store's commit policy with `alternative`, using the first writing operation for
  /// which the two wait for different replicas.
  private func commits(
    of store: String, assuming: String = "",
    alternative: (ProtocolOption, OperationInputs) -> (
      option: ProtocolOption?, preference: Preference
    )?
  ) -> PlannedComparison? {
    for writer in writers(of: store) {
      guard let today = option(builder, store, writer.name, isSpecified: true),
        case (let other?, let preference)? = alternative(today, writer)
      else { continue }
      let options = if case .kept = preference { [other, today] } else { [today, other] }
      let (before, after) = (CommitShape(options[0].built), CommitShape(options[1].built))
      let titles = [before.title(beside: after), after.title(beside: before)]
      guard titles[0] != titles[1], max(before.acknowledgments, after.acknowledgments) > 1 else {
        continue
      }
      return failover(
        of: store, zip(options, titles).map { $0.titled($1) }, preference,
        assuming: assuming)
    }
    return nil
  }

  // MARK: Changes

  /// Compares a two-region store that must survive a region outage with the recommended fix: five
  /// replicas in three regions.
  func thirdRegion(_ finding: Finding) -> PlannedComparison? {
    guard finding.subject.kind == .store,
      finding.choice?.recommendedOption.favours == "availability",
      finding.choice?.keys.contains("topology.regions") == true,
      graph.store(finding.subject.name)?.isService == false,
      case let change = finding.choice?.recommendedOption.advice.layout,
      change?.layout.shape.has(.remoteCommit) != false,
      let nodes = inputs.store(finding.subject.name)?.nodes, let leader = nodes.first,
      let remote = nodes.first(where: { $0.region != leader.region })
    else { return nil }
    let distance = BuiltRun.text(inputs.roundTrip(from: leader, to: remote).medianMilliseconds)
    return commits(
      of: finding.subject.name, assuming: ", with the third region assumed to be \(distance) away"
    ) { today, _ in
      let shape = CommitShape(today.built)
      guard !shape.kind.isByzantine, shape.kind != .multiLeader else { return nil }
      // If the recommendation lists no replica locations, use the default number of replicas for
      // the store's replication scheme.
      let isRing = shape.kind == .leaderlessQuorum
      let near =
        change?.places.count { $0.region == leader.region }
        ?? (isRing ? max(1, shape.nodes / 2) : 2)
      let all = change?.places.count ?? (isRing ? 3 * near : 5)
      // Simulate the third region's replicas in the second region, assuming that both are equally
      // far from the leader.
      let places = builder.extended([leader], to: near) + builder.extended([remote], to: all - near)
      let option =
        isRing
        ? variant(of: today, on: places, nil, .init(.copies, all), .init(.writeQuorum, all / 2 + 1))
        : shape.hasPrimary
          ? variant(of: today, on: places, .synchronous, .init(.standbys, near))
          : variant(of: today, on: places)
      return (option, .fix)
    }
  }

  /// Compares a store's commit policy with waiting for a standby in another region. The finding
  /// recommends that change but has no patch, so the alternative is built here.
  func remoteStandby(_ finding: Finding) -> PlannedComparison? {
    guard finding.rule.id == "acknowledged-inside-one-region", finding.choice == nil,
      finding.advice.isEmpty,
      analysis.conflict(explaining: finding) == nil
    else { return nil }
    return commits(of: finding.subject.name) { today, _ in
      let places = today.built.places
      let local = places.count { $0.region == places[0].region }
      guard today.built.run.kind == .synchronous, local < places.count else { return nil }
      // Wait for one more standby than the local region has, so that a remote standby must respond.
      return (variant(of: today, nil, .init(.standbys, local)), .fix)
    }
  }

  func changedReplication(of store: String, in fixed: RunBuilder) -> PlannedComparison? {
    commits(of: store) { _, writer in (option(fixed, store, writer.name), .fix) }
  }

  // MARK: Mechanisms that stay

  /// Compares a store with its primary alone.
  func singleNode(_ name: String) -> PlannedComparison? {
    guard keeps(.replication, of: name) else { return nil }
    return commits(of: name) { today, writer in
      guard today.kind.hasPrimary else { return nil }
      return (
        variant(of: today, on: [today.built.places[0]], .asynchronous),
        .kept(for: met([.survive], by: writer.name))
      )
    }
  }

  /// Compares an asynchronous copy in another region with no copy, and with a synchronous one.
  func remoteCopy(of name: String) -> PlannedComparison? {
    guard keeps(.replication, of: name), let writer = writers(of: name).first,
      let today = option(builder, name, writer.name, isSpecified: true), today.kind.hasPrimary,
      !CommitShape(today.built).leavesRegion, case let places = today.built.places,
      case let local = places.filter({ $0.region == places[0].region }), local.count < places.count,
      let alone = variant(of: today, on: local, local.count > 1 ? today.kind : .asynchronous),
      let waiting = variant(of: today, .synchronous, .init(.standbys, local.count))
    else { return nil }
    let options = [
      alone.titled("One region"), today.titled("An asynchronous remote copy"),
      waiting.titled("A synchronous remote copy"),
    ]
    return failover(
      of: name, options, .kept(for: met([.survive], by: writer.name)), remoteCopy: true)
  }

  /// Compares a commit policy that the report leaves unchanged with a safer or cheaper alternative,
  /// such as synchronous versus asynchronous replication.
  func keptReplication(_ store: StoreInputs) -> PlannedComparison? {
    guard keeps(.replication, of: store.name), let node = graph.store(store.name) else {
      return nil
    }
    let isConfigurable =
      node.product?.profiles.contains {
        $0.when != nil && $0.set.contains { [.replication, .writeQuorum].contains($0.fact) }
      } ?? true
    return commits(of: store.name) { today, writer in
      let (shape, leader) = (CommitShape(today.built), today.built.places[0])
      let loss = met([.dataLoss], by: writer.name)
      guard !shape.kind.isByzantine, shape.kind != .multiLeader else { return nil }
      if shape.acknowledgments == 1 {
        guard shape.nodes > 1, isConfigurable, !node.isService, !violates([.dataLoss], writer.name)
        else { return nil }
        let safer =
          shape.hasPrimary
          ? variant(of: today, .synchronous)
          : variant(of: today, nil, .init(.writeQuorum, shape.nodes / 2 + 1))
        return (safer, .sufficient(for: loss))
      }
      let survival = met([.survive], by: writer.name)
      let isLossless =
        loss != nil
        && analysis.operations.first { $0.subject.name == writer.name }?.needs.durability == true
      guard writer.survives == nil || survival != nil else { return nil }
      if shape.leavesRegion {
        guard writer.survives == .region, isLossless || shape.algorithm != nil else { return nil }
        return (
          variant(of: today, on: builder.extended([leader], to: shape.nodes)), .kept(for: survival)
        )
      }
      guard
        recommendations.isGreenfield || shape.algorithm == nil && isConfigurable && !node.isService
      else { return nil }
      let cheaper =
        !shape.kind.isLeaderless
        ? variant(of: today, .asynchronous) : variant(of: today, nil, .init(.writeQuorum, 1))
      return (cheaper, .kept(for: isLossless ? loss : nil))
    }
  }
}
