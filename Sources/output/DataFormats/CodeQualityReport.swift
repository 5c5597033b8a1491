import Foundation
import JSONDocument
import Markup
import ReportModel

/// Renders findings as a GitLab Code Quality report for merge requests.
///
/// The format cannot mark a risk as accepted, so accepted risks are omitted. Baseline findings are
/// kept: GitLab does its own comparison with the target branch and would report them as fixed.
/// - Source: GitLab Docs, Code Quality report format.
package struct CodeQualityReport {
  private let result: ReportResult
  private let paths: RepositoryPaths
  private let gaps: [CoverageGap]

  package init(_ result: ReportResult, paths: RepositoryPaths, gaps: [CoverageGap] = []) {
    (self.result, self.paths, self.gaps) = (result, paths, gaps)
  }

  package func text() -> String {
    var counts: [String: Int] = [:]
    let entries = result.findings.value.filter { !$0.isAccepted }.map { finding -> JSONValue in
      // Include the path in the fingerprint, because GitLab deduplicates across all files in a
      // pipeline.
      let path = paths[finding.location.file]
      let name = finding.identity
      counts["\(path)\n\(name)", default: 0] += 1
      let identity = "\(path)\n\(name)\n\(counts["\(path)\n\(name)", default: 0])"
      let prefix = finding.isPresumed ? "Verify: " : ""
      return [
        "description": .string(prefix + finding.fullText),
        "check_name": .string(finding.rule.id), "fingerprint": .string(Self.digest(identity)),
        "severity": .string(Self.severity(finding)),
        "location": [
          "path": .string(path), "lines": ["begin": JSONValue(finding.location.start.line)],
        ],
      ]
    }
    let notes = gaps.map { gap -> JSONValue in
      let path = paths[name: gap.file]
      return [
        "description": .string(gap.message), "check_name": .string(CoverageGap.id),
        "fingerprint": .string(Self.digest("\(path)\n\(gap.message)")), "severity": "info",
        "location": ["path": .string(path), "lines": ["begin": JSONValue(gap.line)]],
      ]
    }
    return JSONWriter.text(.array(entries + notes), pretty: true) + "\n"
  }

  private static func severity(_ finding: ReportedFinding) -> String {
    guard finding.countsForGate else { return "info" }
    return switch finding.rule.severity {
    case .critical: "blocker"
    case .high: "critical"
    case .medium: "major"
    case .low: "minor"
    case .note: "info"
    }
  }

  private static func digest(_ text: String) -> String {
    SHA256.digest(of: Array(text.utf8)).prefix(16).map { String(format: "%02x", $0) }.joined()
  }
}
