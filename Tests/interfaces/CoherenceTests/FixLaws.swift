import Analysis
import Consistency
import DSDesignKit
import JSONDocument
import Testing
import YAMLDocument

/// Fixes do what the report says, as judged by a new analysis of the edited text.
struct FixLaws {
  @Test func `fixing everything converges and improves the design`() throws {
    try checkLaw { sample, cases in
      let file = try Session().fix([sample.file], .all).files[0]
      guard file.bytes != sample.file.bytes else { return }
      let again = try Session().fix([file], .all).files[0]
      cases.expect(again.bytes == file.bytes, "a second run edits the spec")
      let fixed = try Sample(file)
      guard let worst = sample.claims.subtracting(fixed.claims).map(\.severity).max() else {
        return cases.expect(false, "no finding is closed")
      }
      // A stated finding may give way to one that only needs verification.
      let added = fixed.regressions(from: sample).filter {
        $0.isPresumed ? $0.severity > worst : $0.severity >= worst
      }.filter { claim in
        // A requirement that was not met before gets a finding of its own once no other one explains it.
        let finding = fixed.result.findings.first {
          $0.rule.id == claim.rule && $0.subject.name == claim.subject
        }
        let kinds = finding?.rule.reports ?? []
        // That can also be a finding which was there before, and whose severity rises.
        if sample.result.findings.contains(where: { $0.fingerprint == finding?.fingerprint }),
          sample.result.analysis.requirements.stated.contains(where: {
            $0.kind == finding?.broken && $0.status == .notMet
          })
        {
          return false
        }
        return !sample.result.analysis.requirements.all.contains {
          kinds.contains($0.kind) && $0.subject.name == claim.subject
            && $0.conclusion.status == .notMet
        }
      }
      cases.expect(added.isEmpty, "adds \(added)")
      expectGuarantees(of: sample, in: fixed, &cases)
    }
  }

  @Test func `a patch closes its finding and adds no worse one`() throws {
    try checkLaw { sample, cases in
      for finding in sample.result.findings {
        guard let fix = sample.result.fix(for: finding) else { continue }
        let (claim, patched) = (Sample.Claim(finding), try Sample(fix.applied(to: sample.file)))
        cases.expect(!patched.claims.contains(claim), "\(claim) stays open")
        let added = patched.regressions(from: sample).filter {
          !$0.isPresumed && $0.severity > claim.severity
        }
        cases.expect(added.isEmpty, "the patch for \(claim) adds \(added)")
        expectGuarantees(of: sample, in: patched, &cases)
      }
    }
  }

  @Test func `a patch keeps every stated requirement and constraint`() throws {
    func misses(_ sample: Sample) -> Set<String> {
      let unmet = sample.result.analysis.requirements.stated.flatMap(\.results)
        .filter { $0.conclusion.status == .notMet }.map {
          "\($0.kind.rawValue) of \($0.subject.name)"
        }
      let broken = sample.claims.filter { $0.category == "constraint-violated" }.map(\.description)
      return Set(unmet + broken)
    }
    try checkLaw { sample, cases in
      let constrained = try #require(
        try sample.edited { $0[at: "constraints"] = ["managed_only": true, "forbidden": ["etcd"]] })
      for finding in constrained.result.findings {
        guard let fix = constrained.result.fix(for: finding) else { continue }
        let added = misses(try Sample(fix.applied(to: constrained.file))).subtracting(
          misses(constrained))
        cases.expect(added.isEmpty, "the patch for \(finding.shortName) misses \(added.sorted())")
      }
    }
  }

  private func expectGuarantees(of original: Sample, in edited: Sample, _ cases: inout Cases) {
    func models(_ operation: OperationAnalysis) -> [ConsistencyModel] {
      ConsistencyModel.allCases.filter { operation.provided?.contains($0.id) == true }
    }
    for (old, new) in zip(original.result.analysis.operations, edited.result.analysis.operations) {
      let lost = models(old).filter { !ModelSet(models(new)).implies($0) }
      cases.expect(lost.isEmpty, "\(old.subject.name) loses \(lost)")
    }
  }
}
