import Budgets
import Knowledge
import SystemGraph
import SystemModel

/// Every flow of data and every call between the parts of a system.
struct DataFlows {
  enum Part: Hashable {
    case clients
    case operation(String)
    case service(String)
    case store(String)
    /// A store's followers outside the region of its leader.
    case replicas(String)
    case lock(String)
  }

  /// The kinds of flow. If an edge has several kinds, the earliest case determines its label.
  enum Kind: Comparable {
    case outbox, relay, capture, publish, consume, poll, webhook, push, direct, miss, localRead
    case write, read, copy, replication, protection, lock, dependency, call

    var isAsynchronous: Bool {
      [.relay, .capture, .publish, .consume, .push, .copy, .replication].contains(self)
    }
    var carriesData: Bool { ![.protection, .lock, .dependency].contains(self) }
  }

  struct Flow: Hashable {
    let from: Part
    let to: Part
    let kind: Kind
    /// The name of the data item, event or operation that labels the flow, or an empty string.
    let subject: String
  }

  private(set) var all: [Flow] = []

  init(_ graph: Graph) {
    for operation in graph.operations { add(operation, in: graph) }
    for item in graph.data where item.writers.isEmpty {
      for source in item.value.derivedFrom.values.compactMap({ graph.item($0)?.home }) {
        for store in item.stores where !store.isCache {
          add(.store(source.name), .store(store.name), .copy, item.name)
        }
      }
    }
    for store in graph.stores where !store.followerRegions.isEmpty {
      add(.store(store.name), .replicas(store.name), .replication)
    }
    for node in graph.stores as [ComponentNode] + graph.services as [ComponentNode] {
      for needed in node.dependsOn { add(Self.part(node), Self.part(needed), .dependency) }
    }
    for lock in graph.coordination {
      if let store = lock.store { add(.lock(lock.name), .store(store.name), .lock) }
      for node in lock.protectedStores as [ComponentNode] + lock.protectedServices {
        add(.lock(lock.name), Self.part(node), .protection)
      }
    }
  }

  private static func part(_ node: ComponentNode) -> Part {
    node is StoreNode ? .store(node.name) : .service(node.name)
  }

  private mutating func add(_ from: Part, _ to: Part, _ kind: Kind, _ subject: String = "") {
    all.append(Flow(from: from, to: to, kind: kind, subject: subject))
  }

  private mutating func add(_ operation: OperationNode, in graph: Graph) {
    let (plan, own) = (operation.plan, Part.operation(operation.name))
    let steps = plan.steps + plan.errorSteps
    guard !operation.isServedByStores else { return addDirectAccess(by: operation) }
    addCallers(of: operation, in: graph)
    for write in steps.flatMap(\.writes) {
      for store in write.stores { add(own, .store(store.name), .write, write.item.name) }
    }
    for read in steps.flatMap(\.reads) + plan.cacheFills.reads {
      if operation.isRequest, read.cache.value?.isEdgeCache == true {
        addDirect(read, by: operation)
        continue
      }
      for store in unique(read.stores + [read.cache.value].compactMap(\.self)) {
        let isMiss = read.cache.value.map { $0 !== store } ?? false
        if isMiss, let cache = read.cache.value, cache.holdsEveryItem {
          add(.store(store.name), .store(cache.name), .copy, read.item.name)
        } else {
          add(.store(store.name), own, isMiss ? .miss : .read, read.item.name)
        }
        if operation.readsRemoteFollowers(of: store) {
          add(.replicas(store.name), own, .localRead, read.item.name)
        }
      }
    }
    if case .poll(let item, _) = plan.trigger, let store = item.home {
      add(.store(store.name), own, .poll, item.name)
    }
    for call in steps.flatMap(\.calls) + plan.cacheFills.calls {
      add(own, .service(call.service.name), .call)
    }
    addEvents(of: operation)
    if operation.value.pushes != nil { add(own, .clients, .push, operation.name) }
  }

  private mutating func addCallers(of operation: OperationNode, in graph: Graph) {
    guard operation.isRequest else { return }
    let own = Part.operation(operation.name)
    let callers = operation.value.calledBy.values.compactMap { graph.service($0.text) }
    for caller in callers {
      if caller.isExternal {
        add(.service(caller.name), own, .webhook, operation.name)
      } else if !caller.operations.contains(where: {
        $0.calls.contains { $0 === operation.service }
      }) {
        add(.service(caller.name), own, .call)
      }
    }
    let isInternal = !callers.isEmpty || operation.service?.callers.isEmpty == false
    if !isInternal || callers.isEmpty && !operation.value.from.isEmpty {
      add(.clients, own, .call)
    }
  }

  private mutating func addDirectAccess(by operation: OperationNode) {
    for store in operation.writtenStores {
      add(.clients, .store(store.name), .direct, operation.name)
    }
    for read in operation.plan.reads { addDirect(read, by: operation) }
  }

  private mutating func addDirect(_ read: OperationPlan.ItemAccess, by operation: OperationNode) {
    for store in read.stores {
      if let cache = read.cache.value, cache !== store {
        add(
          .store(store.name), .store(cache.name), cache.holdsEveryItem ? .copy : .miss,
          read.item.name)
      } else {
        add(.store(store.name), .clients, .direct, operation.name)
      }
    }
  }

  private mutating func addEvents(of operation: OperationNode) {
    let own = Part.operation(operation.name)
    for sent in operation.publishes {
      guard let broker = sent.store else { continue }
      let written = operation.plan.writes.compactMap(\.primary)
      let source = written.first { $0.role != .blob } ?? written.first
      if let source, sent.via.value == .outbox || sent.via.value == .cdc {
        if source === broker {
          add(own, .store(broker.name), .outbox, sent.event)
        } else {
          let kind = sent.via.value == .cdc ? Kind.capture : .relay
          add(.store(source.name), .store(broker.name), kind, sent.event)
        }
      } else {
        add(own, .store(broker.name), .publish, sent.event)
      }
    }
    for received in operation.consumes {
      if let broker = received.store { add(.store(broker.name), own, .consume, received.event) }
    }
  }
}

extension StoreNode {
  /// Whether the store is a CDN: a managed cache in front of an object store.
  fileprivate var isEdgeCache: Bool {
    product?.family == .cache && product?.managed == .only
      && data.allSatisfy { $0.home?.role == .blob }
  }

  /// The other regions to which a store with a single leader replicates.
  var followerRegions: [String] {
    guard value.per == nil, scheme.hasLeader, !scheme.isConsensus, !provided.has(.multiWriter),
      !data.contains(where: { $0.value.home != nil })
    else { return [] }
    return unique(nodes.holders.map(\.place.region)).filter { $0 != nodes.leader?.region }
  }
}

extension OperationNode {
  /// Whether clients use an object store or its cache without a service in between.
  var isServedByStores: Bool {
    isRequest && service == nil && calls.isEmpty && publishes.isEmpty && value.calledBy.isEmpty
      && stores.contains { $0.role == .blob }
      && stores.allSatisfy { $0.role == .blob || $0.isCache }
  }

  fileprivate func readsRemoteFollowers(of store: StoreNode) -> Bool {
    [.nearest, .follower].contains(value.readsFrom?.value)
      && service?.places.contains { store.followerRegions.contains($0.region) } == true
  }
}

extension StoreNode {
  /// Whether a cache is a complete copy, which no read misses.
  fileprivate var holdsEveryItem: Bool { value.cache?.value.hitRatio?.value.fraction == 1 }
}
