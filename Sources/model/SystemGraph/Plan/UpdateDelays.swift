import SystemModel

/// A declared time for which work or data waits.
package struct Wait: Sendable {
  /// The operation or store that declares the time.
  package let owner: String
  package let key: String
  package let time: Stated<Duration>

  init?(_ time: Stated<Duration>?, _ key: String, of owner: Node) {
    guard let time else { return nil }
    (self.owner, self.key, self.time) = (owner.name, key, time)
  }
}

extension [Wait] {
  package var seconds: Double { reduce(0) { $0 + $1.time.value.inSeconds } }
}

/// Finds how long a change takes to reach each item that is written in the background.
struct UpdateDelays {
  private let graph: Graph
  /// For each event, the `delay` of each of its publishers.
  private var delays: [String: [Wait?]] = [:]
  private var visited: Set<ObjectIdentifier> = []
  /// The longest chain of copies that is followed, which bounds the recursion.
  private static let depthLimit = 16

  static func resolve(_ graph: Graph) {
    var feeds = UpdateDelays(graph: graph)
    for operation in graph.operations {
      for publication in operation.publishes {
        let key = "publishes.\(publication.event).delay"
        feeds.delays[publication.event, default: []].append(
          Wait(publication.entry.value.delay, key, of: operation))
      }
    }
    for item in graph.data { feeds.resolve(item, depth: 0) }
  }

  /// An item is as fresh as its fastest writer keeps it. Deleting rows refreshes nothing.
  private mutating func resolve(_ item: DataNode, depth: Int) {
    guard depth < Self.depthLimit, visited.insert(ObjectIdentifier(item)).inserted else { return }
    let sources = item.value.derivedFrom.values.compactMap(graph.item)
    for source in sources { resolve(source, depth: depth + 1) }
    let upstream = sources.compactMap(\.lag).max { $0.seconds < $1.seconds } ?? []
    if !sources.isEmpty, sources.count == item.value.derivedFrom.values.count,
      sources.allSatisfy(item.commits)
    {
      item.lag = upstream.isEmpty ? nil : upstream
      return
    }
    let lags = item.writers.flatMap { writer in
      writer.plan.writes.filter { $0.item === item && $0.update.value != .delete }.map {
        write -> [Wait]? in
        let adds = [.increment, .decrement].contains(write.update.value)
        let copies =
          !item.value.derivedFrom.isEmpty || adds && writer.reads.contains { $0.drainer === writer }
        if copies, !writer.isRequest {
          // A job that also writes the source refreshes both in one run.
          let earlier = upstream.filter { $0.owner != writer.name }
          return Array(earlier.suffix(Self.depthLimit)) + delay(before: writer) + writer.cycle
        }
        return writer.deferral.map { [$0] }
      }
    }
    guard lags.contains(where: { $0 != nil }) else { return }
    item.lag = lags.map { $0 ?? [] }.min { $0.seconds < $1.seconds }
  }

  /// The shortest time for which the messages of a consumer are held back.
  private func delay(before consumer: OperationNode) -> [Wait] {
    consumer.consumes.flatMap { delays[$0.event] ?? [nil] }.map { $0.map { [$0] } ?? [] }
      .min { $0.seconds < $1.seconds } ?? []
  }
}

extension DataNode {
  /// Whether every write to a source updates this view in the same transaction.
  fileprivate func commits(with source: DataNode) -> Bool {
    guard stores.count == 1, source.stores.contains(identical: stores[0]), !source.writers.isEmpty
    else { return false }
    return source.writers.allSatisfy { writer in
      writer.value.coordinatedBy?.value != .uncoordinated
        && [writer.plan.steps, writer.plan.errorSteps].allSatisfy { steps in
          let updating = steps.filter { $0.writes.contains { $0.item === self } }
          let transactions = Set(updating.compactMap(\.transaction.value))
          return steps.allSatisfy { step in
            !step.writes.contains { $0.item === source }
              || step.writes.contains { $0.item === self }
              || step.transaction.value.map(transactions.contains) == true
          }
        }
    }
  }

  /// The job that empties the item into other items, if the item is only a buffer: other operations
  /// write it, and nothing else reads it.
  package var drainer: OperationNode? {
    let deleters = writers.lazy.filter { writer in
      writer.plan.writes.contains { $0.item === self && $0.update.value == .delete }
    }
    // Nothing else can use the entries that a job removes from process memory.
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

  /// The wait for a batch, unless a client is still waiting for the response.
  package var deferral: Wait? {
    isRequest && value.ack?.value != .beforeProcessing ? nil : batchWait
  }

  /// The waits from the arrival of work to the end of the run that handles it, in the worst case.
  package var cycle: [Wait] {
    let run = value.duration.flatMap { stated in
      stated.value.longest.map { Stated($0, at: stated.span) }
    }
    return [interval, batchWait, Wait(run, "duration", of: self)].compactMap(\.self)
  }

  /// The item that lags most among those that the operation reads, and the waits that add up to its
  /// lag. The result is `nil` if the operation reads no item with deferred writes.
  package var laggingRead: (item: DataNode, waits: [Wait])? {
    let lagging = plan.steps.flatMap(\.reads).compactMap {
      read -> (item: DataNode, waits: [Wait])? in
      guard var waits = read.item.lag, !self.writes.contains(identical: read.item) else {
        return nil
      }
      if waits.seconds > 0, let cache = read.cache.value, let policy = cache.value.cache?.value,
        ![.beforeAck, .stream].contains(policy.invalidation?.value),
        let expiry = Wait(policy.timeToLive, "cache.ttl", of: cache)
      {
        waits.append(expiry)
      }
      return (read.item, waits)
    }
    // An operation has one bound for all of its reads. A job that refreshes one of several copies can state that
    // copy's own.
    let shared = lagging.filter { read in
      !read.item.writers.allSatisfy {
        $0.value.requirements?.value.staleness?.value.duration.inSeconds ?? -1 >= read.waits.seconds
      }
    }
    return (shared.isEmpty ? lagging : shared).max { $0.waits.seconds < $1.waits.seconds }
  }
}
