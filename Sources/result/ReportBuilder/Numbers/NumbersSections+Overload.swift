import Analysis
import Budgets
import SystemGraph

extension NumbersSections {
  /// For each operation, the zone and region outages in which its service exceeds a capacity
  /// budget.
  var overloadingFailures: [String: Set<FailureKey>] {
    var failures: [String: Set<FailureKey>] = [:]
    for budget in analysis.budgets.budgets where budget.status == .over {
      guard budget.loss == "zone" || budget.loss == "region" else { continue }
      let operation = budget.subject as? OperationNode
      guard let service = operation?.service ?? budget.subject as? ServiceNode else { continue }
      let keys = service.places.map { place in
        budget.loss == "zone"
          ? FailureKey(kind: .zone, name: place.description)
          : FailureKey(kind: .region, name: place.region)
      }
      for affected in operation.map({ [$0] }) ?? service.operations {
        failures[affected.name, default: []].formUnion(keys)
      }
    }
    return failures
  }
}
