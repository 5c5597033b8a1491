import Diagnostics
import Expressions
import YAMLDocument

extension EntryReader {
  func approachTopic(_ node: YAMLNode) -> ApproachTopic? {
    let fields = fields(
      node, of: "a topic",
      known: [
        "topic", "decides", "title", "for", "let", "when", "unless", "asks", "current", "today",
        "options",
      ], required: ["topic", "for", "options"])
    guard let id = identifier(fields["topic"]), let options = fields["options"],
      let subject = word(fields["for"], "subject", as: SubjectKind.self)
    else { return nil }
    let environment = bindingNames(fields["let"], in: scope(.findings, subject))
    let current = fields["current"].flatMap { node in
      text(node, "current").flatMap { program($0, at: node, in: environment, expecting: .string) }
    }
    return ApproachTopic(
      id: id, title: text(fields["title"], "title") ?? id,
      decides: word(fields["decides"], "matter", as: ApproachTopic.DecidedAspect.self),
      subject: subject, when: condition(fields["when"], unless: fields["unless"], in: environment),
      asks: template(fields["asks"], in: environment), current: current,
      today: list(fields["today"], "today").compactMap { practice($0, in: environment) },
      options: named(options, "options").compactMap { option($0, $2, in: environment) })
  }

  private func practice(_ node: YAMLNode, in environment: Environment) -> ApproachTopic.Practice? {
    let fields = fields(
      node, of: "an entry of 'today'", known: ["if", "say"], required: ["if", "say"])
    guard let when = condition(fields["if"], in: environment),
      let text = template(fields["say"], in: environment)
    else { return nil }
    return .init(when: when, text: text)
  }

  private func option(_ id: String, _ node: YAMLNode, in environment: Environment)
    -> ApproachOption?
  {
    let fields = fields(
      node, of: "an option",
      known: [
        "title", "phrase", "summary", "flaw", "excluded", "costs", "revisit", "parameters",
        "alternative", "test", "avoids", "simpler", "page", "learn", "covers", "provides", "table",
      ], required: ["title", "summary"])
    let objections = list(fields["excluded"], "excluded").compactMap {
      objection($0, in: environment)
    }
    return parseLazily { $0.optionTexts(fields, in: environment) }.map {
      ApproachOption(
        id: id, objections: objections, isFlaw: text(fields["flaw"], "flaw") == "true", texts: $0)
    }
  }

  private func objection(_ node: YAMLNode, in environment: Environment)
    -> ApproachOption.Objection?
  {
    let fields = fields(
      node, of: "an objection", known: ["if", "why", "sources"], required: ["if", "why"])
    guard let when = condition(fields["if"], in: environment),
      let why = template(fields["why"], in: environment)
    else { return nil }
    return .init(when: when, why: why, sources: sources(fields["sources"]))
  }

  private func optionTexts(_ fields: EntryFields, in environment: Environment)
    -> ApproachOption.Texts?
  {
    func words(_ node: YAMLNode?) -> [String] {
      texts(node, "a list of words").compactMap { text($0, "a word") }
    }
    func templates(_ key: String) -> [TextTemplate] {
      texts(fields[key], key).compactMap { template($0, in: environment) }
    }
    func lines(_ key: String) -> [ApproachOption.Line] {
      texts(fields[key], key).compactMap { node in
        let line = node.pairs.map { _ in
          self.fields(node, of: "a line", known: ["if", "say"], required: ["say"])
        }
        return text(line?["say"] ?? node, key).map {
          .init(conditions: words(line?["if"]), text: $0)
        }
      }
    }
    let avoids = list(fields["avoids"], "avoids").compactMap { node in
      let entry = self.fields(node, of: "a harm", known: ["if", "harm"], required: ["harm"])
      return word(entry["harm"], "harm", as: AvoidedHarm.self).map { (words(entry["if"]), $0) }
    }
    guard let title = text(fields["title"], "title"),
      let summary = template(fields["summary"], in: environment)
    else { return nil }
    let (page, learn) = (text(fields["page"], "page"), words(fields["learn"]))
    if let node = fields["learn"] { learnUsed += learn.map { ($0, node) } }
    if let page, let node = fields["page"] { pagesUsed.append((page, node)) }
    return .init(
      title: title, phrase: text(fields["phrase"], "phrase"), summary: summary,
      costs: templates("costs"), revisit: templates("revisit"), parameters: lines("parameters"),
      alternative: lines("alternative"), test: lines("test"), avoids: avoids,
      simpler: text(fields["simpler"], "simpler"), page: page, learn: learn,
      covers: words(fields["covers"]), provides: words(fields["provides"]),
      hasTable: text(fields["table"], "table") == "true")
  }
}
