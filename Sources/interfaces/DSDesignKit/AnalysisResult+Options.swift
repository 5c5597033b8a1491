import Analysis
import Design
import Diagnostics
import Evidence
import Markup
import ReportBuilder
import ReportModel

extension AnalysisResult {
  /// Compares this design, which the author has chosen, with its alternatives.
  ///
  /// - Parameter paths: The path of each spec, starting with this one.
  /// - Throws: If a spec has no architecture, and none can be proposed.
  package func options(
    _ alternatives: [AnalysisResult], at paths: [String], evidence: ReportOptions.Evidence
  ) throws(DiagnosticError) -> ReportedOptions {
    var designs: [ScoredDesign] = []
    for result in [self] + alternatives { designs.append(try result.scored()) }
    let comparison = OptionComparison(designs, names: Self.names(of: paths).map(MarkdownText.code))
    var options = comparison.reported
    options.caveats += zip(options.options, designs).filter(\.1.isProposal).map { option, _ in
      "\(option.name) has no architecture yet, so its column describes the spec that `dsdesign design` prints."
    }
    options.evidence = evidence.depth.flatMap(comparison.benchmark).map {
      ReportedEvidence($0.evidence, file: paths[$0.design])
    }
    return options
  }

  /// The parts of the paths that differ, such as `outbox` and `cdc` for `events.outbox.yaml` and
  /// `events.cdc.yaml`.
  private static func names(of paths: [String]) -> [String] {
    var parts = paths.map { path in
      path.split { "/.".contains($0) }.filter { !["yaml", "yml", "json"].contains($0) }[...]
    }
    while parts.allSatisfy({ $0.count > 1 && $0.first == parts[0].first }) {
      parts = parts.map { $0.dropFirst() }
    }
    while parts.allSatisfy({ $0.count > 1 && $0.last == parts[0].last }) {
      parts = parts.map { $0.dropLast() }
    }
    let names = zip(paths, parts).map { path, parts in
      guard let first = parts.first, let last = parts.last else { return path }
      return String(path[first.startIndex..<last.endIndex])
    }
    return Set(names).count == names.count ? names : paths
  }
}
