import Algorithms
import Analysis
import Knowledge
import SystemModel
import Markup
import Reporting
import SystemGraph

/// Failure modes that do not involve losing a node: unresponsive dependencies, stale lock holders,
/// redelivered messages and bad changes.
struct BehavioralFailureModes {
  let builder: ReviewBuilder

  private var analysis: Analysis { builder.analysis }
  private var description: SystemDescription { analysis.description }

  var modes: [FailureMode] { callees + holders + redeliveries + changes }

  /// Returns the proposed mitigation. If none is proposed, returns the mitigation that is already
  /// in place.
  private func mitigated(
    _ failure: ComputedFailure.Kind, of names: Set<String>, isHarmless: Bool
  ) -> String {
    let mitigation = Mitigation(builder: builder)
    let known = analysis.knowledge.computedFailure([failure])
    return mitigation.text(about: names, milestones: known.milestones, topics: known.topics)
      ?? mitigation.inUse(about: names, topics: known.topics)
      ?? (isHarmless ? "none proposed: the impact is minor" : "**none**")
  }

  private func often(_ failure: ComputedFailure.Kind) -> FailureRate {
    FailureRate(analysis.knowledge.computedFailure([failure]).often)
  }

  // MARK: External services

  private var callees: [FailureMode] {
    analysis.facts.graph.services.filter { $0.isExternal && !$0.callers.isEmpty }.map(callee)
  }

  private func callee(_ service: ServiceNode) -> FailureMode {
    let callers = service.callers
    // The rating assumes that the calls time out. Their detection is rated separately.
    let (down, hung) = (
      analysis.faultMatrix.effects(of: ComponentFault(service, .down)),
      analysis.faultMatrix.effects(of: ComponentFault(service, .hangs))
    )
    let bounded = hung.filter { $0.effect.state != .waits }
    var states = Dictionary(down.map { ($0.operation.name, $0.effect.state) }) { first, _ in first }
    for (operation, effect) in bounded {
      states[operation.name] = max(states[operation.name] ?? effect.state, effect.state)
    }
    func names(_ isIncluded: (FaultEffect.State) -> Bool) -> [String] {
      hung.map(\.operation.name).filter { states[$0].map(isIncluded) ?? false }
    }
    let bare = names { $0 >= .down }
    let groups = [
      ("**down**", bare), ("paused", names { $0 == .paused }),
      ("uses a fallback", names { $0 == .degraded }),
    ]
    let effects = groups.filter { !$0.1.isEmpty }.map { "\($0.0): \(builder.names($0.1))" }
    let stated = service.value.availability?.value.fraction
    let share = 1 - (stated ?? analysis.numbers.assumed[.externalAvailability])
    return FailureMode(
      component: MarkdownText.tableCode(service.name), failure: "does not respond",
      rate: .share(share, isStated: stated != nil), effect: effects.joined(separator: "; "),
      severity: bare.isEmpty ? 2 : 4, detection: timeoutDetection(callers),
      mitigation: mitigated(
        .calleeSilent, of: Set(callers.map(\.name) + [service.name]), isHarmless: bare.isEmpty))
  }

  /// How callers detect that the service is not responding.
  private func timeoutDetection(_ callers: [OperationNode]) -> Detection {
    func timeout(_ caller: OperationNode) -> Duration? {
      let timeout = caller.value.callTimeout?.value.duration ?? caller.value.timeout?.value
      return timeout == .endless ? nil : timeout
    }
    let endless = callers.filter { timeout($0) == nil }.map(\.name)
    guard endless.isEmpty else {
      return Detection(text: "no timeout is specified for \(builder.names(endless))", score: 4)
    }
    let longest = callers.compactMap(timeout).max() ?? .zero
    let hasBreakers = callers.allSatisfy { $0.value.circuitBreaker?.value.isPresent == true }
    return Detection(
      text:
        "timeout after \(ValueText.time(longest))\(hasBreakers ? ", and a circuit breaker" : "")",
      score: hasBreakers ? 1 : 2)
  }

  // MARK: Locks, leases and elections

