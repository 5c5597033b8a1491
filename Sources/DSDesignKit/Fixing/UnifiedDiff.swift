import Diagnostics

/// The changes to a file in the unified format that `patch -p0` and `git apply -p0` read.
package struct UnifiedDiff {
  private struct Line {
    let mark: Character
    let bytes: ArraySlice<UInt8>
    /// The number of lines that precede this line in the old file and in the new file.
    let offsets: (old: Int, new: Int)
  }

  private static let context = 3

  private let name: String
  private var lines: [Line] = []

  package init(from oldFile: SourceFile, to newFile: SourceFile) {
    name = oldFile.name
    let (old, new) = (Self.lines(of: oldFile), Self.lines(of: newFile))
    var (removed, inserted): (Set<Int>, Set<Int>) = ([], [])
    for change in new.difference(from: old) {
      switch change {
      case .remove(let offset, _, _): removed.insert(offset)
      case .insert(let offset, _, _): inserted.insert(offset)
      }
    }
    var (left, right) = (0, 0)
    while left < old.count || right < new.count {
      let mark: Character = removed.contains(left) ? "-" : inserted.contains(right) ? "+" : " "
      lines.append(
        Line(mark: mark, bytes: mark == "+" ? new[right] : old[left], offsets: (left, right)))
      if mark != "+" { left += 1 }
      if mark != "-" { right += 1 }
    }
  }

  /// The text of the diff, which is empty if the files are equal.
  package var text: String {
    var hunks: [Range<Int>] = []
    for index in lines.indices where lines[index].mark != " " {
      var start = max(index - Self.context, 0)
      if let last = hunks.last, start <= last.upperBound { start = hunks.removeLast().lowerBound }
      hunks.append(start..<min(index + Self.context + 1, lines.count))
    }
    guard !hunks.isEmpty else { return "" }
    // A tab marks the end of a name that contains spaces.
    let label = Text.escapedForTerminal(name) + (name.contains(" ") ? "\t" : "")
    return "--- \(label)\n+++ \(label)\n" + hunks.map { text(of: lines[$0]) }.joined()
  }

  private func text(of hunk: ArraySlice<Line>) -> String {
    let start = hunk[hunk.startIndex].offsets
    let (old, new) = (hunk.count { $0.mark != "+" }, hunk.count { $0.mark != "-" })
    var text = "@@ -\(start.old + 1),\(old) +\(start.new + 1),\(new) @@\n"
    for line in hunk {
      text += "\(line.mark)\(String(decoding: line.bytes, as: UTF8.self))"
      if line.bytes.last != 0x0A { text += "\n\\ No newline at end of file\n" }
    }
    return text
  }

  /// Returns the lines of a file, including their line breaks.
  private static func lines(of file: SourceFile) -> [ArraySlice<UInt8>] {
    let bytes = file.bytes
    return bytes.split(separator: 0x0A, omittingEmptySubsequences: false)
      .map { bytes[$0.startIndex..<min($0.endIndex + 1, bytes.count)] }.filter { !$0.isEmpty }
  }
}
