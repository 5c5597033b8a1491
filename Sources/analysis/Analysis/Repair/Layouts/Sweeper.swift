import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// A job that republishes the event of each row that its consumer has not yet processed.
struct Sweeper {
  private let consumer: OperationNode
  private let event: String
  private let queue: StoreNode
  private let item: DataNode
  private let state: String

  /// A sweeper for each consumer of `queue`; `nil` unless every message corresponds to a row in a
  /// transient state.
  static func all(of queue: StoreNode) -> [Sweeper]? {
    let sweepers = unique(queue.messaging).flatMap { consumer in
      consumer.consumes.filter { $0.store === queue }.map {
        Sweeper(consumer, consuming: $0.event, from: queue)
      }
    }
    let found = sweepers.compactMap(\.self)
    return queue.role == .broker && !found.isEmpty && found.count == sweepers.count ? found : nil
  }

  private init?(_ consumer: OperationNode, consuming event: String, from queue: StoreNode) {
    let publishers = queue.messaging.filter { $0.publishes.contains { $0.event == event } }
    let waiting = consumer.plan.writes.lazy.compactMap { write -> (DataNode, String)? in
      guard write.newState != nil, write.states.count == 1,
        write.item.value.transient.values.contains(write.states[0]),
        publishers.allSatisfy({ $0.writes.contains(identical: write.item) })
      else { return nil }
      return (write.item, write.states[0])
    }.first
    guard !publishers.isEmpty, let waiting else { return nil }
    (self.consumer, self.event, self.queue) = (consumer, event, queue)
    (item, state) = waiting
  }

  var instruction: String {
    "Add a job that publishes \(code(event)) again for each row of \(item.label) that has been "
      + "\(code(state)) for 15 min, so that a region outage loses no message."
  }

  var edit: SpecEdit {
    SpecEdit(
      ["operations", "resume-\(consumer.name)"],
      to: [
        "service": consumer.service.map { .text($0.name) }, "every": "5m",
        "polls": ["data": .text(item.name), "state": .text(state), "older_than": "15m"],
        "publishes": [event: .text(queue.name)], "repairs": .text(consumer.name),
      ])
  }
}
