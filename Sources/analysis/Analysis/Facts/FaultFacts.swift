import Expressions
import FactDefinitions
import Knowledge
import SystemGraph

/// Exposes `FaultMatrix` as facts: what depends on each component, and what its failure affects.
enum FaultFacts {
  static let operation: [ComputedFact<Located<OperationNode>>] = [
    .init(
      "required_calls", .list(.record("service")),
      "The services that it calls and cannot do without."
    ) {
      guard !$0.node.calls.isEmpty else { return .list([]) }
      let optional = $0.node.optionalComponents + $0.node.ignoredComponents
      return .records($0.node.calls.filter { !optional.contains(identical: $0) }.map(\.record))
    },
    .init(
      "stale_when_isolated", .list(.record("store")),
      "The consensus stores whose isolated leader can answer its reads with stale data."
    ) { .records($0.node.readStores.filter($0.node.readsStaleFromIsolatedLeader).map(\.record)) },
    .init(
      "waits_forever", .bool, "Neither a timeout nor a heartbeat ends its wait for a dependency."
    ) { .bool($0.node.callTimeout == .endless) },
    .init(
      "on_hang", .string,
      "Its worst state while one direct dependency hangs: degraded, paused, down, blocked, or waits if `call_timeout` is not specified."
    ) { located in
      let node = located.node
      guard node.callTimeout != nil else { return .string("waits") }
      let hang = FaultEffect(state: .blocked, path: [])
      let isOptional = node.dependencies.allSatisfy(\.isOptional)
      return .string("\(node.reaction(to: hang, isOptional: isOptional).state)")
    },
  ]

  static let storeFields = [
    RecordField(
      name: "required_by", type: .list(.record("operation")),
      meaning: "The entries of `operations` that cannot do without the store."),
    RecordField(
      name: "dependents", type: .list(.record("operation")),
      meaning: "Its `operations`, and those that need it for a lock or through `depends_on`."),
    RecordField(
      name: "quorum_users", type: .list(.record("operation")),
      meaning:
        "The operations that need its write quorum: its writers, the holders of its locks and, if it uses consensus, those that need it through `depends_on`."
    ),
  ]

  static let service: [ComputedFact<Located<ServiceNode>>] = [
    .init(
      "checked", .list(.string),
      "The stores and services that a deep health check queries: its `checks`, or else `depends_on`."
    ) { .texts(HealthCheckTarget.queried(by: $0.node, in: $0.graph).map(\.name)) },
    .init(
      "slow_checked_stores", .list(.string),
      "The entries of `checked` whose automatic failover takes longer than the check takes to fail."
    ) {
      .texts(
        HealthCheckTarget.all(of: $0.node, in: $0.graph).filter(\.failsOverTooSlowly).map(
          \.node.name))
    },
  ]

  static let serviceFields = [
    RecordField(
      name: "coordination_outages", type: .list(.string),
      meaning:
        "For each coordination store whose outage stops one of its operations, the causal path.")
  ]

  static func fill(_ graph: Graph, from matrix: FaultMatrix) {
    let indirect = IndirectDependencies(graph)
    var holders: [ObjectIdentifier: [OperationNode]] = [:]
    var dependents: [ObjectIdentifier: [OperationNode]] = [:]
    for operation in graph.operations {
      if let store = operation.neededLockStore {
        holders[ObjectIdentifier(store), default: []].append(operation)
      }
      for node in indirect.of(operation) {
        dependents[ObjectIdentifier(node), default: []].append(operation)
      }
    }
    for store in graph.stores {
      let locking = holders[ObjectIdentifier(store)] ?? []
      let depending = dependents[ObjectIdentifier(store)] ?? []
      let all = store.readers + store.writers + store.messaging + locking + depending
      store.record.set("dependents", .records(unique(all).map(\.record)))
      let needingQuorum = store.writers + locking + (store.scheme.isConsensus ? depending : [])
      store.record.set("quorum_users", .records(unique(needingQuorum).map(\.record)))
      // Find the operations that cannot work without this store. If the store is a source of truth,
      // that includes every operation that uses it and declares no fallback or optional
      // dependencies.
      let users = unique(store.readers + store.writers + store.messaging).filter {
        store.isSourceOfTruth && $0.value.fallback == nil && !$0.value.optionalDependencies.isStated
          || !($0.optionalComponents + $0.ignoredComponents).contains(identical: store)
      }
      store.record.set("required_by", .records(users.map(\.record)))
    }
    var paths: [ObjectIdentifier: [String]] = [:]
    for store in graph.stores where store.role == .coordination {
      var seen: Set<ObjectIdentifier> = []
      for (operation, effect) in matrix.effects(of: ComponentFault(store, .down))
      where effect.state >= .paused {
        guard let id = operation.service.map({ ObjectIdentifier($0) }), seen.insert(id).inserted
        else { continue }
        paths[id, default: []].append(effect.path.map(ValueText.marked).joined(separator: " → "))
      }
    }
    for service in graph.services {
      service.record.set("coordination_outages", .texts(paths[ObjectIdentifier(service)] ?? []))
    }
  }
}
