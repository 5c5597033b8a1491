import Knowledge
import SystemGraph
import SystemModel

extension Analysis {
  /// The messages per second up to which a table can serve as a queue.
  private static let queueTableLimit = 1000.0

  /// Replaces a queue with a table in an existing database, if no setting makes the queue durable.
  func queueTableFixes(for finding: Finding) -> [SpecFix] {
    guard finding.subject.kind == .store, let queue = graph.store(finding.subject.name),
      knowledge.category(of: finding.rule)?.harm == .lostWrites, finding.rule.severity >= .high,
      queue.isInProcess || finding.remedy?.changes.isEmpty != false,
      queue.data.isEmpty, queue.guards.isEmpty, queue.neededBy.isEmpty,
      let family = queue.product?.family, family != .log, family != .queue,
      let database = database(for: queue)
    else { return [] }
    var edits = unique(queue.messaging).flatMap { moving($0, from: queue, to: database) }
    edits.append(SpecEdit(["stores", queue.name], to: nil))
    let text =
      "Replace `\(queue.name)` with a job table in `\(database.name)`. Insert each job in the "
      + "transaction that causes it, and have the workers delete it when its work is done."
    var fix = finding.fix(.catalog, edits, text)
    fix.costs = [knowledge.costOfFix(["job-table"])].compactMap(\.self)
    return [fix]
  }

  /// The relational database that most of the queue's publishers write to, unless their rate is too
  /// high for a table.
  private func database(for queue: StoreNode) -> StoreNode? {
    let publishers = unique(queue.messaging).filter { $0.publishes.contains { $0.store === queue } }
    let rate = publishers.reduce(0.0) { $0 + ($1.value.rate?.value.perSecond ?? 0) }
    guard rate <= Self.queueTableLimit else { return nil }
    func writers(of store: StoreNode) -> Int {
      publishers.count { $0.writtenStores.contains(identical: store) }
    }
    return unique(queue.messaging.flatMap(\.stores)).filter {
      $0.isSourceOfTruth && $0.family == .relational && !$0.isLocal
        && $0.value.legacy?.value != true
    }.max { writers(of: $0) < writers(of: $1) }
  }

  private func moving(_ operation: OperationNode, from queue: StoreNode, to database: StoreNode)
    -> [SpecEdit]
  {
    let own = ["operations", operation.name]
    var edits: [SpecEdit] = []
    for consumption in operation.consumes where consumption.store === queue {
      let path = own + ["consumes", consumption.event]
      edits.append(SpecEdit(path + ["from"], to: .text(database.name)))
      if consumption.entry.value.delivery?.value == .atMostOnce {
        edits.append(SpecEdit(path + ["delivery"], to: .text("at-least-once")))
      }
    }
    for publication in operation.publishes where publication.store === queue {
      let step = operation.plan.steps.compactMap(\.listed).first {
        $0.publishes.entries.contains { $0.name == publication.event }
      }
      let path =
        own + (step.map { ["steps", $0.name.value] } ?? []) + ["publishes", publication.event]
      edits.append(SpecEdit(path + ["to"], to: .text(database.name)))
      guard operation.writtenStores.contains(identical: database) else { continue }
      edits.append(SpecEdit(path + ["via"], to: .text("outbox")))
      if publication.entry.value.when != nil { edits.append(SpecEdit(path + ["when"], to: nil)) }
    }
    return edits
  }
}
