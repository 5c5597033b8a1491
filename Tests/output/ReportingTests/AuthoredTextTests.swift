import Markup
import Testing

@Suite struct AuthoredTextTests {
  @Test(arguments: [
    ("one line", "One line."),
    (
      "First\r\nline.\r\n\r\nSecond:\r\n* `a|b`\r\n* c\r\n  d",
      "First line.\n\nSecond:\n\n- `a|b`\n- c d"
    ),
    ("1) a\n2) b\n\nc", "1. a\n2. b\n\nc"),
    (
      "See [the *plan*](https://example.org/a_b).", "See [the \\*plan\\*](https://example.org/a_b)."
    ),
    ("Details: https://example.org/a_b", "Details: <https://example.org/a_b>"),
    (
      "At <https://example.org>, or http://example.org/b.",
      "At <https://example.org>, or <http://example.org/b>."
    ),
    ("# <b>x</b>", "\\# \\<b\\>x\\</b\\>."),
    ("![x](https://example.org/x.png)", "\\![x](https://example.org/x.png)."),
    ("[x](javascript:y)", "\\[x\\](javascript:y)."),
    ("a\n\n---\n\n```\n\n<i>", "a\n\n\\---\n\n\\`\\`\\`\n\n\\<i\\>"), (" \n", ""),
  ])
  func `paragraphs, lists, code and web links survive, and other markup is escaped`(
    text: String, markdown: String
  ) {
    #expect(MarkdownText.authored(text) == markdown)
  }
}
