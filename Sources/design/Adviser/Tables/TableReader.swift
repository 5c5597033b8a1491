import Expressions
import Knowledge
import SystemModel
import YAMLDocument

/// Reads the entries of one file of tables.
struct TableReader {
  let reader: EntryReader
  /// The scope of the expressions about each type of subject.
  let scopes: [SubjectType: Environment]

  func stages(_ entry: YAMLNode) -> [Stage] {
    let pairs = entry.pairs ?? []
    if let node = pairs.value(named: "groups") { return [groups(node)].compactMap(\.self) }
    if pairs.value(named: "setup") != nil { return [setup(entry)].compactMap(\.self) }
    if pairs.value(named: "traits") != nil { return traits(entry) }
    return [table(entry, isNote: pairs.value(named: "note") != nil)].compactMap(\.self)
      .map(Stage.table)
  }

  private func groups(_ node: YAMLNode) -> Stage? {
    let keys = ["scheme", "tier"]
    let fields = reader.fields(node, of: "'groups'", known: keys, required: keys)
    guard let scheme = expression(fields["scheme"], .string, in: scopes[.item]!),
      let tier = expression(fields["tier"], .double, in: scopes[.item]!)
    else { return nil }
    return .groups(scheme: scheme, tier: tier)
  }

  private func traits(_ entry: YAMLNode) -> [Stage] {
    let keys = ["subject", "traits"]
    let fields = reader.fields(entry, of: "a list of traits", known: keys, required: keys)
    guard let subject = reader.word(fields["subject"], "subject", as: SubjectType.self),
      let scope = scopes[subject], let type = scope.record(subject.rawValue)
    else { return [] }
    return reader.named(fields["traits"]!, "traits").compactMap { name, key, node in
      let trait = reader.fields(
        node, of: "a trait", known: ["means", "type", "words", "is", "terms"], required: ["means"])
      if let terms = trait["terms"] { return .terms(subject, name: name, patterns(terms)) }
      guard let index = type.index(of: name) else { return nil }
      if trait["is"] == nil { reader.fail("a trait needs 'is'", at: key) }
      return expression(trait["is"], type.fields[index].type, in: scope).map {
        .trait(subject, name: name, $0)
      }
    }
  }

  private func patterns(_ node: YAMLNode) -> [(term: String, pattern: Pattern)] {
    reader.named(node, "terms").compactMap { term, _, value in
      guard let source = reader.text(value, "a pattern") else { return nil }
      do throws(PatternError) {
        return (term, try Pattern("(?is)(?<![[:alnum:]])(?:\(source))(?![[:alnum:]])"))
      } catch {
        reader.fail(error.message, at: value)
        return nil
      }
    }
  }

  private static let tableKeys = ["subject", "title", "question", "for", "figures"]
  private static let optionKeys =
    ["needs", "provides", "implements", "gives_up", "affected", "rank", "failures", "fork"]
    + ["benchmark", "edits", "admits", "sources"] + Paragraph.allCases.map(\.rawValue)

  private func table(_ entry: YAMLNode, isNote: Bool) -> Table? {
    let own = isNote ? ["note"] : ["table", "options"]
    let fields = reader.fields(
      entry, of: isNote ? "a note" : "a table",
      known: own + Self.tableKeys + (isNote ? Self.optionKeys : []), required: own + ["subject"])
    guard let id = reader.identifier(fields[own[0]]),
      let subject = reader.word(fields["subject"], "subject", as: SubjectType.self)
    else { return nil }
    let scope = scopes[subject]!
    if [.name, .region].contains(subject) {
      reader.fail("no table can decide about a \(subject.rawValue)", at: fields["subject"]!)
    }
    let options =
      isNote
      ? [option(id, fields, in: scope)]
      : reader.list(fields["options"], "'options'").compactMap { node in
        let fields = reader.fields(
          node, of: "an option", known: ["id", "title", "only_if", "unless"] + Self.optionKeys,
          required: ["id"])
        return reader.identifier(fields["id"]).map { option($0, fields, in: scope) }
      }
    let isTotal = options.last.map {
      $0.condition == nil && $0.objections.isEmpty && $0.needs.isEmpty
    }
    if !isNote, isTotal != true {
      reader.fail("the last option of a table must have no condition", at: fields["table"]!)
    }
    return Table(
      id: id, title: reader.text(fields["title"], "a title") ?? id, isCustom: !reader.isTrusted,
      subject: subject,
      question: reader.word(fields["question"], "question", as: DesignTopic.self), isNote: isNote,
      condition: reader.condition(fields["for"], in: scope),
      figures: figures(fields["figures"], of: scope.record(subject.rawValue)!), options: options)
  }

