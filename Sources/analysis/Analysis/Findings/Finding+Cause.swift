import Expressions
import Verification

extension Finding {
  /// Whether this finding's fix also fixes `other`: they have the same cause and related subjects.
  package func hasCause(of other: Finding) -> Bool {
    if let cause = violation?.cause, cause == other.violation?.cause { return true }
    guard let cause = rule.causes.first, other.rule.causes.contains(cause) else { return false }
    return subject.isSame(as: other.subject) || works(on: other.subject) || other.works(on: subject)
  }

  /// Whether the subject is an operation that writes the given data item or runs in the given
  /// service.
  private func works(on part: Subject) -> Bool {
    part.kind != .operation && partsWorkedOn.contains(part.path)
  }

  /// If the finding's subject is an operation, the paths of the data items that it writes and of
  /// its service. If all of its messages go through one in-memory queue, that queue's path is
  /// included.
  var partsWorkedOn: [String] {
    guard subject.kind == .operation else { return [] }
    return subject.names(of: "writes").map { "data.\($0)" }
      + [subject.record.record("service")?.path, onlyQueueInMemory].compactMap(\.self)
  }

  private var onlyQueueInMemory: String? {
    let queues =
      subject.record.records("publishes").map { $0.record("to") }
      + subject.record.records("consumes").map { $0.record("from") }
    guard let queue = queues.first ?? nil, queue["in_process"]?.isTrue == true else { return nil }
    return queues.allSatisfy { $0?.path == queue.path } ? queue.path : nil
  }
}

extension [Finding] {
  package var violatedChecks: Set<Check.ID> { Set(flatMap { $0.violation?.checks ?? [] }) }
}
