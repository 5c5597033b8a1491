import Analysis
import Consistency
import Design
import TextFormatting
import Knowledge
import Markup
import ReportModel
import SystemGraph
import SystemModel

/// The criteria for requirement results, findings, read freshness and latency.
extension Criteria {
  /// One criterion for each requirement that is identical in all specs.
  var requirements: [Criterion] {
    func key(_ row: RequirementTable.Row) -> [String] { row.path + [row.text] }
    let all = designs.map { RequirementTable($0.analysis).rows }
    let byKey = all.map { Dictionary(grouping: $0, by: key) }
    return Self.common(all.map { $0.map(key) }).map { key in
      let rows = byKey.compactMap { $0[key]?.first }
      let (name, stated) = ([rows[0].reported].names, rows[0].stated)
      return Criterion(
        title: name,
        gain: "a better result for \(stated.map { MarkdownText.code($0.name) } ?? rows[0].text)",
        goal: stated?.kind.goal,
        values: rows.map { value(of: $0, named: name) },
        findings: rows.compactMap(\.stated?.finding))
    }
  }

  private func value(of row: RequirementTable.Row, named name: String)
    -> Criterion.Value
  {
    let result = row.reported
    return switch result.status {
    case .toImplement:
      .init(cell: ReportedRequirement.Status.toImplement.label)
    case .notMet:
      .init(
        cell: "**not met**", sentence: "It does not meet \(name). \(result.reason)",
        harm: ["not met": 1, "not verified": 1])
    case .notShown:
      .init(
        cell: result.status.label, sentence: "\(name) is not verified. \(result.reason)",
        harm: ["not verified": 1], isDecisive: false)
    case .metIf:
      .init(
        cell: "met on a condition",
        sentence: "It meets \(name) on a condition. \(result.reason)", harm: [:])
    case .met: .init(cell: "met", sentence: "It meets \(name).", harm: [:])
    }
  }

  /// Returns a criterion for each problem that only some designs have. For problems that all
  /// designs share, returns the first design's findings.
  ///
  /// - Parameter explained: The findings that a requirement's criterion already covers.
  func problems(besides explained: [Finding]) -> (differing: [Criterion], shared: [[Finding]]) {
    let open = analyses.map { $0.findings.filter { $0.rule.severity >= .medium } }
    let byRule = open.map { Dictionary(grouping: $0, by: \.rule.id) }
    let roots = zip(analyses, open).flatMap { analysis, findings in
      Cause.all(of: findings, conflict: analysis.conflict(explaining:)) { _ in nil }.map(\.root)
    }
    let known = Set(operations + components + Self.common(graphs.map { $0.data.map(\.name) }))
    var problems: (differing: [Criterion], shared: [[Finding]]) = ([], [])
    for root in roots.groups(by: \.rule.id).map({ $0[0] }) {
      let found = byRule.map { $0[root.rule.id] ?? [] }
      let criterion = problem(like: root, found, comparing: known)
      if !criterion.separates {
        problems.shared.append(found[0])
      } else if !found.joined().allSatisfy(explained.contains(identical:)) {
        problems.differing.append(criterion)
      }
    }
    return problems
  }

  /// Builds the criterion for one rule's findings. Only the subjects in `known`, which all designs
  /// have, are compared by name, because any other subject may just have been renamed.
  private func problem(like root: Finding, _ found: [[Finding]], comparing known: Set<String>)
    -> Criterion
  {
    let title = MarkdownText.fragment(root.rule.title)
    let values = zip(analyses, found).map { analysis, findings -> Criterion.Value in
      guard let first = findings.first else {
        return .init(cell: "not found", sentence: "It has no finding of *\(title)*.", harm: [:])
      }
      let subjects = unique(findings.map(\.subject.name))
      var harm = ["": Double(Severity.allCases.count { $0 <= first.rule.severity })]
      for name in subjects where known.contains(name) { harm[name] = 1 }
      let weight = first.rule.severity.rawValue + (first.isPresumed ? ", to verify" : "")
      return .init(
        cell: "\(names(subjects)) (\(weight))",
        sentence: Sentences.split(Prose(analysis).full(first.message)).prefix(2).joined(
          separator: " "), harm: harm,
        isDecisive: !first.isPresumed && !first.isAccepted && first.rule.severity >= .high)
    }
    // Claim an advantage only if some design avoids this kind of problem entirely, and does not
    // just have it reported by a different rule.
    let isAvoided = analyses.contains { analysis in
      !analysis.findings.contains {
        $0.rule.severity >= .medium
          && ($0.rule.category == root.rule.category
            || $0.broken != nil && $0.broken == root.broken)
      }
    }
    let category = analyses[0].knowledge.category(of: root.rule)
    return Criterion(
      title: title,
      gain: isAvoided ? "fewer *\(MarkdownText.fragment(root.label.problem))* findings" : nil,
      goal: category?.flaw == .incorrect ? .correctness : category?.threatens.first?.goal,
      values: values)
  }

