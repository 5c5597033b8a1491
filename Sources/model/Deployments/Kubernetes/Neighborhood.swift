import Parallel

/// A set of Kubernetes objects, indexed by folder.
///
/// A repository often has one copy of each object per environment, so an object is matched only
/// with the copies in the closest folders.
struct Neighborhood {
  private let all: [Resource]
  /// For each name, the objects under each path prefix.
  private var byName: [String: [Substring: [Int]]] = [:]

  init(_ members: [Int], in all: [Resource]) {
    self.all = all
    for member in members {
      for prefix in Self.prefixes(of: all[member]) {
        byName[all[member].name, default: [:]][prefix, default: []].append(member)
      }
    }
  }

  /// The leading parts of an object's path through its overlays, longest first.
  private static func prefixes(of resource: Resource) -> [Substring] {
    let path = "/" + (resource.overlays.reversed() + [resource.scope]).joined(separator: "/") + "/"
    return path.utf8.indices.filter { path.utf8[$0] == UInt8(ascii: "/") }.reversed().map {
      path[..<$0]
    }
  }

  /// The members that belong to an object, in order.
  ///
  /// - Parameter twins: The objects with the same kind and name as `resource`. A member that is
  ///   closer to one of them is left out.
  func related(to resource: Resource, twins: Neighborhood?) -> [Int] {
    let prefixes = Self.prefixes(of: resource)
    var related: [Int] = []
    for folders in byName.values {
      for prefix in prefixes {
        let nearest = (folders[prefix] ?? []).filter { resource.mayShareNamespace(with: all[$0]) }
        guard !nearest.isEmpty else { continue }
        related += nearest.filter { twins?.hasMember(near: all[$0], below: prefix) != true }
        break
      }
    }
    return related.sorted()
  }

  private func hasMember(near resource: Resource, below prefix: Substring) -> Bool {
    guard let next = Self.prefixes(of: resource).last(where: { $0.utf8.count > prefix.utf8.count })
    else { return false }
    return byName.values.contains { folders in
      folders[next]?.contains { all[$0].mayShareNamespace(with: resource) } == true
    }
  }
}

extension Resource {
  fileprivate func mayShareNamespace(with other: Resource) -> Bool {
    namespace == other.namespace || namespace == "" || other.namespace == ""
  }
}

/// The neighborhoods of a list of objects, each built on first use.
final class Neighborhoods {
  private let all: [Resource]
  private let built = Memo<String, Neighborhood>()
  private var twins: [String: [Int]] = [:]

  init(_ all: [Resource]) {
    self.all = all
    for (index, resource) in all.enumerated() where resource.namespace != nil {
      twins["\(resource.kind) \(resource.name)", default: []].append(index)
    }
  }

  /// - Parameters:
  ///   - key: Identifies the list of candidates.
  ///   - isShared: Whether one candidate can belong to several copies of the object.
  func related(_ candidates: [Int], key: String, to resource: Resource, isShared: Bool = false)
    -> [Int]
  {
    guard !candidates.isEmpty else { return [] }
    let name = "\(resource.kind) \(resource.name)"
    let copies = isShared ? [] : twins[name] ?? []
    return neighborhood(candidates, key: key).related(
      to: resource, twins: copies.count > 1 ? neighborhood(copies, key: "\n" + name) : nil)
  }

  private func neighborhood(_ members: [Int], key: String) -> Neighborhood {
    built.value(for: key) { Neighborhood(members, in: all) }
  }
}
