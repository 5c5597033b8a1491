import Analysis
import ArgumentParser
import DataFormats
import DSDesignKit
import Diagnostics
import Knowledge
import Markup
import ReportBuilder
import ReportModel
import SystemIO

/// Options that decide which findings fail a run.
struct Gate: ParsableArguments {
  enum FailOn: String, CaseIterable, ExpressibleByArgument {
    case critical, high, medium, low, note, never

    var severity: Severity? { Severity(rawValue: rawValue) }
  }

  @Option(
    help:
      "Exit with 1 if a finding is at or above this severity: critical, high, medium, low, note or never. Defaults to never, or to note with --baseline."
  )
  var failOn: FailOn?

  @Option(
    help: ArgumentHelp(
      "An earlier JSON report. Only findings that are new since then fail the run.",
      valueName: "report.json"), completion: .file(extensions: ["json"]))
  var baseline: String?

  @Flag(
    help:
      "Also count findings to verify, treating a protection that the spec does not mention as missing."
  )
  var countPresumed = false

  @Flag(help: "Report only: findings never fail the run.")
  var exitZero = false

  @Flag(
    help:
      "Omit accepted risks and known findings from SARIF, because GitHub would show them as open alerts."
  )
  var openOnly = false

  /// The maximum number of findings to list on standard error.
  private static let shown = 20

  /// The lowest severity that fails the run; `nil` if no finding does.
  var threshold: Severity? { (failOn ?? (baseline == nil ? .never : .note)).severity }

  /// Fills in options from the configuration file if the command line omits them.
  func completed(by configuration: ProjectConfiguration) -> Gate {
    var gate = self
    gate.failOn = failOn ?? configuration.failOn.flatMap(FailOn.init(rawValue:))
    gate.baseline = baseline ?? configuration.baseline
    gate.countPresumed = countPresumed || configuration.countsPresumed
    gate.openOnly = openOnly || configuration.isOpenOnly
    return gate
  }

  /// Throws an error if both the spec and the baseline would be read from standard input.
  func validate(inputs: [String]) throws(DiagnosticError) {
    if inputs.contains("-"), baseline == "-" {
      throw DiagnosticError(
        "the spec and the baseline cannot both be read from standard input", file: "--baseline")
    }
  }

  func triage(_ analysis: Analysis) throws(DiagnosticError) -> Triage {
    guard let baseline else { return Triage(analysis.findings) }
    let (report, problems) = RecordedReport.read(try Files.read(baseline, kind: .report))
    guard let report else { throw DiagnosticError(problems) }
    let renamed = report.renamed(toMatch: analysis.findings + analysis.suppressed)
    return Triage(analysis.findings, since: renamed, suppressed: analysis.suppressed)
  }

  /// Indices of the findings that fail the run.
  private func failing(_ analysis: Analysis, _ triage: Triage) -> [Int] {
    guard let threshold else { return [] }
    return countable(triage.open, analysis).filter {
      analysis.findings[$0].rule.severity >= threshold
    }
  }

  /// Filters `findings` to those that can fail a run.
  private func countable(_ findings: [Int], _ analysis: Analysis) -> [Int] {
    countPresumed ? findings : findings.filter { analysis.findings[$0].countsForGate }
  }

  /// Whether the run fails. `hasGaps` means that a strict scan is incomplete, which also fails it.
  func isFailed(_ analysis: Analysis, _ triage: Triage, hasGaps: Bool = false) -> Bool {
    !exitZero && (hasGaps || !failing(analysis, triage).isEmpty)
  }

  /// Prints the new findings to standard error, because the report itself lists both new and
  /// existing findings.
  func reportNewFindings(_ analysis: Analysis, _ triage: Triage) {
    guard triage.isCompared else { return }
    let shown = Self.shown
    let open = countable(triage.open, analysis)
    var diagnostics = open.prefix(shown).map { index in
      let finding = analysis.findings[index]
      return Diagnostic(
        .warning,
        "\(statusLabel(triage.statuses[index])): \(finding.rule.severity.rawValue) · \(finding.rule.id) · \(finding.subject.name)",
        at: finding.location)
    }
    if open.count > shown {
      diagnostics.append(
        Diagnostic(
          .note, "\(open.count - shown) more findings are new since \(baseline ?? "")", at: nil,
          fileName: analysis.facts.file.name))
    }
    Terminal.report(diagnostics)
  }

  /// Lists on standard error the findings that fail the run, because the advice for a new system does
  /// not name their rules.
  func reportFailure(_ analysis: Analysis, _ triage: Triage) {
    guard !exitZero, !triage.isCompared, let threshold,
      case let failing = failing(analysis, triage),
      !failing.isEmpty
    else { return }
    let lines = failing.prefix(Self.shown).map { index in
      let finding = analysis.findings[index]
      return
        "  \(LocationText.text(finding.location).filter { $0 != "`" }): \(finding.rule.severity.rawValue) · \(finding.rule.id) · \(finding.subject.name)"
    }
    let more = failing.count > Self.shown ? ["  and \(failing.count - Self.shown) more"] : []
    let head =
      "--fail-on \(threshold.rawValue): the spec has \(Phrasing.count(failing.count, "such finding"))."
    Terminal.printError(([head] + lines + more).map { Terminal.sanitized($0) + "\n" }.joined())
  }

  private func statusLabel(_ status: FindingStatus) -> String {
    switch status {
    case .open(.acceptanceExpired): "no longer accepted"
    case .open(.moreSevere): "more severe than before"
    default: "new"
    }
  }
}
