import SystemGraph
import SystemModel

extension OperationInputs {
  /// The part of a write to the store that the protocol models omit, if any.
  package func unmodeledWait(in store: StoreInputs) -> String? {
    let write = node.access(to: store.node).write
    if !write.isAwaited { return "that the client does not wait for the acknowledgment" }
    if write.quorum.rounds > 1 { return "the extra rounds of a conditional write" }
    if write.batchingDelay != nil { return "the group commit delay" }
    return write.minimumDelay == nil ? nil : "the commit wait"
  }
}
