import TextFormatting
import Analysis
import Budgets
import Knowledge
import SystemGraph
import SystemModel

/// The constraints of the whole system, and the limits of services.
extension NeedsTable {
  func constraint(_ need: StatedNeed) -> Answer? {
    let cost = target.score.cost
    switch need.key {
    case "budget":
      guard let conclusion = cost.conclusion(in: analysis.facts) else { return nil }
      if conclusion.holds, let names = codes(target.declined.map(\.operation)) {
        return .notDesigned(
          "The estimate of \(dollarText(cost.total)) a month leaves out \(names).")
      }
      var missed = Answer(conclusion)
      guard conclusion.status == .notMet else { return missed }
      if let line = cost.lines.max(by: { $0.dollars < $1.dollars }), !line.name.isEmpty,
        let charge = line.charges.max(by: { $0.dollars < $1.dollars })
      {
        missed.how +=
          " The largest part is \(code(line.name)), with \(dollarText(charge.dollars)) for \(charge.text)."
      }
      missed.how += target.remedy(for: need.key)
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
    default: return result(of: need) ?? .notDesigned("dsdesign reads keys, and not text.")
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
