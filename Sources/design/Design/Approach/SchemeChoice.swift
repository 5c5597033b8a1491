import YAMLDocument
import Analysis
import Knowledge
import SystemGraph
import SystemModel

/// Ranks the replication schemes for each group of data.
///
/// The topic `replication` decides on a neutral store, which has no product, replicas or guarantees. So
/// only the requirements and the topology count.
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
    neutral = Workload(tree, workload.brief)
  }

  private static func storeName(_ index: Int) -> String { "\(Workload.placeholder)\(index)" }

  /// The vendor-free stores for a group, in the order in which they are tried: the best supported option
  /// first, and its layouts from the simplest.
  ///
  /// - Parameters:
  ///   - kinds: The kinds of store that suit the group, best supported first.
  ///   - named: The products that the user asks for. If there are any, the scheme is one of theirs.
  func placements(for index: Int, kinds: [Archetype], named: [Placement]) -> [Placement] {
    let (brief, layouts) = (workload.brief, groups[index].layouts(workload))
    let ranked = options(for: index)
    // Ordinary records need the same scheme in any kind of database.
    let general = brief.catalog.archetype(.sql)
    let distinct = kinds.map { $0.replication == nil ? general ?? $0 : $0 }.groups(by: \.id)
    let all = distinct.map { $0[0] }.flatMap { kind in
      guard kind.replication != nil else {
        return ranked.flatMap { option in
          layouts.compactMap { brief.reference(kind, option, in: $0) }
        }
      }
      return layouts.filter { layout in
        kind.products.contains { $0.layouts[layout.id] != nil } || layout.id == "home-regions"
      }.flatMap { brief.placements(of: kind, in: $0) }
    }
    let implemented = all.filter { placement in
      named.contains { placement.scheme?.isImplemented(by: $0) == true }
    }
    return implemented.isEmpty ? all : implemented
  }

  private func options(for index: Int) -> [DecisionOption] {
    guard let topic = workload.brief.knowledge.topics.first(where: { $0.id == Scheme.topic }),
      let facts = neutral?.facts,
      let store = facts.all(.store).first(where: { $0.name == Self.storeName(index) })
    else { return [] }
    return facts.options(of: topic, for: store).map(\.option)
  }
}
