import Diagnostics
import Knowledge
import SystemModel
import TextFormatting
import YAMLDocument

/// The first questions for a user who has no draft. Their answers make one.
package struct OpeningQuestions {
  private let name: String
  private let knowledge: KnowledgeBase
  private let uses: UseReading
  private var draft: YAMLValue = [:]
  private var asked = 0

  package init(name: String, knowledge: KnowledgeBase, uses: UseReading) {
    (self.name, self.knowledge, self.uses) = (name, knowledge, uses)
  }

  /// The question that is to be answered or skipped next.
  package var next: DraftQuestion? { questions.dropFirst(asked).first }

  package mutating func skip() { asked += 1 }

  /// Answers the next question. Returns what is wrong with the answer, if anything.
  package mutating func answer(_ text: String) -> String? {
    guard let edits = next?.edits(text) else { return next?.form }
    draft = draft.applying(edits)
    asked += 1
    return nil
  }

  /// The spec for the answers, with its remaining questions; `nil` if they name no operation.
  package var rewritten: RewrittenDraft? {
    guard draft["operations"] != nil,
      let root = YAMLComposer.compose(SourceFile(name: "", text: YAMLText.flow(draft))).root,
      RewrittenDraft.isWithinLimits(root)
    else { return nil }
    var rewritten = RewrittenDraft(root, name: name, knowledge: knowledge, uses: uses)
    rewritten.ask(Self.classQuestion)
    return rewritten
  }

  private var questions: [DraftQuestion] {
    let regions = DraftQuestion(
      text: "In which regions does it run? Each gets three zones.", suggestion: "main",
      form: "give one-word names, as in 'eu, us-east'"
    ) { answer in
      let names = answer.replacing(" and ", with: ",").listed
      return names.isEmpty || names.contains { $0.contains(" ") || Int($0) != nil }
        ? nil : names.map { DraftEdit(["topology", "regions", $0, "zones"], ["a", "b", "c"]) }
    }
    let operations = DraftQuestion(
      text: "What are its main operations, each with its peak load?",
      suggestion: "place-order 20/s, view-order 500/s",
      form: "separate them with commas, and give each load a unit, as in 'pay 20/s, report 5/h'",
      edits: Self.operations)
    let survive = Self.requirement(
      "survive", "Which failure must it survive: node, zone or region?", "zone")
    let loss = Self.requirement(
      "data_loss",
      "How much acknowledged data may a failure lose: none, or a time such as 1s or 5min?", "none")
    let recovery = Self.requirement(
      "recovery_time", "How long may it be down after a failure, such as 30s or 1h?", "5min")
    let stores = DraftQuestion(
      text:
        "Which stores do you already run, such as postgresql or kafka? With none, you get advice for a new system.",
      suggestion: DraftQuestion.nothing,
      form: "name products that 'dsdesign products list' shows, or a kind such as sql"
    ) { [knowledge] answer in
      guard answer != DraftQuestion.nothing else { return [] }
      let (reader, names) = (
        DraftReader(continuing: [:], knowledge: knowledge),
        answer.replacing(" and ", with: ",").listed
      )
      let products = names.compactMap(reader.product(in:))
      return products.count < names.count
        ? nil
        : products.map {
          DraftEdit(["stores", String($0.prefix { $0 != ":" }), "product"], .text($0))
        }
    }
    let isSpread = draft["topology", "regions"]?.keys.count ?? 0 > 1
    return [regions] + (isSpread ? [survive] : []) + [operations, loss, recovery, stores]
  }

  private static func requirement(_ key: String, _ text: String, _ suggestion: String)
    -> DraftQuestion
  {
    DraftQuestion(text: text, suggestion: suggestion) { answer in
      let edit = DraftEdit(["requirements", key], .text(answer))
      return edit.value.isValid(at: edit.path) ? [edit] : nil
    }
  }

  /// Parses a list such as `place order 20/s, view at 1,000/s`.
  private static func operations(in answer: String) -> [DraftEdit]? {
    let entries = answer.split(separator: #/;|,(?!\d)| and /#).map {
      $0.split { " :()".contains($0) }
    }
    let edits = entries.compactMap { words -> DraftEdit? in
      let name = words.prefix { $0.first?.isNumber != true && $0 != "at" }
      let rate = words.dropFirst(name.count).drop { $0 == "at" }.joined(separator: " ")
      let edit = DraftEdit(
        ["operations", name.joined(separator: "-")], ["rate": rate.isEmpty ? nil : .text(rate)])
      return !name.isEmpty && edit.value["rate"]?.isValid(at: edit.path + ["rate"]) != false
        ? edit : nil
    }
    return edits.isEmpty || edits.count < entries.count ? nil : edits
  }

  private static func classQuestion(in spec: YAMLValue) -> DraftQuestion? {
    let items = spec["data"]?.keys ?? []
    guard !items.isEmpty else { return nil }
    func named(_ word: String) -> String? {
      ([word, String(word.trimmingSuffix("s"))] + DraftVocabulary.shared.standardValues(for: word))
        .first(where: DataClass.words.contains)
    }
    return DraftQuestion(
      text:
        "What kind of data is \(English.list(items.map { "`\($0)`" }))? The kinds are \(English.list(DataClass.words)).",
      suggestion: items.map { named($0) ?? "other" }.joined(separator: ", "),
      form: "give one of those kinds for each item, in the same order"
    ) { answer in
      let classes = answer.lowercased().split { ",; ".contains($0) }.map { named(String($0)) }
      guard classes.count == items.count, !classes.contains(nil) else { return nil }
      return zip(items, classes.compactMap(\.self)).map {
        DraftEdit(["data", $0, "class"], .text($1))
      }
    }
  }
}
