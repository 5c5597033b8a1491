import Diagnostics
import YAMLDocument

/// Alternative spellings of keys and values. Unambiguous ones are accepted; the others are used for
/// suggestions.
enum Aliases {
  /// Normalizes `READ_COMMITTED`, `readCommitted` and `read committed` to `read-committed`.
  static func kebabCased(_ text: String) -> String {
    var spaced = ""
    for character in text {
      if character.isUppercase, spaced.last?.isLowercase == true { spaced.append("-") }
      spaced.append(character)
    }
    return spaced.lowercased().split { $0 == " " || $0 == "_" || $0 == "-" }.joined(separator: "-")
  }

  /// Returns the word for which `text` is an alias. Singular and plural forms are treated as equal.
  static func word(sameAs text: String, among words: [String]) -> String? {
    // Most specs have only numbers here, and then need no vocabulary.
    guard text.first?.isNumber != true || words.contains(where: { $0.first?.isNumber == true })
    else { return nil }
    let word = kebabCased(text)
    let singular = word.hasSuffix("s") ? String(word.dropLast()) : word
    let forms = [word, text.lowercased(), singular, word + "s"]
    return (forms + (valueAliases[word] ?? valueAliases[singular] ?? [])).first(
      where: words.contains)
  }

  /// Returns the key for which `text` is an alias. The keys of sections that declare names, such as
  /// `stores`, have no aliases, because those keys are looked up verbatim.
  static func key(sameAs text: String, among keys: [String]) -> String? {
    let word = kebabCased(text)
    let joined = word.contains("-") ? [word.replacing("-", with: "_")] : []
    return (joined + (keyAliases[word] ?? [])).first(where: keys.contains)
  }

  /// Whether a string under this key is documentation that the parser ignores.
  static func isCommentKey(_ key: String) -> Bool { commentKeys.contains(key) }

  static let commentKeys = ["description", "summary", "note", "notes", "comment"]

  /// The aliases that stand for `key` in a record with these keys.
  static func aliases(ofKey key: String, among keys: [String]) -> [String] {
    keyAliases.keys.filter { self.key(sameAs: $0, among: keys) == key && !keys.contains($0) }
      .sorted()
  }

  /// The aliases that stand for any of the words.
  static func aliases(ofWords words: [String]) -> [String] {
    valueAliases.filter { $0.value.contains(where: words.contains) }.keys.sorted()
  }

  /// Returns the spec keys and values that a user who writes `text` is likely to mean.
  static func synonyms(of text: String) -> [String] {
    let word = kebabCased(text)
    return near[word] ?? near[String(word.dropLast(word.hasSuffix("s") ? 1 : 0))] ?? []
  }

  /// The candidate that `text` most likely refers to.
  static func closestMatch(by text: String, among candidates: [String]) -> String? {
    let word = kebabCased(text)
    if let usual = synonyms(of: text).first(where: candidates.contains) { return usual }
    if advice[word] != nil { return nil }
    if let near = Spelling.nearest(to: text, among: candidates) { return near }
    let longer = candidates.filter { word.count >= 4 && kebabCased($0).hasPrefix(word) }
    return longer.count == 1 ? longer[0] : nil
  }

  /// Returns advice on how to express the meaning of an unsupported key in the spec format.
  static func advice(for key: String) -> String? { advice[kebabCased(key)] }

  private static let keyAliases = VocabularyFile.inverted(VocabularyFile.root["aliases", "keys"])
  private static let valueAliases = VocabularyFile.inverted(
    VocabularyFile.root["aliases", "values"])
  private static let near = VocabularyFile.inverted(VocabularyFile.root["near"])
  private static let advice: [String: String] = (VocabularyFile.root["advice"]?.items ?? []).reduce(
    into: [:]) { table, entry in
      for word in entry["for"]?.words ?? [] { table[word] = entry["say"]?.text }
    }
}
