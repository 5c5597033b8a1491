/// A priority queue of event times. Events at the same time are dequeued in insertion order.
///
/// It is a 4-ary heap: half as deep as a binary heap, with the four children in one or two cache
/// lines. Removing the earliest entry leaves the root vacant for the next insertion, because one
/// event usually schedules another, so a removal followed by an insertion costs a single sift-down.
/// The events are stored in an ``EventPool``, which keeps each heap entry two words long.
package struct EventQueue: Sendable {
  /// A heap entry. `order` packs the insertion counter (upper 38 bits) and the payload (lower 26
  /// bits).
  @usableFromInline struct Entry: Sendable {
    @usableFromInline var time: VirtualTime
    @usableFromInline var order: UInt64

    /// Returns whether this entry precedes `other`. The comparison is branch-free to avoid
    /// mispredictions. Times are capped at `Int64.max - 1`.
    @inlinable @inline(__always)
    func isBefore(_ other: Entry) -> Bool {
      time < other.time &+ (order < other.order ? 1 : 0)
    }

    @inlinable init(time: VirtualTime, order: UInt64) {
      self.time = time
      self.order = order
    }
  }

  @usableFromInline static let payloadBits: UInt64 = 26
  @usableFromInline var heap = ContiguousArray<Entry>()
  @usableFromInline var added: UInt64 = 0
  /// Whether the root is vacant because its entry was removed.
  @usableFromInline var isRootVacant = false

  package init() {}

  /// The time of the earliest event; `nil` if the queue is empty.
  @inlinable package var earliest: VirtualTime? {
    mutating get {
      fillRoot()
      return heap.first?.time
    }
  }

  /// - Parameter payload: An ``EventPool`` slot, below 2²⁶.
  /// - Complexity: O(log n).
  @inlinable package mutating func add(_ payload: Int, at time: VirtualTime) {
    precondition(payload < 1 << Self.payloadBits && added < 1 << (64 - Self.payloadBits))
    let entry = Entry(
      time: Swift.min(time, .max - 1),
      order: added << Self.payloadBits | UInt64(truncatingIfNeeded: payload))
    added += 1
    if isRootVacant {
      isRootVacant = false
      heap.withUnsafeMutableBufferPointer { Self.siftDown(entry, in: $0) }
    } else {
      heap.append(entry)
      heap.withUnsafeMutableBufferPointer { Self.siftUp(entry, in: $0) }
    }
  }

  /// - Precondition: The queue is not empty.
  /// - Complexity: O(log n).
  @inlinable package mutating func removeEarliest() -> (time: VirtualTime, payload: Int) {
    fillRoot()
    isRootVacant = true
    let first = heap[0]
    return (first.time, Int(truncatingIfNeeded: first.order & (1 << Self.payloadBits - 1)))
  }

  /// Fills a vacant root with the last entry.
  @inlinable @inline(__always)
  mutating func fillRoot() {
    guard isRootVacant else { return }
    isRootVacant = false
    let last = heap.removeLast()
    if !heap.isEmpty { heap.withUnsafeMutableBufferPointer { Self.siftDown(last, in: $0) } }
  }

  /// Sifts an entry up from the end of the heap.
  @inlinable @inline(__always)
  static func siftUp(_ entry: Entry, in heap: UnsafeMutableBufferPointer<Entry>) {
    var hole = heap.count - 1
    while hole > 0 {
      let parent = (hole - 1) / 4
      guard entry.isBefore(heap[parent]) else { break }
      heap[hole] = heap[parent]
      hole = parent
    }
    heap[hole] = entry
  }

  /// Sifts an entry down from the root.
  @inlinable @inline(__always)
  static func siftDown(_ entry: Entry, in heap: UnsafeMutableBufferPointer<Entry>) {
    let count = heap.count
    var hole = 0
    while true {
      let child = hole &* 4 &+ 1
      var least = child
      if child &+ 3 < count {
        let left = heap[child &+ 1].isBefore(heap[child]) ? child &+ 1 : child
        let right = heap[child &+ 3].isBefore(heap[child &+ 2]) ? child &+ 3 : child &+ 2
        least = heap[right].isBefore(heap[left]) ? right : left
      } else {
        guard child < count else { break }
        for other in child &+ 1..<count where heap[other].isBefore(heap[least]) { least = other }
      }
      let next = heap[least]
      guard next.isBefore(entry) else { break }
      heap[hole] = next
      hole = least
    }
    heap[hole] = entry
  }
}
