import Analysis
import Benchmarks
import Knowledge
import SystemGraph
import SystemModel

extension ComparisonPlanner {
  /// The option that runs an operation's steps, or `nil` if no protocol matches what the spec declares.
  private func steps(
    _ builder: RunBuilder, _ name: String, _ kind: ProtocolKind? = nil, isSpecified: Bool = false
  ) -> ProtocolOption? {
    guard let operation = builder.inputs.operation(name),
      ![.localTransaction, .databaseTransaction, .tryConfirmCancel].contains(
        operation.coordination),
      graph.description.blueprints.owner(of: name, in: "operations") == nil,
      !recommendations.outlined.contains(name)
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
    return ProtocolOption(
      builder, RunTarget(.steps(operation: name), kind ?? own), isSpecified: isSpecified
    )?.titled(titles[kind ?? own] ?? "")
  }

  private func coordination(
    of name: String, rival: ProtocolOption?, chosen: ProtocolOption?, cause: String
  ) -> PlannedComparison? {
    guard let rival, let chosen, rival.title != chosen.title, let operation = inputs.operation(name)
    else { return nil }
    let isPartial = operation.hasDuration || !RunBuilder.externalParticipants(operation).isEmpty
    let pattern =
      chosen.built.run.kind == .twoPhaseCommit
      ? "two-phase commit" : rival.built.run.kind == .stepAfterStep ? "durable progress" : "a saga"
    return latencies(
      .transaction, name, of: name, rival: rival, chosen: chosen,
      LatencyWording(
        title: "What \(pattern) costs",
        setup: "The commits and messages of \(marked(name)), simulated"
          + (isPartial ? " without the time of its work and external calls" : ""),
        heading: "Coordination", cause: cause, unit: "request"))
  }

  func changedTransaction(of name: String, in fixed: RunBuilder) -> PlannedComparison? {
    // Without a declaration, the spec does not say what today's option is.
    let operation = inputs.operation(name)
    let isStated = operation?.progress != nil || operation?.coordination != nil
    return coordination(
      of: name, rival: steps(builder, name, isSpecified: isStated), chosen: steps(fixed, name),
      cause: "The fix")
  }

  /// Compares the protocol that gives an operation its required atomicity with the next best one.
  func keptTransaction(_ operation: OperationInputs) -> PlannedComparison? {
    let name = operation.name
    guard isMet(.atomicity, by: name), keeps(.transaction, of: name),
      let today = steps(builder, name, isSpecified: true), today.built.run.kind != .stepAfterStep
    else { return nil }
    let decision = analysis.decisions.first {
      $0.topic.id == ComparisonTopic.transaction.rawValue && $0.subject.name == name
    }
    let canPrepare =
      operation.participants.allSatisfy { inputs.store($0.name)?.cannotPrepare == false }
      && decision?.verdicts.contains {
        decision?.topic.options[$0.option].id == "two-phase-commit" && $0.excluded.isEmpty
      } == true
    let isCommit = today.built.run.kind == .twoPhaseCommit
    let rival: ProtocolKind = isCommit ? .saga : canPrepare ? .twoPhaseCommit : .stepAfterStep
    return coordination(
      of: name, rival: steps(builder, name, rival), chosen: today,
      cause: isCommit ? "An atomic commit" : "The saga")
  }
}
