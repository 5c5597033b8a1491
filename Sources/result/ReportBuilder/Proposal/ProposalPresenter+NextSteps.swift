import Analysis
import Design
import Markup
import ReportModel
import SystemGraph
import SystemModel
import TextFormatting

extension ProposalPresenter {
  var followUp: ReportedFollowUp {
    var next = ReportedFollowUp()
    next.instruction = SpecGaps(analysis: design.source).instruction
    guard next.instruction == nil else { return next }
    next.outlined = unique(
      design.choices.filter { $0.outline?.decisions.isEmpty == false }.map(\.subject))
    next.unchecked = AnalysisScope(report).uncheckedProtocols + unchecked
    next.coverage = isFull ? Coverage(analysis.verification).sentence : nil
    (next.questions, next.drills) = (unique(confirmations), builder.drills)
    let closing = [sections.command, DesignTradeOffs(report, sections).restatedRules].compactMap(
      \.self)
    next.command = closing.isEmpty ? nil : closing.joined(separator: " ")
    return next
  }

  private var unchecked: [String] {
    [
      design.noProductReason.map { _ in "any product, its capacity and its price" },
      report.verdict.undecidedChecks == 0
        ? nil : "the checks that `dsdesign verify` on the target spec shows as undecided",
      design.hasProse ? "any requirement that is stated only in the summary or in a comment" : nil,
    ].compactMap(\.self)
  }

  /// The assumptions for the user to confirm, most influential first.
  private var confirmations: [String] {
    let blueprints = BlueprintSections(sections)
    let isQuestion = { (text: String) in text.prefix { $0 != "." }.contains("? ") }
    let abridged = Dictionary(design.choices.flatMap(\.abridged).map { ($0, $1) }) { $1 }
    let assumptions = sections.assumptions.map {
      builder.detail == .short ? abridged[$0] ?? $0 : $0
    }
    let questions = assumptions.filter(isQuestion).map {
      "**" + $0.replacing("? ", with: "?** ", maxReplacements: 1)
    }
    let assumed = DistinctTexts.merged(assumptions.filter { !isQuestion($0) }).map {
      "Confirm: \(English.lowercasingFirst($0))"
    }
    return questions + [blueprints.examples].compactMap(\.self) + assumed + distances
      + blueprints.questions
  }

  /// What the estimates assume about the distances between locations.
  private var distances: [String] {
    let graph = analysis.facts.graph
    let used = graph.operations.flatMap(\.clientRegions) + graph.stores.flatMap(\.allRegions)
    let unknown = analysis.numbers.distances.first {
      $0.origin == "assumed" && used.contains($0.between.0) && used.contains($0.between.1)
    }
    let named =
      analysis.numbers.distances.isEmpty
      ? []
      : Distances.namedLocations(analysis.description, known: analysis.knowledge.regions).keys
        .sorted()
    let remedy = "Set `location` on the region, or an `rtt` under `links`."
    return [
      unknown.map {
        "Confirm: the round trip between \(MarkdownText.code($0.between.0)) and \(MarkdownText.code($0.between.1)) is assumed to be \(latencyText($0.milliseconds / 1000)). \(remedy)"
      },
      named.isEmpty
        ? nil
        : "Confirm: the round trips of \(builder.names(named, limit: 6)) are estimated from the place of that name. \(remedy)",
    ].compactMap(\.self)
  }
}
