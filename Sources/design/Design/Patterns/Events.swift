import TextFormatting
import Knowledge
import SystemGraph
import SystemModel
import YAMLDocument

/// Routes the events for which the spec names no broker.
struct Events {
  private let workload: Workload
  private var senders: [String: [OperationNode]] = [:]
  private var receivers: [String: [OperationNode]] = [:]
  private var open: [String] = []

  /// The highest event rate, per second, for which a polled table can replace a broker.
  private static let tableLimit = 1000.0
  /// The events per second that one relay is planned to move from an outbox to a broker.
  private static let relayLimit = 2000.0
  /// The longest time, in seconds, for which a handler may lock its event's row. A slower handler
  /// leases the row instead.
  private static let quickHandler = 2.0
  /// The handler duration, in seconds, above which a consumer extends its message's deadline.
  private static let longHandler = 10.0

  /// Routes each event through a polled database table if possible, and otherwise through a broker.
  static let inTables: Rewrite = { _, sketch, workload in
    Events(workload).route(usingTables: true, kinds: ["queue", "log"], &sketch)
  }
  static let inQueue: Rewrite = { _, sketch, workload in
    Events(workload).route(usingTables: false, kinds: ["queue"], &sketch)
  }
  static let inLog: Rewrite = { _, sketch, workload in
    Events(workload).route(usingTables: false, kinds: ["log"], &sketch)
  }

  /// Says whether a consumer may overtake a failed event; `nil` if the spec already decides its dead letters.
  static let deadLetters: Rewrite = { name, sketch, workload in
    guard let operation = workload.graph.operation(name),
      operation.consumes.contains(where: { $0.entry.value.deadLetter == nil })
    else { return nil }
    return [workload.needs(of: operation).ordering == "none" ? "unordered" : "ordered": ""]
  }

  private init(_ workload: Workload) {
    self.workload = workload
    for operation in workload.graph.operations {
      for event in operation.publishes { senders[event.event, default: []].append(operation) }
      for event in operation.consumes { receivers[event.event, default: []].append(operation) }
      open += operation.publishes.filter { $0.entry.value.to == nil }.map(\.event)
      open += operation.consumes.filter { $0.entry.value.from == nil }.map(\.event)
    }
    open = unique(open)
  }

  /// The events per second after a year of growth. A consumer receives every event, so its stated
  /// rate takes precedence over the sum of the senders' rates.
  private func rate(of event: String) -> Double {
    let stated = receivers[event]?.filter { $0.consumes.count == 1 }.compactMap {
      $0.value.rate?.value.perSecond
    }.max()
    return workload.growth
      * (stated ?? (senders[event] ?? []).reduce(0) { $0 + workload.rate(of: $1) })
  }

  /// The transactional store that every sender of an event writes, so that the event can be
  /// inserted in the same transaction; `nil` if there is none, or if a sender also writes another
  /// store that is not a blob store.
  private func table(for event: String, _ sketch: Sketch) -> StoreNode? {
    let sources = (senders[event] ?? []).map { $0.writtenStores.filter { $0.role != .blob } }
    guard let store = sources.first?.first,
      sources.allSatisfy({ $0.count == 1 && $0[0] === store }),
      store.provided.has(.transactions)
    else { return nil }
    return store
  }

