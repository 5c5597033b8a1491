import Diagnostics
import Markup
import ProtocolModel
import ProtocolTesting

/// The result of a protocol test as JUnit XML, with a test for each scripted schedule and each assertion.
package struct TestJUnit {
  private enum Outcome {
    case passed
    case failed(String, details: [String])
    case skipped(String)
  }

  private typealias Case = (group: String, name: String, span: SourceSpan, outcome: Outcome)

  private static let width = 120

  private let report: TestReport

  private init(_ report: TestReport) { self.report = report }

  private func failure(_ counterexample: TestReport.Counterexample, foundBy origin: String)
    -> Outcome
  {
    let lines = TestText(report, width: Self.width).lines(of: counterexample, foundBy: origin)
    return .failed(
      "\(counterexample.violation.name) is violated",
      details: lines + (counterexample.script.map { [""] + $0 } ?? []))
  }

  private var cases: [Case] {
    let unfinished = Outcome.skipped(
      report.isViolated ? "the search stopped at a violation" : "no random schedule ran")
    let found = report.counterexample
    var cases: [Case] = report.scripts.map { script in
      (
        "schedules", script.schedule.name, script.schedule.span,
        script.counterexample.map { failure($0, foundBy: "this schedule") } ?? .passed
      )
    }
    if let found {
      cases.append(
        (
          "invariants", found.violation.name, found.violation.span,
          failure(found, foundBy: "seed \(report.seed)")
        ))
    }
    for invariant in report.file.always + report.file.finally
    where invariant.span != found?.violation.span {
      cases.append(
        ("invariants", invariant.name, invariant.span, report.isSearched ? .passed : unfinished))
    }
    for wanted in report.file.sometimes {
      let missing =
        report.isSearched ? Outcome.failed("it never happened", details: []) : unfinished
      cases.append(
        (
          "sometimes", wanted.name, wanted.span,
          report.coverage.witnessed.contains(wanted.name) ? .passed : missing
        ))
    }
    return cases
  }

  /// A document with a test suite for each report.
  package static func text(of reports: [TestReport]) -> String {
    let suites = reports.map { TestJUnit($0).suite }
    let totals = (0..<3).map { index in suites.reduce(0) { $0 + $1.counts[index] } }
    return """
      <?xml version="1.0" encoding="UTF-8"?>
      <testsuites name="dsdesign test" \(attributes(totals))>
      \(suites.map(\.text).joined())</testsuites>

      """
  }

  /// Formats the counts of total, failed and skipped tests, in that order, as XML attributes.
  private static func attributes(_ counts: [Int]) -> String {
    "tests=\"\(counts[0])\" failures=\"\(counts[1])\" errors=\"0\" skipped=\"\(counts[2])\" time=\"0\""
  }

  private var suite: (text: String, counts: [Int]) {
    var body = ""
    var failures = 0
    var skipped = 0
    let path = XML.quoted(report.file.source.name)
    let all = cases
    for test in all {
      body +=
        "    <testcase classname=\"\(test.group)\" name=\(XML.quoted(test.name)) file=\(path) line=\"\(report.file.location(test.span).start.line)\" time=\"0\""
      switch test.outcome {
      case .passed: body += "/>\n"
      case .failed(let message, let details):
        failures += 1
        body +=
          "><failure message=\(XML.quoted(message))>\(XML.text(details.joined(separator: "\n")))</failure></testcase>\n"
      case .skipped(let reason):
        skipped += 1
        body += "><skipped message=\(XML.quoted(reason))>\(XML.text(reason))</skipped></testcase>\n"
      }
    }
    let counts = [all.count, failures, skipped]
    return (
      "  <testsuite name=\(path) \(Self.attributes(counts))>\n\(body)  </testsuite>\n", counts
    )
  }
}
