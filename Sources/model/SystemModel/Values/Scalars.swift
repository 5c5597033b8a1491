import YAMLDocument

// swift-format-ignore: AllPublicDeclarationsHaveDocumentation
extension Bool: Statable {
  package static var syntax: Syntax { .boolean }
  package static var type: FieldType { .bool }
  package var reflected: FieldValue { .bool(self) }

  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> Bool? {
    if let value = node.plainBool { return value }
    if case .scalar(let text, .plain) = node.content,
      let value = ["yes": true, "on": true, "no": false, "off": false, "none": false][
        text.lowercased()]
    {
      return value
    }
    reader.reportMismatch(node, wanted: "true or false", help: help(for: node))
    return nil
  }

  /// Returns help text for words that other tools accept as booleans.
  private static func help(for node: YAMLNode) -> String? {
    guard case .scalar(let text, let style) = node.content, !node.isNull else { return nil }
    switch text.lowercased() {
    case "yes", "on", "y": return "write: true"
    case "no", "off", "n", "none": return "write: false"
    case "true", "false": return style == .plain ? nil : "write it without quotes"
    default: return nil
    }
  }
}

// swift-format-ignore: AllPublicDeclarationsHaveDocumentation
extension Int: Statable {
  package static var syntax: Syntax { .integer }
  package static var type: FieldType { .integer }
  package var reflected: FieldValue { .integer(Int64(self)) }
  package var magnitude: Double? { Double(self) }

  /// Reads a non-negative integer, since no count in the format can be negative.
  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> Int? {
    guard let value = node.wholeNumber else {
      reader.reportMismatch(node, wanted: "a whole number", help: help(for: node))
      return nil
    }
    guard value >= 0, let value = Int(exactly: value) else {
      reader.report(
        "`\(reader.key)` must not be negative, but is \(value)", at: node.span,
        label: "expected zero or more")
      return nil
    }
    guard value <= Limits.count else {
      reader.reportTooLarge(node, most: "\(Limits.count)")
      return nil
    }
    return value
  }

  private static func help(for node: YAMLNode) -> String? {
    if node.pairs != nil { return "write a single number; for a range, use its minimum" }
    guard case .scalar(let text, _) = node.content, !node.isNull else { return nil }
    if text.wholeMatch(of: /[1-9][0-9]{0,2}(\.[0-9]{3})+/) != nil {
      return "write `\(text.filter { $0 != "." })` if '.' is a thousands separator"
    }
    if text.utf8.allSatisfy({ (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }) {
      return "at most \(Limits.count)"
    }
    return "write a number without a unit, as in 12000 or 12k"
  }
}

// swift-format-ignore: AllPublicDeclarationsHaveDocumentation
extension Double: Statable {
  package static var syntax: Syntax { .number }
  package static var type: FieldType { .number }
  package var reflected: FieldValue { .number(self) }
  package var magnitude: Double? { self }

  /// Reads a finite number. Infinity and NaN are rejected.
  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> Double? {
    if let value = node.plainInteger { return Double(value) }
    let text = node.scalarText ?? ""
    let typed = InformalNumber(text)?.multiplied
    guard let value = node.plainDouble ?? (typed?.rest == "" ? Double(typed?.number ?? "") : nil),
      value.isFinite
    else {
      reader.reportMismatch(node, wanted: "a number", help: AmbiguousQuantity.ofSeparator(in: text))
      return nil
    }
    reader.warnOfSeparator(in: text, readAs: value, at: node)
    return value
  }
}

// swift-format-ignore: AllPublicDeclarationsHaveDocumentation
extension String: Statable {
  package static var syntax: Syntax { .text }
  package static var type: FieldType { .text }
  package var reflected: FieldValue { .text(self) }
  /// The value to check against bounds. For a string, bounds test only whether it is empty.
  package var magnitude: Double? { isEmpty ? 0 : 1 }

  /// Reads any scalar as its text: `16` is "16", `no` is "no".
  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> String? {
    if case .scalar(let text, _) = node.content, !node.isNull {
      guard text.utf8.count > Limits.nameBytes else { return text }
      let isName = ["name", "do", "product", "zones"].contains(reader.key)
      let limit = isName ? Limits.nameBytes : Limits.textBytes
      return reader.isWithin(limit, text, "`\(reader.key)`", at: node.span) ? text : nil
    }
    let isNullWord = node.isNull && node.span.end > node.span.start
    reader.reportMismatch(
      node, wanted: "a string", help: isNullWord ? "quote it to use it as a string" : nil)
    return nil
  }
}

extension YAMLNode {
  /// The node's value as an integer or an informal count: `10k`, `2 million`, `40B`, `1,000,000`.
  /// Quoted values are accepted, because a value with commas needs quotes in a YAML flow
  /// collection.
  var wholeNumber: Int64? {
    if let plainInteger { return plainInteger }
    guard let typed = scalarText.flatMap(InformalNumber.init) else { return nil }
    // `B` means billion only in a count. In a size it means bytes, so it is handled separately
    // here.
    if typed.rest == "B" { return Int64(InformalNumber.shifted(typed.number, by: 9)) }
    guard case (let number, "") = typed.multiplied else { return nil }
    return Int64(number)
  }
}
