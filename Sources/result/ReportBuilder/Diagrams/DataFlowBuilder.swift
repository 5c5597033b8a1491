import Algorithms
import Analysis
import Knowledge
import Markup
import ReportModel
import SystemGraph
import SystemModel

extension FlowDiagram {
  /// Returns the numbers of the plan steps that concern the subject with the given kind and name.
  typealias Findings = (SubjectKind, String) -> [Int]

  /// How data flows between the clients, handlers, workers, stores and external services of a system.
  static func dataFlow(of analysis: Analysis, findings: @escaping Findings = { _, _ in [] })
    -> FlowDiagram
  {
    let graph = analysis.facts.graph
    let flows = DataFlows(graph).all
    let detailed = DataFlowBuilder(graph, flows, splitsWorkers: true, findings).diagram
    return detailed.boxes.count <= DataFlowBuilder.comfortableBoxes
      ? detailed : DataFlowBuilder(graph, flows, splitsWorkers: false, findings).diagram
  }
}

/// Groups the parts of a system into boxes, and merges the flows between two boxes into one edge.
private struct DataFlowBuilder {
  private typealias Part = DataFlows.Part

  /// If a diagram would have more boxes than this, each service's workers are merged into one box.
  static let comfortableBoxes = 11
  /// The maximum number of boxes in a diagram. Further boxes are omitted.
  private static let boxLimit = 30

  private enum Key: Hashable {
    case part(Part)
    /// The request handlers of a service, or the service itself if it has no operations.
    case handlers(String?)
    /// The workers of a service that use the same stores and services.
    case workers(String?, using: Set<Part>)
  }

  private let graph: Graph
  private let flows: [DataFlows.Flow]
  private let findings: FlowDiagram.Findings
  /// The regions of the services, and of the stores that are not caches.
  private let hosts: Set<String>
  private var keys: [Part: Key] = [:]
  private var members: [Key: [OperationNode]] = [:]

  init(
    _ graph: Graph, _ flows: [DataFlows.Flow], splitsWorkers: Bool,
    _ findings: @escaping FlowDiagram.Findings
  ) {
    (self.graph, self.flows, self.findings) = (graph, flows, findings)
    let own = graph.services.filter { !$0.isExternal }.flatMap(\.places)
    let stored = graph.stores.filter { !$0.isCache }.flatMap(\.value.replicas.values)
    hosts = Set((own + stored.map(\.place.value)).map(\.region))
    var used: [Part: Set<Part>] = [:]
    for flow in flows where splitsWorkers {
      used[flow.from, default: []].insert(flow.to)
      used[flow.to, default: []].insert(flow.from)
    }
    for operation in graph.operations {
      let (part, service) = (Part.operation(operation.name), operation.service?.name)
      let key: Key =
        operation.isServedByStores
        ? .part(.clients)
        : operation.isRequest ? .handlers(service) : .workers(service, using: used[part] ?? [])
      keys[part] = key
      members[key, default: []].append(operation)
    }
    for service in graph.services {
      let first = service.operations.first(where: \.isRequest) ?? service.operations.first
      keys[.service(service.name)] =
        first.flatMap { keys[.operation($0.name)] } ?? .handlers(service.name)
    }
  }

  private func key(_ part: Part) -> Key { keys[part] ?? .part(part) }

  var diagram: FlowDiagram {
    let parts: [Part] =
      flows.flatMap { [$0.from, $0.to] } + graph.operations.map { .operation($0.name) }
      + graph.stores.map { .store($0.name) } + graph.coordination.map { .lock($0.name) }
    let all = unique(parts.map(key))
    let shown = all.prefix(Self.boxLimit).map { (key: $0, tier: tier($0)) }
      .sorted { $0.tier < $1.tier }.map(\.key)
    let indices = Dictionary(uniqueKeysWithValues: zip(shown, shown.indices))
    let links = unique(
      flows.compactMap { flow -> Link? in
        guard let from = indices[key(flow.from)], let to = indices[key(flow.to)], from != to
        else { return nil }
        return Link(from: from, to: to, kind: flow.kind, subject: flow.subject)
      })
    let pairs = Dictionary(grouping: links) { [min($0.from, $0.to), max($0.from, $0.to)] }
      .sorted { $0.key.lexicographicallyPrecedes($1.key) }.map(\.value)
    let full = pairs.flatMap { $0.groups { [$0.from, $0.to] } }.map { links in
      let texts = links.groups(by: \.kind).map { alike in
        alike[0].kind.text(Phrasing.joined(alike.map(\.subject)))
      }
      return FlowDiagram.Flow(
        from: links[0].from, to: links[0].to, text: texts.joined(separator: "; "))
    }
    return FlowDiagram(
      boxes: shown.map(box), edges: pairs.map(edge), flows: full, omitted: all.count - shown.count)
  }

  /// Returns the rank that orders boxes from top to bottom, following the path of a request.
  private func tier(_ key: Key) -> Int {
    func isWorker(_ operation: OperationNode) -> Bool { !operation.isRequest }
    switch key {
    case .part(.clients): return 0
    case .handlers(let name): return name.flatMap(graph.service)?.isExternal == true ? 7 : 1
    case .part(.store(let name)):
      guard let store = graph.store(name) else { return 3 }
      let users = store.readers + store.writers + store.messaging
      let isSink = users.allSatisfy { isWorker($0) && $0.writtenStores.contains(identical: store) }
      if isSink, store.messaging.isEmpty { return 6 }
      return store.isCache ? 2 : store.role == .broker ? 4 : 3
    case .part(.replicas): return 4
    default: return 5
    }
  }

  // MARK: Boxes

