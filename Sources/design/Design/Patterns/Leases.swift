import YAMLDocument
import Analysis
import Analysis
import SystemGraph
import SystemModel
import TextFormatting

/// Completes a lock or an election for which a new system states only the purpose.
enum Leases {
  /// The shortest and the usual lease, in seconds. A holder renews it after a third of its time.
  private static let term = (shortest: 3.0, usual: 15.0)

  /// Keeps the lease in a row of a store that can check it in the transaction of a write.
  static let inRow: Rewrite = { name, sketch, workload in
    guard let lock = openLock(name, workload) else { return nil }
    let stores = protectedStores(of: lock, workload) + workload.graph.stores
    guard let store = stores.first(where: { ordersWrites($0, sketch) }) else { return nil }
    sketch.tree.rest.fill(["coordination": [name: ["mechanism": "database-row"]]])
    return declare(lock, in: store.name, &sketch, workload)
  }

  /// Keeps the lease in a coordination store, and adds one if there is none.
  static let inCoordinationStore: Rewrite = { name, sketch, workload in
    guard let lock = openLock(name, workload),
      let store = sketch.supportingStore(
        ["coordination"], role: "coordination", in: [workload.input.regions[0]], workload)
    else { return nil }
    return declare(lock, in: store, &sketch, workload)
  }

  private static func openLock(_ name: String, _ workload: Workload) -> CoordinationNode? {
    guard workload.input.isNew else { return nil }
    return workload.graph.coordination.first {
      $0.name == name && $0.value.store == nil && $0.value.mechanism == nil
    }
  }

  private static func holders(of lock: CoordinationNode, _ workload: Workload) -> [OperationNode] {
    workload.graph.operations.filter { $0.plan.lock.value === lock }
  }

  private static func protectedStores(of lock: CoordinationNode, _ workload: Workload)
    -> [StoreNode]
  {
    unique(lock.protectedStores + holders(of: lock, workload).flatMap(\.writtenStores))
  }

  private static func ordersWrites(_ store: StoreNode, _ sketch: Sketch) -> Bool {
    guard let placement = sketch.placement(of: store.name) else { return false }
    return placement.archetype.replication == nil && !placement.merges
      && !placement.layout.has(.separate) && placement.offers("transactions")
  }

  private static func declare(
    _ lock: CoordinationNode, in store: String, _ sketch: inout Sketch, _ workload: Workload
  ) -> Figures {
    let holders = holders(of: lock, workload)
    let protected = protectedStores(of: lock, workload).map(\.name)
    // Make the lease outlast a process pause, but limit it to half of the required recovery time,
    // because a new holder must wait for it to expire.
    let pause = workload.input.topology.pauses?.value.max?.value.inSeconds ?? 0
    let recovery = holders.compactMap { $0.plan.requirements.recoveryTime?.value.inSeconds }.min()
    let wanted = min(max(term.usual, 3 * pause), (recovery ?? .infinity) / 2)
    let renewal = (max(term.shortest, wanted) / 3).rounded(.down)
    let lease: YAMLValue = [
      "ttl": .time(3 * renewal), "renew_every": .time(renewal), "clock": "server",
    ]
    let isFenced = lock.value.purpose?.value != .efficiency && !protected.isEmpty
    let keys: YAMLValue = [
      "store": .text(store), "lease": lock.value.lease == nil ? lease : nil,
      "fencing": isFenced ? "token" : nil,
      "protects": isFenced && lock.value.protects.isEmpty ? .texts(protected) : nil,
      "on_loss": "exit",
    ]
    sketch.tree.rest.fill(["coordination": [lock.name: keys]])
    return load(on: lock, in: workload.facts)
  }

  /// The runs that hold the lock at once by Little's law, and the key of their data, if one lock is too few.
  static func load(on lock: CoordinationNode, in facts: FactBase) -> Figures {
    for holder in facts.graph.operations
    where holder.plan.lock.value === lock && lock.value.purpose?.value != .leaderElection {
      guard
        let hold = holder.value.duration?.value.percentiles.entries.first?.duration.value.inSeconds,
        case let runs = facts.budgets.rate(of: holder) * hold, runs > 1,
        let key = holder.writes.lazy.compactMap(\.value.key).first
      else { continue }
      return [
        "holder": holder.label, "hold": timeText(hold),
        "rate": rateText(facts.budgets.rate(of: holder)),
        "runs": countText(Double(whole(runs))), "key": code(key.value),
      ]
    }
    return ["single": ""]
  }
}
