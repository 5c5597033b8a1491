import Diagnostics
import Knowledge
import SystemModel

extension StoreNode {
  /// Whether the catalog identifies the store as a managed service, so that the provider controls
  /// its tooling and timeouts.
  package var isService: Bool {
    product?.managed == .only
      || product?.setting(named: "service") != nil
        && ![nil, "none"].contains(value.settings?.value["service"]?.text)
  }

  package var isManaged: Bool {
    isService || product?.platform != nil || value.run.deployment?.value.isManaged == true
  }

  /// What the catalog says about a capability, under the store's settings.
  package func capability(_ name: Capability) -> StoreCapability? {
    guard var found = product?.capability(name, of: record, settings: settings) else { return nil }
    if let fact = name.fact { found.isOffered = provided[fact].map { $0 == "true" } }
    return found
  }

  /// Whether the store has a capability; `nil` if that is unknown.
  package func offers(_ name: Capability) -> Bool? { capability(name)?.isOffered }

  /// Whether the store has no single leader that users can read from or fail over.
  package var isLeaderless: Bool {
    product == nil
      ? provided.has(.multiWriter) || scheme.tolerance == .quorum : offers(.leader) == false
  }

  /// Whether the product has no way to implement the guard.
  package func lacks(_ kind: GuardKind) -> Bool {
    guard let product else { return kind == .rowLock && self.kind != nil && self.kind != .sql }
    // Count conditional writes as supported even if they are unsafe as configured. Other rules
    // report that.
    var hasConditions: Bool {
      capability(.conditionalWrites).map { $0.isOffered == true || $0.name != nil } == true
    }
    let hasRows = ![.queue, .log, .object].contains(product.family)
    return switch kind {
    case .rowLock: offers(.rowLocks) == false
    case .compareAndSet: offers(.conditionalWrites) == false && !hasConditions
    case .uniqueIndex: offers(.uniqueConstraints) == false && (!hasConditions || isAnalytical)
    case .constraint:
      !hasRows || offers(.uniqueConstraints) == false && (!hasConditions || isAnalytical)
    case .serializable: !hasRows || offers(.transactions) == false && !hasConditions
    default: false
    }
  }

  fileprivate func lacksOutbox(with write: OperationPlan.ItemAccess) -> Bool {
    guard let outbox = capability(.outbox) else { return false }
    return outbox.isOffered == false
      || outbox.exclusions.contains {
        switch $0 {
        case .conditionalWrite:
          ![nil, .unguarded, .singleWriter].contains(write.effectiveGuard.value)
            || write.update.value == .insertIfAbsent
        case .counter: [.increment, .decrement].contains(write.update.value)
        }
      }
  }

  /// Whether a publisher reads and then writes an item, and so needs a conditional write that no outbox row can join.
  package var needsWriteWithoutOutbox: Bool {
    capability(.outbox)?.exclusions.contains(.conditionalWrite) == true
      && writers.contains { writer in
        !writer.publishes.isEmpty
          && writer.writes.contains { $0.home === self && writer.reads.contains(identical: $0) }
      }
  }

  private var isAnalytical: Bool { product?.family == .analytics }
}

extension OperationNode {
  /// The stores and brokers that the operation's `settings` can apply to.
  package var configuredStores: [StoreNode] {
    unique(stores + publishes.compactMap(\.store) + consumes.compactMap(\.store))
  }

  /// A declared guard that none of the stores it could apply to supports.
  package var unsupportedGuard: (kind: GuardKind, stores: [StoreNode])? {
    var declared: [(guardKind: Stated<GuardKind>, store: StoreNode)] = []
    for step in plan.steps {
      let locked = step.guardKind.value == .rowLock ? step.reads : []
      let uses = step.writes.map { ($0.guardKind, $0) } + locked.map { (step.guardKind, $0) }
      for (guardKind, access) in uses {
        if let stated = guardKind.stated, let store = access.primary {
          declared.append((stated, store))
        }
      }
    }
    for (guardKind, store) in declared where store.lacks(guardKind.value) {
      let stores = unique(declared.filter { $0.guardKind.span == guardKind.span }.map(\.store))
      if stores.allSatisfy({ $0.lacks(guardKind.value) }) { return (guardKind.value, stores) }
    }
    return nil
  }

  /// Whether none of the stores that the operation writes can commit the event with that write.
  package func lacksOutbox(for publication: OperationPlan.Publication) -> Bool {
    // If a step commits separately and publishes the event, consider only that step's writes.
    let step = plan.steps.first { step in
      step.transaction.value == nil && !step.writes.isEmpty
        && step.publishes.contains { $0.entry.nameSpan == publication.entry.nameSpan }
    }
    let writes = step?.writes ?? plan.writes
    let stores = writes.flatMap(\.authoritativeStores)
    return !stores.isEmpty
      && stores.allSatisfy { store in
        store !== publication.store
          && writes.contains {
            $0.authoritativeStores.contains(identical: store) && store.lacksOutbox(with: $0)
          }
      }
  }

  /// Whether the consumer counts on a redelivery that its broker never makes.
  package func lacksRedelivery(of consumption: OperationPlan.Consumption) -> Bool {
    let isExpected =
      consumption.entry.value.delivery.map { $0.value != .atMostOnce }
      ?? (consumption.ack.value == .afterProcessing)
    return isExpected && consumption.store.map(effectiveStore)?.offers(.redelivery) == false
  }
}
