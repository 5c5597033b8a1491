import Analysis
import Knowledge
import Markup
import TextFormatting

/// The first steps of the JSON report, and the texts of the open questions.
package struct NextSteps {
  package let report: Report
  /// Renders a text from the knowledge base as complete sentences about its subject.
  package let text: (BoundText) -> String
  /// Formats a plain text that may contain names.
  package let plain: (String) -> String
  /// Formats a name or id for use in a sentence.
  package let name: (String) -> String

  package init(
    report: Report, text: @escaping (BoundText) -> String, plain: @escaping (String) -> String,
    name: @escaping (String) -> String, settings: @escaping (PlannedStep) -> String = { $0.text }
  ) {
    self.settings = settings
    self.report = report
    self.text = text
    self.plain = plain
    self.name = name
  }
  /// Formats a step that consists of setting changes as a sentence.
  let settings: (PlannedStep) -> String

  private var analysis: Analysis { report.analysis }

  /// The plan steps that fix the most severe findings, followed by the most severe remaining
  /// findings. Among steps of equal rank, the quickest comes first.
  ///
  /// Steps that only a decision calls for are omitted, because the team has to make that decision
  /// first.
  package var steps: [String] {
    let chosen = first(3)
    let lines = chosen.enumerated().map { index, step in
      "\(index == 0 ? "First" : "Then"): \(line(step))"
    }
    let all = lines + [rest(after: Set(chosen.flatMap(\.because)))].compactMap(\.self)
    guard all.isEmpty else { return all }
    let could =
      analysis.steps.isEmpty ? "" : " The steps in the plan above are improvements that can wait."
    let checklist = "Go through the failure checklist before the next topology change."

    let telling = analysis.keyQuestionCount
    let urgency =
      telling == 0
      ? "No urgent problems."
      : "No urgent problems in the design as specified. Start with the first \(telling == 1 ? "question below: its answer" : "\(telling) questions below: their answers") could reveal one."
    return ["\(urgency)\(could) \(checklist)"]
  }

  /// Returns the first steps to take, skipping any step whose findings an earlier step already
  /// fixes. For example, a setting change can stop a problem immediately, while a later step in the
  /// plan only makes that fix permanent.
  private func first(_ count: Int) -> [PlannedStep] {
    let rules = Set(analysis.findings.map(\.rule.id))
    var chosen: [PlannedStep] = []
    for step in Self.worstFirst(analysis) where chosen.count < count {
      let fixed = rules.intersection(step.because)
      let isFixed = chosen.contains {
        fixed.isSubset(of: $0.because) && Set(step.subjects).isSubset(of: $0.subjects)
      }
      if !isFixed { chosen.append(step) }
    }
    return chosen
  }

  /// Steps that fix findings of medium severity or higher, ordered by severity, then by finding
  /// and then by plan order.
  static func worstFirst(_ analysis: Analysis) -> [PlannedStep] {
    let count = analysis.findings.count
    let ranked = analysis.findings.enumerated().map { index, finding -> (String, Int) in
      let severity = finding.rule.severity
      let tier = severity == .critical ? 0 : severity == .high ? 1 : 2
      return (finding.rule.id, tier * count + index)
    }
    let ranks = Dictionary(ranked, uniquingKeysWith: min)
    func rank(_ step: PlannedStep) -> Int { step.because.compactMap { ranks[$0] }.min() ?? .max }
    return analysis.steps.filter { ($0.severity ?? .note) >= .medium }.sorted {
      rank($0) < rank($1)
    }
  }

  private func line(_ step: PlannedStep) -> String {
    StepLine(analysis: analysis, text: text, name: name, settings: settings).formatted(step)
  }

  /// The most severe findings that the first steps do not fix.
  private func rest(after fixed: Set<String>) -> String? {
    let open = report.openFindingGroups.filter {
      $0.rule.severity >= .medium && !fixed.contains($0.rule.id)
    }.sorted { $0.rule.severity > $1.rule.severity }
    guard !open.isEmpty else { return nil }
    let shown = open.prefix(3).map { group in
      let subjects = Phrasing.subjects(group.findings.map(\.subject.name), limit: 3, style: name)
      return "\(plain(English.lowercasingFirst(group.rule.title))) (\(subjects))"
    }
    let more = open.count > shown.count ? ["\(open.count - shown.count) more"] : []
    return "Most severe remaining findings: \((shown + more).joined(separator: "; "))."
  }

  /// The most important questions, each with the consequences of its answers.
  package func questionLines(_ limit: Int) -> [String] {
    analysis.questions.prefix(limit).map(line)
  }

  /// Returns the questions in the range, without the consequences of their answers.
  package func shortQuestionLines(_ range: some Sequence<Int>) -> [String] {
    range.map { questionText(analysis.questions[$0]) }
  }

  private func line(_ question: Question) -> String {
    "\(questionText(question)) \(question.answers.isEmpty || !isYesOrNo(question) ? possibleOutcomes(question) : outcomes(question))"
  }

  /// Returns whether the listed answers are direct answers to the question. If the question asks
  /// for a location or a number, "yes" and "no" refer to a derived fact instead.
  private func isYesOrNo(_ question: Question) -> Bool {
    guard question.answers.contains(where: { $0.values.contains("yes") }),
      let words = question.words?.text
    else { return true }
    return !["Where ", "How ", "When ", "What ", "Which ", "After what ", "After how ", "Into "]
      .contains {
        words.hasPrefix($0)
      }
  }

  private func questionText(_ question: Question) -> String {
    let words =
      question.words.map(text)
      ?? "What is \(MarkdownText.code(question.facts[0]))? \(plain(question.meaning))"
    return "\(words) (\(Phrasing.subjects(question.facts, limit: 1, style: MarkdownText.code)))"
  }

  /// The consequences of each answer.
  private func outcomes(_ question: Question) -> String {
    question.answers.enumerated().map { index, answer in
      let isRest = index == question.answers.count - 1 && answer.values.count > 3
      let values = isRest ? "Anything else" : Self.alternatives(answer.values)
      var effects = [
        findingSummary(answer.reveals, "reveals "),
        findingSummary(answer.leavesOpen, "cannot rule out "),
      ].compactMap(
        \.self)
      effects += answer.changes.prefix(2).map { topic, option in
        "`\(topic.id)` becomes *\(English.lowercasingFirst(MarkdownText.fragment(option.title)))*"
      }
      return "\(values): \(effects.isEmpty ? "nothing changes" : effects.joined(separator: "; "))."
    }.joined(separator: " ")
  }

  /// Describes the most severe rule and says how many other rules there are.
  private func findingSummary(_ rules: [FindingRule], _ word: String) -> String? {
    guard let worst = rules.first else { return nil }
    let title = English.lowercasingFirst(MarkdownText.fragment(worst.title))
    let more = rules.count > 1 ? " and \(rules.count - 1) more" : ""
    return "\(word)a \(worst.severity.rawValue)-severity finding, *\(title)* (`\(worst.id)`)\(more)"
  }

  /// Joins values as alternatives, such as `yes`, `none or later` or `a, b, c or 4 more`.
  private static func alternatives(_ values: [String]) -> String {
    let shown = values.count > 4 ? Array(values.prefix(3)) : values
    let words = shown.map { "*\(MarkdownText.inline($0))*" }
    if values.count > shown.count {
      return "\(words.joined(separator: ", ")) or \(values.count - shown.count) more"
    }
    return English.list(words, lastSeparator: " or ")
  }

  /// The possible consequences of a question whose answers cannot be enumerated.
  private func possibleOutcomes(_ question: Question) -> String {
    var text = ""
    if let worst = question.couldReveal.first {
      text =
        "The answer could reveal a \(worst.severity.rawValue)-severity finding, *\(English.lowercasingFirst(MarkdownText.fragment(worst.title)))* (`\(worst.id)`)"
      if question.couldReveal.count > 1 { text += " and \(question.couldReveal.count - 1) more" }
      text += "."
    }
    if !question.couldChange.isEmpty {
      text +=
        (text.isEmpty ? "" : " ")
        + "The answer could change the recommendation for \(Phrasing.joined(question.couldChange.prefix(3).map { "`\($0.id)`" }))."
    }
    return text
  }
}

extension Analysis {
  /// The number of questions up to and including the last one that could reveal a critical or
  /// high-severity finding.
  package var keyQuestionCount: Int {
    questions.lastIndex(where: isKey).map { $0 + 1 } ?? 0
  }

  /// Whether a question is specific to this spec, and could reveal a serious finding.
  func isKey(_ question: Question) -> Bool {
    !knowledge.isAskedOfAll(question)
      && question.couldReveal.contains {
        $0.severity >= .high && knowledge.category(of: $0)?.isUsual != true
      }
  }
}
