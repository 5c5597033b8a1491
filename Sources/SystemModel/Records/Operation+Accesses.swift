/// The data and services that an operation accesses, directly or in its steps. Each list is in file
/// order and has no duplicates.
extension Operation {
  public var allReads: [Stated<DataName>] {
    unique(reads.items + steps.flatMap(\.reads.items) + (polls.map { [$0.value.data] } ?? []))
  }

  public var allWrites: [Stated<DataName>] { unique(writes.items + steps.flatMap(\.writes.items)) }

  public var allCalls: [Stated<ServiceName>] {
    unique((calls?.services ?? []) + steps.flatMap { $0.calls?.services ?? [] })
  }
}

/// Removes duplicates, keeping the first occurrence.
func unique<Value: Hashable>(_ values: [Stated<Value>]) -> [Stated<Value>] {
  guard values.count > 1 else { return values }
  var seen: Set<Value> = []
  return values.filter { seen.insert($0.value).inserted }
}
