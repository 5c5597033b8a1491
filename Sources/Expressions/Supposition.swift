/// Hypothetical values that fill in or override facts during an evaluation.
public final class Supposition: Sendable {
  private struct Fact {
    let type: RecordType
    let field: Int
    let value: Value
  }

  private let facts: [Fact]
  /// The record in which the fact is overridden even if its value is known.
  private let record: Record?
  /// Modified copies, keyed by the identity of the records that they replace.
  private let copies: [ObjectIdentifier: Record]

  /// Overrides `fact` with `value`, and also uses `value` in every record of the same type in which
  /// that field is unknown.
  public init(_ fact: FactReference, is value: Value) {
    facts = [Fact(type: fact.record.type, field: fact.field, value: value)]
    record = fact.record
    copies = [:]
  }

  /// Uses these values in every record in which the fields are unknown.
  public init(unknown fields: [(field: FieldReference, value: Value)]) {
    facts = fields.map { Fact(type: $0.type, field: $0.place, value: $1) }
    record = nil
    copies = [:]
  }

  /// Substitutes each of these copies (`Record.init(copying:)`) for its original.
  package init(replacingOriginalsOf records: [Record]) {
    facts = []
    record = nil
    copies = Dictionary(records.map { ($0.identity, $0) }) { first, _ in first }
  }

  /// The record to read in place of `record`.
  func replacement(for record: Record) -> Record {
    copies.isEmpty ? record : copies[ObjectIdentifier(record)] ?? record
  }

  func overrides(_ field: Int, of type: RecordType) -> Bool {
    facts.contains { $0.field == field && $0.type === type }
  }

  func value(of field: Int, in record: Record) -> Value? {
    guard let fact = facts.first(where: { $0.field == field && $0.type === record.type }) else {
      return nil
    }
    return self.record === record || !record.read(field).isKnown ? fact.value : nil
  }
}

/// A field of a record type, independent of any particular record.
public struct FieldReference: Sendable {
  /// The complete record type, which is never a prefix of another type.
  public let type: RecordType
  /// The index of the field.
  public let place: Int

  /// Creates a reference to a field. `type` may be a prefix that exposes only the fields visible to
  /// rules.
  public init(_ type: RecordType, _ place: Int) {
    self.type = type.whole
    self.place = place
  }

  /// Returns whether a fact refers to this field, in any record.
  public func isField(of fact: FactReference) -> Bool {
    fact.field == place && fact.record.type === type
  }
}
