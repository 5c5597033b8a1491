import Diagnostics
import YAMLDocument

/// Validates the spec keys that refer to other operations, locks or source data. Also reports keys
/// that have no effect because of another key's absence or value.
struct LinkChecks {
  private let description: SystemDescription
  private let root: YAMLNode
  /// The remaining number of comparisons for spelling suggestions. The limit keeps validation fast
  /// for a large spec with many errors.
  private var budget = 100_000

  static func check(
    _ description: SystemDescription, root: YAMLNode, reportingTo reader: inout DescriptionReader
  ) {
    var checks = LinkChecks(description: description, root: root)
    for index in description.operations.indices {
      checks.check(description.operations.entries[index], &reader)
    }
    for item in description.data.entries where !item.value.derivedFrom.isEmpty {
      checks.check(item, &reader)
    }
    for item in description.data.entries where item.value.stores.count > 1 {
      checks.checkExpiry(of: item.value, &reader)
    }
    checks.checkOrder(&reader)
    checks.checkDerivations(&reader)
    LifecycleChecks(description: description).check(reportingTo: &reader)
  }

  private init(description: SystemDescription, root: YAMLNode) {
    self.description = description
    self.root = root
  }

  private mutating func check(_ entry: Named<Operation>, _ reader: inout DescriptionReader) {
    let earlier = (entry.value.notBefore.entries + entry.value.notAfter.entries).map {
      Stated($0.name, at: $0.nameSpan)
    }
    for name in entry.value.follows.items + entry.value.repairs.items + earlier
    where description.operations.position(of: name.value) == nil {
      reportUnknown(name, "operation", in: ["operations"], &reader)
    }
    for key in [entry.value.key] + entry.value.steps.map(\.value.key) {
      guard let item = key?.value.entity, description.data[item.value] == nil else { continue }
      reportUnknown(item, "data item", in: ["data"], &reader)
    }
    for invoked in entry.value.invokes { check(invoked, of: entry.value, &reader) }
    if let limit = entry.value.rateLimit, entry.value.consumes.isEmpty {
      reader.report(
        "`rate_limit` is only for an operation that consumes events", at: limit.keySpan,
        help:
          "`rate` is the load at peak; a limit that is enforced is `load_shedding: true`, or `rate_limit` on a service that is called"
      )
    }
    if let scope = entry.value.durationPer, entry.value.consumes.isEmpty, entry.value.batch == nil {
      reader.warn(
        "`duration_per` has no effect on an operation that consumes no event", at: scope.keySpan,
        help: "add `consumes` or `batch`, or remove `duration_per`")
    }
    if let batch = entry.value.batch, batch.value.size == nil, batch.value.wait == nil {
      reader.warn(
        "`batch` has no effect without `size` or `wait`", at: batch.keySpan,
        help: "write `batch: {size: 100, wait: 1s}`")
    }
    if let lock = entry.value.holds, description.coordination.position(of: lock.value) == nil {
      reportUnknown(lock, "lock or lease", in: ["coordination"], &reader)
    }
    if let firesOn = entry.value.firesOn, ![.everyInstance, .loop].contains(firesOn.value),
      entry.value.every == nil
    {
      reader.warn(
        "`fires_on` has no effect without a schedule", at: firesOn.keySpan,
        help: "add `every: 1h`, or remove `fires_on`")
    }
    OutcomeChecks(description: description, operation: entry.value).check(reportingTo: &reader)
    CallReference.check(entry.value, in: description, reportingTo: &reader)
    for publication in entry.value.publishes.entries {
      guard let when = publication.value.when, let via = publication.value.via?.value,
        via != .dualWrite, via != .transaction
      else { continue }
      reader.warn(
        "`when` has no effect with `via: \(via.rawValue)`", at: when.keySpan,
        help: "the event is part of the commit; remove `when`")
    }
  }

  /// Reports the alias `ttl` on an item with a cache, whose entries it may be meant for.
  private func checkExpiry(of item: DataItem, _ reader: inout DescriptionReader) {
    guard let expiry = item.expiresAfter,
      reader.file.text(of: expiry.keySpan).lowercased() == "ttl",
      let cache = item.stores.values.dropFirst().map(\.text).first(where: {
        let store = description.stores[$0]?.value
        return store?.cache != nil || store?.roles?.value.all.contains(.cache) == true
      })
    else { return }
    let time = reader.file.text(of: expiry.span)
    reader.report(
      "`ttl` has two meanings on an item with a cache", at: expiry.keySpan, label: "ambiguous",
      help: "write `cache: {ttl: \(time)}` on the store `\(cache)` if its copies expire, "
        + "or `expires_after: \(time)` if the data itself is deleted")
  }

