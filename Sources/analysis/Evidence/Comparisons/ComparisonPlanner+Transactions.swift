import Analysis
import Benchmarks
import Knowledge
import SystemGraph
import SystemModel

extension ComparisonPlanner {
  /// Returns a comparison option that simulates an operation's steps, or `nil` if no simulated
  /// protocol matches how the spec coordinates them.
  private func steps(
    _ builder: RunBuilder, _ name: String, _ kind: ProtocolKind? = nil, isSpecified: Bool = false
  ) -> ProtocolOption? {
    guard let operation = builder.inputs.operation(name),
      ![.localTransaction, .databaseTransaction, .tryConfirmCancel].contains(
        operation.coordination),
      graph.description.blueprints.owner(of: name, in: "operations") == nil,
      kind != nil || !recommendations.isOutlined(name)
    else { return nil }
    let declared: [StepCoordination?: ProtocolKind] = [
      .twoPhaseCommit: .twoPhaseCommit, .sagaChoreography: .choreography,
    ]
    let own = RunBuilder.protocolKind(of: operation)
    guard declared[operation.coordination] ?? own == own else { return nil }
    var builder = builder
    builder.omitsExternalTime = true
    let titles: [ProtocolKind: String] = [
      .twoPhaseCommit: "Two-phase commit", .saga: "Saga with durable progress",
      .choreography: "Choreographed saga", .stepAfterStep: "Steps without durable progress",
    ]
    let option = ProtocolOption(
      builder, RunTarget(.steps(operation: name), kind ?? own), isSpecified: isSpecified)
    let isForgetful = option?.built.run.settings.persistsDecision == false
    return option?.titled(
      isForgetful ? "Two-phase commit without a coordinator log" : titles[kind ?? own] ?? "")
  }

  /// The assumed time until a crashed process, or its replacement, runs again.
  static let downtime = nanoseconds(5_000)

  private func coordination(
    of name: String, _ first: ProtocolOption?, _ second: ProtocolOption?, _ preference: Preference
  ) -> PlannedComparison? {
    guard let first, let second, first.title != second.title,
      let operation = inputs.operation(name),
      let region = [first, second].clientRegions.first
    else { return nil }
    // If the fix adds a log to the coordinator, also compare a saga.
    let isLogAdded =
      first.isSpecified && first.kind == .twoPhaseCommit && second.kind == .twoPhaseCommit
    let options = [first, second, isLogAdded ? steps(builder, name, .saga) : nil].compactMap(\.self)
    return PlannedComparison(
      subject: name, preference: preference, estimatedEvents: events(of: options)
    ) {
      let trials = options.map { option in
        // Include the latency of external services here, because a crash can also occur during
        // those calls.
        var builder = option.builder
        builder.omitsExternalTime = false
        var built = (try? builder.run(option.target)) ?? option.built
        if !built.hasStatedKeys { built.run.load.keys = 1 }
        return faultTrial(built)
      }
      let works = zip(options, trials).map { option, trial in
        let work = trial.interruptedWork(downtime: Self.downtime)
        // The moment between two steps can be too short to hit beside a slow call, so omit the call.
        return option.kind == .stepAfterStep && work.abandoned.value == 0
          ? faultTrial(option.built).interruptedWork(downtime: Self.downtime) : work
      }
      let locks = options.map { $0.kind == .twoPhaseCommit }
      let abandoned = works.map {
        Comparison.MeasuredValue(id: "abandoned_per_fault", $0.abandoned)
      }
      var columns = [Column("Left unfinished and unnoticed", abandoned)]
      var tradeOff = TradeOff(
        option: locks[1]
          ? locks[0] ? "a durable coordinator" : "two-phase commit"
          : first.kind == .stepAfterStep ? "recording each step" : "a saga")
      tradeOff.weigh(harm: abandoned, "abandoned requests", per: "crashes")
      var remark = ""
      if locks.contains(true) {
        let isRange = !first.built.hasStatedKeys
        let blocked = options.indices.map { index -> Comparison.MeasuredValue in
          guard !locks[index] || works[index].abandoned.value == 0 else {
            return .init(
              id: "blocked_per_fault", value: .infinity, unit: "count", amount: "unbounded")
          }
          let count = locks[index] ? trials[index].blockedRequests(by: works[index]) : SampleMean(0)
          return .init(id: "blocked_per_fault", count, isUpperBound: isRange)
        }
        let exposed = zip(works, locks).map {
          Comparison.MeasuredValue(id: "exposed_per_fault", $1 ? SampleMean(0) : $0.stuck)
        }
        columns += [Column("Others blocked", blocked), Column("Seen half done", exposed)]
        if blocked.contains(where: \.value.isInfinite) {
          remark =
            " Without a log, the rows stay locked until an operator commits or aborts each transaction."
        } else {
          tradeOff.weigh(harm: blocked, "blocked requests")
          tradeOff.weigh(
            harm: exposed,
            "requests that others see half done")
          if isRange {
            remark =
              " Only requests for the same row are blocked. For a better estimate, add \(marked("hottest_key")) to the spec."
          }
        }
      }
      columns.append(latency(of: options, from: region, name, unit: "request", &tradeOff))
      let isPartial = operation.hasDuration || !RunBuilder.externalParticipants(operation).isEmpty
      var rows = rows(
        options, preference, columns, timelines: zip(trials, works).map(Self.timeline),
        faults: [.outageAndRestart])
      for (index, work) in works.enumerated() {
        rows[index].details += [
          .init(id: "stuck_per_fault", work.stuck),
          .init(
            id: "stuck_for", nanoseconds: work.abandoned.value > 0 ? nil : work.duration,
            otherwise: "until repaired by hand"),
        ]
      }
      return Comparison(
        topic: .transaction, subject: name, title: "The process that runs \(marked(name)) crashes",
        setup:
          "Simulated \(operation.stated.every == nil ? "" : "during a run, ")at \(first.rate(of: "requests")), for one crash"
          + (isPartial ? ". Latencies cover only the coordination." : ".")
          + first.placementNote,
        heading: locks.contains(true) ? "Atomic commit" : "Coordination",
        columns: columns.map(\.title), rows: rows,
        conclusion: tradeOff.conclusion(preference) + remark, parameters: options.parameters)
    }
  }

