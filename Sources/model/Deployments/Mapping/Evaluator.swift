import Diagnostics
import Expressions
import YAMLDocument

/// Evaluates one mapping's expressions for one resource.
///
/// Mappings use the same expression syntax as rules, but values keep their spans. Because the files
/// are not validated, a missing key evaluates to null and a value of the wrong type evaluates to
/// unknown. Only one thread at a time may use an evaluator.
final class Evaluator: @unchecked Sendable {
  let index: ResourceIndex
  let origin: Int
  let mapping: Mapping
  /// The errors found in the mapping's own definition.
  private(set) var problems: [String] = []
  private var values: [String: Attribute] = [:]
  private var locals: [(name: String, value: Attribute)] = []

  init(_ mapping: Mapping, for origin: Int, in index: ResourceIndex) {
    self.mapping = mapping
    self.origin = origin
    self.index = index
  }

  func fail(_ problem: String) -> Attribute {
    problems.append(problem)
    return .unknown
  }

  /// Whether the pattern matches the text. Exceeding the match limit is an error in the mapping.
  func matches(_ pattern: Pattern, _ text: String) -> Attribute {
    do {
      return .of(try pattern.matches(text))
    } catch {
      return fail(error.message)
    }
  }

  func throwFirstProblem() throws(DiagnosticError) {
    guard let problem = problems.first else { return }
    let location = SourceLocation(file: mapping.file, span: mapping.node.span)
    throw DiagnosticError([Diagnostic("in mapping '\(mapping.id)': \(problem)", at: location)])
  }

  /// The value of the mapping's `when`.
  var condition: Attribute { mapping.node["when"]?.scalarText.map(evaluate) ?? .of(true) }

  /// Whether the resource exists for every value that the scan could not resolve.
  var isCertain: Bool { !index.all[origin].attributes.isUnknown }

  var applies: Bool { condition.bool == true }

  func evaluate(_ text: String) -> Attribute {
    do { return evaluate(try index.syntax(of: text)) } catch {
      return fail("\(error.message) in '\(text)'")
    }
  }

  /// Fills in a template, in which a scalar that starts with `=` is an expression.
  func render(_ node: YAMLNode) -> Attribute {
    switch node.content {
    case .scalar(let text, _):
      if text.hasPrefix("=") { return evaluate(String(text.dropFirst())) }
      return Attribute(Attribute(node).content)
    case .sequence(let items): return .of(items.map(render).filter { !$0.isNull })
    case .mapping(let pairs):
      var entries: [Attribute.Entry] = []
      for pair in pairs {
        let value = render(pair.value)
        if pair.isNamed("...") {
          entries += value.elements.flatMap {
            $0.isUnknown ? [Attribute.otherKeys] : $0.entries ?? []
          }
        } else if let key = render(pair.key).text {
          entries.append((key, value))
        }
      }
      return .merging(entries.filter { !$0.value.isNull })
    }
  }

  func evaluate(_ syntax: Syntax) -> Attribute {
    switch syntax {
    case .literal(let value, _): return literal(value)
    case .list(let items, _): return .of(items.map { evaluate($0) })
    case .map(let entries, _):
      return .merging(
        entries.compactMap { entry in evaluate(entry.key).text.map { ($0, evaluate(entry.value)) } }
      )
    case .name(let name, _, _): return value(named: name)
    case .select(let operand, let field, _, _): return select(field, from: evaluate(operand))
    case .index(let operand, let key, _):
      let (subject, key) = (evaluate(operand), evaluate(key))
      if let items = subject.items, case .number = key.content, let position = key.integer {
        return items.indices.contains(position) ? items[position] : .null
      }
      return key.text.map { select($0, from: subject) } ?? (key.isNull ? .null : .unknown)
    case .call(let call, _): return self.call(call)
    case .not(let operand, _):
      let value = evaluate(operand)
      return result(truth(value).map { !$0 }, at: value.span)
    case .negate(let operand, _): return arithmetic(.subtract, .of(0), evaluate(operand))
    case .arithmetic(let operation, let left, let right, _, _):
      return arithmetic(operation, evaluate(left), evaluate(right))
    case .relation(let relation, let left, let right, _, _):
      let (left, right) = (evaluate(left), evaluate(right))
      return result(holds(relation, left, right), at: left.span ?? right.span)
    case .logic(let connective, let operands, _):
      return combine(operands, decisive: connective == .or) { evaluate($0) }
    case .conditional(let condition, let then, let otherwise, _):
      let condition = evaluate(condition)
      guard let holds = truth(condition) else { return Attribute(.unknown, at: condition.span) }
      let value = evaluate(holds ? then : otherwise)
      return value.placed(at: value.span ?? condition.span)
    }
  }

  func evaluate(_ syntax: Syntax, binding name: String, to value: Attribute) -> Attribute {
    locals.append((name, value))
    defer { locals.removeLast() }
    return evaluate(syntax)
  }

