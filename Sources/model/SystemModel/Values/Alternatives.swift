import YAMLDocument

/// The amount of acknowledged data that may be lost in a disaster (the recovery point objective).
package enum DataLoss: Hashable, Sendable {
  /// No acknowledged write may be lost.
  case nothing
  /// Writes acknowledged within this period before the disaster may be lost.
  case atMost(Duration)

  /// The period for which writes may be lost, which is zero for `nothing`.
  package var duration: Duration {
    if case .atMost(let duration) = self { duration } else { .zero }
  }
}

/// The maximum age of a value when it is read.
package enum Staleness: Hashable, Sendable {
  case any
  case atMost(Duration)

  /// The maximum age, which is `Duration.endless` for `any`.
  package var duration: Duration {
    if case .atMost(let duration) = self { duration } else { .endless }
  }
}

/// When a procedure was last tested.
package enum LastExercised: Hashable, Sendable {
  case never
  case ago(Duration)

  /// The time since the test; `Duration.endless` for `never`.
  package var duration: Duration {
    if case .ago(let duration) = self { duration } else { .endless }
  }
}

/// A count that may be unbounded.
package enum Bound: Hashable, Sendable {
  case unbounded
  case atMost(Int)

  /// The count, or `Int64.max` if it is unbounded.
  package var count: Int64 { if case .atMost(let count) = self { Int64(count) } else { .max } }
}

/// A resilience mechanism such as a fallback: absent, present, or described in free text.
package enum Safeguard: Hashable, Sendable {
  case absent
  case present
  /// The mechanism is present, and the user has described it.
  case described(String)

  package var isPresent: Bool { self != .absent }
}

// swift-format-ignore: AllPublicDeclarationsHaveDocumentation
extension DataLoss: Statable {
  package static var syntax: Syntax { .either([Duration.syntax, .words(["none"])]) }
  package static var type: FieldType { .duration }
  package var reflected: FieldValue { .duration(duration) }

  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> DataLoss? {
    reader.read(node, "none", as: .nothing) { .atMost($0) }
  }
}

// swift-format-ignore: AllPublicDeclarationsHaveDocumentation
extension Staleness: Statable {
  package static var syntax: Syntax { .either([Duration.syntax, .words(["any"])]) }
  package static var type: FieldType { .duration }
  package var reflected: FieldValue { .duration(duration) }

  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> Staleness? {
    reader.read(node, "any", as: .any) { .atMost($0) }
  }
}

// swift-format-ignore: AllPublicDeclarationsHaveDocumentation
extension LastExercised: Statable {
  package static var syntax: Syntax { .either([Duration.syntax, .words(["never"])]) }
  package static var type: FieldType { .duration }
  package var reflected: FieldValue { .duration(duration) }

  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> LastExercised? {
    reader.read(node, "never", as: .never) { .ago($0) }
  }
}

// swift-format-ignore: AllPublicDeclarationsHaveDocumentation
extension Bound: Statable {
  package static var syntax: Syntax { .either([.integer, .words(["unbounded"])]) }
  package static var type: FieldType { .integer }
  package var reflected: FieldValue { .integer(count) }
  package var magnitude: Double? { Double(count) }

  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> Bound? {
    reader.read(node, "unbounded", as: .unbounded) { .atMost($0) }
  }
}

/// The capacity of a queue.
package struct QueueBound: Hashable, Sendable {
  /// The capacity, which is written as `none` if the queue is unbounded.
  package let bound: Bound
}

// swift-format-ignore: AllPublicDeclarationsHaveDocumentation
extension QueueBound: Statable {
  package static var syntax: Syntax { .either([.integer, .words(["none"])]) }
  package static var type: FieldType { .integer }
  package var reflected: FieldValue { .integer(bound.count) }
  package var magnitude: Double? { Double(bound.count) }

  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> QueueBound? {
    reader.read(node, "none", as: QueueBound(bound: .unbounded)) {
      QueueBound(bound: .atMost($0))
    }
  }
}

