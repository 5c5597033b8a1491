import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// The questions on what an operation does to which data.
extension DraftReader {
  /// The first item whose name has one of the words, in the singular or the plural.
  static func item(named words: [String], among items: [String]) -> String? {
    let stems = words.map { $0.trimmingSuffix("s") }
    return items.first {
      DraftVocabulary.words(in: $0).contains { stems.contains($0.trimmingSuffix("s")) }
    }
  }

  /// The questions that ask which data an operation uses, for each operation with no reads, writes,
  /// steps, calls or events. Write operations come first, so that the data items they introduce can
  /// be suggested for the read operations.
  var dataQuestions: [DraftQuestion.Pending] {
    let idle = (spec["operations"]?.entries ?? []).filter { operation in
      !["reads", "writes", "steps", "calls", "publishes", "consumes", "polls"].contains {
        operation.value[$0] != nil
      }
        || uses[operation.key]?.isOpen == true
    }.map(\.key)
    func isRead(_ name: String) -> Bool { likelyKind(of: name) == "read" }
    return (idle.filter { !isRead($0) } + idle.filter(isRead)).map { name in
      { [self] spec in dataQuestion(on: name, in: spec) }
    }
  }

  var repeatQuestions: [DraftQuestion.Pending] {
    repeats.isEmpty ? [] : [{ [repeats] _ in Self.question(onRepeats: repeats) }]
  }

  private func likelyKind(of name: String) -> String {
    uses[name]?.kind
      ?? DraftVocabulary.words(in: name).lazy.compactMap { self.vocabulary.lookUp($0, in: "verbs") }
      .first
      ?? "write"
  }

  private func dataQuestion(on name: String, in spec: YAMLValue) -> DraftQuestion {
    let (use, likely) = (uses[name] ?? DataUse(), likelyKind(of: name))
    let known = spec["data"]?.keys ?? []
    let words = DraftVocabulary.words(in: name)
    // If several words of the operation's name can be verbs, take the first as the verb. In
    // `create_post`, for example, `post` is then the noun.
    let verb = words.firstIndex { vocabulary.lookUp($0, in: "verbs") != nil } ?? 0
    let noun = words.indices.last {
      $0 != verb && Int(words[$0]) == nil && !words[..<$0].contains("as") && words[$0] != "as"
    }.map { words[$0] }
    let fresh = likely == "read" && !known.isEmpty ? nil : noun
    let items =
      use.items.isEmpty
      ? [Self.item(named: words, among: known) ?? fresh ?? known.first ?? "records"] : use.items
    let verbs = [
      "read": "reads", "write": "writes", "read-write": "updates", "delete": "deletes",
      "append": "appends", "increment": "increments",
    ]
    let predicate =
      ["read-write": "read and write", "append": "append to"][use.kind ?? ""] ?? use.kind
    return DraftQuestion(
      text: predicate.map { "Which data does `\(name)` \($0)?" }
        ?? "What does `\(name)` do to which data? It reads, writes, updates (both) or deletes.",
      suggestion: (use.kind == nil ? "\(verbs[likely] ?? "") " : "")
        + items.joined(separator: ", "),
      facts: use.facts
    ) { [dataKeys] answer in
      // A verb applies to the names after it, as in `reads a, b; writes c`.
      var (kind, named) = (likely, [(kind: String, item: String)]())
      for word in answer.listed.flatMap({ $0.split(separator: " ") }).map(String.init)
      where word != "and" {
        if let verb = verbs.first(where: { $0.value == word.lowercased() }) {
          kind = verb.key
        } else {
          named.append((kind, word))
        }
      }
      guard !named.isEmpty else { return nil }
      let accesses = named.flatMap { Self.accesses($0.kind, of: [$0.item], by: name) }
      let merged = accesses.groups(by: \.path).map { edits -> DraftEdit in
        let isList = edits.allSatisfy(\.value.keys.isEmpty)
        let entries = edits.flatMap { $0.value.entries + $0.value.names.map { .init($0, [:]) } }
        return DraftEdit(edits[0].path, isList ? .texts(unique(entries.map(\.key))) : .map(entries))
      }
      return merged
        + unique(named.map(\.item)).filter { !known.contains($0) }.map {
          DraftEdit(["data", $0], dataKeys, isDeclaration: true)
        }
    }
  }

  private static func question(onRepeats facts: [DraftFact]) -> DraftQuestion {
    DraftQuestion(
      text: "The draft has \(facts.quoted). Must the design detect a repeated request (yes), "
        + "or is the work harmless to repeat (no)?", suggestion: "yes", facts: facts
    ) { answer in
      let key = ["y": ["requirements", "exactly_once"], "n": ["idempotent"]][
        answer.prefix(1).lowercased()]
      return key.map { key in
        facts.compactMap(\.owner).map { DraftEdit(["operations", $0] + key, "true") }
      }
    }
  }
}
