import Expressions
import Knowledge

/// A fact derived from other facts, declared together with its documentation and its computation.
package struct ComputedFact<Context>: Sendable {
  package let field: RecordField
  /// The first analysis stage whose rules may read the fact.
  package let stratum: AnalysisStage
  package let compute: @Sendable (Context) -> Value

  package init(
    _ name: String, _ type: ValueType, unit: String? = nil, _ meaning: String,
    from stratum: AnalysisStage = .products, _ compute: @escaping @Sendable (Context) -> Value
  ) {
    field = RecordField(name: name, type: type, unit: unit, meaning: meaning)
    self.stratum = stratum
    self.compute = compute
  }
}

/// A fact's computation without its documentation. Omitting the documentation keeps it cheap to
/// fill thousands of records.
package struct Computation<Context>: Sendable {
  /// The fact's index in the record.
  package let place: Int
  package let stratum: AnalysisStage
  package let compute: @Sendable (Context) -> Value

  package init(place: Int, stratum: AnalysisStage, compute: @escaping @Sendable (Context) -> Value)
  {
    self.place = place
    self.stratum = stratum
    self.compute = compute
  }
}

extension Value {
  /// A string, or `unstated` for `nil`.
  package static func text(_ text: String?) -> Value { text.map { .string($0) } ?? .unstated }
  static func flag(_ flag: Bool?) -> Value { flag.map { .bool($0) } ?? .unstated }
  package static func count(_ count: Int?) -> Value { count.map { .int(Int64($0)) } ?? .unstated }
  package static func time(_ duration: Duration?) -> Value {
    duration.map { .duration($0) } ?? .unstated
  }
  package static func texts(_ texts: [String]) -> Value { .list(texts.map { .string($0) }) }
  package static func records(_ records: [Expressions.Record]) -> Value {
    .list(records.map { .record($0) })
  }

  /// The result of a computation that cannot determine its fact. `FactBuilder` replaces it with an
  /// unknown value that names the fact.
  package static let unstated = Value.unknown(UnknownFacts())

  /// A map with string keys. For duplicate keys, the first entry wins.
  package static func textMap(_ entries: [(name: String, value: Value)]) -> Value {
    .map(ValueMap(texts: entries.map { ($0.name, $0.value) }))
  }

  package var isUnknown: Bool {
    if case .unknown = self { true } else { false }
  }
}
