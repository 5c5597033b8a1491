import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// The result for a key that asks for something, but is not a `StatedRequirement`: a key such as
/// `written_in` or `rate_limit`, or a need that a blueprint must meet.
package struct KeyResult: Sendable {
  package let path: [String]
  /// The key with its value.
  package let text: String
  package let conclusion: Conclusion
  /// The finding that explains a failure.
  package var finding: Finding?
  package var isAccepted = false
  /// The `accepted_risks` entry for a result that is not verified. It may have expired.
  package var acceptance: AcceptedRisk?

  /// The name of the result, if it is not the last key of `path`.
  var name: String?

  package var key: String { name ?? path[path.count - 1] }
  package var riskID: String { RequirementKind.riskID(of: key) }
  /// The entry that has the key; `nil` for the whole system.
  package var owner: String? { path.count > 2 ? path[1] : nil }
}

extension KeyResult {
  package init(_ path: [String], _ value: YAMLValue, _ conclusion: Conclusion) {
    let key = path[path.count - 1]
    let isShort = value != "true" && value.items.allSatisfy(\.entries.isEmpty)
    self.init(
      path: path, text: isShort ? "\(key): \(YAMLText.flow(value))" : key, conclusion: conclusion)
  }
}

extension Analysis {
  /// The results for the keys of the spec that are not among `requirements.stated`.
  package var keyResults: [KeyResult] {
    let all =
      BlueprintNeeds(analysis: self).results + KeyChecks(self).results
      + ExclusionChecks(analysis: self).results
    let risks = AcceptedRisks(description, today: options.today)
    return all.map { result in
      guard result.conclusion.status == .notShown,
        let entry = risks.acceptance(of: [result.riskID], subject: result.owner ?? "")
      else { return result }
      var result = result
      (result.acceptance, result.isAccepted) = (entry, result.isAccepted || !entry.isExpired)
      return result
    }
  }

  /// The result with the finding that explains it, and accepted if that finding is.
  func attributing(_ result: KeyResult, to finding: Finding?) -> KeyResult {
    var result = result
    result.finding = finding
    result.isAccepted = finding.map { $0.isAccepted || suppressed.contains(identical: $0) } == true
    return result
  }
}
