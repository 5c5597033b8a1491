import Diagnostics
import YAMLDocument

/// The words that people write in place of those of the spec format. The file describes its tables.
package enum VocabularyFile {
  package static let root: YAMLValue = {
    let file = SourceFile(name: "", bytes: PackageResources.vocabulary_yaml)
    return YAMLComposer.compose(file).root.map(YAMLValue.init) ?? [:]
  }()

  /// Inverts a table from each term to its space-separated synonyms.
  package static func inverted(_ table: YAMLValue?) -> [String: [String]] {
    (table?.entries ?? []).reduce(into: [:]) { terms, entry in
      for word in entry.value.words { terms[word, default: []].append(entry.key) }
    }
  }

  /// Splits text such as `readP99_ms` or `Read latency` into lowercase words.
  package static func words(in text: String) -> [String] {
    var spaced = ""
    for character in text {
      if character.isUppercase, spaced.last.map({ $0.isLowercase || $0.isNumber }) == true {
        spaced.append(" ")
      }
      spaced.append(character)
    }
    return spaced.lowercased().split { !$0.isLetter && !$0.isNumber && $0 != "." }.map(String.init)
  }
}

extension YAMLValue {
  /// The space-separated words of a text.
  package var words: [String] { text?.split(whereSeparator: \.isWhitespace).map(String.init) ?? [] }
}
