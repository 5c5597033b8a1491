import SystemModel
import YAMLDocument

/// Maps the informal keys and values that people write in drafts to those of the spec format.
package struct DraftVocabulary: Sendable {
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
    var part: String? { entry["part"]?.text }
    var isAlways: Bool { entry["always"] != nil }
    var handler: String? { entry["as"]?.text }
    var question: String? { entry["ask"]?.text }
    var suggestion: String? { entry["suggest"]?.text }
    var needsConfirmation: Bool { entry["confirm"] != nil }

    /// Translates a value written in a draft. The result is a value for the spec key `target`, a
    /// map of other paths and their values, or a list of such meanings.
    func value(for written: String) -> YAMLValue? {
      let word = DraftVocabulary.words(in: written).joined(separator: "-")
      return entry["values"]?.entries.first { $0.key.split(separator: " ").contains(word[...]) }?
        .value
    }
  }

  /// A key split into its base name and qualifiers. The base name of `maxReadLatencyP99Ms` is
  /// `latency`.
  struct Term {
    var name = ""
    var unit: String?
    var percentile: String?
    /// `reads` or `writes`, if the key applies only to read operations or only to write operations.
    var side: String?
  }

  package static let shared = DraftVocabulary()

  let root = VocabularyFile.root
  /// For each table, the terms by their synonyms. A plain list has one term.
  private let tables: [String: [String: [String]]]
  private let valueAliases = VocabularyFile.inverted(VocabularyFile.root["aliases", "values"])
  /// The meanings by scope and key, in file order.
  private var meanings: [[String]: [Meaning]] = [:]

  private init() {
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

  /// The first questions for a user who has no draft, each with the draft key that stores its
  /// answer.
  package var opening: [(key: String, question: String, suggestion: String)] {
    (root["opening"]?.entries ?? []).map {
      ($0.key, $0.value["ask"]?.text ?? "", $0.value["suggest"]?.text ?? "")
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

  /// Looks up a path of keys, first as written and then without qualifiers such as `max` or `p99`.
  func meanings(of keys: [String], in scope: Scope) -> [(meaning: Meaning, term: Term)] {
    let words = keys.filter { !isListed($0, in: "groups") || $0 == keys.last }.flatMap(Self.words)
    var term = term(of: words)
    if let exact = meanings[[scope.name, words.joined(separator: "-")]] {
      term.side = nil
      return exact.map { ($0, term) }
    }
    if term.name.isEmpty { term.name = term.percentile != nil ? "latency" : "" }
    if term.name.isEmpty, term.unit?.hasPrefix("/") == true { term.name = "rate" }
    return (meanings[[scope.name, term.name]] ?? []).map { ($0, term) }
  }

  /// Whether a key has a meaning that this code reads.
  func isRead(_ key: String, by handler: String, in scope: Scope) -> Bool {
    meanings(of: [key], in: scope).contains { $0.meaning.handler == handler }
  }

  private func term(of words: [String]) -> Term {
    var (term, rest) = (Term(), [String]())
    for (previous, word) in zip([""] + words, words) where word != "per" {
      if previous == "per" {
        guard let unit = lookUp(word, in: "units") else {
          rest += ["per", word]
          continue
        }
        term.unit = "/" + unit
      } else if let percentile = Self.percentile(word) {
        term.percentile = percentile
      } else if word == words.last, word != words.first || word != "min",
        let unit = lookUp(word, in: "units")
      {
        term.unit = unit
      } else if let side = lookUp(word, in: "sides"), term.side == nil {
        term.side = side
      } else if !isListed(word, in: "filler") {
        rest.append(word)
      }
    }
    term.name = rest.joined(separator: "-")
    return term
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
