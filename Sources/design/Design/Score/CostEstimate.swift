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
  /// The number of derived items and batched operations that the application must maintain.
  private let paths: Int
  /// The month of the oldest price that the estimate uses, as `YYYY-MM`.
  package let date: String?

  /// Prices are rough, so a design with fewer parts is better unless it costs this much more.
  private static let tolerance = 1.3
  /// A difference in dollars that rounds to zero, and so cannot decide between designs.
  private static let negligibleDollars = 0.5
  /// The factors between the estimate and the ends of its range.
  private static let spread = (low: 0.75, high: 1.5)

  init(
    _ facts: FactBase, _ knowledge: KnowledgeBase, tables: [Outline.Table], isFirstYear: Bool = true
  ) {
    let graph = facts.graph
    paths =
      graph.data.count { !$0.value.derivedFrom.isEmpty }
      + graph.operations.count { $0.value.batch != nil }
    var pricing = Pricing(facts, knowledge, tables: tables)
    pricing.isFirstYear = isFirstYear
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
  package var operating: Double { lines.reduce(0) { $0 + $1.operating } }
  /// The design's complexity: its kinds of server, derived items and batched operations, plus one
  /// for each `addsTechnology` product.
  var burden: Int { parts + paths + lines.count(where: \.addsTechnology) }
  var engineers: Int { lines.map(\.engineers).max() ?? 0 }
  /// The total cost of ownership: the bill plus the cost of operating the products.
  var ownership: Double { total + operating }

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

  /// Whether this estimate is within `tolerance` of `lower`, excluding the costs that they share.
  func isAbout(_ lower: CostEstimate) -> Bool {
    func byProduct(_ estimate: CostEstimate) -> [String: Double] {
      Dictionary(
        estimate.lines.map { ($0.product, $0.dollars + $0.operating) }, uniquingKeysWith: +)
    }
    let own = byProduct(self)
    let other = byProduct(lower)
    let shared = own.keys.sorted().reduce(0) { $0 + min(own[$1]!, other[$1] ?? 0) }
    return ownership - shared <= (lower.ownership - shared) * Self.tolerance
      + Self.negligibleDollars
  }

  /// Why this estimate ranks below another of an equally sound design.
  func rejectionReason(preferring other: CostEstimate) -> String? {
    let more = total - other.total
    let work = operating - other.operating
    let known = other.lines.flatMap(\.burdens)
    let burdens = unique(lines.flatMap(\.burdens)).filter { !known.contains($0) }.prefix(2)
    var reasons = more >= 1 ? ["costs about \(dollarText(more)) a month more"] : []
    if parts > other.parts {
      reasons.append("has \(English.count(parts - other.parts, "more part")) to run")
    }
    if work >= 1 || burden > other.burden {
      reasons +=
        burdens.isEmpty && parts <= other.parts ? ["takes more work to build and run"] : burdens
    }
    guard !reasons.isEmpty else { return nil }
    return "It \(English.list(reasons))."
      + (more <= -1 ? " That outweighs a saving of about \(dollarText(-more)) a month." : "")
  }
}

extension TargetDesign {
  /// The monthly cost once the data has reached its full retention; `nil` if the first year costs about as much.
  package var costAtFullRetention: Double? {
    let later = CostEstimate(
      analysis.facts, analysis.knowledge, tables: score.outlines.tables, isFirstYear: false)
    return later.total > 1.1 * score.cost.total ? later.total : nil
  }
}

extension SystemDescription {
  /// Whether the average rate of some operation is a default share of its peak.
  var assumesAverageLoad: Bool {
    system.value.scale?.value.averageLoad == nil
      && operations.contains { $0.value.rate != nil && $0.value.perDay == nil }
  }
}
