import Diagnostics
import Knowledge
import Markup
import ReportModel
import TextFormatting

/// Renders findings as JUnit XML, which CI systems display as test results.
///
/// Each finding is a test whose class is the subject and whose name is the rule. A subject with no
/// findings gets one passing test, so the totals show how much was checked.
package struct JUnitReport {
  private let result: ReportResult
  private let threshold: Severity?
  private let countsPresumed: Bool
  private let paths: RepositoryPaths
  private let gaps: [CoverageGap]

  /// Creates a report in which findings at or above `threshold` fail, or all findings if it is
  /// `nil`.
  ///
  /// Less severe findings pass, with their text as the test's output. Presumed findings are skipped
  /// unless `countsPresumed` is true.
  package init(
    _ result: ReportResult, threshold: Severity?, countsPresumed: Bool = false,
    paths: RepositoryPaths = [:], gaps: [CoverageGap] = []
  ) {
    (self.result, self.paths, self.gaps) = (result, paths, gaps)
    (self.threshold, self.countsPresumed) = (threshold, countsPresumed)
  }

  private struct Case {
    enum Outcome { case passes, passesWithOutput, fails, skipped }

    let outcome: Outcome
    let xml: String
  }

  private struct Suite {
    let name: String
    var cases: [Case] = []

    func count(_ outcome: Case.Outcome) -> Int { cases.count { $0.outcome == outcome } }

    var counts: String { JUnitReport.counts([self]) }
  }

  package func text() -> String {
    let suites =
      suites() + (gaps.isEmpty ? [] : [Suite(name: "coverage", cases: gaps.map(skipped))])
    let name = "dsdesign: \(result.system.name)"
    var text = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
    text += "<testsuites name=\(XML.quoted(name)) \(Self.counts(suites))>\n"
    for (index, suite) in suites.enumerated() {
      text += "  <testsuite name=\(XML.quoted(suite.name)) \(suite.counts)>\n"
      if index == 0 {
        let summary = XML.quoted(gaps.preface + result.countsSentence)
        text += "    <properties><property name=\"summary\" value=\(summary)/></properties>\n"
      }
      for test in suite.cases { text += test.xml }
      text += "  </testsuite>\n"
    }
    return text + "</testsuites>\n"
  }

  private static func counts(_ suites: [Suite]) -> String {
    func sum(_ count: (Suite) -> Int) -> Int { suites.reduce(0) { $0 + count($1) } }
    return
      "tests=\"\(sum { $0.cases.count })\" failures=\"\(sum { $0.count(.fails) })\" errors=\"0\" skipped=\"\(sum { $0.count(.skipped) })\" time=\"0\""
  }

  /// Returns one test suite for each subject kind, in a fixed order. Subjects appear in the same
  /// order as in the spec.
  private func suites() -> [Suite] {
    let found = Dictionary(grouping: result.findings.value, by: \.subject.path)
    return SubjectKind.allCases.compactMap { kind in
      var suite = Suite(name: kind.rawValue)
      for subject in result.subjects.value where subject.kind == kind {
        let findings = found[subject.path] ?? []
        suite.cases += findings.isEmpty ? [clean(subject)] : findings.map(test)
      }
      return suite.cases.isEmpty ? nil : suite
    }
  }

  private func skipped(_ gap: CoverageGap) -> Case {
    let path = XML.quoted(paths[name: gap.file])
    return Case(
      outcome: .skipped,
      xml:
        "    <testcase classname=\(path) name=\"\(CoverageGap.id)\" file=\(path) line=\"\(gap.line)\" time=\"0\">"
        + "<skipped message=\(XML.quoted(gap.message))>\(XML.text(gap.message))</skipped></testcase>\n"
    )
  }

  private func clean(_ subject: ReportedSubject) -> Case {
    Case(
      outcome: .passes,
      xml: element(
        subject, "no-finding", subject.location, nil))
  }

  private func test(_ finding: ReportedFinding) -> Case {
    func test(_ outcome: Case.Outcome, _ body: String) -> Case {
      Case(
        outcome: outcome,
        xml: element(finding.subject, finding.rule.id, finding.location, body))
    }
    // Write the reason twice, because some tools show the attribute but GitLab shows the element's
    // content.
    func skipped(_ reason: String) -> Case {
      let text = XML.text("\(reason)\n\(details(finding))")
      return test(.skipped, "<skipped message=\(XML.quoted(reason))>\(text)</skipped>")
    }
    switch finding.status {
    case .accepted:
      let until = finding.acceptance?.until.map { " until \($0)" } ?? ""
      let because = finding.acceptance?.because.map { ": \(VisibleText.line($0))" } ?? ""
      return skipped("accepted\(until)\(because)")
    case .known: return skipped("known: already in the baseline")
    case .open where !finding.countsForGate && !countsPresumed:
      return skipped("to verify: not specified in the spec")
    case .open where finding.rule.severity < (threshold ?? .note):
      return test(
        .passesWithOutput, "<system-out>\(XML.text(details(finding)))</system-out>")
    case .open:
      return test(
        .fails,
        "<failure message=\(XML.quoted(finding.message)) type=\"\(finding.rule.severity.rawValue)\">\(XML.text(details(finding)))</failure>"
      )
    }
  }

  private func details(_ finding: ReportedFinding) -> String {
    let start = finding.location.start
    return
      "\(finding.rule.severity.rawValue): \(finding.fullText)\n\(paths[finding.location.file]):\(start.line):\(start.column)\ndsdesign explain \(finding.rule.id)"
  }

  private func element(
    _ subject: ReportedSubject, _ name: String, _ location: SourceLocation, _ body: String?
  )
    -> String
  {
    let (path, line) = (paths[location.file], location.start.line)
    let start =
      "    <testcase classname=\(XML.quoted(subject.path)) name=\(XML.quoted(name)) file=\(XML.quoted(path)) line=\"\(line)\" time=\"0\""
    return body.map { "\(start)>\($0)</testcase>\n" } ?? "\(start)/>\n"
  }
}
