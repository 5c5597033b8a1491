import Expressions
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Relates findings to results. A finding can explain or refute a result, but its absence proves nothing.
struct ThreatIndex: Sendable {
  let facts: FactBase
  let knowledge: KnowledgeBase
  /// The findings that threaten each kind of requirement, by the name of their subject.
  private var threats: [RequirementKind: [String: [Finding]]] = [:]
  /// The findings about settings, by the name of their subject.
  private var settings: [String: [Finding]] = [:]

  var graph: Graph { facts.graph }

  init(_ findings: [Finding], in facts: FactBase, _ knowledge: KnowledgeBase) {
    (self.facts, self.knowledge) = (facts, knowledge)
    for finding in findings where finding.rule.severity >= .low {
      if finding.rule.category == "configuration-not-honoured" {
        settings[finding.subject.name, default: []].append(finding)
      }
      for kind in knowledge.threatened(by: finding.rule) {
        threats[kind, default: [:]][finding.subject.name, default: []].append(finding)
      }
    }
  }

  /// The finding that explains why a result is not met, or which setting leaves it unproven.
  func explanation(of result: RequirementResult) -> Finding? {
    let (checked, name) = (result.checked, result.subject.name)
    if checked.caveat == .setting {
      return checked.causes.flatMap { settings[$0] ?? [] }.max {
        $0.rule.severity < $1.rule.severity
      }
    }
    func isAtCause(_ finding: Finding) -> Bool {
      checked.causes.isEmpty || (checked.causes + [name]).contains(finding.subject.name)
    }
    func rank(_ finding: Finding) -> (Int, Severity) {
      let isAnothers = !finding.rule.reports.isEmpty && finding.subject.name != name
      return (isAtCause(finding) && !isAnothers ? 1 : 0, finding.rule.severity)
    }
    let atCauses = checked.causes.flatMap { name in
      let losses = checked.caveat == .lostWrite ? threats[.dataLoss]?[name] : nil
      return (losses ?? []) + (threats[result.kind]?[name] ?? [])
    }
    return (atCauses + findings(around: result)).filter { finding in
      guard !finding.isPresumed, !isAboutOtherFailure(finding, than: result) else { return false }
      guard finding.rule.reports.isEmpty else {
        return true
      }
      let least: Severity = checked.basis == .estimate ? .low : .medium
      return finding.rule.severity >= (isAtCause(finding) ? least : .high)
    }.max { rank($0) < rank($1) }
  }

  func applied(to checked: [RequirementResult]) -> [RequirementResult] {
    var results = checked
    var explained: [ObjectIdentifier: Set<RequirementKind>] = [:]
    for (index, result) in checked.enumerated()
    where result.checked.status == .notMet || result.checked.caveat == .setting {
      guard let finding = explanation(of: results[index]) else { continue }
      results[index].attribute(to: finding)
      explained[ObjectIdentifier(finding), default: []].insert(results[index].kind.family)
    }
    for (index, result) in checked.enumerated() where result.checked.status != .notMet {
      // Do not downgrade a passing result for a finding that already explains the failure of a
      // stricter requirement of the same family.
      let found = findings(around: result).filter {
        $0.rule.severity >= .medium && $0.rule.reports.isEmpty && isRelevant($0, to: result)
          && !isAboutOtherFailure($0, than: result)
          && !(result.checked.holds
            && explained[ObjectIdentifier($0)]?.contains(result.kind.family) == true)
      }
      func rank(_ finding: Finding) -> (Int, Severity) {
        (finding.isPresumed ? 0 : 1, finding.rule.severity)
      }
      guard let finding = found.max(by: { rank($0) < rank($1) }) else { continue }
      results[index].attribute(to: finding, concluding: finding.refutation)
    }
    return results
  }

  private func isAboutOtherFailure(_ finding: Finding, than result: RequirementResult) -> Bool {
    guard let failure = finding.rule.failure,
      result.kind == .dataLoss || result.kind.family == .survive
    else { return false }
    let survived =
      result.subject.kind == .operation
      ? graph.operation(result.subject.name)?.plan.requirements.survive?.value : nil
    return ![nil, failure].contains(result.tier ?? survived)
  }

