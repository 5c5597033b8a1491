/// The reference for the expression language, used by the manual page and by `facts`.
package enum LanguageReference {
  /// An operator, a macro or a function.
  package struct Entry: Sendable {
    package enum Kind: String, Sendable, CaseIterable {
      case `operator`, macro, function
    }

    package let kind: Kind
    /// The name by which the entry is looked up.
    package let name: String
    /// The syntax, with operand and result types.
    package let signature: String
    /// A description of one or two sentences.
    package let meaning: String

    package init(_ kind: Kind, _ name: String, _ signature: String, _ meaning: String) {
      self.kind = kind
      self.name = name
      self.signature = signature
      self.meaning = meaning
    }
  }

  /// Operators in order of decreasing precedence, then macros, then the standard functions.
  package static let entries: [Entry] =
    operators + macros + FunctionDeclaration.standard.map { entry(for: $0) }

  /// Returns the reference entry for a function. It is also used for functions that an application
  /// adds.
  package static func entry(for function: FunctionDeclaration) -> Entry {
    Entry(.function, function.name, function.signature, function.doc)
  }

  private static let operators = [
    Entry(.operator, ".", "x.field", "A field of a record, or a map's value for a string key."),
    Entry(
      .operator, "[]", "list[int], map[key]",
      "The element at an index or key. A missing element is an error."),
    Entry(.operator, "!", "!bool", "Logical not."),
    Entry(.operator, "-", "-int, -double", "Negation."),
    Entry(
      .operator, "* / %", "int, uint, double; % not for double",
      "Arithmetic on operands of the same type. Overflow or division by zero is an error."),
    Entry(
      .operator, "+ -", "numbers, durations, timestamps; + for strings, bytes and lists",
      "Arithmetic on operands of the same type, and concatenation."),
    Entry(
      .operator, "== !=", "A == A",
      "Equality. Numbers of different types are equal if their values are. NaN equals nothing."),
    Entry(
      .operator, "< <= > >=", "A < A",
      "Ordering. Strings and bytes compare bytewise, and false is less than true."
    ),
    Entry(
      .operator, "in", "A in list(A), key in map",
      "Whether the value is an element of the list or a key of the map."),
    Entry(
      .operator, "&&", "bool && bool",
      "Logical and. If either side is false, the result is false, even if the other side is unknown or an error."
    ),
    Entry(
      .operator, "||", "bool || bool",
      "Logical or. If either side is true, the result is true, even if the other side is unknown or an error."
    ),
    Entry(
      .operator, "?:", "bool ? A : A",
      "The first value if the condition is true, otherwise the second."),
  ]

  private static let macros = [
    Entry(
      .macro, "has", "has(x.field)",
      "Whether a map has the key, or a record's field is known and not null. If the field is"
        + " unknown, so is the result."),
    Entry(
      .macro, "all", "list.all(x, condition)",
      "Whether the condition holds for every element or key."),
    Entry(
      .macro, "exists", "list.exists(x, condition)",
      "Whether the condition holds for at least one element or key."),
    Entry(
      .macro, "exists_one", "list.exists_one(x, condition)",
      "Whether the condition holds for exactly one element or key."),
    Entry(
      .macro, "filter", "list.filter(x, condition)", "The elements for which the condition holds."),
    Entry(.macro, "map", "list.map(x, value)", "A list of the value computed for each element."),
    Entry(
      .macro, "map", "list.map(x, condition, value)",
      "A list of the value computed for each element that satisfies the condition."),
    Entry(
      .macro, "all, exists, existsOne", "list.all(i, x, condition), map.all(key, x, condition)",
      "Two-variable forms that bind the index and element, or the key and value."),
    Entry(
      .macro, "transformList", "list.transformList(i, x, value)",
      "Like map(), but binds the index and element, or the key and value."),
    Entry(
      .macro, "transformMap", "map.transformMap(key, x, value)",
      "A map with the same keys and a new value computed for each."),
  ]
}
