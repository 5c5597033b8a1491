import Analysis
import Diagnostics
import Knowledge
import Synchronization
import SystemModel

extension Verifier {
  /// Analyzes a spec, with the violations among the findings.
  package func analyze(
    _ spec: SystemDescription, in file: SourceFile, options: AnalysisOptions = .init()
  ) -> (analysis: Analysis, verification: VerificationReport) {
    let result = Mutex<VerificationReport?>(nil)
    let analysis = Analyzer(knowledge: knowledge).analyze(spec, in: file, options: options) {
      facts, found in
      let report = verify(spec, facts: facts)
      result.withLock { $0 = report }
      return report.findings(given: found)
    }
    guard let report = result.withLock({ $0 }) else {
      preconditionFailure("the analyzer did not run the search")
    }
    return (analysis, report)
  }

  /// An example runner that also handles the rules that have a `search` key.
  package var exampleRunner: ExampleRunner {
    var runner = ExampleRunner(knowledge: knowledge)
    runner.violatedProperties = { analysis in
      let checks = verify(analysis.description, facts: analysis.facts).checks
      return Set(checks.filter { $0.violation?.basis == .stated }.map(\.property.rawValue))
    }
    return runner
  }
}
