import SystemGraph
import SystemModel

extension OperationInputs {
  /// Describes an aspect of the operation's write latency that the simulated protocols omit, such
  /// as "the group commit delay". Returns `nil` if there is none.
  package func unmodeledWait(in store: StoreInputs) -> String? {
    let write = node.access(to: store.node).write
    if !write.isAwaited { return "that the client does not wait for the acknowledgment" }
    if write.quorum.rounds > 1 { return "the extra rounds of a conditional write" }
    if write.batchingDelay != nil { return "the group commit delay" }
    return write.minimumDelay == nil ? nil : "the commit wait"
  }
}