  /// Whether a finding is relevant to a result. Stale reads and lost updates do not violate
  /// eventual consistency; only unresolved conflicts do.
  private func isRelevant(_ finding: Finding, to result: RequirementResult) -> Bool {
    if let condition = finding.rule.spares[result.kind],
      let operation = [finding.subject, result.subject].first(where: { $0.kind == .operation }),
      condition.evaluate(facts.bindings(operation)).isTrue
    {
      return false
    }
    return result.kind != .consistency || !result.isStated
      || finding.rule.category == "conflict-unresolved"
      || graph.operation(result.subject.name)?.plan.requirements.consistency?.value != .eventual
  }

  private func findings(around result: RequirementResult) -> [Finding] {
    guard let threats = threats[result.kind] else { return [] }
    func findings(about part: Node) -> [Finding] {
      threats[part.name]?.filter { $0.subject.record === part.record } ?? []
    }
    if result.subject.kind == .data, let item = graph.item(result.subject.name) {
      let locks: [Node] = item.writers.compactMap(\.plan.lock.value)
      // Count a writer's race only if its counterexample names this item, or it writes no other.
      let races = item.writers.flatMap { writer in
        findings(about: writer).filter {
          $0.violation?.checks.contains { $0.subject == item.name } ?? (writer.writes.count == 1)
        }
      }
      return unique([item] + item.stores + locks).flatMap(findings(about:)) + races
    }
    guard result.subject.kind == .operation, let operation = graph.operation(result.subject.name)
    else {
      let names = result.kind == .residency ? graph.stores.map(\.name) : []
      return result.checked.status == .notMet
        ? threats[result.subject.name] ?? [] : names.flatMap { threats[$0] ?? [] }
    }
    let parts = operation.neededParts
    let running = parts.compactMap { $0 as? OperationNode }
    return parts.filter { part in
      threats[part.name] != nil && running.contains { $0.relies(on: part, for: result.kind) }
    }.flatMap(findings(about:))
  }
}

extension Finding {
  /// The result of a requirement that this finding threatens.
  var refutation: Conclusion {
    let (name, topic) = (code(subject.name), English.lowercasingFirst(quotedTopic))
    return isPresumed || rule.severity < .high
      ? .notShown("\(name) has a finding that may break it: \(topic)").with(ratio: .infinity)
      : .notMet("\(name) has a finding that breaks it: \(topic)", fix: nil)
  }
}

extension RequirementKind {
  /// The kind that represents a group with shared rules: `consistency` for requirements on reads,
  /// and `survive` for those on redundancy.
  fileprivate var family: RequirementKind {
    switch self {
    case .session, .staleness: .consistency
    case .tolerateFaults, .recoveryTime: .survive
    default: self
    }
  }
}

extension OperationNode {
  /// Whether a problem in `part` can violate this operation's requirement of the given kind.
  fileprivate func relies(on part: Node, for kind: RequirementKind) -> Bool {
    if part === self || part === service || part === plan.lock.value { return true }
    if let item = part as? DataNode { return writes.contains(identical: item) }
    guard let component = part as? ComponentNode else { return false }
    if [.dataLoss, .exactlyOnce].contains(kind), (part as? StoreNode)?.isSwept(for: self) == true {
      return false
    }
    // An outbox keeps events while their broker is down.
    let isUptime = kind == .availability || kind == .recoveryTime
    let sent = publishes.filter { !isUptime || ![.outbox, .cdc].contains($0.via.value) }
    let changed = writtenStores + sent.compactMap(\.store) + consumes.compactMap(\.store)
    if changed.contains(where: { $0 === part }) { return true }
    if readStores.contains(where: { $0 === part }) { return kind != .dataLoss }
    // A component that the operation neither reads nor writes can affect only its uptime.
    return !publishes.contains { $0.store === part }
      && [.survive, .recoveryTime, .availability, .tolerateFaults].contains(kind)
      && !dispensableComponents.contains(identical: component)
      && !(reads + writes).contains { $0.stores.contains { $0 === part } }
  }
}
