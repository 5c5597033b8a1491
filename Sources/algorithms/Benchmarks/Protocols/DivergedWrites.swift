import Checkers
import ReferenceAlgorithms
import Simulation

extension RunResult where W.Call == RegisterRequest, W.Answer == RegisterResult {
  /// The writes that last-writer-wins discards when a partition heals. If both sides acknowledged
  /// writes to a key, the side that wrote last wins without having seen the other side's writes.
  func overwritten(in run: ProtocolRun) -> [Int] {
    guard !run.settings.keepsSiblings,
      let fault = run.faults.first(where: { run.isOnFirstSide(0, of: $0) != nil })
    else { return [] }
    let begin = run.load.warmUp + fault.at
    let end = fault.lasting.map { begin + $0 } ?? .max
    let places = Dictionary(outcomes.map { ($0.called, $0.place) }) { first, _ in first }
    var writes: [Int: [(value: Int, side: Bool?)]] = [:]
    for operation in history.operations where operation.called >= begin && operation.answered < end
    {
      guard case .write(let key, let value) = operation.call, let place = places[operation.called]
      else { continue }
      writes[key, default: []].append((value, run.isOnFirstSide(place, of: fault)))
    }
    return writes.values.flatMap { all in all.filter { $0.side != all.last?.side }.map(\.value) }
      .sorted()
  }
}

extension ProtocolRun {
  /// Whether the node nearest to the clients at `place` is on the first side of a partition.
  ///
  /// - Returns: `nil` if the fault is not a partition, or if one side has too few nodes to
  ///   acknowledge a write.
  fileprivate func isOnFirstSide(_ place: Topology.SiteID, of fault: ProtocolFault) -> Bool? {
    func distance(_ node: NodeID) -> Nanoseconds {
      deployment.path(place, deployment.nodes[node]).roundTrip
    }
    let node = deployment.nodes.indices.min { (distance($0), $0) < (distance($1), $1) } ?? 0
    let first: [NodeID]
    switch fault.what {
    case .leaderCut: first = [0]
    case .fault(.partition(let sides)):
      first = deployment.nodes.indices.filter { node in
        sides.first?.contains {
          $0 == .node(node) || $0.covers(deployment.places[deployment.nodes[node]])
        }
          == true
      }
    default: return nil
    }
    let needed =
      kind == .multiLeader
      ? 1 : settings.minimumWriteQuorum ?? settings.writeQuorum ?? deployment.nodes.count / 2 + 1
    return min(first.count, deployment.nodes.count - first.count) >= needed
      ? first.contains(node) : nil
  }
}