  private func route(usingTables: Bool, kinds: [String], _ sketch: inout Sketch) -> Figures? {
    let input = workload.input
    var routes: [String: String] = [:]
    let declared = workload.graph.stores.first {
      $0.role == .broker && $0.value.legacy?.value != true
    }
    let isAsked = ["queue", "log"].compactMap(input.catalog.archetype(_:)).contains {
      $0.products.contains(where: input.isRequired)
    }
    var tableQueueRate = 0.0
    for event in open {
      let stated =
        (senders[event] ?? []).flatMap(\.publishes).filter { $0.event == event }.compactMap(\.store)
        + (receivers[event] ?? []).flatMap(\.consumes).filter { $0.event == event }.compactMap(
          \.store)
      routes[event] = stated.first?.name
      guard routes[event] == nil, let store = table(for: event, sketch) else { continue }
      // No other service may poll a table of the owner's store.
      if let owner = sketch.owners[store.name],
        receivers[event]?.contains(where: { $0.service?.name ?? owner != owner }) == true
      {
        continue
      }
      // A device, state machine engine or ledger has its own event log, so it needs no broker.
      let isOwnLog =
        store.isLedger
        || [.device, .engine].contains(sketch.placement(of: store.name)?.archetype.kind)
      if isOwnLog
        || usingTables && declared == nil && !isAsked
          && tableQueueRate + rate(of: event) <= Self.tableLimit
      {
        routes[event] = store.name
        tableQueueRate += isOwnLog ? 0 : rate(of: event)
      }
    }
    let inTables = open.filter { routes[$0].flatMap(workload.graph.store)?.isSourceOfTruth == true }
    var rest = open.filter { routes[$0] == nil }
    // Reject the table option if no event uses a table, since it then equals a broker option.
    if usingTables, inTables.isEmpty { return nil }
    let brokered = rest
    // Route long jobs to a separate queue, because a log runs only one handler per partition.
    let jobs = rest.filter {
      receivers[$0]?.count == 1 && receivers[$0]?[0].duration?.inSeconds ?? 0 > Self.longHandler
    }
    var queue: String?
    if declared == nil, !isAsked, kinds.contains("log"), !jobs.isEmpty, jobs.count < rest.count {
      queue = sketch.supportingStore(
        ["queue"], role: "broker", in: regions(of: jobs, sketch), workload)
      for job in jobs { routes[job] = queue }
      rest.removeAll { routes[$0] != nil }
    }
    let rate = rest.reduce(0) { $0 + self.rate(of: $1) }
    var broker = declared.flatMap { input.openStores.contains($0.name) ? nil : $0.name }
    if broker == nil, !rest.isEmpty || declared != nil {
      // A queue suffices only if it can carry the rate and no event has several consumers.
      let fitsQueue =
        rate <= input.catalog.archetype(.queue)?.envelope[.writes] ?? 0
        && rest.allSatisfy { receivers[$0]?.count ?? 0 < 2 }

      broker =
        sketch.supportingStore(
          kinds.filter { $0 != "queue" || fitsQueue || declared != nil || isAsked }, role: "broker",
          in: regions(of: rest, sketch), workload) ?? declared?.name
      if broker == nil { return nil }
    }
    for event in open {
      guard let store = routes[event] ?? broker else { continue }
      for sender in senders[event] ?? [] {
        let key = sender.writes.lazy.compactMap { $0.value.key?.value }.first ?? "entity-id"
        let isOutbox = inTables.contains(event)
        sketch.fill(
          "publishes", event, of: sender.name,
          ["to": .text(store), "via": isOutbox ? "outbox" : nil, "key": .text(key)])
      }
      for receiver in receivers[event] ?? [] { consume(event, in: receiver, from: store, &sketch) }
    }
    let inLedger = inTables.filter { routes[$0].flatMap(workload.graph.store)?.isLedger == true }
    let plain = inTables.filter {
      !inLedger.contains($0) && sketch.placement(of: routes[$0])?.archetype.kind != .engine
    }
    let polling = unique(plain.flatMap { receivers[$0] ?? [] })
    let slow = polling.filter {
      !$0.calls.isEmpty || $0.duration?.inSeconds ?? 0 > Self.quickHandler
        || $0.consumes.contains { sketch.placement(of: routes[$0.event])?.hasRowLocks == false }
    }

    let relayed = brokered.filter {
      table(for: $0, sketch).map { sketch.placement(of: $0.name)?.archetype.kind != .memory }
        == true
    }
    let relayRate = relayed.reduce(0) { $0 + self.rate(of: $1) }
    let logged = sketch.placement(of: broker)?.archetype.kind == .log ? rest : []
    let concurrent = unique(logged.flatMap { receivers[$0] ?? [] }).filter {
      !$0.calls.isEmpty || handlerTime(of: $0) > Self.quickHandler
    }
    let long = unique(brokered.filter { !logged.contains($0) }.flatMap { receivers[$0] ?? [] })
      .filter {
        handlerTime(of: $0) > Self.longHandler
      }
    return [
      "relays": relayRate > Self.relayLimit ? "\(whole(relayRate / Self.relayLimit))" : nil,
      "relayed": rateText(relayRate), "each": rateText(Self.relayLimit),
      "long": codes(long.map(\.name)), "concurrent": codes(concurrent.map(\.name)),
      "visibility": long.map(lease).max().map(timeText),
      "quick": codes(polling.filter { !slow.contains(identical: $0) }.map(\.name)),
      "slow": codes(slow.map(\.name)),
      "ordered": codes(polling.filter { workload.needs(of: $0).ordering != "none" }.map(\.name)),
      "lease": slow.map(lease).min().map(timeText),
      "tabled": codes(plain), "tables": codes(unique(plain.compactMap { routes[$0] })),
      "outside": codes(plain.filter { receivers[$0] == nil }),
      "resent": relayed.isEmpty ? nil : "",
      "reordered": codes(
        rest.filter { event in
          receivers[event]?.contains { workload.needs(of: $0).ordering != "none" } == true
            && table(for: event, sketch).flatMap { sketch.placement(of: $0.name) }?.hasSinglePrimary
              == false
        }),
      "jobs": codes(jobs), "queue": queue.map(code), "brokered": codes(rest),
      "broker": broker.map(code),
    ]
  }

