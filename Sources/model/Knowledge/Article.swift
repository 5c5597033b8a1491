/// A handwritten handbook page on one topic. Its text is Markdown.
package struct Article: Sendable {
  package let id: String
  package let title: String
  /// Synonyms and search terms.
  package let words: [String]
  /// Additional terms that are unambiguous enough for a report to link them to this page.
  package let linked: [String]
  /// A two-sentence definition.
  package let summary: String
  /// A step-by-step explanation of the topic.
  package let steps: [String]
  /// A diagram in monospaced text.
  package let drawing: String?
  /// The situations in which to use the technique.
  package let take: [String]
  /// The situations in which to avoid the technique.
  package let avoid: [String]
  /// Common pitfalls.
  package let traps: [String]
  /// A description of the costs involved, without figures.
  package let costs: String
  /// The benchmarks that give the figures.
  package let measured: [BenchmarkFault]
  /// Systems that use the technique.
  package let users: String
  /// Commands that demonstrate the topic.
  package let runs: [Run]
  /// The IDs of related pages.
  package let see: [String]
  package let sources: [Source]

  /// A command, and what to look for in its output.
  package struct Run: Sendable {
    /// A description of what the command shows, as one line of plain text.
    package let shows: String
    /// A shell command.
    package let command: String
  }
}

/// A group of related articles.
package struct Chapter: Sendable {
  package let title: String
  /// The chapter's articles, in reading order.
  package let articles: [Article]
}
