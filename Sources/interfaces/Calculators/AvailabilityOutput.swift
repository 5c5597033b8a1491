import Knowledge
import Quantities
import SystemModel

/// The result of `calc availability`.
struct AvailabilityOutput {
  private let parts: AvailabilityComponents
  private let target: Percentage?
  private let exact: AvailabilityCalculation
  private let unavailabilities: [Double]
  private let unavailability: Double
  /// The contribution of each component to downtime, in descending order.
  private let contributions: [(component: Int, unavailability: Double)]

  init(_ parts: AvailabilityComponents, target: Percentage?) throws(QuantityError) {
    self.parts = parts
    self.target = target
    let exact = try AvailabilityCalculation(parts.structure)
    let unavailabilities = parts.unavailabilities.map { $0 ?? 0 }
    self.exact = exact
    self.unavailabilities = unavailabilities
    unavailability = exact.unavailability(unavailabilities)
    contributions = exact.components.sorted().map {
      (component: $0, unavailability: exact.contribution(of: $0, unavailabilities))
    }.sorted { $0.unavailability > $1.unavailability }
  }

  var calculation: Calculation {
    get throws(QuantityError) {
      var calculation = Calculation()
      calculation.rows = rows
      if let target { calculation.rows += rows(for: target) }
      calculation.tables = [try series, components, cuts].compactMap(\.self)
      calculation.notes = [
        "Components are assumed to fail independently, except for the --shared causes. A shared zone, "
          + "deployment or configuration that you have not declared makes the real availability lower."
      ]
      calculation.formulas = Self.formulas
      return calculation
    }
  }

  private var rows: [Calculation.Row] {
    [
      .init("availability", "availability", .fraction(1 - unavailability)),
      .init("unavailability", "unavailability", .number(unavailability)),
      .init(
        "downtime", "downtime",
        .minutesPerMonth(unavailability * Downtime.minutesPerMonth)),
      .init("", "downtime", .minutesPerYear(unavailability * Downtime.minutesPerYear)),
      .init(
        "largest contributor", "costliest",
        .text(contributions.first.map { parts.names[$0.component] }),
        contributions.first.map {
          CalculatedValue.minutesPerMonth($0.unavailability * Downtime.minutesPerMonth).text
            + " less downtime if it never failed"
        }),
      .init(
        "single points of failure", "single_points_of_failure",
        .list(exact.singlePointsOfFailure.map { .text(parts.names[$0]) }),
        exact.singlePointsOfFailure.isEmpty ? "none" : nil),
    ]
  }

  private func rows(for target: Percentage) -> [Calculation.Row] {
    let allowed = target.complement
    let excess = (unavailability - allowed) * Downtime.minutesPerMonth
    let isMet = unavailability <= allowed * (1 + 1e-12)
    var rows: [Calculation.Row] = [
      .init("target met", "target_met", .flag(isMet)),
      .init(
        "error budget", "allowed", .minutesPerMonth(allowed * Downtime.minutesPerMonth)),
      .init(
        isMet ? "budget remaining" : "over budget by", isMet ? "left" : "excess",
        .minutesPerMonth(abs(excess)),
        isMet ? nil : excessFormula(allowed)),
    ]
    if !isMet, let worst = contributions.first?.component {
      rows += improvementRows(worst, allowed)
    }
    return rows
  }

  private func excessFormula(_ allowed: Double) -> String {
    let minutes = { (share: Double) in FigureText.time(share * Downtime.minutesPerMonth * 60_000) }
    return "\(minutes(unavailability)) - \(minutes(allowed))"
  }

