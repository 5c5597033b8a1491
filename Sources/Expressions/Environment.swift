/// The record types, variables and functions that an expression can use.
///
/// An environment is cheap to copy, because its tables are built once.
public struct Environment: Sendable {
  /// The declarations that are shared by environments that differ in their variables.
  private final class Declarations: Sendable {
    let records: [String: RecordType]
    let functions: [String: [Overload]]

    init(_ records: [RecordType], _ functions: [FunctionDeclaration]) {
      self.records = Dictionary(
        records.map { ($0.name, $0) }, uniquingKeysWith: { first, _ in first })
      self.functions = Dictionary(grouping: functions.map { Overload($0) }, by: \.declaration.name)
    }
  }

  private final class Variables: Sendable {
    let variables: [(name: String, type: ValueType)]
    let slots: [String: Int]
    let hasDottedNames: Bool

    init(_ variables: [(name: String, type: ValueType)]) {
      self.variables = variables
      slots = Dictionary(
        variables.enumerated().map { ($0.element.name, $0.offset) },
        uniquingKeysWith: { first, _ in first })
      hasDottedNames = variables.contains { $0.name.utf8.contains(UInt8(ascii: ".")) }
    }
  }

  private let declarations: Declarations
  private var table: Variables
  private var definitions: [String: [DefinedField]]
  /// The expression of each `let` name.
  private(set) var names: [String: String] = [:]
  /// The cache of trusted conditions compiled in this environment.
  private(set) var conditions = CompiledConditions()
  /// The cache of defined fields. It remains valid when `let` names are added, because defined
  /// fields cannot use those names.
  private(set) var expandedFields = ExpansionCache()
  /// Whether types are checked at compile time. If not, errors occur at run time, and only when
  /// evaluation reaches them.
  public let isChecked: Bool
  /// The namespace for name resolution. In `a.b`, `x` resolves to `a.b.x`, `a.x` or `x`.
  public let container: String

  /// Creates an environment with the standard functions plus `functions`.
  ///
  /// - Parameters:
  ///   - variables: The variables, in the order in which their values are passed. A name may
  ///     contain dots; the longest matching name wins.
  ///   - definitions: Computed fields that records have in addition to their stored ones.
  public init(
    records: [RecordType], variables: [(name: String, type: ValueType)],
    functions: [FunctionDeclaration] = [], definitions: [DefinedField] = [],
    container: String = "", isChecked: Bool = true, zoneOffset: ZoneOffset? = nil
  ) {
    let standard = zoneOffset.map { FunctionDeclaration.standard(zoneOffset: $0) }
    declarations = Declarations(records, (standard ?? FunctionDeclaration.standard) + functions)
    self.definitions = Dictionary(grouping: definitions, by: \.record)
    table = Variables(variables)
    self.isChecked = isChecked
    self.container = container
  }

  /// An environment without type checking, for values with no declared shape, such as arbitrary
  /// JSON.
  public static func dyn(
    variables: [String], functions: [FunctionDeclaration] = [], container: String = "",
    zoneOffset: ZoneOffset? = nil
  ) -> Environment {
    Environment(
      records: [], variables: variables.map { ($0, .dyn) }, functions: functions,
      container: container, isChecked: false, zoneOffset: zoneOffset)
  }

  /// Returns a copy with `variables` appended.
  public func adding(variables: [(name: String, type: ValueType)]) -> Environment {
    changed {
      $0.table = Variables($0.variables + variables)
      $0.expandedFields = ExpansionCache()
    }
  }

  /// Returns a copy with additional defined fields.
  public func adding(definitions: [DefinedField]) -> Environment {
    guard !definitions.isEmpty else { return self }
    return changed {
      $0.definitions.merge(Dictionary(grouping: definitions, by: \.record), uniquingKeysWith: +)
      $0.expandedFields = ExpansionCache()
    }
  }

  /// Returns a copy with additional named expressions. Macro variables shadow them.
  public func adding(names: [String: String]) -> Environment {
    guard !names.isEmpty else { return self }
    return changed { $0.names.merge(names) { $1 } }
  }

  /// Returns a modified copy with an empty cache, because compiled code is valid only in the
  /// environment in which it was compiled.
  private func changed(_ change: (inout Environment) -> Void) -> Environment {
    var other = self
    change(&other)
    other.conditions = CompiledConditions()
    return other
  }

  /// The variables, in the order in which their values are passed.
  public var variables: [(name: String, type: ValueType)] { table.variables }

  public func record(_ name: String) -> RecordType? { declarations.records[name] }

  func definitions(of record: String) -> [DefinedField] { definitions[record] ?? [] }

  /// The overloads of a function; empty if there is no such function.
  func functions(named name: String) -> [Overload] { declarations.functions[name] ?? [] }

  func slot(of variable: String) -> Int? { table.slots[variable] }

  /// Whether a dotted name can be something other than a field selection.
  var hasQualifiedNames: Bool { table.hasDottedNames || !container.isEmpty }

  var functionNames: [String] { declarations.functions.keys.sorted() }

  /// The qualified names that a name can resolve to in the container, innermost first.
  func candidates(for name: String) -> [String] {
    guard !container.isEmpty else { return [name] }
    var parts = container.split(separator: ".")
    var candidates: [String] = []
    while !parts.isEmpty {
      candidates.append(parts.joined(separator: ".") + "." + name)
      parts.removeLast()
    }
    return candidates + [name]
  }
}
