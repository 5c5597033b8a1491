import Analysis
import Expressions
import Knowledge
import Markup
import ReportModel
import TextFormatting

/// Formats decisions as records: context, options considered, decision, consequences and evidence.
struct DecisionRecords {
  let builder: ReviewBuilder

  private var analysis: Analysis { builder.analysis }
  private var prose: Prose { builder.prose }

  /// The rejected options of the main decisions. Those that the plan changes come first. If there are
  /// few of those, decisions that are already implemented follow.
  var alternatives: [ReviewContent.Alternative] {
    let (groups, limits) = (builder.groups, ReviewBuilder.recordLimits)
    let ofSteps = groups.filter(\.isProposed).compactMap {
      group -> (step: Int, title: String, group: DecisionGroup)? in
      let steps = builder.steps(of: group)
      return steps.first.map { ($0, "\(title(group)) (\(Phrasing.steps(steps)))", group) }
    }.sorted { $0.step < $1.step }
    let kept = groups.filter { group in
      !group.isProposed && builder.isRealChoice(group)
        && builder.report.approach.explained.contains { $0.option === group.option }
    }.map { (title($0), $0) }
    let all =
      ofSteps.map { ($0.title, $0.group) } + kept.prefix(max(0, limits.lowerBound - ofSteps.count))
    // The decision records cite the sources.
    return all.map { ($0, options($1, notes: Footnotes([:]))) }.filter { !$1.isEmpty }
      .prefix(limits.upperBound).flatMap { title, options in
        options.prefix(2).map {
          .init(
            decision: MarkdownText.cell(title), option: MarkdownText.cell($0.title),
            reason: MarkdownText.cell($0.reason))
        }
      }
  }

  /// The load and the stated requirements of the operations that a decision affects.
  private func situation(of subjects: [String]) -> (sentences: [String], met: [String]) {
    let operations = analysis.facts.graph.operations.filter { operation in
      ([operation.name] + operation.stores.map(\.name) + operation.writes.map(\.name)).contains(
        where: subjects.contains)
    }
    guard !operations.isEmpty else { return ([], []) }
    let names = operations.map(\.name)
    let rate = operations.compactMap { $0.value.rate?.value.perSecond }.reduce(0, +)
    let stated = analysis.requirements.stated.filter {
      $0.results.contains { names.contains($0.subject.name) }
    }
    func list(_ all: [StatedRequirement]) -> [String] {
      all.isEmpty
        ? []
        : [
          Phrasing.subjects(all.map(\.text).uniqued(on: \.self), limit: 6, style: MarkdownText.code)
        ]
    }
    let load =
      "This concerns \(builder.names(names))\(rate > 0 ? ", with a combined rate of up to \(ValueText.decimal(rate)) requests/s" : "")."
    return (
      [load] + list(stated).map { "The spec requires \($0)." },
      list(stated.filter { $0.status == .met }).map { "The design meets \($0)." }
    )
  }

  /// The record of a decision about an existing system.
  func record(_ group: DecisionGroup) -> ReviewContent.Decision {
    let (texts, bindings) = (group.option.texts, analysis.facts.bindings(group.subjects[0]))
    let fixed = builder.findings(fixedWith: group).prefix(3)
    let situation = situation(of: group.subjects.map(\.name))
    let context =
      situation.sentences + fixed.map { prose.full($0.findings[0].message) }
      + [group.topic.asks].compactMap(\.self).map { prose.full($0, bindings) }
    let closed = fixed.map { "It addresses *\(MarkdownText.fragment($0.rule.title))*." }
    let revisit = texts.revisit.map {
      English.lowercasingFirst(String(prose.part($0, bindings).trimmingSuffix(".")))
    }
    let costs = texts.costs.map { prose.full($0, bindings) }
    let reason = group.choices.prefix(8).lazy.compactMap { choice in
      choice.reason(for: group.option).map { text($0, about: choice, notes: builder.notes) }
    }.first
    let origin =
      group.isProposed ? "It follows from the fixes in the plan." : "The spec already uses it."
    let simpler = group.topic.options.first { option in
      option.id == texts.simpler && option !== group.current
        && group.choices.allSatisfy { $0.allows(option) }
    }
    return .init(
      title: title(group), context: context.joined(separator: " "), today: today(group),
      options: options(group, notes: builder.notes), decision: prose.full(texts.summary, bindings),
      because: reason.map { "A simpler option is ruled out. \($0)" } ?? origin,
      benefits: closed.isEmpty ? situation.met : closed,
      consequences: costs.isEmpty ? "No known drawbacks." : costs.joined(separator: " "),
      evidence: evidence(group),
      revisitWhen: revisit.isEmpty ? nil : revisit.joined(separator: "; or ") + ".",
      simpler: simpler.map {
        "\(MarkdownText.fragment($0.title)): \(prose.full($0.texts.summary, bindings))"
      })
  }

  private func text(
    _ objection: ApproachOption.Objection, about choice: ApproachChoice, notes: Footnotes
  ) -> String {
    prose.full(objection.why, analysis.facts.bindings(choice.subject))
      + notes.marks(objection.sources)
  }

  private func objection(to option: ApproachOption, in group: DecisionGroup, notes: Footnotes)
    -> String?
  {
    group.choices.prefix(8).lazy.compactMap { choice in
      choice.objection(to: option).map { (choice, $0) }
    }.first.map { text($1, about: $0, notes: notes) }
  }

  private func title(_ group: DecisionGroup) -> String {
    "\(MarkdownText.fragment(group.topic.title)) for \(group.subjectNames): \(builder.title(group.option))"
  }

  private func today(_ group: DecisionGroup) -> String? {
    guard let current = group.current else {
      return group.described(in: analysis, prose: builder.prose).map { "\($0)." }
    }
    guard group.isProposed else { return nil }
    let option = "*\(Phrasing.capitalized(builder.title(current)))*."
    return objection(to: current, in: group, notes: builder.notes).map { "\(option) \($0)" }
      ?? option
  }

  /// The three options nearest to the chosen one that a fact rules out, apart from the current one.
  private func options(_ group: DecisionGroup, notes: Footnotes) -> [ReviewContent.Decision.Option]
  {
    let all = group.topic.options
    let chosen = all.firstIndex { $0 === group.option } ?? 0
    let others = all.indices.sorted { abs($0 - chosen) < abs($1 - chosen) }.map { all[$0] }.filter {
      option in
      option !== group.option && option !== group.current && !option.isFlaw
        && group.choices.prefix(8).contains { !$0.allows(option) }
    }
    return others.prefix(3).compactMap { option in
      objection(to: option, in: group, notes: notes).map {
        .init(title: MarkdownText.fragment(option.title), reason: $0)
      }
    }
  }

  private func evidence(_ group: DecisionGroup) -> String? {
    let subjects = group.subjects
    let fixed = builder.findings(fixedWith: group)
    // Step numbers change from one review to the next, so findings are named by their rule.
    let rules = Phrasing.joined(fixed.map { "`\($0.rule.id)`" })
    let parts = [
      builder.numbers.options(for: subjects, topic: group.topic),
      fixed.isEmpty
        ? nil : "For the consequences of not making this change, see \(rules).",

    ].compactMap(\.self)
    return parts.isEmpty ? nil : parts.joined(separator: " ")
  }
}
