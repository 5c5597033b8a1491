extension Sequence {
  /// Groups the elements by key. The groups are in order of first appearance.
  package func groups<Key: Equatable>(by key: (Element) -> Key) -> [[Element]] {
    var (keys, groups): ([Key], [[Element]]) = ([], [])
    for element in self {
      let own = key(element)
      if let index = keys.firstIndex(of: own) {
        groups[index].append(element)
      } else {
        keys.append(own)
        groups.append([element])
      }
    }
    return groups
  }
}

extension Array {
  /// Adds members to the group that has `key`, or to a new group at the end.
  package mutating func add<Key: Equatable, Member>(_ members: [Member], to key: Key)
  where Element == (key: Key, members: [Member]) {
    if let index = firstIndex(where: { $0.key == key }) {
      self[index].members += members
    } else {
      append((key, members))
    }
  }
}
