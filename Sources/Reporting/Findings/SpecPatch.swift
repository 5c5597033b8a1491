import Diagnostics
import Markup

/// Shows a change to a spec as the lines of a diff, for a person to read and type.
enum SpecPatch {
  /// Returns the fix as the lines of a diff, or `nil` if the fix changes nothing.
  static func text(_ fix: Fix) -> String? {
    var files: [SourceFile] = []
    for edit in fix.edits where !files.contains(where: { $0 === edit.location.file }) {
      files.append(edit.location.file)
    }
    let shown = files.flatMap { hunks(of: fix, in: $0) }
    return shown.isEmpty ? nil : shown.joined(separator: "\n")
  }

  /// Merges fixes whose edits neither overlap nor adjoin, so that a line with two changes is shown
  /// only once.
  static func merged(_ fixes: [Fix]) -> [Fix] {
    func touch(_ one: SourceLocation, _ other: SourceLocation) -> Bool {
      one.file === other.file && one.span.start <= other.span.end
        && other.span.start <= one.span.end
    }
    return fixes.reduce(into: []) { merged, fix in
      guard let last = merged.last,
        !last.edits.contains(where: { old in fix.edits.contains { touch(old.location, $0.location) }
        })
      else { return merged.append(fix) }
      merged[merged.count - 1] = Fix(summary: last.summary, edits: last.edits + fix.edits)
    }
  }

  /// Returns each run of changed lines, preceded by its position in the file. An insertion is shown
  /// after one unchanged line of context.
  private static func hunks(of fix: Fix, in file: SourceFile) -> [String] {
    let spans = fix.edits.filter { $0.location.file === file }.map(\.location.span)
    guard let start = spans.map(\.start).min(), let end = spans.map(\.end).max() else { return [] }
    // Compare only the edited lines and their neighbors.
    let first = max(file.position(of: Int(start)).line - 1, 1)
    let from = file.byteRange(ofLine: first).lowerBound
    let after =
      file.bytes.count - file.byteRange(ofLine: file.position(of: Int(end)).line + 1).upperBound
    func lines(_ file: SourceFile) -> [ArraySlice<UInt8>] {
      file.bytes[from...].dropLast(after)
        .split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    }
    let (old, new) = (lines(file), lines(fix.applied(to: file)))
    var (removed, inserted): (Set<Int>, Set<Int>) = ([], [])
    let head = zip(old, new).prefix { $0 == $1 }.count
    let tail = zip(old[head...].reversed(), new[head...].reversed()).prefix { $0 == $1 }.count
    let (oldPart, newPart) = (old[head...].dropLast(tail), new[head...].dropLast(tail))
    // A full diff is needed only if the old and new parts have a line in common.
    if oldPart.contains(where: newPart.contains) {
      for change in Array(newPart).difference(from: Array(oldPart)) {
        switch change {
        case .remove(let offset, _, _): removed.insert(head + offset)
        case .insert(let offset, _, _): inserted.insert(head + offset)
        }
      }
    } else {
      (removed, inserted) = (Set(oldPart.indices), Set(newPart.indices))
    }
    var result: [String] = []
    var (left, right) = (0, 0)
    while left < old.count || right < new.count {
      if removed.contains(left) || inserted.contains(right) {
        let hasContext = !removed.contains(left) && left > 0
        result.append(shown("@@ \(file.name):\(first + left - (hasContext ? 1 : 0))".utf8) + " @@")
        if hasContext { result.append(" " + shown(old[left - 1])) }
      }
      while removed.contains(left) {
        result.append("-" + shown(old[left]))
        left += 1
      }
      while inserted.contains(right) {
        result.append("+" + shown(new[right]))
        right += 1
      }
      (left, right) = (left + 1, right + 1)
    }
    return result
  }

  /// A line with its spaces, but without control and invisible characters.
  private static func shown(_ line: some Collection<UInt8>) -> String {
    line.split(separator: UInt8(ascii: " "), omittingEmptySubsequences: false)
      .map { MarkdownText.clean(String(decoding: $0, as: UTF8.self)) }.joined(separator: " ")
  }
}