  private func literal(_ value: Value) -> Attribute {
    switch value {
    case .null: .null
    case .bool(let flag): .of(flag)
    case .int(let number): .of(Int(number))
    case .double(let number): Attribute(.number(number))
    case .string(let text): .of(text)
    default: fail("unsupported literal")
    }
  }

  private func value(named name: String) -> Attribute {
    if let local = locals.last(where: { $0.name == name }) { return local.value }
    if name == "self" { return index.value(of: origin) }
    if name == "unknown" { return .unknown }
    if let value = values[name] { return value }
    guard let text = mapping.names[name] else { return fail("unknown name '\(name)'") }
    // Store a placeholder first, so that a self-reference evaluates to unknown.
    values[name] = .unknown
    let outer = locals
    locals = []
    let value = evaluate(text)
    locals = outer
    values[name] = value
    return value
  }

  func select(_ key: String, from subject: Attribute) -> Attribute {
    let subject = subject.items?.first ?? subject
    return index.target(of: subject, from: origin).map { index.all[$0].attributes[key] }
      ?? subject[key]
  }

  // MARK: Operators

  /// Converts a value to a Boolean, treating null as false. Returns `nil` if the result is unknown.
  func truth(_ value: Attribute) -> Bool? { value.isNull ? false : value.bool }

  func result(_ flag: Bool?, at span: SourceSpan?) -> Attribute {
    Attribute(flag.map { .bool($0) } ?? .unknown, at: span)
  }

  /// Combines the items with `||` if `decisive` is true, and with `&&` otherwise.
  func combine<Item>(_ items: [Item], decisive: Bool, _ value: (Item) -> Attribute) -> Attribute {
    var isKnown = true
    var span: SourceSpan?
    for item in items {
      let value = value(item)
      let flag = truth(value)
      if flag == decisive { return .of(decisive, at: value.span) }
      if flag == nil { isKnown = false }
      span = span ?? value.span
    }
    return result(isKnown ? !decisive : nil, at: span)
  }

  private func equals(_ left: Attribute, _ right: Attribute) -> Bool? {
    switch (left.content, right.content) {
    case (.unknown, _), (_, .unknown): nil
    case (.null, _), (_, .null): left.isNull && right.isNull
    case (.reference(let one), .reference(let other)):
      one == other && (left.target == nil || right.target == nil || left.target == right.target)
    case (.reference, _), (_, .reference): nil
    case (.list(let one), .list(let other)):
      one.count == other.count && zip(one, other).allSatisfy { equals($0, $1) == true }
    case (.bool, _), (_, .bool): isPlaceholder(left, right) ? nil : left.bool == right.bool
    case (.number, _), (_, .number): isPlaceholder(left, right) ? nil : left.number == right.number
    default:
      left.text != nil && left.text == right.text ? true : isPlaceholder(left, right) ? nil : false
    }
  }

  private func isPlaceholder(_ left: Attribute, _ right: Attribute) -> Bool {
    left.isPlaceholder || right.isPlaceholder
  }

  private func holds(_ relation: Syntax.Relation, _ left: Attribute, _ right: Attribute) -> Bool? {
    switch relation {
    case .equal: return equals(left, right)
    case .unequal: return equals(left, right).map { !$0 }
    case .contained:
      if right.entries != nil { return left.text.flatMap { equals(right[$0], .null) }.map { !$0 } }
      return combine(right.elements, decisive: true) { result(equals(left, $0), at: nil) }.bool
    default: break
    }
    if left.isNull || right.isNull { return false }
    guard let one = left.number, let other = right.number else { return nil }
    switch relation {
    case .less: return one < other
    case .lessOrEqual: return one <= other
    case .greater: return one > other
    default: return one >= other
    }
  }

  private func arithmetic(_ operation: ArithmeticOperator, _ left: Attribute, _ right: Attribute)
    -> Attribute
  {
    let span = left.span ?? right.span
    if operation == .add {
      if let one = left.items ?? (left.isUnknown && right.items != nil ? [left] : nil) {
        return .of(one + right.elements, at: span)
      }
      // `+` concatenates if both operands have text and at least one of them is not a number.
      if let one = left.text, let other = right.text, left.number == nil || right.number == nil {
        return .of(one + other, at: span)
      }
    }
    if left.isNull || right.isNull { return .null }
    guard let one = left.number, let other = right.number else {
      return Attribute(.unknown, at: span)
    }
    let value =
      switch operation {
      case .add: one + other
      case .subtract: one - other
      case .multiply: one * other
      case .divide: one / other
      case .remainder: one.truncatingRemainder(dividingBy: other)
      }
    return Attribute(value.isFinite ? .number(value) : .unknown, at: span)
  }
}

extension Attribute {
  /// Whether this value is a placeholder, such as `${REPLICAS}`, that a later substitution replaces
  /// entirely.
  var isPlaceholder: Bool {
    guard case .text(let text) = content, let first = text.utf8.first else { return false }
    return first == UInt8(ascii: "$") || text.hasPrefix("{{")
  }
}
