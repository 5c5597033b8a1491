import TextFormatting

/// Escapes text for HTML and SVG, both in elements and in quoted attributes.
enum HTMLText {
  /// Escapes markup and removes invisible characters, such as controls and bidirectional overrides.
  static func escape(_ text: String) -> String {
    guard text.utf8.contains(where: needsEscaping) else { return text }
    var result = String.UnicodeScalarView()
    for scalar in text.unicodeScalars {
      switch scalar {
      case "&": result += "&amp;".unicodeScalars
      case "<": result += "&lt;".unicodeScalars
      case ">": result += "&gt;".unicodeScalars
      case "\"": result += "&quot;".unicodeScalars
      case "'": result += "&#39;".unicodeScalars
      case "\n", "\t": result.append(scalar)
      case _ where VisibleText.isInvisible(scalar): continue
      default: result.append(scalar)
      }
    }
    return String(result)
  }

  /// Returns whether a byte may need escaping. This check provides a fast path, because most text
  /// is plain ASCII without markup.
  private static func needsEscaping(_ byte: UInt8) -> Bool {
    switch byte {
    case 0x22, 0x26, 0x27, 0x3C, 0x3E: true  // "&'<>
    case 0x20..<0x7F: false
    default: true
    }
  }
}

/// Builds HTML or SVG by appending to a string.
package struct HTMLBuilder {
  /// The output so far.
  package private(set) var text = ""

  package init() {}

  /// Appends untrusted text, escaping it.
  package mutating func add(_ text: String) { self.text += HTMLText.escape(text) }

  /// Appends trusted markup without escaping it.
  package mutating func addMarkup(_ markup: String) { text += markup }

  /// Appends an opening tag. Attribute values are escaped, and `nil` attributes are omitted.
  package mutating func open(_ name: String, _ attributes: KeyValuePairs<String, String?> = [:]) {
    text += "<\(name)"
    for (key, value) in attributes {
      if let value { text += " \(key)=\"\(HTMLText.escape(value))\"" }
    }
    text += ">"
  }

  /// Appends a closing tag, followed by a newline if `isLast` is set.
  package mutating func close(_ name: String, isLast: Bool = false) {
    text += "</\(name)>" + (isLast ? "\n" : "")
  }

  /// Appends an element that contains text.
  package mutating func element(
    _ name: String, _ attributes: KeyValuePairs<String, String?> = [:], _ content: String
  ) {
    open(name, attributes)
    add(content)
    close(name)
  }

  /// Appends an element that contains other elements.
  package mutating func element(
    _ name: String, _ attributes: KeyValuePairs<String, String?> = [:],
    _ content: (inout HTMLBuilder) -> Void
  ) {
    open(name, attributes)
    content(&self)
    close(name)
  }
}
