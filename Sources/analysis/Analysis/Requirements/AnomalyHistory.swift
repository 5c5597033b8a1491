import Consistency
import SystemGraph

/// A short example history of an anomaly, using the names from one operation.
///
/// For readability, the history has three lines and, if possible, only two clients.
struct AnomalyHistory {
  let operation: OperationNode
  /// The items that the operation reads and writes in the stores that allow the anomaly.
  private let reads: [DataNode]
  private let writes: [DataNode]

  /// Creates a history from the operation's items in the stores that allow the anomaly on their own
  /// (`isWeak`). If no store does, all stores are used.
  init(operation: OperationNode, at isWeak: (StoreNode) -> Bool) {
    self.operation = operation
    func isInWeakStore(_ item: DataNode) -> Bool { item.stores.contains(where: isWeak) }
    let hasWeakItem = (operation.reads + operation.writes).contains(where: isInWeakStore)
    reads = hasWeakItem ? operation.reads.filter(isInWeakStore) : operation.reads
    writes = hasWeakItem ? operation.writes.filter(isInWeakStore) : operation.writes
  }

  private func mark(_ name: String) -> String { ValueText.marked(name) }

  /// The main data item of the history. The first choice is an item that the operation both reads
  /// and writes, followed by an item that it writes. The last choice is an item that it reads,
  /// preferably one that has a writer.
  private var item: DataNode? {
    writes.first { written in reads.contains { $0 === written } }
      ?? writes.first ?? reads.first { !$0.writers.isEmpty } ?? reads.first
  }

  private var data: String { mark(item?.name ?? "the data") }

  /// Whether the item is derived from other data, so that clients do not write it directly.
  private var isDerived: Bool {
    item.map { !$0.stores.isEmpty && !$0.stores.contains(where: \.isSourceOfTruth) } ?? false
  }

  /// The name of a second item that is read in the history. The item must have a writer, because
  /// otherwise no anomaly could involve it.
  private var other: String {
    second(of: operation.reads.contains { $0 === item } ? reads : reads + writes)
  }

  /// The name of a second item that is read in the history. If another operation reads the main
  /// item and the analyzed one does not, the second item must be one that the other operation
  /// reads.
  private var otherRead: String {
    guard !operation.reads.contains(where: { $0 === item }),
      let otherReader = item?.readers.first(where: { $0 !== operation })
    else { return other }
    return second(of: (reads + writes).filter { one in otherReader.reads.contains { $0 === one } })
  }

  /// A second item that the operation itself writes.
  private var otherWritten: String { second(of: writes) }

  private func second(of items: [DataNode]) -> String {
    let second = items.first { $0 !== item && !$0.writers.isEmpty }
    return second.map { mark($0.name) } ?? "another item in \(data)"
  }

  private var own: String { mark(operation.name) }

  /// Whether the operation writes the item and no operation reads it.
  private var isOnlyWritten: Bool {
    operation.writes.contains { $0 === item } && item?.readers.isEmpty ?? true
  }

  /// Whether all writes to the item go through a single leader.
  private var hasSingleLeader: Bool {
    item.map { item in
      !item.stores.isEmpty && item.stores.allSatisfy { $0.provided.flag(.multiWriter) == false }
    } ?? false
  }

  /// The name of an operation that writes the item. The analyzed operation is used only if there is
  /// no other writer.
  private var writer: String { item.flatMap(otherWriter) ?? unnamedWriter }

  /// The name of another operation that writes the item at a higher rate than the analyzed
  /// operation.
  private var busierWriter: String? {
    let own = operation.value.rate?.value.perSecond ?? 0
    return item?.writers.first { writer in
      writer !== operation && writer.value.rate.map { $0.value.perSecond > own } ?? false
    }.map { mark($0.name) }
  }

  private func otherWriter(of item: DataNode) -> String? {
    item.writers.first { $0 !== operation }.map { mark($0.name) }
  }

  private var unnamedWriter: String {
    operation.writes.isEmpty ? "A writer" : "\(own) (client A)"
  }

  private var reader: String {
    if operation.reads.contains(where: { $0 === item }) { return "\(own) (client B)" }
    let readers = item?.readers.filter { $0 !== operation } ?? []
    return readers.first.map { "\(mark($0.name)) (client B)" } ?? "A reader"
  }

  /// The history for stores that each support transactions but have no cross-store transaction. The
  /// value is `nil` if neither the reads nor the writes span several stores.
  var betweenStores: [String]? {
    if let (first, second) = inSeparateStores(operation.reads) {
      return [
        "\(own) reads \(first.item) from \(first.store).",
        "\(first.writer) updates \(first.item), and a client that has seen the update changes \(second.item).",
        "\(own) then reads \(second.store) and sees the new \(second.item) together with the old \(first.item), because no snapshot spans both stores.",
      ]
    }
    return inSeparateStores(operation.writes).map { first, second in
      [
        "\(own) updates \(first.item) in \(first.store) but has not yet updated \(second.item).",
        "Another client reads both.",
        "It sees the new \(first.item) together with the old \(second.item), because no transaction spans \(first.store) and \(second.store).",
      ]
    }
  }

  private typealias ItemLocation = (item: String, store: String, writer: String)

  /// Returns the first item together with the next item that has no store in common with it.
  private func inSeparateStores(_ items: [DataNode]) -> (ItemLocation, ItemLocation)? {
    guard let first = items.first,
      let second = items.first(where: { item in
        !item.stores.isEmpty
          && !item.stores.contains { store in first.stores.contains { $0 === store } }
      }), let one = itemLocation(of: first), let other = itemLocation(of: second)
    else { return nil }
    return (one, other)
  }

