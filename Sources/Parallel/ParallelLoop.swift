import Dispatch
import Synchronization

/// A loop whose iterations are shared between the calling thread and any free workers.
@usableFromInline
final class ParallelLoop: @unchecked Sendable {
  private let count: Int
  private let started = Atomic(0)
  private let finished = Atomic(0)
  private let isDone = DispatchSemaphore(value: 0)
  /// A thread reads the body only after it has claimed an iteration, so it can be cleared once all
  /// iterations have finished.
  private var body: ((Int) -> Void)?

  private init(count: Int, body: @escaping (Int) -> Void) {
    (self.count, self.body) = (count, body)
  }

  /// Calls `body` once for each index below `count`, and returns when all calls have finished.
  @usableFromInline
  static func run(count: Int, _ body: (Int) -> Void) {
    guard count > 0 else { return }
    withoutActuallyEscaping(body) { body in
      let loop = ParallelLoop(count: count, body: body)
      let job = Workers.Job { loop.runIterations() }
      Workers.submit(job, copies: count - 1)
      loop.runIterations()
      Workers.cancel(job)
      Workers.wait(for: loop.isDone)
      loop.body = nil
    }
  }

  private func runIterations() {
    while case let index = started.add(1, ordering: .relaxed).oldValue, index < count {
      body?(index)
      if finished.add(1, ordering: .acquiringAndReleasing).newValue == count { isDone.signal() }
    }
  }
}
