import Analysis
import CommandReports
import Diagnostics
import Knowledge
import ReportBuilder

/// The outcome of applying fixes to a spec.
public struct FixResult: Sendable {
  /// The files of the spec after the fixes, in their original order.
  public let files: [SourceFile]
  /// The analysis of the original files.
  public let before: AnalysisResult
  /// The analysis of `files`.
  public let after: AnalysisResult
  /// The requested findings that are still reported.
  public var unfixed: [Finding] { skipped.map(\.finding) }
  package let applied: [FixSummary.Applied]
  package let skipped: [FixSummary.Skipped]

  /// Summarizes the applied and skipped fixes. `isPreview` means that no file is written.
  package func summary(isPreview: Bool) -> FixSummary {
    FixSummary(
      applied: applied, skipped: skipped, before: before.analysis, after: after.analysis,
      isPreview: isPreview, isPartOfAll: FixRequest.all.includes)
  }
}

extension Session {
  /// Applies fixes to copies of the files, starting with the most severe finding.
  ///
  /// A fix is kept only if an analysis of the edited spec shows that it closes its finding, weakens
  /// no guarantee and adds no finding of equal or higher severity.
  /// - Throws: Every error in the spec, and each name in the request that matches no open finding.
  public func fix(
    _ sources: [SourceFile], _ request: FixRequest = .settings, options: AnalysisOptions = .init()
  ) throws(DiagnosticError) -> FixResult {
    var options = options
    options.subjectsToFix = Set(request.names.flatMap(\.subjectNames))
    if request.names.isEmpty { options.remediesPerRule = .max }
    let before = try analyze(sources, options: options, withChecklist: false)
    let problems = request.names.compactMap { $0.problem(in: before.analysis) }
    guard problems.isEmpty else { throw DiagnosticError(problems) }
    var fixer = Fixer(session: self, request: request, before: before, current: before)
    return try fixer.run()
  }
}

/// Applies fixes in rounds, because one fix can close, reveal or change another. Each round applies
/// fixes that are independent of each other.
private struct Fixer {
  /// No new round starts once the spec's size in bytes, summed over all rounds, reaches this limit.
  private static let workLimit = 240_000

  let session: Session
  let request: FixRequest
  let before: AnalysisResult
  var current: AnalysisResult
  var applied: [FixSummary.Applied] = []
  /// Why fixes failed on the current spec, by fingerprint.
  var failures: [String: CheckedFix.Failure] = [:]
  var work = 0

  mutating func run() throws(DiagnosticError) -> FixResult {
    repeat {
      work += before.analysis.facts.file.bytes.count
    } while try applyRound() && work < Self.workLimit
    let skipped = requested.map { finding, fixes in
      FixSummary.Skipped(
        finding: finding, reason: fixes.isEmpty ? nil : failure(of: finding) ?? .notChecked)
    }
    return FixResult(
      files: current.analysis.facts.file.standardFiles, before: before, after: current,
      applied: applied,
      skipped: skipped)
  }

  private func failure(of finding: Finding) -> CheckedFix.Failure? {
    wasFixed(finding) ? .remains : failures[finding.fingerprint]
  }

  /// A finding that returns after its fix is not fixed again, so two fixes cannot undo each other.
  private func wasFixed(_ finding: Finding) -> Bool {
    applied.contains { $0.change.fixes[0].fix.finding.fingerprint == finding.fingerprint }
  }

  /// The open findings that the request covers, most severe first.
  private var requested: [(finding: Finding, fixes: [SpecFix])] {
    current.findings.filter { !$0.isAccepted }.sorted { $0.rule.severity > $1.rule.severity }
      .map {
        (finding: $0, fixes: current.analysis.proposedFixes(for: $0).filter(request.includes))
      }
      .filter { !$0.fixes.isEmpty || request.isNaming($0.finding) }
  }

  /// Checks and applies one round of fixes. Returns whether anything was left to try.
  private mutating func applyRound() throws(DiagnosticError) -> Bool {
    let report = current.presented
    let (checker, presenter) = (report.fixChecker, FindingPresenter(report))
    let open = requested.filter { failure(of: $0.finding) == nil }
    func independent(_ fixes: [SpecFix]) -> [Finding] {
      checker.scopes.value.batches(fixes).first?.map(\.finding) ?? []
    }
    var passed: [CheckedFix] = []
    if applied.isEmpty, failures.isEmpty, !request.names.isEmpty {
      // Try the report's patches first, since a related finding's patch may close a requested one.
      let shown = presenter.all().filter { $0.findings.contains(where: request.isNaming) }
        .flatMap(\.changes).flatMap(\.fixes).compactMap { patch in
          // Keep only patches that passed their check in isolation. This excludes patches that
          // depend on another step, and the options for resolving a conflict.
          report.checkedFix(for: patch.fix.finding).flatMap { $0.failure == nil ? $0 : nil }
        }
      passed = open.compactMap { finding, _ in
        report.stepFix(for: finding).flatMap {
          $0.fix.edits == report.checkedFix(for: finding)?.fix.edits ? nil : $0
        }
          ?? shown.first { $0.fix.finding === finding }
          ?? shown.first { $0.resolved.contains(finding.fingerprint) }
      }
    }
    let next = independent(open.compactMap(\.fixes.first))
    if passed.isEmpty, next.isEmpty {
      // Fall back to design patterns. They redesign an operation, so the user must name the
      // finding.
      let named = requested.map(\.finding).filter { request.isNaming($0) && !wasFixed($0) }
      let results = checker.checkFixes(of: named, minimumAnalyses: 4)
      passed = named.compactMap { results[$0.fingerprint] }.filter { $0.failure == nil }
      guard !passed.isEmpty else { return false }
    } else if passed.isEmpty {
      let fixes = open.filter { entry in next.contains { $0 === entry.finding } }.map(\.fixes)
      let results = checker.check(fixes, minimumAnalyses: 4)
      failures.merge(results.compactMapValues(\.failure).filter { $0.value != .notChecked }) { $1 }
      passed = next.compactMap { results[$0.fingerprint] }.filter { $0.failure == nil }
    }
    var chosen = independent(passed.map(\.fix))
    let together = passed.filter { checked in chosen.contains { $0 === checked.fix.finding } }
    let rejected = checker.failures(of: together)
    chosen = chosen.enumerated().filter {
      $0.offset == 0 || rejected[$0.element.fingerprint] == nil
    }.map(\.element)
    guard var editor = checker.applying([]), !chosen.isEmpty else { return true }
    var made: Set<[SpecEdit]> = []
    for checked in passed where chosen.contains(where: { $0 === checked.fix.finding }) {
      guard made.insert(checked.fix.edits).inserted,
        let edited = editor.applying([checked.fix].edits)
      else { continue }
      applied.append(
        FixSummary.Applied(
          change: presenter.change(checked),
          resolved: current.findings.filter { checked.resolved.contains($0.fingerprint) }.map(
            \.shortName),
          uncovered: checked.uncovered.map(\.name),
          shared: zip(editor.files, edited.files).flatMap(SharedValues.changed)))
      editor = edited
    }
    current = try session.analyze(
      editor.files, options: before.analysis.options, withChecklist: false)
    failures = [:]
    return true
  }
}
