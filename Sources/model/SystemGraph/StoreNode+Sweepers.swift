import Knowledge
import SystemModel

/// A sweeper polls the rows that a broker's messages point to, and publishes a lost message again.
extension StoreNode {
  /// The fastest sweeper of each consumer of an event; `nil` unless every consumer that must not lose
  /// it has one.
  package func sweepers(of event: String) -> [OperationNode]? {
    guard role == .broker, data.isEmpty else { return nil }
    let consumers = consumers(needing: event)
    guard !consumers.isEmpty, consumers.allSatisfy({ !$0.allRepairers.isEmpty }) else { return nil }
    let publishers = messaging.filter { $0.publishes.contains { $0.event == event } }
    let found = consumers.compactMap { consumer in
      consumer.allRepairers.filter { $0.sweeps(from: publishers, to: consumer) }.min {
        $0.sweepWaits.seconds < $1.sweepWaits.seconds
      }
    }
    return found.count == consumers.count ? found : nil
  }

  package func isSwept(_ event: String) -> Bool { sweepers(of: event) != nil }

  /// Whether the operation sends or takes events here, and a sweeper restores each of them.
  package func isSwept(for operation: OperationNode) -> Bool {
    let events = events(of: operation)
    return !events.isEmpty && events.allSatisfy(isSwept)
  }

  /// Whether the store is a broker that may lose all of its messages, because each event has a sweeper
  /// or only consumers that tolerate its loss.
  package var isRefilledBySweeper: Bool {
    guard role == .broker, messaging.contains(where: { !$0.allRepairers.isEmpty }) else {
      return false
    }
    let consumed = Set(messaging.flatMap(\.consumes).map(\.event))
    let needed = unique(messaging.flatMap(events)).filter {
      !consumed.contains($0) || !consumers(needing: $0).isEmpty
    }
    return !needed.isEmpty && needed.allSatisfy(isSwept)
  }

  private func events(of operation: OperationNode) -> [String] {
    operation.publishes.filter { $0.store?.name == name }.map(\.event)
      + operation.consumes.filter { $0.store?.name == name }.map(\.event)
  }

  private func consumers(needing event: String) -> [OperationNode] {
    messaging.filter { operation in
      operation.consumes.contains { $0.event == event }
        && !operation.value.tolerates.values.contains(.loss)
    }
  }
}

extension OperationNode {
  fileprivate var allRepairers: [OperationNode] { plan.repairers.timely + plan.repairers.late }

  /// The waits until this job selects a row that was left behind.
  package var sweepWaits: [Wait] {
    [Wait(value.polls?.value.olderThan, "polls.older_than", of: self), interval].compactMap(\.self)
  }

  /// Whether this job is one of the publishers, and polls rows in a state that the other publishers
  /// set and the consumer clears.
  fileprivate func sweeps(from publishers: [OperationNode], to consumer: OperationNode) -> Bool {
    guard case .poll(let item, nil) = plan.trigger, let states = value.polls?.value.state.values,
      item.stores.contains(where: \.isSourceOfTruth),
      publishers.contains(where: { $0.name == name })
    else { return false }
    func leavesPolled(_ operation: OperationNode) -> Bool? {
      operation.plan.writes.filter { $0.item.name == item.name }.compactMap { write in
        write.newState
          ?? (write.update.value == .append ? item.value.states?.value.states.first : nil)
      }.last.map { states.contains($0) }
    }
    return leavesPolled(consumer) == false
      && publishers.allSatisfy { leavesPolled($0) ?? ($0.name == name) }
  }
}
