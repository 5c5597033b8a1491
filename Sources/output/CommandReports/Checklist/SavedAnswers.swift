import Analysis
import Checklist
import Knowledge
import Markup
import ReportBuilder
import SystemModel
import TextFormatting

/// Decides what each entry of an answers file means for today's questions. No entry is dropped.
struct SavedAnswers {
  private let answers: [String: GivenAnswer]
  private let checklist: SystemChecklist
  private let claims: [String: PreparedClaim]
  private let spec: SpecTree?
  /// The fingerprints of the findings that are not accepted.
  private let open: Set<String>

  /// Stored files have answers about the steps of earlier proposals under these prefixes.
  private static let stepPrefixes = ["step@", "build@"]

  init(_ answers: [String: GivenAnswer], in checklist: SystemChecklist) {
    let analysis = checklist.analysis
    (self.answers, self.checklist) = (answers, checklist)
    claims = analysis.claims(withIDs: answers.keys)
    spec = claims.isEmpty ? nil : SpecTree(analysis.facts.file)
    open = Set(analysis.findings.filter { !$0.isAccepted }.flatMap(\.fingerprints))
  }

  /// The current questions, followed by a stand-in for each other question that the file answers.
  func matched(with current: [ChecklistQuestion]) -> [ChecklistQuestion] {
    let questions = current.map { question in
      var question = question

      if isDenied(question.id) { question.shown = .no }
      return question
    }
    let matched = Set(questions.map(\.id))
    let others = answers.filter { key, given in
      !matched.contains(key)
        && (given.answer != nil || given.note != nil || given.owner != nil || given.due != nil)
    }
    return questions
      + others.sorted { $0.key < $1.key }.map { key, given in
        checklist.item(key).map(standIn) ?? standIn(for: key, given)
      }
  }

  /// Whether the spec has the line that records "no" for a claim.
  private func isDenied(_ id: String) -> Bool {
    guard let claim = claims[id], let denial = claim.source?.claim.ifNo, let spec else {
      return false
    }
    return claim.keys.contains {
      $0.keys.count > 2
        && spec[$0.keys[0]][$0.keys[1]][at: Array($0.keys.dropFirst(2))]?.text == denial
    }
  }

  /// A question that no longer arises. A "no" is a gap only while its finding is open, because otherwise
  /// the spec shows that the gap is closed.
  private func standIn(for id: String, _ given: GivenAnswer) -> ChecklistQuestion {
    let asked = given.asked ?? AskedQuestion()
    let hasOpenFinding = asked.findings.contains(where: open.contains)
    let canBeInSpec = claims[id].map { !asked.findings.isEmpty || $0.source?.claim.key != nil }
    let isSettled =
      given.asked != nil && canBeInSpec == true
      && given.answer.map { !$0.isNegative || hasOpenFinding } == true
    var question = ChecklistQuestion(
      id: id, origin: isSettled ? .settled : .gone, severity: .note,
      title: MarkdownText.fragment(checklist.item(asked.item)?.item.title ?? "Earlier question"),
      text: asked.text.isEmpty
        ? MarkdownText.code(id) : MarkdownText.authored(VisibleText.line(asked.text)), otherwise: ""
    )
    (question.item, question.findings) = (asked.item, asked.findings)
    // The work that such a step stood for remains as long as the system is not built.
    question.canBeGap =
      hasOpenFinding || isDenied(id)
      || checklist.plan != nil && Self.stepPrefixes.contains(where: id.hasPrefix)
    if isDenied(id) {
      question.shown = .no
    } else if isSettled, given.answer == .yes,
      asked.findings.isEmpty || !asked.findings.allSatisfy(open.contains)
    {
      question.shown = .yes
    }
    return question
  }

  /// A whole item, which stored files can have an answer to. Its "yes" does not say which parts and
  /// safeguards were checked, so it answers no question. Its "no" is a gap until it is cleared.
  private func standIn(for prepared: PreparedItem) -> ChecklistQuestion {
    let (item, title) = (prepared.item, MarkdownText.fragment(prepared.item.title))
    let goal = Sentences.first(prepared.exercises.first?.expects.sentence ?? item.asks)
    var question = ChecklistQuestion(
      id: item.id, origin: .gone, severity: .note, title: title, text: "\(title), as a whole.",
      otherwise: "Goal: \(MarkdownText.inline(goal))")
    (question.item, question.findings) = (item.id, prepared.findings.map(\.fingerprint))
    if prepared.hasDefect { question.shown = .no }
    return question
  }
}
