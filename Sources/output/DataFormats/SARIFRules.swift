import Diagnostics
import JSONDocument
import Knowledge
import Markup
import ReportModel
import TextFormatting

/// SARIF metadata for the distinct rules that produced findings.
struct SARIFRules {
  private var indices: [String: Int] = [:]
  /// The first finding of each rule.
  private var firsts: [ReportedFinding] = []

  init(_ findings: [ReportedFinding]) {
    for finding in findings where indices[finding.rule.id] == nil {
      indices[finding.rule.id] = firsts.count
      firsts.append(finding)
    }
  }

  /// The index of a finding's rule in `metadata`.
  func index(of finding: ReportedFinding) -> Int { indices[finding.rule.id] ?? 0 }

  var metadata: JSONValue { .array(firsts.map { describe($0.rule, $0.help.value) }) }

  /// The SARIF level for a severity.
  static func level(_ severity: Severity) -> String {
    switch severity {
    case .critical, .high: "error"
    case .medium: "warning"
    case .low, .note: "note"
    }
  }

  private func describe(_ rule: FindingRule, _ texts: ReportedFinding.Help) -> JSONValue {
    let why = MarkdownText.plain(texts.why)
    let help = help(rule, texts)
    return [
      "id": .string(rule.id), "name": .string(Self.pascalCase(rule.id)),
      "shortDescription": [
        "text": .string(
          SARIFText.message(English.capitalized(MarkdownText.plain(rule.title))))
      ],
      "fullDescription": ["text": .string(SARIFText.message(why))],
      "help": [
        "text": .string(
          SARIFText.message(
            help.split(separator: "\n").map { line in
              MarkdownText.plain(String(line))
            }.joined(separator: "\n"))),
        "markdown": .string(SARIFText.message(help)),
      ],
      "defaultConfiguration": ["level": .string(Self.level(rule.severity))],
      "properties": [
        "tags": ["distributed-systems", .string(rule.category)],
        "severity": .string(rule.severity.rawValue), "precision": "high",
        "problem.severity": .string(
          rule.severity < .medium ? "recommendation" : Self.level(rule.severity)),
      ],
    ]
  }

  /// The rule's rationale, fix, exceptions and sources.
  private func help(_ rule: FindingRule, _ texts: ReportedFinding.Help) -> String {
    var parts = [texts.why, "**Fix.** \(texts.fix)"]
    if let exceptions = texts.exceptions { parts.append("**Exceptions.** \(exceptions)") }
    parts.append("**Sources.**\n\n" + texts.sources.map { "- \($0)" }.joined(separator: "\n"))
    parts.append("`dsdesign explain \(rule.id)` shows the condition and an example.")
    return parts.joined(separator: "\n\n")
  }

  private static func pascalCase(_ id: String) -> String {
    id.split(separator: "-").map { English.capitalized(String($0)) }.joined()
  }
}