  private func figures(_ node: YAMLNode?, of type: RecordType) -> [String] {
    reader.texts(node, "'figures'").compactMap { node in
      let name = reader.text(node, "a figure") ?? ""
      if let index = type.index(of: name), type.fields[index].type == .double { return name }
      reader.fail("\(type.name) has no number '\(name)'", at: node)
      return nil
    }
  }

  private func option(_ id: String, _ fields: EntryFields, in scope: Environment) -> Option {
    let failures = fields["failures"].map {
      reader.fields($0, of: "'failures'", known: ChecklistFailure.allCases.map(\.rawValue))
    }
    let rank = reader.text(fields["rank"], "'rank'").map { Int($0) ?? -1 } ?? 0
    if !(0...100).contains(rank) { reader.fail("'rank' must be 0 to 100", at: fields["rank"]!) }
    let operations = ValueType.list(SubjectType.operation.valueType)
    return Option(
      id: id, condition: reader.condition(fields["only_if"], in: scope),
      title: reader.text(fields["title"], "a title") ?? id,
      objections: reader.list(fields["unless"], "'unless'").compactMap { objection($0, in: scope) },
      needs: words(fields["needs"]), provides: words(fields["provides"]),
      implements: effects(fields["implements"], in: scope, on: requirement),
      givesUp: effects(fields["gives_up"], in: scope, on: requirement),
      affected: expression(fields["affected"], operations, in: scope), rank: rank,
      paragraphs: templates(fields, in: scope),
      failures: failures.map { templates($0, in: scope) } ?? [:],
      fork: fields["fork"].flatMap { fork($0, in: scope) },
      benchmarks: benchmarks(fields["benchmark"], in: scope),
      edits: edits(fields["edits"], in: scope),
      admitted: effects(fields["admits"], in: scope) { reader.text($0, "a rule") },
      sources: reader.sources(fields["sources"]))
  }

  private func objection(_ node: YAMLNode, in scope: Environment) -> Option.Objection? {
    let fields = reader.fields(
      node, of: "a fact", known: ["if", "fact"], required: ["if", "fact"])
    guard let condition = reader.condition(fields["if"], in: scope),
      let fact = reader.template(fields["fact"], in: scope)
    else { return nil }
    return Option.Objection(condition: condition, fact: fact)
  }

  private func fork(_ node: YAMLNode, in scope: Environment) -> Option.Fork? {
    let keys = ["if", "key", "text", "assumption", "ask", "if_yes", "if_no"]
    let fields = reader.fields(node, of: "a fork", known: keys, required: keys)
    guard let condition = reader.condition(fields["if"], in: scope),
      let key = reader.text(fields["key"], "'key'"),
      let text = reader.template(fields["text"], in: scope),
      let assumption = reader.template(fields["assumption"], in: scope),
      let question = reader.template(fields["ask"], in: scope)
    else { return nil }
    return Option.Fork(
      condition: condition, key: key, text: text, assumption: assumption, question: question,
      yes: edits(fields["if_yes"], in: scope), no: edits(fields["if_no"], in: scope))
  }

  private func edits(_ node: YAMLNode?, in scope: Environment) -> [Edit] {
    reader.list(node, "a list of edits").compactMap { edit($0, in: scope) }
  }

  private func requirement(_ node: YAMLNode) -> RequirementKind? {
    reader.word(node, "requirement", as: RequirementKind.self)
  }

  /// Reads a list whose entries are a name, or a map from names to conditions.
  private func effects<Target>(
    _ node: YAMLNode?, in scope: Environment, on target: (YAMLNode) -> Target?
  ) -> [Option.Effect<Target>] {
    reader.list(node, "a list of names").flatMap { entry in
      let pairs = entry.pairs?.map { ($0.key, Optional($0.value)) } ?? [(entry, nil)]
      return pairs.compactMap { key, condition in
        target(key).map {
          Option.Effect(target: $0, condition: reader.condition(condition, in: scope))
        }
      }
    }
  }

  private func templates<Key: RawRepresentable<String> & CaseIterable & Hashable>(
    _ fields: EntryFields, in scope: Environment
  ) -> [Key: TextTemplate] {
    Key.allCases.reduce(into: [:]) {
      $0[$1] = reader.template(fields[$1.rawValue], in: scope, mayBeEmpty: true)
    }
  }

  private func words(_ node: YAMLNode?) -> [String] {
    reader.texts(node, "a list of words").compactMap { reader.text($0, "a word") }
  }

  func expression(_ node: YAMLNode?, _ type: ValueType, in scope: Environment) -> Program? {
    guard type != .bool else { return reader.condition(node, in: scope) }
    return reader.text(node, "an expression").flatMap {
      reader.program($0, at: node!, in: scope, expecting: type)
    }
  }
}
