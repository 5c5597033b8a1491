import Knowledge
import SystemModel
import TextFormatting

/// A delay that the spec declares, such as a TTL, a timeout or a job's interval.
package struct Wait: Sendable {
  /// The operation or store that declares the time.
  package let owner: String
  package let key: String
  package let time: Stated<Duration>

  package init?(_ time: Stated<Duration>?, _ key: String, of owner: Node) {
    guard let time else { return nil }
    (self.owner, self.key, self.time) = (owner.name, key, time)
  }
}

extension [Wait] {
  package var seconds: Double { reduce(0) { $0 + $1.time.value.inSeconds } }

  /// The total and its terms, such as "70 s (`a.every` + `b.cache.ttl`)".
  package var text: String {
    "\(durationText(seconds)) (\(map { code("\($0.owner).\($0.key)") }.joined(separator: " + ")))"
  }
}

extension DataNode {
  /// The job that empties the item into other items, if the item is only a buffer: other operations
  /// write it, and nothing else reads it.
  package var drainer: OperationNode? {
    let deleters = writers.lazy.filter { writer in
      writer.plan.writes.contains { $0.item === self && $0.update.value == .delete }
    }
    // If nothing reads an in-process item, treat the job that deletes its entries as the reader.
    let users = readers.isEmpty && stores.allSatisfy(\.isInProcess) ? Array(deleters) : readers
    guard users.count == 1, let job = users.first, job.value.every != nil, writers.count > 1,
      job.writes.count > 1, job.writes.contains(identical: self)
    else { return nil }
    return job
  }
}

extension OperationNode {
  package var batchWait: Wait? { Wait(value.batch?.value.wait, "batch.wait", of: self) }
  package var interval: Wait? { Wait(value.every, "every", of: self) }

  /// The batching delay that passes after the client has received its response; `nil` if the
  /// response is sent only after the batch is processed.
  package var deferral: Wait? {
    isRequest && value.ack?.value != .beforeProcessing ? nil : batchWait
  }

  /// The waits from the arrival of work to the end of the run that handles it, in the worst case.
  package var cycle: [Wait] {
    [interval, batchWait].compactMap(\.self) + runTime
  }

  /// The same waits, in which a scheduled run of unknown duration takes until its own deadline.
  var longestCycle: [Wait] {
    let deadline = value.every == nil || !runTime.isEmpty ? nil : value.requirements?.value.deadline
    return cycle + [Wait(deadline, "requirements.deadline", of: self)].compactMap(\.self)
  }

  /// The operation's duration, or else the declared times of its steps or callees.
  private var runTime: [Wait] {
    func duration(of operation: OperationNode) -> Wait? {
      let time = operation.value.duration.flatMap { stated in
        stated.value.longest.map { Stated($0, at: stated.span) }
      }
      return Wait(time, "duration", of: operation)
    }
    if let own = duration(of: self) { return [own] }
    let steps = value.steps.values.compactMap {
      Wait($0.duration, "steps.\($0.name.value).duration", of: self)
    }
    guard steps.isEmpty, !calls.isEmpty else { return steps }
    let callees = awaitedOperations.compactMap(duration)
    return callees.isEmpty
      ? unique(calls + awaitedOperations.flatMap(\.calls)).compactMap {
        Wait($0.value.latency?.value.entries.last?.duration, "latency", of: $0)
      }
      : callees
  }

  /// A product's time limit, such as its consumer session timeout, as a `Wait`.
  package func wait(for limit: LimitName, of store: StoreNode) -> Wait? {
    let seconds = store.limit(limit, for: self)?.worst
    return Wait(
      seconds.map { Stated(.seconds(min($0, Duration.endless.inSeconds)), at: store.span) },
      "settings", of: store)
  }

  /// The time from the operation's first attempt to its last, if the spec gives it.
  package var retrySpan: Wait? {
    guard let retries = value.retries else { return nil }
    let endless =
      retries.value.attempts?.value == .unbounded ? Stated(Duration.endless, at: retries.span) : nil
    return Wait(retries.value.maxElapsed, "retries.max_elapsed", of: self)
      ?? Wait(endless, "retries", of: self)
  }

  /// A store's duration fact under this operation's settings, or `nil` if it is unset, zero or
  /// infinite.
  func wait(_ fact: ProvidedFact, of store: StoreNode) -> Wait? {
    let time = effectiveStore(store).time(fact).flatMap {
      $0 < .endless ? Stated($0, at: store.span) : nil
    }
    return Wait(time, "settings", of: store)
  }
}
