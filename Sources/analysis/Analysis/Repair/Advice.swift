import SystemGraph
import SystemModel
import Knowledge

/// A remedy or a way out of a conflict, bound to a finding's subject and to the component at fault.
package struct Advice: Sendable {
  /// The instructions.
  package let text: BoundText
  /// What it gives up.
  package var cost: BoundText?
  /// The question whose answer could allow a better remedy.
  package var question: BoundText?
  /// The categories of the findings that must be fixed first.
  package var after: [String] = []
  /// The store or service that it changes, if that is not the subject.
  package var component: String?
  /// The layout that it gives that store.
  package var layout: LayoutChange?
}

/// Requirements that no setting meets together, and the ways out.
package struct RequirementChoice: Sendable {
  package struct Option: Sendable {
    package var summary: BoundText
    package var advice: Advice
    package let favours: String
    package let stance: CAPChoice?
    /// The requirements that it relaxes.
    package let gives: [RequirementKind]
  }

  /// `nil` if the rule's title serves.
  package var title: BoundText?
  package let because: BoundText
  /// The paths of the keys that conflict.
  package let keys: [String]
  /// The array is never empty.
  package var options: [Option]
  /// The rules and categories whose findings about the same subject follow from the conflict.
  var explains: [String] = []
  /// The path of the store whose layout it decides, for all findings that state it.
  package var store: String?
  /// An index into `options`.
  package var recommended = 0
  /// The priority or decision topic that selects that way. It is `nil` for the default.
  package var reason: String?
  /// Whether the decision on network partitions has excluded a way.
  var isNarrowed = false

  package var recommendedOption: Option { options[recommended] }
}

extension Finding {
  /// Whether the other finding follows from this one's conflict, or only threatens a requirement that
  /// the recommended way gives up. It may belong to an edited spec.
  package func isConflict(explaining other: Finding, knowledge: KnowledgeBase) -> Bool {
    guard let choice, !isAccepted, other.fingerprint != fingerprint else { return false }
    if choice.store != nil, choice.store == other.choice?.store { return true }
    let isListed = choice.explains.contains { $0 == other.rule.id || $0 == other.rule.category }
    guard other.subject.path == subject.path else {
      return isListed && other.subject.kind == .data && partsWorkedOn.contains(other.subject.path)
    }
    if let component = choice.recommendedOption.advice.component,
      let own = other.violation?.component
    {
      return isListed && component == own
    }
    // A race or a lost write is a defect under any requirement.
    guard let category = knowledge.category(of: other.rule), category.flaw == nil,
      category.harm != .lostWrites
    else { return isListed }
    return isListed
      || knowledge.threatened(by: other.rule).contains(
        where: choice.recommendedOption.gives.contains)
  }
}

extension Analysis {
  /// The open finding whose conflict explains this one.
  package func conflict(explaining finding: Finding) -> Finding? {
    let roots =
      storage.results.lazyConflictRoots.value[finding.choice?.store ?? finding.subject.path] ?? []
    // Of two conflicts that explain each other, the more important one leads.
    return roots.prefix { $0.fingerprint != finding.fingerprint }.first {
      $0.isConflict(explaining: finding, knowledge: knowledge)
    } ?? conflict(ofStoresBehind: finding)
  }

  /// A missed requirement is part of a conflict if every store that causes it has one.
  private func conflict(ofStoresBehind finding: Finding) -> Finding? {
    let roots = storage.results.lazyConflictRoots.value
    guard !roots.isEmpty, finding.choice == nil,
      finding.rule.reports.contains(where: LayoutNeed.kinds.contains)
    else { return nil }
    let conflicts = causes(of: finding).filter { graph.store($0) != nil }.map {
      roots["stores.\($0)"]?.first
    }
    return conflicts.contains { $0 == nil } ? nil : conflicts.first ?? nil
  }

  /// The names of the parts at which the result that a finding reports falls short.
  package func causes(of finding: Finding) -> [String] {
    unique(
      requirements[path: finding.subject.path].filter { finding.rule.reports.contains($0.kind) }
        .flatMap(\.checked.causes))
  }

  /// Whether the recommended way out of a conflict relaxes this requirement of an operation.
  package func givesUp(_ requirement: String, of operation: String) -> Bool {
    (storage.results.lazyConflictRoots.value["operations.\(operation)"] ?? []).contains {
      $0.choice?.recommendedOption.gives.contains { $0.rawValue == requirement } == true
    }
  }

  /// The findings that state a choice, grouped by choice. The most important one comes first.
  package var choices: [[Finding]] {
    findings.filter { $0.choice != nil && !$0.isAccepted && conflict(explaining: $0) == nil }
      .groups { finding in
        [
          finding.choice.map {
            $0.title?.text ?? finding.rule.id + $0.because.text + $0.recommendedOption.summary.text
          } ?? ""
        ]
          + ["\(finding.choice?.recommended ?? 0)"]
      }
  }
}

extension [Finding] {
  /// The findings with a conflict, by the paths of their subjects and of the data that those write.
  var conflictRoots: [String: [Finding]] {
    var roots: [String: [Finding]] = [:]
    // The finding about a store leads those about its operations.
    let stated = filter { $0.choice != nil }
    func follows(_ finding: Finding) -> Bool {
      ![nil, finding.subject.path].contains(finding.choice?.store)
    }
    for finding in stated.filter({ !follows($0) }) + stated.filter(follows) {
      for path in unique(
        [finding.subject.path, finding.choice?.store].compactMap(\.self) + finding.partsWorkedOn)
      {
        roots[path, default: []].append(finding)
      }
    }
    return roots
  }
}
