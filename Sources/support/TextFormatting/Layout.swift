// Padding and wrapping by character count. For user text that may contain wide characters, use
// `Diagnostics.Text`.
extension String {
  /// Appends spaces until the text is `width` characters long.
  package func padded(to width: Int) -> String {
    self + String(repeating: " ", count: Swift.max(0, width - count))
  }

  /// Prepends `filler` until the text is `width` characters long.
  package func leftPadded(to width: Int, with filler: Character = " ") -> String {
    String(repeating: filler, count: Swift.max(0, width - count)) + self
  }

  /// Breaks the text into lines at spaces. The first line keeps its leading spaces, and the others
  /// are indented by `indent`. A word that is longer than a line is not split.
  package func wrapped(to width: Int, indent: Int = 0) -> [String] {
    var lines: [String] = []
    for word in split(separator: " ") {
      if let last = lines.last, last.count + 1 + word.count <= width {
        lines[lines.count - 1] += " \(word)"
      } else {
        let margin = lines.isEmpty ? prefix { $0 == " " }.count : indent
        lines.append(String(repeating: " ", count: margin) + word)
      }
    }
    return lines
  }
}

extension BinaryInteger {
  /// Formats a non-negative number with at least `width` digits.
  package func zeroPadded(to width: Int) -> String { String(self).leftPadded(to: width, with: "0") }
}

extension String {
  package func trimmingSuffix(_ suffix: Character) -> Substring {
    last == suffix ? dropLast() : self[...]
  }
}
