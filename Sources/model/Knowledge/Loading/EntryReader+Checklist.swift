import Diagnostics
import Expressions
import YAMLDocument

extension EntryReader {
  func checklistItem(_ node: YAMLNode) -> ChecklistItem? {
    let fields = fields(
      node, of: "a checklist item",
      known: [
        "id", "title", "asks", "rules", "categories", "looks_at", "otherwise", "sources",
        "examples", "claims", "always_covered", "depends_on_load",
      ],
      required: ["id", "title", "asks", "looks_at", "otherwise", "sources", "examples"])
    guard let id = identifier(fields["id"]) else { return nil }
    let rules = texts(fields["rules"], "rules").compactMap { node in
      text(node, "an id").map { (key: $0, node: node) }
    }
    rulesUsed += rules
    let categories = texts(fields["categories"], "categories").compactMap { node in
      text(node, "a category").map { (key: $0, node: node) }
    }
    categoriesUsed += categories
    let looks = list(fields["looks_at"], "looks_at").compactMap(checklistCheck)
    if let node = fields["looks_at"], looks.isEmpty {
      fail("a checklist item needs at least one entry in 'looks_at'", at: node)
    }
    let examples = list(exampleNode(fields), "examples").compactMap(checklistExample)
    if let node = exampleNode(fields), Set(examples.map(\.answer)).count < 2 {
      fail("a checklist item needs examples of at least two different answers", at: node)
    }
    guard let title = text(fields["title"], "title"), let asks = text(fields["asks"], "asks"),
      let otherwise = text(fields["otherwise"], "otherwise")
    else { return nil }
    return ChecklistItem(
      id: id, title: title, asks: asks, rules: rules.map(\.key), categories: categories.map(\.key),
      looksAt: looks,
      otherwise: otherwise, sources: sources(fields["sources"]), examples: examples,
      location: location(node), claims: list(fields["claims"], "claims").compactMap(checklistClaim),
      isAlwaysCovered: isTrue(fields["always_covered"]),
      dependsOnLoad: isTrue(fields["depends_on_load"]))
  }

  private func isTrue(_ node: YAMLNode?) -> Bool {
    guard let node, let value = text(node, "true or false") else { return false }
    if !["true", "false"].contains(value) { fail("expected true or false", at: node) }
    return value == "true"
  }

  private func checklistClaim(_ node: YAMLNode) -> ChecklistClaim? {
    let fields = fields(
      node, of: "a claim",
      known: [
        "id", "title", "for", "let", "when", "unless", "settles", "ask", "drill", "otherwise",
        "severity", "key", "if_yes", "if_no", "example",
      ], required: ["id", "for", "otherwise"])
    if (fields["ask"] == nil) == (fields["drill"] == nil) {
      fail("a claim needs either 'ask' or 'drill'", at: node)
    }
    guard let id = identifier(fields["id"]),
      let subject = word(fields["for"], "subject", as: SubjectKind.self)
    else { return nil }
    let environment = bindingNames(fields["let"], in: scope(.findings, subject))
    guard let question = template(fields["ask"] ?? fields["drill"], in: environment),
      let otherwise = template(fields["otherwise"], in: environment)
    else { return nil }
    return ChecklistClaim(
      id: id, title: text(fields["title"], "title"), subject: subject,
      when: condition(fields["when"], unless: fields["unless"], in: environment),
      settles: texts(fields["settles"], "settles").compactMap { text($0, "an id") },
      text: question, isDrill: fields["ask"] == nil, otherwise: otherwise,
      severity: word(fields["severity"], "severity", as: Severity.self) ?? .low,
      key: template(fields["key"], in: environment), ifYes: text(fields["if_yes"], "a value"),
      ifNo: text(fields["if_no"], "a value"), example: text(fields["example"], "a value"))
  }

  private func checklistCheck(_ node: YAMLNode) -> ChecklistCheck? {
    let fields = fields(
      node, of: "an entry of 'looks_at'",
      known: [
        "for", "let", "when", "unless", "answers", "by_provider", "open", "expects", "verify",
      ],
      required: ["for", "answers", "expects", "verify"])
    guard let subject = word(fields["for"], "subject", as: SubjectKind.self) else { return nil }
    let environment = bindingNames(fields["let"], in: scope(.findings, subject))
    let when = condition(fields["when"], unless: fields["unless"], in: environment)
    let answers = list(fields["answers"], "answers").compactMap {
      checklistEvidence($0, in: environment)
    }
    guard let expects = template(fields["expects"], in: environment),
      let verify = template(fields["verify"], in: environment)
    else { return nil }
    return ChecklistCheck(
      subject: subject, when: when, answers: answers,
      byProvider: fields["by_provider"].flatMap { checklistEvidence($0, in: environment) },
      open: template(fields["open"], in: environment), expects: expects, verify: verify)
  }

  private func checklistEvidence(_ node: YAMLNode, in environment: Environment)
    -> ChecklistEvidence?
  {
    let fields = fields(
      node, of: "an answer", known: ["answer", "if", "says", "points"],
      required: ["answer", "if", "says"])
    let points = texts(fields["points"], "points").compactMap { node -> String? in
      guard let path = text(node, "a fact") else { return nil }
      checkPath(path, at: node, in: environment)
      return path
    }
    guard let answer = word(fields["answer"], "answer", as: ChecklistAnswer.self),
      let when = condition(fields["if"], in: environment),
      let says = template(fields["says"], in: environment)
    else { return nil }
    if answer == .notApplicable {
      fail(
        "'not applicable' is not a valid answer for a subject", at: fields["answer"] ?? node,
        help: "use 'when' in the 'looks_at' entry to exclude subjects that it does not apply to")
    }
    return ChecklistEvidence(answer: answer, when: when, says: says, points: points)
  }

  private func checklistExample(_ node: YAMLNode) -> ChecklistExample? {
    let fields = fields(
      node, of: "an example", known: ["system", "answer"], required: ["system", "answer"])
    guard let system = fields["system"], let word = text(fields["answer"], "an answer") else {
      return nil
    }
    let answer = ChecklistAnswer(rawValue: word)
    if answer == nil, word != "unknown" {
      fail(
        "'\(word)' is not a valid answer", at: fields["answer"] ?? node,
        help: "one of "
          + (ChecklistAnswer.allCases.map(\.rawValue) + ["unknown"])
          .joined(separator: ", "))
    }
    return ChecklistExample(system: system, file: file, answer: answer)
  }
}
