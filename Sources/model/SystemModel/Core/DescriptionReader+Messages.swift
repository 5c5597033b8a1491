import Diagnostics
import YAMLDocument

extension DescriptionReader {
  /// Reports a value of the wrong type.
  mutating func reportMismatch(_ node: YAMLNode, wanted: String, help: String? = nil) {
    if node.isNull {
      report(
        "`\(key)` has no value", at: keySpan ?? node.span, label: "expected \(wanted)", help: help)
    } else {
      report(
        "`\(key)` must be \(wanted), not \(found(node))", at: firstLine(of: node),
        label: "expected \(wanted)", help: help)
    }
  }

  /// Reports a value that is not one of the allowed words.
  mutating func reportUnknownWord(_ text: String, at span: SourceSpan, words: [String]) {
    guard shouldReport(text, at: span) else { return }
    let nearest = Aliases.closestMatch(by: text, among: words)
    let advice =
      nearest == nil && ["guard", "invariants"].contains(key) ? Aliases.advice(for: text) : nil
    // Omit a long list of allowed values, which would bury the suggested one.
    let others =
      nearest != nil && words.count > 12
      ? "`dsdesign explain \(key)` lists the other values" : "one of: \(commaSeparated(words))"
    report(
      "`\(key)` cannot be '\(clipped(text))'", at: span, label: "not an allowed value",
      help: advice ?? suggestion(nearest, others),
      choices: advice == nil ? (key, words, nearest) : nil)
  }

  /// Reports a missing required key.
  mutating func reportMissingKey(_ field: FieldDescriptor, of title: String, at span: SourceSpan) {
    report(
      "\(title) needs `\(field.key)`", at: span, label: "`\(field.key)` is missing",
      help: "add the key `\(field.key)`, whose value is \(field.syntax.words)")
  }

  /// Reports an invalid quantity.
  mutating func report(_ error: UnitError, at span: SourceSpan, help: String? = nil) {
    report("`\(key)`: \(error.message)", at: span, label: error.label, help: help ?? error.help)
  }

  /// Reports a value outside the field's bounds.
  mutating func reportOutOfBounds(_ pair: YAMLPair, demand: String) {
    switch pair.value.content {
    case .scalar where pair.value.isNull || pair.value.scalarText == "":
      report("`\(key)` must not be empty", at: pair.key.span, label: "needs a value")
    case .scalar(let text, _):
      report(
        "`\(key)` must be \(demand), not \(clipped(text))", at: pair.value.span,
        label: "must be \(demand)")
    case .sequence, .mapping:
      report(
        "`\(key)` must have \(demand) entry", at: pair.key.span, label: "must have an entry")
    }
  }

  /// Reports a value that is unrealistically large and beyond the range that the analysis supports.
  mutating func reportTooLarge(_ node: YAMLNode, most: String) {
    report(
      "`\(key)` must be at most \(most), not \(clipped(node.scalarText ?? "more"))", at: node.span,
      label: "too large")
  }

  /// Describes a node for use in a message.
  func found(_ node: YAMLNode) -> String {
    switch node.content {
    case .sequence: "a list"
    case .mapping: "a map"
    case .scalar where node.isNull: "nothing"
    case .scalar(let text, .plain): "'\(clipped(text))'"
    case .scalar(let text, _): "the string '\(clipped(text))'"
    }
  }

  /// Returns help text that shows how to write the value as a list.
  func listHelp(_ node: YAMLNode) -> String? {
    if key == "replicas", node.pairs != nil {
      return "write `replicas: [REGION/a, REGION/b]`, or `replicas: [{place: REGION, count: 3}]`"
    }
    guard case .scalar(let text, _) = node.content, !node.isNull else { return nil }
    // The user wrote a count, but the format requires each entry to be listed by name.
    guard let count = Int(text) else { return "for a single entry, write [\(clipped(text))]" }
    let names = ["a", "b", "c", "d", "e"].prefix(max(1, count))
    let list = commaSeparated(key == "zones" ? Array(names) : names.map { "REGION/\($0)" })
    return switch key {
    case "zones": "list the zones by name instead of giving a count: `zones: [\(list)]`"
    case "runs_in":
      "list the location of each one instead of giving a count: `\(key): [\(list)]`, "
        + "with `topology: {regions: {REGION: {zones: [\(commaSeparated(names))]}}}`"
    default: "list the entries by name instead of giving a count, as in [a, b, c]"
    }
  }

  /// The span of a scalar, or the first line of a list or map.
  func firstLine(of node: YAMLNode) -> SourceSpan {
    if case .scalar = node.content { return node.span }
    let bytes = file.bytes
    var end = min(Int(node.span.start), bytes.count)
    while end < min(Int(node.span.end), bytes.count), bytes[end] != 0x0A, bytes[end] != 0x0D {
      end += 1
    }
    return SourceSpan(start: Int(node.span.start), end: end)
  }
}

/// Formats a "did you mean" suggestion followed by the alternatives.
func suggestion(_ nearest: String?, _ alternatives: String?) -> String? {
  let parts = [nearest.map { "did you mean `\($0)`?" }, alternatives].compactMap { $0 }
  return parts.isEmpty ? nil : parts.joined(separator: " ")
}

/// Truncates user input so that it fits in a message.
func clipped(_ text: String) -> String {
  text.utf8.count <= 60 ? text : "\(text.prefix(57))…"
}
