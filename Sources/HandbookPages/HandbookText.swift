import Reporting

/// Renders knowledge base templates without a spec, replacing each expression with a generic
/// phrase.
///
/// `{store.name}` becomes *the store*. A conditional renders as its default branch, which by
/// convention comes last because special cases are tested first. If the text differs for writes and
/// reads, both versions are shown.
struct HandbookText {
  /// The `let` definitions that the template can use.
  var names: [String: String] = [:]
  /// Whether the fact with a given name, such as `voters`, is numeric.
  let isNumber: (String) -> Bool

  func words(_ template: String) -> String {
    guard template.contains(Self.writes) else { return text(template, isWrite: nil) }
    return Self.both(text(template, isWrite: true), text(template, isWrite: false))
  }

  private static let writes = "operation.is_write ?"

  private func text(_ template: String, isWrite: Bool?) -> String {
    var phrase = Phrase(isNumber: isNumber, isWrite: isWrite)
    var text = ""
    var rest = template[...]
    while let brace = rest.firstIndex(where: { $0 == "{" || $0 == "}" }) {
      text += rest[..<brace]
      let next = rest.index(after: brace)
      if next < rest.endIndex, rest[next] == rest[brace] {
        text.append(rest[brace])
        rest = rest[rest.index(after: next)...]
        continue
      }
      let end = ExpressionText(rest[next...]).first { $0 == "}" } ?? rest.endIndex
      let expression = LetNames(names).expanded(String(rest[next..<end]))
      text += phrase.words(ExpressionText(expression[...]))
      rest = rest[end...].dropFirst()
    }
    return Self.sentences(Self.withoutDoubleDeterminers(text + rest))
  }

  private static let determiners: Set<String> = [
    "the", "a", "an", "its", "their", "your", "each", "every", "one", "another", "any", "no",
  ]

  /// Adjectives that can appear between a determiner and a placeholder.
  private static let modifiers: Set<String> = [
    "same", "own", "new", "old", "single", "only", "full", "whole", "second", "remaining",
  ]

  /// Removes a placeholder's determiner if the template already supplies one. For example, "each
  /// *the store* node" becomes "each *store* node", and "the *the lock* lock" becomes "the *lock*".
  private static func withoutDoubleDeterminers(_ text: String) -> String {
    let all: [String] = text.split(separator: " ", omittingEmptySubsequences: false)
      .map { String($0) }
    var rest = all[...]
    var words: [String] = []
    while let word = rest.popFirst() {
      let previous = words.last(where: { !modifiers.contains($0) }) ?? ""
      guard ["*the", "*its", "*a", "*an"].contains(word),
        determiners.contains(previous.lowercased()), var noun = rest.popFirst()
      else {
        words.append(word)
        continue
      }
      if let last = words.last, ["a", "an"].contains(last.lowercased()) {
        let isVowel = "aeiou".contains(noun.first ?? " ")
        words[words.count - 1] = String(last.prefix(1)) + (isVowel ? "n" : "")
      }
      if let next = rest.first, noun == String(next.prefix(while: { $0.isLetter })) + "*" {
        noun += String(next.drop(while: { $0.isLetter }))
        rest.removeFirst()
      }
      words.append("*" + noun)
    }
    return words.joined(separator: " ")
  }

  /// Capitalizes emphasized placeholders at the start of a sentence.
  private static func sentences(_ text: String) -> String {
    sentences(of: text).map { sentence in
      // A single-letter variable such as *n* stays lowercase.
      guard sentence.first == "*", sentence.dropFirst(2).first != "*" else { return sentence }
      return "*" + Phrasing.capitalized(String(sentence.dropFirst()))
    }.joined(separator: " ")
  }

  private static func sentences(of text: String) -> [String] {
    text.split(separator: " ", omittingEmptySubsequences: false).reduce(into: []) { all, word in
      if let last = all.last?.last, !".?!".contains(last) {
        all[all.count - 1] += " \(word)"
      } else {
        all.append(String(word))
      }
    }
  }

  /// Merges the write and read versions of a text, keeping shared sentences only once.
  private static func both(_ write: String, _ read: String) -> String {
    let (a, b) = (sentences(of: write), sentences(of: read))
    let start = zip(a, b).prefix { $0 == $1 }.count
    let end = min(
      zip(a.reversed(), b.reversed()).prefix { $0 == $1 }.count, min(a.count, b.count) - start)
    func differing(_ all: [String]) -> String {
      all[start..<(all.count - end)].joined(separator: " ")
    }
    let middle = either(differing(a), differing(b))
    return (a[..<start] + (middle.isEmpty ? [] : [middle]) + a.suffix(end)).joined(separator: " ")
  }

