import SystemGraph
import SystemModel
import YAMLDocument

/// What a draft says about the nodes of its stores: counts, locations, replication and quorums.
struct DraftLayout {
  struct Part {
    /// The store that it is written on; `nil` if it is written for the whole system.
    var store: String?
    /// The vocabulary's name for the figure, such as `followers`.
    let name: String
    let value: YAMLValue
    let fact: DraftFact
  }

  var parts: [Part] = []

  private func values(_ name: String) -> [YAMLValue] {
    parts.filter { $0.name == name }.map(\.value)
  }

  private func count(_ name: String) -> Int? {
    values(name).lazy.compactMap { $0.text.flatMap { Int($0) } }.first.map {
      min(max($0, 0), 100_000)
    }
  }

  var modes: [String] { unique(values("mode").compactMap(\.text)) }
  var hasQuorums: Bool { !(values("read") + values("write")).isEmpty }

  /// The value for `replication`, if the parts determine it.
  var replication: String? {
    modes.first { !["leader", "multi-leader"].contains($0) } ?? (hasQuorums ? "quorum" : nil)
  }

  /// The keys of the store, and the parts that they do not express.
  ///
  /// - Parameter regions: The regions to spread a count over, if the leader's is known and comes first.
  func keys(regionCount: Int, from regions: [String]?) -> (keys: YAMLValue, unused: [Part]) {
    let leader = values("leader").first
    let (copies, leaders) = (count("copies"), count("leader"))
    let nodes = count("nodes") ?? count("per-region").map { $0 * max(1, regionCount) }
    let followers = count("followers") ?? (leader == nil ? nil : copies)
    var places = values("places").flatMap(\.items)
    if let leader, leaders == nil {
      if let index = places.firstIndex(of: leader), followers == nil { places.remove(at: index) }
      places.insert(leader, at: 0)
    }
    places += values("follower-places").flatMap(\.items)
    let isQuorum = replication == "quorum"
    let total =
      followers.map { $0 + (leaders ?? 1) } ?? (isQuorum ? nodes ?? copies : copies ?? nodes)
      ?? (places.isEmpty ? leaders : nil)
    var keys: YAMLValue = [:]
    // As in a spec, a count is spread over the regions in turn, here from the leader's.
    let isCounted = places.isEmpty || places == [leader] && regions?.first == leader?.text
    let spread = isCounted ? regions?.map(YAMLValue.text) ?? places : places
    if let total, (1...1000).contains(total) {
      keys["replicas"] =
        spread.isEmpty
        ? .text("\(total)")
        : .list((0..<max(total, places.count)).map { spread[$0 % spread.count] })
    } else if !places.isEmpty {
      keys["replicas"] = .list(places)
    }
    keys["replication"] = replication.map(YAMLValue.text)
    let size = copies ?? total ?? places.count
    for side in ["read", "write"] {
      let word = values(side).first?.text?.lowercased() ?? ""
      let known = ["one": 1, "all": size, "majority": size / 2 + 1, "quorum": size / 2 + 1][word]
      keys["guarantees", "quorum", side] = (Int(word) ?? (size > 0 ? known : nil)).map {
        .text("\($0)")
      }
    }
    if isQuorum, let copies, copies != total {
      keys["guarantees", "quorum", "replicas"] = .text("\(copies)")
    }
    let unused = parts.filter { part in
      switch part.name {
      case "mode": !["leader", "multi-leader", replication].contains(part.value.text)
      case "read", "write":
        part.value != values(part.name).first || keys["guarantees", "quorum", part.name] == nil
      case "places", "follower-places": false
      case "nodes", "per-region":
        part.value != values(part.name).first || nodes != total || keys["replicas"] == nil
      default: part.value != values(part.name).first || keys["replicas"] == nil
      }
    }
    return (keys, unused)
  }
}
