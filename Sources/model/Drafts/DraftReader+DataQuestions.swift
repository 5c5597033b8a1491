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
    // An operation that already writes has named what it writes.
    let action = OperationAnswer.verb(
      for: use.isInferred && use.kind != nil && !use.items.isEmpty ? "read" : likely)
    let named =
      use.clauses.isEmpty || !use.items.isEmpty
      ? ["\(action) \(items.joined(separator: ", "))"] : []
    let quoted = use.clauses.isEmpty ? "" : "The draft has \(use.facts.quoted). "
    return DraftQuestion(
      text: "\(quoted)What does `\(name)` do? It reads, writes, updates (both) or deletes data, "
        + "publishes or consumes an event, or calls a third party.",
      suggestion: unique(use.clauses + named).joined(separator: "; "), facts: use.facts,
      form:
        "give a verb and a one-word name for each, as in 'updates stock; writes order-lines; calls cards'"
    ) { [dataKeys, broker = stores(.broker).only] answer in
      OperationAnswer(answer, verb: action, names: known + items)?
        .edits(for: name, in: spec, itemKeys: dataKeys, broker: broker)
    }
  }

  /// Asks whether a broker that nothing reads feeds one to which nothing publishes.
  func feedQuestion(in spec: YAMLValue) -> DraftQuestion? {
    let operations = spec["operations"]?.entries ?? []
    let published = operations.flatMap { $0.value["publishes"]?.entries ?? [] }
    let consumed = operations.flatMap { operation in
      (operation.value["consumes"]?.entries ?? []).map { (operation: operation, event: $0) }
    }
    guard
      let sent = published.first(where: { sent in !consumed.contains { $0.event.key == sent.key } }
      ),
      let (consumer, received) = consumed.first(where: {
        !published.map(\.key).contains($0.event.key)
      }),
      let topic = sent.value["to"]?.text, let queue = received.value["from"]?.text, topic != queue
    else { return nil }
    return DraftQuestion(
      text:
        "Nothing consumes from `\(topic)`, and nothing publishes to `\(queue)`. Does `\(topic)` feed `\(queue)` (yes or no)?",
      suggestion: "yes"
    ) { answer in
      var events = consumer.value["consumes"] ?? [:]
      events[sent.key] = events.take(received.key)
      return ["y": [DraftEdit(["operations", consumer.key, "consumes"], events)], "n": []][
        answer.prefix(1).lowercased()]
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
