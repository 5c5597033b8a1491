import Diagnostics
import Expressions
import SystemModel
import YAMLDocument

extension EntryReader {
  func requirementRule(_ node: YAMLNode) -> RequirementRule? {
    let fields = fields(
      node, of: "a requirement rule",
      known: ["id", "for", "let", "when", "unless", "requires", "why", "sources", "examples"],
      required: ["id", "for", "when", "requires", "why", "sources"])
    guard let id = identifier(fields["id"]),
      let subject = word(fields["for"], "subject", as: SubjectKind.self)
    else { return nil }
    let environment = bindingNames(fields["let"], in: scope(.requirements, subject))
    let requires = needs(fields["requires"])
    let sources = sources(fields["sources"])
    let examples = examples(exampleNode(fields))
    guard let when = condition(fields["when"], unless: fields["unless"], in: environment),
      let why = template(fields["why"], in: environment)
    else { return nil }
    return RequirementRule(
      id: id, subject: subject, when: when, requires: requires, why: why, sources: sources,
      examples: examples, location: location(node))
  }

  func findingRule(_ node: YAMLNode) -> FindingRule? {
    let fields = fields(
      node, of: "a finding rule",
      known: [
        "id", "title", "category", "severity", "for", "let", "when", "unless", "harm", "message",
        "why", "instead", "except", "points", "sources", "counterexample",
        "unless_found", "formerly", "pressing", "cause", "caution",
        "conflict", "search", "refuted_by", "refuted_if", "threatens", "spares", "failure",
        "reports",
        "examples",
      ] + ResolutionKey.names,
      required: ["id", "category", "severity", "for"]
        + (node["search"] ?? node["reports"] == nil ? ["when"] : []) + [
          "message", "why", "instead", "sources", "examples",
        ])
    guard let id = identifier(fields["id"]),
      let subject = word(fields["for"], "subject", as: SubjectKind.self),
      let severity = word(fields["severity"], "severity", as: Severity.self)
    else { return nil }
    let examples = examples(exampleNode(fields))
    if let node = exampleNode(fields), examples.caught.isEmpty || examples.allowed.isEmpty {
      fail("a finding rule needs both 'caught' and 'allowed' examples", at: node)
    }
    let environment = bindingNames(fields["let"], in: scope(.findings, subject))
    let isSearched = fields["search"] != nil
    if isSearched, let when = fields["when"] {
      fail("a rule has either 'when' or 'search'", at: when)
    }
    let never = YAMLNode(content: .scalar("false", .plain), span: node.span)
    let when = condition(
      isSearched ? never : fields["when"] ?? fields["reports"].map { _ in never },
      unless: fields["unless"], in: environment)
    let texts = parseLazily { $0.findingTexts(fields, id: id, in: environment) }
    guard let when, let texts else { return nil }
    return FindingRule(
      id: id, severity: severity, subject: subject, when: when, examples: examples,
      location: location(node), isSearched: isSearched,
      reports: requirementKinds(fields["reports"]) ?? [], texts: texts)
  }

  private func findingTexts(
    _ fields: EntryFields, id: String, in environment: Environment
  ) -> FindingRule.Texts? {
    guard let category = text(fields["category"], "category") else { return nil }
    categoriesUsed.append((category, fields["category"]!))
    let points = texts(fields["points"], "points").compactMap { node -> String? in
      guard let path = text(node, "a fact") else { return nil }
      checkPath(path, at: node, in: environment)
      return path
    }
    let unlessFound = texts(fields["unless_found"], "unless_found").compactMap { node -> String? in
      guard let category = text(node, "category") else { return nil }
      categoriesUsed.append((category, node))
      return category
    }
    let sources = sources(fields["sources"])
    let except = template(fields["except"], in: environment)
    let conflict = conflict(fields["conflict"], in: environment)
    guard let message = template(fields["message"], in: environment),
      let why = template(fields["why"], in: environment),
      let instead = advice(fields["instead"], beside: fields, in: environment)
    else { return nil }
    let title = text(fields["title"], "title") ?? id.split(separator: "-").joined(separator: " ")
    return FindingRule.Texts(
      title: title, category: category,
      causes: texts(fields["cause"], "cause").compactMap { text($0, "a cause") },
      pressing: condition(fields["pressing"], in: environment),
      harm: template(fields["harm"], in: environment), message: message,
      why: why, instead: instead,
      caution: template(fields["caution"], in: environment, mayBeEmpty: true), except: except,
      points: points, sources: sources,
      counterexample: scenario(fields["counterexample"], "counterexample"),
      formerly: texts(fields["formerly"], "formerly").compactMap { text($0, "an id") },
      unlessFound: unlessFound, conflict: conflict,
      searchKinds: searchKinds(fields["search"], title: title, category: category, in: environment),
      refutedBy: texts(fields["refuted_by"], "refuted_by").compactMap { text($0, "a property") },
      refutedIf: condition(fields["refuted_if"], in: environment),
      threatens: requirementKinds(fields["threatens"]), spares: spares(fields["spares"]),
      failure: word(fields["failure"], "failure", as: Loss.self))
  }

  private func searchKinds(
    _ node: YAMLNode?, title: String, category: String, in environment: Environment
  ) -> [FindingRule.SearchKind] {
    guard let node else { return [] }
    return named(node, "search").compactMap { id, _, value in
      let fields = fields(
        value, of: "a kind of violation",
        known: ["title", "category", "why", "instead", "described_by"] + ResolutionKey.names,
        required: [])
      let category = text(fields["category"], "category") ?? category
      if let node = fields["category"] { categoriesUsed.append((category, node)) }
      return FindingRule.SearchKind(
        id: id, title: text(fields["title"], "title") ?? title, category: category,
        describedBy: texts(fields["described_by"], "described_by").compactMap { text($0, "an id") },
        why: template(fields["why"], in: environment),
        instead: advice(fields["instead"], beside: fields, in: environment))
    }
  }

  /// Reads one of the values allowed in a spec's `priorities`.
  func priority(_ node: YAMLNode?, in environment: Environment) -> String? {
    guard let node, let word = text(node, "favours") else { return nil }
    guard !isTrusted else { return word }
    let words = environment.record("system").flatMap { system in
      system.index(of: "priorities").map { system.fields[$0].words }
    }
    if let words, !words.isEmpty, !words.contains(word) {
      fail(
        "'\(word)' is not a valid priority", at: node,
        help: Spelling.nearest(to: word, among: words).map { "did you mean '\($0)'?" }
          ?? "one of " + words.joined(separator: ", "))
    }
    return word
  }
}
