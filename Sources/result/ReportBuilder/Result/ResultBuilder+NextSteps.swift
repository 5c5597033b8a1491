import Analysis
import Design
import Markup
import ReportModel
import SystemGraph
import TextFormatting
import Verification

/// Builds the Next Steps section: open decisions, unchecked parts, questions and failure drills.
extension ResultBuilder {
  var followUp: ReportedFollowUp {
    var next = ReportedFollowUp()
    next.instruction = SpecGaps(analysis: analysis).instruction
    guard next.instruction == nil else { return next }
    next.unsettled = unsettled
    next.unchecked = AnalysisScope(report).unchecked(limit: isFull ? .max : 5)
    next.coverage = isFull ? Coverage(analysis.verification).sentence : nil
    next.questions = unique(questions)
    (next.drills, next.command) = (drills, command)
    return next
  }

  /// The requirements that remain unverified after the plan. No step addresses them, because no
  /// finding accounts for them.
  private var unsettled: ReportedFollowUp.Unverified? {
    guard case let open = PlanText(report).unsettled, let first = open.first
    else { return nil }
    let known = Set(analysis.requirements.stated.filter { $0.status == .notShown }.map(\.path))
    // Explain only newly unverified requirements, because the requirements table explains the rest.
    let reasons = open.filter { !known.contains($0.path) }.prefix(2).map {
      "After the steps, \(MarkdownText.code($0.name)) is not verified, because \($0.reason)."
    }
    return .init(
      names: unique(open.map(\.name)), reasons: unique(reasons), riskID: first.kind.riskID)
  }

  private var command: String? {
    guard let sections else { return nil }
    guard steps.contains(where: { $0.patch != nil }) else { return nil }
    if sections.target.isChanged {
      let rest =
        report.plan().patches.contains(where: \.isChoice) ? " that need no decision" : ""
      return
        "\(MarkdownText.code("dsdesign design \(report.fileArguments)")) prints the spec with the patches\(rest)."
    }
    // Suggest `fix --all` only if some patch is automatic. A patch for a requirement conflict is
    // not, because the user must choose the option.
    guard steps.contains(where: { $0.patch != nil && $0.choice == nil }) else { return nil }
    let command = MarkdownText.code("dsdesign fix --all \(report.fileArguments)")
    return
      "\(command) applies the automatic patches to the spec, and lists those that you must select yourself."
  }

  // MARK: Questions

  /// The questions on which a fix depends, and then those that could reveal a serious finding.
  private var questions: [String] {
    let covered = Set(
      steps.flatMap { step in
        let topic = analysis.direction(of: step.first)?.topic
        return (step.subjectsAtFault + step.places.map(\.subject)).map {
          [$0, topic?.rawValue ?? ""]
        }
      })
    // Whether a step already addresses the question's subject and topic.
    func isCovered(_ question: Question) -> Bool {
      let subject = question.facts[0].split(separator: ".").dropFirst().first.map(String.init) ?? ""
      return question.couldReveal.contains { rule in
        analysis.knowledge.directions(for: rule).contains {
          covered.contains([subject, $0.topic.rawValue])
        }
      }
    }
    let text = QuestionText(analysis, prose: prose)
    let own = steps.flatMap(\.questions)
    guard !isFull else { return own + text.questionLines(ReportResult.rowLimit) }
    let key = analysis.questions.indices.filter {
      analysis.isKey(analysis.questions[$0]) && !isCovered(analysis.questions[$0])
    }
    return own + text.shortQuestionLines(key.prefix(ReportedFollowUp.questionLimit))
  }

  // MARK: Drill

  /// Returns the failure drill that tests a step, and the template from which its text was made.
  func drill(for step: PresentedFinding) -> (text: String, form: String)? {
    guard let form = analysis.direction(of: step.first, patch: step.edits)?.drill else {
      return nil
    }
    // For a failure detector, inject the fault into the component that the detector watches.
    let subject = step.first.subject
    let detector =
      subject.kind == .failureDetection ? analysis.description.failureDetection[subject.name] : nil
    let name = detector?.value.watches?.value.text ?? step.subjectsAtFault[0]
    return (form.replacing("%", with: MarkdownText.code(name)), form)
  }

  /// The failure drills for the first steps, or else for the largest failure that must be survived.
  var drills: [String] {
    let own = steps.filter { $0.severity >= .medium }.compactMap(drill).groups(by: \.form)
      .prefix(limit(1)).map { $0[0].text }
    guard own.isEmpty else { return own }
    let operations = analysis.facts.graph.operations
    let levels = operations.compactMap { $0.plan.requirements.survive?.value.rawValue }
    let offline = analysis.operations.filter {
      $0.needs.isPartitionStated && $0.needs.partition == .continue
    }
    return [
      ["region", "zone", "node"].first { levels.contains($0) }.map {
        "shut down a \($0) under load, and compare the result with the failure table"
      },
      offline.isEmpty
        ? nil
        : "cut the network, run \(names(offline.map(\.subject.name))) on each side, and compare the data after it heals",
    ].compactMap(\.self)
  }
}
