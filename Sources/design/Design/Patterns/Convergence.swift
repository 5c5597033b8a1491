import Analysis
import SystemGraph
import SystemModel
import YAMLDocument

/// How the copies of an item converge if several places write it without waiting for each other.
enum Convergence {
  /// Supplies the values for the option's texts, for an item that several regions write.
  static let rewrite: Rewrite = { name, _, workload in
    workload.graph.item(name).map { figures(of: $0, in: workload.graph) }
  }

  /// Pins each client to one replica, which orders the writes by the operation's version vectors.
  static let causalOrder: Rewrite = { name, sketch, workload in
    guard let operation = workload.graph.operation(name),
      workload.needs(of: operation).consistency.contains(where: { $0.implies(.causal) })
    else { return [:] }
    if operation.stores.contains(where: { sketch.placement(of: $0.name)?.merges == true }) {
      sketch.operations[name].fill(["session_by": "sticky"])
    }
    return [:]
  }

  /// The seconds for which a delete must be remembered: twice the longest outage, and at least a month.
  static func tombstoneLifetime(in graph: Graph) -> Double {
    max(30, (2 * (longestOutage(in: graph) ?? 0) / 86400).rounded(.up)) * 86400
  }

  private static func longestOutage(in graph: Graph) -> Double? {
    graph.description.topology?.value.links.values.compactMap { $0.outage?.value.inSeconds }.max()
  }

  static func figures(of item: DataNode, in graph: Graph) -> Figures {
    let value = item.value
    let type =
      value.type?.value.rawValue
      ?? (value.dataClass?.value == .collaborativeDocument ? "sequence" : "register")

    let rule =
      switch value.conflict?.value {
      case _ where item.onlyAccumulates: "appended"
      case nil where item.changesByAmounts: "deltas"
      case .merge: "merged-\(type)"
      case .lastWriterWins: "latest"
      case .reject: "rejected"
      case .application: "resolved"
      case nil: item.isEscrowed ? "merged-counter" : "unmerged"
      }
    let invariant =
      item.isEscrowed
      ? "escrow" : item.isBounded ? "bounded" : item.isContended ? "contended" : "free"
    return [
      rule: "", invariant: "", "outage": longestOutage(in: graph).map(timeText),
      "tombstones": timeText(tombstoneLifetime(in: graph)),
      "skew": graph.description.topology?.value.clocks?.value.maxOffset.map {
        timeText($0.value.inSeconds)
      },
    ]
  }
}