  /// Combines the write and read versions of a text. If they differ by only one or two words, the
  /// differing words are joined with "or".
  private static func either(_ write: String, _ read: String) -> String {
    if write == read { return write }
    let (a, b) = (write.split(separator: " "), read.split(separator: " "))
    let start = zip(a, b).prefix { $0 == $1 }.count
    let end = min(
      zip(a.reversed(), b.reversed()).prefix { $0 == $1 }.count, min(a.count, b.count) - start)
    let (own, other) = (a[start..<(a.count - end)], b[start..<(b.count - end)])
    let isPlain = !(own + other).contains { $0.contains("*") }
    if start + end > 0, isPlain, (1...2).contains(own.count), (1...2).contains(other.count) {
      return (a[..<start] + own + ["or"] + other + a.suffix(end)).joined(separator: " ")
    }
    func tells(_ text: String, _ word: String) -> Bool {
      text.prefix(24).lowercased().contains(word)
    }
    return tells(write, "write") && tells(read, "read")
      ? "\(write) \(read)" : "For a write: \(write) For a read: \(read)"
  }
}

/// The source text of an expression, with helpers that split it only outside quotes and brackets.
private struct ExpressionText {
  let source: Substring

  init(_ source: Substring) {
    var source = source.trimmingPrefix { $0.isWhitespace }
    while source.last?.isWhitespace == true { source.removeLast() }
    self.source = source
  }

  /// The index of the first matching character outside quotes and brackets.
  func first(from start: Substring.Index? = nil, _ isWanted: (Character) -> Bool)
    -> Substring.Index?
  {
    var depth = 0
    var isQuoted = false
    var isEscaped = false
    var position = start ?? source.startIndex
    while position < source.endIndex {
      let character = source[position]
      if isQuoted {
        if !isEscaped, character == "'" { isQuoted = false }
        isEscaped = !isEscaped && character == "\\"
      } else if depth == 0, isWanted(character) {
        return position
      } else if character == "'" {
        isQuoted = true
      } else if "([{".contains(character) {
        depth += 1
      } else if ")]}".contains(character) {
        depth -= 1
      }
      position = source.index(after: position)
    }
    return nil
  }

  /// The parts of a conditional expression of the form `condition ? yes : no`.
  var choice: (condition: Substring, yes: ExpressionText, no: ExpressionText)? {
    guard let mark = first(where: "?") else { return nil }
    var open = 1
    var position = source.index(after: mark)
    while let next = first(from: position, { $0 == "?" || $0 == ":" }) {
      open += source[next] == "?" ? 1 : -1
      if open == 0 {
        return (
          ExpressionText(source[..<mark]).source,
          ExpressionText(source[source.index(after: mark)..<next]),
          ExpressionText(source[source.index(after: next)...])
        )
      }
      position = source.index(after: next)
    }
    return nil
  }

  private func first(where character: Character) -> Substring.Index? { first { $0 == character } }

  /// The operands of a top-level `+`.
  var summands: [ExpressionText] {
    var parts: [ExpressionText] = []
    var start = source.startIndex
    while let plus = first(from: start, { $0 == "+" }) {
      parts.append(ExpressionText(source[start..<plus]))
      start = source.index(after: plus)
    }
    return parts + [ExpressionText(source[start...])]
  }

  /// The inner expression, if the whole expression is in parentheses.
  var inBrackets: ExpressionText? {
    guard source.first == "(", source.last == ")",
      first(from: source.index(after: source.startIndex), { $0 == ")" })
        == source.index(before: source.endIndex)
    else { return nil }
    return ExpressionText(source.dropFirst().dropLast())
  }

  /// The value, if the expression is a string literal.
  var literal: String? {
    guard source.first == "'", source.last == "'", source.count > 1,
      choice == nil, summands.count == 1
    else { return nil }
    return String(source.dropFirst().dropLast()).replacing("\\'", with: "'")
  }

  /// The arguments, if the expression is a call to `function`.
  func arguments(of function: String) -> [ExpressionText]? {
    guard source.hasPrefix("\(function)("), source.last == ")" else { return nil }
    let inner = ExpressionText(source.dropFirst(function.count + 1).dropLast())
    var parts: [ExpressionText] = []
    var start = inner.source.startIndex
    while let comma = inner.first(from: start, { $0 == "," }) {
      parts.append(ExpressionText(inner.source[start..<comma]))
      start = inner.source.index(after: comma)
    }
    return parts + [ExpressionText(inner.source[start...])]
  }
}

/// Converts the expressions of one template to phrases.
private struct Phrase {
  let isNumber: (String) -> Bool
  /// Whether to render the text for writes or for reads, or `nil` if the two are the same.
  let isWrite: Bool?
  /// The numeric expressions seen so far, which are shown as n, m, k and so on.
  private var numbers: [Substring] = []

  init(isNumber: @escaping (String) -> Bool, isWrite: Bool?) {
    self.isNumber = isNumber
    self.isWrite = isWrite
  }

