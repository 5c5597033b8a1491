import Diagnostics
import Knowledge

/// Filters the findings according to the `RuleControl` options and the ignore comments.
struct FindingFilter {
  typealias Found = [(rule: Int, finding: Finding)]

  private let facts: FactBase
  private let comments: [IgnoreComment]
  let redundancy: RedundantFindingFilter
  private let malformed: [Diagnostic]
  /// The rule selection, or `nil` if there are no rule options and no ignore comments. An empty
  /// selection is not created, because resolving rule names loads the text of every rule.
  private let selection: RuleSelection?

  init(_ control: RuleControl, facts: FactBase, knowledge: KnowledgeBase) {
    self.facts = facts
    var problems: [Diagnostic] = []
    let comments = facts.file.files.flatMap { IgnoreComment.all(in: $0, problems: &problems) }
    self.comments = comments
    malformed = problems
    redundancy = RedundantFindingFilter(facts, knowledge: knowledge)
    selection =
      control.isEmpty && comments.isEmpty
      ? nil : RuleSelection(control: control, names: RuleNames(knowledge))
  }

  /// Removes the findings that other findings make redundant. A finding of an unselected rule never
  /// hides a finding of a selected rule.
  ///
  /// - Returns: The remaining findings, starting with those of selected rules, and `describing`,
  ///   the number of leading findings that are allowed to hide a model checker finding about the
  ///   same defect.
  func withoutRedundant(_ all: Found, rules: [FindingRule]) -> (found: Found, describing: Int) {
    let found = redundancy.removed(from: all)
    guard let selection, !selection.control.select.isEmpty else { return (found, found.count) }
    let selected = redundancy.removed(from: all.filter { selection.isSelected($0.finding.rule) })
    let result = selected + found.filter { !selection.isSelected($0.finding.rule) }
    let selectsViolations = rules.contains { $0.isSearched && selection.isNamed($0) }
    return (result, selectsViolations ? selected.count : result.count)
  }

  /// Splits the findings into reported and suppressed ones, and returns a warning for each ignore
  /// comment that suppresses nothing.
  func applied(to found: Found) -> (reported: Found, suppressed: [Finding], warnings: [Diagnostic])
  {
    guard let selection else { return (found, [], malformed) }
    var index = CommentIndex(comments, names: selection.names)
    var reported: Found = []
    var suppressed: [Finding] = []
    for (rank, finding) in found {
      let subjects = finding.subjects.map { SourceLocation(file: facts.file, span: $0.span) }
      if index.suppresses(finding.rule, at: [finding.location] + subjects)
        || !selection.isReported(finding.rule)
      {
        suppressed.append(finding)
      } else {
        let rule = finding.rule.variant(severity: selection.severity(of: finding.rule))
        reported.append((rank, finding.with(rule: rule)))
      }
    }
    return (reported, suppressed, malformed + index.warnings)
  }
}

/// Finds the ignore comments that cover a finding, and tracks which rule and category names in the
/// comments were used.
private struct CommentIndex {
  private struct Key: Hashable {
    let name: String
    let file: ObjectIdentifier
  }

  private let comments: [IgnoreComment]
  private let names: RuleNames
  private var byName: [Key: [Int]] = [:]
  private var used: [Set<String>]

  init(_ comments: [IgnoreComment], names: RuleNames) {
    self.comments = comments
    self.names = names
    used = Array(repeating: [], count: comments.count)
    for (index, comment) in comments.enumerated() {
      let file = ObjectIdentifier(comment.location.file)
      for name in comment.names {
        byName[Key(name: name.text, file: file), default: []].append(index)
      }
    }
  }

  mutating func suppresses(_ rule: FindingRule, at locations: [SourceLocation]) -> Bool {
    guard !comments.isEmpty else { return false }
    var isSuppressed = false
    for name in [rule.id] + rule.formerly + (names.isRule(rule.category) ? [] : [rule.category]) {
      for location in locations {
        for index in byName[Key(name: name, file: ObjectIdentifier(location.file))] ?? []
        where comments[index].covers(location) {
          used[index].insert(name)
          isSuppressed = true
        }
      }
    }
    return isSuppressed
  }

  var warnings: [Diagnostic] {
    let limit = 100
    let unused = zip(comments, used).flatMap { comment, used in
      comment.names.filter { !used.contains($0.text) }
    }
    let shown = unused.prefix(limit).map { name, location in
      names.contains(name)
        ? Diagnostic(
          .warning, "unused ignore: '\(name)' is not reported here", at: location,
          help: "remove it, or move it to the line of the finding")
        : names.unknown(name, .warning, at: location)
    }
    guard unused.count > limit else { return shown }
    return shown + [Diagnostic(.note, "\(unused.count - limit) more unused ignores", at: nil)]
  }
}
