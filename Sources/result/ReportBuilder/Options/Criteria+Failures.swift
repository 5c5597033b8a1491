import Analysis
import Design
import TextFormatting
import Markup
import SystemGraph
import SystemModel

/// The criteria for fault isolation, and for node, zone, region and link failures.
extension Criteria {
  /// The effect of one component's outage on the operations.
  private struct Outage: Hashable {
    var failed: [String] = []
    /// The operations whose work waits until the component returns.
    var delayed: [String] = []
    /// The operations that the outage affects in another design, but not in this one.
    var spared: [String] = []

    var all: [String] { failed + delayed }
  }

  /// The maximum number of stores and services per design whose outages are compared.
  static let componentLimit = 200

  var comparesOutages: Bool {
    graphs.allSatisfy { $0.stores.count + $0.services.count <= Self.componentLimit }
  }

  var isolation: [Criterion] {
    guard comparesOutages else { return [] }
    let all = analyses.map(outages)
    // Returns the effect of a component's outage in each design, omitting the operations that are
    // affected in the same way in all designs.
    func effects(_ name: String) -> [Outage] {
      let own = all.map { $0[name] ?? Outage() }
      let alike = Self.common(own.map(\.failed)) + Self.common(own.map(\.delayed))
      let differing = Set(own.flatMap(\.all)).subtracting(alike)
      return own.map {
        Outage(
          failed: $0.failed.filter(differing.contains),
          delayed: $0.delayed.filter(differing.contains),
          spared: differing.subtracting($0.all).sorted())
      }
    }
    let shared = components.groups(by: effects).map { alike in
      let subject = either(alike)
      let values = effects(alike[0]).map { outage in
        Criterion.Value(
          cell: clause(outage), sentence: "If \(subject) is down, \(clause(outage)).",
          harm: Dictionary(
            uniqueKeysWithValues: outage.failed.map { ($0, 2) } + outage.delayed.map { ($0, 1) }))
      }
      return Criterion(
        title: "\(subject) is down", gain: "less dependence on \(subject)", goal: .availability,
        values: values)
    }
    return (shared + [blastRadius(all), ownOutages(all)]).filter { $0.differs && $0.separates }
  }

  private func outages(in analysis: Analysis) -> [String: Outage] {
    let compared = Set(operations)
    var outages: [String: Outage] = [:]
    for fault in analysis.faultMatrix.faults where fault.kind == .down {
      // Skip internal services if only some specs declare them. The other designs need such
      // services too, so counting their outages would penalize the more detailed spec.
      if hasUnequalServers, (fault.component as? ServiceNode)?.isExternal == false { continue }
      let effects = analysis.faultMatrix.effects(of: fault).filter {
        compared.contains($0.operation.name)
      }
      outages[fault.component.name] = Outage(
        failed: effects.filter { $0.effect.state > .paused }.map(\.operation.name).sorted(),
        delayed: effects.filter { $0.effect.state == .paused }.map(\.operation.name).sorted())
    }
    return outages
  }

  /// Compares how many services share a store, and thus its outages, overloads and upgrades.
  private func blastRadius(_ all: [[String: Outage]]) -> Criterion {
    let values = zip(graphs, all).map { graph, outages -> Criterion.Value in
      let sharing = graph.stores.filter { $0.role != .broker && !$0.data.isEmpty }.map { store in
        let affected = outages[store.name]?.all ?? []
        return (store, unique(affected.compactMap { graph.operation($0)?.service?.name }))
      }.filter { $1.count > 1 }
      guard let (store, services) = sharing.max(by: { $0.1.count < $1.1.count }) else {
        return .init(
          cell: "none",
          sentence:
            "No two services depend on one database, so its outage, overload or upgrade affects only one.",
          harm: [:])
      }
      let (name, users) = (MarkdownText.code(store.name), names(services))
      return .init(
        cell: "\(users), on \(name)",
        sentence:
          "\(users) depend on \(name). The load of one can slow down the others, and an outage or an upgrade of \(name) affects them all.",
        harm: ["": Double(services.count)])
    }
    return Criterion(
      title: "Services that fail together", gain: "better fault isolation", goal: .availability,
      values: values)
  }

  /// Compares the outages of components that only some designs have. Designs are ranked by how many
  /// components each operation depends on, so swapping one component for another does not affect
  /// the ranking.
  private func ownOutages(_ all: [[String: Outage]]) -> Criterion {
    let values = all.map { outages -> Criterion.Value in
      let own = outages.filter { !components.contains($0.key) && !$0.value.all.isEmpty }
      let needs = outages.values.flatMap(\.all).map { ($0, 1.0) }
      let sentences = own.sorted { $0.key < $1.key }.groups(by: \.value).map {
        "If \(either($0.map(\.key))) is down, \(clause($0[0].value))."
      }
      return .init(
        cell: own.isEmpty ? "none" : names(own.keys.sorted()),
        sentence: own.isEmpty ? nil : sentences.joined(separator: " "),
        harm: Dictionary(needs, uniquingKeysWith: +), isDecisive: false)
    }
    return Criterion(
      title: "Other dependencies", gain: nil, goal: .availability,
      values: values)
  }