  private var holders: [FailureMode] {
    description.coordination.entries.compactMap { coordination in
      guard let ttl = coordination.value.lease?.value.timeToLive?.value else { return nil }
      let protected = coordination.value.protects.values.map(\.text)
      let isFenced = coordination.value.fencing?.value == .token
      let isHarmless = coordination.value.purpose?.value == .efficiency
      let at = protected.isEmpty ? "" : " on \(builder.names(protected))"
      let effect =
        isFenced
        ? "the stale holder's writes are rejected\(at)"
        : isHarmless ? "work is done twice\(at)" : "two holders act concurrently\(at)"
      return FailureMode(
        component: MarkdownText.tableCode(coordination.name),
        failure: "the holder pauses for longer than its lease, then resumes",
        rate: pause(longerThan: ttl, of: coordination.name), effect: effect,
        severity: isFenced ? 1 : isHarmless ? 2 : 5,
        detection: isFenced
          ? Detection(text: "the rejected write reveals it", score: 1)
          : Detection(
            text: coordination.value.fencing == nil
              ? "fencing is not specified" : "the two holders are indistinguishable", score: 5),
        mitigation: mitigated(
          .holderLate, of: [coordination.name], isHarmless: isFenced || isHarmless))
    }
  }

  private func pause(longerThan lease: Duration, of name: String) -> FailureRate {
    let tolerated = analysis.timers.first { $0.name == name }?.timer.pause ?? lease
    let stated = description.topology?.pauses?.value.max?.value
    let pause = stated ?? .nanoseconds(Int64(analysis.numbers.assumed[.pause] * 1e9))
    let words =
      "pauses last up to \(ValueText.time(pause)) (\(stated == nil ? "assumed" : "specified")); the lease is \(ValueText.time(lease))"
    return FailureRate(text: words, score: pause > tolerated || pause >= lease ? 4 : 2)
  }

  // MARK: Messages

  /// Whether an operation consumes messages at least once and is not known to be idempotent.
  static func isRedelivered(_ name: String, in analysis: Analysis) -> Bool {
    guard let operation = analysis.description.operations[name]?.value,
      let analysed = analysis.operations.first(where: { $0.subject.name == name })
    else { return false }
    return operation.consumes.entries.contains { $0.value.delivery?.value == .atLeastOnce }
      && analysed.subject.record["safe_to_repeat"]?.isTrue != true
  }

  private var redeliveries: [FailureMode] {
    zip(description.operations.entries, analysis.operations).compactMap { operation, analysed in
      let events = operation.value.consumes.entries.filter {
        $0.value.delivery?.value == .atLeastOnce
      }
      let safe = analysed.subject.record["safe_to_repeat"]
      if events.isEmpty || safe?.isTrue == true { return nil }
      let isKnown = safe?.isFalse == true
      return FailureMode(
        component: MarkdownText.tableCode(operation.name),
        failure: "redelivery of \(builder.names(events.map(\.name)))",
        rate: often(.messageAgain),
        effect: isKnown
          ? "the message is applied twice"
          : "the message is applied twice unless the operation is idempotent (not specified, so rated as non-idempotent)",
        severity: 5, detection: Detection(text: "nothing reconciles the results", score: 5),
        mitigation: mitigated(.messageAgain, of: [operation.name], isHarmless: false))
    }
  }

  // MARK: Changes

  private var changes: [FailureMode] {
    description.changes.entries.compactMap { change in
      guard let scope = change.value.scope?.value else { return nil }
      let subject = analysis.facts.all(.change).first { $0.name == change.name }
      let operations = subject.map(AffectedOperations.names) ?? []
      let isWide = scope == .global
      let isSmall = [.cell, .canary, .instance].contains(scope)
      let back = change.value.rollback?.value == true ? " and can be rolled back" : ""
      let reach = operations.isEmpty ? "" : ": \(unique(operations))"
      return FailureMode(
        component: MarkdownText.tableCode(change.name), failure: "deploys a bad version",
        rate: often(.changeBad),
        effect: "reaches one \(scope.rawValue) at a time\(back)\(reach)".replacing(
          "one global at a time", with: "everything simultaneously"),
        severity: isWide ? 5 : isSmall ? 2 : 4,
        detection: change.value.validated?.value == true
          ? Detection(text: "validated before it is applied", score: 2)
          : Detection(
            text: isSmall
              ? "visible in the first rollout stage"
              : change.value.validated == nil
                ? "no validation is specified" : "not validated",
            score: isSmall ? 2 : 4),
        mitigation: mitigated(.changeBad, of: [change.name], isHarmless: isSmall))
    }
  }

  private func unique(_ names: [String]) -> String {
    builder.names(names.uniqued(on: \.self), limit: 3)
  }
}
