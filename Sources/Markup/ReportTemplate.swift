import Mustache
import Parallel

/// A Mustache template for a Markdown report.
package struct ReportTemplate: Sendable {
  private let parsed: Once<Result<[MustacheTemplate], any Error>>

  /// Creates a template. The text is parsed on first use.
  package init(_ text: String) { parsed = Once { Result { try Self.parse(text) } } }

  /// Parses the text now rather than on first use.
  package func prepare() { _ = parsed.value }

  /// Renders the template with the values in `view`.
  ///
  /// - Throws: If the template does not parse.
  package func render(_ view: TemplateParts) throws -> String {
    try parsed.value.get().map { $0.render(TemplateValue.parts(view)) }.joined()
  }

  /// Parses the text under each heading separately, because the parser takes quadratic time. The
  /// text is parsed as a whole if a section spans a heading or the delimiters change.
  private static func parse(_ text: String) throws -> [MustacheTemplate] {
    let pragma = "{{% CONTENT_TYPE:TEXT}}\n"
    let bytes = Array(text.utf8)
    func offsets(of marker: String) -> [Int] {
      let marker = Array(marker.utf8)
      return bytes.indices.filter { bytes[$0] == marker[0] && bytes[$0...].starts(with: marker) }
    }
    if text.hasPrefix(pragma), offsets(of: "{{%").count == 1, offsets(of: "{{=").isEmpty {
      let starts = [pragma.utf8.count] + offsets(of: "\n## ").map { $0 + 1 } + [bytes.count]
      let pieces = try? zip(starts, starts.dropFirst()).map {
        try MustacheTemplate(string: pragma + String(decoding: bytes[$0..<$1], as: UTF8.self))
      }
      if let pieces { return pieces }
    }
    return [try MustacheTemplate(string: text)]
  }
}
