import Analysis
import Blueprints
import SystemGraph
import SystemModel
import TextFormatting

extension CostEstimate {
  /// A figure that the spec does not confirm, and the part of the bill that is proportional to it.
  private struct Guess {
    /// What is assumed, as a noun phrase.
    let text: String
    /// How to confirm the figure, as a sentence without its period.
    let remedy: String
    let dollars: Double
  }

  /// The factor by which a guessed figure can be too high.
  private static let guessError = 10.0

  package static let budgetCheck: BudgetCheck = { facts, knowledge in
    guard !facts.graph.isUnbuilt else { return .notShown("the spec has no deployment to price") }
    return CostEstimate(facts, knowledge).conclusion(in: facts)
  }

  /// Whether the estimated cost meets the `budget` constraint; `nil` if the spec has no budget.
  func conclusion(in facts: FactBase) -> Conclusion? {
    let spec = facts.graph.description
    guard let budget = spec.constraints?.value.budget?.value.dollars else { return nil }
    let (low, high) = Self.range(total)
    guard total > budget else {
      if spec.system.value.scale?.value.dataSize != nil,
        !facts.graph.data.contains(where: \.hasSize)
      {
        return .notShown("`data_size` is not priced; give each item its `size`")
      }
      let warning = high > budget ? ", but the top of the range is above the budget" : ""
      return .met(
        "stores and servers cost an estimated \(dollarText(total)) a month in the first year\(warning)"
      ).with(basis: .estimate)
    }
    let guesses = guesses(in: facts)
    let leastTotal = guesses.reduce(total) { $0 - $1.dollars * (1 - 1 / Self.guessError) }
    if leastTotal <= budget, let guess = guesses.max(by: { $0.dollars < $1.dollars }) {
      return .notShown(
        "the estimate of \(dollarText(total)) a month is above the budget, but \(dollarText(guess.dollars)) of it assumes \(guess.text). \(guess.remedy)"
      ).with(
        ratio: total / budget, attained: dollarText(total), basis: .estimate,
        caveat: .assumedShortfall)
    }
    let largest = lines.max { $0.dollars < $1.dollars }.map {
      "; the largest part is \(dollarText($0.dollars)) for \($0.name.isEmpty ? "the servers" : code($0.name))"
    }
    return .notMet(
      "it costs about \(dollarText(total)) a month\(proviso(in: spec)), against \(dollarText(budget))\(largest ?? "")",
      fix: "Compare the estimate with your bill, and then reduce the cost or raise the `budget`."
    ).with(
      ratio: total / budget, attained: dollarText(total), basis: .estimate,
      caveat: low <= budget ? .rough : nil)
  }

  private func guesses(in facts: FactBase) -> [Guess] {
    let (graph, spec) = (facts.graph, facts.graph.description)
    let unconfirmed =
      spec.unconfirmed.isEmpty
      ? [] : SpecTree(facts.file).map(spec.unconfirmedValues)?.map(\.path) ?? []
    let unsized = graph.data.filter { unconfirmed.contains(["data", $0.name, "size"]) }
    let unmeasured = graph.services.filter {
      $0.value.instanceRange?.isAutoscaled != false
        || unconfirmed.contains(["services", $0.name, "instances"])
    }
    func requests(_ services: [ServiceNode]) -> Double {
      services.flatMap(\.operations).reduce(0) { $0 + Servers.requests(of: $1, facts.budgets) }
    }
    func bytes(_ items: [DataNode], in line: Line) -> Double {
      items.filter { $0.home?.name == line.name }.reduce(0) {
        $0 + (facts.budgets.items[$1.name]?.bytes ?? 0)
      }
    }
    return [
      Guess(
        text: "that one instance handles \(countText(Servers.instanceRate)) requests/s",
        remedy: "Measure that rate, and set the `instances` of the service",
        dollars: dollars(following: .instanceRate) * requests(unmeasured)
          / max(requests(graph.services), 1)),
      Guess(
        text: "that the load averages \(countText(100 * spec.averageShare))% of its peak",
        remedy: "Set `average_load` or `per_day`",
        dollars: spec.assumesAverageLoad ? dollars(following: .averageLoad) : 0),
      Guess(
        text: "a size for \(unsized.labels)", remedy: "Set the real `size`",
        dollars: lines.reduce(0) {
          $0 + $1.dollars(following: .size) * bytes(unsized, in: $1)
            / max(bytes(graph.data, in: $1), 1)
        }),
    ]
  }
}
