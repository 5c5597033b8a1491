import TextFormatting
import Knowledge
import Markup

package struct ReportedRequirement: Sendable {
  package typealias Status = RequirementStatus

  /// How the analysis reached a result.
  package struct Support: Sendable {
    package let basis: String
    /// The operations or data items that determine the result.
    package let subjects: [String]
    /// The fingerprint of the finding that explains the result.
    package let finding: String?

    package init(basis: String, subjects: [String], finding: String?) {
      (self.basis, self.subjects, self.finding) = (basis, subjects, finding)
    }
  }

  package let path: [String]
  /// The requirement's spec key and value, as a code span.
  package let text: String
  package let reason: String
  /// Further reasons, from operations that have the same status but not the same `reason`.
  package var otherReasons: [String] = []
  package let status: Status
  package var isAccepted = false

  /// The basis of the result; `nil` for a key that is no requirement, such as `home`, and for a blueprint's need.
  package var support: Support?

  package init(path: [String], text: String, reason: String, status: Status) {
    (self.path, self.text, self.reason, self.status) = (path, text, reason, status)
  }

  /// The operation or data item that has the requirement; `nil` for a system-wide requirement.
  package var owner: String? { path.count > 2 ? path[1] : nil }
}

extension [ReportedRequirement] {
  /// The requirements, with the operations or items that state them.
  package var names: String {
    if count > 1, let owner = self[0].owner, allSatisfy({ $0.owner == owner }) {
      return "\(Phrasing.joined(map(\.text))) for \(MarkdownText.code(owner))"
    }
    return groups(by: \.text).map { alike in
      let owners = alike.compactMap(\.owner)
      let names = Phrasing.subjects(owners, limit: 8, style: MarkdownText.code)
      let scope =
        owners.isEmpty ? "" : owners.count < alike.count ? ", also for \(names)" : " for \(names)"
      return alike[0].text + scope
    }.joined(separator: "; ")
  }
}
