import Synchronization

/// A value that is computed once, on first access. Concurrent callers wait for the result.
package final class Once<Value: Sendable>: @unchecked Sendable {
  private let compute: Mutex<(@Sendable () -> Value)?>
  /// The computed value. It is written once, under the lock and before `isKnown` is set, so that
  /// reads need no lock.
  @usableFromInline @exclusivity(unchecked) var known: Value?
  @usableFromInline let isKnown = Atomic(false)

  /// - Parameter compute: The function that computes the value. It runs at most once and must not
  ///   access this value.
  package init(_ compute: @escaping @Sendable () -> Value) { self.compute = Mutex(compute) }

  @inlinable package var value: Value {
    if !isKnown.load(ordering: .acquiring) { resolve() }
    return known!
  }

  @usableFromInline func resolve() {
    compute.withLock { compute in
      guard let work = compute.take() else { return }
      known = work()
      isKnown.store(true, ordering: .releasing)
    }
  }
}
