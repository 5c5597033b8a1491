import Algorithms
import Knowledge

/// Normalizes words for handbook lookup, ignoring case, punctuation, plurals and British spelling.
package enum HandbookTokenizer {
  /// The stop words, which are ignored because they do not identify the topic of a query.
  private static let stopWords = Set(
    split(
      "a an the what is are how does do work why of in and with pattern algorithm protocol theorem "
        + "model problem guarantee distributed system explained practice vs"))

  package static func split(_ text: String) -> [String] {
    var text = text.lowercased()
    for (old, new) in [("φ", "phi"), ("+", " plus "), ("'s", "")]
    where old.utf8.allSatisfy(text.utf8.contains) {
      text.replace(old, with: new)
    }
    return text.split { !$0.isLetter && !$0.isNumber }.map { stem(String($0)) }
  }

  /// Returns the lookup key for a text. For example, `Two-Phase Commits` and `twophase commit` have
  /// the same key.
  package static func key(_ text: String) -> String { split(text).joined() }

  /// The lookup key without stop words.
  package static func topicKey(_ text: String) -> String {
    split(text).filter { !stopWords.contains($0) }.joined()
  }

  /// Normalizes the plural ending and British spelling of a lowercase word.
  static func stem(_ word: String) -> String {
    var word = word
    if word.hasSuffix("ies") {
      word = String(word.dropLast(3)) + "y"
    } else if word.utf8.count > 3, word.hasSuffix("s"), !word.hasSuffix("ss") {
      word.removeLast()
    }
    return word.utf8.count > 8 ? word.replacing("isa", with: "iza") : word
  }
}

extension Article {
  /// Every name under which the article can be looked up.
  package var names: [String] { [id, title] + words + linked }
}

/// Finds mentions of handbook articles in a text.
package struct ArticleMentions {
  private var articles: [String: Article] = [:]
  private var firstWords: Set<String> = []
  private var longest = 1

  /// Indexes the articles by `names`, which returns the phrases that count as a mention of each.
  package init(_ articles: [Article], by names: (Article) -> [String] = { $0.linked }) {
    for article in articles {
      for words in names(article).map(HandbookTokenizer.split) where !words.isEmpty {
        self.articles[words.joined()] = article
        firstWords.insert(words[0])
        longest = max(longest, words.count)
      }
    }
  }

  /// All mentions in text order. If several names start at the same word, the longest wins.
  package func all(in text: String) -> [(range: Range<String.Index>, article: Article)] {
    let words = text.split { !$0.isLetter && !$0.isNumber }
    let stems = words.map { HandbookTokenizer.stem($0.lowercased()) }
    var found: [(range: Range<String.Index>, article: Article)] = []
    var start = 0
    while start < words.count {
      var next = start + 1
      if firstWords.contains(stems[start]) {
        for end in (start..<min(start + longest, words.count)).reversed() {
          guard let article = articles[stems[start...end].joined()] else { continue }
          let range = words[start].startIndex..<words[end].endIndex
          if text[range].contains(where: { ".,;:()".contains($0) }) { continue }
          found.append((range, article))
          next = end + 1
          break
        }
      }
      start = next
    }
    return found
  }

  /// The distinct ids of the articles that a text mentions.
  package func ids(in text: String) -> [String] {
    all(in: text).map { $0.article.id }.uniqued(on: \.self)
  }
}