// swift-format-ignore: AllPublicDeclarationsHaveDocumentation
extension Safeguard: Statable {
  package static var syntax: Syntax { .either([.boolean, .text]) }
  package static var type: FieldType { .bool }
  package var reflected: FieldValue { .bool(isPresent) }

  /// Reads a boolean or free text. Words such as `no` and `none` mean absent.
  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> Safeguard? {
    if let value = node.plainBool { return value ? .present : .absent }
    guard case .scalar(let text, _) = node.content, !node.isNull else {
      reader.reportMismatch(node, wanted: "true, false or a string")
      return nil
    }
    if text.isEmpty || Negation.isAbsence(text) { return .absent }
    return ["yes", "on", "true"].contains(text.lowercased()) ? .present : .described(text)
  }
}

/// A timeout, or `none`.
package struct TimeLimit: Statable {
  /// The timeout, which is `Duration.endless` for `none`.
  package let duration: Duration

  package static var syntax: Syntax { .either([Duration.syntax, .words(["none"])]) }
  package static var type: FieldType { .duration }
  package var reflected: FieldValue { .duration(duration) }

  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> TimeLimit? {
    reader.read(node, "none", as: TimeLimit(duration: .endless)) { TimeLimit(duration: $0) }
  }
}

/// The RPO of a data item.
package struct ToleratedLoss: Statable {
  /// The period for which writes may be lost, which is `Duration.endless` for `any`.
  package let limit: DataLoss

  package static var syntax: Syntax { .either([Duration.syntax, .words(["none", "any"])]) }
  package static var type: FieldType { .duration }
  package var reflected: FieldValue { limit.reflected }

  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> Self? {
    if node.scalarText == "any" { return Self(limit: .atMost(.endless)) }
    return reader.read(node, "none", as: Self(limit: .nothing), or: "any") {
      Self(limit: .atMost($0))
    }
  }
}

/// How long data must be kept.
package struct Retention: Statable {
  /// The period, which is `Duration.endless` for `forever`.
  package let duration: Duration

  package static var syntax: Syntax { .either([Duration.syntax, .words(["forever"])]) }
  package static var type: FieldType { .duration }
  package var reflected: FieldValue { .duration(duration) }
  package var magnitude: Double? { duration == .endless ? nil : duration.inSeconds }

  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> Retention? {
    reader.read(node, "forever", as: Retention(duration: .endless)) { Retention(duration: $0) }
  }
}

/// The time for which a delete is remembered: a period, `forever` or `none`.
package struct TombstoneLifetime: Statable {
  package let duration: Duration

  package static var syntax: Syntax { .either([Duration.syntax, .words(["forever", "none"])]) }
  package static var type: FieldType { .duration }
  package var reflected: FieldValue { .duration(duration) }
  package var magnitude: Double? { Retention(duration: duration).magnitude }

  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> Self? {
    if Negation.isAbsence(node.scalarText) { return Self(duration: .zero) }
    return reader.read(node, "forever", as: Self(duration: .endless), or: "none") {
      Self(duration: $0)
    }
  }
}

extension DescriptionReader {
  /// Reads a value that may also be written as a keyword.
  fileprivate mutating func read<Value, Usual: Statable>(
    _ node: YAMLNode, _ word: String, as meaning: Value, or other: String? = nil,
    otherwise: (Usual) -> Value
  ) -> Value? {
    if case .scalar(let text, _) = node.content, !node.isNull {
      if text == word || Aliases.word(sameAs: text, among: [word]) != nil { return meaning }
      // Text that starts like a number is parsed as one. Anything else may be a misspelled keyword.
      if let first = text.utf8.first, first < UInt8(ascii: "A") || Duration(written: text) != nil {
        return Usual.read(node, by: &self).map(otherwise)
      }
    }
    let others = other.map { "`\($0)` " } ?? ""
    reportMismatch(node, wanted: "\(Usual.syntax.words), \(others)or `\(word)`")
    return nil
  }
}
