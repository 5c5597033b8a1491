import Diagnostics
import Knowledge

/// The options that determine which findings are reported and at which severity.
///
/// Each name is the ID of a finding rule or of a category. A rule takes precedence over its
/// category, and `ignore` takes precedence over `select`.
public struct RuleControl: Sendable {
  /// The rules and categories to report. If the array is empty, all rules are reported.
  public var select: [String]
  /// The rules and categories not to report.
  public var ignore: [String]
  /// The severity to use in place of the default, keyed by rule or category.
  public var severities: [String: Severity]
  /// The location of each name in the configuration file.
  package var locations: [String: SourceLocation] = [:]

  public init(
    select: [String] = [], ignore: [String] = [], severities: [String: Severity] = [:]
  ) {
    self.select = select
    self.ignore = ignore
    self.severities = severities
  }

  var isEmpty: Bool { select.isEmpty && ignore.isEmpty && severities.isEmpty }

  /// Throws an error if a name is unknown or if every selected rule is also ignored. In either
  /// case, a CI check could pass without checking what its author intended.
  package func validate(against knowledge: KnowledgeBase) throws(DiagnosticError) {
    guard !isEmpty else { return }
    let names = RuleNames(knowledge)
    var seen: Set<String> = []
    let problems = (select + ignore + severities.keys.sorted())
      .filter { !names.contains($0) && seen.insert($0).inserted }
      .map { names.unknown($0, .error, at: locations[$0]) }
    guard problems.isEmpty else { throw DiagnosticError(problems) }
    let selection = RuleSelection(control: self, names: names)
    guard knowledge.findings.contains(where: selection.canReport) else {
      throw DiagnosticError(
        "no rule is left to check", help: "select a rule that is not also ignored")
    }
  }
}

/// The rule and category names that are valid in a `RuleControl`.
struct RuleNames {
  /// The current ID of each rule, keyed by the rule's current ID and by each of its former IDs.
  private var rules: [String: String] = [:]
  private let categories: Set<String>

  init(_ knowledge: KnowledgeBase) {
    categories = Set(knowledge.categories.map(\.id))
    for rule in knowledge.findings {
      for id in rule.formerly where rules[id] == nil { rules[id] = rule.id }
      rules[rule.id] = rule.id
    }
  }

  func contains(_ name: String) -> Bool { rules[name] != nil || categories.contains(name) }

  func isRule(_ name: String) -> Bool { rules[name] != nil }

  func name(_ name: String, isIDOf rule: FindingRule) -> Bool {
    name == rule.id || isRule(name) && rule.formerly.contains(name)
  }

  /// Returns whether `name` refers to `category`. A name that is both a rule ID and a category
  /// refers to the rule, so that ignoring the name hides only that rule.
  func name(_ name: String, isCategory category: String) -> Bool {
    name == category && !isRule(name)
  }

  func unknown(_ name: String, _ severity: Diagnostic.Severity, at location: SourceLocation?)
    -> Diagnostic
  {
    let all = Set(rules.values).union(categories).sorted()
    let near =
      Spelling.nearest(to: name, among: all)
      ?? all.first { name.utf8.count >= 4 && $0.contains(name) }
    return Diagnostic(
      severity, "unknown rule or category '\(name.prefix(80))'", at: location,
      help: near.map { "did you mean '\($0)'?" } ?? "run 'dsdesign rules list' to see all rules")
  }
}

/// Applies a `RuleControl` to rules.
struct RuleSelection {
  let control: RuleControl
  let names: RuleNames

  func isSelected(_ rule: FindingRule) -> Bool {
    control.select.isEmpty || control.select.contains(rule.category) || isNamed(rule)
  }

  /// Returns whether `select` contains the rule's ID.
  func isNamed(_ rule: FindingRule) -> Bool {
    control.select.contains { names.name($0, isIDOf: rule) }
  }

  func isReported(_ rule: FindingRule) -> Bool { isReported(rule, in: rule.category) }

  /// Returns whether a finding of the rule can be reported. The category of a model checker rule is
  /// not known in advance, because it depends on the violation.
  func canReport(_ rule: FindingRule) -> Bool {
    ([rule.category] + rule.searchKinds.map(\.category)).contains { isReported(rule, in: $0) }
  }

  private func isReported(_ rule: FindingRule, in category: String) -> Bool {
    if control.ignore.contains(where: { names.name($0, isIDOf: rule) }) { return false }
    if isNamed(rule) { return true }
    if control.ignore.contains(where: { names.name($0, isCategory: category) }) { return false }
    return control.select.isEmpty || control.select.contains(category)
  }

  func severity(of rule: FindingRule) -> Severity {
    let own = ([rule.id] + rule.formerly).lazy.compactMap { control.severities[$0] }.first
    let inherited = names.isRule(rule.category) ? nil : control.severities[rule.category]
    return own ?? inherited ?? rule.severity
  }
}
