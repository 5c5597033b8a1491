import SystemModel
import YAMLDocument

/// Maps the informal keys and values that people write in drafts to those of the spec format.
struct DraftVocabulary: Sendable {
  /// The part of a spec that a key is written in: a kind of record, or none.
  struct Scope: Hashable {
    let name: String

    init(_ record: String) {
      name = ["description": "general", "system": "general", "data-item": "data"][record] ?? record
    }

    static let general = Scope("general"), operation = Scope("operation"),
      topology = Scope("topology")
    static let region = Scope("region"), store = Scope("store"), service = Scope("service")
    static let data = Scope("data"), coordination = Scope("coordination")
  }

  /// How to read a group of synonymous keys. The vocabulary file describes the fields.
  struct Meaning: Sendable {
    let entry: YAMLValue

    var target: [String]? { entry["to"]?.text?.path }
    /// The keys that it may stand for, if there are several.
    var targets: [[String]] { (entry["to"]?.items ?? []).compactMap(\.text?.path) }
    var forms: [String] { entry["forms"]?.words ?? [] }
    var part: String? { entry["part"]?.text }
    var isAlways: Bool { entry["always"] != nil }
    var handler: String? { entry["as"]?.text }
    var question: String? { entry["ask"]?.text }
    var suggestion: String? { entry["suggest"]?.text }
    var needsConfirmation: Bool { entry["confirm"] != nil }

    /// Translates a value written in a draft. The result is a value for the spec key `target`, a
    /// map of other paths and their values, or a list of such meanings.
    func value(for written: String) -> YAMLValue? {
      guard !written.contains(where: "<>!≠≤≥".contains) else { return nil }
      let word = DraftVocabulary.words(in: written).joined(separator: "-")
      return entry["values"]?.entries.first { $0.key.split(separator: " ").contains(word[...]) }?
        .value
    }
  }

  /// What a key says about its value, as in `readLatencyP99Ms`.
  struct Term {
    var unit: String?
    var percentile: String?
    /// `reads` or `writes`, if the key applies only to read operations or only to write operations.
    var side: String?
    /// The words that can precede the value, such as `at most`, and those that can follow it.
    var bounds: [String] = []
    var nouns: [String] = []
  }

  static let shared = DraftVocabulary()

  let root = VocabularyFile.root
  /// For each table, the terms by their synonyms. A plain list has one term.
  private let tables: [String: [String: [String]]]
  private let valueAliases = VocabularyFile.inverted(VocabularyFile.root["aliases", "values"])
  /// The meanings by scope and key, in file order.
  private var meanings: [[String]: [Meaning]] = [:]

  /// The text around the key in each longer spelling, with the name of its set.
  private let forms: [(set: String, prefix: Substring, suffix: Substring)]

  private init() {
    forms = (VocabularyFile.root["forms"]?.entries ?? []).flatMap { set in
      set.value.words.map { form in
        (set.key, form.prefix { $0 != "*" }, form.drop { $0 != "*" }.dropFirst())
      }
    }
    tables = VocabularyFile.root.entries.reduce(into: [:]) {
      $0[$1.key] = VocabularyFile.inverted($1.value.text == nil ? $1.value : [$1.key: $1.value])
    }
    for entry in root["keys"]?.items ?? [] {
      for scope in entry["in"]?.words ?? [] {
        for key in entry["from"]?.words ?? [] {
          meanings[[scope, key], default: []].append(Meaning(entry: entry))
        }
      }
    }
  }

  /// Returns the canonical term for which the named vocabulary table lists `text` as a synonym.
  func lookUp(_ text: String, in table: String) -> String? {
    tables[table]?[Self.words(in: text).joined(separator: "-")]?.first
  }

  /// The values of the format for which `text` is an alias, such as `merge` for `crdt`.
  func standardValues(for text: String) -> [String] { valueAliases[text.lowercased()] ?? [] }

  func isListed(_ text: String, in list: String) -> Bool {
    lookUp(text, in: list) != nil
  }

  /// Whether a text has a word that may negate or weaken it.
  func isHedged(_ text: String) -> Bool {
    Self.words(in: text.replacing(".", with: " ")).contains { isListed($0, in: "hedges") }
  }

