import Analysis
import Checklist
import Design
import Knowledge
import Markup
import ReportBuilder
import SystemGraph
import TextFormatting

/// Turns the claims of an analysis and the conditions of its results into questions.
struct QuestionWriter {
  private let checklist: SystemChecklist
  private let prose: Prose

  private var analysis: Analysis { checklist.analysis }
  private var isProposal: Bool { checklist.plan != nil }

  init(_ checklist: SystemChecklist) {
    (self.checklist, prose) = (checklist, Prose(checklist.analysis))
  }

  /// The questions, the riskiest first. Every item has at least one, and no two have the same ID.
  ///
  /// - Parameter answered: The IDs of the questions that have a saved answer.
  func questions(keeping answered: Set<String>) -> [ChecklistQuestion] {
    var all =
      checklist.plan?.questions
      ?? analysis.preparedClaims(keeping: answered).map(question) + conditions(keeping: answered)
      + outlines
    let covered = Set(all.compactMap(\.item))
    all += checklist.items.map(fallback).filter {
      !covered.contains($0.item ?? "") || answered.contains($0.id)
    }
    all = all.groups(by: \.id).map { $0[0] }
    for index in all.indices where all[index].exercises.isEmpty {
      all[index].exercises = checklist.item(all[index].item)?.exercises ?? []
    }
    return all.sorted { ($1.severity, $0.origin) < ($0.severity, $1.origin) }
  }

  private func name(_ subject: Subject) -> String {
    subject.kind == .system ? "the system" : MarkdownText.code(subject.name)
  }

  private func drill(of failure: String) -> String {
    isProposal
      ? "Before launch, will the team test \(failure)?" : "Has the team tested \(failure)?"
  }

  private func question(_ prepared: PreparedClaim) -> ChecklistQuestion {
    let (claim, finding) = (prepared.source?.claim, prepared.findings.first)
    let bindings = analysis.facts.bindings(prepared.subject)
    let text = claim.map {
      $0.isDrill
        ? drill(of: prose.part($0.text, bindings)) : prose.full($0.text, bindings)
    }
    let title = finding?.label.problem ?? claim?.title ?? prepared.source?.item.title ?? ""
    var question = ChecklistQuestion(
      id: prepared.id,
      origin: finding != nil ? .report : claim?.isDrill == true ? .drill : .safeguard,
      severity: prepared.findings.map(\.rule.severity).max() ?? claim?.severity ?? .low,
      title: MarkdownText.fragment(title)
        + (prepared.step.map { ", at the step \(MarkdownText.code($0))" } ?? ""),
      text: text ?? generalQuestion(prepared),
      otherwise: finding.map(prose.consequence) ?? claim.map { prose.full($0.otherwise, bindings) }
        ?? "")
    question.item =
      prepared.source?.item.id
      ?? checklist.items.first { item in
        finding.map { item.item.includes($0.rule) } == true
      }?.item.id
    (question.findings, question.dependencies) = (
      prepared.findings.map(\.fingerprint), prepared.dependencies
    )
    question.exercises = prepared.exercises(in: analysis)
    if !prepared.keys.isEmpty {
      question.declaration = .init(
        keys: prepared.keys, example: claim?.example, denial: claim?.ifNo)
    }
    return question
  }

  /// The question for a presumption that the knowledge has no claim for.
  private func generalQuestion(_ prepared: PreparedClaim) -> String {
    guard let presumption = prepared.findings.first?.presumption else { return "" }
    if let inferred = presumption.inferred {
      return "Can \(name(prepared.subject)) do without \(MarkdownText.code(inferred.text))?"
    }
    let line = prepared.keys.first?.text ?? presumption.settledBy
    return
      "Does \(name(prepared.subject)) have a safeguard that \(MarkdownText.fragment(presumption.does))"
      + (line.isEmpty ? "?" : ", such as \(MarkdownText.code(line))?")
  }

  /// One question for each condition of a result that is "met if". If requirements share a condition,
  /// the question is about those that have an answer, or else about the first.
  private func conditions(keeping answered: Set<String>) -> [ChecklistQuestion] {
    func path(_ requirement: StatedRequirement) -> String {
      requirement.path.joined(separator: ".")
    }
    let load = analysis.loadDependency
    let groups = analysis.requirements.stated.filter { $0.status == .metIf }.groups(by: \.reason)
    return groups.flatMap { alike in
      let kept = alike.filter { answered.contains("condition@\(path($0))") }
      return kept.isEmpty ? [alike[0]] : kept
    }.map { (requirement: StatedRequirement) in
      let owner = requirement.owner.map { " for \(MarkdownText.code($0))" } ?? ""
      var question = ChecklistQuestion(
        id: "condition@\(path(requirement))", origin: .report, severity: .medium,
        title: "Condition of a requirement",
        text: "Is it true that \(requirement.reason)?",
        otherwise: "The requirement \(MarkdownText.code(requirement.text))\(owner) is not met.")
      question.dependencies = [FactValue(path: path(requirement), value: requirement.text)] + load
      return question
    }
  }

  /// One question for each protocol that a saved target names under `outline`.
  private var outlines: [ChecklistQuestion] {
    analysis.outlines.all.map(\.subject).groups(by: \.path).map { alike in
      ChecklistQuestion(
        id: "outline@\(alike[0].path)", origin: .report, severity: .high,
        title: "Outlined protocol",
        text:
          "Does \(name(alike[0])) implement every step of the protocol that its `outline` names?",
        otherwise: "The results that are marked \"to implement\" do not hold.")
    }
  }

  /// The question for an item that has no claim about this system.
  private func fallback(_ prepared: PreparedItem) -> ChecklistQuestion {
    let (item, exercise) = (prepared.item, prepared.exercises.first)
    let title = MarkdownText.fragment(item.title)
    let text =
      exercise.map { drill(of: "this failure for \(name($0.subject))") }
      ?? "Is the system safe from this failure? \(MarkdownText.sentence(item.otherwise))"
    var question = ChecklistQuestion(
      id: "\(item.id)@system", origin: .drill, severity: .note, title: title,
      text: "\(title): \(English.lowercasingFirst(text))",
      otherwise: exercise.map {
        "Nothing confirms the expected behavior: \(Sentences.first(prose.full($0.expects)))"
      }
        ?? "The spec omits a part that this failure affects.")
    (question.item, question.dependencies) = (item.id, prepared.dependencies)
    if !prepared.applies, !isProposal { question.shown = .notApplicable }
    return question
  }
}
