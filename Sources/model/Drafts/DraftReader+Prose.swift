import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Requirements in prose, such as "99.95% uptime". Each becomes a question, and none is read silently.
extension DraftReader {
  /// The length in bytes above which a text is not searched for a requirement.
  private static let longestStatement = 400

  func finishStatements() {
    for fact in statements {
      if let kind = invariant(in: fact) {
        askForItem(withInvariant: kind, fact)
      } else if clauses(of: fact).map({ ask(about: $0, of: fact) }).contains(false) {
        leftovers.append(fact)
      }
    }
    statements = []
  }

  /// Whether a value has one of the phrases.
  func isProse(_ fact: DraftFact) -> Bool {
    clauses(of: fact).contains { clause in phrases.contains { $0.edits(for: clause) != nil } }
  }

  /// The clauses of a statement, in lower case. Its key can be a part of it, as in `never_lose_edits: true`.
  private func clauses(of fact: DraftFact) -> [String] {
    guard let text = fact.node.scalarText, text.utf8.count <= Self.longestStatement,
      text != "false", text != "0"
    else { return [""] }
    let keys = fact.keys.filter {
      !vocabulary.isListed($0, in: "groups") && !vocabulary.isListed($0, in: "homes")
        && spec["operations", $0] == nil
    }
    let whole =
      (keys.flatMap(DraftVocabulary.words) + [text.lowercased().replacing(/[-_]/, with: " ")])
    return whole.joined(separator: " ").split(
      separator: #/[;,] | and |\. /#, omittingEmptySubsequences: false
    ).map(String.init)
  }

  /// Asks whether a clause means what its phrases suggest. Returns `false` if it has none.
  private func ask(about clause: String, of fact: DraftFact) -> Bool {
    let found = phrases.compactMap { phrase in phrase.edits(for: clause).map { (phrase, $0) } }
    let edits = found.flatMap(\.1)
    if found.contains(where: \.0.isAboutLeader) { askForLeader(fact) }
    guard !edits.isEmpty else { return !found.isEmpty }
    let (operations, words) = (spec["operations"]?.keys ?? [], DraftVocabulary.words(in: clause))
    let owner = ([fact.owner].compactMap(\.self) + fact.keys).first(where: operations.contains)
    questions.append { [self] spec in
      let named = operations.filter { name in
        (Self.item(named: words, among: [name] + Self.items(of: spec["operations", name])) != nil
          || words.contains { vocabulary.lookUp($0, in: "sides") == uses[name]?.side ?? "" })
          && (uses[name]?.kind != "read" || !edits.contains { $0.path.last == "data_loss" })
      }
      let lines = English.list(edits.map { "`\($0.text(from: ["requirements"]))`" })
      return DraftQuestion(
        text:
          "The draft has \([fact].quoted). If that means \(lines), for which operations? Name them, or answer all or none.",
        suggestion: owner
          ?? (named.isEmpty || named == operations ? "all" : named.joined(separator: ", ")),
        facts: [fact]
      ) { answer in
        guard answer != DraftQuestion.nothing else { return [] }
        guard answer == "all" || answer.listed.allSatisfy(operations.contains) else { return nil }
        return (answer == "all" ? [[]] : answer.listed.map { ["operations", $0] }).flatMap {
          owner in
          edits.map {
            DraftEdit(owner + $0.path, $0.value.filled(spec[at: owner + $0.path] ?? [:]))
          }
        }
      }
    }
    return true
  }

  /// The kind of invariant, such as `non-negative`, that a statement appears to describe.
  private func invariant(in fact: DraftFact) -> String? {
    let words = Self.words(of: fact)
    let pairs = zip(words, words.dropFirst()).map { "\($0)-\($1)" }
    return fact.text.hasSuffix(">= 0")
      ? "non-negative"
      : (pairs + words).lazy.compactMap { self.vocabulary.lookUp($0, in: "invariants") }.first
  }

  private static func words(of fact: DraftFact) -> [String] {
    DraftVocabulary.words(in: fact.text.replacing(".", with: " "))
  }

  private func askForItem(withInvariant kind: String, _ fact: DraftFact) {
    questions.append { spec in
      let items = spec["data"]?.keys ?? []
      let written = fact.owner.flatMap { spec["operations", $0, "writes"] }
      let own = items.first { $0 == fact.owner } ?? Self.names(written).first
      let item = own ?? Self.item(named: Self.words(of: fact), among: items) ?? items.first
      return DraftQuestion(
        text: "The draft has \([fact].quoted). Which invariant is that, and of which data? "
          + "An invariant is unique, non-negative, upper-bound, sum-preserved or exactly-one.",
        suggestion: item.map { "\(kind) \($0)" } ?? DraftQuestion.nothing, facts: [fact]
      ) { answer in
        let parts = answer.split(separator: " ", maxSplits: 1).map(String.init)
        guard parts.count == 2, items.contains(parts[1]) else {
          return answer == DraftQuestion.nothing ? [] : nil
        }
        let path = ["data", parts[1], "invariants"]
        return [DraftEdit(path, .texts(unique((spec[at: path]?.names ?? []) + [parts[0]])))]
      }
    }
  }
}

/// An entry of the vocabulary's `phrases`.
struct Phrase {
  private let pattern: Regex<AnyRegexOutput>
  private let entry: YAMLValue

  var isAboutLeader: Bool { entry["as"] != nil }

  static func all(in vocabulary: DraftVocabulary) -> [Phrase] {
    (vocabulary.root["phrases"]?.items ?? []).compactMap { entry in
      let text = entry["match"]?.text?.replacing(
        "<time>", with: #"\b\d[\d.,]* ?[a-zµ]+(?: ?\d[\d.]* ?[a-z]+)*"#)
      return text.flatMap { try? Regex($0) }.map {
        Phrase(pattern: $0.wordBoundaryKind(.simple), entry: entry)
      }
    }
  }

  /// The requirements that a clause suggests; `nil` if it lacks this phrase, hedges it, or has a
  /// quantity that a spec cannot have.
  func edits(for clause: String) -> [DraftEdit]? {
    guard let match = clause.firstMatch(of: pattern),
      !DraftVocabulary.shared.isHedged(clause.replacing(pattern, with: " "))
    else { return nil }
    func filled(_ text: String) -> String {
      guard text.hasPrefix("$"),
        let part = Int(text.dropFirst()).flatMap({ match.output[$0].substring })
      else { return text }
      return Duration(written: String(part))?.notation
        ?? part.replacing(" %", with: "%").description
    }
    func filled(_ value: YAMLValue) -> YAMLValue {
      switch value {
      case .text(let text): .text(filled(text))
      case .list: value
      case .map(let entries): .map(entries.map { .init(filled($0.key), filled($0.value)) })
      }
    }
    let edits = (entry["write"]?.entries ?? []).map { DraftEdit($0.key.path, filled($0.value)) }
    return edits.allSatisfy { $0.value.isValid(at: $0.path) } ? edits : nil
  }
}
