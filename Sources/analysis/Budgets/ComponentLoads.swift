import SystemGraph

extension BudgetSheet {
  /// The peak requests and messages per second that the operations send to each store and service, by its name.
  /// A rate that the spec omits counts as zero, and is listed in the estimate's `missing`.
  package static func requestRates(in graph: Graph) -> [String: Estimate] {
    let model = LoadModel(graph)
    var rates: [String: Estimate] = [:]
    for operation in graph.operations {
      let runs = model.runs(of: operation, .peak)
      for access in model.plan(of: operation).accesses {
        rates[access.store.name, default: .zero] += runs * model.share(access.misses, .peak)
      }
      // The loop below counts the requests of a service that other operations call.
      if let service = operation.service,
        !operation.consumes.isEmpty || model.callers(of: service).isEmpty
      {
        rates[service.name, default: .zero] += model.executions(of: operation, .peak)
      }
      for broker in operation.publishes.compactMap(\.store) {
        rates[broker.name, default: .zero] +=
          model.executions(of: operation, .peak) * model.events(perRunOf: operation)
      }
    }
    for service in graph.services {
      for caller in model.callers(of: service) {
        rates[service.name, default: .zero] +=
          model.executions(of: caller, .peak) * model.itemsPerRun(of: caller)
          * model.calls(from: caller, to: service, .peak)
      }
    }
    return rates
  }
}
