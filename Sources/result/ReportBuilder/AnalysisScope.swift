import Analysis
import Design
import Knowledge
import Markup
import SystemGraph

/// What an analysis checked and what it could not check. The absence of findings does not prove that a
/// design is correct.
package struct AnalysisScope {
  private let analysis: Analysis
  private let coverage: String
  private let verdict: Verdict

  package init(_ report: Report) {
    analysis = report.analysis
    verdict = report.verdict
    let verification = analysis.verification
    let hasUnreported = verification.violations.contains { !$0.isReported }
    let note =
      " `dsdesign verify` shows the violations that are below the threshold for a finding."
    coverage = Coverage(verification).sentence + (hasUnreported ? note : "")
  }

  package var text: String {
    let general = [
      analysis.keyQuestionCount == 0 ? nil : "risks that depend on open questions",
      "whether the implementation matches the spec",
    ]
    let all = unchecked(limit: .max) + general.compactMap(\.self)
    return [checked, coverage, "Not checked: \(all.joined(separator: "; "))."].joined(
      separator: " ")
  }

  private var checked: String {
    let kinds: [(SubjectKind, String)] = [
      (.operation, "operation"), (.store, "store"), (.service, "service"),
    ]
    let parts = kinds.compactMap { kind, noun in
      let count = analysis.facts.all(kind).count
      return count == 0 ? nil : Phrasing.count(count, noun)
    }
    return parts.isEmpty
      ? "The spec has no operations, stores or services to check."
      : "The rules checked \(Phrasing.joined(parts)) for unmet requirements and known design errors."
  }

  /// Returns a clause for each thing that the analysis did not check, most important first.
  func unchecked(limit: Int) -> [String] {
    let clauses = uncheckedProtocols + ([outages] + uncheckedInSpec).compactMap(\.self)
    return clauses.count - 1 > limit
      ? clauses.prefix(limit) + ["and \(clauses.count - limit) more things (`--detail full`)"]
      : clauses
  }

  /// The clauses on what the model checker cannot see of the operations' protocols.
  var uncheckedProtocols: [String] {
    let outlined = analysis.outlines.wholeOperations
    let races = clause(outlined) {
      "races that involve \($0), because the spec has no `steps` for \(outlined.count == 1 ? "it" : "them") yet"
    }
    let unrun = clause(analysis.verification.neverRun) {
      "the work of \($0), because every run in the model is stopped by a state test or never starts"
    }
    return [unrun, lockedRows, races].compactMap(\.self)
  }

  /// A caveat for operations that guard an insert with a row lock. The model checker has only one
  /// row per data item, so it cannot tell whether competing requests lock the same row.
  private var lockedRows: String? {
    let pairs = analysis.facts.graph.operations.filter { operation in
      analysis.description.blueprints.owner(of: operation.name, in: "operations") == nil
        && operation.plan.steps.contains {
          ($0.guardKind.value ?? operation.plan.guardKind.value) == .rowLock
        }
    }.flatMap { operation in
      operation.plan.writes.filter {
        let isUnindexed =
          $0.item.value.invariants.values.contains(.unique) && $0.effectiveGuard.value == .rowLock
        return $0.update.value == .append && ($0.item.isBounded || isUnindexed)
          && operation.reads.contains(identical: $0.item)
      }.map { (operation.name, $0.item.name) }
    }
    return clause(unique(pairs.map(\.0))) {
      "which row \($0) locks. A row lock does not stop an insert, so the invariant of \(Phrasing.subjects(unique(pairs.map(\.1)), limit: 3, style: MarkdownText.code)) holds only if all competing runs lock the same row before they check it"
    }
  }

  /// A caveat that a `deadline` is checked against failovers and load, but not against a prolonged
  /// outage of a link or an external service.
  private var outages: String? {
    let graph = analysis.facts.graph
    let hasOutage = graph.description.topology?.value.links.values.contains { $0.outage != nil }
    let exposed = graph.operations.filter { operation in
      operation.plan.requirements.deadline != nil
        && (hasOutage == true || operation.calls.contains(where: \.isExternal))
    }
    return clause(exposed.map(\.name)) {
      "whether \($0) can meet the `deadline` while \(hasOutage == true ? "a link" : "an external service") is down"
    }
  }

  private var uncheckedInSpec: [String?] {
    let (stores, operations) = (analysis.facts.all(.store), analysis.operations)
    let graph = analysis.facts.graph
    let unplaced = graph.stores.filter { !$0.isPlaced && !$0.isInProcess }
    let waiting = graph.stores.filter {
      $0.provided[.waitsFor] == "only-standby" && $0.scheme.isAutomatic == true
        && $0.nodes.nodes.count > 2
    }
    let restarting = graph.services.filter { service in
      !service.value.run.recoversWith.isEmpty
        && service.operations.contains { $0.plan.requirements.onPartition?.value == .continue }
    }
    let budgets = unique(BudgetsJSON.grouped(analysis.budgets.unchecked).map(\.needs))
    let unmodeled = analysis.verification.unmodeled
    let ignoring = (stores + operations.map(\.subject)).filter {
      if case .list(let ignored)? = $0.record["settings_without_effect"] {
        !ignored.isEmpty
      } else {
        false
      }
    }
    let unfinished = analysis.verification.checks.filter { $0.result == .undecided }
    return [
      clause(unique(unfinished.map(\.subject))) {
        "\(Phrasing.count(unfinished.count, "undecided model check")) of \($0) (`dsdesign verify` lists the limits)"
      },
      clause(verdict.unknownGuarantees) { "the consistency of \($0) (store guarantees unknown)" },
      clause(waiting.map(\.name)) {
        "whether the failover of \($0) replaces its only listed standby, whose loss otherwise blocks every commit"
      },
      clause(restarting.map(\.name)) {
        "a restart of \($0) while its link is down, which needs a local copy of what it loads"
      },
      clause(unplaced.map(\.name)) {
        "node and zone failures of \($0), because the spec omits `replicas`"
      },
      clause(ignoring.map(\.name)) { "unrecognized settings of \($0)" },
      clause(analysis.verification.servicesRepeatingRejections) {
        "whether \($0) also rejects a retry of a call that it has rejected"
      },
      unmodeled.isEmpty
        ? nil
        : ViolationSections.markdown(unmodeled.joined(separator: "; "))
          + " (use `dsdesign test` to run your SQL)",
      budgets.isEmpty
        ? nil
        : "some capacity limits, because the spec omits \(Phrasing.subjects(budgets, limit: 6, style: MarkdownText.code))",
    ]
  }

  private func clause(_ names: [String], _ text: (String) -> String) -> String? {
    names.isEmpty ? nil : text(Phrasing.subjects(names, limit: 3, style: MarkdownText.code))
  }
}
