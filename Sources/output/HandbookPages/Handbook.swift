import Benchmarks
import Adviser
import Algorithms
import Analysis
import Consistency
import Diagnostics
import Expressions
import HTMLPages
import Knowledge
import Markup
import Parallel
import ReportBuilder
import StoreSchemas
import SystemModel
import TextFormatting
import Verification

/// Renders the knowledge base as pages for `dsdesign explain ID`.
package struct Handbook: Sendable {
  package let knowledge: KnowledgeBase
  let tables: Once<Tables?>
  /// The table of each benchmark on the sample system, as Markdown.
  let benchmarks: [BenchmarkFault: Once<String>]
  /// The articles, keyed by the `HandbookTokenizer.key` of each of their names.
  let articlesByName: [String: Article]
  private let mentions: ArticleMentions

  /// - Parameter timings: The recorded CPU times, which the benchmarks of clocks, CRDTs and detectors show.
  package init(_ knowledge: KnowledgeBase, timings: OperationReport? = nil) {
    benchmarks = Dictionary(
      uniqueKeysWithValues: BenchmarkFault.allCases.map { fault in
        (fault, Once { Self.table(fault, timings) })
      })
    self.knowledge = knowledge
    tables = Once { try? Tables(knowledge) }
    let articles = knowledge.articles
    var byName: [String: Article] = [:]
    for article in articles {
      for name in article.names { byName[HandbookTokenizer.key(name)] = article }
    }
    articlesByName = byName
    mentions = ArticleMentions(articles)
  }

  /// Renders a template without a spec, listing each of its cases with its condition.
  private static func choices(_ template: TextTemplate) -> String {
    guard template.cases.count > 1 else { return HandbookText.readable(template) + "\n" }
    return template.cases.map { option in
      let when = option.when.map { "If `\(onOneLine($0.source))`: " }
      return
        "- \(when ?? (option.isAddition ? "" : "Otherwise: "))\(HandbookText.readable(option.text))\n"
    }.joined()
  }

  static func onOneLine(_ source: String) -> String {
    source.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  /// Formats a template as a clause that can follow "when", without an initial capital or a final
  /// period.
  private static func condition(_ template: TextTemplate) -> String {
    let text = String(HandbookText.readable(template).trimmingSuffix("."))
    return text.hasPrefix("*")
      ? "*" + English.lowercasingFirst(String(text.dropFirst()))
      : English.lowercasingFirst(text)
  }

  /// The ID of every page. Options have the form `topic/option`.
  package var ids: [String] {
    knowledge.pageIDs + adviceTables.map(\.publicID) + [Self.safeguardsID]
  }

  /// The page generated from a knowledge base entry; `nil` if no entry has this ID.
  func entry(_ id: String) -> String? {
    if let rule = knowledge.findings.first(where: { $0.id == id }) { return page(rule) }
    if let rule = knowledge.requirements.first(where: { $0.id == id }) { return page(rule) }
    if let topic = knowledge.approaches.first(where: { $0.id == id }) { return page(topic) }
    let parts = id.split(separator: "/").map(String.init)
    if parts.count == 2, let topic = knowledge.approaches.first(where: { $0.id == parts[0] }),
      let option = topic.options.first(where: { $0.id == parts[1] })
    {
      return "# \(topic.title): \(option.title)\n\n" + body(option)
    }
    if let product = knowledge.product(named: id) { return page(product) }
    if let category = knowledge.categories.first(where: { $0.id == id }) { return page(category) }
    if id == Self.safeguardsID { return Self.safeguardsPage }
    if id == CarriedRisk.moneyID { return Self.moneyPage }
    return RequirementKind.allCases.first { $0.riskID == id }.map(page) ?? referencePage(id)
      ?? adviceTables.first { $0.publicID == id }.map(page)
  }

  private static let moneyPage = """
    # A duplicate or loss of money is tolerated

    An operation writes money, and has `tolerates` or a `data_loss` above zero. The review lists that as a risk, which \
    needs an owner. Remove the tolerance, or accept the risk:

    ```yaml
    accepted_risks:
      - {rule: \(CarriedRisk.moneyID), because: REASON, owner: NAME}
    ```

    Add `subject` to accept it for one operation, and `until` for an end date.

    """

  private func page(_ kind: RequirementKind) -> String {
    """
    # `\(kind.rawValue)` is not verified

    The spec does not show whether it holds, so the design is not approved. The table under Context Assessment names \
    the key to add, or what dsdesign cannot decide. If you have other evidence, accept the risk:

    ```yaml
    accepted_risks:
      - {rule: \(kind.riskID), because: REASON, owner: NAME}
    ```

    Add `subject` to accept it for one operation or item, and `until` for an end date.

    """
  }

  private func page(_ rule: FindingRule) -> String {
    var text =
      "# \(Phrasing.capitalized(rule.title))\n\n`\(rule.id)` · \(rule.severity.rawValue) · category `\(rule.category)` · applies to \(article(rule.subject))\n\n"
    text +=
      "\(HandbookText.readable(rule.message))\n\n## Why it matters\n\n\(HandbookText.readable(rule.why))\n\n## Condition\n\n"
    let kinds = rule.searchKinds.map { "- \($0.title) (`\($0.category)`)\n" }.joined()
    let search =
      "The model checker searches for an execution that shows this problem (`dsdesign verify`). It reports these kinds of violation:\n\n\(kinds)"
    let result = codes(rule.reports.map(\.rawValue)).map {
      "The result for \($0) is \"not met\", and no more specific rule reports the cause.\n"
    }
    text +=
      (result ?? (rule.isSearched ? search : fenced(rule.when, with: rule.instead)))
      + "\n## Fix\n\n\(Self.choices(rule.instead))"
    if let except = rule.except { text += "\n## Exceptions\n\n\(HandbookText.readable(except))\n" }
    if let conflict = rule.conflict {
      text +=
        "\n## Ways to resolve the conflict\n\n"
        + conflict.relaxations.map { "- \(HandbookText.readable($0.to)) (favors \($0.favours))\n" }
        .joined()
    }
    text += examples(rule.examples) + "\n## If it does not apply\n\n" + suppression(of: rule.id)
    return text + sources(rule.sources) + seeAlso(articles(on: rule) + related(to: rule))
  }

  /// The articles that a text mentions, without duplicates.
  package func articles(in text: String) -> [Article] {
    mentions.ids(in: text).compactMap { id in knowledge.articles.first { $0.id == id } }
  }

  /// The IDs of the articles that a rule mentions.
  private func articles(on rule: FindingRule) -> [String] {
    let text = [rule.title, HandbookText.readable(rule.why), HandbookText.readable(rule.instead)]
    let ids = mentions.ids(in: text.joined(separator: ". "))
    return Array(ids.filter { $0 != rule.category }.prefix(3))
  }

  /// The rule's category, other rules in that category, and decision topics that cite the same
  /// sources.
  private func related(to rule: FindingRule) -> [String] {
    let siblings = knowledge.findings.filter { $0.category == rule.category && $0.id != rule.id }
    return (rule.category == rule.id ? [] : [rule.category]) + siblings.prefix(4).map(\.id)
      + topics(about: rule.subject, citing: rule.sources)
  }

  /// Returns the decision topics for a subject kind that cite any of `sources`. Topics that cite
  /// the most of these sources come first.
  private func topics(about kind: SubjectKind, citing sources: [Source]) -> [String] {
    let works = Set(sources.map(\.cite))
    let shared = knowledge.approaches.filter { $0.subject == kind }.map { topic in
      (topic.id, Set(topic.sources.map(\.cite)).intersection(works).count)
    }
    return shared.filter { $0.1 > 0 }.enumerated().sorted {
      $0.element.1 != $1.element.1 ? $0.element.1 > $1.element.1 : $0.offset < $1.offset
    }.prefix(3).map(\.element.0)
  }

  func seeAlso(_ ids: [String]) -> String {
    ids.isEmpty ? "" : "\n## See also\n\n" + Phrasing.joined(ids.map { "`\($0)`" }) + "\n"
  }

  private func page(_ rule: RequirementRule) -> String {
    var text =
      "# \(Phrasing.capitalized(rule.id.split(separator: "-").joined(separator: " ")))\n\n`\(rule.id)` · a requirement for \(article(rule.subject))\n\n\(HandbookText.readable(rule.why))\n\n## Condition\n\n"
    text += fenced(rule.when) + "\n## Required guarantees\n\n"
    text += rule.requires.map { "- \(need($0))\n" }.joined()
    let models = rule.requires.compactMap { need -> String? in
      switch need {
      case .consistency(let model, _), .session(let model): model.id
      default: nil
      }
    }
    return text + examples(rule.examples) + sources(rule.sources)
      + seeAlso(models + topics(about: rule.subject, citing: rule.sources))
  }

  private func page(_ topic: ApproachTopic) -> String {
    var text =
      "# \(topic.title)\n\n`\(topic.id)` · a decision about \(article(topic.subject))\n"
      + (topic.asks.map { "\n\(HandbookText.readable($0))\n" } ?? "")
    text +=
      "\nA report on a spec with stores names the option in use. The simplest option comes first.\n"
    for option in topic.options {
      text += "\n## \(option.title) (`\(option.id)`)\n\n" + body(option, heading: "**Sources.**")
    }
    return text
  }

  private func body(_ option: ApproachOption, heading: String = "## Sources") -> String {
    let texts = option.texts
    var text = "\(HandbookText.readable(texts.summary))\n"
    if option.isFlaw { text += "\nThis is a design mistake and is never recommended.\n" }
    if !option.objections.isEmpty {
      text +=
        "\n**Ruled out**\n\n"
        + option.objections.map {
          "- \(HandbookText.readable($0.why)) Applies if `\(Self.onOneLine($0.when.source))`.\n"
        }.joined()
    }
    if !texts.costs.isEmpty {
      text += "\n**Costs.** " + texts.costs.map(HandbookText.readable).joined(separator: " ") + "\n"
    }
    if !texts.revisit.isEmpty {
      text +=
        "\n**Revisit when** " + texts.revisit.map(Self.condition).joined(separator: "; or ") + ".\n"
    }
    if let simpler = texts.simpler { text += "\n**Simpler alternative.** `\(simpler)`\n" }
    if !texts.learn.isEmpty {
      let topics = texts.learn.compactMap { id in knowledge.learning.first { $0.id == id } }
      text +=
        "\n**Further reading.** "
        + topics.map { topic in
          "\(topic.title): " + topic.resources.prefix(3).map(resource).joined(separator: "; ")
        }.joined(separator: ". ") + "\n"
    }
    return text + sources(option.sources, heading: heading)
  }

  private func page(_ product: Product) -> String {
    var text = "# \(product.name)\n\n`\(product.id)` · \(product.kind)\n"
    if let support = product.support {
      text +=
        "\n## Support\n\nRegular support: \(support.text).\(support.note.map { " \($0)" } ?? "")\n"
    }
    if !product.pitfalls.isEmpty { text += "\n## Pitfalls\n" }
    for pitfall in product.pitfalls {
      let when = pitfall.when.map { "When `\(Self.onOneLine($0.source))`: " } ?? ""
      text += "\n\(when)\(pitfall.say.source)\n"
    }
    if !product.settings.isEmpty {
      text += "\n## Relevant settings\n\n"
      for setting in product.settings {
        let defaults = setting.defaults.map { entry in
          entry.value
            + (entry.since.map { " since \($0.parts.map(String.init).joined(separator: "."))" }
              ?? "")
        }
        text +=
          "- `\(setting.names[0])`: \(setting.meaning) Default: \(defaults.joined(separator: ", ")).\n"
      }
    }
    if !product.tuning.isEmpty {
      let names = product.tuning.map { "`\($0)`" }.joined(separator: ", ")
      text += "\nRecognized settings that do not affect the analysis: \(names).\n"
    }
    text += "\n## Guarantees\n"
    for profile in product.profiles {
      text +=
        "\n"
        + (profile.when.map { "When `\($0.source)`:\n\n" }
          ?? "By default, unless a condition below applies:\n\n")
      text += profile.set.map { "- \($0.fact.rawValue): \($0.value.source)\n" }.joined()
      if let why = profile.why { text += "\n\(why.source)\n" }
    }
    let cited = (product.support?.sources ?? []) + product.pitfalls.flatMap(\.sources)
    return text + sources(cited + product.profiles.flatMap(\.sources) + product.harmlessSources)
  }

  private func page(_ category: FindingCategory) -> String {
    let rules = knowledge.findings.filter { $0.category == category.id }
    let title = Phrasing.capitalized(category.id.split(separator: "-").joined(separator: " "))
    let anomaly = Anomaly(rawValue: category.id).map { "\n" + body($0) } ?? ""
    return
      "# \(title)\n\n`\(category.id)` · a finding category\n\n\(category.meaning)\n\(anomaly)\n## Rules\n\n"
      + rules.map { "- `\($0.id)` (\($0.severity.rawValue)): \($0.title)\n" }.joined()
  }

  func article(_ kind: SubjectKind) -> String {
    switch kind {
    case .operation: "an operation"
    case .automation: "an automation"
    case .data: "a data item"
    case .failureDetection: "failure detection"
    case .coordination: "a lock, lease or election"
    default: "a \(kind.rawValue)"
    }
  }

  /// Formats a condition as a code block, preceded by the `let` definitions used by that condition
  /// or by the conditions in `texts`.
  private func fenced(_ condition: Program, with texts: TextTemplate? = nil) -> String {
    let conditions = [condition] + (texts?.cases.compactMap(\.when) ?? [])
    let read = conditions.map(\.source).joined(separator: "\n")
    let lines = LetNames(condition.names).used(in: read).map {
      "\($0.name) = \(Self.onOneLine($0.expression))\n"
    }
    return "```cel\n\(lines.joined())\(condition.source)\n```\n"
  }

  private func need(_ need: Need) -> String {
    switch need {
    case .consistency(let model, let scope):
      "\(model.name)" + (scope.map { ", \($0.rawValue)" } ?? "")
    case .session(let model): "\(model.name) within a session"
    case .partition(let stance): "during a network partition: \(stance.rawValue)"
    case .atomicity: "atomicity: either all steps take effect or none do"
    case .durability: "durability: no acknowledged write is lost"
    case .ordering(let order): "\(order) order of effects"
    case .exactlyOnce: "exactly-once effect for each logical request"
    case .convergence: "all concurrent updates are preserved and replicas converge"
    case .age: "bounded staleness"
    }
  }

  private func examples(_ examples: RuleExamples) -> String {
    guard let file = examples.file, let first = examples.caught.first else { return "" }
    var text =
      "\n## Example\n\nThe rule matches this spec:\n\n```yaml\n\(unindented(file.text(of: first.span)))\n```\n"
    if let allowed = examples.allowed.first {
      text +=
        "\nIt does not match this similar spec:\n\n```yaml\n\(unindented(file.text(of: allowed.span)))\n```\n"
    }
    return text
  }

  /// Removes the common indentation from a YAML block. The first line is already unindented.
  private func unindented(_ text: String) -> String {
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
    let indent =
      lines.dropFirst().filter { $0.contains { $0 != " " } }.map { $0.prefix { $0 == " " }.count }
      .min() ?? 0
    return ([String(lines[0])] + lines.dropFirst().map { String($0.dropFirst(indent)) })
      .joined(separator: "\n")
  }

  private func resource(_ resource: LearningResource) -> String {
    knowledge.citations[resource.source.cite]?.short ?? resource.source.cite
  }

  package func sources(_ list: [Source], heading: String = "## Sources") -> String {
    let lines = list.uniqued().map { source in
      let citation = knowledge.citations[source.cite]
      return
        "- \(citation?.text ?? source.cite)\(source.at.map { ", \($0)" } ?? "")\(citation?.url.map { " <\($0)>" } ?? "")\n"
    }
    return lines.isEmpty ? "" : "\n\(heading)\n\n" + lines.joined()
  }
}
