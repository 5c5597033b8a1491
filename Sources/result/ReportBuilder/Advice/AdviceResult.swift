import Adviser
import Analysis
import Design
import JSONDocument
import Knowledge
import Markup
import Parallel
import ReportModel
import SystemGraph
import SystemModel
import TextFormatting

/// The result for a system that has no architecture yet. It keeps the findings of the ordinary result,
/// and takes everything else from the advice.
struct AdviceResult: Sendable {
  let proposal: Proposal
  let builder: ResultBuilder
  private let lazyReport: Once<AdviceReport>

  var advice: SystemAdvice { proposal.advice }
  var report: AdviceReport { lazyReport.value }
  var spec: Analysis { proposal.spec }

  init(_ proposal: Proposal, _ builder: ResultBuilder) {
    (self.proposal, self.builder) = (proposal, builder)
    lazyReport = Once { AdviceReport(proposal.advice, isFull: builder.isFull) }
  }

  func replacing(_ ordinary: ReportResult) -> ReportResult {
    var result = ordinary
    result.system.isProposal = true
    result.advice = Once { sections }
    result.verdict = Once { ReportedVerdict(status: status, headline: Once { headline }) }
    (result.requirements, result.conflicts) = (Once { requirements }, Once { [] })
    result.approach = Once { ReportedApproach(decisions: report.ranked.compactMap(reported)) }
    result.recommendation = Once {
      .init(
        summary: report.leads.joined(separator: " "), changes: [], kept: [],
        explainsDecisions: false, operations: nil, dataFlow: .dataFlow(of: spec))
    }
    result.target = Once { target }
    result.charts = Once { builder.charts(ofAdvice: .dataFlow(of: spec)) }
    result.review = Once { review }
    result.records = { AdviceRecords(advice).records(builder.report.evidence) }
    result.data = { withFixes in
      let json = AnalysisJSON(
        builder.report, withFixes: withFixes, earlierSteps: report.steps.count)
      return json.members.merging(["conflicts": .value(conflicts)]) { $1 }
    }
    if builder.detail == .data { result.plan = Once { plan(before: ordinary.plan.value) } }
    return result
  }

  /// The texts of the blueprints, which depend on the products.
  private var blueprints: BlueprintSections? {
    guard !spec.description.uses.isEmpty else { return nil }
    return proposal.target.map { BlueprintSections($0, file: builder.report.fileArguments) }
  }

  private var sections: ReportedAdvice {
    var sections = report.sections
    let gaps = SpecGaps(analysis: spec)
    sections.context += (blueprints?.context ?? []) + gaps.interpretation
    sections.reasons += proposal.unfitProducts.map(\.sentence)
    sections.reasons += [proposal.unusedProductsNote].compactMap(\.self)
    sections.requirements.insert(
      contentsOf: builder.report.missedBlueprintNeeds.map {
        [
          "\(MarkdownText.code($0.key)) of \(MarkdownText.code($0.path[1]))",
          ReportedRequirement.Status.notMet.label, $0.conclusion.sentence,
        ]
      }, at: 0)
    sections.blueprintFailures = blueprints?.failures ?? []
    sections.blueprintSteps = blueprints?.steps ?? []
    sections.blueprintTradeOffs = blueprints?.tradeOffs ?? []
    let command = MarkdownText.code("dsdesign design \(builder.report.fileArguments)")
    var writing =
      TargetDesign.canBeWritten(for: spec) && !spec.description.describesNothing
      ? ["\(command) writes this design as a spec, which `dsdesign analyze` then checks."] : []
    if spec.facts.file.bytes.count > TargetDesign.sizeLimit {
      writing = [
        "The spec exceeds the limit of \(TargetDesign.sizeLimit / 1000) kB up to which this design is written as a spec and checked."
      ]
    }
    let examples = [gaps.instruction, blueprints?.examples].compactMap(\.self)
    sections.nextSteps = examples + (blueprints?.questions ?? []) + sections.nextSteps + writing
    if builder.isFull {
      sections.sources = unique(report.ranked.flatMap(\.choice.sources).map(\.cite)).compactMap {
        spec.knowledge.citations[$0].map { citation in
          MarkdownText.inline(citation.text) + (citation.url.map { " <\($0)>" } ?? "")
        }
      }
    }
    return sections
  }

  private var target: ReportedTarget {
    var target = ReportedTarget(summary: report.leads.joined(separator: " "))
    target.blueprints = blueprints?.approach ?? []
    // Without a store to leave, the adviser's own step describes the migration.
    if spec.description.stores.contains(where: { $0.value.legacy?.value == true }),
      let migration = proposal.written?.migration
    {
      (target.migration, target.migrationQuestion) = (migration.phases, migration.question)
    }
    return target
  }

  // MARK: Verdict

  var openConflicts: [Finding] { proposal.conflicts.filter { !$0.isAccepted } }
  var forks: [Passage] { advice.passages(of: report.ranked) { [$0.fork?.question] } }

  private var seriousFindings: [Finding] {
    proposal.declaredFindings.filter { !$0.isAccepted && $0.rule.severity >= .high }
  }

