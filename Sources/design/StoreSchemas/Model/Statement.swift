/// An expression in a statement.
indirect enum Value: Hashable, Sendable {
  case column(String)
  /// An input of the request or job, such as a row ID, which stays the same across retries.
  case parameter(String)
  /// A parameter that the application works out during the run.
  case computed(String)
  case text(String)
  case number(Int)
  case null
  /// The server's time plus a number of seconds.
  case time(Double)
  /// The server's time plus the seconds in a computed parameter.
  case timeAfter(String)
  case sum(Value, Value)
  case difference(Value, Value)
  case coalesce(Value, Value)
  case any([Condition])
  case total(String)

  static let now = time(0)

  var parameters: [String] {
    switch self {
    case .parameter(let name): [name]
    case .sum(let left, let right), .difference(let left, let right):
      left.parameters + right.parameters
    default: []
    }
  }
}

struct Condition: Hashable, Sendable {
  enum Test: String {
    case equal = "="
    case less = "<"
    case atMost = "<="
    case greater = ">"
    case atLeast = ">="
  }

  let column: String
  let test: Test
  /// The condition holds if any of these values passes the test.
  let values: [Value]

  init(_ column: String, _ test: Test = .equal, _ values: [Value]) {
    self.column = column
    self.test = test
    self.values = values
  }

  init(_ column: Column, _ test: Test, _ value: Value) { self.init(column.name, test, [value]) }

  static func status(_ states: [String]) -> [Condition] {
    states.isEmpty ? [] : [Condition(Column.status.name, .equal, states.map(Value.text))]
  }
}

/// A value paired with the name of the column or parameter to which it is assigned.
struct Binding {
  let name: String
  let value: Value

  init(_ name: String, _ value: Value) { (self.name, self.value) = (name, value) }
  init(_ column: Column, _ value: Value) { self.init(column.name, value) }
}

/// One access to one table, in no particular dialect.
struct Statement {
  enum Kind { case select, insert, insertIfAbsent, upsert, update, delete }
  enum Lock { case wait, skipLocked }

  /// What the run does if the statement matches or inserts no row.
  enum NoRowAction: String, CaseIterable {
    case `continue`, skip, stop, retry, reject, end
  }

  var kind: Kind
  let table: String
  /// The values that identify the row.
  var key: [Binding] = []
  /// The keys of several rows, if `key` is empty.
  var alternatives: [[Binding]] = []
  var conditions: [Condition] = []
  var assignments: [Binding] = []
  /// The values that an upsert writes only into a new row.
  var initial: [Binding] = []
  var onNoRow: NoRowAction?
  var note: String?
  /// Extra conditions for a store without row locks. They check that the row has not changed since
  /// an earlier read, which would otherwise have locked it.
  var lockSubstitute: [Condition] = []

  var outputs: [Binding] = []
  var selectsAll = false
  var order: [String] = []
  var isDescending = false
  /// The values of the `order` columns in the last row of the previous page.
  var cursor: [Value] = []
  var limit: Int?
  var lock: Lock?
  /// The columns that a full-text search matches.
  var searched: [String] = []
  /// If not empty, only the first row of each group with equal values in these columns matches.
  var firstOf: [String] = []

  init(_ kind: Kind, _ table: String, key: [Binding] = [], onNoRow: NoRowAction? = nil) {
    self.kind = kind
    self.table = table
    self.key = key
    self.onNoRow = onNoRow
  }

  func with(_ edit: (inout Statement) -> Void) -> Statement {
    var copy = self
    edit(&copy)
    return copy
  }

  /// Each `Value.parameter` in the statement, with the column that determines its type.
  var inputs: [(parameter: String, column: String)] {
    (key + alternatives.joined() + assignments + initial).flatMap { binding in
      binding.value.parameters.map { ($0, binding.name) }
    }
      + conditions.flatMap { condition in
        condition.values.flatMap(\.parameters).map { ($0, condition.column) }
      }
  }
}
