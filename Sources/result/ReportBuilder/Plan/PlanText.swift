import Analysis
import Design
import Knowledge
import Markup
import ReportModel
import SystemGraph
import SystemModel
import TextFormatting

/// The main recommendation for an existing system and the outcome of its plan, as Markdown.
package struct PlanText {
  private let report: Report
  private let plan: RepairPlan

  package init(_ report: Report) { (self.report, plan) = (report, report.plan()) }

  // MARK: Recommendation

  /// Returns the opening paragraphs of the Recommended Approach section.
  package func recommendation(_ steps: [PresentedFinding]) -> String? {
    // Lead with the most important step, or with an earlier requirement conflict that breaks an
    // invariant, because such a conflict affects the whole design.
    let leading = report.steps.major.firstIndex { entry in
      entry.importance == 0
        || entry.first.choice != nil
          && entry.groups.flatMap(\.findings).contains { $0.broken == .invariants }
    }
    guard let index = leading, index < steps.count else {
      return report.simplerDesign.map { text($0, isMain: true) }
        ?? TargetSections(report).map {
          [$0.summary, results].compactMap(\.self).joined(separator: " ")
        }
    }
    let step = steps[index]
    // Quote the step's instruction if it is clear on its own. Otherwise, name the decision that the
    // step changes.
    let instruction = Sentences.first(step.instruction)
    let isConcrete =
      step.changes.count == 1 && !step.changes[0].fixes.isEmpty
      && step.changes[0].action.precondition == nil
      && !step.changes[0].fixes[0].fix.text.mentionedNames.isEmpty && instruction.count < 160
    let direction = report.analysis.direction(of: step.first, patch: step.edits)
    let subject = Phrasing.subjects(step.subjectsAtFault, limit: 3, style: MarkdownText.code)
    let action =
      step.first.choice.map { choice in
        choice.reason == nil
          ? "Choose which requirement to relax"
          : Prose(report.analysis).full(choice.recommendedOption.summary)
      }
      ?? (isConcrete ? nil : direction).map {
        step.first.subject.kind == .system ? $0.decision : "For \(subject), \($0.decision)"
      } ?? step.briefFix
    let main =
      "**\(Phrasing.capitalized(String(Sentences.first(action).trimmingSuffix("."))))** (step \(index + 1))."
    return [main, ending].compactMap(\.self).joined(separator: " ")
      + (report.simplerDesign.map { "\n\n" + text($0, isMain: false) } ?? "")
  }

  /// A sentence that justifies making no changes; `nil` unless every requirement is met.
  private var results: String? {
    let stated = report.analysis.requirements.stated
    guard report.verdict.isClear, !stated.isEmpty, stated.allSatisfy(\.conclusion.holds) else {
      return nil
    }
    let condition =
      stated.contains { $0.status == .metIf } ? ", under the conditions in the table" : ""
    return
      "Every stated requirement is met\(condition), and no finding is of medium or higher severity."
  }

  private func text(_ simpler: SimplerDesign, isMain: Bool) -> String {
    let old = Phrasing.subjects(simpler.replaced, limit: 8, style: MarkdownText.code)
    let gone = plan.steps.indices.filter {
      simpler.closed.contains(plan.steps[$0].findings[0].fingerprint)
    }
    let graph = report.analysis.facts.graph
    let services = graph.services.count { !$0.isExternal }
    let operations = graph.operations.count { !$0.stores.isEmpty || !$0.consumes.isEmpty }
    let engineers = graph.description.team?.value.engineers?.value ?? .max
    let lines: [String?] = [
      services > engineers ? "Merge the \(services) services into one deployable as well." : nil,
      gone.isEmpty
        ? nil
        : "It would make \(Phrasing.steps(gone)) unnecessary.",
      "To move, you migrate \(Phrasing.count(graph.data.count, "data item")), and port the data access of \(Phrasing.count(operations, "operation")).",
      simpler.limit,
      "To see that design, remove the stores from a copy of the spec, and set `stage: greenfield`.",
    ]
    let list: String = lines.compactMap { $0 }.map { "\n- \($0)" }.joined()
    return
      "**\(isMain ? "Replace" : "Afterward, consider replacing") \(old) with one database.** \(Phrasing.capitalized(simpler.reason)). "
      + "The requirements need only \(English.lowercasingFirst(simpler.replication)).\n"
      + list
  }

  // MARK: Ending

  /// Returns what a step needs from the user (a decision, a fact or a test); `nil` if its patches
  /// suffice.
  private func need(of index: Int) -> ResolutionKey? {
    if plan.steps[index].patches.contains(where: \.isChoice) { return .decision }
    return plan.open(in: index).first { $0.rule.severity >= .medium && !plan.hasUncheckedFix($0) }
      .map {
        $0.resolution.edits.isEmpty ? $0.resolution.needs.first?.kind ?? .decision : .decision
      }
  }

  /// The closing text, which names the steps that need user input, or else the verdict after all
  /// steps.
  package var ending: String {
    let needs = plan.steps.indices.map(need)
    func names(_ steps: [Int]) -> String {
      steps.count > 12 ? Phrasing.count(steps.count, "step") : Phrasing.steps(steps)
    }
    var open = ResolutionKey.needs.compactMap { kind -> String? in
      let steps = needs.indices.filter { needs[$0] == kind }
      let verb = steps.count == 1 ? "needs" : "need"
      return steps.isEmpty ? nil : "\(Phrasing.capitalized(names(steps))) \(verb) \(kind.request)."
    }
    let unchecked = needs.indices.filter { plan.open(in: $0).contains(where: plan.hasUncheckedFix) }
    if !unchecked.isEmpty {
      open.append(
        "The work limit left some fixes of \(names(unchecked)) unchecked, so analyze again after the other changes."
      )
    }
    guard open.isEmpty else { return open.joined(separator: " ") }
    let verdict = Verdict(plan.result)
    let undecided = codes(unique(verdict.undecided.map(\.name)))
    let result =
      switch verdict.status {
      case .nothingFound: "dsdesign finds no further problem"
      case .nothingSerious: "only minor findings remain"
      case .incomplete where undecided != nil: "dsdesign still cannot verify \(undecided ?? "")"
      default: "the verdict is \"\(verdict.headline)\""
      }
    let done = [1: "that step", 2: "both steps"][needs.count] ?? "all \(needs.count) steps"
    return "After \(done), \(result)."
  }

  /// A numbered list of the steps that says whether the target spec includes each step's patch.
  package var outline: String {
    let steps = FindingPresenter(report, isBrief: true).all(atLeast: .medium)
    return steps.enumerated().map { (index: Int, step: PresentedFinding) -> String in
      let patches = plan.steps[index].patches
      let option = patches.filter(\.isChoice).flatMap(\.fix.edits)
      let edits =
        option.isEmpty ? "" : " For the first option, write \(ResolutionText.list(option))."
      let choice = step.choice.map { _ in "needs your decision.\(edits)" }

      let state =
        choice ?? (step.needs.isEmpty ? "patched." : patches.isEmpty ? "open." : "partly patched.")
      return
        "\(index + 1). \(step.first.label.phrase): \(([state] + step.needs).joined(separator: " "))\n"
    }.joined()
  }

  /// The result of each stated requirement after the patches, by its path.
  var outcomes: [[String]: String] {
    func byPath(_ analysis: Analysis) -> [[String]: StatedRequirement] {
      Dictionary(analysis.requirements.stated.map { ($0.path, $0) }) { first, _ in first }
    }
    let projection = report.projection
    let (chosen, patched, unconditional) = (
      byPath(projection.result), byPath(plan.result), byPath(plan.unconditional)
    )
    let options = projection.patches.filter(\.isChoice).map(\.fix)
    let indices = projection.stepIndices()
    func steps(of findings: some Sequence<Finding>) -> String {
      let all = Set(findings.prefix(ReportResult.rowLimit).compactMap { indices[$0.fingerprint] })
      return all.isEmpty ? "" : " (\(Phrasing.steps(all.sorted())))"
    }
    func causes(_ stated: StatedRequirement) -> [Finding] {
      let open = stated.results.filter { !$0.conclusion.holds }
      // A result names one finding, but others that break the same requirement need their steps too.
      let subjects = Set(open.map(\.subject.name))
      let others = report.analysis.findings.filter { finding in
        finding.broken == stated.kind
          && FindingOperations.names(of: [finding])?.contains(where: subjects.contains) == true
      }
      return open.compactMap(\.finding) + others
    }
    let undecidedLayouts =
      report.analysis.findings.filter { finding in
        finding.choice?.store != nil
          && !options.contains { $0.finding.fingerprint == finding.fingerprint }
      }
      + projection.result.findings.filter {
        [.consistency, .dataLoss].contains($0.broken)
          && $0.subject.names(of: "stores").contains {
            report.analysis.facts.graph.store($0)?.allRegions.count ?? 0 > 1
          }
      }

    let outcomes = byPath(report.analysis).mapValues { stated in
      let relaxing = options.filter { $0.edits.contains(where: stated.isChanged) }.map(\.finding)
      let relaxed = relaxing.isEmpty ? nil : "relaxed\(steps(of: relaxing))"
      guard let after = chosen[stated.path] else { return relaxed ?? "–" }
      guard after.conclusion.holds else {
        return steps(of: causes(after)).isEmpty
          ? after.status.label
          : "needs your input\(steps(of: causes(stated) + causes(after)))"
      }
      // A layout that the user has yet to choose is in no patch, and can add a round trip.
      if stated.kind == .latency, stated.conclusion.holds,
        case let open = steps(of: undecidedLayouts), !open.isEmpty
      {
        return "depends on your choice\(open)"
      }
      let needsChoice = unconditional[stated.path]?.conclusion.holds != true
      let result =
        after.status == .met
        ? "met" : after.reason == stated.reason ? "same condition" : "met if \(after.reason)"
      let premise =
        patched[stated.path]?.conclusion.holds == true ? "" : ", with the suggested values"
      return relaxed ?? result + premise
        + steps(of: causes(stated) + (needsChoice ? options.map(\.finding) : []))
    }
    return outcomes.merging(
      projection.result.keyResults.map { ($0.path, $0.conclusion.status.label) }
    ) {
      own, _ in own
    }
  }

  /// The requirements that are unverified after the plan, and that no step addresses.
  var unsettled: [StatedRequirement] {
    report.projection.result.requirements.stated.filter {
      $0.status == .notShown && $0.finding == nil && !$0.isAccepted
    }
  }
}

extension StatedRequirement {
  /// Whether an edit changes this requirement, or overrides it for one of its subjects.
  fileprivate func isChanged(by edit: SpecEdit) -> Bool {
    edit.keys.starts(with: path)
      || edit.isRequirement && edit.keys.dropFirst(3).first == kind.rawValue
        && results.contains { $0.subject.name == edit.keys[1] }
  }
}
