import Dispatch
import Synchronization

/// Reads events on a background thread while the caller processes earlier ones.
///
/// Prefetching is worthwhile for more than a few thousand events, because scanning a large file
/// takes as long as building its nodes.
final class EventPrefetcher: @unchecked Sendable {
  /// The number of events per batch, and the number of batches that can be buffered.
  private static let batchSize = 1024
  private static let batches = 16

  private var reader: EventReader
  private let events = UnsafeMutablePointer<Event>.allocate(capacity: batchSize * batches)
  /// The number of events in each batch. Only the thread that holds a batch's permit accesses its
  /// count. This is not an array, because mutating one element would access the whole array.
  private let counts = UnsafeMutablePointer<Int>.allocate(capacity: batches)
  private var failure: SyntaxFailure?
  private let filled = DispatchSemaphore(value: 0)
  /// The semaphore that counts empty batches. It is created with the value 0 and then signaled,
  /// because a semaphore must not be destroyed below its initial value, and an abandoned reader
  /// still has batches outstanding.
  private let empty = DispatchSemaphore(value: 0)
  private let finished = DispatchSemaphore(value: 0)
  private let isAbandoned = Atomic(false)

  /// The consumer's position: the batch, the index of its next event, and its event count.
  private var batch = -1
  private var position = 0
  private var count = 0

  /// Starts reading. The text must outlive this object.
  init(_ reader: consuming EventReader) {
    self.reader = reader
    counts.initialize(repeating: 0, count: Self.batches)
    for _ in 0..<Self.batches { empty.signal() }
    // `deinit` waits for the thread, so the thread need not retain this object. A strong reference
    // could be taken during deinitialization.
    let events = Unmanaged.passUnretained(self)
    DispatchQueue.global().async { [finished] in
      events._withUnsafeGuaranteedRef { $0.read() }
      finished.signal()
    }
  }

  deinit {
    isAbandoned.store(true, ordering: .relaxed)
    empty.signal()
    finished.wait()
    if batch >= 0 { discard(batch, from: position) }
    while filled.wait(timeout: .now()) == .success {
      batch += 1
      discard(batch, from: 0)
    }
    events.deallocate()
    counts.deallocate()
  }

  /// Returns the next event. Do not call this method after an error or the end of the stream.
  func next() throws(SyntaxFailure) -> Event {
    if position == count {
      if batch >= 0 { empty.signal() }
      filled.wait()
      batch += 1
      position = 0
      count = counts[batch % Self.batches]
      if count == 0, let failure { throw failure }
    }
    defer { position += 1 }
    return (first(of: batch) + position).move()
  }

  private func first(of batch: Int) -> UnsafeMutablePointer<Event> {
    events + batch % Self.batches * Self.batchSize
  }

  private func discard(_ batch: Int, from start: Int) {
    let first = first(of: batch)
    for index in start..<max(start, counts[batch % Self.batches]) {
      (first + index).deinitialize(count: 1)
    }
  }

  /// Runs on the background thread. Fills batches until the stream ends, an error occurs or the
  /// reader is abandoned. An error is delivered as an empty batch, after the preceding events.
  private func read() {
    var batch = 0
    var isOver = false
    while !isOver {
      empty.wait()
      if isAbandoned.load(ordering: .relaxed) { return }
      var count = 0
      do {
        while count < Self.batchSize, !isOver {
          let event = try reader.next()
          if case .streamEnd = event.kind { isOver = true }
          (first(of: batch) + count).initialize(to: event)
          count += 1
        }
      } catch {
        failure = error
        isOver = true
        if count > 0 {
          counts[batch % Self.batches] = count
          filled.signal()
          empty.wait()
          if isAbandoned.load(ordering: .relaxed) { return }
          batch += 1
          count = 0
        }
      }
      counts[batch % Self.batches] = count
      filled.signal()
      batch += 1
    }
  }
}

/// Supplies events to `NodeBuilder`, prefetching them for large texts.
struct EventSource: ~Copyable {
  /// Texts of at least this many bytes are prefetched.
  private static let prefetchThreshold = 100_000

  private var direct: EventReader?
  private let prefetcher: EventPrefetcher?

  /// Returns `nil` if out of memory. The bytes must outlive this value.
  init?(_ bytes: UnsafeBufferPointer<UInt8>) {
    guard let reader = EventReader(bytes) else { return nil }
    if bytes.count >= Self.prefetchThreshold {
      prefetcher = EventPrefetcher(reader)
      direct = nil
    } else {
      prefetcher = nil
      direct = consume reader
    }
  }

  /// Returns the next event. Do not call this method after an error or the end of the stream.
  mutating func next() throws(SyntaxFailure) -> Event {
    if let prefetcher { return try prefetcher.next() }
    return try direct!.next()
  }
}
