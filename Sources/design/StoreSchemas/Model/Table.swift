/// A table, in no particular dialect. All of its names are identifiers.
struct Table {
  struct Index: Hashable {
    var columns: [String]
    /// The states of the rows that the index covers; empty if it covers all rows.
    var states: [String] = []
    var isFullText = false
    /// Whether it only serves the job that deletes old rows.
    var isForPruning = false
  }

  let name: String
  var notes: [String] = []
  var columns: [Column] = []
  var key: [String]
  /// The columns of a second unique key, if there is one.
  var unique: [String] = []
  var states: [String] = []
  var bounds: [Condition] = []
  var indexes: [Index] = []
  var isSearchedByLocation = false
  /// Whether it holds a data item of the spec, as opposed to the bookkeeping of a protocol.
  var isForItem = false

  subscript(column: String) -> Column? { columns.first { $0.name == column } }

  /// Adds a column, unless the table already has a column with that name.
  mutating func add(_ column: Column) {
    if self[column.name] == nil { columns.append(column) }
  }
}

struct Column: Hashable {
  enum Kind { case key, text, integer, time, serial }

  var name: String
  var kind: Kind
  var initial: Value?
  var isOptional = false
  var note: String?

  init(
    _ name: String, _ kind: Kind, initial: Value? = nil, isOptional: Bool = false,
    note: String? = nil
  ) {
    self.name = name
    self.kind = kind
    self.initial = initial
    self.isOptional = isOptional
    self.note = note
  }
}

/// The columns that the protocols use.
extension Column {
  static let id = Column("id", .key)
  static let status = Column("status", .key)
  static let statusAt = Column("status_at", .time, initial: .now)
  static let amount = Column("amount", .integer, initial: .number(0))
  static let capacity = Column("capacity", .integer)
  static let uniqueKey = Column("unique_key", .key, note: "The value that must be unique.")
  static let version = Column("version", .integer, initial: .number(0))
  static let dueAt = Column("due_at", .time, initial: .now)
  static let attempts = Column("attempts", .integer, initial: .number(0))
  static let firstAttemptAt = Column("first_attempt_at", .time, isOptional: true)
  static let createdAt = Column("created_at", .time, initial: .now)
  static let updatedAt = Column("updated_at", .time, initial: .now)
  static let expiresAt = Column("expires_at", .time)
  static let consumer = Column("consumer", .key)
  static let event = Column("event", .key)
  static let eventKey = Column("event_key", .key)
  static let payload = Column("payload", .text)
  static let operation = Column("operation", .key)
  static let idempotencyKey = Column("idempotency_key", .key)
  static let response = Column("response", .text, isOptional: true)
  static let nextStep = Column("next_step", .key)

  /// No dialect reserves these names, so they need no quotes.
  static let standard = Dictionary(
    uniqueKeysWithValues: [
      id, status, statusAt, amount, capacity, uniqueKey, version, dueAt, attempts,
      firstAttemptAt, createdAt, updatedAt, expiresAt, consumer, event, eventKey, payload,
      operation, idempotencyKey, response, nextStep,
    ].map { ($0.name, $0) })
}