  /// Looks up a path of keys. An entry matches its own keys, in the forms and with the units that it
  /// lists.
  func meanings(of keys: [String], in scope: Scope) -> [(meaning: Meaning, term: Term)] {
    let words = keys.filter { !isListed($0, in: "groups") || $0 == keys.last }.flatMap(Self.words)
    let (name, term) = split(words)
    if let exact = meanings[[scope.name, words.joined(separator: "-")]] {
      return exact.map {
        ($0, self.term(Term(unit: term.unit, percentile: term.percentile), for: $0) ?? Term())
      }
    }
    // A percentile or a unit of rate can stand for the key, as in `p99_ms` and `peak_rps`.
    let implied =
      term.percentile != nil ? "latency" : term.unit?.hasPrefix("/") == true ? "rate" : nil
    let names = [name] + (implied.map { [name + [$0], [$0] + name] } ?? [])
    return names.lazy.map { name in
      self.meanings(ofForm: name.joined(separator: "-"), in: scope).compactMap { meaning in
        self.term(term, for: meaning).map { (meaning: meaning, term: $0) }
      }
    }.first { !$0.isEmpty } ?? []
  }

  private func meanings(ofForm name: String, in scope: Scope) -> [Meaning] {
    meanings[[scope.name, name]]
      ?? forms.flatMap { set, prefix, suffix -> [Meaning] in
        guard name.hasPrefix(prefix), name.hasSuffix(suffix) else { return [] }
        let key = String(name.dropFirst(prefix.count).dropLast(suffix.count))
        return (meanings[[scope.name, key]] ?? []).filter { $0.forms.contains(set) }
      }
  }

  /// The term with the words that a meaning allows around a value; `nil` if the meaning does not take
  /// its unit, percentile or side.
  private func term(_ term: Term, for meaning: Meaning) -> Term? {
    let units = root["quantities", meaning.entry["quantity"]?.text ?? ""]?.words ?? []
    guard term.unit.map(units.contains) != false,
      term.percentile == nil || meaning.target?.last == "latency",
      term.side == nil || meaning.target != nil
    else { return nil }
    var term = term
    term.bounds = meaning.forms.flatMap { root["bounds", $0]?.names ?? [] }
    term.nouns = meaning.entry["nouns"]?.words ?? []
    return term
  }

  /// Whether a key has a meaning that this code reads.
  func isRead(_ key: String, by handler: String, in scope: Scope) -> Bool {
    meanings(of: [key], in: scope).contains { $0.meaning.handler == handler }
  }

  /// Separates the unit, the percentile and the side of a key from its name.
  private func split(_ words: [String]) -> (name: [String], term: Term) {
    var (name, term) = (words, Term())
    if let unit = name.last.flatMap({ lookUp($0, in: "units") }) {
      name.removeLast()
      term.unit = name.last == "per" ? "/" + unit : unit
      if name.last == "per" { name.removeLast() }
    }
    if let index = name.firstIndex(where: { Self.percentile($0) != nil }) {
      term.percentile = Self.percentile(name.remove(at: index))
    }
    if let index = name.firstIndex(where: { isListed($0, in: "sides") }) {
      term.side = lookUp(name.remove(at: index), in: "sides")
    }
    return (name, term)
  }

  /// The format's name for a word such as `p99`, `P999` or `median`.
  static func percentile(_ word: String) -> String? {
    let word = word.lowercased()
    let known = ["median": "p50", "p999": "p99.9", "p9999": "p99.99"][word]
    let isPlain =
      word.hasPrefix("p") && Double(word.dropFirst()).map { $0 > 0 && $0 <= 100 } == true
    return known ?? (isPlain ? word : nil)
  }

  static func words(in text: String) -> [String] { VocabularyFile.words(in: text) }
}

extension String {
  /// The keys of a dotted path.
  var path: [String] { split(separator: ".").map(String.init) }

  /// The entries of a list that is written as text, such as `a, b` or `[a; b]`.
  var listed: [String] {
    split { ",;[]".contains($0) }.map {
      $0.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }.filter { !$0.isEmpty }
  }
}
