import Foundation
import Knowledge
import Testing

@testable import ReportBuilder
@testable import Markup
@testable import HTMLPages
@testable import HandbookPages

@Suite struct HandbookArticleTests {
  private let handbook = Sample.handbook
  private let articles = Sample.knowledge.articles

  private func text(_ path: String) throws -> String {
    try String(contentsOf: Sample.root.appending(path: path), encoding: .utf8)
  }

  /// Each line of the fixture has the form `page: spelling; spelling`.
  @Test func `common spellings resolve to their page`() throws {
    let table = try text("Tests/Fixtures/handbook-spellings.txt")
    var count = 0
    for line in table.split(separator: "\n") where !line.hasPrefix("#") {
      let halves = line.components(separatedBy: ": ")
      let title = try #require(articles.first { $0.id == halves[0] }?.title, "\(line)")
      for spelling in halves[1].components(separatedBy: "; ") {
        #expect(handbook.page(spelling)?.hasPrefix("# \(title)\n") == true, "\(spelling)")
        count += 1
      }
    }
    #expect(count >= 60)
  }

  @Test func `no name resolves to two pages`() {
    var owners: [String: String] = [:]
    for article in articles {
      for name in article.names {
        let owner = owners.updateValue(article.id, forKey: HandbookTokenizer.key(name))
        #expect(owner == nil || owner == article.id, "\(name)")
      }
    }
  }

  @Test(arguments: [
    ("rafft", "raft"), ("vectr clock", "vector-clock"), ("raft or paxos for us", "paxos"),
    ("lock-without-fencin", "lock-without-fencing"), ("accrual", "phi-accrual"),
  ])
  func `a near miss gets suggestions`(words: String, id: String) {
    #expect(handbook.page(words) == nil)
    let pages = handbook.suggestions(for: words).map { handbook.page($0)?.prefix { $0 != "\n" } }
    #expect(pages.contains(handbook.page(id)?.prefix { $0 != "\n" }))
  }

  @Test func `an entry is appended to the article of the same name`() throws {
    let both = try #require(handbook.page("split-brain"))
    #expect(both.contains("## Pitfalls") && both.contains("## Rules"))
    #expect(handbook.page("jitter")?.contains("> `jitter`: ") == true)
    #expect(handbook.page("replication")?.contains("`replication/consensus`") == true)
    let decision = try #require(handbook.entry("replication"))
    #expect(handbook.page("replication", isFull: true)?.hasSuffix(decision) == true)
  }

  /// The test assumes that a screen has 50 lines of 100 columns.
  @Test func `a page fits on two screens`() {
    for article in articles {
      let text = TerminalDocument.text(of: handbook.page(article), width: 100, isColoured: false)
      let lines = text.filter { $0 == "\n" }.count
      #expect(lines <= 100, "\(article.id)")
      #expect(article.summary.components(separatedBy: ". ").count <= 2, "\(article.id)")
      #expect((1...7).contains(article.steps.count), "\(article.id)")
      #expect(!article.runs.isEmpty && !article.sources.isEmpty, "\(article.id)")
    }
  }

  @Test func `mentions match whole words only`() {
    let mentions = ArticleMentions(articles)
    #expect(
      mentions.ids(in: "Two-phase commit or sagas? A saga, with fencing tokens.")
        == ["two-phase-commit", "saga", "fencing-token"])
    #expect(mentions.ids(in: "A draft of a circuit. Breaker boxes release it.").isEmpty)
  }

  @Test func `a report links technical terms to the glossary`() {
    var links = GlossaryLinks(Sample.knowledge)
    let document = links.linking(BlockReader.read("Use a saga. A saga, not `2pc`.\n"))
    let text: [Inline] = [
      .text("Use a "), .link([.text("saga")], target: "#word-saga"), .text(". A saga, not "),
      .code("2pc"), .text("."),
    ]
    #expect(document.blocks == [Block.paragraph(text)])
    #expect(links.glossary.contains("id=\"word-saga\""))
    #expect(!links.glossary.contains("word-two-phase-commit"))
  }

  @Test func `every link in the full handbook has a target`() throws {
    let files = HTMLReport.Files(
      page: try text("templates/handbook/page.mustache"), style: "", script: "")
    let books = [(try handbook.html(files: files), "href=\"#"), (handbook.markdown, "](#")]
    for (book, link) in books {
      func names(after mark: String) -> [String] {
        book.components(separatedBy: mark).dropFirst().map { rest in
          String(rest.prefix { $0 != "\"" && $0 != ")" })
        }
      }
      let ids = names(after: " id=\"")
      #expect(Set(ids).count == ids.count)
      #expect(names(after: link).count > articles.count)
      #expect(Set(names(after: link)).subtracting(ids).isEmpty)
    }
  }
}
