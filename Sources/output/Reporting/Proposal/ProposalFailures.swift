import Analysis
import Design
import Markup
import SystemGraph
import SystemModel
import TextFormatting

/// How a proposed design notices each failure, what its operations then do, and what is lost.
struct ProposalFailures {
  private struct Row {
    /// The failure, with `%` for the locations, so that rows can be merged.
    var failure: String
    var locations: [String] = []
    let detection: String
    let effect: String
    let loss: String
  }

  private let target: TargetDesign
  private var analysis: Analysis { target.analysis }
  private var graph: Graph { analysis.facts.graph }

  /// The most names in one list, and the most rows for stores and for services.
  private static let limit = 6

  init(_ target: TargetDesign) { self.target = target }

  var markdown: String? {
    let rows = (primaries + [zone] + regions + partitions + dependencies + blueprintParts)
      .compactMap(\.self)
    let lines = rows.groups { [$0.failure, $0.detection, $0.effect, $0.loss] }.map { alike in
      let locations = alike.flatMap(\.locations).map(MarkdownText.code)
      let list =
        locations.count > 1
        ? locations.dropLast().joined(separator: ", ") + " or " + locations[locations.count - 1]
        : locations.joined()
      return [
        alike[0].failure.replacing("%", with: list, maxReplacements: locations.isEmpty ? 0 : 1),
        alike[0].detection, alike[0].effect, alike[0].loss,
      ]
      .map { MarkdownText.cell(Phrasing.capitalized($0)) }
    }
    return MarkdownText.table(["failure", "detected by", "effect", "data lost"], lines).map {
      "\($0)\n\n\(agreement)"
    }
  }

  private func names(_ names: [String]) -> String {
    Phrasing.subjects(unique(names), limit: Self.limit, style: MarkdownText.code)
  }

  private func kind(of region: String) -> RegionKind? {
    let isOffline = graph.stores.contains {
      design(of: $0)?.kind == .device && $0.allRegions.contains(region)
    }
    return graph.description.topology?.value.regions[region]?.value.kind?.value
      ?? (isOffline ? .device : nil)
  }

  /// Whether a region has more of a store than a witness.
  private func holdsData(_ region: String) -> Bool {
    graph.stores.flatMap(\.value.replicas.values).contains {
      $0.place.value.region == region && $0.role?.value != .witness
    }
  }

  private func design(of store: StoreNode) -> TargetDesign.NewStore? {
    target.stores.first { $0.name == store.name }
  }

  /// The stores that hold original data or events in a data center.
  private var durable: [StoreNode] {
    graph.stores.filter { store in
      [.sourceOfTruth, .blob, .broker].contains(store.role)
        && store.allRegions.contains { kind(of: $0) == nil }
    }
  }

  // MARK: Rows

  private var primaries: [Row?] {
    durable.filter {
      $0.isSourceOfTruth && $0.value.replicas.values.contains { $0.place.value.zone != nil }
    }.prefix(Self.limit).map { store in
      let hasPrimary =
        store.scheme.hasLeader
        && ["sql", "unsharded", "documents"].contains(design(of: store)?.archetype)
      let first = StoreShape(store).nodes.firstIndex(where: \.leadsShard) ?? 0
      return Row(
        failure: "\(hasPrimary ? "the primary" : "a node") of \(MarkdownText.code(store.name))",
        detection: design(of: store)?.detection ?? "the store",
        effect: effect(until: "you restore it") {
          $0.worst { $0.kind == .node && $0.name.hasPrefix("\(store.name) at ") }
        },
        loss: loss(in: [store], by: .zone) { index, _ in index == first })
    }
  }

  private var zone: Row? {
    let zones = unique(
      graph.stores.flatMap { $0.value.replicas.values.map(\.place.value) }
        + graph.services.flatMap(\.places)
    ).filter { $0.zone != nil && kind(of: $0.region) == nil }
    guard !zones.isEmpty else { return nil }
    let losses = zones.map { zone in loss(in: durable, by: .zone) { $1 == zone } }
    return Row(
      failure: "a zone",
      detection: Phrasing.joined(
        unique(durable.compactMap { design(of: $0)?.detection }) + ["the load balancer"]),
      effect: effect(until: "it returns") { $0.worst { $0.kind == .zone } },
      loss: losses.max { $0.count < $1.count } ?? "none")
  }

