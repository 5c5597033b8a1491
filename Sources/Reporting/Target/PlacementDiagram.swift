import Analysis
import Markup
import SystemGraph

/// A Mermaid diagram of the services and stores in each region, and the calls between them.
struct PlacementDiagram {
  let analysis: Analysis

  /// The number of boxes above which a diagram is unreadable.
  private static let boxLimit = 30

  private struct Box {
    let node: ComponentNode
    let region: String?
    let id: String
  }

  /// The fenced diagram, or `nil` if it would be trivial or too large.
  var markdown: String? {
    let graph = analysis.facts.graph
    var boxes: [Box] = []
    for node in graph.services as [ComponentNode] + graph.stores as [ComponentNode] {
      let places = (node as? StoreNode)?.value.replicas.values.map(\.place.value) ?? node.places
      let regions: [String?] = places.isEmpty ? [nil] : unique(places.map(\.region))
      for region in regions { boxes.append(Box(node: node, region: region, id: "n\(boxes.count)")) }
      if boxes.count > Self.boxLimit { return nil }
    }
    let edges = unique(edges(between: boxes))
    guard !edges.isEmpty else { return nil }
    var lines = ["flowchart LR"]
    for (index, region) in unique(boxes.compactMap(\.region)).enumerated() {
      lines.append("  subgraph r\(index)[\(MermaidText.quoted([region]))]")
      lines += boxes.filter { $0.region == region }.map { "    " + shape($0) } + ["  end"]
    }
    lines += boxes.filter { $0.region == nil }.map { "  " + shape($0) } + edges
    return PresentedFinding.Snippet(language: "mermaid", text: lines.joined(separator: "\n"))
      .markdown
  }

  private func shape(_ box: Box) -> String {
    guard let store = box.node as? StoreNode else {
      let label = MermaidText.quoted([box.node.name])
      return box.id
        + ((box.node as? ServiceNode)?.isExternal == true ? "{{\(label)}}" : "[\(label)]")
    }
    return
      "\(box.id)[(\(MermaidText.quoted([store.name] + [store.product?.id].compactMap(\.self))))]"
  }

  /// The region of the store's primary, if the operation cannot use a standby.
  private func leaderRegion(of store: StoreNode, for operation: OperationNode) -> String? {
    let needsLeader =
      operation.writtenStores.contains { $0 === store }
      || operation.value.readsFrom?.value == .leader
    guard needsLeader, store.value.per == nil, store.scheme.hasLeader, !store.scheme.isConsensus,
      !store.provided.has(.multiWriter), !operation.usesOnlyHomedItems(store)
    else { return nil }
    return store.nodes.leader?.region
  }

  private func edges(between boxes: [Box]) -> [String] {
    func own(_ node: ComponentNode) -> [Box] { boxes.filter { $0.node === node } }
    var edges: [String] = []
    for operation in analysis.facts.graph.operations {
      for source in operation.service.map(own) ?? [] {
        func nearest(_ node: ComponentNode) -> String {
          let region = (node as? StoreNode).flatMap { leaderRegion(of: $0, for: operation) }
          return (own(node).first { $0.region == region ?? source.region } ?? own(node)[0]).id
        }
        let used: [ComponentNode] =
          operation.stores + operation.publishes.compactMap(\.store) as [ComponentNode]
          + operation.calls as [ComponentNode]
        edges += used.map { "  \(source.id) --> \(nearest($0))" }
        edges += operation.consumes.compactMap(\.store).map { "  \(nearest($0)) -.-> \(source.id)" }
      }
    }
    for store in analysis.facts.graph.stores where store.value.per == nil {
      let replicas = own(store)
      edges += replicas.dropFirst().map { "  \(replicas[0].id) ---|replication| \($0.id)" }
    }
    return edges
  }
}
