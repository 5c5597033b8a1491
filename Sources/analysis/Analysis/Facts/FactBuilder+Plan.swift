import Expressions
import FactDefinitions
import SystemGraph
import SystemModel

/// Exposes the resolved values of an `OperationPlan` to rules, in place of the raw spec values.
extension FactBuilder {
  func fillPlan(_ node: OperationNode) {
    let (plan, record) = (node.plan, node.record)
    record.setSafeguards(plan.guardKind, plan.update, plan.idempotencyKey)
    let steps = plan.steps.filter { $0.position != nil }.enumerated().map { index, step in
      let record = Expressions.Record(
        type: FactTypes.step.type, path: "\(record.path).steps[\(index)]")
      fillSpecified(record, FactTypes.step, RecordView(node.value.steps[index].value))
      record.setSafeguards(step.guardKind, step.update, step.idempotencyKey)
      compute(record, FactTypes.step, step)
      return record
    }
    record.set("steps", .records(steps))
    record.set("has_error_steps", .bool(!plan.errorSteps.isEmpty))
    record.set("connections", plan.connections) { .count($0) }
    let queries = plan.steps.lazy.flatMap(\.reads).compactMap { facts(of: $0, node) }
    record.set("queries", .records(Array(queries)))
    record.set("publishes", .records(plan.publishes.map { facts(of: $0, node) }))
    record.set("consumes", .records(plan.consumes.map { facts(of: $0, node) }))
    let requirements = FactTypes.nested.record(
      RecordView(plan.requirements), path: "\(record.path).requirements")
    // Mark omitted requirements as computed, so that they are not reported as assumptions.
    requirements.origins = requirements.origins?.map { $0 == .assumed ? .computed : $0 }
    record.set("requirements", .record(requirements))
  }

  private func facts(of publication: OperationPlan.Publication, _ node: OperationNode)
    -> Expressions.Record
  {
    let record = event(
      publication.entry, FactTypes.publication, in: "\(node.record.path).publishes")
    if let store = publication.store {
      record.set("to", Resolved(publication.entry.value.to)) { _ in
        .record(node.effectiveStore(store).record)
      }
    }
    record.set("via", publication.via) { .string($0.rawValue) }
    return record
  }

  private func facts(of consumption: OperationPlan.Consumption, _ node: OperationNode)
    -> Expressions.Record
  {
    let value = consumption.entry.value
    let record = event(consumption.entry, FactTypes.consumption, in: "\(node.record.path).consumes")
    if let store = consumption.store {
      record.set("from", Resolved(value.from)) { _ in .record(node.effectiveStore(store).record) }
    }
    record.set("delivery", Resolved(value.delivery)) { .string($0.rawValue) }
    record.set("dead_letter", Resolved(value.deadLetter)) { .bool($0) }
    record.set("ordering", consumption.ordering) { .string($0.rawValue) }
    record.set("declares_ordering", .assumed(value.ordering != nil)) { .bool($0) }
    record.set("batch", Resolved(value.batch)) { .count($0) }
    record.set("ack", consumption.ack) { .string($0.rawValue) }
    return record
  }

  private func facts(of read: OperationPlan.ItemAccess, _ node: OperationNode) -> Expressions
    .Record?
  {
    guard read.query.value != nil else { return nil }
    let record = Expressions.Record(
      type: FactTypes.query, path: "\(node.record.path).reads.\(read.item.name)")
    record.origins = Array(repeating: .computed, count: record.values.count)
    record.set("data", .record(read.item.record))
    record.set("stores", .records(read.stores.filter { $0 !== read.cache.value }.map(\.record)))
    record.set("kind", read.query) { .string($0.rawValue) }
    record.set("by", .texts(read.queryFields))
    record.set("rows", read.rows) { .int(Int64($0)) }
    return record
  }

  private func event<Entry>(_ entry: Named<Entry>, _ type: RecordType, in path: String)
    -> Expressions.Record
  {
    let record = Expressions.Record(type: type, path: "\(path).\(entry.name)")
    record.origins = Array(repeating: .unknown, count: record.values.count)
    record.set("event", .declared(entry.name, at: entry.nameSpan)) { .string($0) }
    return record
  }
}

extension Expressions.Record {
  func set(_ field: String, _ value: Value) { values[type.index(of: field)!] = value }

  fileprivate func set<Known>(
    _ field: String, _ resolved: Resolved<Known>, as fact: (Known) -> Value
  ) {
    let index = type.index(of: field)!
    values[index] = resolved.value.map(fact) ?? .unstated
    setOrigin(
      of: index,
      resolved.stated.map { .stated($0.span) } ?? (resolved.isAssumed ? .computed : .unknown))
  }

  fileprivate func setSafeguards(
    _ guardKind: Resolved<GuardKind>, _ update: Resolved<UpdateKind>, _ key: Resolved<String>
  ) {
    set("guard", guardKind) { .string($0.writeGuard.rawValue) }
    set("update", update) { .string($0.rawValue) }
    set("idempotency_key", key) { .string($0) }
  }
}