  private var regions: [Row?] {
    let hosts = unique(durable.flatMap(\.allRegions)).filter {
      kind(of: $0) == nil && holdsData($0)
    }
    let isRequired = graph.operations.contains { $0.plan.requirements.survive?.value == .region }
    let isRouted = graph.services.contains {
      $0.value.run.healthCheck?.value.seenFrom?.value == .clients
    }
    return hosts.prefix(Self.limit).map { region in
      let manual = durable.filter { $0.nodes.leader?.region == region }.compactMap {
        design(of: $0)?.manualFailover
      }.max()
      let detectors = [
        isRouted ? "a global load balancer or DNS with health checks" : nil,
        manual != nil || !isRouted ? "an operator" : nil,
      ]
      return Row(
        failure: "region %", locations: [region],
        detection: Phrasing.joined(detectors.compactMap(\.self)),
        effect: effect(in: region, until: "it returns", failover: manual) {
          $0.worst { $0.kind == .region && $0.name == region }
        }
          + (isRequired ? "" : ". You did not ask to survive this"),
        loss: loss(in: durable, by: .region) { $1.region == region })
    }
  }

  private var partitions: [Row?] {
    let regions = unique(
      analysis.numbers.operations.filter { $0.cutOff.count > 1 }.flatMap(\.cutOff).map(\.region))
    let hosts = regions.filter { kind(of: $0) != .clients && holdsData($0) }
    guard hosts.count > 1 else {
      guard zone != nil else { return [] }
      let effect =
        "the side with the primary or a majority stays available, as after the loss of a zone. Requests on the other side fail"
      return [
        Row(
          failure: "a partition between zones", detection: "the same as a zone", effect: effect,
          loss: zone?.loss ?? "none")
      ]
    }
    return hosts.prefix(Self.limit).flatMap { region -> [Row?] in
      let effect = effect(in: region, until: "the link returns") {
        $0.cutOff.first { $0.region == region }?.outcome
      }
      guard let kind = kind(of: region) else {
        let isMerging = durable.contains { design(of: $0)?.layout == "every-region" }
        return [
          Row(
            failure: "% is cut off", locations: [region], detection: "timeouts", effect: effect,
            loss: isMerging
              ? "one of two concurrent writes to an item, unless they are merged" : "none")
        ]
      }
      return [
        Row(
          failure: "% is offline", locations: [region],
          detection: "timeouts, and the age of its last sync", effect: effect, loss: "none"),
        Row(
          failure: "a \(kind.rawValue) of % is destroyed", locations: [region],
          detection: "the age of its last sync", effect: "its replacement loads the data again",
          loss: "its changes that were not yet sent"),
      ]
    }
  }

  private var blueprintParts: [Row?] {
    target.blueprints.filter { $0.fit != .outline }.flatMap { design in
      design.text.failures.map {
        Row(
          failure: $0.part, locations: [design.name], detection: $0.detection, effect: $0.effect,
          loss: $0.loss)
      }
    }
  }

  private var dependencies: [Row?] {
    let callees = graph.services.filter { !$0.callers.isEmpty }.prefix(Self.limit).map {
      service -> Row? in
      let effects = unique(service.callers).groups(by: { reaction(of: $0, to: service) }).map {
        "\(names($0.map(\.name))): \(reaction(of: $0[0], to: service))"
      }
      // A saga has a timeout for each of its services.
      let timeout = service.callers.compactMap {
        target.blueprints.owning($0.name) != nil && $0.calls.count > 1
          ? service.value.timeout : $0.value.callTimeout?.value.duration.inSeconds
      }.max()
      let losses = service.callers.compactMap { caller in
        target.blueprints.owning(caller.name).flatMap {
          $0.entry(in: $0.text.losses, for: caller.name)
        }
      }
      return Row(
        failure: "\(MarkdownText.code(service.name)) hangs or is down",
        detection: timeout.map { "the timeout of \(timeText($0))" } ?? "timeouts",
        effect: effects.joined(separator: ". "),
        loss: losses.isEmpty ? "none" : unique(losses).joined(separator: ". "))
    }
    let stores = graph.stores.filter {
      !$0.isSourceOfTruth && $0.role != .coordination && !$0.isLocal
    }
    return callees
      + stores.prefix(Self.limit).map { store in
        Row(
          failure: "\(MarkdownText.code(store.name)) is down", detection: "timeouts and errors",
          effect: effect(without: store), loss: "none")
      }
  }