  mutating func words(_ text: ExpressionText) -> String {
    if let literal = text.literal { return literal }
    if let inner = text.inBrackets { return words(inner) }
    if let choice = text.choice { return words(Self.defaultBranch(choice, isWrite)) }
    let summands = text.summands
    let isText = summands.contains { $0.source.contains("'") || $0.source.hasPrefix("names(") }
    if summands.count > 1, isText { return summands.map { words($0) }.joined() }
    if let names = text.arguments(of: "names") {
      let list = list(names[0])
      return ExpressionText(list.dropFirst().dropLast()).literal.map { "`\($0)`" }
        ?? "*\(Noun.of(list))*"
    }
    if let words = text.arguments(of: "words") { return self.words(words[0]) }
    if let share = text.arguments(of: "percent") { return "*\(letter(share[0].source))*%" }
    if let pick = text.arguments(of: "pick"), pick.count == 3 {
      return words(Noun.isSingular(Noun.of(list(pick[0]))) ? pick[1] : pick[2])
    }
    if isNumeric(text.source) { return "*\(letter(text.source))*" }
    return "*\(Noun.of(text.source))*"
  }

  /// Resolves a conditional between lists to a single list.
  private func list(_ text: ExpressionText) -> Substring {
    if let inner = text.inBrackets { return list(inner) }
    if text.choice?.condition == "operation.is_write" { return "operation.touches" }
    return text.choice.map { list(Self.defaultBranch($0, isWrite)) } ?? text.source
  }

  /// Returns the branch of a conditional to display, which is normally the last branch. The first
  /// branch is used if it produces an empty string for a zero or empty value. It is also used if it
  /// only names a value whose presence the condition tests, unless the last branch is empty. For a
  /// test of `operation.is_write`, `isWrite` selects the branch, unless the read text is empty.
  private static func defaultBranch(
    _ choice: (condition: Substring, yes: ExpressionText, no: ExpressionText), _ isWrite: Bool?
  ) -> ExpressionText {
    let condition = choice.condition
    if condition == "operation.is_write" {
      return isWrite == false && choice.no.literal != "" ? choice.no : choice.yes
    }
    if choice.yes.literal == "" {
      return condition.contains("== 0") || condition.hasSuffix("== ''") ? choice.yes : choice.no
    }
    let subject = condition.replacing("size(", with: "").replacing("known(", with: "")
      .prefix { $0.isLetter || "_.".contains($0) }
    let named = choice.yes.source.replacing("names(", with: "").replacing("[", with: "")
    let asksForPresence =
      condition.hasPrefix("size(") && condition.hasSuffix("> 0")
      || condition.hasPrefix("known(")
    return asksForPresence && choice.yes.summands.count == 1 && choice.yes.choice == nil
      && !subject.isEmpty && choice.no.literal != ""
      && named.hasPrefix(subject.split(separator: ".").prefix(2).joined(separator: "."))
      ? choice.yes : choice.no
  }

  private func isNumeric(_ source: Substring) -> Bool {
    ["string(", "size(", "sum(", "int(", "max_of(", "min_of("].contains(where: source.hasPrefix)
      || isNumber(String(source.split(separator: ".").last ?? ""))
      || !source.hasPrefix("times(") && source.contains { "+-*/".contains($0) }
  }

  /// The variable for a numeric expression. The same expression always gets the same letter.
  private mutating func letter(_ source: Substring) -> String {
    let inner = ExpressionText(source).arguments(of: "string")?[0].source ?? source
    let position = numbers.firstIndex(of: inner) ?? numbers.count
    if position == numbers.count { numbers.append(inner) }
    return ["n", "m", "k", "j", "i"][min(position, 4)]
  }
}

/// Generic noun phrases for facts, used when there is no spec.
private enum Noun {
  /// Returns a noun phrase for a list expression, based on the field that the list is mapped to or
  /// on the last field before any filter.
  static func of(_ expression: Substring) -> String {
    if expression.hasPrefix("times(") { return "a given time" }
    if let mapped = mapped(expression) { return mapped }
    let start = expression.drop { !$0.isLetter }.trimmingPrefix("distinct(").trimmingPrefix("max(")
      .trimmingPrefix("min(").drop { $0 == "(" }
    let path = start.replacing("[0]", with: "").prefix {
      $0.isLetter || $0.isNumber || "_.".contains($0)
    }
    var fields = path.split(separator: ".").map(String.init)
    while let last = fields.last, ["filter", "map", "name"].contains(last) { fields.removeLast() }
    guard let last = fields.last else { return "an unnamed value" }
    if fields.count == 1 { return kinds[last] ?? "the \(spaced(last))" }
    if fields[0] == "system",
      ["operations", "data", "stores", "services", "changes"].contains(last)
    {
      return "the affected \(last)"
    }
    return nouns[fields.suffix(2).joined(separator: ".")] ?? nouns[last] ?? "its \(spaced(last))"
  }

  /// Returns the phrase in `targets` for the last field of an expression such as `x.map(p, p.to)`,
  /// or `nil` if there is none.
  private static func mapped(_ expression: Substring) -> String? {
    guard let map = expression.ranges(of: ".map(").last else { return nil }
    let field = expression[map.upperBound...].split(separator: ".").last?.prefix { $0.isLetter }
    return field.flatMap { targets[String($0)] }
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
  ]

  private static let nouns = [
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
    "refused": "the unsupported settings", "refused_instead": "the supported alternatives",
    "reported": "the published defect", "reported_instead": "the fix for the defect",
    "single_site_dependencies": "its single-site dependencies",
    "circular": "its circular dependencies",
  ]
}