  /// The regions in which some events are sent and handled.
  private func regions(of events: [String], _ sketch: Sketch) -> [String] {
    let input = workload.input
    let users = events.flatMap { (senders[$0] ?? []) + (receivers[$0] ?? []) }
    let stores = users.flatMap(\.stores).filter { $0.role != .blob }
    // A request that only publishes can continue in a partition if its own region has a broker.
    let local = users.filter {
      $0.isRequest && $0.writes.isEmpty && $0.plan.requirements.onPartition?.value == .continue
    }
    let regions = unique(
      stores.flatMap { sketch.placement(of: $0.name)?.regions ?? $0.allRegions }
        + (stores.isEmpty ? users : local).flatMap(input.entries)
    ).filter(input.regions.contains)
    return regions.isEmpty ? [input.regions[0]] : regions
  }

  private func handlerTime(of receiver: OperationNode) -> Double {
    receiver.duration?.inSeconds ?? receiver.calls.reduce(0) { $0 + $1.timeout }
  }

  /// The seconds for which a consumer claims an event. A long handler renews its claim, and that of
  /// a crashed worker must expire before the deadline.
  private func lease(of receiver: OperationNode) -> Double {
    let seconds = handlerTime(of: receiver)
    let deadline = receiver.plan.requirements.deadline?.value.inSeconds ?? .infinity
    return min(
      seconds > Self.longHandler ? min(3 * seconds, 60) : 2 * workload.facts.outage(of: [receiver]),
      deadline / 3)
  }

  private func consume(
    _ event: String, in receiver: OperationNode, from store: String, _ sketch: inout Sketch
  ) {
    let order = workload.needs(of: receiver).ordering
    // Conditional transitions and inserts can run unordered, so that a hot key does not delay them.
    let mayBeUnordered =
      order == "none"
      && receiver.plan.writes.allSatisfy { !$0.states.isEmpty || $0.update.value == .append }
    let isUnordered =
      mayBeUnordered
      && (receiver.writes.isEmpty
        || sketch.affirms(.unorderedEvents(consumer: receiver.name), remedying: receiver.name))
    let isAcknowledged =
      receiver.value.ack != nil || receiver.value.consumes[event]?.value.delivery != nil
    let seconds = handlerTime(of: receiver)
    sketch.fill(
      "consumes", event, of: receiver.name,
      [
        "from": .text(store),
        "ordering": order == "total"
          ? "total" : isUnordered ? nil : "per-key",
        "ack": isAcknowledged ? nil : "after-processing",
        "visibility_timeout": seconds > Self.longHandler
          ? .time(lease(of: receiver)) : nil,
        "extends_deadline": seconds > Self.longHandler ? "true" : nil,
      ])
  }
}
