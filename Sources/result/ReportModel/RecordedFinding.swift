import JSONDocument
import Knowledge
import Markup

/// A finding read from a JSON report.
package struct RecordedFinding: ComparedFinding {
  /// Identifies the finding across runs.
  package let fingerprint: String
  package let rule: String
  /// The rule's category. Empty if the report does not include it.
  package let category: String
  package let subject: String
  /// The severity at the time of the report.
  package let severity: Severity
  package let message: String
  /// The source location, such as `system.yaml:12:5`.
  package let place: String?
  package let line: Int64?
  /// The first step of the fix, as Markdown.
  package let remedy: String?
  /// The line to add to the spec to declare the safeguard, which clears a presumed finding.
  package let settledBy: String?
  /// Whether the finding assumed that an unspecified safeguard is missing.
  package let isPresumed: Bool
  /// Whether the finding was an accepted risk that had not expired.
  package let isAccepted: Bool

  /// Fails if the fingerprint, rule, subject or severity is missing.
  init?(_ value: JSONValue) {
    guard let fingerprint = value["fingerprint"]?.text, let rule = value["rule"]?.text,
      let subject = value["subject"]?.text,
      let severity = value["severity"]?.text.flatMap(Severity.init(rawValue:))
    else { return nil }
    self.fingerprint = fingerprint
    self.rule = rule
    category = value["category"]?.text ?? ""
    self.subject = subject
    self.severity = severity
    message = value["message"]?.text ?? ""
    let location = value["location"] ?? .null
    if let file = location["file"]?.text, case .int(let line)? = location["line"],
      case .int(let column)? = location["column"]
    {
      place = "\(file):\(line):\(column)"
      self.line = line
    } else {
      (place, line) = (nil, nil)
    }
    remedy = Self.remedy(value)
    settledBy = value["presumption"]?["settled_by"]?.text
    isPresumed = value["basis"]?.text == "presumed"
    isAccepted = value["accepted"].map { $0["expired"]?.flag != true } ?? false
  }

  private static func remedy(_ finding: JSONValue) -> String? {
    let changes = (finding["remedy"]?["changes"]?.items ?? []).map { change in
      let setting = "\(change["setting"]?.text ?? ""): \(change["to"]?.text ?? "")"
      return "\(MarkdownText.code(setting)) on \(MarkdownText.code(change["store"]?.text ?? ""))"
    }
    guard changes.isEmpty else { return "Set \(Phrasing.joined(changes))." }
    return finding["instead"]?.text.map { Sentences.first(MarkdownText.inline($0)) }
  }
}