  /// Reports a cycle of `not_before` and `not_after`, in which no operation could start.
  private func checkOrder(_ reader: inout DescriptionReader) {
    let operations = description.operations
    let links = operations.map { operation in
      (operation.value.notBefore.entries + operation.value.notAfter.entries).compactMap { link in
        operations.position(of: link.name).map { Link(target: $0, span: link.nameSpan) }
      }
    }
    guard let (index, link) = Self.cycle(in: links) else { return }
    reader.report(
      "'\(clipped(operations[index].name))' can never start", at: link.span,
      label: "leads to a cycle",
      help: "`not_before` and `not_after` name operations that run earlier")
  }

  /// Reports items that are derived from each other, so that none is the source of truth.
  private func checkDerivations(_ reader: inout DescriptionReader) {
    let data = description.data
    let links = data.map { item in
      item.value.derivedFrom.items.filter { $0.value != item.name }.compactMap { source in
        data.position(of: source.value).map { Link(target: $0, span: source.span) }
      }
    }
    guard let (index, link) = Self.cycle(in: links) else { return }
    reader.report(
      "'\(clipped(data[index].name))' is derived from itself, through '\(clipped(data[link.target].name))'",
      at: link.span, label: "leads to a cycle",
      help: "remove `derived_from` from the item that is the source of truth")
  }

  private struct Link {
    let target: Int
    let span: SourceSpan
  }

  /// Returns an entry that is on a cycle, with its link to the next one.
  private static func cycle(in links: [[Link]]) -> (index: Int, link: Link)? {
    var (waiting, later) = (links.map(\.count), links.map { _ in [Int]() })
    for (index, own) in links.enumerated() {
      for link in own { later[link.target].append(index) }
    }
    var ready = waiting.indices.filter { waiting[$0] == 0 }
    while let index = ready.popLast() {
      for next in later[index] {
        waiting[next] -= 1
        if waiting[next] == 0 { ready.append(next) }
      }
    }
    // Each entry that the topological sort left over links to another such entry, so following the
    // links must lead to a cycle.
    var (current, seen) = (waiting.firstIndex { $0 > 0 }, Set<Int>())
    while let index = current, let link = links[index].first(where: { waiting[$0.target] > 0 }) {
      guard seen.insert(index).inserted else { return (index, link) }
      current = link.target
    }
    return nil
  }

  private mutating func check(
    _ invoked: Named<Int>, of caller: Operation, _ reader: inout DescriptionReader
  ) {
    guard let callee = description.operations[invoked.name] else {
      let name = Stated(invoked.name, at: invoked.nameSpan)
      return reportUnknown(name, "operation", in: ["operations"], &reader)
    }
    guard !caller.allCalls.contains(where: { $0.value == callee.value.service?.value }) else {
      return
    }
    reader.report(
      "'\(clipped(invoked.name))' does not run in a service that this operation calls",
      at: invoked.nameSpan,
      help: callee.value.service.map { "add '\(clipped($0.value.text))' to `calls`" }
        ?? "give '\(clipped(invoked.name))' a `service`, and list that service under `calls`")
  }

  private mutating func check(_ item: Named<DataItem>, _ reader: inout DescriptionReader) {
    for source in item.value.derivedFrom.items {
      if description.services.position(of: source.value) != nil { continue }
      if source.value == item.name {
        reader.report(
          "'\(clipped(item.name))' is derived from itself", at: source.span,
          help: "name the data item or external service that is the source of truth")
      } else if description.data.position(of: source.value) == nil {
        reportUnknown(source, "data item or service", in: ["data", "services"], &reader)
      }
    }
  }

  private mutating func reportUnknown(
    _ name: Stated<String>, _ kind: String, in sections: [String],
    _ reader: inout DescriptionReader
  ) {
    if reader.isOverLimit() { return }
    // An entry that has its own errors still counts as declared, although parsing dropped it.
    let declared = sections.flatMap { root[$0]?.named ?? [] }.compactMap(\.key.scalarText)
    guard !declared.contains(name.value) else { return }
    budget -= declared.count
    let nearest = budget < 0 ? nil : Spelling.nearest(to: name.value, among: declared)
    let paths = sections.map { "`\($0)`" }.joined(separator: " or ")
    reader.report(
      "no \(kind) is named '\(clipped(name.value))'", at: name.span, label: "not declared",
      help: nearest.map { "did you mean '\(clipped($0))'?" } ?? "declare it under \(paths)")
  }
}
