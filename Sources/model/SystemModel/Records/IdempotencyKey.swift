import YAMLDocument

/// An idempotency key. Rules and library clients see only its name.
package struct IdempotencyKey: Record {
  package var name: Stated<String> = .missing("")
  package var per: Stated<String>?
  package var window: Stated<Duration>?

  package init() {}

  package static let schema = RecordSchema<IdempotencyKey>("an idempotency key", main: "name") {
    Field("name", \.name, "Field or header that holds the key.", affects: [])
    Field(
      "per", \.per,
      "Scope in which the key stays the same: `attempt`, `message` or the name of a data item.",
      affects: [.exactlyOnce])
    Field(
      "window", \.window, bounds: .positive, "Time for which the operation remembers a key.",
      affects: [.exactlyOnce])
  }

  package static var type: FieldType { .text }
  package var reflected: FieldValue { .text(name.value) }

  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> Self? {
    guard node.pairs == nil else { return readFields(node, by: &reader) }
    return String.read(node, by: &reader).map { named(Stated($0, at: node.span)).value }
  }

  /// Whether a retry has a different key, so that the key deduplicates nothing.
  package var isPerAttempt: Bool { per?.value == "attempt" }

  /// The data item that the key is derived from.
  package var entity: Stated<String>? { isPerAttempt || per?.value == "message" ? nil : per }

  fileprivate static func named(_ name: Stated<String>) -> Stated<IdempotencyKey> {
    var key = IdempotencyKey()
    key.name = name
    return Stated(key, at: name.span, key: name.keySpan)
  }
}

extension Stated<IdempotencyKey> {
  /// The `idempotent: false` that a key of `none` stands for.
  var denial: Stated<Bool>? {
    Negation.isAbsence(value.name.value) ? Stated<Bool>(false, at: span, key: keySpan) : nil
  }

  /// The name of the key, unless it changes with every attempt.
  fileprivate var stableName: Stated<String>? {
    value.isPerAttempt ? nil : Stated<String>(value.name.value, at: span, key: keySpan)
  }
}

extension Operation {
  /// The field, header or other key that distinguishes a duplicate request from a new one.
  package var idempotencyKey: Stated<String>? {
    get { key?.stableName }
    set { key = newValue.map(IdempotencyKey.named) }
  }
}

extension Step {
  package var idempotencyKey: Stated<String>? { key?.stableName }
}
