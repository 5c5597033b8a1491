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
      analysis.outlines["operations.\(name)"].isEmpty
    else { return nil }
    let declared: [StepCoordination?: ProtocolKind] = [
      .twoPhaseCommit: .twoPhaseCommit, .sagaChoreography: .choreography,
    ]
    let own = RunBuilder.protocolKind(of: operation)
    guard declared[operation.coordination] ?? own == own else { return nil }
    var builder = builder
    builder.omitsExternalTime = true
    return ProtocolOption(
      builder, RunTarget(.steps(operation: name), kind ?? own), isSpecified: isSpecified
    )
    .map { $0.titled(Contender(coordinating: $0.built).title) }
  }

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
    let isPartial = operation.hasDuration || !RunBuilder.externalParticipants(operation).isEmpty
    return planned(name, options, preference, faults: [.outageAndRestart]) {
      // A crash can also occur during an external call, so those runs include its time.
      let whole = options.map { option in
        var builder = option.builder
        builder.omitsExternalTime = false
        return (try? builder.run(option.target)) ?? option.built
      }
      return $0.coordinatorCrash(
        options.map { Contender(coordinating: $0.built) }, whole: whole, clients: region,
        remark:
          "Each request has \(operation.commands.count) steps\(isPartial ? ", and latencies cover only their coordination" : "").\(first.placementNote)"
      )
    }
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
    guard option == "two-phase-commit" else { return keptTransaction(operation) }
    guard keeps(.transaction, of: name),
      let durable = steps(builder, name, .twoPhaseCommit, isSpecified: true),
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
