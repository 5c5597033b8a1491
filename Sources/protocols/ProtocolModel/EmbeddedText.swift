import Diagnostics
import YAMLDocument

/// The text of a YAML scalar, with the place in the file of each of its bytes.
struct EmbeddedText {
  let bytes: [UInt8]
  /// One more than `bytes`, for the end.
  let offsets: [Int]

  init(_ node: YAMLNode, in file: SourceFile) {
    bytes = Array((node.isNull ? "" : node.scalarText ?? "").utf8)
    let source = file.bytes
    let end = min(Int(node.span.end), source.count)
    var position = Int(node.span.start)
    if case .scalar(_, .block) = node.content {
      position = source[position..<end].firstIndex(of: UInt8(ascii: "\n")) ?? position
    }
    // Indentation, folding and quoting only add bytes or change white space.
    var offsets: [Int] = []
    for byte in bytes {
      guard !byte.isSpace, let match = source[position..<end].firstIndex(of: byte) else {
        offsets.append(position)
        continue
      }
      offsets.append(match)
      position = match + 1
    }
    self.offsets = offsets + [position]
  }

  func span(of range: Range<Int>) -> SourceSpan {
    let start = offsets[range.lowerBound]
    return SourceSpan(start: start, end: range.isEmpty ? start : offsets[range.upperBound - 1] + 1)
  }

  func text(of range: Range<Int>) -> String { String(decoding: bytes[range], as: UTF8.self) }

  func lineEnd(from position: Int) -> Int {
    bytes[position...].firstIndex(of: UInt8(ascii: "\n")) ?? bytes.count
  }
}

extension UInt8 {
  var isSpace: Bool { self == 0x20 || (0x09...0x0D).contains(self) }
  var isDigit: Bool { (0x30...0x39).contains(self) }
  var isLetter: Bool { (0x61...0x7A).contains(self | 0x20) || self == 0x5F || self >= 0x80 }
}

/// Collects the errors of a protocol file.
final class Problems {
  private static let limit = 100

  let file: SourceFile
  private(set) var diagnostics: [Diagnostic] = []

  init(in file: SourceFile) { self.file = file }

  func report(_ message: String, at span: SourceSpan, help: String? = nil) {
    // An alias repeats the errors of its anchor.
    guard diagnostics.count < Self.limit,
      !diagnostics.contains(where: { $0.location?.span == span })
    else { return }
    diagnostics.append(Diagnostic(message, at: SourceLocation(file: file, span: span), help: help))
  }

  /// Reports a name that is not among the known ones, and returns whether it is.
  @discardableResult
  func check(_ name: String, is kind: String, among known: [String], at span: SourceSpan) -> Bool {
    if known.contains(name) { return true }
    let help =
      Spelling.nearest(to: name, among: known).map { "did you mean '\($0)'?" }
      ?? (known.isEmpty
        ? "the file declares none" : "expected one of \(known.joined(separator: ", "))")
    report("unknown \(kind) '\(name)'", at: span, help: help)
    return false
  }
}
