import Analysis
import Design
import Expressions
import Knowledge
import Markup
import TextFormatting

/// The subjects of an existing system that use one option of a topic today, and one after the plan.
struct DecisionGroup: Sendable {
  /// The option after the plan.
  let option: ApproachOption
  /// One choice for each subject. It is never empty.
  let choices: [ApproachChoice]

  var topic: ApproachTopic { choices[0].topic }
  /// The option in use; `nil` if the spec describes none.
  var current: ApproachOption? { choices[0].current }
  var subjects: [Subject] { choices.map(\.subject) }
  /// Whether the option is still to be implemented.
  var isProposed: Bool { current !== option }

  var subjectNames: String {
    Phrasing.subjects(subjects.map(\.name), limit: 4, style: MarkdownText.code)
  }

  /// Whether the spec uses something other than the option, even if the topic has no name for that.
  func changes(in analysis: Analysis) -> Bool {
    if current != nil { return isProposed }
    return choices[0].practice(in: analysis) != nil || isKnownToDiffer(in: analysis)
  }

  /// Today's choice in the topic's own words, such as `4 voters in 2 zones`. If it differs between
  /// subjects and matches no option, the text names the subject that it describes.
  func described(in analysis: Analysis, prose: Prose) -> String? {
    let texts = choices.prefix(8).map { choice in
      choice.practice(in: analysis).map {
        prose.part($0.text, analysis.facts.bindings(choice.subject))
      }
    }
    if texts.allSatisfy({ $0 == texts[0] }) { return texts[0] }
    guard current == nil, let index = texts.firstIndex(where: { $0 != nil }) else { return nil }
    return texts[index].map { "\($0) (\(MarkdownText.code(subjects[index].name)))" }
  }

  /// Whether the spec has every fact that would show the option, and they do not.
  private func isKnownToDiffer(in analysis: Analysis) -> Bool {
    guard let current = topic.current else { return false }
    let (value, read) = current.trace(analysis.facts.bindings(subjects[0]))
    let isKnown = !read.map(analysis.facts.premise).contains {
      if case .unknown = $0.origin { true } else { false }
    }
    guard case .string = value, isKnown else { return false }
    // If the expression cannot return the option, the system might use it undetected.
    return current.source.contains("'\(option.id)'")
  }
}

extension ApproachChoice {
  func practice(in analysis: Analysis) -> ApproachTopic.Practice? {
    let bindings = analysis.facts.bindings(subject)
    return topic.today.first { $0.when.evaluate(bindings).isTrue }
  }
}

extension Report {
  /// The decisions that a review records, each with the option that the target uses. Those that the
  /// plan changes come first, in the order of the most severe finding on their subjects.
  var decisionGroups: [DecisionGroup] {
    guard let target else { return [] }
    let conflicted = Set(analysis.choices.joined().map(\.subject.path))
    let used = Dictionary(grouping: target.analysis.approachChoices, by: \.subject.path)
    let pairs = analysis.approachChoices.compactMap { choice -> (ApproachChoice, ApproachOption)? in
      // The user must resolve a conflict before these topics can be decided.
      if choice.topic.decides != nil, conflicted.contains(choice.subject.path) { return nil }
      return used[choice.subject.path]?.first { $0.topic === choice.topic }?.soundOption.map {
        (choice, $0)
      }
    }
    let groups = pairs.groups { [$0.topic.id, $1.id, $0.current?.id] }.map {
      DecisionGroup(option: $0[0].1, choices: $0.map(\.0))
    }
    let worst = Dictionary(
      analysis.findings.filter { !$0.isAccepted }.map { ($0.subject.path, $0.rule.severity) },
      uniquingKeysWith: max)
    func severity(_ group: DecisionGroup) -> Severity {
      group.subjects.compactMap { worst[$0.path] }.max() ?? .note
    }
    let proposed = groups.filter(\.isProposed).sorted { severity($0) > severity($1) }
    return proposed.filter { $0.changes(in: analysis) }
      + proposed.filter { !$0.changes(in: analysis) } + groups.filter { !$0.isProposed }
  }
}
