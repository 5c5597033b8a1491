import SystemGraph
import SystemModel

/// Finds the races between an operation and a blueprint. The tests of neither cover them.
enum BlueprintUsers {
  static let rewrite: Rewrite = { name, _, workload in
    guard let operation = workload.graph.operation(name) else { return nil }
    let spec = workload.brief.spec
    func uses(_ items: [DataNode]) -> [String] {
      unique(items.compactMap { $0.tableOwner(in: spec) })
    }
    func callees(_ uses: [String]) -> Set<String> {
      Set(spec.instances.filter { uses.contains($0.name) }.flatMap(\.services))
    }
    let started = uses(operation.writes)
    let others = operation.writes.filter { $0.tableOwner(in: spec) == nil }.flatMap(\.writers)
    let rivals = uses(others.flatMap(\.writes)).filter {
      !started.contains($0) && !callees([$0]).isDisjoint(with: callees(started))
    }
    let read = uses(operation.reads)
    return read.isEmpty && rivals.isEmpty
      ? nil : ["read": codes(read), "started": codes(started), "rivals": codes(rivals)]
  }
}
