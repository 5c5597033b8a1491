/// A correct example spec for a design pattern, which the pattern's handbook pages show.
package struct PatternSpec: Sendable {
  /// A part of the spec without which the design is broken.
  package struct Safeguard: Sendable {
    package let summary: String
    /// The edits that remove the safeguard.
    package let edits: [Edit]
    /// The IDs of the rules that report its absence.
    package let rules: [String]
  }

  /// A textual edit that applies to every occurrence of a string in the spec.
  package enum Edit: Sendable {
    case replace(String, with: String)
    /// Deletes the line that contains the text, and the lines nested under it.
    case delete(String)
  }

  package let pages: [String]
  package let title: String
  package let text: String
  package let safeguards: [Safeguard]
}
