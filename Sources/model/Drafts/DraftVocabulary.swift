import Diagnostics
import YAMLDocument

/// Maps the informal keys and values that people write in drafts to those of the spec format.
package struct DraftVocabulary: Sendable {
  /// The part of a draft that a key is written in.
  enum Scope: String {
    case general, operation, topology, region, store, service, data
  }

  /// How to read a group of synonymous keys. `templates/drafts/vocabulary.yaml` describes the
  /// fields.
  struct Meaning: Sendable {
    let entry: YAMLValue

    var target: [String]? { entry["to"]?.text?.split(separator: ".").map(String.init) }
    var handler: String? { entry["as"]?.text }
    var question: String? { entry["ask"]?.text }
    var suggestion: String? { entry["suggest"]?.text }
    var needsConfirmation: Bool { entry["confirm"] != nil }

    /// Translates a value written in a draft. The result is either a value for the spec key
    /// `target`, or a map of other spec keys and their values.
    func value(for written: String) -> YAMLValue? {
      let word = DraftVocabulary.words(in: written).joined(separator: "-")
      return entry["values"]?.entries.first { $0.key.hasWord(word) }?.value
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

  private let root: YAMLValue

  package init(_ text: String) {
    root = YAMLComposer.compose(SourceFile(name: "", text: text)).root.map(YAMLValue.init) ?? [:]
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
    let word = Self.words(in: text).joined(separator: "-")
    return root[table]?.entries.first { $0.value.text?.hasWord(word) == true }?.key
  }

  func isListed(_ text: String, in list: String) -> Bool {
    root[list]?.text?.hasWord(Self.words(in: text).joined(separator: "-")) == true
  }

  /// Looks up a path of keys, first as written and then without qualifiers such as `max` or `p99`.
  func meaning(of keys: [String], in scope: Scope) -> (Meaning, Term)? {
    let words = keys.filter { !isListed($0, in: "groups") || $0 == keys.last }.flatMap(Self.words)
    var term = term(of: words)
    if let exact = meaning(named: words.joined(separator: "-"), in: scope) {
      term.side = nil
      return (exact, term)
    }
    if term.name.isEmpty { term.name = term.percentile != nil ? "latency" : "" }
    if term.name.isEmpty, term.unit?.hasPrefix("/") == true { term.name = "rate" }
    return meaning(named: term.name, in: scope).map { ($0, term) }
  }

  private func meaning(named name: String, in scope: Scope) -> Meaning? {
    root["keys"]?.items.first {
      $0["in"]?.text?.hasWord(scope.rawValue) == true && $0["from"]?.text?.hasWord(name) == true
    }.map(Meaning.init)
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

  /// Splits text such as `readP99_ms` or `Read latency` into lowercase words.
  static func words(in text: String) -> [String] {
    var spaced = ""
    for character in text {
      if character.isUppercase, spaced.last.map({ $0.isLowercase || $0.isNumber }) == true {
        spaced.append(" ")
      }
      spaced.append(character)
    }
    return spaced.lowercased().split { !$0.isLetter && !$0.isNumber && $0 != "." }.map(String.init)
  }
}

extension String {
  fileprivate func hasWord(_ word: String) -> Bool {
    split(whereSeparator: \.isWhitespace).contains(word[...])
  }

  /// The entries of a list that is written as text, such as `a, b` or `[a; b]`.
  var listed: [String] {
    split { ",;[]".contains($0) }.map {
      $0.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }.filter { !$0.isEmpty }
  }
}
