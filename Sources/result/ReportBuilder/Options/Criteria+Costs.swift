import Analysis
import Budgets
import Design
import TextFormatting
import Markup
import SystemGraph
import SystemModel

/// The load on each component, what the team must operate, and the price.
extension Criteria {
  /// The criteria for load. Higher load alone is no reason to prefer another design, because an
  /// overload is reported as a finding.
  var loads: [Criterion] {
    let all = graphs.map(BudgetSheet.requestRates)
    func text(_ rate: Estimate) -> String {
      guard rate.high > 0 else { return "an unknown rate" }
      let bound = !rate.missing.isEmpty ? "at least " : rate.isExact ? "" : "up to "
      return bound + Unit.perSecond.text(rate.high)
    }
    let shared = components.map { name in
      let code = MarkdownText.code(name)
      let least = all.map { $0[name]?.high ?? 0 }.min() ?? 0
      let values = all.map { rates -> Criterion.Value in
        guard let rate = rates[name] else {
          return .init(cell: "none", sentence: "It sends no requests to \(code).", harm: [:])
        }
        return .init(
          cell: text(rate),
          sentence: rate.high > least
            ? "It raises the requests to \(code) from \(Unit.perSecond.text(least)) to \(text(rate))."
            : all.contains { $0[name] == nil }
              ? "It sends requests to \(code)."
              : "It sends fewer requests to \(code): \(text(rate)).",
          harm: ["use": 1, "rate": rate.high], isDecisive: false)
      }
      return Criterion(
        title: "Requests to \(code)", gain: "less load on \(code)",
        values: values,
        tolerance: Set(graphs.map { isCached(name, in: $0) }).count > 1 ? 1 : Self.estimateTolerance
      )
    }
    let own = all.map { rates -> Criterion.Value in
      let texts = rates.filter { !components.contains($0.key) && $0.value.high > 0 }
        .sorted { ($1.value.high, $0.key) < ($0.value.high, $1.key) }
        .map { "\(text($1)) to \(MarkdownText.code($0))" }
      return .init(cell: texts.isEmpty ? "–" : Phrasing.subjects(texts, limit: 3) { $0 })
    }
    return (shared + refills + backlogs).filter(\.separates)
      + [Criterion(title: "Requests to other components", gain: nil, values: own)]
  }

  /// Whether a cache serves reads of a store. If only some designs have one, any load that it saves counts.
  private func isCached(_ name: String, in graph: Graph) -> Bool {
    graph.operations.contains { operation in
      operation.readStores.contains { $0.name == name }
        && operation.readStores.contains { $0.role == .cache }
    }
  }

  private var backlogs: [Criterion] {
    operations.map { name in
      let code = MarkdownText.code(name)
      let values = analyses.map { analysis -> Criterion.Value in
        guard let seconds = analysis.budgets.drainTimes[name], seconds.isFinite else {
          return .init(cell: "–")
        }
        return .init(
          cell: timeText(seconds), sentence: "\(code) drains its backlog in \(timeText(seconds)).",
          harm: ["": seconds], isDecisive: false)
      }
      return Criterion(
        title: "Drain time of \(code)", gain: "a shorter backlog", goal: .latency, values: values,
        tolerance: Self.estimateTolerance)
    }
  }

  /// The criteria for the load that caches put on their origin. Each popular entry is reloaded once
  /// per TTL, so the load is inversely proportional to the TTL.
  private var refills: [Criterion] {
    func lifetimes(_ name: String) -> [Double] {
      graphs.compactMap { $0.store(name)?.value.cache?.value.timeToLive?.value }
        .filter { $0 > .zero && $0 < .endless }.map(\.inSeconds)
    }
    let caches = components.filter { lifetimes($0).count == designs.count }
    return caches.groups(by: lifetimes).map { alike in
      let (all, subject) = (lifetimes(alike[0]), names(alike))
      let longest = all.max() ?? 0
      let values = all.map { ttl in
        Criterion.Value(
          cell: "every \(timeText(ttl))",
          sentence: ttl == longest
            ? "Entries in \(subject) expire only every \(timeText(ttl)), so the origin gets fewer requests."
            : "Entries in \(subject) expire every \(timeText(ttl)) instead of every \(timeText(longest)), so the origin gets up to \(ValueText.decimal(longest / ttl)) times as many requests.",
          harm: ["": 1 / ttl], isDecisive: false)
      }
      return Criterion(
        title: "Reloads by \(subject)", gain: "less load on the origin", values: values,
        tolerance: Self.estimateTolerance)
    }
  }