  private func reaction(of operation: OperationNode, to service: ServiceNode) -> String {
    if let design = target.blueprints.owning(operation.name),
      let reaction = design.entry(in: design.text.outages, for: operation.name)
    {
      return reaction
    }
    let outline = target.choices.first {
      $0.subject == operation.name && $0.topic == "remote-calls"
    }
    return switch outline?.id {
    case "saga" where service.value.idempotencyKeys?.value != true:
      "the outcome stays open until a lookup or a person settles it"
    case "intent-then-call", "saga": "the outcome stays open, and a job repeats the call"
    case "send-after-commit": "stays available, and its calls wait"
    case "at-most-once-send": "a call that timed out has an unknown outcome, and is not repeated"
    case "keyed-call": "its events wait"
    case "direct-call": "responds that the outcome is unknown"
    default:
      operation.value.optionalDependencies.values.contains { $0.text == service.name }
        ? "continues without it"
        : operation.plan.errorSteps.isEmpty ? "fails" : "runs its error steps"
    }
  }

  private func effect(without store: StoreNode) -> String {
    let users = unique(store.readers + store.writers + store.messaging)
    if store.isCache {
      let isEdge = design(of: store)?.kind == .cdn
      return isEdge
        ? "\(names(store.readers.map(\.name))): fails, unless clients can use a second CDN"
        : "\(names(store.readers.map(\.name))): every read goes to the store, which is sized only for the misses, so shed load"
    }
    let waiting = users.filter {
      !$0.isRequest || store.role == .broker && !$0.awaitedBrokers.contains(identical: store)
    }
    let failing = users.filter { !waiting.contains(identical: $0) }
    return [
      failing.isEmpty ? nil : "\(names(failing.map(\.name))): fails",
      waiting.contains(where: \.isRequest) ? "Events wait in the outbox" : nil,
      waiting.allSatisfy(\.isRequest)
        ? nil : "\(names(waiting.filter { !$0.isRequest }.map(\.name))): catches up later",
    ].compactMap(\.self).joined(separator: ". ")
  }

  // MARK: Cells

  /// What the operations do, with those that behave alike together.
  ///
  /// - Parameter failover: The seconds in which an operator can end an outage of all locations.
  private func effect(
    in region: String? = nil, until end: String, failover: Double? = nil,
    _ outcome: (OperationNumbers) -> FailureOutcome?
  ) -> String {
    let phrases = zip(graph.operations, analysis.numbers.operations).compactMap {
      operation, numbers -> (String, String)? in
      guard let outcome = outcome(numbers) else { return nil }
      let pause = timeText(roundTime(outcome.pauseSeconds))
      let down = operation.isRequest ? "down" : "paused"
      switch outcome.state {
      case .goesOn: return nil
      case .ageing: return (operation.name, "stale reads")
      case .pauses:
        return (
          operation.name,
          "\(down) for up to \(pause)" + (outcome.isStaleAfterPause ? ", then stale reads" : "")
        )
      case .unknown: return (operation.name, "unknown")
      case .refuses:
        let scope =
          outcome.refusedIn.isEmpty
          ? ""
          : outcome.refusedIn == [region]
            ? " for that location" : " for \(names(outcome.refusedIn))"
        let others =
          scope.isEmpty || outcome.pauseSeconds == 0 ? "" : ", and for up to \(pause) elsewhere"
        let canMove =
          scope.isEmpty && operation.stores.contains { design(of: $0)?.manualFailover != nil }
        let moved = failover.flatMap {
          canMove ? "an operator fails over, in about \(timeText($0))" : nil
        }
        return (operation.name, "\(down)\(scope) until \(moved ?? end)\(others)")
      }
    }
    let groups = phrases.groups(by: \.1).map { alike in
      "\(title(of: alike.map(\.0))): \(alike[0].1)"
    }
    let hasFallback = graph.operations.contains { operation in
      operation.value.fallback?.value.isPresent == true
        && !phrases.contains { $0.0 == operation.name }
    }
    let others = (groups.isEmpty ? "All operations" : "The others") + " stay available"
    let rest =
      phrases.count < graph.operations.count
      ? [others + (hasFallback ? " or use their fallback" : "")] : []
    return (groups + rest).joined(separator: ". ")
  }

