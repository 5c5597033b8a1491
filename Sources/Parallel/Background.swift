import Dispatch
import Synchronization

/// Work that runs on another core while the caller does something else.
///
/// If no core is free, `take` runs the work itself, so it never waits for a thread.
package final class Background<Value: Sendable>: Sendable {
  private let work: Mutex<(@Sendable () -> Value)?>
  private let result = Mutex<Value?>(nil)
  private let isDone = DispatchSemaphore(value: 0)

  /// - Parameter work: The work to run. It must not share mutable state with the caller.
  @discardableResult
  package init(_ work: @escaping @Sendable () -> Value) {
    self.work = Mutex(work)
    Workers.submit(Workers.Job { self.run() })
  }

  /// Waits for the result and returns it. Call this method at most once, because the object retains
  /// nothing afterward.
  package func take() -> Value {
    run()
    Workers.wait(for: isDone)
    // Signal again, so that a second call fails instead of waiting forever.
    isDone.signal()
    guard let value = result.withLock({ $0.take() }) else { preconditionFailure("taken twice") }
    return value
  }

  private func run() {
    if storeResult() { isDone.signal() }
  }

  /// Runs the work unless another thread has started it. Neither the work nor its result is retained
  /// by this thread afterward.
  private func storeResult() -> Bool {
    guard let work = work.withLock({ $0.take() }) else { return false }
    let value = work()
    result.withLock { $0 = value }
    return true
  }
}
