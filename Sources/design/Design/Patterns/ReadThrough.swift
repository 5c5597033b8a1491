import TextFormatting
import Analysis
import SystemGraph
import SystemModel
import YAMLDocument

/// Calls a service only if the operation's copy of its data is missing or too old.
enum ReadThrough {
  static let rewrite: Rewrite = { name, sketch, workload in
    guard let operation = workload.graph.operation(name),
      let (copy, service) = operation.readThrough
    else { return nil }
    let ratio = hitRatio(for: service, in: workload.facts)
    if let ratio, let calls = sketch.operations[name].take("calls") {
      sketch.operations[name]["steps"] = [
        ["do": "fetch", "calls": calls, "hit_ratio": .text(ratio)]
      ]
    }
    sketch.data[copy.name].fill(["pruned": "true"])
    let lifetime = [copy.value.expiresAfter?.value.inSeconds, operation.stalenessBound].compactMap(
      \.self
    ).min()
    return [
      "copy": code(copy.name), "callee": code(service.name), "lifetime": lifetime.map(timeText),
      "ratio": ratio,
    ]
  }

  /// The hit ratio that keeps the calls within the quota, as a percentage; `nil` if the calls
  /// already fit, or if no hit ratio would be enough.
  private static func hitRatio(for service: ServiceNode, in facts: FactBase) -> String? {
    func rate(cached: Bool) -> Double {
      unique(service.callers).filter { ($0.readThrough?.service === service) == cached }.reduce(0) {
        $0 + facts.budgets.callRate(of: $1, to: service)
      }
    }
    guard let limit = service.value.rateLimit?.value.magnitude,
      case let room = limit - rate(cached: false), room > 0, rate(cached: true) > room
    else { return nil }
    return "\(Int((100 * (1 - room / rate(cached: true)) - 1e-9).rounded(.up)))%"
  }
}

extension OperationNode {
  /// The expiring copy of a callee's data that the operation reads and fills.
  fileprivate var readThrough: (copy: DataNode, service: ServiceNode)? {
    guard value.steps.isEmpty, effects.isEmpty, calls.count == 1 else { return nil }
    return writes.first {
      reads.contains(identical: $0) && $0.value.expiresAfter != nil
        && $0.value.derivedFrom.values == [calls[0].name]
    }.map { ($0, calls[0]) }
  }
}