  /// The names of some operations, or of the whole kind.
  private func title(of operations: [String]) -> String {
    let kinds = [
      ("All operations", graph.operations), ("All requests", graph.operations.filter(\.isRequest)),
      ("All background work", graph.operations.filter { !$0.isRequest }),
    ]
    return kinds.first { operations.count > 1 && $1.map(\.name) == operations }?.0
      ?? names(operations)
  }

  /// - Parameter isDown: Whether the node with an index and a location has failed.
  private func loss(
    in stores: [StoreNode], by extent: StoreUnderFailure.Extent,
    isDown: @escaping (Int, Place) -> Bool
  ) -> String {
    let losses = stores.filter { $0.isPlaced && !$0.isRefilledByOutbox }.compactMap {
      store -> (String, String)? in
      let shape = StoreShape(store)
      let failed = StoreUnderFailure(
        StoreInstances(shape, graph.distances), isUp: { !isDown($0, shape.nodes[$0].place) })
      let backups = store.value.backups?.value.at.values ?? []
      switch failed.loses(by: extent) {
      case nil: return nil
      case _ where store.role == .broker && extent == .region:
        return (store.name, "the unread events of %, unless the region returns")
      case .unflushed?, .unreplicated?:
        return (
          store.name,
          "the latest writes to %"
            + (extent == .region ? design(of: store).map { " (\($0.lag))" } ?? "" : "")
        )
      case .everyCopy? where extent != .region || backups.contains(where: { !isDown(-1, $0) }):
        return (
          store.name,
          store.value.backups == nil ? "all of %" : "the writes to % since the last backup"
        )
      case .everyCopy?:
        return (
          store.name,
          "\(store.value.per == nil ? "all" : "its part") of %, with the backups, if the region never returns"
        )
      }
    }
    let phrases = losses.groups(by: \.1).map { alike in
      alike[0].1.replacing("%", with: names(alike.map(\.0)), maxReplacements: 1)
    }
    return phrases.isEmpty ? "none" : phrases.joined(separator: "; ")
  }

  /// What provides agreement, a leader and an order, and that nothing else is needed.
  private var agreement: String {
    let stores = target.stores.filter { $0.agreement != nil }.groups(by: \.agreement).map { alike in
      "\(alike.count > 1 ? "Each of " : "")\(names(alike.map(\.name))) \(alike[0].agreement ?? "")."
    }
    let hasJobs =
      graph.operations.contains { $0.period != nil || $0.polledItem != nil }
      || target.choices.contains { $0.outline?.table != nil }
    let needsLock = graph.operations.contains { $0.plan.lock.stated != nil }
    let lagging = target.stores.filter { $0.layout == "remote-replicas" }.map(\.name)
    let callers = graph.operations.filter {
      !$0.effects.isEmpty && $0.stores.contains { lagging.contains($0.name) }
    }
    let rest = [
      callers.isEmpty
        ? nil
        : "A regional failover can lose a write after \(names(callers.map(\.name))) has acted on it. Before the work resumes, fence the old region and reconcile with the callees.",
      hasJobs && !needsLock
        ? "Jobs need no leader if each claims its rows, or its scheduled time, in the database."
        : nil,
      needsLock || graph.stores.contains { $0.role == .coordination }
        ? nil : "You need no consensus service of your own.",
    ]
    return (["**Agreement.**"] + stores + rest.compactMap(\.self)).joined(separator: " ")
  }
}

extension OperationNumbers {
  /// The worst outcome among some failures.
  fileprivate func worst(_ isIncluded: (FailureCase) -> Bool) -> FailureOutcome? {
    losses.filter { isIncluded($0.loss) }.map(\.outcome).max {
      ($0.state, $0.pauseSeconds) < ($1.state, $1.pauseSeconds)
    }
  }
}
