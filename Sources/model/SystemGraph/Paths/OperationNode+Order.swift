import SystemModel

extension OperationNode {
  /// A `met` conclusion if the operation tolerates out-of-order arrival, naming the mechanism.
  package func restoredOrder(_ level: RequiredOrdering) -> Conclusion? {
    if value.commutative?.value == true { return .met("the runs of \(label) commute") }
    let writes = plan.writes
    if level == .perKey, !writes.isEmpty, writes.allSatisfy({ $0.guardKind.value == .version }) {
      return .met("\(label) rejects older versions")
    }
    guard let clock = value.orderingBy?.value,
      [.lamport, .hlc, .truetime, .sequence].contains(clock) || clock == .vector && level != .total
    else { return nil }
    return .met("\(label) orders its events itself (`ordering_by: \(clock.rawValue)`)")
  }
}