  /// Returns rows that show the availability that the largest contributor to downtime needs in
  /// order to meet the target. The overall unavailability is linear in the unavailability of each
  /// component.
  private func improvementRows(_ worst: Int, _ allowed: Double) -> [Calculation.Row] {
    let name = parts.names[worst]
    var changed = unavailabilities
    changed[worst] = 0
    let without = exact.unavailability(changed)
    changed[worst] = 1
    let slope = exact.unavailability(changed) - without
    guard allowed >= without, slope > 0 else {
      return [
        .init(
          "improving only \(name)", "needed_of_costliest", .fraction(nil),
          "not enough even if it never failed; improve the next contributors too")
      ]
    }
    let needed = (allowed - without) / slope
    let copies = (2...10).first { copies in
      (0..<copies).reduce(1.0) { product, _ in product * unavailabilities[worst] } <= needed
    }
    return [
      .init(
        "\(name) needs", "needed_of_costliest", .fraction(1 - needed),
        "with the other components unchanged"
      ),
      .init(
        "or replicas of \(name)", "copies_of_costliest", .count(copies),
        "if they fail independently and any one is enough"),
    ]
  }

  /// The availability of each term in series. Their product is the overall availability if no two
  /// terms share a component.
  private var series: Calculation.Table? {
    get throws(QuantityError) {
      guard parts.notation.series.count > 1 else { return nil }
      var rows: [[CalculatedValue]] = []
      for part in parts.notation.series.prefix(40) {
        let down = try AvailabilityCalculation(parts.withCauses(part.structure))
          .unavailability(unavailabilities)
        rows.append([
          .text(part.text), .fraction(1 - down),
          .minutesPerMonth(down * Downtime.minutesPerMonth),
        ])
      }
      return .init(
        heading: parts.causes.isEmpty
          ? "Terms in series" : "Terms in series, including their shared causes",
        key: "series",
        columns: [
          ("term", "part"), ("availability", "availability"), ("downtime", "downtime"),
        ], rows: rows)
    }
  }

  private var components: Calculation.Table {
    let single = Set(exact.singlePointsOfFailure)
    return .init(
      heading: "Contribution of each component: downtime avoided if it never failed",
      key: "components",
      columns: [
        ("name", "name"), ("shared", "shared"), ("availability", "availability"),
        ("contribution", "cost"), ("single point of failure", "single_point_of_failure"),
      ],
      rows: contributions.map { cost in
        [
          .text(parts.names[cost.component]), .flag(parts.isShared(cost.component)),
          .fraction(1 - unavailabilities[cost.component]),
          .minutesPerMonth(cost.unavailability * Downtime.minutesPerMonth),
          .flag(single.contains(cost.component)),
        ]
      })
  }

  /// A table of all minimal cut sets of size one or two. If there are no such sets, the table shows
  /// one of the smallest cut sets.
  private var cuts: Calculation.Table? {
    let small = exact.singlePointsOfFailure.map { [$0] } + exact.fatalPairs
    let cuts = small.isEmpty ? [exact.smallestCut()].compactMap(\.self) : small
    guard !cuts.isEmpty else { return nil }
    let limit = 40
    let rows = cuts.prefix(limit).map { cut -> [CalculatedValue] in
      let likelihood = cut.reduce(1.0) { $0 * unavailabilities[$1] }
      return [
        .text(cut.map { parts.names[$0] }.joined(separator: ", ")), .count(cut.count),
        .number(likelihood),
      ]
    }
    let more = cuts.count > limit ? ", the first \(limit) of \(cuts.count)" : ""
    return .init(
      heading: small.isEmpty
        ? "One of the smallest failure combinations that cause an outage"
        : "Single and double failures that cause an outage" + more,
      key: "cuts",
      columns: [("failed components", "lost"), ("size", "size"), ("probability", "probability")],
      rows: Array(rows))
  }

  private static let formulas: [Calculation.Formula] = [
    .init("in series: a · b; in parallel: 1 - (1 - a) (1 - b); exact even if components repeat"),
    .init("k of n: sum over i = k...n of C(n, i) a^i (1 - a)^(n - i), for identical components"),
    .init("shared cause c of a: a is up only if both a and c are up; c is counted once"),
    .init(
      "contribution of a component = unavailability - unavailability if that component never fails"),
    .init("a month is a twelfth of 365.25 days: 43,830 minutes"),
  ]
}
