import Diagnostics

/// Detects a value that a comma inside braces has cut in two, as in `{rate: 1,000/s}`.
package enum SplitValues {
  /// Replaces the errors inside each split value with one error that points out the comma.
  package static func explaining(_ problems: [Diagnostic], in root: YAMLNode, of file: SourceFile)
    -> [Diagnostic]
  {
    guard problems.contains(where: { $0.severity == .error }) else { return problems }
    let spans = splitValues(in: root, file.bytes)
    var named: Set<SourceSpan> = []
    return problems.compactMap { problem in
      guard problem.severity == .error, let start = problem.location?.span.start,
        let span = spans.first(where: { $0.start <= start && start < $0.end })
      else { return problem }
      let cause = Diagnostic(
        "a comma ends a value inside braces", at: SourceLocation(file: file, span: span),
        label: "read as several entries",
        help: "quote the value: `\(YAMLText.scalar(file.text(of: span)))`")
      return named.insert(span).inserted ? cause : nil
    }
  }

  /// The maximum number of split values to explain, which keeps a file with many errors fast to
  /// load.
  private static let limit = 100

  private static func splitValues(in root: YAMLNode, _ bytes: [UInt8]) -> [SourceSpan] {
    var (spans, open, visits) = ([SourceSpan](), [root], 0)
    // Limit the visits, because aliases can repeat a node many times.
    while let node = open.popLast(), spans.count < limit, visits < bytes.count {
      visits += 1
      open += node.items ?? node.pairs?.map(\.value) ?? []
      var whole: SourceSpan?
      for pair in node.pairs ?? [] {
        let next = bytes.dropFirst(Int(pair.key.span.end)).first { $0 != UInt8(ascii: " ") }
        guard let first = whole, pair.value.isNull, next != UInt8(ascii: ":") else {
          whole =
            if case .scalar(_, .plain) = pair.value.content, !pair.value.isNull {
              pair.value.span
            } else { nil }
          continue
        }
        // Skip `{a: 1, b:2}`: the mistake is a missing space, which has its own message.
        guard pair.key.scalarText?.contains(":") == false else { continue }
        if spans.last == first { spans.removeLast() }
        whole = SourceSpan(start: Int(first.start), end: Int(pair.key.span.end))
        spans += [whole].compactMap(\.self)
      }
    }
    return spans
  }
}
