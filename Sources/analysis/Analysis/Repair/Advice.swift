import SystemGraph
import SystemModel
import Knowledge

/// A remedy for a finding, or an option that resolves conflicting requirements. Its text is filled
/// in for the finding's subject and for the component at fault.
package struct Advice: Sendable {
  /// The instructions.
  package let text: BoundText
  /// The trade-off of following the advice.
  package var cost: BoundText?
  /// The question whose answer could allow a better remedy.
  package var question: BoundText?
  /// The categories of the findings that must be fixed first.
  package var after: [String] = []
  /// The store or service to change, if it is not the finding's subject.
  package var component: String?
  /// The layout change for `component`.
  package var layout: LayoutChange?
}

/// Requirements that no configuration meets together, and the options that resolve the conflict.
package struct RequirementChoice: Sendable {
  package struct Option: Sendable {
    package var summary: BoundText
    package var advice: Advice
    package let favours: String
    package let stance: CAPChoice?
    /// The requirements that this option relaxes.
    package let gives: [RequirementKind]
    /// The latency target that `summary` names, if it names one.
    package var latencyTarget: Duration?
    /// Whether the option is known to keep every requirement. An empty `gives` does not show that.
    var keepsRequirements = false
  }

  /// The values of `reason` that name neither a priority nor a decision topic.
  package enum Reason: String, Sendable {
    case keepsRequirements = "keeps-requirements"
    case dataClass = "data-class"
    case onlyOption = "only-option"
  }

  /// A title that replaces the rule's title, if any.
  package var title: BoundText?
  package let because: BoundText
  /// The paths of the keys that conflict.
  package let keys: [String]
  /// The options that resolve the conflict. The array is never empty.
  package var options: [Option]
  /// The rules and categories whose findings count as consequences of this conflict if they have
  /// the same subject.
  var explains: [String] = []
  /// The path of the store whose replica placement is being chosen. All findings whose choice has
  /// this path are resolved by the same option.
  package var store: String?
  /// An index into `options`.
  package var recommended = 0
  /// The priority, decision topic or `Reason` that selects the option; `nil` if it is only assumed.
  package var reason: String?
  /// Whether an option was excluded because it contradicts the behavior that was chosen for network
  /// partitions.
  var isNarrowed = false

  package var recommendedOption: Option { options[recommended] }
}

extension Finding {
  /// Whether this finding's requirement conflict explains `other`: either `other` is a consequence
  /// of the conflict, or it threatens a requirement that the recommended option relaxes. `other`
  /// can come from an edited spec.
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
    // A finding that only says that a relaxed requirement is not met ends with that requirement.
    if !other.rule.reports.isEmpty,
      other.rule.reports.allSatisfy(choice.recommendedOption.gives.contains)
    {
      return true
    }
    // A race or a lost write is still a defect after a requirement is relaxed, so the conflict
    // explains it only if `explains` lists its rule or category.
    guard let category = knowledge.category(of: other.rule), category.flaw == nil,
      category.harm != .lostWrites
    else { return isListed }
    return isListed
      || knowledge.threatened(by: other.rule).contains(
        where: choice.recommendedOption.gives.contains)
  }
}

extension Analysis {
  /// The unaccepted finding that reports the requirement conflict from which `finding` follows.
  package func conflict(explaining finding: Finding) -> Finding? {
    let roots =
      storage.results.lazyConflictRoots.value[finding.choice?.store ?? finding.subject.path] ?? []
    // If two conflicts explain each other, the more important conflict is the root.
    return roots.prefix { $0.fingerprint != finding.fingerprint }.first {
      $0.isConflict(explaining: finding, knowledge: knowledge)
    } ?? conflict(ofStoresBehind: finding)
  }

  /// Given a finding about an unmet requirement, returns the finding that reports conflicting
  /// requirements on a store at fault. The result is `nil` unless every store at fault has such a
  /// conflict.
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

  /// The names of the components responsible for the unmet requirements that `finding` reports.
  package func causes(of finding: Finding) -> [String] {
    unique(
      requirements[path: finding.subject.path].filter { finding.rule.reports.contains($0.kind) }
        .flatMap(\.checked.causes))
  }

  /// Whether the recommended option of a conflict relaxes this requirement of an operation.
  package func givesUp(_ requirement: String, of operation: String) -> Bool {
    (storage.results.lazyConflictRoots.value["operations.\(operation)"] ?? []).contains {
      $0.choice?.recommendedOption.gives.contains { $0.rawValue == requirement } == true
    }
  }

  /// The findings that ask the user to resolve a conflict, grouped by conflict, most important
  /// first.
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
  /// The findings that report a conflict, keyed by the path of each subject, store, service and
  /// data item that the conflict can affect.
  var conflictRoots: [String: [Finding]] {
    var roots: [String: [Finding]] = [:]
    // A store's finding comes before the findings about its operations.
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
