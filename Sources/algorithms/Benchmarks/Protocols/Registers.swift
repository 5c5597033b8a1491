import Checkers
import Quantities
import ReferenceAlgorithms
import Simulation

enum RegisterRequest: Sendable, Hashable {
  case read(key: Int)
  case write(key: Int, value: Int)
}

enum RegisterResult: Sendable, Hashable {
  case values([Int])
  case written
}

/// A protocol that stores registers.
protocol RegisterProcess: Process {
  static func request(_ demand: RegisterRequest, client: Int, number: Int) -> Request
  static func reply(_ response: Response) -> Reply<RegisterResult>
}

/// Reads and writes of random keys. Each write has a unique value.
struct RegisterWorkload<P: RegisterProcess>: Workload {
  private let load: ProtocolLoad
  private var written = 0

  init(_ load: ProtocolLoad) { self.load = load }

  mutating func next(client: Int, _ random: inout SeededGenerator) -> RegisterRequest? {
    let key = load.key(&random)
    if random.nextUnit() < load.reads { return .read(key: key) }
    written += 1
    return .write(key: key, value: written)
  }

  func request(_ call: RegisterRequest, client: Int, number: Int) -> P.Request {
    P.request(call, client: client, number: number)
  }

  func reply(_ response: P.Response, to call: RegisterRequest) -> Reply<RegisterResult> {
    P.reply(response)
  }

  func isRead(_ call: RegisterRequest) -> Bool { if case .read = call { true } else { false } }
}

extension RunResult where W.Call == RegisterRequest, W.Answer == RegisterResult {
  /// The client history. A read that returned several values counts as returning the newest.
  var registers: RegisterOperations {
    var seen = RegisterOperations()
    for operation in history.operations {
      let (called, answered) = (operation.called, operation.answered)
      switch (operation.call, operation.answer) {
      case (.read(let key), .values(let values)):
        seen.read(values.max(), of: key, called: called, answered: answered)
      case (.write(let key, let value), let answer):
        seen.write(value, to: key, called: called, answered: answer == nil ? .max : answered)
      default: break
      }
    }
    return seen
  }

  /// Finds stale reads, lost writes and, optionally, linearizability violations.
  ///
  /// - Parameters:
  ///   - surviving: The values of a key at the end of the run.
  ///   - kept: All surviving values, for a protocol that keeps every write. An acknowledged write
  ///     that is not in `kept` counts as lost. If `kept` is `nil`, a missing write counts as lost
  ///     only if no later write could have replaced it.
  ///   - overwritten: Additional writes that are known to be lost.
  ///   - since: A read is stale only if it misses a write invoked at or after this time.
  func violations(
    surviving: (Int) -> [Int], kept: [Int]? = nil, overwritten: [Int] = [], since: VirtualTime,
    checksLinearizability: Bool
  ) -> [ProtocolMetrics.ViolationCount] {
    let seen = registers
    let acknowledged = seen.acknowledged
    let lost =
      kept.map { AcknowledgedWrites.lost(acknowledged: acknowledged, surviving: $0) }
      ?? Set(seen.lostToOlderWrites(surviving: surviving) + overwritten).sorted()
    let stale = seen.staleReads(since: since)
    var harms = [
      ProtocolMetrics.ViolationCount(
        .lostWrites, lost.count, of: acknowledged.count,
        first: lost.first.map { "write \($0)" } ?? "", item: lost.first),
      ProtocolMetrics.ViolationCount(
        .staleReads, stale.count, of: seen.reads,
        first: stale.first.map { read, missed in
          "a read returned \(read.found.map { "write \($0)" } ?? "no value") after write "
            + "\(missed.written ?? 0) had been acknowledged"
        } ?? "", item: stale.first?.missed.written, heard: stale.first?.read.answered),
    ]
    if checksLinearizability {
      let wrong = seen.linearizabilityViolation
      harms.append(.init(.notLinearizable, wrong == nil ? 0 : 1, of: 1, first: wrong ?? ""))
    }
    return harms
  }
}

extension RegisterOperations {
  /// Returns the acknowledged writes that were lost in favor of older writes. A write is lost in
  /// this way if every surviving value of its key was acknowledged before the write was invoked.
  func lostToOlderWrites(surviving: (Int) -> [Int]) -> [Int] {
    var writes: [Int: Operation] = [:]
    for operation in operations {
      if let value = operation.written { writes[value] = operation }
    }
    var values: [Int: [Int]] = [:]
    return operations.compactMap { operation in
      guard let value = operation.written, operation.answered < .max else { return nil }
      let left = values[operation.key] ?? surviving(operation.key)
      values[operation.key] = left
      let isReplaced = left.contains { other in
        other == value || (writes[other]?.answered ?? .min) >= operation.called
      }
      return isReplaced ? nil : value
    }
  }
}