  /// The stores, services and background mechanisms that only some designs have.
  var operatingWork: Criterion {
    let all = designs.map(parts)
    let shared = Set(Self.common(all))
    let sharedReasons = Self.common(designs.map { $0.cost.lines.flatMap(\.burdens) })
    let (fewest, least) = (all.map(\.count).min(), designs.map(difficulties).min())
    let values = zip(designs, all).map { design, parts -> Criterion.Value in
      let own = parts.filter { !shared.contains($0) }
      let reasons = unique(design.cost.lines.flatMap(\.burdens)).filter {
        !sharedReasons.contains($0)
      }
      let why = reasons.isEmpty ? "" : " This option \(Phrasing.joined(reasons))."
      let list = Phrasing.subjects(own, limit: 4) { $0 }
      return .init(
        cell: own.isEmpty ? "none" : list,
        sentence: own.isEmpty
          ? "It adds no part to operate."
          : parts.count == fewest && difficulties(of: design) == least
            ? "It takes less work to operate: \(list)." : "The team must operate \(list).\(why)",
        harm: ["parts": Double(parts.count), "difficulties": Double(difficulties(of: design))],
        isDecisive: parts.count != fewest)
    }
    return Criterion(
      title: "Additional parts to operate", gain: "less operating work", goal: .simplicity,
      values: values)
  }

  /// The number of stores that are harder to operate than a familiar managed product.
  private func difficulties(of design: ComparedDesign) -> Int {
    design.cost.lines.count { !$0.burdens.isEmpty }
      + design.analysis.facts.graph.stores.count { $0.product == nil }
  }

  private func parts(of design: ComparedDesign) -> [String] {
    let graph = design.analysis.facts.graph
    let stores = design.stores.filter { graph.store($0.name)?.isInProcess == false }.map {
      "\(MarkdownText.code($0.name)) (\(MarkdownText.inline($0.product)))"
    }
    let services = graph.services.filter { !$0.isExternal && !hasUnequalServers }.map {
      "the service \(MarkdownText.code($0.name))"
    }
    let patterns = graph.operations.flatMap(\.publishes).map(\.via.value)
    let relays = [(PublishingPattern.outbox, "an outbox relay"), (.cdc, "a CDC connector")]
      .filter { patterns.contains($0.0) }.map(\.1)
    let purged = graph.stores.filter {
      [.beforeAck, .stream].contains($0.value.cache?.value.invalidation?.value)
    }
    let jobs = graph.operations.filter { $0.period != nil }.map {
      "the job \(MarkdownText.code($0.name))"
    }
    return stores + services + relays + jobs
      + (purged.isEmpty ? [] : ["the invalidation of \(names(purged.map(\.name)))"])
  }

  /// The monthly price difference, in dollars, that is too small to favor a design.
  private static let negligibleDollars = 100.0

  /// Whether only some designs have a server cost. If so, the comparison omits server costs.
  var hasUnequalServers: Bool { Set(designs.map { $0.serverCost == nil }).count > 1 }

  /// `nil` if a design has products that the user did not declare.
  var price: Criterion? {
    guard designs.allSatisfy(\.isPriced) else { return nil }
    let totals = designs.map { $0.cost.total - (hasUnequalServers ? $0.serverCost ?? 0 : 0) }
    let lowest = totals.min() ?? 0
    let values = totals.map { total in
      let range = CostEstimate.rangeText(total)
      let excess =
        total > lowest ? ", about \(dollarText(total - lowest)) more than the cheapest" : ""
      return Criterion.Value(
        cell: range, sentence: "It costs \(range) a month\(excess).", harm: ["": total],
        isDecisive: total > max(lowest * Self.estimateTolerance, lowest + Self.negligibleDollars))
    }
    return Criterion(
      title: "Monthly cost", gain: "a lower price", goal: .cost, values: values, tolerance: 1.1)
  }
}