  /// The requests that a design lacks, although another design serves them. Operations that only other
  /// operations call or trigger are a matter of design.
  var coverage: Criterion {
    let served = graphs.map { graph in
      let invoked = Set(graph.operations.flatMap { $0.value.invokes.entries.map(\.name) })
      return graph.operations.filter { $0.isRequest && !invoked.contains($0.name) }.map(\.name)
    }
    let values = graphs.map { graph -> Criterion.Value in
      let missing = unique(served.flatMap(\.self)).filter { graph.operation($0) == nil }
      return .init(
        cell: missing.isEmpty ? "none" : names(missing),
        sentence: missing.isEmpty
          ? nil : "It omits \(names(missing)), so the comparison cannot favor it.",
        harm: Dictionary(uniqueKeysWithValues: missing.map { ($0, 1) }), isDecisive: false)
    }
    return Criterion(title: "Missing operations", gain: nil, values: values)
  }

  /// The criteria for stale reads. Stale reads alone do not make another design preferable, unless
  /// a requirement forbids them.
  var freshness: [Criterion] {
    func isFresh(_ name: String) -> [Bool?] {
      each(name) { analysis, index -> Bool? in
        let reads = analysis.facts.graph.operations[index].reads
        guard !reads.isEmpty, let ids = analysis.operations[index].provided else { return nil }
        return ModelSet(ids.compactMap { ConsistencyModel($0) }).implies(.linearizable)
          && reads.allSatisfy(\.value.derivedFrom.isEmpty)
      }
    }
    return operations.groups(by: isFresh).map { alike in
      let readers = names(alike)
      let values = isFresh(alike[0]).map { isFresh -> Criterion.Value in
        switch isFresh {
        case nil: .init(cell: "–")
        case true?:
          .init(
            cell: "linearizable", sentence: "The reads of \(readers) are linearizable.", harm: [:])
        case false?:
          .init(
            cell: "can be stale", sentence: "The reads of \(readers) can be stale.", harm: ["": 1],
            isDecisive: false)
        }
      }
      return Criterion(title: "Reads of \(readers)", gain: "fresher reads", values: values)
    }.filter(\.separates)
  }

  /// The criteria for p99 latency. A request that meets its SLO in all designs is compared only if
  /// `priorities` includes latency.
  var latencies: [Criterion] {
    func isWithinTarget(_ name: String) -> Bool {
      each(name) { analysis, index in
        analysis.requirements[analysis.facts.graph.operations[index]].contains {
          $0.kind == .latency && $0.conclusion.holds
        }
      }.allSatisfy(\.self)
    }
    let isPriority = analyses[0].description.priorities.values.contains(.latency)
    let requests = operations.filter { graphs[0].operation($0)?.isRequest == true }
    return requests.filter { isPriority || !isWithinTarget($0) }.map { name in
      let code = MarkdownText.code(name)
      let targets = graphs.compactMap {
        $0.operation(name)?.plan.requirements.latency?.value.entries.last?.duration.value
      }
      let floor = max(
        Self.imperceptibleMilliseconds,
        (targets.min()?.inSeconds ?? 0) * 1000 * Self.comfortableShare)
      let values = each(name) { analysis, index -> Criterion.Value in
        let numbers = analysis.numbers.operations[index]
        guard let p99 = numbers.latency?.milliseconds(atQuantile: 0.99) else {
          return .init(cell: "no estimate")
        }
        let text = (numbers.isLatencyBound ? "at least " : "") + NumberText.milliseconds(p99)
        return .init(
          cell: text, sentence: "The estimated p99 latency of \(code) is \(text).",
          harm: ["": max(p99, floor)],
          isDecisive: !each(name) { $0.numbers.operations[$1].isLatencyBound }.contains(true))
      }
      return Criterion(
        title: "p99 of \(code)", gain: "lower latency for \(code)", goal: .latency, values: values,
        tolerance: Self.estimateTolerance)
    }.filter(\.separates)
  }

  /// Two estimates are equal unless one exceeds the other by this factor.
  static let estimateTolerance = 1.3
  /// Latencies below this value count as equal, except when checking a requirement.
  private static let imperceptibleMilliseconds = 10.0
  /// So do latencies below this share of their target.
  private static let comfortableShare = 0.25
}
