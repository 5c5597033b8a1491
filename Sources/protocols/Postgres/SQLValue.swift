/// A value in PostgreSQL's text format, with its type.
package struct SQLValue: Hashable, Sendable {
  /// The object ID of a type.
  package typealias TypeID = UInt32

  package static let unspecifiedType: TypeID = 0
  package static let booleanType: TypeID = 16
  package static let bigintType: TypeID = 20
  package static let integerType: TypeID = 23
  package static let textType: TypeID = 25
  package static let numericType: TypeID = 1700
  private static let numberTypes: [TypeID] = [20, 21, 23, 700, 701, 1700]
  private static let stringTypes: [TypeID] = [25, 705, 1043]

  package let type: TypeID
  /// `nil` is NULL.
  package let text: String?

  package init(_ text: String?, type: TypeID = textType) {
    self.type = type
    self.text = type == Self.booleanType ? text.map { $0.hasPrefix("t") ? "true" : "false" } : text
  }

  package init(_ number: Int) {
    self.init("\(number)", type: Int32(exactly: number) == nil ? Self.bigintType : Self.integerType)
  }

  package init(_ flag: Bool) { self.init("\(flag)", type: Self.booleanType) }

  package static let null = SQLValue(nil)

  package var isNumber: Bool { Self.numberTypes.contains(type) }
  package var isString: Bool { Self.stringTypes.contains(type) }

  /// The value as it is written in SQL.
  package var literal: String {
    guard let text else { return "NULL" }
    return isNumber || type == Self.booleanType ? text : "'\(text.replacing("'", with: "''"))'"
  }
}

/// The response to a statement.
package struct SQLResult: Sendable {
  package struct Failure: Sendable {
    /// The SQLSTATE.
    package var code = ""
    package var message = ""
    package var hint: String?
    /// The index of the Unicode scalar in the statement at which the error was found.
    package var position: Int?
  }

  package var columns: [(name: String, type: SQLValue.TypeID)] = []
  package var rows: [[SQLValue]] = []
  /// The completion tag, such as `UPDATE 1`.
  package var tag = ""
  package var failure: Failure?

  /// The rows that the statement returned or changed; `nil` for a statement such as `BEGIN`.
  package var count: Int? {
    tag.utf8.lastIndex(of: UInt8(ascii: " ")).flatMap { Int(tag[tag.utf8.index(after: $0)...]) }
  }
}

/// A reason why the conversation with a server cannot go on.
package enum PostgresError: Error, Sendable {
  case cannotStart(String)
  case disconnected(String)
  case tooSlow
  case tooLarge
  case copyUnsupported
  case cancelled
}
