import SystemGraph
import Analysis
import Markup
import ReportModel

extension Verdict {
  /// The verdict in a few words, such as `not ready`.
  package var headline: String {
    switch status {
    case .notReady: "not ready"
    case .incomplete: "incomplete"
    case .toVerify: "needs verification"
    case .atRisk: "at risk"
    case .nothingSerious:
      "no serious problem reported" + (accepted.isEmpty ? "" : ", with unmet requirements")
    case .nothingFound: "no problem found"
    }
  }

  /// Whether a reader could mistake the verdict for an approval. If so, the report must state the
  /// limits of the analysis after the verdict.
  package var needsScope: Bool { isClear || status == .incomplete }

  /// Sentences that name the requirements that may be unmet or could not be verified; empty if the
  /// verdict is "not ready".
  package var reasons: [String] {
    guard status != .notReady else { return [] }
    func sentence(_ start: String, _ claims: [Claim]) -> String? {
      let groups = claims.groups(by: \.name).map { alike in
        let subjects = Phrasing.subjects(
          unique(alike.map(\.subject)), limit: 3, style: MarkdownText.code)
        return MarkdownText.code(alike[0].name)
          + (alike.contains(where: \.subject.isEmpty) ? "" : " for \(subjects)")
      }
      return groups.isEmpty ? nil : "\(start) \(groups.joined(separator: ", or "))."
    }
    let call = ambiguousCalls.first.map {
      "The spec does not say which operation of \(MarkdownText.code($0.service)) handles \(MarkdownText.code($0.caller)); set `invokes`."
    }
    return [
      sentence("The design does not meet", failing.filter(\.isRefuted)),
      sentence("The design may not meet", failing.filter { !$0.isRefuted }),
      sentence("The spec mentions no safeguard that ensures", unverified),
      sentence("dsdesign could not verify", undecided),
      sentence("You have accepted that it may not meet", accepted), call,
      outlined.isEmpty
        ? nil
        : "The protocol of \(Phrasing.subjects(outlined, limit: 4, style: MarkdownText.code)) is only outlined, and not checked.",
      leftOut == 0
        ? nil : "The analysis leaves out \(Phrasing.count(leftOut, "fact")) of the spec.",
      undecidedChecks == 0
        ? nil
        : "The model checker could not decide \(undecidedChecks) of its checks; run `dsdesign verify`.",
    ].compactMap(\.self)
  }
}

extension ReportedVerdict.Status {
  init(_ status: Verdict.Status) {
    self =
      switch status {
      case .notReady: .notReady
      case .incomplete: .incomplete
      case .toVerify: .toVerify
      case .atRisk: .atRisk
      case .nothingSerious: .nothingSerious
      case .nothingFound: .nothingFound
      }
  }
}