  static func timeline(_ trial: FaultTrial, _ work: FaultTrial.InterruptedWork) -> RequestTimeline {
    trial.outage(.leaderCrash, lasting: downtime, recovery: downtime, lost: work.abandoned).timeline
  }

  func changedTransaction(of name: String, in fixed: RunBuilder) -> PlannedComparison? {
    // Label the option without the fix as the spec's current protocol only if the spec declares
    // `progress` or `coordinated_by`.
    let operation = inputs.operation(name)
    let isStated = operation?.progress != nil || operation?.coordination != nil
    return coordination(
      of: name, steps(builder, name, isSpecified: isStated), steps(fixed, name), .fix)
  }

  /// Compares an operation's chosen transaction pattern with a baseline, such as two-phase commit
  /// with and without a coordinator log.
  func pattern(_ option: String, of operation: OperationInputs) -> PlannedComparison? {
    let name = operation.name
    let preference = Preference.kept(for: met([.atomicity], by: name))
    let isOutlined = recommendations.isOutlined(name)
    guard option == "two-phase-commit" else {
      guard isOutlined else { return keptTransaction(operation) }
      let titles =
        option == "saga-orchestration" ? nil : ["A call without a record", "A recorded intent"]
      // The simulation commits each record locally, so it would understate a commit across regions.
      guard
        titles == nil
          || analysis.facts.graph.operation(name)?.writtenStores.contains(
            where: \.waitsForAnotherRegion) != true
      else { return nil }
      let options = [ProtocolKind.stepAfterStep, .saga].enumerated().map { index, kind in
        steps(builder, name, kind).map { $0.titled(titles?[index] ?? $0.title) }
      }
      return coordination(of: name, options[0], options[1], preference)
    }
    guard isOutlined || keeps(.transaction, of: name),
      let durable = steps(builder, name, .twoPhaseCommit, isSpecified: !isOutlined),
      durable.built.run.settings.persistsDecision
    else { return nil }
    var forgetful = durable.builder
    forgetful.forgetsDecisions = true
    return coordination(
      of: name, steps(forgetful, name, .twoPhaseCommit), durable, preference)
  }

  /// Compares the protocol that gives an operation its required atomicity with the next best one.
  func keptTransaction(_ operation: OperationInputs) -> PlannedComparison? {
    let name = operation.name
    let result = results([.atomicity], of: name).first
    guard result?.conclusion.status != .notMet, keeps(.transaction, of: name),
      let today = steps(builder, name, isSpecified: true), today.built.run.kind != .stepAfterStep
    else { return nil }
    let decision = analysis.approachChoices.first {
      $0.topic.id == ComparisonTopic.transaction.rawValue && $0.subject.name == name
    }
    let canPrepare =
      operation.participants.allSatisfy { inputs.store($0.name)?.cannotPrepare == false }
      && decision?.topic.options.contains {
        $0.id == "two-phase-commit" && decision?.allows($0) == true
      } == true

    return today.kind == .twoPhaseCommit
      ? coordination(of: name, today, steps(builder, name, .saga), .sufficient(for: result))
      : coordination(
        of: name, steps(builder, name, canPrepare ? .twoPhaseCommit : .stepAfterStep), today,
        .kept(for: result))
  }
}
