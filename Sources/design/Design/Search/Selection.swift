/// The answer to each design question. An omitted question gets its first alternative.
typealias Selection = [DesignQuestion: DesignAnswer]

/// A question for which the search can try several answers.
enum DesignQuestion: Hashable, Sendable {
  /// Which option of a decision topic does a subject use?
  case option(topic: String, subject: String)
  /// Which store holds the group of data that starts with this item?
  case store(group: String)
  /// Which product is the cache, broker or coordination store of one of these kinds?
  case product(kinds: [String])
  case singleServer
  case unorderedEvents(consumer: String)
  case pushesToEdges(operation: String)

  /// The name of the spec entry that it is about; `nil` if it is about the whole system.
  var subject: String? {
    switch self {
    case .option(_, let name), .store(let name), .unorderedEvents(let name),
      .pushesToEdges(let name):
      name
    case .product, .singleServer: nil
    }
  }

  var isAboutStore: Bool { if case .store = self { true } else { false } }
}

enum DesignAnswer: Hashable, Sendable {
  case option(id: String)
  case store(StoreAssignment)
  case product(Placement.ID)
  case yes, no
}

/// Where a group of data is stored. Groups with equal assignments share a store.
enum StoreAssignment: Hashable, Sendable {
  /// Which groups a new store is for.
  enum Scope: Hashable, Sendable {
    case shared
    /// It completes a store that the spec declares.
    case declared(store: String)
    case owned(service: String)
    /// It holds the data that must stay in these regions.
    case confined(regions: [String])
    case separate(group: String)
  }

  case existing(store: String)
  case new(Placement.ID, Scope)

  var placement: Placement.ID? { if case .new(let id, _) = self { id } else { nil } }
  var scope: Scope { if case .new(_, let scope) = self { scope } else { .shared } }
}

/// A search move: the changes that turn one candidate's selection into another.
struct Variation: Sendable {
  let changes: Selection
  /// If set, the move is worth a try only if one of these subjects has a flaw or misses a requirement.
  var remedies: [String]?
}
