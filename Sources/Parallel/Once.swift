import Synchronization

/// A value that is computed once, on first access. Concurrent callers wait for the result.
///
/// The compiler ignores `@inlinable` on the members of a `package` type that is not
/// `@usableFromInline`.
@usableFromInline
package final class Once<Value: Sendable>: @unchecked Sendable {
  @usableFromInline let isKnown = Atomic(false)
  /// The computed value. It is written once, under the lock and before `isKnown` is set, so that
  /// reads need no lock.
  @usableFromInline @exclusivity(unchecked) var known: Value?
  @usableFromInline let compute: Mutex<(@Sendable () -> Value)?>

  /// - Parameter compute: The function that computes the value. It runs at most once and must not
  ///   access this value.
  @inlinable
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
