import Diagnostics
import Expressions

/// Converts the expressions of one template to generic phrases.
struct ExpressionPhrases {
  let isNumber: (String) -> Bool
  /// Whether to render the text for writes or for reads, or `nil` if the two are the same.
  let isWrite: Bool?
  /// The source text of each numeric expression seen so far. These expressions are displayed as the
  /// variables n, m, k and so on.
  var numbers: [ArraySlice<UInt8>] = []
  /// The expression that is being converted.
  var source: [UInt8] = []

  mutating func words(for expression: String) -> String {
    source = Array(expression.utf8)
    return (try? Parser.parse(expression)).map { words($0) } ?? "*\(Noun.unnamed)*"
  }

  private mutating func words(_ syntax: Syntax) -> String {
    if let text = syntax.text { return text }
    if let branch = defaultBranch(of: syntax) { return words(branch) }
    if case .arithmetic(.add, let left, let right, _, _) = syntax, syntax.isText {
      return words(left) + words(right)
    }
    if let names = syntax.arguments(of: "names")?.first { return list(names) }
    if let value = syntax.arguments(of: "words")?.first { return words(value) }
    if let share = syntax.arguments(of: "percent", "rough_percent")?.first {
      return "*\(letter(share))*%"
    }
    if let pick = syntax.arguments(of: "pick"), pick.count == 3 {
      return words(Noun.isSingular(list(pick[0]).filter { $0 != "*" }) ? pick[1] : pick[2])
    }
    return "*\(isNumeric(syntax) ? letter(syntax) : Noun.of(syntax))*"
  }

  private func list(_ syntax: Syntax) -> String {
    if case .list(let items, _) = syntax, items.count == 1, let name = items[0].text {
      return "`\(name)`"
    }
    if case .conditional(let condition, _, _, _) = syntax, condition.testsForWrite {
      return "*\(Noun.of(["operation", "touches"]))*"
    }
    return defaultBranch(of: syntax).map(list) ?? "*\(Noun.of(syntax))*"
  }

  /// Chooses the branch of `c ? a : b` to show when there is no spec to evaluate `c` on.
  ///
  /// The result is `b`, except that `a` is chosen in these cases:
  /// - `c` tests `operation.is_write`, and either `isWrite` is not `false` or `b` is empty.
  /// - `c` tests for a zero or empty value, and `a` is empty.
  /// - `c` tests that a value is present, `a` only names that value, and `b` is not empty.
  private func defaultBranch(of syntax: Syntax) -> Syntax? {
    guard case .conditional(let condition, let yes, let no, _) = syntax else { return nil }
    if condition.testsForWrite { return isWrite == false && no.text != "" ? no : yes }
    if yes.text == "" { return condition.testsForAbsence ? yes : no }
    if case .conditional = yes { return no }
    if case .arithmetic(.add, _, _, _, _) = yes { return no }
    guard let subject = condition.presenceSubject, no.text != "" else { return no }
    let named = yes.arguments(of: "names")?.first ?? yes
    return named.leadingPath.fields.starts(with: subject.leadingPath.fields.prefix(2)) ? yes : no
  }

  private func isNumeric(_ syntax: Syntax) -> Bool {
    switch syntax {
    case .arithmetic, .negate: true
    case .name(let name, _, _), .select(_, let name, _, _): isNumber(name)
    default: syntax.arguments(of: "string", "size", "sum", "int", "max_of", "min_of") != nil
    }
  }

  /// The variable for a numeric expression. The same expression always gets the same letter.
  private mutating func letter(_ syntax: Syntax) -> String {
    let span = (syntax.arguments(of: "string")?.first ?? syntax).span
    let text = source[Int(span.start)..<Int(span.end)]
    let position = numbers.firstIndex(of: text) ?? numbers.count
    if position == numbers.count { numbers.append(text) }
    return ["n", "m", "k", "j", "i"][min(position, 4)]
  }
}

extension Syntax {
  fileprivate var text: String? {
    if case .literal(.string(let text), _) = self { text } else { nil }
  }

  fileprivate func arguments(of functions: String...) -> [Syntax]? {
    if case .call(let call, _) = self, functions.contains(call.name) { call.arguments } else { nil }
  }

  fileprivate var isText: Bool {
    switch self {
    case .arithmetic(.add, let left, let right, _, _), .conditional(_, let left, let right, _):
      left.isText || right.isText
    default: text != nil || arguments(of: "names", "pick") != nil
    }
  }

  fileprivate var testsForWrite: Bool { qualifiedName?.name == "operation.is_write" }

  fileprivate var testsForAbsence: Bool {
    switch self {
    case .relation(.equal, _, .literal(.int(0), _), _, _): true
    case .relation(.equal, _, let right, _, _): right.text == ""
    case .logic(_, let operands, _): operands.contains(where: \.testsForAbsence)
    default: false
    }
  }

  /// The `x` of a condition that starts with `size(x) > 0` or `known(x)`.
  fileprivate var presenceSubject: Syntax? {
    switch self {
    case .relation(.greater, let left, .literal(.int(0), _), _, _):
      left.arguments(of: "size")?.first
    case .logic(_, let operands, _): operands[0].presenceSubject
    default: arguments(of: "known")?.first
    }
  }

  /// The path that the expression starts with, such as `a.b` in `a.b.filter(x, x.c)[0].d`, and
  /// whether the path is the whole expression.
  fileprivate var leadingPath: (fields: [String], isWhole: Bool) {
    switch self {
    case .name(let name, _, _): return ([name], true)
    case .index(let operand, _, _): return operand.leadingPath
    case .select(let operand, let field, _, _):
      let path = operand.leadingPath
      return path.isWhole ? (path.fields + [field], true) : path
    default: return (firstOperand?.leadingPath.fields ?? [], false)
    }
  }

