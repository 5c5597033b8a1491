import Diagnostics
import Synchronization
import SystemModel
import Verification

/// Analyzes edited versions of the spec. Patches, candidates and designs are all analyzed here, so
/// that they use the original analysis's options and reuse its searches and simulations.
extension Analysis {
  /// Analyzes an edited spec to `depth`, but no deeper than this analysis. `findings` are those
  /// that the edits are meant to fix, if any.
  package func evaluating(
    _ spec: SystemDescription, in file: SourceFile, depth: AnalysisOptions.Depth = .full,
    fixing findings: [Finding]? = nil
  ) -> Analysis {
    // Candidates are ranked by all rules, including those that the user has turned off.
    var options = depth == .estimates ? AnalysisOptions(today: options.today) : options
    options.depth = min(depth, self.options.depth)
    let key = EvaluationCache.Key(
      text: file.bytes, depth: options.depth, checks: findings?.violatedChecks)
    return storage.evaluations.analysis(for: key) {
      let edited = Analyzer(following: self, fixing: findings).analyze(
        spec, in: file, options: options)
      guard let selection = storage.results.selection else { return edited }
      var results = edited.storage.results
      results.selection = selection
      return Analysis(results.selected)
    }
  }

  /// Analyzes an edited file, or returns `nil` if it is not a valid spec.
  package func evaluating(_ file: SourceFile) -> Analysis? {
    description.readEdit(file).map { evaluating($0, in: file) }
  }

  /// Analyzes an editor's spec. Returns `nil` if there is no editor, or its spec is not valid.
  package func evaluating(
    _ editor: SpecEditor?, depth: AnalysisOptions.Depth = .full, fixing findings: [Finding]? = nil
  ) -> Analysis? {
    editor?.read(editing: description).map {
      evaluating($0, in: $1, depth: depth, fixing: findings)
    }
  }

  /// Computes only the facts of an edited spec and the requirements of each operation.
  ///
  /// - Parameter withEstimates: Whether to include the facts that depend on estimates and results.
  package func evaluatingFacts(
    of spec: SystemDescription, in file: SourceFile, withEstimates: Bool
  ) -> (facts: FactBase, needs: [Needs]) {
    Analyzer(following: self).requirements(of: spec, in: file, withEstimates: withEstimates)
  }
}

/// The analyses of the edited versions of one spec.
final class EvaluationCache: Sendable {
  struct Key: Hashable {
    let text: [UInt8]
    let depth: AnalysisOptions.Depth
    let checks: Set<Check.ID>?
  }

  /// The most bytes of spec text whose analyses are kept.
  private static let capacity = 300_000

  private let state = Mutex<(analyses: [Key: Analysis], bytes: Int)>(([:], 0))

  func analysis(for key: Key, _ analyze: () -> Analysis) -> Analysis {
    if let known = state.withLock({ $0.analyses[key] }) { return known }
    let analysis = analyze()
    state.withLock {
      $0.bytes += key.text.count
      if $0.bytes <= Self.capacity { $0.analyses[key] = analysis }
    }
    return analysis
  }
}
