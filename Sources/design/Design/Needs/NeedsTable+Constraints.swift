import Analysis
import Budgets
import Knowledge
import SystemGraph
import SystemModel

/// The constraints of the whole system, and the limits of services.
extension NeedsTable {
  func constraint(_ need: StatedNeed) -> Answer? {
    let constraints = analysis.description.constraints?.value ?? Constraints()
    let cost = target.score.cost
    switch need.key {
    case "budget":
      guard let miss = target.score.misses.first(where: { $0.requirement == "budget" }) else {
        if let names = codes(target.declined.map(\.operation)) {
          return .notDesigned(
            "The estimate of \(dollarText(cost.total)) a month leaves out \(names).")
        }
        let isClose = CostEstimate.range(cost.total).high > constraints.budget?.value.dollars ?? 0
        return .met(
          "Estimated at \(dollarText(cost.total)) a month for stores and servers in the first year\(isClose ? ", but the top of the range is above the budget" : "")."
        )
      }
      var missed = answer(miss)
      let declared = target.source.facts.graph.services.filter {
        !$0.isExternal && !$0.operations.isEmpty && $0.value.existing == nil
      }
      if let servers = cost.lines.first(where: \.name.isEmpty)?.dollars, servers > cost.total / 4,
        let names = codes(declared.map(\.name))
      {
        missed.how +=
          " The servers are \(dollarText(servers)) of that. If \(names) already runs, set `existing: true`."
      }
      return missed
    case "managed_only":
      return codes(cost.selfHosted).map {
        .missed("\($0) must be self-hosted.")
      }
        ?? .met("Every store is a managed service.")
    case "residency":
      let allowed = constraints.residency.values.map(\.text)
      let outside = graph.stores.filter { store in
        let backups = store.value.backups?.value.at.values.map(\.region) ?? []
        let regions = store.allRegions.filter {
          analysis.description.topology?.value.regions[$0]?.value.kind == nil
        }
        return !(regions + backups).allSatisfy(allowed.contains)
      }
      return codes(outside.map(\.name)).map { .missed("\($0) keeps data elsewhere.") }
        ?? codes(graph.services.filter { $0.isExternal && !$0.callers.isEmpty }.map(\.name)).map {
          .yours(
            "Every store and backup is in those regions. Check where \($0) processes the data.")
        } ?? .met("Every store and backup is in those regions.")
    case "required":
      return codes(constraints.required.values.filter { analysis.stores(using: $0).isEmpty }).map {
        .missed("The design does not use \($0).")
      }
        ?? codes(constraints.required.values.flatMap(analysis.stores(using:))).map {
          .met("By \($0).")
        }
    case "forbidden":
      return codes(constraints.forbidden.values.flatMap(analysis.stores(using:))).map {
        .missed("\($0) uses a forbidden product.")
      } ?? .met("No store uses it.")
    default: return .notDesigned("dsdesign reads keys, and not text.")
    }
  }

  func answer(_ need: StatedNeed, of service: ServiceNode) -> Answer? {
    switch need.key {
    case "rate_limit", "destinations":
      let sum = budget(.rateLimit, of: [service] + service.callers)
      return sum?.status == .missed ? sum : step(for: service.name, topic: "call-limits")
    case "stands_in_for":
      return service.value.standsInFor.flatMap { step(for: $0.value.text, topic: "call-limits") }
    case "max_run_time": return budget(.runTime, of: service.operations)
    default: return nil
    }
  }
}
