import Checkers

/// The client history of a set of registers in which every write has a unique value.
package struct RegisterOperations: Sendable {
  package struct Operation: Sendable, Hashable {
    package var key: Int
    /// The value written; `nil` for a read.
    package var written: Int?
    /// The value that a read returned; `nil` if there was none.
    package var found: Int?
    package var called: Int64
    /// The time of the response, or `.max` if there was none. A write without a response may have
    /// been applied, and a read without a response is ignored.
    package var answered: Int64
  }

  /// The operations, in the order in which they were recorded.
  package var operations: [Operation] = []

  package init() {}

  /// Records a write. Pass `.max` as `answered` if its outcome is unknown.
  package mutating func write(_ value: Int, to key: Int, called: Int64, answered: Int64) {
    operations.append(
      Operation(key: key, written: value, called: called, answered: answered))
  }

  /// Records a completed read.
  package mutating func read(_ value: Int?, of key: Int, called: Int64, answered: Int64) {
    operations.append(Operation(key: key, found: value, called: called, answered: answered))
  }

  /// The values of acknowledged writes.
  package var acknowledged: [Int] {
    operations.compactMap { $0.answered < .max ? $0.written : nil }
  }

  /// The reads that returned an overwritten value, each with a write that it missed. The missed
  /// write began after the write of the returned value was acknowledged, and was itself
  /// acknowledged before the read began. A register that allows this does not even satisfy regular
  /// semantics.
  ///
  /// - Source: Lamport, On Interprocess Communication II, 1986.
  package var staleReads: [(read: Operation, missed: Operation)] { staleReads(since: .min) }

  /// The reads that missed a write that began at or after a time.
  package func staleReads(since start: Int64) -> [(read: Operation, missed: Operation)] {
    var writes: [Int: [Operation]] = [:]
    var byValue: [Int: Operation] = [:]
    for operation in operations {
      guard let value = operation.written else { continue }
      writes[operation.key, default: []].append(operation)
      if byValue[value] == nil { byValue[value] = operation }
    }
    return operations.compactMap { read in
      guard read.written == nil, read.answered < .max else { return nil }
      let found = read.found.flatMap { byValue[$0] }
      let from = read.found == nil ? Int64.min : found?.answered ?? .max
      let missed = writes[read.key]?.first {
        $0.called > from && $0.called >= start && $0.answered < read.called
      }
      return missed.map { (read, $0) }
    }
  }

  /// The number of completed reads.
  package var reads: Int { operations.filter { $0.written == nil && $0.answered < .max }.count }

  /// A description of the linearizability violation; `nil` if the registers are linearizable.
  package var linearizabilityViolation: String? {
    typealias Model = RegisterModel<Int?>
    var keys: [Int] = []
    var calls: [History<Model.Call, Model.Answer>.Operation] = []
    for (position, operation) in operations.enumerated() {
      let isOpen = operation.answered == .max
      if isOpen && operation.written == nil { continue }
      keys.append(operation.key)
      calls.append(
        .init(
          process: position, call: operation.written.map { .write($0) } ?? .read,
          answer: isOpen ? nil : operation.written == nil ? .value(operation.found) : .done,
          called: operation.called, answered: operation.answered))
    }
    let verdict = Linearizability.check(
      History(calls), by: { keys[$0] }, against: Model(initial: nil))
    switch verdict {
    case .holds: return nil
    case .violation(let witness):
      let blocked = calls[witness.blocked]
      return "not linearizable: \(blocked.call) invoked at \(blocked.called) ns fits no order of "
        + "\(witness.operations.count) operations"
    case .undecided(let reason): return "linearizability undecided: \(reason)"
    }
  }
}