  private func itemLocation(of item: DataNode) -> ItemLocation? {
    guard let store = item.stores.first else { return nil }
    return (
      item: mark(item.name), store: mark(store.name), writer: otherWriter(of: item) ?? "A writer"
    )
  }

  func lines(_ anomaly: Anomaly) -> [String] {
    switch anomaly {
    case .realTimeReversal:
      [
        "\(writer) updates \(data), and the write is acknowledged.",
        "Only after that, a client updates \(otherRead).",
        "\(reader) sees the second update but not the first.",
      ]
    case .staleRead where isOnlyWritten, .staleReadAtRest where isOnlyWritten:
      if !hasSingleLeader {
        [
          "\(own) (client A) writes \(data), and the write is acknowledged.",
          "\(own) (client B) starts afterward, on a replica that has not received that write.",
          "B's write is also acknowledged, and one of the two writes is lost.",
        ]
      } else if let read = reads.first(where: { !$0.writers.isEmpty }) ?? reads.first {
        [
          "\(otherWriter(of: read) ?? "A writer") updates \(mark(read.name)), and the write is acknowledged.",
          "\(own) starts afterward and reads \(mark(read.name)).",
          "The read returns the value from before the update.",
        ]
      } else {
        [
          "\(own) writes \(data), and the write is acknowledged.",
          "The leader fails, and a replica that has not received the write takes over.",
          "Later reads do not find the write.",
        ]
      }
    case .staleRead, .staleReadAtRest:
      [
        "\(writer) updates \(data), and the write is acknowledged.",
        "\(reader) starts afterward and reads \(data).",
        "The read returns the value from before the update.",
      ]
    case .staleBeyondBound:
      [
        "\(writer) updates \(data).", "More time passes than the staleness bound allows.",
        "\(reader) still reads the previous value of \(data).",
      ]
    case .ownStaleRead:
      [
        "A client updates \(isDerived ? "the data that \(data) is derived from" : data), and the write is acknowledged.",
        "The same client reads \(data) with \(own).",
        "The read returns the value from before the client's own update.",
      ]
    case .backwardRead:
      [
        "A client reads \(data) with \(own) and sees the new value.", "It reads \(data) again.",
        "The second read returns the previous value, as if time had gone backward.",
      ]
    case .lostUpdate where busierWriter != nil, .cursorLostUpdate where busierWriter != nil:
      [
        "\(own) reads \(data).",
        "\(busierWriter ?? "") updates \(data), and the write is acknowledged.",
        "\(own) writes back a result computed from the stale value, so that update to \(data) is lost.",
      ]
    case .lostUpdate, .cursorLostUpdate:
      [
        "Clients A and B both run \(own) and read the same value of \(data).",
        "A writes back its result, and the write is acknowledged.",
        "B writes back a result computed from the stale value, so A's update to \(data) is lost.",
      ]
    case .writeSkew:
      [
        "Clients A and B both run \(own) and check an invariant over two items in \(data).",
        "A updates one item and B updates the other. Neither sees the other's update.",
        "Both commit, and together they violate the invariant that each of them checked.",
      ]
    case .phantom:
      [
        "Clients A and B both run \(own) and find no conflicting row in \(data).",
        "Each inserts a row.", "Both commit, which leaves two conflicting rows.",
      ]
    case .readSkew where !operation.reads.contains { $0 === item } && !operation.writes.isEmpty:
      [
        "\(own) (client B) reads \(data) to check an invariant that it must preserve.",
        "\(writer) updates \(data) and \(other) together.",
        "\(own) (client B) then reads \(other) and sees its new value together with the old \(data).",
      ]
    case .readSkew, .fracturedRead, .longFork, .observedTransactionVanishes:
      [
        "\(reader) reads \(data).", "\(writer) updates \(data) and \(other) together.",
        "The reader then reads \(other) and sees its new value together with the old \(data).",
      ]
    case .intermediateRead:
      [
        "\(writer) updates \(data) twice in one transaction.",
        "\(reader) reads \(data) between the two updates.",
        "The reader acts on an intermediate value that is never committed.",
      ]
    case .abortedRead:
      [
        "\(writer) writes \(data) but has not finished yet.",
        "\(reader) reads that value and acts on it.",
        "The write fails, and its client receives an error.",
      ]
    case .dirtyWrite, .circularInformationFlow:
      [
        "\(own) (client A) writes \(data), and client B overwrites it before A commits.",
        "A then writes \(otherWritten), followed by B.",
        "The final state mixes the writes of both clients.",
      ]
    case .itemChangesWithinTransaction, .predicateChangesWithinTransaction:
      [
        "\(own) reads \(data).", "\(writer) updates \(data) and commits.",
        "\(own) reads \(data) again in the same transaction and gets a different result.",
      ]
    case .replyBeforeQuestion, .causalReversal, .prefixGap:
      [
        "\(writer) updates \(data).", "A client that has seen the update changes \(otherRead).",
        "\(reader) sees the second update but not the first.",
      ]
    case .ownWritesReordered, .writesReorderedAgainstRealTime:
      [
        "A client writes \(data) with \(own), and the write is acknowledged.",
        "The same client or another one then writes \(data) again.",
        "The first write ends up overwriting the second.",
      ]
    case .orderDisagreement:
      [
        "\(own) (client A) updates \(data), and client B updates \(other).",
        "One reader sees A's update first, and another sees B's first.",
        "The readers disagree about the order of the updates.",
      ]
    case .divergence, .neverConverges:
      [
        "Clients A and B run \(own) and update \(data) on two different replicas.",
        "Both replicas receive both updates.",
        "From then on, the replicas return different values for \(data).",
      ]
    }
  }
}
