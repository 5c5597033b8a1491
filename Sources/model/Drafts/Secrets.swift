import Diagnostics
import SystemModel
import YAMLDocument

/// Masks the passwords, tokens and keys in a draft, which are no facts of a design.
package enum Secrets {
  /// The words that make a key that of a secret.
  private static let words = [
    "password", "passwd", "passphrase", "pwd", "pass", "secret", "token", "credential", "apikey",
    "api.key",
    "access.key", "private.key", "signing.key", "encryption.key", "authorization",
  ].joined(separator: "|")

  /// A text with an asterisk for each byte of a secret, so that its offsets stay valid.
  static func masking(_ text: String) -> String {
    let patterns = [
      #"://[^\s:/@]*:([^\s"']+)@"#, #"\b(?:bearer|basic) ([\w.+/=~-]{12,})"#,
      #"(?:\#(words))s?(?:.(?:key|id))?["']?(?:[ \t]*[:=][ \t]*| is )("[^"\n]*"|'[^'\n]*'|[^\s,;&}\]\[{]+)"#,
    ]
    guard text.contains(where: ":= ".contains), mayHaveSecret(text) else { return text }
    return patterns.compactMap { try? Regex($0).ignoresCase().wordBoundaryKind(.simple) }.reduce(
      text
    ) { text, pattern in
      text.replacing(pattern) { match in
        guard let secret = match.output[1].range else { return text[match.range] }
        return text[match.range.lowerBound..<secret.lowerBound]
          + String(repeating: "*", count: text[secret].utf8.count)
          + text[secret.upperBound..<match.range.upperBound]
      }
    }
  }

  /// Diagnostics whose excerpts come from a masked copy of their file.
  package static func masking(_ diagnostics: [Diagnostic], in file: SourceFile) -> [Diagnostic] {
    let copy = SourceFile(
      name: file.name, text: masking(String(decoding: file.bytes, as: UTF8.self)))
    func moved(_ place: SourceLocation?) -> SourceLocation? {
      place.map { SourceLocation(file: copy, span: $0.span) }
    }
    return diagnostics.map { original in
      var diagnostic = original
      (diagnostic.location, diagnostic.help) = (
        moved(original.location), original.help.map(masking)
      )
      diagnostic.notes = original.notes.map { .init($0.message, at: moved($0.location)) }
      return diagnostic
    }
  }

  /// A value of the draft under a path of its keys.
  static func masking(_ value: YAMLValue, under keys: [String]) -> YAMLValue {
    masking(value, at: keys, isFree: true)
  }

  /// A value for a path of the spec, in which only settings and extension keys can name a secret.
  static func masking(_ value: YAMLValue, at path: [String], isFree: Bool = false) -> YAMLValue {
    switch value {
    case .list(let items): return .list(items.map { masking($0, at: path, isFree: isFree) })
    case .map(let entries):
      return .map(
        entries.map { .init($0.key, masking($0.value, at: path + [$0.key], isFree: isFree)) })
    case .text(let text):
      let free = isFree ? path[...] : path.drop { $0 != "settings" && !isExtensionKey($0) }
      let isFlag = ["true", "false", "yes", "no", "none"].contains(text)
      return .text(!isFlag && free.contains(where: isSecret) ? "********" : masking(text))
    }
  }

  private static func isSecret(key: String) -> Bool {
    let name = DraftVocabulary.words(in: key.replacing(".", with: " ")).joined(separator: " ")
    return mayHaveSecret(name) && !name.contains("fencing")
      && (try? Regex("(?:^| )(?:\(words))s?(?: key| id| hash| value)?$")).map(name.contains) == true
  }

  /// A quick test, because a regular expression is slow to compile and to run.
  private static func mayHaveSecret(_ text: String) -> Bool {
    let text = text.lowercased()
    return [
      "@", "pass", "pwd", "secret", "token", "credential", "key", "authorization", "bearer",
      "basic",
    ]
    .contains { text.contains($0) }
  }
}
