import YAMLDocument
import Analysis
import Knowledge
import SystemGraph
import SystemModel

/// Ranks the replication schemes for each group of data.
///
/// The topic `replication` is evaluated on a placeholder store without a product, replicas or
/// guarantees, so only the requirements and the topology affect the ranking.
struct SchemeChoice {
  private let workload: Workload
  private let groups: [DataGroup]
  private let neutral: Workload?

  static let neutralStore: YAMLValue = ["product": "custom", "role": "source-of-truth"]

  init(_ groups: [DataGroup], in tree: SpecTree, _ workload: Workload) {
    (self.workload, self.groups) = (workload, groups)
    var tree = tree
    for (index, group) in groups.enumerated() {
      tree["stores"][Self.storeName(index)] = Self.neutralStore
      for item in group.items {
        tree["data"][item.name]["stores"] = nil
        tree["data"][item.name]["store"] = .text(Self.storeName(index))
      }
    }
    neutral = Workload(tree, workload.input)
  }

  private static func storeName(_ index: Int) -> String { "\(Workload.placeholder)\(index)" }

  /// The vendor-free stores to try for a group: the best replication option first, and its simplest
  /// layout first.
  ///
  /// `kinds` lists the suitable kinds of store, best first. `named` lists the products that the
  /// user asks for. If they implement any of the schemes, only those schemes are returned.
  func placements(for index: Int, kinds: [Archetype], named: [Placement]) -> [Placement] {
    let (input, layouts) = (workload.input, groups[index].layouts(workload))
    let ranked = options(for: index)
    // Use SQL to represent all general-purpose databases, because they would get the same scheme.
    let general = input.catalog.archetype(.sql)
    let distinct = kinds.map { $0.replication == nil ? general ?? $0 : $0 }.groups(by: \.id)
    let all = distinct.map { $0[0] }.flatMap { kind in
      guard kind.replication != nil else {
        return ranked.flatMap { option in
          layouts.compactMap { input.reference(kind, option, in: $0) }
        }
      }
      return layouts.filter { layout in
        kind.products.contains { $0.layouts[layout.id] != nil } || layout.id == "home-regions"
      }.flatMap { input.placements(of: kind, in: $0) }
    }
    let implemented = all.filter { placement in
      named.contains { placement.scheme?.isImplemented(by: $0) == true }
    }
    return implemented.isEmpty ? all : implemented
  }

  private func options(for index: Int) -> [DecisionOption] {
    guard let topic = workload.input.knowledge.topics.first(where: { $0.id == Scheme.topic }),
      let facts = neutral?.facts,
      let store = facts.all(.store).first(where: { $0.name == Self.storeName(index) })
    else { return [] }
    return facts.options(of: topic, for: store).map(\.option)
  }
}
