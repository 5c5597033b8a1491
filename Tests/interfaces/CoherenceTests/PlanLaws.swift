import Analysis
import DSDesignKit
import Design
import Knowledge
import Parallel
import ReportBuilder
import SystemGraph
import TestScale
import Testing

/// The plan ends where the report says, as judged by typing in the printed patches.
struct PlanLaws {
  /// Applies the hunks of a printed patch by their line numbers. Returns `nil` if a line does not match.
  private func applying(_ patch: String, to lines: [Substring]) -> [Substring]? {
    var lines = lines
    for hunk in patch.split(separator: "\n@@").reversed() {
      let rows = hunk.split(separator: "\n")
      guard let number = rows[0].firstMatch(of: /:(\d+) @@/).flatMap({ Int($0.1) }) else {
        return nil
      }
      let old = rows.dropFirst().filter { $0.first != "+" }.map { $0.dropFirst() }
      guard lines.dropFirst(number - 1).starts(with: old) else { return nil }
      lines.replaceSubrange(
        number - 1..<number - 1 + old.count,
        with: rows.dropFirst().filter { $0.first != "-" }.map { $0.dropFirst() })
    }
    return lines
  }

  private func results(_ analysis: Analysis) -> [[String]: Conclusion.Status] {
    Dictionary(analysis.requirements.stated.map { ($0.path, $0.status) }, uniquingKeysWith: max)
  }

  private func checkClaims(_ sample: Sample, _ cases: inout Cases) throws {
    let report = Report(sample.result.analysis)
    let steps = FindingPresenter(report).all(atLeast: .medium)
    guard !steps.isEmpty else { return }
    let planned = try Sample(report.projection.result.facts.file).result.analysis
    let open = Set(
      planned.findings.filter { !$0.isAccepted }.map(\.fingerprint)
    )
    for step in steps where step.step.closesAll {
      cases.expect(
        open.isDisjoint(with: step.groups.flatMap(\.findings).map(\.fingerprint)),
        "the step for \(step.first.shortName) leaves a finding open")
    }
    cases.expect(results(report.projection.result) == results(planned), "the results differ")
    let options = report.projection.patches.compactMap(\.fix.finding.choice?.recommendedOption)
    let relaxed = options.flatMap(\.gives).map(\.rawValue)
    let before = results(sample.result.analysis)
    for (path, status) in results(planned) where !path.contains(where: relaxed.contains) {
      cases.expect(status <= before[path] ?? .notMet, "the plan makes \(path) \(status)")
    }
  }

  @Test func `a new analysis of the whole plan confirms its claims, and no result is worse`() throws
  {
    try checkLaw(checkClaims)
    let outcomes = Chunks.map(try extraSpecPaths(), count: 256, smallest: 2) { paths in
      paths.map { path in
        Result {
          var cases = Cases()
          // An invalid spec has no plan, and one without stores gets advice instead.
          if let sample = try? Sample(SourceFile.contents(ofFile: path)),
            !Proposal.isNeeded(for: sample.result.analysis)
          {
            try checkClaims(sample, &cases)
          }
          return (count: cases.count, violations: cases.violations.map { "\(path): \($0.text)" })
        }
      }
    }
    let extra = try outcomes.joined().map { try $0.get() }
    if !extra.isEmpty { print("\(extra.count { $0.count > 0 }) extra specs have a plan.") }
    #expect(extra.flatMap(\.violations) == [])
  }

  @Test
  func `the printed patches give the result of the plan, and every other step says what it needs`()
    throws
  {
    try checkLaw { sample, cases in
      let report = Report(sample.result.analysis)
      let steps = FindingPresenter(report).all(atLeast: .medium)
      guard !steps.isEmpty else { return }
      var lines = sample.text.split(separator: "\n", omittingEmptySubsequences: false)
      for patch in steps.compactMap(\.patch) {
        lines = try #require(applying(patch, to: lines), "\(patch)")
      }
      let typed = try Sample(lines.joined(separator: "\n"))
      let plan = report.plan()
      cases.expectSame(Set(plan.result.findings.map(Sample.Claim.init)), typed.claims)
      for finding in typed.result.findings where finding.rule.severity >= .medium {
        cases.expect(
          plan.stepIndices()[finding.fingerprint].map { steps[$0].needs.isEmpty } == false,
          "no step says what closes \(finding.shortName)")
      }
      cases.expect(results(plan.result) == results(typed.result.analysis), "the results differ")
      let before = results(sample.result.analysis)
      for (path, status) in results(plan.unconditional) {
        cases.expect(status <= before[path] ?? .notMet, "the plan makes \(path) \(status)")
      }
      let target = try #require(report.target).analysis.requirements.stated.map(\.text)
      cases.expect(
        Set(target).isSuperset(of: sample.result.analysis.requirements.stated.map(\.text)),
        "the target relaxes a requirement")
    }
  }

  @Test(arguments: [("12000/s", false), ("90000/s", true)])
  func `a shorter TTL is planned only if the store can take the misses`(
    tested: String, isPlanned: Bool
  ) throws {
    let sample = try Sample(
      """
      dsdesign: 1
      system: {name: Grants}
      stores:
        db: {product: postgresql, tested_load: {reads: \(tested)}}
        memo: {product: memcached, role: cache, cache: {invalidation: ttl, ttl: 15m, hit_ratio: 97%}}
      data: {grants: {stores: [db, memo]}}
      operations:
        check: {rate: 70000/s, reads: [grants], reads_from: cache, requirements: {staleness: 10s}}
        share: {writes: [grants]}
      """)
    let edits = Report(sample.result.analysis).projection.patches.flatMap(\.fix.edits)
    #expect(edits.contains { $0.key == "ttl" } == isPlanned)
  }
}
