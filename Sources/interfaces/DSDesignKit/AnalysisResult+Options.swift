import Analysis
import Design
import Diagnostics
import Evidence
import Markup
import ReportBuilder
import ReportModel
import SystemModel

extension AnalysisResult {
  /// Compares this design, which the author has chosen, with its alternatives.
  ///
  /// - Parameters:
  ///   - paths: The path of each spec, starting with this one.
  ///   - analyze: Analyzes the files of the option at an index again, after they were edited.
  /// - Throws: If a spec has no architecture, and none can be proposed.
  package func options(
    _ alternatives: [AnalysisResult], at paths: [String], evidence: ReportOptions.Evidence,
    analyze: (Int, [SourceFile]) throws -> AnalysisResult
  ) throws(DiagnosticError) -> ReportedOptions {
    let (results, names) = ([self] + alternatives, Self.names(of: paths).map(MarkdownText.code))
    let shared = SharedRequirements(results.map(\.analysis))
    var designs: [ComparedDesign] = []
    var notes: [String] = []
    for (index, result) in results.enumerated() {
      let edits = shared.edits(for: index)
      let files =
        edits.isEmpty ? nil : SpecEditor(result.analysis.facts.file).applying(edits)?.files
      // If the requirements do not fit this spec, it keeps its own, and a caveat says that they differ.
      let equal = files.flatMap { try? analyze(index, $0) }
      designs.append(try (equal ?? result).compared())
      guard equal != nil else { continue }
      let keys = Phrasing.subjects(edits.map(\.text), limit: 3, style: MarkdownText.code)
      notes.append("\(names[index]) is also judged by \(keys), from another option.")
    }
    let comparison = OptionComparison(designs, names: names)
    var options = comparison.reported
    options.caveats = notes + options.caveats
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
