import Diagnostics
import Knowledge
import ReportModel

/// Renders findings as GitHub workflow commands, which appear as annotations on the relevant lines.
///
/// Baseline findings become notices. Accepted risks are only counted, because the annotated file
/// already lists them.
/// - Source: GitHub Docs, Workflow commands for GitHub Actions.
package struct GitHubAnnotations {
  private let result: ReportResult
  private let paths: RepositoryPaths
  private let gaps: [CoverageGap]

  package init(_ result: ReportResult, paths: RepositoryPaths = [:], gaps: [CoverageGap] = []) {
    (self.result, self.paths, self.gaps) = (result, paths, gaps)
  }

  /// Returns one workflow command per line, most severe first, followed by a summary line.
  package func text() -> String {
    let open = result.openFindings
    let known = result.findings.value.filter { $0.status == .known }
    let lines =
      open.map {
        command(
          $0.countsForGate ? level($0.rule.severity) : "notice", $0,
          $0.isPresumed ? "to verify · " : "")
      }
      + known.map { command("notice", $0, "known · ") } + gaps.map(warning)
    // GitHub shows only ten annotations per level and step, so the last line gives the totals.
    return (lines + ["dsdesign: \(gaps.preface)\(result.countsSentence)"]).joined(
      separator: "\n") + "\n"
  }

  private func warning(_ gap: CoverageGap) -> String {
    let place = "file=\(Self.escaped(property: paths[name: gap.file])),line=\(gap.line),"
    return "::warning \(gap.file == "<stdin>" ? "" : place)title=\(CoverageGap.id)::"
      + Self.escaped(gap.message)
  }

  private func level(_ severity: Severity) -> String {
    switch severity {
    case .critical, .high: "error"
    case .medium: "warning"
    case .low, .note: "notice"
    }
  }

  private func command(_ level: String, _ finding: ReportedFinding, _ prefix: String) -> String {
    let location = finding.location.firstLine
    let (start, end) = (location.start, location.end)
    var properties: [(String, String)] = []
    let path = paths[location.file]
    if path != "<stdin>" {
      properties = [
        ("file", path), ("line", "\(start.line)"), ("endLine", "\(end.line)"),
        ("col", "\(start.column)"), ("endColumn", "\(end.column)"),
      ]
    }
    properties.append(
      ("title", "\(prefix)\(finding.rule.severity.rawValue) · \(finding.rule.id)"))
    let listed = properties.map { "\($0.0)=\(Self.escaped(property: $0.1))" }
    return
      "::\(level) \(listed.joined(separator: ","))::\(Self.escaped(finding.fullText))"
  }

  /// Escapes a command's message: line breaks, terminal control characters and `%`.
  static func escaped(_ text: String) -> String {
    text.replacing("%", with: "%25").unicodeScalars.reduce(into: "") { result, scalar in
      switch scalar {
      case "\r": result += "%0D"
      case "\n": result += "%0A"
      default: result += Text.escapedForTerminal(String(scalar))
      }
    }
  }

  /// Escapes a property value, including the `:` and `,` delimiters.
  static func escaped(property text: String) -> String {
    escaped(text).replacing(":", with: "%3A").replacing(",", with: "%2C")
  }
}
