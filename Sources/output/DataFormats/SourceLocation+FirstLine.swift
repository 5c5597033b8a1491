import Diagnostics

extension SourceLocation {
  /// The location truncated to its first line. A pull request shows a finding only if every line in
  /// the finding's location was changed.
  var firstLine: SourceLocation {
    guard start.line < end.line else { return self }
    let last = max(Int(span.start), file.byteRange(ofLine: start.line).upperBound)
    return SourceLocation(file: file, span: SourceSpan(start: Int(span.start), end: last))
  }
}
