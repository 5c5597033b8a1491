import Analysis
import Expressions
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting
import Verification

/// A regression that an edit causes, such as a newly unmet requirement. It disqualifies a fix.
struct FixSideEffect {
  /// The path of the affected spec element; empty for the whole system.
  let path: String
  let failure: CheckedFix.Failure

  static func all(from before: Judged, to after: Judged, _ difference: Difference<Finding>)
    -> [FixSideEffect]
  {
    let regressions = after.analysis.verification.regressions(since: before.analysis.verification)
    let forbidden = difference.new.filter {
      after.analysis.knowledge.category(of: $0.rule)?.flaw == .forbidden && $0.severity >= .medium
        && !$0.isPresumed
    }
    return forbidden.map { FixSideEffect(path: $0.subject.path, failure: .adds($0.label)) }
      + missedRequirements(from: before, to: after) + worsened(difference, in: after.analysis)
      + droppedWork(from: before.analysis, to: after.analysis)
      + overloadedStores(from: before.analysis, to: after.analysis)
      + floodedOrigins(from: before.analysis, to: after.analysis)
      + starvedPools(from: before.analysis, to: after.analysis)
      + after.analysis.weakened(since: before.analysis).map {
        FixSideEffect(
          path: $0.subject.path, failure: .weakens($0.subject.name, guarantee: $0.guarantee))
      }
      + regressions.map { FixSideEffect(path: $0.path, failure: .harms($0.text)) }
  }

  /// The results that are worse than before, each at the subjects that decide it.
  private static func worsened(_ difference: Difference<Finding>, in edited: Analysis)
    -> [FixSideEffect]
  {
    difference.worsened.flatMap { result in
      let failure =
        difference.worse.first { $0.fingerprint == result.finding }.map {
          CheckedFix.Failure.adds($0.label)
        } ?? result.failure
      let stated = edited.requirements.stated.first {
        $0.path.joined(separator: ".") == result.path
      }
      let owner = result.path.split(separator: ".").prefix(2).joined(separator: ".")
      let subjects = stated?.deciding.map(\.subject.path) ?? []
      return (subjects.isEmpty ? [owner] : subjects).map {
        FixSideEffect(path: $0, failure: failure)
      }
    }
  }

  /// The operations whose retries the edit removes or limits, although their work must not be lost and
  /// no caller in the spec retries it.
  private static func droppedWork(from old: Analysis, to new: Analysis) -> [FixSideEffect] {
    func retries(_ operation: OperationNode) -> Bool {
      operation.value.retries.map { $0.value.attempts?.value != .atMost(1) } ?? false
    }
    return old.facts.graph.operations.filter { before in
      guard retries(before), let after = new.facts.graph.operation(before.name),
        !retries(after) || before.forwardsRecords && !after.forwardsRecords
      else { return false }
      return after.consumes.isEmpty && after.service?.callers.contains(where: retries) != true
        && (before.value.retries?.value.owner?.value == .caller
          || after.plan.requirements.dataLoss != nil)
    }.map {
      FixSideEffect(
        path: "operations.\($0.name)",
        failure: .harms("stop the retries of \($0.label), so its work is lost in each outage"))
    }
  }

  /// The stores that get more load, and that cannot handle the total.
  private static func overloadedStores(from old: Analysis, to new: Analysis) -> [FixSideEffect] {
    func load(of store: String, in analysis: Analysis) -> Double {
      guard case .double(let factor)? = analysis.facts.graph.store(store)?.record["load_factor"]
      else { return 0 }
      return factor
    }
    let known = Set(old.findings(causedBy: "over-capacity").map(\.subject.name))
    return new.findings(causedBy: "over-capacity").map(\.subject).filter {
      // If the store was already overloaded, tolerate up to twice its load, so that the small extra
      // load of a safeguard does not disqualify the fix.
      !known.contains($0.name) || load(of: $0.name, in: new) > 2 * load(of: $0.name, in: old)
    }.map { store in
      FixSideEffect(
        path: store.path,
        failure: .harms(
          "overload \(code(store.name)) with \(store.record.string("load_text") ?? "requests")"))
    }
  }

  /// The operations that may now send more cache misses to a store than it was tested for.
  private static func floodedOrigins(from old: Analysis, to new: Analysis) -> [FixSideEffect] {
    guard new.facts.graph.stores.contains(where: { $0.value.testedLoad != nil }) else { return [] }
    return new.impacts(since: old).compactMap { impact in
      guard case .originLoad(let store, let before, let after, _) = impact.kind,
        let tested = new.facts.graph.store(store)?.value.testedLoad?.value.reads?.value.perSecond,
        before <= tested, after > tested
      else { return nil }
      return FixSideEffect(
        path: "",
        failure: .harms(
          "send up to \(rateText(after)) to \(code(store)), which is tested for \(rateText(tested))"
        ))
    }
  }

  /// The services whose pool shrinks, although an operation holds a connection during a remote call.
  private static func starvedPools(from old: Analysis, to new: Analysis) -> [FixSideEffect] {
    new.findings(causedBy: "call-in-transaction").compactMap { finding in
      guard let service = new.facts.graph.operation(finding.subject.name)?.service,
        let before = old.facts.graph.service(service.name)?.value.pools,
        service.value.pools.entries.contains(where: {
          $0.value.total < before[$0.name]?.value.total ?? 0
        })
      else { return nil }
      return FixSideEffect(
        path: service.record.path,
        failure: .harms(
          "shrink the pool of \(service.label) while \(code(finding.subject.name)) holds a connection during a remote call"
        ))
    }
  }

  /// The stated requirements that are newly missed, or missed by more.
  private static func missedRequirements(from before: Judged, to after: Judged) -> [FixSideEffect] {
    let sizes = Dictionary(
      before.shortfalls.map { ([$0.subject, $0.requirement], $0.size) }, uniquingKeysWith: max
    )
    return after.shortfalls.filter {
      $0.isStated && $0.size > sizes[[$0.subject, $0.requirement]] ?? 0
        && !before.analysis.givesUp($0.requirement, of: $0.subject)
    }.map { shortfall in
      let isOperation = after.analysis.description.operations[shortfall.subject] != nil
      let subject = shortfall.subject.isEmpty ? "" : " for \(code(shortfall.subject))"
      return FixSideEffect(
        path: shortfall.subject.isEmpty
          ? "" : "\(isOperation ? "operations" : "stores").\(shortfall.subject)",
        failure: .harms(
          "miss `\(shortfall.requirement)`\(subject)\(shortfall.reason.isEmpty ? "" : ": \(shortfall.reason)")"
        ))
    }
  }
}

extension Analysis {
  fileprivate func findings(causedBy cause: String) -> [Finding] {
    (findings + suppressed).filter { $0.rule.causes.contains(cause) }
  }
}
