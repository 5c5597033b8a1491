/// Text without the characters that could hide or reorder what a reader sees.
package enum VisibleText {
  /// Joins the text into one line and removes control, bidirectional and invisible characters.
  package static func line(_ text: String, trimmed: Bool = true) -> String {
    if isClean(text) { return text }
    var result = String.UnicodeScalarView()
    var pendingSpace = false
    for scalar in text.unicodeScalars {
      switch scalar.value {
      case 0x09, 0x0A, 0x0D, 0x20, 0x2028, 0x2029: pendingSpace = !(trimmed && result.isEmpty)
      case _ where isInvisible(scalar): continue
      default:
        if pendingSpace { result.append(" ") }
        pendingSpace = false
        result.append(scalar)
      }
    }
    if pendingSpace, !trimmed { result.append(" ") }
    return String(result)
  }

  /// Fast path for `line`: whether the text is printable ASCII with only single, interior spaces.
  private static func isClean(_ text: String) -> Bool {
    var text = text
    return text.withUTF8 { bytes in
      var previous = UInt8(ascii: " ")
      for byte in bytes {
        guard byte > 0x20 || byte == 0x20 && previous != 0x20, byte < 0x7F else { return false }
        previous = byte
      }
      return previous != 0x20 || bytes.isEmpty
    }
  }

  package static func isInvisible(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar.value {
    case 0x20...0x7E: false
    case 0..<0x20, 0x7F...0x9F: true
    case 0xAD, 0x061C, 0x180E, 0x200B, 0x200E, 0x200F: true
    case 0x202A...0x202E, 0x2060...0x206F: true  // embeddings, overrides, isolates
    case 0xFEFF, 0xFFF9...0xFFFB, 0xE0000...0xE007F: true
    case 0xE000...0xE003: true  // private-use delimiters of names and page markers
    default: false
    }
  }
}
