import Analysis
import CommandReports
import Design
import Diagnostics
import Markup
import ReportBuilder
import ReportDiff

/// The recommended (target) design for a spec, with its rationale as plain text.
public struct DesignResult: Sendable {
  package let target: TargetDesign
  package let sections: TargetSections
  package var notes: DesignNotes

  /// If products were required or excluded, compares the design without those constraints (`old`)
  /// with this design (`new`). It is `nil` if either design is impossible or a constraint is unmet.
  public var comparison: DesignComparison? { notes.comparison.map(DesignComparison.init) }
  /// Why the design does not use a required product, or still uses an excluded one.
  public var unmetRequests: [String] { notes.unmet.map { MarkdownText.plain($0.markdown) } }
  /// The files of the target spec, in their original order. They keep the original comments.
  public var files: [SourceFile] { target.files }
  /// The analysis of the target spec.
  package var analysis: Analysis { target.analysis }
  /// Whether the recommended design differs from the original spec.
  public var isChanged: Bool { target.isChanged }
  /// The design in a sentence or two.
  public var summary: String { MarkdownText.plain(sections.summary) }
  /// One line for each product and each step: the part of the system that it concerns, and what to build.
  public var choices: [String] {
    (sections.products + sections.choices.map { "\(MarkdownText.code($0.subject)): \($0.text)" })
      .map(MarkdownText.plain)
  }
  /// The simpler options that the advice rules out, with the reasons.
  public var rejected: [String] { sections.rejected.map(MarkdownText.plain) }
  /// The conflicts in which the advice gives up a requirement.
  public var relaxed: [String] { sections.texts(.conflict).map(MarkdownText.plain) }
  /// What the advised options cost, and when to reconsider them.
  public var revisit: [String] { sections.texts(.cost).map(MarkdownText.plain) }
  /// The errors in the templates of the spec's blueprints. If there is one, the design is incomplete.
  public var obstacles: [String] { analysis.blueprintErrorSentences }
  /// The findings of medium or higher severity that remain in the recommended design.
  public var openFindings: [Finding] { target.openFindings }
}

extension AnalysisResult {
  /// Completes a new system's spec with the advice, or applies the plan to an existing system's.
  ///
  /// - Throws: If the spec is too large.
  /// - Complexity: Runs several analyses on each call.
  public func design() throws(DiagnosticError) -> DesignResult {
    let sections = try targetSections()
    return DesignResult(target: sections.target, sections: sections, notes: DesignNotes(sections))
  }

  func targetSections() throws(DiagnosticError) -> TargetSections {
    if let sections = TargetSections(presented) { return sections }
    guard TargetDesign.canBeWritten(for: presented.proposal?.source ?? analysis) else {
      throw DiagnosticError(
        "a design needs a spec of at most \(TargetDesign.sizeLimit / 1000) kB",
        help: "design one part of the system at a time, or run 'dsdesign fix --all'")
    }
    throw DiagnosticError(
      "the advice cannot be written into this spec", file: analysis.facts.file.name)
  }

  /// Builds the target design with products added to `constraints.required` and
  /// `constraints.forbidden`, and compares it with the design of the unchanged spec.
  ///
  /// - Throws: If a product is unknown or is both required and excluded, or if the spec is too large.
  /// - Complexity: Builds two designs.
  public func design(with required: [String], without excluded: [String] = [])
    throws(DiagnosticError) -> DesignResult
  {
    guard !required.isEmpty || !excluded.isEmpty else { return try design() }
    let request = try ProductRequest(with: required, without: excluded, for: analysis)
    let constrained = try request.analysis()
    let advised = try tables.map { tables throws(DiagnosticError) in
      try AnalysisResult(analysis: constrained, tables: tables)
    }
    var result = try (advised ?? AnalysisResult(analysis: constrained)).design()
    result.notes.unmet = request.unmet(by: result.analysis, of: constrained)
    guard result.notes.unmet.isEmpty else { return result }
    let free = try design().target
    result.notes.alreadyMet = request.alreadyMet(by: free.analysis)
    result.notes.comparison = DesignPair(
      from: ComparedDesign(free), to: ComparedDesign(result.target),
      titles: ("the unconstrained design", "the design \(request.phrase)"), isSameSpec: true)
    return result
  }
}
