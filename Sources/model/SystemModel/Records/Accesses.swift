import YAMLDocument

/// The data items under `reads` or `writes`: a list of names, or a map from names to details.
package struct Accesses<Details: Record>: FieldStorage {
  package var names = StatedList<DataName>()
  package var details = NamedMap<Details>()

  static var syntax: Syntax { .either([StatedList<DataName>.syntax, NamedMap<Details>.syntax]) }
  static var type: FieldType { StatedList<DataName>.type }
  static var whenAbsent: FieldValue? { .list([]) }

  static func read(_ pair: YAMLPair, by reader: inout DescriptionReader) -> Accesses? {
    guard pair.value.pairs != nil || pair.value.items?.contains(where: { $0.pairs != nil }) == true,
      let entries = pair.value.named
    else { return StatedList<DataName>.read(pair, by: &reader).map { Accesses(names: $0) } }
    guard let details = NamedMap<Details>.read(pair, by: &reader) else { return nil }
    let names: [Stated<DataName>] = reader.readItems(entries.map(\.key))
    return Accesses(
      names: StatedList(names, at: pair.value.span, key: pair.key.span), details: details)
  }

  func reflect() -> Stated<FieldValue>? { names.reflect() }
  var magnitude: Double? { names.magnitude }
}

/// How an operation reads one data item.
package struct ReadDetails: Record {
  package var query: Stated<QueryKind>?
  package var by: StatedList<String> = .init()
  package var rows: Stated<Int>?
  package var state: StatedList<String> = .init()
  package var otherwise: Stated<MismatchHandling>?

  package init() {}

  package static let schema = RecordSchema<ReadDetails>("a read") {
    Field(
      "state", \.state, bounds: .atLeast(1),
      "States that the code accepts when it reads the row, or `absent` or `present`.",
      affects: [.consistency, .ordering, .atomicity, .exactlyOnce])
    Field(
      "otherwise", \.otherwise, "What the operation does if the row is in another state.",
      affects: [.atomicity, .exactlyOnce])
    Field("query", \.query, "How the read finds its rows.", affects: [.budget])
    Field(
      "by", \.by, bounds: .atLeast(1),
      "Fields that select the rows and then those that order them, as in an index.", affects: [])
    Field(
      "rows", \.rows, bounds: .atLeast(1), "Number of rows that one run reads.", affects: [.budget])
  }
}

/// How a read finds its rows.
package enum QueryKind: String, Vocabulary {
  case key, list, rank, aggregate, text, vector, location

  package var isSearch: Bool { [.text, .vector, .location].contains(self) }
}

/// How an operation writes one data item.
package struct WriteDetails: Record {
  package var from: StatedList<String> = .init()
  package var to: Stated<String>?
  package var otherwise: Stated<MismatchHandling>?
  package var update: Stated<UpdateKind>?
  package var guardKind: Stated<GuardKind>?
  package var columns: StatedList<String> = .init()
  package var rows: Stated<Int>?

  package init() {}

  package static let schema = RecordSchema<WriteDetails>("a write") {
    Field(
      "from", \.from, bounds: .atLeast(1),
      "States in which the write applies; the store tests them atomically with the write.",
      affects: [.consistency, .ordering, .atomicity, .exactlyOnce, .dataLoss])
    Field(
      "to", \.to, "State that the write sets; without `fields`, it writes nothing else.",
      affects: [.consistency, .ordering, .atomicity, .exactlyOnce, .dataLoss])
    Field(
      "otherwise", \.otherwise, "What the operation does if the write matches no row.", affects: [])
    Field(
      "update", \.update, "How the write changes the item; overrides the step's `update`.",
      affects: [.consistency, .ordering, .atomicity, .exactlyOnce, .invariants, .budget])
    Field(
      "guard", \.guardKind, "Concurrency control for the write; overrides the step's `guard`.",
      affects: [.consistency, .ordering, .exactlyOnce, .invariants])
    Field(
      "fields", \.columns, bounds: .atLeast(1),
      "Columns that are written, or `all` if everything that was read is written back.",
      affects: [.consistency, .staleness, .ordering, .exactlyOnce])
    Field(
      "rows", \.rows, bounds: .atLeast(1),
      "Number of distinct rows that one run writes; by default, one for each item of a batch.",
      affects: [.budget])
  }
}

/// What an operation does if a row is not in the state that it expects.
package enum MismatchHandling: String, Vocabulary {
  case stop, retry
  case skip = "continue"
}

/// A value of `tolerates`, which declares that duplicating or losing an effect is harmless.
package enum Tolerance: String, Vocabulary {
  case duplicate, loss
}