  /// The last field of an expression such as `x.map(p, p.to)` or `x.filter(b, b.c)[0].sum`.
  fileprivate var mappedField: String? {
    if case .select(_, let field, _, _) = self, !leadingPath.isWhole { return field }
    if let body = arguments(of: "map")?.last { return body.leadingPath.fields.last }
    return firstOperand?.mappedField
  }

  private var firstOperand: Syntax? {
    switch self {
    case .call(let call, _): call.target ?? call.arguments.first
    case .list(let items, _): items.first
    case .arithmetic(_, let first, _, _, _), .index(let first, _, _),
      .conditional(_, let first, _, _):
      first
    default: nil
    }
  }
}

/// Generic noun phrases for facts, used when there is no spec.
private enum Noun {
  static let unnamed = "an unnamed value"

  /// Returns a noun phrase for a list expression, based on the field that the list is mapped to or
  /// on the last field before any filter.
  static func of(_ syntax: Syntax) -> String {
    if syntax.arguments(of: "times", "duration") != nil { return "a given time" }
    return syntax.mappedField.flatMap { targets[$0] } ?? of(syntax.leadingPath.fields)
  }

  static func of(_ path: [String]) -> String {
    let fields = path.dropLast(path.last == "name" ? 1 : 0)
    guard let last = fields.last else { return unnamed }
    if fields.count == 1 { return kinds[last] ?? "the \(spaced(last))" }
    if fields[0] == "system",
      ["operations", "data", "stores", "services", "changes"].contains(last)
    {
      return "the affected \(last)"
    }
    return nouns[fields.suffix(2).joined(separator: ".")] ?? nouns[last] ?? "its \(spaced(last))"
  }

  static func isSingular(_ noun: String) -> Bool {
    noun.hasPrefix("an ") || kinds.values.contains(noun)
      || noun.hasPrefix("its ") && !noun.hasSuffix("s")
  }

  private static func spaced(_ field: String) -> String {
    field.split(separator: "_").joined(separator: " ")
  }

  private static let kinds = [
    "operation": "the operation", "data": "the item", "store": "the store",
    "service": "the service", "coordination": "the lock", "failure_detection": "the detector",
    "change": "the change", "automation": "the automation", "system": "the system",
    "topology": "the topology", "team": "the team",
  ]

  private static let targets = [
    "to": "the broker", "from": "the broker", "outage": "a given time", "latency": "a given time",
    "zones": "a zone", "kind": "capacity", "condition": "in a given scenario",
    "sum": "the calculation", "basis": "the report lists the inputs.",
    "fix": "use the values that the report computes.",
  ]

  private static let nouns = [
    "over_limit": "exceeds a fixed limit of its product",
    "over_default": "exceeds a default quota of its product",
    "refused_regions_instead": "Choose regions that the product offers together.",
    "store.refused_regions": "uses regions that its product does not offer together",
    "needed_parts": "another component", "needed_parts_instead": "Add that component.",
    "writes": "the data that it writes", "reads": "the data that it reads",
    "touches": "the data that it uses", "read_then_write": "the read-modify-write items",
    "stores": "its stores", "written_stores": "the stores that it writes to",
    "read_stores": "the stores that it reads from", "calls": "the services that it calls",
    "external_calls": "the external services that it calls", "participants": "its participants",
    "needs.consistency": "the required consistency models",
    "requirements.consistency": "the specified model", "provided": "the current guarantees",
    "session": "the required session guarantees",
    "writers": "its writers", "default_writers": "its writers",
    "readers": "its readers", "operations": "the affected operations",
    "publishes": "the events", "consumes": "the events that it consumes",
    "publishes.to": "the broker", "consumes.from": "the broker",
    "protects": "the protected resources", "protected_stores": "the protected stores",
    "protected_services": "the protected services", "affects": "the affected components",
    "acts_on": "its targets", "client_regions": "its client regions",
    "watches": "the monitored component", "watched_stores": "the monitored stores",
    "watched_services": "the monitored services", "relied_on_by": "its dependents",
    "needed_by": "its dependents", "steps": "the affected steps",
    "residency": "the permitted regions", "priorities": "the top priorities",
    "staleness": "a given time", "latency": "a given time",
    "floor": "the minimum network latency", "timeout": "its timeout", "ttl": "TTL",
    "pauses.max": "the longest pause", "backups.every": "the backup interval",
    "backups.at": "its backup locations", "renew_every": "interval",
    "detection": "its detection time", "election_timeout": "its election timeout",
    "commit_rtt": "the commit latency", "largest_rtt": "the longest round trip",
    "longest_outage": "a given time", "restore_takes": "a given time",
    "recovery_time": "a given time", "cold_start": "a given time",
    "max_offset": "the specified bound", "bounded_clock": "the specified bound",
    "on_suspect": "as configured", "does": "change", "change.of": "data or settings",
    "depth": "shallow", "guard": "lock or constraint", "coordination.mechanism": "homegrown",
    "conflict": "the specified strategy", "coordinated_by": "the specified pattern",
    "isolation": "the specified level", "reads_from": "nearest", "ordering": "per-key or total",
    "sync": "as configured", "scope": "rollout scope", "changed_by": "the sources of change",
    "careless_stores": "the stores that it writes to", "shared_fate_stops": "shared dependencies",
    "hazards": "the unsafe settings", "hazards_instead": "the safe alternatives",
    "refused": "the unsupported settings", "refused_instead": "the supported alternatives",
    "reported": "the published defect", "reported_instead": "the fix for the defect",
    "single_site_dependencies": "its single-site dependencies",
    "circular": "its circular dependencies",
  ]
}
