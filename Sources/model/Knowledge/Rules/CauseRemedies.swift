import SystemModel
import Expressions
import YAMLDocument

/// One possible fix for a cause, or one resolution of a conflict between requirements.
package struct RemedyOption: Sendable {
  /// The remedy's precondition, or `nil` if it always applies.
  package let when: Program?
  package let text: TextTemplate
  /// Instructions for applying the remedy, for cases in which `text` only names it.
  package let how: TextTemplate?
  /// The remedy's cost or trade-off.
  package let cost: TextTemplate?
  /// A question for the user, whose answer could make a better remedy applicable.
  package let question: TextTemplate?
  /// The categories of the findings that must be fixed first.
  package let after: [String]
  /// The value of the spec's `priorities` that the remedy serves, or an empty string.
  package let favours: String
  package let stance: CAPChoice?
  /// The requirements that the remedy relaxes.
  package let gives: [RequirementKind]
  /// Whether the remedy declares, with an empty `gives`, that it relaxes nothing.
  package let keepsRequirements: Bool
}

/// The remedies for one root cause of findings. They replace the fix advice of the individual rules
/// that report that cause.
package struct CauseRemedies: Sendable {
  /// The IDs of the rules, or categories of rules, that report the cause.
  package let findings: [String]
  package let subject: SubjectKind
  /// An expression that lists the stores or services at which the cause can arise. `when` and the
  /// options are evaluated once for each.
  package let components: (kind: SubjectKind, list: Program)?
  package let when: Program?
  /// The candidate remedies, of which the first applicable one is used. Empty if `conflict` is set.
  package let options: [RemedyOption]
  package let conflict: ConflictText?
}

extension EntryReader {
  func causeRemedies(_ node: YAMLNode) -> CauseRemedies? {
    let fields = fields(
      node, of: "a cause",
      known: ["findings", "for", "each", "let", "when", "options", "conflict"],
      required: ["findings", "for"])
    guard let subject = word(fields["for"], "subject", as: SubjectKind.self) else { return nil }
    var environment = scope(.findings, subject)
    var components: (kind: SubjectKind, list: Program)?
    if let (name, key, value) = fields["each"].flatMap({ named($0, "each").first }) {
      guard let kind = word(key, "subject", as: SubjectKind.self), let text = text(value, "each"),
        let list = program(text, at: value, in: environment, expecting: .list(.record(name)))
      else { return nil }
      components = (kind, list)
      environment = environment.adding(variables: [(name, .record(name))])
    }
    environment = bindingNames(fields["let"], in: environment)
    return CauseRemedies(
      findings: strings(fields["findings"], "findings"), subject: subject, components: components,
      when: condition(fields["when"], in: environment),
      options: list(fields["options"], "options").compactMap {
        option($0, isRelaxation: false, in: environment)
      }, conflict: conflict(fields["conflict"], in: environment))
  }

  func conflict(_ node: YAMLNode?, in environment: Environment) -> ConflictText? {
    guard let node else { return nil }
    let conflict = fields(
      node, of: "conflict", known: ["title", "because", "between", "explains", "relaxations"],
      required: ["between", "relaxations"])
    let options = list(conflict["relaxations"], "relaxations").compactMap {
      option($0, isRelaxation: true, in: environment)
    }
    return ConflictText(
      between: list(conflict["between"], "between").compactMap { node in
        guard let path = text(node, "a fact") else { return nil }
        checkPath(path, at: node, in: environment)
        return path
      },
      relaxations: options.map { .init(to: $0.text, favours: $0.favours, stance: $0.stance) },
      options: options, title: template(conflict["title"], in: environment),
      because: template(conflict["because"], in: environment),
      explains: strings(conflict["explains"], "explains"))
  }

  private func option(_ node: YAMLNode, isRelaxation: Bool, in environment: Environment)
    -> RemedyOption?
  {
    let required = isRelaxation ? ["to", "favours"] : ["do"]
    let entry = fields(
      node, of: isRelaxation ? "a relaxation" : "a remedy",
      known: required + ["if", "cost", "ask", "after"] + ResolutionKey.names
        + (isRelaxation ? ["how", "stance", "gives"] : []), required: required)
    guard let text = advice(entry[required[0]], beside: entry, in: environment) else { return nil }
    let stance = entry["stance"]?.scalarText.flatMap(CAPChoice.init)
    if let node = entry["stance"], stance == nil { fail("'stance' must be cp or ap", at: node) }
    let after = strings(entry["after"], "after")
    if let node = entry["after"] { categoriesUsed += after.map { ($0, node) } }
    return RemedyOption(
      when: condition(entry["if"], in: environment), text: text,
      how: advice(entry["how"], beside: entry, in: environment),
      cost: template(entry["cost"], in: environment),
      question: template(entry["ask"], in: environment, mayBeEmpty: true), after: after,
      favours: priority(entry["favours"], in: environment) ?? "", stance: stance,
      gives: texts(entry["gives"], "gives").compactMap {
        word($0, "requirement", as: RequirementKind.self)
      }, keepsRequirements: entry["gives"] != nil && texts(entry["gives"], "gives").isEmpty)
  }

  private func strings(_ node: YAMLNode?, _ what: String) -> [String] {
    texts(node, what).compactMap { text($0, what) }
  }
}
