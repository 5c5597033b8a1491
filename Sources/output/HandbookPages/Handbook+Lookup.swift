import Algorithms
import Consistency
import Diagnostics
import HTMLPages
import Knowledge
import ReportBuilder

/// Resolves a user's query to a page.
extension Handbook {
  /// The Markdown page for an ID or any common name; `nil` if there is none.
  ///
  /// If an article and a knowledge base entry share a name, the entry is appended to the article.
  /// - Parameter isFull: Whether a decision that is appended to an article includes all its
  ///   reasoning.
  package func page(_ words: String, isFull: Bool = false) -> String? {
    guard let article = articlesByName[HandbookTokenizer.key(words)] else {
      if let page = entry(words) { return page }
      let id = entryID(HandbookTokenizer.key(words)) ?? idOfTopic(in: words)
      return id.flatMap { page($0, isFull: isFull) } ?? usagePage(words)
    }
    let specs = specs(of: article)
    if !isFull, let topic = knowledge.approaches.first(where: { $0.id == words }) {
      return page(article) + specs + options(topic)
    }
    guard let other = entry(words) else { return page(article) + specs }
    if let term = knowledge.terms.first(where: { $0.id == words }), other == page(term) {
      return page(article, askedAs: term) + specs
    }
    return page(article) + specs + "\n" + other
  }

  private func entryID(_ key: String) -> String? {
    ids.first { HandbookTokenizer.key($0) == key }
      ?? ConsistencyModel.all.first { HandbookTokenizer.key($0.name) == key }?.id
  }

  /// Extracts the topic from a question such as "how does the saga pattern work".
  private func idOfTopic(in question: String) -> String? {
    let key = HandbookTokenizer.topicKey(question)
    if key.isEmpty { return nil }
    let found = knowledge.articles.first { article in
      article.names.contains { HandbookTokenizer.topicKey($0) == key }
    }
    return found?.id ?? entryID(key) ?? onlyTopic(in: question)
  }

  /// Returns the ID of an article if the query consists only of names for that article, as in
  /// "two-phase commit (2PC)".
  private func onlyTopic(in words: String) -> String? {
    let found = ArticleMentions(knowledge.articles, by: { $0.names }).all(in: words)
    let named = found.map { String(words[$0.range]) }.joined(separator: " ")
    guard let id = found.first?.article.id, found.allSatisfy({ $0.article.id == id }),
      HandbookTokenizer.topicKey(named) == HandbookTokenizer.topicKey(words)
    else { return nil }
    return id
  }

  private func options(_ topic: ApproachTopic) -> String {
    let lines = topic.options.map { "- `\(topic.id)/\($0.id)`: \($0.title)\n" }.joined()
    return
      "\n## Options that a review considers\n\n\(lines)\nRun `dsdesign explain \(topic.id) --full` for the costs and the limits of each.\n"
  }

  /// Returns up to four suggestions for a query that matches no page. In order of likelihood, they
  /// are a similarly spelled name, topics named in the query, and pages that mention the query.
  package func suggestions(for words: String) -> [String] {
    let articles = knowledge.articles
    let names = articles.flatMap { [$0.id] + $0.words + $0.linked }
    let near = [Spelling.nearest(to: words, among: ids + names)].compactMap(\.self)
    let named = ArticleMentions(articles, by: { $0.names }).ids(in: words)
    let parts = Set(HandbookTokenizer.split(words))
    let within = articles.filter { article in
      !parts.isEmpty && article.names.contains { parts.isSubset(of: HandbookTokenizer.split($0)) }
    }
    let all: [String] = near + named + within.map(\.id) + pages(about: words)
    return Array(all.uniqued().prefix(4))
  }

  /// Shell completions: the IDs, and the articles' aliases in hyphenated form.
  package var completions: [String] {
    let names = knowledge.articles.flatMap { $0.words + $0.linked }
    let plain = names.map { $0.lowercased().replacing(" ", with: "-") }.filter { name in
      name.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") }
    }
    return Set(ids + plain).sorted()
  }
}
