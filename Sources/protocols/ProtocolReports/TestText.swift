import Diagnostics
import ProtocolModel
import ProtocolTesting
import TextFormatting

/// The result of a protocol test, for a terminal.
package struct TestText {
  /// The maximum number of coverage gaps to list, such as steps that never ran.
  private static let gapLimit = 12

  private let report: TestReport
  private let width: Int

  package init(_ report: TestReport, width: Int) {
    self.report = report
    self.width = width
  }

  package var text: String {
    let scripted = report.scripts.compactMap { script in
      script.counterexample.map {
        lines(of: $0, foundBy: "the schedule \"\(script.schedule.name)\"")
      }
    }
    let found = report.counterexample.map {
      lines(of: $0, foundBy: "schedule \(report.coverage.schedules) of seed \(report.seed)")
        + script(of: $0)
    }
    let sections =
      [wrapped(headline)] + scripted + [found ?? [], neverHappened, notes, faults, gaps, mutants]
    return sections.filter { !$0.isEmpty }.map { $0.joined(separator: "\n") + "\n" }.joined(
      separator: "\n")
  }

  package var headline: String {
    let counts = [
      report.scripts.isEmpty ? nil : English.count(report.scripts.count, "scripted schedule"),
      report.coverage.schedules == 0
        ? nil : English.count(report.coverage.schedules, "random schedule"),
    ].compactMap(\.self)
    let violated =
      (report.scripts.compactMap(\.counterexample) + [report.counterexample].compactMap(\.self))
      .map(\.violation.name)
    if let first = violated.first {
      return
        "FAILED: \"\(first)\" is violated\(violated.count > 1 ? ", and \(violated.count - 1) more of the schedules fail" : "")."
    }
    guard !counts.isEmpty else {
      return "Nothing was tested, because the file has no scripted schedule."
    }
    let invariants = report.file.always.count + report.file.finally.count
    let held =
      invariants == 0
      ? "the file has no invariant, and no deadlock or unexpected error occurred"
      : "\(English.count(invariants, "invariant")) held"
    let tested = "\(held) in \(English.list(counts))"
    return report.passes
      ? "Passed: \(tested)\(report.isSearched && !report.file.sometimes.isEmpty ? ", and everything under `sometimes` happened" : "")."
      : "FAILED: \(English.count(report.neverHappened.count, "case")) under `sometimes` never happened, although \(tested)."
  }

  private func wrapped(_ text: String, indent: String = "") -> [String] {
    Text.wrapped(text, width: width, first: indent, rest: indent.isEmpty ? "" : indent + "  ")
  }

  private func line(_ span: SourceSpan) -> String {
    "line \(report.file.location(span).start.line)"
  }

  func lines(of counterexample: TestReport.Counterexample, foundBy origin: String) -> [String] {
    let violation = counterexample.violation
    let diagram = TraceDiagram(counterexample.trace, databases: report.file.databases.map(\.title))
    let note =
      diagram.isAbridged
      ? ["Runs that nothing interrupts are shown without their statements; --format json has them."]
      : []
    return wrapped(
      "\(report.file.source.name):\(report.file.location(violation.span).start.line): \(violation.name), in \(origin)"
    )
      + [""] + diagram.lines(width: width) + [""]
      + (violation.evidence + note).flatMap { wrapped($0) }
  }

  /// Returns the script that reproduces a counterexample, unwrapped so that it can be copied.
  private func script(of counterexample: TestReport.Counterexample) -> [String] {
    guard let lines = counterexample.script else {
      return [""]
        + wrapped(
          "This schedule does not recur on new tables. It may depend on the order of rows in a query without ORDER BY."
        )
    }
    guard !lines.isEmpty else {
      return [""] + wrapped("It needs no race and no fault: the requests run one after another.")
    }
    return [""]
      + wrapped(
        "To repeat it, add this under `schedules`, or use --save. After its last line, the remaining work runs in order."
      ) + [
        "", "  \(counterexample.scheduleName): |",
      ] + lines.map { "    " + $0 }
  }

  private func list(_ title: String, _ items: [String]) -> [String] {
    items.isEmpty ? [] : wrapped(title) + items.flatMap { wrapped($0, indent: "  ") }
  }

  private var neverHappened: [String] {
    list("Never happened:", report.neverHappened.map { "\(line($0.span)): \($0.name)" })
  }

  private var notes: [String] {
    list(
      "These lines of the schedules did not do what they say:",
      report.scripts.flatMap(\.notes).map { "\(line($0.span)): \($0.text)" })
  }

  private var faults: [String] {
    guard report.isSearched else { return [] }
    let counts = report.coverage.faultCounts.map {
      "\($0.name) \(NumberText.grouped(Int64($0.count)))"
    }
    return wrapped(
      "Seed \(report.seed), with up to \(English.count(report.file.concurrency, "run")) at once and \(English.count(report.faultLimit, "fault")) in each schedule. "
        + (counts.isEmpty
          ? "No fault occurred." : "Faults and rejections: \(counts.joined(separator: ", ")).")
        + (report.file.maxPause == 0 ? " No run stalled, because `max_pause` is 0." : "")
        + " A search can miss a bug; --schedules and --seed try more.")
  }

  private var gaps: [String] {
    guard !report.isViolated, report.isSearched || !report.scripts.isEmpty else { return [] }
    let all = report.gaps
    guard !all.isEmpty else {
      return wrapped("Every statement ran, and every condition was both true and false.")
    }
    let items = all.prefix(Self.gapLimit).map {
      "\(line($0.step.span)): \($0.kind == .neverRan ? "never ran" : "condition was \($0.kind.rawValue.replacing("-", with: " "))"): \(Self.clipped($0.step.text))"
    }
    return list(
      "Not covered:",
      items
        + (all.count > items.count
          ? ["and \(all.count - items.count) more, which --format json lists"] : []))
  }

  private var mutants: [String] {
    guard let all = report.mutants else { return [] }
    func count(_ status: String) -> Int { all.count { $0.result.status == status } }
    let parts = [
      "\(count("noticed")) broke an invariant",
      count("invalid") == 0 ? nil : "\(count("invalid")) made other SQL fail",
      count("excused") == 0
        ? nil : "\(count("excused")) had a `redundant:` comment",
    ].compactMap(\.self)
    let unnoticed = all.filter { $0.result.status == "unnoticed" }.map {
      "\(line($0.mutation.span)): \($0.mutation.kind.rawValue): \(Self.clipped($0.mutation.text))"
    }
    return wrapped(
      "Of \(English.count(all.count, "removal")) of a safeguard, \(English.list(parts)).")
      + list(
        "No invariant noticed these. Each is redundant, or needs another invariant or request:",
        unnoticed)
  }

  private static func clipped(_ text: String) -> String {
    text.count > 70 ? text.prefix(69) + "…" : text
  }
}

extension TestCoverage {
  var faultCounts: [(name: String, count: Int)] {
    (Fault.allCases.map { ($0.rawValue, faults[$0] ?? 0) } + [("stall", stalls)]).filter {
      $0.1 > 0
    }
  }
}

extension TestReport.Counterexample {
  /// A name for the counterexample's scripted schedule that needs no quotes as a YAML key.
  package var scheduleName: String {
    "breaks "
      + violation.name.filter { $0 != "'" }.split { !$0.isLetter && !$0.isNumber }.joined(
        separator: " ")
  }
}

extension TestReport.Mutant.Result {
  var status: String {
    switch self {
    case .noticed: "noticed"
    case .invalid: "invalid"
    case .excused: "excused"
    case .unnoticed: "unnoticed"
    }
  }

  var detail: String? {
    switch self {
    case .noticed(let text), .invalid(let text), .excused(let text): text
    case .unnoticed: nil
    }
  }
}
