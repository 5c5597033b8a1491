import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Requirements in prose, such as "99.95% uptime".
extension DraftReader {
  /// The length in bytes above which a text is not searched for a requirement.
  private static let longestStatement = 400

  func finishStatements() {
    for fact in statements {
      if let kind = invariant(in: fact) {
        askForItem(withInvariant: kind, fact)
      } else if !readProse(fact) {
        leftovers.append(fact)
      }
    }
    statements = []
  }

  /// Whether a value has one of the phrases.
  func isProse(_ fact: DraftFact) -> Bool {
    let text = fact.node.scalarText?.lowercased() ?? ""
    return text.utf8.count <= Self.longestStatement
      && phrases.contains { $0.edits(for: text) != nil }
  }

  /// Reads each clause of a statement. Returns whether all of them were understood.
  private func readProse(_ fact: DraftFact) -> Bool {
    guard let text = fact.node.scalarText, text.utf8.count <= Self.longestStatement else {
      return false
    }
    // A key such as `never_lose_edits: true` says it all, and one that is false requires nothing.
    guard !["false", "no", "0"].contains(text.lowercased()) else { return false }
    let keys = fact.keys.filter {
      !vocabulary.isListed($0, in: "groups") && vocabulary.lookUp($0, in: "homes") == nil
    }
    let spaced = keys.filter { spec["operations", $0] == nil }.flatMap(DraftVocabulary.words)
      .joined(separator: " ")
    let whole = "\(spaced) \(text.lowercased().replacing(/[-_]/, with: " "))"
    let clauses = whole.split(separator: #/[;,] | and |\. /#).map(String.init)
    return clauses.map { read(clause: $0, of: fact) }.allSatisfy(\.self)
  }

  private func read(clause: String, of fact: DraftFact) -> Bool {
    let words = DraftVocabulary.words(in: clause.trimmingSuffix(".").description)
    let pairs = zip(words, words.dropFirst()).map { "\($0)-\($1)" }
    guard !(words + pairs).contains(where: { vocabulary.isListed($0, in: "hedges") }) else {
      return false
    }
    let found = phrases.compactMap { phrase in phrase.edits(for: clause).map { (phrase, $0) } }
    let edits = found.flatMap(\.1)
    guard !found.isEmpty, edits.allSatisfy({ $0.value.isValid(at: $0.path) }) else { return false }
    if found.contains(where: { $0.0.isAboutLeader }) { requireOneLeader(fact) }
    guard !edits.isEmpty else { return true }
    let others = words.filter { word in
      !word.contains(where: \.isNumber) && !vocabulary.isListed(word, in: "plain")
        && !found.contains { $0.0.words.contains(word) }
    }
    let operations = spec["operations"]?.keys ?? []
    let owner = ([fact.owner].compactMap(\.self) + fact.keys).first(where: operations.contains)
    func placed(in names: [String]) -> [DraftEdit] {
      names == operations
        ? edits
        : names.flatMap { name in edits.map { DraftEdit(["operations", name] + $0.path, $0.value) }
        }
    }
    if owner != nil || others.isEmpty || operations.count == 1 {
      let edits = placed(in: owner.map { [$0] } ?? operations)
      for edit in edits { set(edit.path, to: edit.value, from: fact) }
      remark(fact, as: edits)
      return true
    }
    questions.append { [self] spec in
      let named = operations.filter { name in
        Self.item(named: others, among: [name] + Self.items(of: spec["operations", name])) != nil
          || others.contains { vocabulary.lookUp($0, in: "sides") == uses[name]?.side ?? "" }
      }.filter { name in
        uses[name]?.kind != "read" || !edits.contains { $0.path.last == "data_loss" }
      }
      return DraftQuestion(
        text:
          "The draft has \([fact].quoted), which is read as \(English.list(edits.map { "`\($0.text(from: ["requirements"]))`" })). For which operations?",
        suggestion: (named.isEmpty ? operations : named).joined(separator: ", "), facts: [fact]
      ) { answer in
        answer == DraftQuestion.nothing
          ? [] : answer.listed.allSatisfy(operations.contains) ? placed(in: answer.listed) : nil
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
        suggestion: item.map { "\(kind) \($0)" } ?? DraftQuestion.nothing, facts: [fact],
        isSettled: items.count == 1 && fact.node.scalarText != "false"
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
  /// The words that belong to the phrase itself, and so name no operation.
  let words: Set<String>

  var isAboutLeader: Bool { entry["as"] != nil }

  static func all(in vocabulary: DraftVocabulary) -> [Phrase] {
    (vocabulary.root["phrases"]?.items ?? []).compactMap { entry in
      guard let text = entry["match"]?.text, let pattern = try? Regex(text) else { return nil }
      let words = text.replacing(/\\./, with: " ").split { !$0.isLetter }.map(String.init)
      return Phrase(
        pattern: pattern.wordBoundaryKind(.simple), entry: entry,
        words: Set(words + (entry["plain"]?.words ?? [])))
    }
  }

  /// The requirements that a clause states; `nil` if it does not have this phrase.
  func edits(for clause: String) -> [DraftEdit]? {
    guard let match = clause.firstMatch(of: pattern) else { return nil }
    func filled(_ text: String) -> String {
      text.replacing(/\$(\d)/) { String(match.output[Int($0.1) ?? 0].substring ?? "") }
    }
    func filled(_ value: YAMLValue) -> YAMLValue {
      switch value {
      case .text(let text): .text(filled(text))
      case .list: value
      case .map(let entries): .map(entries.map { .init(filled($0.key), filled($0.value)) })
      }
    }
    return (entry["write"]?.entries ?? []).map { DraftEdit($0.key.path, filled($0.value)) }
  }
}