  private var status: ReportedVerdict.Status {
    guard !proposal.hasConfirmedConflict, seriousFindings.isEmpty, proposal.unfitProducts.isEmpty,
      builder.report.missedBlueprintNeeds.isEmpty, spec.blueprintErrors.isEmpty
    else { return .notReady }
    let isSettled = forks.isEmpty && openConflicts.isEmpty
    return isSettled && SpecGaps(analysis: spec).instruction == nil ? .recommended : .incomplete
  }

  private var headline: Headline {
    let name = spec.description.system.value.name.value
    if let instruction = SpecGaps(analysis: spec).instruction {
      return Headline(system: name, conclusion: "incomplete", reasons: [instruction])
    }
    let leads =
      report.leads.isEmpty
      ? ["No stated requirement calls for a distributed protocol."] : report.leads
    let warnings = [
      seriousFindings.isEmpty
        ? nil
        : "What the spec declares also needs a fix: \(seriousFindings.map(\.label).phrase()).",
      proposal.unfitProducts.first?.title.map {
        "\(MarkdownText.inline($0)) cannot work as advised."
      },
    ]
    return Headline(
      system: name, conclusion: English.lowercasingFirst(String(leads[0].trimmingSuffix("."))),
      reasons: leads.dropFirst() + warnings.compactMap(\.self) + builder.report.blueprintShortfalls
        + spec.blueprintErrorSentences.map(MarkdownText.inline))
  }

  // MARK: Values for programs

  var requirements: [ReportedRequirement] {
    let coverage = Dictionary(grouping: advice.requirements, by: \.kind)
    let all = spec.requirements.stated.map { stated in
      let subjects = Set(stated.owner.map { [$0] } ?? stated.results.map(\.subject.name))
      let own = coverage[stated.kind, default: []].filter {
        $0.subject.map(subjects.contains) ?? true
      }
      let worst =
        [.notMet, .notVerified, .toImplement].lazy.map { status in
          own.filter { $0.status == status }
        }.first { !$0.isEmpty } ?? []
      let (status, paragraph): (ReportedRequirement.Status, Paragraph) =
        switch worst.first?.status {
        case .notMet: (.notMet, .conflict)
        case .toImplement: (.toImplement, .answer)
        case .notVerified, nil: (.notShown, .answer)
        }
      let texts = unique(advice.passages(paragraph, of: worst.flatMap(\.decisions)).map(\.text))
      return ReportedRequirement(
        path: stated.path, text: MarkdownText.code(stated.text),
        reason: status == .notShown
          ? "The advice does not address it."
          : texts.joined(separator: status == .notMet ? " " : "; "),
        status: status)
    }
    let ofBlueprints = builder.report.missedBlueprintNeeds.map {
      ReportedRequirement(
        path: $0.path, text: MarkdownText.code($0.text), reason: $0.conclusion.sentence,
        status: .notMet)
    }
    return ReportedRequirement.Status.allCases.reversed().flatMap { status in
      (all + ofBlueprints).filter { $0.status == status }
    }
  }

  private func reported(_ decision: Decision) -> ReportedApproach.Decision? {
    func texts(_ paragraph: Paragraph) -> [String] {
      advice.passages(paragraph, of: [decision]).map(\.text)
    }
    // An open choice is listed even without an answer of its own, because it keeps the advice incomplete.
    let openTitle = decision.fork.map { _ in MarkdownText.fragment(decision.choice.title) }
    guard let title = texts(.answer).first ?? openTitle else { return nil }
    var reported = ReportedApproach.Decision(
      aspect: decision.question, topic: decision.topic, option: decision.option, title: title,
      subjects: decision.subjects)
    (reported.isToImplement, reported.openKey) = (true, decision.openKey)
    (reported.parameters, reported.costs) = (texts(.step), texts(.cost))
    reported.reasons = ([advice.fact(of: decision)].compactMap(\.self) + texts(.why)).map {
      (.argument, $0)
    }
    reported.figures = decision.figures.filter(\.value.isFinite).sorted { $0.key < $1.key }.map {
      ($0, $1)
    }
    return reported
  }

  private var conflicts: JSONValue {
    .array(
      advice.decisions.filter(\.isConflict).map { decision in
        [
          "subject": .string(decision.subjects.joined(separator: ", ")),
          "operations": .array(decision.affected.map(JSONValue.string)),
          "requirements": .array(decision.givesUp.map { .string($0.rawValue) }),
          "because": .string(
            MarkdownText.plain(advice.passages(.conflict, of: [decision]).map(\.text).joined())),
        ]
      })
  }

  /// The steps of the advice, followed by those that fix findings.
  private func plan(before fixes: ReportedPlan) -> ReportedPlan {
    let built = report.steps.enumerated().map { index, passage in
      var step = ReportedStep(
        title: Sentences.first(MarkdownText.plain(passage.text)),
        actions: [.init(instruction: passage.text)])
      (step.number, step.subjects) = (index + 1, unique(passage.decisions.flatMap(\.subjects)))
      step.test = advice.passages(.test, of: passage.decisions).first?.text
      return step
    }
    return ReportedPlan(
      steps: built
        + fixes.steps.map { step in
          var step = step
          (step.number, step.after) = (
            step.number + built.count, step.after.map { $0 + built.count }
          )
          return step
        })
  }
}