  private func either(_ components: [String]) -> String {
    components.count > 3
      ? "one of \(names(components))"
      : English.list(components.map(MarkdownText.code), lastSeparator: " or ")
  }

  private func clause(_ outage: Outage) -> String {
    let parts = [(outage.failed, "fail"), (outage.delayed, "wait"), (outage.spared, "continue")]
      .filter { !$0.0.isEmpty }.map {
        "\(names($0)) \($1)\($0.count == 1 ? "s" : "")"
      }
    return parts.joined(separator: ", and ")
  }

  /// The criteria for a crash during a dual write. Publishing before the commit risks a phantom
  /// event, and publishing after it risks a lost event. Both orders produce the same finding, so
  /// comparing findings would not show this difference.
  var interruptedPublications: [Criterion] {
    func times(_ name: String) -> [PublicationTime?] {
      graphs.map { graph in
        guard let operation = graph.operation(name), !operation.writes.isEmpty else { return nil }
        return operation.publishes.first { $0.via.value == .dualWrite }.map {
          $0.entry.value.when?.value ?? .afterCommit
        }
      }
    }
    return operations.groups(by: times).map { alike in
      let values = times(alike[0]).map { time -> Criterion.Value in
        guard let time else { return .init(cell: "–") }
        let harm =
          time == .beforeCommit
          ? "a phantom event, for a change that never commits"
          : "a lost event, for a committed change"
        return .init(
          cell: harm, sentence: "A crash in \(names(alike)) can cause \(harm).",
          harm: [time.rawValue: 1])
      }
      return Criterion(
        title: "A crash in \(names(alike))", gain: nil, goal: .correctness, values: values)
    }.filter(\.separates)
  }

  // MARK: Nodes, zones, regions and links

  private static let queue = "the queue"

  private typealias Outcomes = [(operation: String, outcome: FailureOutcome)]

  private static let failureNames: [(kind: FailureCase.Kind, name: String)] = [
    (.node, "a node failure"), (.zone, "a zone outage"), (.region, "a region outage"),
    (.link, "a network partition"),
  ]

  /// Whether some spec does not say where a store runs, so that the outcome of a failure is unknown.
  var lacksLocations: Bool {
    graphs.flatMap(\.stores).contains { !$0.isInProcess && $0.places.isEmpty }
  }

  /// The criteria for downtime and data loss. Failure kinds with the same consequences share one.
  var failures: [Criterion] {
    func criteria(_ noun: String, _ goal: Priority, _ values: ([Outcomes]) -> [Criterion.Value])
      -> [Criterion]
    {
      let all = Self.failureNames.map {
        (name: $0.name, outcomes: outcomes(of: $0.kind, withConsumers: goal == .durability))
      }
      return all.groups { values($0.outcomes).map(\.cell) }.map { alike in
        let failure = English.list(alike.map(\.name), lastSeparator: " or ")
        return Criterion(
          title: "\(English.capitalized(noun)) in \(failure)", gain: "less \(noun)", goal: goal,
          values: values(alike[0].outcomes).map {
            .init(cell: $0.cell, sentence: "In \(failure), \($0.cell).", harm: $0.harm)
          }, tolerance: Self.estimateTolerance)
      }.filter(\.separates)
    }
    return criteria("downtime", .availability, downtimes)
      + criteria("data loss", .durability, losses)
  }

  /// For each design, the outcomes for the operations whose outcome is known in all designs.
  ///
  /// - Parameter withConsumers: Whether an operation also has the outcomes of those that continue its work.
  private func outcomes(of kind: FailureCase.Kind, withConsumers: Bool) -> [Outcomes] {
    var all = designs.map { _ in Outcomes() }
    for name in operations {
      let own = each(name) { analysis, index -> Outcomes in
        let graph = analysis.facts.graph
        let chain =
          [graph.operations[index]]
          + (withConsumers ? consumers(after: graph.operations[index], in: graph) : [])
        return chain.compactMap { analysis.description.operations.position(of: $0.name) }.flatMap {
          position in
          analysis.numbers.operations[position].losses.filter { $0.loss.kind == kind }
            .map { (graph.operations[position].name, $0.outcome) }
        }
      }
      guard !own.contains(where: \.isEmpty),
        !own.joined().contains(where: { $0.outcome.isIncomplete || $0.outcome.state == .unknown })
      else { continue }
      for index in all.indices { all[index] += own[index] }
    }
    return all
  }

