import TextFormatting

extension Finding {
  /// The title of the finding's rule, quoted for use in a sentence.
  package var quotedTitle: String { Self.quoted(rule.title) }

  /// The rule's title up to the first colon, such as "Data loss".
  package var quotedTopic: String { Self.quoted(String(rule.title.prefix { $0 != ":" })) }

  /// A custom rule can have any title, so a title that may contain an HTML tag is formatted as
  /// code.
  private static func quoted(_ title: String) -> String {
    title.contains("<") ? code(title) : VisibleText.line(title)
  }
}
