import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// What a design costs each month at list prices, in US dollars.
package struct CostEstimate: Sendable {
  /// A store, or the application's servers.
  package struct Line: Sendable {
    package let name: String
    /// The product and its engine.
    var product = ""
    var charges: [Charge] = []
    /// Whether the price is that of comparable machines, because the product or site has none.
    package var isProxy = false
    /// An allowance, in dollars per month, for the work of operating the product. It is not part of
    /// the bill.
    var operating = 0.0
    /// The kinds of server that the team must know, including routers and coordinators.
    var parts = 1
    /// Whether the product is new to the team, uses a non-default engine, or adds another vendor.
    var addsTechnology = false
    var needsOperator = false
    /// Why the product takes more work than the usual choice, as clauses.
    package var burdens: [String] = []
    /// The smallest team that can own the store.
    var engineers = 0

    package var dollars: Double { charges.reduce(0) { $0 + $1.dollars } }
    func dollars(following basis: Charge.Basis) -> Double {
      charges.filter { $0.basis == basis }.reduce(0) { $0 + $1.dollars }
    }

    /// The quantities and their prices, without those that are too small to matter.
    package var sizing: String {
      let least = dollars / 100
      return English.capitalized(
        charges.filter { $0.dollars >= least }.map(\.text).joined(separator: "; "))
    }
  }

  package let lines: [Line]
  /// The month of the oldest price that the estimate uses, as `YYYY-MM`.
  package let date: String?

  /// The factors between the estimate and the ends of its range.
  private static let spread = (low: 0.75, high: 1.5)

  package init(_ facts: FactBase, _ knowledge: KnowledgeBase) {
    var pricing = Pricing(facts, knowledge)
    var lines = facts.graph.stores.compactMap { pricing.line(for: $0) }
    lines += pricing.serverLine().map { [$0] } ?? []
    self.lines = lines
    date = pricing.prices.oldest
  }

  package var total: Double { lines.reduce(0) { $0 + $1.dollars } }
  /// The main assumptions behind the total, as a phrase to append to it; empty if there are none.
  package func proviso(in spec: SystemDescription) -> String {
    let hasSites = spec.topology?.value.regions.entries.contains { $0.value.kind?.value == .site }
    return assumption(in: spec) + (hasSites == true ? ", without the machines at the sites" : "")
  }

  private func assumption(in spec: SystemDescription) -> String {
    let proxies = lines.filter(\.isProxy).reduce(0) { $0 + $1.dollars }
    if proxies > total / 2 { return " at the price of comparable cloud machines" }
    return spec.assumesAverageLoad && dollars(following: .averageLoad) > total / 3
      ? " if the load averages \(countText(100 * spec.averageShare))% of its peak" : ""
  }

  func dollars(following basis: Charge.Basis) -> Double {
    lines.reduce(0) { $0 + $1.dollars(following: basis) }
  }
  package var parts: Int { lines.reduce(0) { $0 + $1.parts } }
  var engineers: Int { lines.map(\.engineers).max() ?? 0 }

  package static func range(_ dollars: Double) -> (low: Double, high: Double) {
    (
      max(1, rounded(dollars * spread.low).rounded()),
      max(2, rounded(dollars * spread.high).rounded())
    )
  }

  /// An amount as a range, such as `$1,000 to $2,000`.
  ///
  /// - Parameter lead: A prefix for the range. It is omitted for `under $10`.
  package static func rangeText(_ dollars: Double, after lead: String = "") -> String {
    let (low, high) = range(dollars)
    return high < 10 ? "under $10" : "\(lead)\(dollarText(low)) to \(dollarText(high))"
  }
}

extension SystemDescription {
  /// Whether the average rate of some operation is a default share of its peak.
  var assumesAverageLoad: Bool {
    system.value.scale?.value.averageLoad == nil
      && operations.contains { $0.value.rate != nil && $0.value.perDay == nil }
  }
}
