import Algorithms
import Knowledge
import Markup

/// A document's citations, labeled by key and listed at the end in order of first use.
package final class Footnotes {
  package let citations: [String: Citation]
  private var used: [String] = []

  package init(_ citations: [String: Citation]) { self.citations = citations }

  /// Footnote references, such as ` [^raft14] [^ongaro14]`. Empty if there are no sources.
  package func marks(_ sources: [Source]) -> String {
    // Callers disable footnotes by passing no citations.
    guard !citations.isEmpty else { return "" }
    return sources.uniqued(on: \.cite).map { source in
      if !used.contains(source.cite) { used.append(source.cite) }
      return " [^\(source.cite)]" + (source.at.map { " (\(MarkdownText.fragment($0)))" } ?? "")
    }.joined()
  }

  /// The footnote definitions.
  package var lines: [String] {
    used.map { key in
      guard let citation = citations[key] else { return "[^\(key)]: \(key)" }
      let link = citation.url.map { " <\($0)>" } ?? ""
      return "[^\(key)]: \(MarkdownText.fragment(citation.text)).\(link)"
    }
  }
}
