import Analysis
import Parallel
import Verification

extension VerificationReport {
  /// Returns the causes of violations, without the fixes that `FixChecker` rejects.
  package func checkedCauses(of violations: [PropertyViolation]) -> [Cause] {
    let causes = causes(of: violations)
    guard causes.contains(where: { $0.fix != nil }) else { return causes }
    var options = AnalysisOptions()
    // Skip model checking, because the model checker verified these fixes when it found them.
    options.depth = .estimates
    let checker = FixChecker(
      Analyzer(knowledge: knowledge).analyze(spec, in: facts.file, options: options))
    return Chunks.map(causes, smallest: 2) { causes in
      causes.map { cause in
        guard let fix = cause.fix, !checker.isHarmless(fix.prerequisites + fix.edits) else {
          return cause
        }
        var cause = cause
        cause.fix = nil
        cause.advice = nil
        return cause
      }
    }.flatMap(\.self)
  }
}
