import Diagnostics
import Parallel
import SystemModel
import YAMLDocument

/// A spec after a series of edits, together with its differences from the original.
struct EditedSpec {
  /// The spec's files, each with its offset in the original joined file.
  private var parts: [(text: EditedText, offset: Int)]

  init(_ original: SourceFile) {
    let files = original.parts.isEmpty ? [(file: original, offset: 0)] : original.parts
    parts = files.map { (EditedText(file: $0.file), $0.offset) }
  }

  var file: SourceFile {
    parts.count == 1 ? parts[0].text.file : SourceFile(joining: parts.map(\.text.file))
  }

  /// Decodes the spec. Returns `nil` if it has errors.
  func description() -> SystemDescription? {
    guard parts.count == 1 else { return SystemDescription.read(file).0 }
    let (root, problems) = parts[0].text.parsed.value
    guard let root, !problems.contains(where: { $0.severity == .error }) else { return nil }
    return SystemDescription.decode(root, in: file).0
  }

  /// The replacements relative to the original text, in ascending order and without overlaps.
  var replacements: [TextReplacement] {
    parts.flatMap { text, offset in
      text.replacements.map {
        TextReplacement(
          span: SourceSpan(start: Int($0.span.start) + offset, end: Int($0.span.end) + offset),
          text: $0.text)
      }
    }
  }

  /// Returns the spec with the edits applied, or `nil` if an edit cannot be written as text.
  func applying(_ edits: [SpecEdit]) -> EditedSpec? {
    var result = self
    for edit in edits {
      let editors = result.parts.map { SpecEditor($0.text.file, root: $0.text.parsed.value.root) }
      guard let part = editors.firstIndex(where: { $0?.declaresSubject(of: edit) == true }),
        let changes = editors[part]?.replacements(for: edit)
      else { return nil }
      for change in changes.sorted(by: { $0.span > $1.span }) {
        result.parts[part].text.apply(change)
      }
    }
    return result
  }
}

/// One file after a series of replacements.
private struct EditedText {
  private(set) var file: SourceFile
  /// The YAML content of `file`, which is parsed on first use.
  private(set) var parsed: Once<(root: YAMLNode?, diagnostics: [Diagnostic])>
  /// The replacements relative to the file's original text.
  private(set) var replacements: [TextReplacement] = []

  init(file: SourceFile) {
    self.file = file
    parsed = Once { YAMLComposer.compose(file) }
  }

  /// Applies a change to the current text, merging it with the earlier replacements that it touches.
  mutating func apply(_ change: TextReplacement) {
    var bytes = file.bytes
    let (start, end) = (Int(change.span.start), Int(change.span.end))
    // The merged replacement covers `low..<high` of the current text. Each shift is the net change
    // in length, in bytes, that earlier replacements have caused before that position.
    var (low, high, shift, lowShift, highShift) = (start, end, 0, 0, 0)
    var (before, after): ([TextReplacement], [TextReplacement]) = ([], [])
    for earlier in replacements {
      let from = Int(earlier.span.start) + shift
      let to = from + earlier.text.utf8.count
      shift = to - Int(earlier.span.end)
      if to < start {
        before.append(earlier)
        (lowShift, highShift) = (shift, shift)
      } else if from > end {
        after.append(earlier)
      } else {
        (low, high, highShift) = (min(low, from), max(high, to), shift)
      }
    }
    let text = Array(bytes[low..<start]) + change.text.utf8 + bytes[end..<high]
    let merged = TextReplacement(
      span: SourceSpan(start: low - lowShift, end: high - highShift),
      text: String(decoding: text, as: UTF8.self))
    replacements = before + [merged] + after
    bytes.replaceSubrange(start..<end, with: change.text.utf8)
    file = SourceFile(name: file.name, bytes: bytes)
    parsed = Once { [file] in YAMLComposer.compose(file) }
  }
}
