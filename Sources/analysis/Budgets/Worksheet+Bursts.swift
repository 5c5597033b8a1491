import SystemGraph
import SystemModel

/// The `burst-wait` budget: how long messages wait behind another consumer's burst.
extension Worksheet {
  /// The messages that arrive for one consumer at once.
  struct Burst {
    /// The operation that enqueues the messages, or `nil` if the consumer declares the burst.
    let publisher: OperationNode?
    let consumer: OperationNode
    let size: Estimate
    let time: Estimate

    var work: Estimate { size * time }
  }

  /// Returns the bursts of each service and broker, starting with the one that takes the most work.
  func findBursts() -> [[String]: [Burst]] {
    var bursts: [[String]: [Burst]] = [:]
    for consumer in graph.operations {
      let throughput = model.drainRate(of: consumer).high
      for link in consumer.consumes {
        guard let burst = model.bursts.largest(for: consumer, from: [link], fasterThan: throughput),
          let service = consumer.service,
          let broker = link.store
        else { continue }
        bursts[[service.name, broker.name], default: []].append(
          Burst(
            publisher: burst.publisher, consumer: consumer, size: burst.size,
            time: model.workTime(of: consumer)
          ))
      }
    }
    return bursts.mapValues { $0.sorted { $0.work.low > $1.work.low } }
  }

  /// Compares a consumer's latency SLO or deadline with the time that its workers need for another consumer's
  /// batch from the same broker.
  func addBurstWait(of operation: OperationNode) {
    let required = operation.plan.requirements
    guard !operation.consumes.isEmpty, let service = operation.service,
      let target = required.latency?.value.entries.last?.duration ?? required.deadline
    else { return }
    let ahead = unique(operation.consumes.compactMap(\.store)).compactMap { broker in
      bursts[[service.name, broker.name]]?.first { $0.consumer !== operation }.map { (broker, $0) }
    }
    guard !ahead.isEmpty else { return }
    guard let concurrency = Estimate(service.value.concurrency, "concurrency") else {
      return skip(.burstWait, operation, needs: "concurrency")
    }
    guard let instances = model.instances(of: service, .peak) else {
      return skip(.burstWait, operation, needs: "instances")
    }
    let workers = instances * model.processes(of: service) * concurrency
    let limit = Estimate(
      target.value.inSeconds, required.latency == nil ? "deadline" : "latency", at: target.span)
    add(.burstWait, operation) { _ in
      ahead.map { broker, burst in
        let wait = (burst.work / workers).assuming(
          "\(code(broker.name)) delivers messages in order of arrival, without priorities")
        let fitting = roundedDown(Estimate.quotient(limit.low * workers.high, burst.time.low))
        let sender = burst.publisher.map { code($0.name) }
        let throttle = "have \(sender ?? "the publishers") enqueue at most \(Unit.number(fitting)) "
        return Budget(
          kind: .burstWait, subject: operation, demand: wait, limit: limit, unit: .seconds,
          sum: "\(counted(burst.size.low, "message"))\(sender.map { " from \($0)" } ?? "") × "
            + "\(Unit.seconds.text(burst.time.low)) (\(code(burst.consumer.name))) / "
            + "\(counted(workers.high, "worker")) = \(Unit.seconds.text(wait.low)); the "
            + (required.latency == nil ? "deadline is " : "SLO is ")
            + Unit.seconds.text(limit.low),
          fix: sentence(
            ["give \(code(operation.name)) its own queue and workers"]
              + (fitting >= 1 ? [throttle + "at a time"] : [])))
      }
    }
  }
}
