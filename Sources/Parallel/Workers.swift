import Dispatch
import Synchronization

#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// Runs jobs in order on all cores but one, which is left to the thread that submits them.
///
/// Dispatch alone runs one job per core in addition to that thread. The threads then preempt each
/// other, which delays the jobs that the analysis is waiting for.
enum Workers {
  final class Job: Sendable {
    let run: @Sendable () -> Void

    init(_ run: @escaping @Sendable () -> Void) { self.run = run }
  }

  private struct State {
    var jobs: [Job] = []
    /// The number of cores that no worker is using. It is negative if too many are running.
    var freeCores = max(Workers.cores - 1, 1)
  }

  private static let cores = max(sysconf(Int32(_SC_NPROCESSORS_ONLN)), 1)
  private static let state = Mutex(State())

  /// - Parameter copies: The number of workers that may run the job.
  static func submit(_ job: Job, copies: Int = 1) {
    startWorkers { $0.jobs += repeatElement(job, count: min(copies, cores)) }
  }

  /// Removes the copies of a job that no worker has started.
  static func cancel(_ job: Job) { state.withLock { $0.jobs.removeAll { $0 === job } } }

  /// Waits for a signal. Meanwhile, a worker can use the caller's core.
  static func wait(for signal: DispatchSemaphore) {
    if signal.wait(timeout: .now()) == .success { return }
    startWorkers { $0.freeCores += 1 }
    signal.wait()
    state.withLock { $0.freeCores -= 1 }
  }

  private static func startWorkers(after change: (inout State) -> Void) {
    let count = state.withLock { state in
      change(&state)
      let count = max(min(state.freeCores, state.jobs.count), 0)
      state.freeCores -= count
      return count
    }
    for _ in 0..<count {
      DispatchQueue.global().async { while let job = nextJob() { job.run() } }
    }
  }

  /// Returns `nil` if the worker must stop.
  private static func nextJob() -> Job? {
    state.withLock { state in
      if state.freeCores >= 0, !state.jobs.isEmpty { return state.jobs.removeFirst() }
      state.freeCores += 1
      return nil
    }
  }
}
