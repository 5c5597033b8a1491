import Consistency
import Knowledge
import Mustache
import Markup
import HTMLPages

/// Renders the whole handbook as one document.
extension Handbook {
  private struct Page {
    let id: String
    let markdown: String

    var title: String { String(markdown.prefix { $0 != "\n" }.dropFirst(2)) }
  }

  private static let title = "The dsdesign handbook"

  /// The parts of the handbook: the articles, followed by the terms that they use. Rules, decisions
  /// and products are available only through `explain ID`, because there are many of them and each
  /// is relevant only when a report mentions it.
  private var parts: [(title: String, pages: [Page])] {
    var parts: [(title: String, pages: [Page])] = knowledge.chapters.map { chapter in
      let pages = chapter.articles.map { article -> Page in
        let names = (article.linked + article.words).joined(separator: ", ")
        let also = names.isEmpty ? "" : "\n*Also indexed as: \(names).*\n"
        return Page(id: article.id, markdown: page(article) + also + specs(of: article))
      }
      return (title: chapter.title, pages: pages)
    }
    let words: [(String, [String])] = [
      ("Terms", knowledge.terms.map(\.id)), ("All models", ConsistencyModel.all.map(\.id)),
      ("Anomalies", Anomaly.allCases.map(\.id)),
    ]
    for (title, ids) in words {
      let pages = ids.compactMap { id in referencePage(id).map { Page(id: id, markdown: $0) } }
      parts.append((title: title, pages: pages))
    }
    return parts
  }

  /// All pages, preceded by a table of contents.
  package var markdown: String {
    var contents = "# \(Self.title)\n\n"
    var body = ""
    var anchors = Anchors()
    for part in parts {
      body += "\n## \(part.title)\n"
      var links: [String] = []
      for page in part.pages {
        let anchor = anchors.anchor(for: page.id)
        links.append("[\(page.title)](#\(anchor))")
        body += "\n<a id=\"\(anchor)\"></a>\n\n" + Self.demotingHeadings(page.markdown)
      }
      contents += "- **\(part.title)**: \(links.joined(separator: " · "))\n"
    }
    return contents + body
  }

  /// Demotes every heading by two levels.
  private static func demotingHeadings(_ markdown: String) -> String {
    var isCode = false
    return markdown.split(separator: "\n", omittingEmptySubsequences: false).map { line -> String in
      if line.hasPrefix("```") { isCode.toggle() }
      return !isCode && line.hasPrefix("#") ? "##\(line)" : String(line)
    }.joined(separator: "\n")
  }

  /// All pages as one self-contained HTML page, with a table of contents and search.
  ///
  /// - Throws: If the page template has a syntax error.
  package func html(files: HTMLReport.Files) throws -> String {
    var blocks: [Block] = []
    // Generate anchors in the same order as `PageWriter`, so that duplicate headings get the same
    // IDs here as on the page.
    var anchors = Anchors()
    var targets: [String: String] = [:]
    for part in parts {
      blocks.append(.heading(level: 2, [.text(part.title)]))
      _ = anchors.anchor(for: part.title)
      for page in part.pages {
        for block in BlockReader.read(Self.demotingHeadings(page.markdown)).blocks {
          blocks.append(block)
          guard case .heading(_, let text) = block else { continue }
          let anchor = anchors.anchor(for: text.plain)
          if targets[page.id] == nil { targets[page.id] = anchor }
        }
      }
    }
    let linked = blocks.map { block in
      block.replacingInlines { inline in
        guard case .code(let id) = inline, let anchor = targets[id] else { return [inline] }
        return [.link([inline], target: "#\(anchor)")]
      }
    }
    let page = PageWriter.write(BlockDocument(blocks: linked), parts: PageParts())
    let view: [String: Any] = [
      "title": Self.title, "policy": files.policy, "style": files.style, "script": files.script,
      "contents": page.contents, "sections": page.sections,
    ]
    return try MustacheTemplate(string: files.page).render(view)
  }
}
