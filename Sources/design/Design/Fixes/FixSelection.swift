import Analysis
import SystemModel

/// Chooses which checked fixes to apply together.
package struct FixSelection {
  /// Findings that share one fix or one piece of advice.
  package struct Part {
    package var findings: [Finding]
    /// The fix of the first finding; `nil` if there is only the rule's advice.
    package let fix: CheckedFix?

    fileprivate func resolves(_ finding: Finding) -> Bool {
      fix?.resolved.contains(finding.fingerprint) == true
    }

    /// Whether this group's fix makes the fix of `other` unnecessary. A fix that comes from a
    /// rule's advice does so only if it includes all the edits of the other fix.
    fileprivate func replaces(_ other: Part) -> Bool {
      guard let own = fix?.fix, other.findings.allSatisfy(resolves) else { return false }
      // A counterexample with a separate cause gets a separate step in the report.
      let first = other.findings[0]
      if first.rule.isSearched, first.violation?.fix != nil, first.rule.id != own.finding.rule.id,
        !own.finding.hasCause(of: first), !first.hasCause(of: own.finding)
      {
        return false
      }
      guard case .catalog = own.origin else { return true }
      return other.fix?.fix.edits.allSatisfy(own.edits.contains) == true
    }
  }

  private var parts: [Part] = []

  /// The most findings whose fixes are compared with each other.
  private static let limit = 100

  /// Groups the findings that share a fix or advice. Pass the most important findings first.
  package static func parts(of findings: [Finding], checkedFix: (Finding) -> CheckedFix?) -> [Part]
  {
    stride(from: 0, to: findings.count, by: limit).flatMap {
      FixSelection(Array(findings[$0...].prefix(limit)), checkedFix: checkedFix).parts
    }
  }

  private init(
    _ findings: [Finding], checkedFix: (Finding) -> CheckedFix?
  ) {

    for finding in findings {
      add(
        Part(findings: [finding], fix: checkedFix(finding).flatMap { $0.failure == nil ? $0 : nil })
      )
    }
  }

  private mutating func add(_ new: Part) {
    let finding = new.findings[0]
    // A fix is unnecessary once an earlier one has removed its cause.
    let isClosed = parts.contains {
      $0.resolves(finding) && $0.findings[0].hasCause(of: finding)
        && !$0.findings[0].subject.isSame(as: finding.subject)
    }
    if isClosed || parts.contains(where: { $0.replaces(new) }) { return }
    let kept = parts.filter { !new.replaces($0) }
    let edits = kept.flatMap { $0.fix?.fix.edits ?? [] }
    if new.fix?.fix.edits.contains(where: { edits.contains(where: $0.conflicts) }) == true {
      return
    }
    if let index = parts.firstIndex(where: new.replaces) {
      parts = kept
      parts.insert(new, at: index)
    } else if let index = parts.firstIndex(where: { finding.sharesAdvice(with: $0.findings[0]) }),
      new.fix == nil || parts[index].fix == nil && new.fix?.fix.isFromModelChecker == false
    {
      // Keep the advice for the cause, and do not apply the fix for its symptom.
      parts[index].findings.append(finding)
    } else {
      parts.append(new)
    }
  }
}

extension Finding {
  /// Whether the findings have one cause, or presume the same missing safeguard on the same subject.
  fileprivate func sharesAdvice(with other: Finding) -> Bool {
    hasCause(of: other) || other.hasCause(of: self)
      || isPresumed && presumption?.id == other.presumption?.id && subject.isSame(as: other.subject)
  }
}
