import Diagnostics
import JSONDocument
import Knowledge

/// A JSON report from an earlier run. Only the parts that are read are validated.
package struct RecordedReport: Sendable {
  /// The version of the reports that are written. The members that baselines and diffs read mean the
  /// same in every version.
  package static let currentVersion: Int64 = 2

  package let fileName: String
  package let systemName: String
  package let findings: [RecordedFinding]
  package let document: JSONValue

  package var results: [ComparedResult] {
    (document["requirements"]?.items ?? []).compactMap { entry in
      entry["result"]?.text.flatMap(RequirementStatus.init).map {
        ComparedResult(
          path: entry["path"]?.text ?? "", statement: entry["requirement"]?.text ?? "", status: $0,
          reason: entry["reason"]?.text ?? "", finding: entry["finding"]?.text,
          isEstimate: entry["basis"]?.text == "estimate")
      }
    }
  }

  /// Reads a report from a file, or returns diagnostics if the file is not a report.
  package static func read(_ file: SourceFile) -> (RecordedReport?, [Diagnostic]) {
    let (document, problems) = JSONReader.read(file)
    guard let document, problems.isEmpty else {
      let first = problems.first
      return (
        nil,
        [
          Diagnostic(
            "not a JSON report: \(first?.message ?? "it cannot be read")",
            at: first?.location, fileName: file.name, help: creationHelp)
        ]
      )
    }
    return read(document, file.name)
  }

  private static let creationHelp =
    "create one with 'dsdesign analyze FILE --format json -o REPORT.json'"

  /// Reads a report from parsed JSON, or returns diagnostics if dsdesign did not write it.
  package static func read(_ document: JSONValue, _ fileName: String) -> (
    RecordedReport?, [Diagnostic]
  ) {
    func failed(_ message: String, _ help: String = creationHelp) -> (RecordedReport?, [Diagnostic])
    {
      (nil, [Diagnostic(message, at: nil, fileName: fileName, help: help)])
    }
    guard case .int(let version)? = document["dsdesign"],
      document["system"] != nil || document["operations"]?.items != nil,
      let listed = document["findings"]?.items
    else { return failed("this JSON is not a dsdesign report") }
    guard (1...currentVersion).contains(version) else {
      return failed(
        "this report has version \(version), but only versions 1 to \(currentVersion) are supported",
        "it was written by a newer dsdesign; use that version, or regenerate the report")
    }
    var findings: [RecordedFinding] = []
    for item in listed {
      guard let finding = RecordedFinding(item) else {
        return failed(
          item["fingerprint"]?.text == nil
            ? "a finding in this report has no fingerprint; the report was written by an older dsdesign"
            : "a finding in this report is missing its rule, subject or severity",
          "regenerate it with 'dsdesign analyze FILE --format json -o REPORT.json'")
      }
      findings.append(finding)
    }
    return (
      RecordedReport(
        fileName: fileName, systemName: document["system"]?["name"]?.text ?? "",
        findings: findings, document: document), []
    )
  }
}
