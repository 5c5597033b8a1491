import JSONDocument

/// A decision whose recommendation or current option differs between two designs.
package struct DecisionChange: Hashable {
  /// The recommended option and the option in use.
  package struct Answer: Hashable {
    let choice: String
    /// The option in use, or `nil` if it is not specified.
    package let current: String?
  }

  package let topic: String
  /// The subjects that this change applies to.
  var subjects: [String]
  /// The old answer, or `nil` if the topic did not apply to the old design.
  package let before: Answer?
  /// The new answer, or `nil` if the topic does not apply to the new design.
  package let after: Answer?

  /// The changes in the order of the new report, with removed decisions last. Identical changes are
  /// grouped.
  package static func changes(_ old: [JSONValue], _ new: [JSONValue]) -> [DecisionChange] {
    let before = Dictionary(old.compactMap(entry), uniquingKeysWith: { first, _ in first })
    let entries = new.compactMap(entry)
    let keys = Set(entries.map(\.0))
    let gone = old.compactMap(entry).filter { !keys.contains($0.0) }
    var grouped = Grouping<DecisionChange>()
    for (key, after) in entries where before[key] != after {
      grouped.add(
        DecisionChange(topic: key.topic, subjects: [], before: before[key], after: after),
        key.subject, \.subjects)
    }
    for (key, answer) in gone {
      grouped.add(
        DecisionChange(topic: key.topic, subjects: [], before: answer, after: nil), key.subject,
        \.subjects)
    }
    return grouped.items
  }

  private struct Key: Hashable {
    let topic: String
    let subject: String
  }

  private static func entry(_ value: JSONValue) -> (Key, Answer)? {
    guard let topic = value["topic"]?.text, let subject = value["subject"]?.text,
      let choice = value["choice"]?.text
    else { return nil }
    return (
      Key(topic: topic, subject: subject),
      Answer(choice: choice, current: value["current"]?.text)
    )
  }
}

/// Groups items that differ only in a name and collects the names, in order of first appearance.
struct Grouping<Item: Hashable> {
  private(set) var items: [Item] = []
  private var positions: [Item: Int] = [:]

  /// Adds a name to the group for `item`, whose own list of names must be empty.
  mutating func add(_ item: Item, _ name: String, _ names: WritableKeyPath<Item, [String]>) {
    if positions[item] == nil {
      positions[item] = items.count
      items.append(item)
    }
    items[positions[item]!][keyPath: names].append(name)
  }
}
