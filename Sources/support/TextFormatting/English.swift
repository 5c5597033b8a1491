/// English lists, counts and capitalization.
package enum English {
  /// Joins words as `a`, `a and b` or `a, b and c`. No words give an empty string.
  package static func list(_ words: [String], lastSeparator: String = " and ") -> String {
    guard words.count > 1, let last = words.last else { return words.joined() }
    return words.dropLast().joined(separator: ", ") + lastSeparator + last
  }

  /// Returns a count with its noun, such as `1 store` or `4 stores`.
  package static func count(_ count: Int, _ noun: String) -> String {
    "\(count) \(noun)\(count == 1 ? "" : "s")"
  }

  /// The plural of a regular noun.
  package static func plural(_ noun: String) -> String {
    if ["s", "x", "ch", "sh"].contains(where: noun.hasSuffix) { return noun + "es" }
    let followsVowel = "aeiou".contains(noun.dropLast().last ?? "a")
    return noun.hasSuffix("y") && !followsVowel ? noun.dropLast() + "ies" : noun + "s"
  }

  package static func capitalized(_ text: String) -> String {
    text.prefix(1).uppercased() + text.dropFirst()
  }

  /// Proper nouns that titles can start with.
  private static let properNames = ["Byzantine", "Lamport", "Paxos", "Raft", "Tendermint"]

  /// Lowercases the first letter, unless the text starts with an acronym or a proper noun.
  package static func lowercasingFirst(_ text: String) -> String {
    guard let first = text.first, first.isUppercase else { return text }
    let second = text.dropFirst().first
    guard second == nil || second == " " || second!.isLowercase else { return text }
    // The article "A" is the only single-letter word to lowercase. Words such as "I" stay
    // uppercase.
    if second == " ", first != "A" { return text }
    if properNames.contains(where: text.hasPrefix) { return text }
    return first.lowercased() + text.dropFirst()
  }
}
