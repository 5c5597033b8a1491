import Knowledge
import SystemGraph
import TextFormatting
import Verification

/// Decides whether at most one holder of a lock or election can act, for each component that it protects.
struct ExclusionChecks {
  let analysis: Analysis

  /// The rules whose findings show that the lock's fencing tokens do not always increase.
  private static let tokenFaults: Set = [
    "token-that-nothing-grants", "lock-store-forgets-grants", "lock-in-a-queue-or-cache",
    "lock-not-shared",
  ]

  var results: [KeyResult] {
    let graph = analysis.graph
    let locks = graph.coordination.filter {
      $0.isForCorrectness && graph.description.blueprints.owner(ofPath: $0.record.path) == nil
    }
    guard !locks.isEmpty, analysis.options.scanFilter == nil else { return [] }
    let checks = ModelChecks(analysis.verification)
    let findings = Dictionary(
      grouping: (analysis.findings + analysis.suppressed).filter(\.allowsTwoHolders),
      by: \.subject.path)
    return locks.flatMap { lock in
      lock.protectedComponents(in: graph).map {
        result(for: $0, of: lock, checks, given: findings[lock.record.path] ?? [])
      }
    }
  }

  private func result(
    for protected: CoordinationNode.Protected, of lock: CoordinationNode, _ checks: ModelChecks,
    given findings: [Finding]
  ) -> KeyResult {
    let target = protected.target
    var finding = findings.first
    let conclusion: Conclusion
    if let safeguards = protected.safeguards {
      finding = findings.first { finding in
        safeguards.contains(.fencingToken)
          && !Self.tokenFaults.isDisjoint(with: [finding.rule.id] + finding.rule.formerly)
      }
      conclusion =
        finding?.refutation ?? (safeguards.contains(.fencingToken) ? doubtOnTokens(of: lock) : nil)
        ?? .met(reason(safeguards, at: target, of: lock))
    } else if let finding {
      conclusion =
        finding.isPresumed
        ? .notShown(
          "the spec mentions nothing that stops a former holder of \(lock.label) at \(target.label), such as `fencing`"
        )
        : .notMet(
          "a former holder of \(lock.label) can act on \(target.label) after its successor",
          fix: nil)
    } else {
      conclusion =
        (protected.isDescribed ? checks.conclusion(.mutualExclusion, of: lock) : nil)
        ?? .notShown(
          "no operation that `holds` \(lock.label) changes \(target.label), so its safeguards are unknown"
        )
    }
    var result = KeyResult(
      path: ["coordination", lock.name, "protects", target.name],
      text: "\(Property.mutualExclusion.rawValue): \(target.name)", conclusion: conclusion)
    result.name = Property.mutualExclusion.rawValue
    return analysis.attributing(result, to: finding)
  }

  /// Returns `.notShown` unless the lock's store is known to issue increasing tokens.
  private func doubtOnTokens(of lock: CoordinationNode) -> Conclusion? {
    guard let store = lock.store else { return .omitted("store", of: lock) }
    switch store.provided[.losesAcknowledged] {
    case "failover" where store.nodes.voters.count != 1, "process-crash":
      return .notShown(
        "\(store.label) can forget a grant of \(lock.label), and issue its token again")
    case nil where store.product == nil && !lock.protectedStores.contains(identical: store):
      return .omitted("product", of: store)
    default: return nil
    }
  }

  private func reason(
    _ safeguards: [SafeguardKind], at target: ComponentNode, of lock: CoordinationNode
  ) -> String {
    if safeguards == [.fencingToken] {
      return "\(target.label) rejects an outdated fencing token of \(lock.label)"
    }
    let cause = codes(safeguards.map(\.rawValue)) ?? code("tolerates: [duplicate]")
    return "a former holder of \(lock.label) cannot damage \(target.label), because of \(cause)"
  }
}

extension Finding {
  fileprivate var allowsTwoHolders: Bool {
    subject.kind == .coordination && rule.severity >= .medium
      && (rule.category == LockFindings.twoHolders || violation != nil)
  }
}
