import Analysis
import Design
import Markup
import ReportBuilder
import ReportDiff

/// The Markdown that accompanies a target spec, including the outcome of a request to use or avoid
/// specific products.
package struct DesignNotes: Sendable {
  private let sections: TargetSections
  package var unmet: [ProductRequest.Outcome] = []
  package var alreadyMet: [ProductRequest.Outcome] = []
  package var comparison: DesignPair?

  private var target: TargetDesign { sections.target }

  package init(_ sections: TargetSections) { self.sections = sections }

  /// A summary of the target design, with the caveats that a user must know before using it.
  package var markdown: String {
    let open = (target.isProposal ? sections.unexpectedFindings : []).prefix(10).map {
      "Open (\($0.rule.severity.rawValue)): \($0.label.phrase)"
    }
    let unused = unmet.isEmpty ? [sections.unusedProducts].compactMap(\.self) : []
    let lines =
      sections.products + unused + sections.texts(.conflict) + sections.blueprintShortfalls + open
    let headline = sections.summary
    let list = lines.isEmpty ? [] : [lines.map { "- \($0)\n" }.joined()]
    return
      ((unmet.map(\.markdown) + [headline]).map { $0 + "\n" }
      + [sections.plan].filter { !$0.isEmpty } + list + answer).joined(
        separator: "\n")
  }

  /// The outcome of the user's request for specific products; empty if there was no request.
  package var request: String {
    (unmet.map { $0.markdown + "\n" } + answer).joined(separator: "\n")
  }

  /// A comparison of the designs with and without the user's product constraints. Notes explain why
  /// the two designs are the same.
  private var answer: [String] {
    let remarks = alreadyMet.map(\.markdown)
    let shown = comparison.map(\.reported).flatMap {
      $0.isChanged || remarks.isEmpty ? [$0.markdown()] : nil
    }
    return remarks.map { $0 + "\n" } + (shown ?? [])
  }
}

extension ProductRequest.Outcome {
  package var markdown: String {
    switch self {
    case .alreadyUsed(let name): "The unconstrained design already uses \(MarkdownText.code(name))."
    case .alreadyAvoided(let name):
      "The unconstrained design does not use \(MarkdownText.code(name)) either."
    case .unusable(let name, let obstacle):
      "**The design cannot use \(MarkdownText.code(name)).** \(obstacle)"
    case .stillUsed(let name, let stores):
      "**The design still uses \(MarkdownText.code(name))** for \(Phrasing.subjects(stores, limit: 5, style: MarkdownText.code)). Remove the store from the spec to have another one chosen."
    }
  }
}
