import Diagnostics

extension Finding {
  /// Returns a copy of the finding without the parts that refer to a spec, for use in a scan of
  /// deployment files.
  ///
  /// - Parameters:
  ///   - fix: The text that replaces the rule's fix. Text between backticks is code.
  ///   - span: The source range that replaces the finding's location.
  package func inDeploymentFiles(fix: String?, at span: SourceSpan?) -> Finding {
    let facts = message.facts
    let literal = fix.map { fix in
      fix.split(separator: "`", omittingEmptySubsequences: false).enumerated().map { index, part in
        index.isMultiple(of: 2) ? String(part) : ValueText.marked(String(part))
      }.joined()
    }
    return Finding(
      rule: rule, subject: subject, harm: harm, message: message, why: why,
      instead: literal.map { BoundText(instead.template, of: subject, in: facts, literal: $0) }
        ?? instead,
      location: span.map { SourceLocation(file: facts.file, span: $0) } ?? location,
      derivation: derivation, accepted: accepted, presumption: presumption, isPressing: isPressing)
  }

  /// Removes the suffix that a scan adds to a fingerprint to distinguish subjects with the same
  /// name. For example, `db (prod/db.yaml) #2` becomes `db`.
  package static func withoutLocation(_ fingerprint: String) -> String {
    guard let start = fingerprint.firstRange(of: " (") ?? fingerprint.firstRange(of: " #") else {
      return fingerprint
    }
    return String(fingerprint[..<start.lowerBound])
  }
}

extension Analysis {
  /// Returns a copy of a scan's analysis that has only the given findings, in the given order.
  package func reporting(_ findings: [Finding]) -> Analysis {
    var results = storage.results
    results.findings = findings
    return Analysis(results)
  }
}