  /// Lists up to `limit` names. A longer list is shortened, as in `a, b and 3 more`.
  private static func list(_ names: [String], limit: Int) -> String {
    names.count <= limit
      ? names.joined(separator: ", ")
      : "\(names.prefix(limit - 1).joined(separator: ", ")) and \(names.count - limit + 1) more"
  }

  /// Returns a phrase such as `in us, eu`; `nil` if it would name the system's only region.
  private func location(_ regions: [String], _ preposition: String = "in") -> String? {
    guard !regions.isEmpty, Set(regions) != hosts || hosts.count > 1 else { return nil }
    let names = regions.count > 3 ? "\(regions.count) regions" : regions.joined(separator: ", ")
    return "\(regions.count > 1 ? preposition : "in") \(names)"
  }

  private static func workersTitle(_ name: String) -> String {
    name.lowercased().contains("worker") ? name : "\(name) workers"
  }

  private func box(_ key: Key) -> FlowDiagram.Box {
    let operations = members[key] ?? []
    var ids = operations.flatMap { findings(.operation, $0.name) }
    func box(_ shape: FlowDiagram.Box.Shape, _ title: String, _ details: [String?])
      -> FlowDiagram.Box
    {
      var box = FlowDiagram.Box(shape: shape, title: title, details: details.compactMap(\.self))
      box.steps = Set(ids).sorted()
      return box
    }
    switch key {
    case .handlers(let name), .workers(let name, _):
      let service = name.flatMap(graph.service)
      if let name, self.key(.service(name)) == key { ids += findings(.service, name) }
      let details = [
        operations.isEmpty ? nil : Self.list(operations.map(\.name), limit: 4),
        location(unique(service?.places.map(\.region) ?? [])),
      ]
      if let service, service.isExternal {
        let count = service.value.destinations.map {
          Phrasing.count($0.value.count.value, "destination")
        }
        let role = service.value.standsInFor.map { "stands in for \($0.value.text)" }
        return box(.external, service.name, [count, role] + details)
      }
      return key == .handlers(name)
        ? box(.handlers, name ?? "request handlers", details)
        : box(.workers, Self.workersTitle(name ?? "background"), details)
    case .part(.store(let name)):
      ids += findings(.store, name)
      return box(.store, name, graph.store(name).map(details) ?? [])
    case .part(.replicas(let name)):
      return box(.store, "\(name) replica", [location(graph.store(name)?.followerRegions ?? [])])
    case .part(.lock(let name)):
      ids += findings(.coordination, name)
      let purpose = graph.lock(name)?.value.purpose?.value.rawValue.replacing("-", with: " ")
      return box(.lock, name, [purpose])
    default:
      let regions = graph.operations.flatMap { $0.value.from.values.map(\.region) }
      return box(.clients, "clients", [location(unique(regions))])
    }
  }

  private func details(_ store: StoreNode) -> [String?] {
    // Drop the parenthesized list of variants that can end a product's name.
    let name = store.product.map {
      String($0.name.prefix { $0 != "(" }.trimmingSuffix(while: \.isWhitespace))
    }
    let product = name.map { $0 + (store.engineSetting.map { " (\($0))" } ?? "") }
    let regions = unique(store.value.replicas.values.map(\.place.value.region))
    guard store.followerRegions.isEmpty else {
      return [product, store.nodes.leader.map { "primary in \($0.region)" }]
    }
    return [
      product, location(regions, store.value.per == nil ? "replicated across" : "in each of"),
    ]
  }

  // MARK: Edges

  private struct Link: Hashable {
    let from: Int
    let to: Int
    let kind: DataFlows.Kind
    let subject: String
  }

  private func edge(_ all: [Link]) -> FlowDiagram.Edge {
    // Show lock and dependency links only if the two boxes exchange no data.
    let links = all.contains(where: \.kind.carriesData) ? all.filter(\.kind.carriesData) : all
    // Label the edge as a cache miss only if it carries no ordinary read or write.
    let isDirect = links.contains { [.write, .read].contains($0.kind) }
    let main = links.filter { $0.kind != .miss || !isDirect }.min { $0.kind < $1.kind }!
    let isBidirectional = links.contains { $0.from != main.from }
    let isAccess = [.write, .read].contains(main.kind)
    let subjects = unique(
      links.filter { $0.kind == main.kind || isAccess && [.read, .miss].contains($0.kind) }.map(
        \.subject))
    let names = Self.list(subjects, limit: 2)
    let label: String? =
      switch main.kind {
      case .call: nil
      case .outbox: "data and events, one commit"
      case .miss: "on a miss"
      case .localRead: "local reads"
      case .write, .read: names
      default: main.kind.text(names)
      }
    return FlowDiagram.Edge(
      from: isBidirectional ? min(main.from, main.to) : main.from,
      to: isBidirectional ? max(main.from, main.to) : main.to, label: label,
      isBidirectional: isBidirectional,
      isDashed: links.allSatisfy { $0.kind.isAsynchronous || !$0.kind.carriesData })
  }
}

extension DataFlows.Kind {
  fileprivate func text(_ names: String) -> String {
    switch self {
    case .outbox: "commits \(names) with the data"
    case .relay: "\(names), from the outbox"
    case .capture: "\(names), by CDC"
    case .publish: "publishes \(names)"
    case .consume: "consumes \(names)"
    case .poll: "polls \(names)"
    case .webhook, .direct: names
    case .push: "pushes \(names)"
    case .miss: "reads \(names) on a cache miss"
    case .write: "writes \(names)"
    case .read, .localRead: "reads \(names)"
    case .copy: "feeds \(names)"
    case .replication: "replication"
    case .protection: "protects"
    case .lock: "is stored in"
    case .dependency: "depends on"
    case .call: "calls"
    }
  }
}
