import Algorithms
import Diagnostics
import JSONDocument
import Markup
import ReportModel
import TextFormatting

/// Renders findings as SARIF 2.1.0, for code scanning and editors.
///
/// Accepted risks are declared in the spec, so they become in-source suppressions with their
/// justification. An expired acceptance suppresses nothing.
/// - Source: OASIS, Static Analysis Results Interchange Format 2.1.0.
package struct SARIFReport {
  private let report: ReportResult
  private let version: String
  private let paths: RepositoryPaths
  private let isOpenOnly: Bool
  private let hashes: [String: LineHashes]
  private let gaps: [CoverageGap]

  /// Creates a report that names the given dsdesign version, such as `1.4.0`.
  ///
  /// - Parameter isOpenOnly: Whether to omit accepted and baseline findings, for tools that would
  ///   show them as open.
  package init(
    _ report: ReportResult, version: String, paths: RepositoryPaths = [:],
    isOpenOnly: Bool = false, gaps: [CoverageGap] = []
  ) {
    (self.report, self.version, self.paths) = (report, version, paths)
    (self.isOpenOnly, self.gaps) = (isOpenOnly, gaps)
    hashes = Dictionary(
      report.system.file.files.map { ($0.name, LineHashes($0.removedMark + $0.bytes)) }
    ) {
      first, _ in
      first
    }
  }

  /// The SARIF log, with a trailing newline.
  package func text() -> String {
    let shown = isOpenOnly ? report.openFindings : report.findings.value
    let rules = SARIFRules(shown)
    let results = shown.map { result($0, ruleIndex: rules.index(of: $0)) }
    let run: JSONValue = [
      "tool": [
        "driver": [
          "name": "dsdesign", "version": .string(version), "semanticVersion": .string(version),
          "shortDescription": ["text": "Reviews the design of a distributed system."],
          "rules": rules.metadata,
        ]
      ],
      "automationDetails": [
        "id": .string("dsdesign/\(FileURI.reference(paths[report.system.file]))/")
      ],
      "columnKind": "unicodeCodePoints",
      "invocations": [invocation],
      "results": .array(results), "properties": summary,
    ]
    let log: JSONValue = [
      "$schema":
        "https://docs.oasis-open.org/sarif/sarif/v2.1.0/os/schemas/sarif-schema-2.1.0.json",
      "version": "2.1.0", "runs": [run],
    ]
    return JSONWriter.text(log, pretty: true) + "\n"
  }

  private var invocation: JSONValue {
    guard !gaps.isEmpty else { return ["executionSuccessful": true] }
    let notifications = gaps.map { gap -> JSONValue in
      let place: JSONValue = [
        "artifactLocation": ["uri": .string(FileURI.reference(paths[name: gap.file]))],
        "region": ["startLine": JSONValue(gap.line)],
      ]
      return [
        "level": "warning", "locations": [["physicalLocation": place]],
        "message": ["text": .string(SARIFText.message(SARIFText.withoutLinks(gap.message)))],
      ]
    }
    return ["executionSuccessful": true, "toolExecutionNotifications": .array(notifications)]
  }

  private var summary: JSONValue {
    [
      "summary": .string(gaps.preface + report.countsSentence),
      "findings": JSONValue(report.counts.stated),
      "toVerify": JSONValue(report.counts.toVerify), "accepted": JSONValue(report.counts.accepted),
      "suppressed": JSONValue(report.counts.suppressed),
    ]
  }

  private func result(_ finding: ReportedFinding, ruleIndex: Int)
    -> JSONValue
  {
    let related = related(finding)
    var fingerprints: JSONObject = ["dsdesignFinding/v1": .string(finding.identity)]
    fingerprints["primaryLocationLineHash"] = hashes[finding.location.file.name]?[
      finding.location.start.line
    ].map(
      JSONValue.string)
    var result: JSONObject = [
      "ruleId": .string(finding.rule.id), "ruleIndex": JSONValue(ruleIndex),
      "level": .string(finding.countsForGate ? SARIFRules.level(finding.rule.severity) : "note"),
      "message": message(finding, linking: related.map(\.line)),
      "locations": [location(finding)],
      "relatedLocations": .array(related.map(\.location)),
      "partialFingerprints": .object(fingerprints),
      "suppressions": .array(suppressions(finding)),
    ]
    if report.isCompared { result["baselineState"] = .string(state(finding.status)) }
    var properties: JSONObject = [
      "severity": .string(finding.rule.severity.rawValue),
      "category": .string(finding.rule.category),
      "basis": finding.isPresumed ? "presumed" : "stated",
    ]
    properties["causedBy"] = finding.explanation.value.cause.map { .string($0.fingerprint) }
    result["properties"] = .object(properties)
    return .object(result)
  }

  /// Returns the finding's message with a link to each related line. GitHub shows a related
  /// location only if the message links to it.
  private func message(_ finding: ReportedFinding, linking lines: [Int]) -> JSONValue {
    let links = zip(1..., lines).uniqued(on: \.1).map {
      "[line \($0.1)](\($0.0))"
    }
    let see = links.isEmpty ? [] : ["See \(English.list(links))."]
    let text = [SARIFText.withoutLinks(finding.fullText)] + see
    return [
      "text": .string(SARIFText.message(text.joined(separator: " "))),
      "markdown": .string(
        SARIFText.message((finding.blocks + see).joined(separator: "\n\n"))),
    ]
  }

  private func state(_ status: FindingStatus) -> String {
    switch status {
    case .accepted(let isKnown): isKnown ? "unchanged" : "new"
    case .known: "unchanged"
    case .open(.new), .open(.notCompared): "new"
    case .open(.acceptanceExpired), .open(.moreSevere): "updated"
    }
  }

  // MARK: Locations

  private func location(_ finding: ReportedFinding) -> JSONValue {
    [
      "physicalLocation": place(finding.location),
      "logicalLocations": [
        [
          "name": .string(finding.subject.name),
          "fullyQualifiedName": .string(finding.subject.path),
          "kind": .string(finding.subject.kind.rawValue),
        ]
      ],
    ]
  }

  /// The spec locations of the facts that triggered the finding.
  private func related(_ finding: ReportedFinding) -> [(line: Int, location: JSONValue)] {
    var related: [(line: Int, location: JSONValue)] = []
    for (path, value, source) in finding.premises.value {
      guard source.span != finding.location.span || source.file !== finding.location.file else {
        continue
      }
      // Replace braces with parentheses, because some viewers show SARIF's escaped braces doubled.
      let shown = VisibleText.line(value).replacing("{", with: "(").replacing("}", with: ")")
      let text = SARIFText.message(SARIFText.withoutLinks("\(path) is \(shown)"))
      let location: JSONValue = [
        "id": JSONValue(related.count + 1), "physicalLocation": place(source),
        "message": ["text": .string(text)],
      ]
      related.append((source.start.line, location))
    }
    return related
  }

  private func place(_ source: SourceLocation) -> JSONValue {
    let location = source.firstLine
    let fileName = paths[location.file]
    let (start, end) = (location.start, location.end)
    var artifact: JSONObject = ["uri": .string(FileURI.reference(fileName))]
    if !FileURI.isAbsolute(fileName), fileName != "<stdin>" {
      artifact["uriBaseId"] = "%SRCROOT%"
    }
    return [
      "artifactLocation": .object(artifact),
      "region": [
        "startLine": JSONValue(start.line), "startColumn": JSONValue(start.column),
        "endLine": JSONValue(end.line), "endColumn": JSONValue(end.column),
      ],
    ]
  }

  private func suppressions(_ finding: ReportedFinding) -> [JSONValue] {
    guard finding.isAccepted, let accepted = finding.acceptance else { return [] }
    var suppression: JSONObject = ["kind": "inSource", "status": "accepted"]
    suppression["justification"] = .string(
      accepted.because.map { VisibleText.line($0) } ?? "accepted; no reason given")
    suppression["location"] = accepted.location.map { ["physicalLocation": place($0)] }
    if let until = accepted.until { suppression["properties"] = ["until": .string(until)] }
    return [.object(suppression)]
  }
}

/// Escapes text for SARIF.
enum SARIFText {
  /// Doubles braces, which would otherwise be read as placeholders (§3.11.5).
  static func message(_ text: String) -> String {
    text.replacing("{", with: "{{").replacing("}", with: "}}")
  }

  /// Escapes brackets if plain text contains the syntax of an embedded link (§3.11.6).
  static func withoutLinks(_ text: String) -> String {
    guard text.utf8.firstRange(of: "](".utf8) != nil else {
      return text
    }
    return text.unicodeScalars.map { "[]\\".unicodeScalars.contains($0) ? "\\\($0)" : "\($0)" }
      .joined()
  }
}
