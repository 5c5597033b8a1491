import Analysis
import Knowledge
import Markup
import ReportModel
import StoreSchemas
import SystemGraph
import SystemModel
import TextFormatting

/// The "Context and goals" section: each operation's targets next to its estimates.
struct ContextSection {
  let builder: ReviewBuilder

  private static let assumptionLimit = 8

  private var analysis: Analysis { builder.analysis }

  var context: ReviewContent.Context {
    let shown = analysis.operations.indices.prefix(ReviewBuilder.rowLimit)
    let conflicts = builder.document.conflicts
    let assumptions = analysis.assumptionLines(Self.assumptionLimit)
    let remarks = [borderline, builder.numbers.boundNote].compactMap(\.self)
    return .init(
      text: ContextParagraph(analysis: analysis).details, goals: shown.map(goal),
      furtherGoals: ReviewContent.omissionNote(
        analysis.operations.count, shown: shown.count, "operation"),
      missed: builder.numbers.availability.map { .init($0) },
      borderline: remarks.isEmpty ? nil : remarks.joined(separator: " "),
      conflicts: conflicts.map { .init(title: $0.title, text: $0.paragraph) },
      assumptions: assumptions.map { .init($0) },
      furtherAssumptions: ReviewContent.omissionNote(
        analysis.assumptions.count, shown: assumptions.count, "assumption"),
      estimates: analysis.numbers.operations.contains {
        $0.latency != nil || $0.availability != nil
      }
        ? builder.numbers.note : nil)
  }

  /// Explains the availability estimates that are below their SLO but are not marked as missing it.
  var borderline: String? {
    let names = zip(analysis.operations, analysis.numbers.operations).filter { operation, numbers in
      guard let target = operation.availabilityTarget, let estimate = numbers.availability else {
        return false
      }
      return estimate.availability < target && !operation.violates(.availability)
    }.map(\.0.subject.name)
    guard !names.isEmpty else { return nil }
    return
      "For \(builder.names(names)), the estimated availability is below the SLO, but the difference is within the estimate's margin of error."
  }

  private func goal(_ index: Int) -> ReviewContent.Context.Goal {
    let operation = analysis.operations[index]
    let numbers =
      analysis.numbers.operations.indices.contains(index)
      ? builder.numbers.row(index, alike: [index]) : [:]
    let latency = analysis.numbers.operations.dropFirst(index).first?.latency
    let floor = latency?.floorMilliseconds.flatMap { $0 > 0 ? NumberText.milliseconds($0) : nil }
    return .init(
      operation: MarkdownText.tableCode(operation.subject.name), load: load(index),
      latency: numbers["budget"] ?? "–",
      latencyEstimate: (numbers["p99"] ?? "–") + (floor.map { " (network minimum \($0))" } ?? ""),
      availability: numbers["target"] ?? "–", availabilityEstimate: numbers["availability"] ?? "–",
      dataLoss: dataLoss(index), recovery: recovery(index), survives: survives(index))
  }

  // MARK: Specified requirements

  private func stated<Value: Sendable>(
    _ index: Int, _ field: KeyPath<Requirements, Stated<Value>?>
  ) -> Value? {
    analysis.facts.graph.operations[index].plan.requirements[keyPath: field]?.value
  }

  private func load(_ index: Int) -> String {
    let operations = analysis.description.operations
    guard operations.indices.contains(index) else { return "–" }
    let operation = operations[index].value
    let parts = [
      operation.rate.map { "\($0.value)" },
      operation.from.isEmpty
        ? nil : "from \(builder.names(operation.from.values.map(\.description), limit: 3))",
    ].compactMap(\.self)
    return parts.isEmpty ? "–" : parts.joined(separator: " ")
  }

  private func dataLoss(_ index: Int) -> String {
    guard analysis.operations[index].canLoseData else { return "–" }
    return switch stated(index, \.dataLoss) {
    case .nothing?: "zero"
    case .atMost(let time)?: time == .endless ? "any" : ValueText.time(time)
    case nil: analysis.operations[index].needs.durability ? "zero (inferred)" : "not specified"
    }
  }

  private func recovery(_ index: Int) -> String {
    stated(index, \.recoveryTime).map { ValueText.time($0) } ?? "not specified"
  }

  private func survives(_ index: Int) -> String {
    stated(index, \.survive).map { $0.rawValue.replacing("-", with: " ") } ?? "not specified"
  }
}
