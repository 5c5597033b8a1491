import Consistency
import Diagnostics
import Expressions
import Parallel
import YAMLDocument

/// The fields of an entry. Lookup is linear, because an entry has few fields.
package struct EntryFields: Sendable {
  fileprivate(set) var pairs: [YAMLPair]

  package subscript(name: String) -> YAMLNode? { pairs.value(named: name) }
}

/// Parses the entries of a knowledge file and collects diagnostics with their source locations.
///
/// Each file has its own reader. Results are complete only if `diagnostics` contains no error.
package final class EntryReader {
  let file: SourceFile
  let schema: FactSchema
  /// Whether the file was validated earlier. If so, expressions are compiled lazily and keys are
  /// not checked again.
  package let isTrusted: Bool
  package var diagnostics: [Diagnostic] = []

  package init(file: SourceFile, schema: FactSchema, isTrusted: Bool) {
    self.file = file
    self.schema = schema
    self.isTrusted = isTrusted
  }

  /// The facts about a subject that expressions in an analysis stage may read.
  ///
  /// Trusted conditions are compiled with all facts in scope, so that identical conditions from
  /// different stages are compiled only once.
  func scope(_ stratum: AnalysisStage, _ kind: SubjectKind) -> Environment {
    schema[isTrusted ? AnalysisStage.allCases.last! : stratum, kind]
  }

  func location(_ node: YAMLNode) -> SourceLocation { SourceLocation(file: file, span: node.span) }

  package func fail(_ message: String, at node: YAMLNode, help: String? = nil) {
    diagnostics.append(Diagnostic(.error, message, at: location(node), help: help))
  }

  /// The fields of a map; unknown and missing keys are errors.
  package func fields(
    _ node: YAMLNode, of what: String, known: @autoclosure () -> [String],
    required: @autoclosure () -> [String] = []
  ) -> EntryFields {
    guard case .mapping(let pairs) = node.content else {
      fail("\(what) must be a map, not \(node.kindName)", at: node)
      return EntryFields(pairs: [])
    }
    if isTrusted { return EntryFields(pairs: pairs) }
    let known = known()
    var fields = EntryFields(pairs: [])
    for pair in pairs {
      guard let key = pair.key.scalarText, known.contains(key) else {
        let name = pair.key.scalarText ?? "?"
        let near = Spelling.nearest(to: name, among: known)
        fail(
          "\(what) has no field '\(name)'", at: pair.key,
          help: near.map { "did you mean '\($0)'?" } ?? "fields: " + known.joined(separator: ", "))
        continue
      }
      fields.pairs.append(pair)
    }
    for key in required() where fields[key] == nil { fail("\(what) needs '\(key)'", at: node) }
    return fields
  }

  package func text(_ node: YAMLNode?, _ what: String) -> String? {
    guard let node else { return nil }
    guard let text = node.scalarText else {
      fail("\(what) must be a string, not \(node.kindName)", at: node)
      return nil
    }
    return text
  }

  package func list(_ node: YAMLNode?, _ what: String) -> [YAMLNode] {
    guard let node else { return [] }
    guard case .sequence(let items) = node.content else {
      fail("\(what) must be a list, not \(node.kindName)", at: node)
      return []
    }
    return items
  }

  /// Reads a string or a list of strings.
  package func texts(_ node: YAMLNode?, _ what: String) -> [YAMLNode] {
    guard let node else { return [] }
    return node.scalarText == nil ? list(node, what) : [node]
  }

  package func word<Word: RawRepresentable & CaseIterable>(
    _ node: YAMLNode?, _ what: String, as: Word.Type
  ) -> Word? where Word.RawValue == String {
    guard let node, let text = text(node, what) else { return nil }
    if let word = Word(rawValue: text) { return word }
    let words = Word.allCases.map(\.rawValue)
    fail(
      "'\(text)' is not a valid \(what)", at: node, help: "one of " + words.joined(separator: ", "))
    return nil
  }

  package func program(
    _ text: String, at node: YAMLNode, in environment: Environment, expecting: ValueType
  ) -> Program? {
    if isTrusted { return .trusted([text], in: environment, yielding: expecting) }
    let (program, problems) = Program.compile(
      text, in: environment, at: location(node), expecting: expecting)
    diagnostics += problems
    return program
  }

  package func sources(_ node: YAMLNode?) -> [Source] {
    list(node, "sources").compactMap { item in
      let fields = fields(item, of: "a source", known: ["cite", "at"], required: ["cite"])
      guard let key = text(fields["cite"], "cite") else { return nil }
      if !isTrusted { citedKeys.append((key, fields["cite"]!)) }
      return Source(cite: key, at: text(fields["at"], "at"))
    }
  }

  /// Every citation key used, to be checked once all files are read.
  var citedKeys: [(key: String, node: YAMLNode)] = []
  /// The referenced categories, learning topics and scenarios, which are checked once all files
  /// are read.
  var categoriesUsed: [(key: String, node: YAMLNode)] = []
  var learnUsed: [(key: String, node: YAMLNode)] = []
  var scenariosUsed: [(key: String, node: YAMLNode)] = []
  /// The options that scenarios run, as `topic/option`.
  var optionsRun: [(key: String, node: YAMLNode)] = []
  /// References to handbook pages.
  var pagesUsed: [(key: String, node: YAMLNode)] = []
  /// References to finding rules.
  var rulesUsed: [(key: String, node: YAMLNode)] = []

  /// Checks that a path such as `store.failover.fencing` refers to a fact.
  ///
  /// - Parameter throughLists: Whether the path may refer to a fact of a list's elements.
  func checkPath(
    _ path: String, at node: YAMLNode, in environment: Environment, throughLists: Bool = false
  ) {
    guard !isTrusted else { return }
    _ = field(at: path, node: node, in: environment, throughLists: throughLists)
  }

  /// Resolves a fact path to its field.
  func field(
    at path: String, node: YAMLNode, in environment: Environment, throughLists: Bool
  ) -> FieldReference? {
    func invalidPath(_ why: String, _ name: String, among known: [String]) -> FieldReference? {
      fail(
        "'\(path)' is not a fact: \(why)", at: node,
        help: Spelling.nearest(to: name, among: known).map { "did you mean '\($0)'?" })
      return nil
    }
    var names = path.split(separator: ".", omittingEmptySubsequences: false).map(String.init)[...]
    guard let variable = names.popFirst() else { return nil }
    guard var type = environment.variables.first(where: { $0.name == variable })?.type else {
      return invalidPath(
        "unknown name '\(variable)'", variable, among: environment.variables.map(\.name))
    }
    var field: FieldReference?
    for name in names {
      if throughLists, case .list(let element) = type { type = element }
      guard case .record(let kind) = type, let record = environment.record(kind) else {
        return invalidPath("the value before '\(name)' has no fields", name, among: [])
      }
      guard let position = record.index(of: name) else {
        return invalidPath(
          "\(record.name) has no field '\(name)'", name, among: record.fields.map(\.name))
      }
      type = record.fields[position].type
      field = FieldReference(record, position)
    }
    return field
  }

  /// Reads a part of an entry that most runs never use. In a trusted file, the part is read on
  /// first access. In any other file, it is read immediately so that errors are reported.
  func parseLazily<Part: Sendable>(_ read: @escaping @Sendable (EntryReader) -> Part?) -> Once<
    Part
  >? {
    guard isTrusted else { return read(self).map { part in Once { part } } }
    let whole: Once<Part> = parseLazily { reader in
      guard let part = read(reader) else {
        fatalError("trusted file \(reader.file.name) is invalid")
      }
      return part
    }
    return whole
  }

  /// Reads a part of an entry lazily if the file is trusted. Unlike in the overload above, `read`
  /// returns a value even if there are errors.
  func parseLazily<Whole: Sendable>(_ read: @escaping @Sendable (EntryReader) -> Whole) -> Once<
    Whole
  > {
    guard isTrusted else {
      let whole = read(self)
      return Once { whole }
    }
    let (file, schema) = (file, schema)
    return Once { read(EntryReader(file: file, schema: schema, isTrusted: true)) }
  }

  /// Returns a rule's examples, or `nil` for a trusted file. Only tests run the examples, and tests
  /// load the source text.
  func exampleNode(_ fields: EntryFields) -> YAMLNode? { isTrusted ? nil : fields["examples"] }

  func examples(_ node: YAMLNode?) -> RuleExamples {
    guard let node else { return RuleExamples(caught: [], allowed: [], presumed: [], file: nil) }
    let fields = fields(node, of: "examples", known: ["caught", "allowed", "presumed"])
    return RuleExamples(
      caught: list(fields["caught"], "caught"), allowed: list(fields["allowed"], "allowed"),
      presumed: list(fields["presumed"], "presumed"),
      file: file)
  }

  package func identifier(_ node: YAMLNode?) -> String? {
    guard let node, let id = text(node, "an id") else { return nil }
    let isKebab =
      !id.isEmpty
      && id.utf8.allSatisfy {
        $0 == 0x2D || (0x61...0x7A).contains($0) || (0x30...0x39).contains($0)
      }
    if !isKebab { fail("the ID '\(id)' is not in kebab-case", at: node) }
    return id
  }

  func needs(_ node: YAMLNode?) -> [Need] {
    guard let node else { return [] }
    let known = [
      "consistency", "scope", "session", "partition", "atomicity", "durability", "ordering",
      "exactly_once", "convergence",
    ]
    let fields = fields(node, of: "requires", known: known)
    var needs: [Need] = []
    let scope = word(fields["scope"], "scope", as: Need.Scope.self)
    if let model = fields["consistency"] {
      consistencyModel(model).map { needs.append(.consistency($0, scope)) }
    }
    for model in texts(fields["session"], "session") {
      consistencyModel(model).map { needs.append(.session($0)) }
    }
    if let stance = word(fields["partition"], "partition stance", as: Need.PartitionStance.self) {
      needs.append(.partition(stance))
    }
    if fields["atomicity"] != nil { needs.append(.atomicity) }
    if fields["durability"] != nil { needs.append(.durability) }
    if let order = word(fields["ordering"], "order", as: Need.Order.self) {
      needs.append(.ordering(order.rawValue))
    }
    if fields["exactly_once"] != nil { needs.append(.exactlyOnce) }
    if fields["convergence"] != nil { needs.append(.convergence) }
    return needs
  }

  private func consistencyModel(_ node: YAMLNode) -> ConsistencyModel? {
    guard let id = text(node, "a model") else { return nil }
    if let model = ConsistencyModel(id) { return model }
    let ids = ConsistencyModel.all.map(\.id)
    fail(
      "there is no consistency model '\(id)'", at: node,
      help: Spelling.nearest(to: id, among: ids).map { "did you mean '\($0)'?" })
    return nil
  }
}
