import DSDesignKit
import Design
import Foundation
import JSONDocument
import DataFormats
import Parallel
import ReportBuilder
import TestScale
import Testing
import Verification
import YAMLDocument

/// A spec and its analysis.
struct Sample: Sendable {
  /// The parts of a finding that do not depend on wording or layout.
  struct Claim: Hashable, CustomStringConvertible {
    let rule: String
    var subject: String
    let kind: SubjectKind
    let category: String
    let severity: Severity
    var isPresumed: Bool

    init(_ finding: Finding) {
      (rule, subject, kind) = (finding.rule.id, finding.subject.name, finding.subject.kind)
      (category, severity) = (finding.rule.category, finding.rule.severity)
      isPresumed = finding.isPresumed
    }

    var description: String { "\(rule)@\(subject) (\(severity)\(isPresumed ? ", presumed" : ""))" }
  }

  let file: SourceFile
  let spec: JSONValue
  let result: AnalysisResult
  let claims: Set<Claim>
  private let described: Once<Report>
  private let json: Once<JSONValue>

  init(_ text: String) throws { try self.init(SourceFile(name: "system.yaml", text: text)) }

  init(_ file: SourceFile) throws {
    let result = try Session().analyze([file], options: .init(), withChecklist: false)
    (self.file, self.result) = (file, result)
    spec = JSONValue(yaml: try #require(YAMLComposer.compose(file).0))
    claims = Set(result.findings.map(Claim.init))
    let described = Once { result.presented }
    self.described = described
    json = Once { result.jsonReport(described.value, withFixes: false).value }
  }

  var text: String { String(decoding: file.bytes, as: UTF8.self) }
  var report: JSONValue { json.value }

  /// The report's entry for each operation.
  var operations: [(name: String, entry: JSONValue)] {
    report[at: "operations"].list.map { ($0[at: "name"].word, $0) }
  }

  /// Analyzes an edited copy, or returns `nil` if the edit changes nothing.
  func edited(_ edit: (inout JSONValue) -> Void) throws -> Sample? {
    var copy = spec
    edit(&copy)
    return copy == spec ? nil : try Sample(JSONWriter.text(copy, pretty: true))
  }

  /// A name, and the services, data, stores and locks that it refers to, directly or indirectly.
  func components(of name: String) -> Set<String> {
    var names: Set = [name]
    for section in ["operations", "coordination", "data"] {
      for (_, entry) in spec[at: section].entries.filter({ names.contains($0.key) }) {
        names.formUnion(entry.leaves.filter { !spec[at: "operations"][at: $0].exists })
      }
    }
    return names
  }

  /// Whether a finding in one of the categories is about the operation or one of its components.
  func reports(_ categories: Set<String>, about operation: String) -> Bool {
    let names = components(of: operation)
    return claims.contains { names.contains($0.subject) && categories.contains($0.category) }
  }

  /// The findings that are more severe than every related finding of `original`.
  func regressions(from original: Sample, related: Set<String> = []) -> Set<Claim> {
    claims.filter { new in
      !original.claims.contains { old in
        (old.category == new.category || related.contains(old.category))
          && old.severity >= new.severity
          && (components(of: old.subject).contains(new.subject)
            || components(of: new.subject).contains(old.subject))
      }
    }
  }

  /// The result of each model check, and whether a finding reports it.
  var checks: [String: (result: Check.Result, isReported: Bool)] {
    described.value.analysis.verification.checks.reduce(into: [:]) {
      $0["\($1.property.rawValue) of \($1.subject)"] = (
        $1.result, $1.violations.contains { $0.isReported || $0.matters }
      )
    }
  }
}

/// The default report, without simulations.
func markdown(on text: String) throws -> String {
  try Sample(text).result.report(options: .init(evidence: .none))
}

/// The cases of one law in one spec.
struct Cases {
  private(set) var count = 0
  private(set) var violations: [(text: String, knownIssue: Comment?)] = []

  mutating func expect(
    _ holds: Bool, _ violation: @autoclosure () -> String, knownIssue: Comment? = nil
  ) {
    count += 1
    if !holds { violations.append((violation(), knownIssue)) }
  }

  mutating func expectSame(_ before: Set<Sample.Claim>, _ after: Set<Sample.Claim>) {
    expect(
      before == after, "removes \(before.subtracting(after)), adds \(after.subtracting(before))")
  }
}

private let specsPerLaw =
  ProcessInfo.processInfo.environment["COHERENCE_SPECS"].flatMap { Int($0) } ?? scaled(60)

private let samples = (0..<20 * specsPerLaw).map { seed in
  SharedFixture { try Sample(SpecGenerator.spec(seed: seed)) }
}

/// Checks a law on generated specs until enough of them have had a case, and fails if too few do.
///
/// - Parameter knownIssue: Why the law does not hold yet. Only violations are excused.
/// - Parameter minimum: For a law about a rare case, the specs that must have it among the first ones.
func checkLaw(
  inAtLeast minimum: Int? = nil, knownIssue: Comment? = nil,
  sourceLocation: Testing.SourceLocation = #_sourceLocation,
  _ law: (Sample, inout Cases) throws -> Void
) throws {
  var exercised = 0
  for (seed, fixture) in samples.enumerated()
  where exercised < specsPerLaw && (seed < specsPerLaw || exercised < minimum ?? .max) {
    let sample = try fixture.get()
    var cases = Cases()
    try law(sample, &cases)
    if cases.count > 0 { exercised += 1 }
    for violation in cases.violations {
      let reason = violation.knownIssue ?? knownIssue
      withKnownIssue(reason) {
        Issue.record(
          "seed \(seed): \(violation.text)\n\(sample.text)", sourceLocation: sourceLocation)
      } when: {
        reason != nil
      }
    }
  }
  #expect(
    exercised >= min(minimum ?? .max, specsPerLaw), "too few specs exercise the law",
    sourceLocation: sourceLocation)
}
