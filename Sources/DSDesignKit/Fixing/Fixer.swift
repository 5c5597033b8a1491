import Analysis
import Diagnostics
import Knowledge
import Reporting

/// The outcome of applying fixes to a spec.
public struct FixResult: Sendable {
  /// A fix that was applied and then confirmed by analyzing the modified spec.
  package struct Applied: Sendable {
    /// The changes to make in the real system.
    package let changes: [PresentedFinding.Change]
    /// The findings that the fix resolves, each written as `RULE@SUBJECT`.
    package let resolved: [String]
    /// The less severe findings that are reported in place of the resolved findings.
    package let uncovered: [String]
    /// The paths of the values that the fix changes through a YAML anchor.
    package let shared: [String]
  }

  /// A finding whose fix was requested but not applied.
  package struct Skipped: Sendable {
    package enum Reason: Sendable, Equatable {
      case noFix
      /// The value comes from an alias or is written in a form that cannot be edited.
      case notEditable
      case remains
      /// The fix would introduce the named finding, which is at least as severe as the one that it
      /// fixes.
      case adds(String)
      case limit
    }

    package let finding: Finding
    package let reason: Reason
  }

  /// The files of the spec after the fixes, in their original order.
  public let files: [SourceFile]
  /// The analysis of the original files.
  public let before: AnalysisResult
  /// The analysis of `files`.
  public let after: AnalysisResult
  /// The requested findings that are still reported.
  public var unfixed: [Finding] { skipped.map(\.finding) }
  package let applied: [Applied]
  package let skipped: [Skipped]
}

extension Session {
  /// Applies fixes to copies of the files, starting with the most severe finding.
  ///
  /// The spec is analyzed again after each fix. A fix is kept only if it resolves its finding and
  /// introduces no finding of equal or higher severity.
  /// - Throws: Every error in the spec, and each name in the request that matches no open finding.
  public func fix(
    _ sources: [SourceFile], _ request: FixRequest = .settings, options: AnalysisOptions = .init()
  ) throws(DiagnosticError) -> FixResult {
    var options = options
    options.subjectsToFix = Set(request.names.flatMap(\.subjectNames))
    let before = try analyze(sources, options: options, withChecklist: false)
    let problems = request.names.compactMap { $0.problem(in: before.analysis) }
    guard problems.isEmpty else { throw DiagnosticError(problems) }
    var fixer = Fixer(
      session: self, options: options, request: request,
      current: Fixer.State(files: sources, result: before))
    fixer.run()
    return FixResult(
      files: fixer.current.files, before: before, after: fixer.current.result,
      applied: fixer.applied, skipped: fixer.skipped)
  }
}

private struct Fixer {
  struct State {
    let files: [SourceFile]
    let result: AnalysisResult

    /// All findings, including suppressed ones, so that a fix cannot introduce a finding unnoticed.
    var findings: [Finding] { result.findings + result.analysis.suppressed }

    /// Returns the findings that are absent from `other`, or that are less severe or only
    /// unconfirmed in `other`.
    func findings(notIn other: State) -> [Finding] {
      let known = Dictionary(grouping: other.findings, by: \.fingerprint)
      return findings.filter { finding in
        !(known[finding.fingerprint] ?? []).contains {
          $0.rule.severity >= finding.rule.severity && (finding.isPresumed || !$0.isPresumed)
        }
      }
    }
  }

  /// The maximum number of times that the spec is analyzed again. Each analysis takes as long as
  /// producing a report.
  private static let maximumAnalyses = 200
  /// The maximum number of consecutive fixes that are applied to resolve one finding.
  private static let maximumSteps = 3

  let session: Session
  let options: AnalysisOptions
  let request: FixRequest
  var current: State
  var applied: [FixResult.Applied] = []
  var failures: [String: FixResult.Skipped.Reason] = [:]
  var analyses = 0

  private var requested: [Finding] {
    current.result.findings.filter { !$0.isAccepted && request.includes($0) }
  }

  var skipped: [FixResult.Skipped] {
    requested.filter { $0.offersFix || !request.names.isEmpty }.map { finding in
      let reason = failures[finding.fingerprint] ?? (finding.offersFix ? .limit : .noFix)
      return FixResult.Skipped(finding: finding, reason: reason)
    }
  }

  /// Applies fixes repeatedly until nothing changes, because one fix can unblock another.
  mutating func run() {
    var done: Set<String> = []
    var tried: Set<String> = []
    var appliedBeforePass = 0
    while analyses < Self.maximumAnalyses {
      let open = requested.filter { $0.offersFix && !tried.contains($0.fingerprint) }
      let worst = open.map(\.rule.severity).max()
      guard let finding = open.first(where: { $0.rule.severity == worst }) else {
        if applied.count == appliedBeforePass { return }
        (tried, appliedBeforePass) = (done, applied.count)
        continue
      }
      tried.insert(finding.fingerprint)
      failures[finding.fingerprint] = apply(finding)
      if failures[finding.fingerprint] == nil { done.insert(finding.fingerprint) }
    }
  }

  /// Applies a finding's fix, followed by the fix for any finding that prevents the change from
  /// being kept.
  ///
  /// - Returns: The reason that nothing was changed, or `nil` if the fix was applied.
  private mutating func apply(_ target: Finding) -> FixResult.Skipped.Reason? {
    var (state, finding) = (current, target)
    var changes: [PresentedFinding.Change] = []
    var failure = FixResult.Skipped.Reason.notEditable
    for _ in 0..<Self.maximumSteps {
      guard let next = fixing(finding, in: state) else { break }
      changes += FindingPresenter(Report(state.result.analysis)).present(finding).changes
      state = next
      let added = state.findings(notIn: current)
      let remaining = state.findings.first { $0.fingerprint == target.fingerprint }
      guard
        let obstacle = remaining ?? added.first(where: { $0.rule.severity >= target.rule.severity })
      else {
        record(state, changes: changes, uncovered: added)
        return nil
      }
      failure = remaining == nil ? .adds(obstacle.shortName) : .remains
      guard request.includes(obstacle) else { break }
      finding = obstacle
    }
    return failure
  }

  private mutating func fixing(_ finding: Finding, in state: State) -> State? {
    guard let fix = finding.fix else { return nil }
    analyses += 1
    let files = state.files.map { fix.applied(to: $0) }
    let result = try? session.analyze(files, options: options, withChecklist: false)
    return result.map { State(files: files, result: $0) }
  }

  private mutating func record(
    _ state: State, changes: [PresentedFinding.Change], uncovered: [Finding]
  ) {
    let remaining = Set(state.findings.map(\.fingerprint))
    let resolved = current.result.findings.filter { !remaining.contains($0.fingerprint) }
    applied.append(
      FixResult.Applied(
        changes: changes, resolved: resolved.map(\.shortName),
        uncovered: uncovered.map(\.shortName),
        shared: zip(current.files, state.files).flatMap { SharedValues.changed(from: $0, to: $1) }))
    current = state
  }
}