  /// The operations that an operation's events trigger, directly or through other events.
  private func consumers(after operation: OperationNode, in graph: Graph) -> [OperationNode] {
    var chain = [operation]
    var position = 0
    while position < chain.count {
      let events = Set(chain[position].publishes.map(\.event))
      chain += graph.operations.filter { next in
        next.consumes.contains { events.contains($0.event) } && !chain.contains { $0 === next }
      }
      position += 1
    }
    return Array(chain.dropFirst())
  }

  /// Returns the keys whose values differ between designs. A missing key counts as zero.
  private func differing(_ harms: [[String: Double]]) -> [String] {
    Set(harms.flatMap(\.keys)).filter { key in Set(harms.map { $0[key] ?? 0 }).count > 1 }.sorted()
  }

  private func downtimes(_ all: [Outcomes]) -> [Criterion.Value] {
    let harms: [[String: Double]] = all.map { outcomes in
      Dictionary(
        outcomes.map { ($0, $1.recovers ? $1.pauseSeconds : .infinity) }, uniquingKeysWith: max)
    }
    let compared = differing(harms)
    return harms.map { seconds in
      let parts = compared.groups { seconds[$0] }.map { alike -> String in
        let (time, subject) = (seconds[alike[0]] ?? 0, names(alike))
        guard time > 0 else { return "\(subject) \(alike.count == 1 ? "stays" : "stay") available" }
        return time.isFinite
          ? "\(subject) \(alike.count == 1 ? "recovers" : "recover") in about \(timeText(rounded(time)))"
          : "\(subject) can be down until the repair"
      }
      return .init(cell: parts.joined(separator: ", and "), harm: seconds)
    }
  }

  private func losses(_ all: [Outcomes]) -> [Criterion.Value] {
    // Skip items that no compared operation writes, because the outcomes say nothing about them.
    var unexamined = Set(
      zip(graphs, all).flatMap { graph, outcomes in
        let writers = Set(outcomes.map(\.operation))
        return graph.data.filter { writers.isDisjoint(with: $0.writers.map(\.name)) }.map {
          MarkdownText.code($0.name)
        }
      })
    // A design that has no queue cannot lose one, and that is no advantage.
    if graphs.contains(where: { $0.stores.allSatisfy(\.messaging.isEmpty) }) {
      unexamined.insert(Self.queue)
    }
    let harms = zip(graphs, all).map { graph, outcomes in
      lostData(in: graph, outcomes)?.filter { !unexamined.contains($0.key) }
    }
    let compared = differing(harms.compactMap(\.self))
    return zip(graphs, harms).map { graph, harm in
      guard let harm else { return .init(cell: "unknown") }
      // Do not rank a design without stores, which would otherwise appear the most durable.
      guard !graph.stores.isEmpty else { return .init(cell: "–") }
      let parts = compared.groups { harm[$0] }.map { alike -> String in
        let data = Phrasing.subjects(alike, limit: 3) { $0 }
        return switch harm[alike[0]] {
        case nil: "the failure alone loses no write to \(data)"
        case 1: "the latest writes to \(data) can be lost"
        default: "every replica of \(data) can be lost"
        }
      }
      return .init(cell: parts.joined(separator: ", and "), harm: harm)
    }
  }

  /// Scores the loss of each durable item: 1 if its latest writes are lost, and 2 if all replicas
  /// are. A lost message counts as the latest writes that its consumers would have made.
  private func lostData(in graph: Graph, _ outcomes: Outcomes) -> [String: Double]? {
    guard !outcomes.contains(where: \.outcome.isLossUnknown) else { return nil }
    let losses = unique(outcomes.flatMap(\.outcome.storeLosses)).flatMap {
      loss -> [(String, Double)] in
      guard let store = graph.store(loss.store) else { return [] }
      let kept = FailureRows.keptData(in: store)
      let isWhole = kept == [store.name]
      let items = store.data.filter {
        $0.home === store && $0.value.derivedFrom.isEmpty && (isWhole || kept.contains($0.name))
      }
      let hasMessages = isWhole && !store.messaging.isEmpty
      let pending = store.messaging.filter {
        hasMessages && $0.consumes.contains { $0.store === store }
      }
      .flatMap(\.writes).filter(\.value.derivedFrom.isEmpty)
      let messages = hasMessages && pending.isEmpty ? [Self.queue] : []
      return (items.map { MarkdownText.code($0.name) } + messages).map {
        ($0, loss.loses == .everyCopy ? 2 : 1)
      } + pending.map { (MarkdownText.code($0.name), 1) }
    }
    return Dictionary(losses, uniquingKeysWith: max)
  }
}
