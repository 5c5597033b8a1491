import TextFormatting

extension Finding {
  /// The title of its rule, for use in a sentence.
  package var quotedTitle: String { Self.quoted(rule.title) }

  /// The same up to the first colon, such as "Data loss".
  package var quotedTopic: String { Self.quoted(String(rule.title.prefix { $0 != ":" })) }

  /// A user's rule can have any title. One that could contain a tag is enclosed like a name.
  private static func quoted(_ title: String) -> String {
    title.contains("<") ? code(title) : VisibleText.line(title)
  }
}
