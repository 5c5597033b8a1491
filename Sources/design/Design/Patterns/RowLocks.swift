import TextFormatting
import Budgets
import SystemGraph
import SystemModel
import YAMLDocument

/// Serializes requests that depend on the same row.
enum RowLocks {
  /// Allocates sequential IDs from a locked counter row.
  static let counter: Rewrite = { name, sketch, workload in
    guard let operation = workload.graph.operation(name), operation.value.guardKind == nil,
      operation.effects.isEmpty,
      let item = operation.writes.first(where: { $0.invariants.contains(.sequentialID) }),
      // Skip an item that is written only offline, because each location numbers its own rows.
      item.writingRegions.isEmpty
        || !item.writingRegions.allSatisfy(workload.input.offline.contains),
      workload.isOpen(item),
      operation.plan.writes.contains(where: {
        // Require an insert. An unspecified write counts as one if the item has no other writer.
        $0.item === item && $0.newState == nil
          && ($0.update.value == .append
            || $0.update.value == nil && unique(item.writers).count == 1)
      })
    else { return nil }
    let wanted = "\(item.name)-numbers"
    let isNew = !sketch.data.contains(wanted) || workload.input.spec.data[wanted] != nil
    let counter =
      isNew
      ? sketch.addItem(wanted, ["class": "other", "key": sketch.data[item.name]["key"]]) : wanted
    sketch.spellOutUpdates(of: name)
    sketch.remove("reads", item.name, from: name)
    sketch.fill("writes", item.name, of: name, ["update": "insert", "guard": "constraint"])
    sketch.operations[name].fill([
      "reads": [counter: ["query": "key", "by": sketch.data[item.name]["key"]]],
      "writes": [counter: [:]], "guard": "row-lock",
    ])
    return [
      "item": code(item.name), "counter": code(counter),
      "key": item.value.key.map { code($0.value) } ?? "series",
    ]
  }

  /// Locks a row whose state the operation tests and another operation can change.
  static let testedRow: Rewrite = { name, sketch, workload in
    guard let operation = workload.graph.operation(name), operation.canLock(in: sketch) else {
      return nil
    }
    for read in operation.plan.reads
    where !read.states.isEmpty && !operation.writes.contains(identical: read.item) {
      let changers = read.item.writers.filter { writer in
        writer.plan.writes.contains {
          $0.item === read.item && $0.newState.map(read.states.contains) == false
            && $0.update.value != .append
            && ($0.states.isEmpty || $0.states.contains(where: read.states.contains))
        }
      }
      guard !changers.isEmpty, read.item.home === operation.writtenStores[0] else { continue }
      let rate = workload.rate(of: operation) * (read.item.hottestShare?.low ?? 0)
      let isHot = rate > HotWrites.rowLimit
      sketch.operations[name]["guard"] = isHot ? "serializable" : "row-lock"
      for other in [operation] + changers where isHot {
        sketch.operations[other.name].fill(["isolation": "serializable"])
      }
      return [
        "item": code(read.item.name), "changers": codes(changers.map(\.name)),
        isHot ? "shared" : "exclusive": "", "hot": rateText(rate),
        "limit": rateText(HotWrites.rowLimit),
        // Without `hottest_key`, assume that all requests check the same row.
        "copies": countText(
          Double(
            whole(
              (read.item.value.hottestKey == nil ? workload.rate(of: operation) : rate)
                / HotWrites.rowLimit))),
      ]
    }
    return nil
  }

  /// Locks a row before reading the rows that others add only while it is in the state that it now leaves.
  static let closingRow: Rewrite = { name, sketch, workload in
    guard let operation = workload.graph.operation(name), operation.canLock(in: sketch) else {
      return nil
    }
    for write in operation.plan.writes where write.newState != nil {
      for read in operation.reads where read !== write.item && read.home === write.item.home {
        let adders = read.writers.filter { writer in
          writer !== operation
            && (writer.plan.reads + writer.plan.writes).contains {
              $0.item === write.item && $0.states.contains(where: write.states.contains)
            }
        }
        guard !adders.isEmpty else { continue }
        sketch.operations[name]["guard"] = "row-lock"
        return ["item": write.item.label, "read": read.label, "adders": adders.labels]
      }
    }
    return nil
  }

  /// Finds another transaction that changes both an item that the operation only reads, and one that it writes.
  static let skew: Rewrite = { name, sketch, workload in
    guard let operation = workload.graph.operation(name), operation.calls.isEmpty,
      sketch.operations[name]["guard"] != "row-lock"
    else { return nil }
    for read in operation.reads
    where !operation.writes.contains(identical: read) && read.value.derivedFrom.isEmpty
      && read.value.states == nil
    {
      for written in operation.writes where written.home === read.home && !written.isLog {
        let rivals = unique(read.writers).filter {
          $0 !== operation && $0.writes.contains(identical: written) && !$0.appends(to: written)
        }
        if !rivals.isEmpty {
          return ["rivals": rivals.labels, "read": read.label, "written": written.label]
        }
      }
    }
    return nil
  }

  /// Stores a value only if its version is newer.
  static let versioned: Rewrite = { name, sketch, workload in
    guard let operation = workload.graph.operation(name) else { return nil }
    let items = operation.plan.writes.filter {
      [nil, .overwrite, .upsert].contains($0.update.value) && $0.newState == nil
        && $0.guardKind.value == nil
        && !$0.item.isContended && !$0.item.isLog && !operation.reads.contains(identical: $0.item)
    }.map(\.item.name)
    for item in items { sketch.fill("writes", item, of: name, ["guard": "version"]) }
    return items.isEmpty ? nil : ["items": codes(items)]
  }

  /// Orders an operation's writes by sequence number. A consumer uses its events' order instead.
  static let sequence: Rewrite = { name, sketch, workload in
    guard let operation = workload.graph.operation(name), operation.consumes.isEmpty,
      sketch.operations[name]["ordering_by"] == nil
    else { return [:] }
    sketch.operations[name]["ordering_by"] = "sequence"
    if operation.writesLedger { return ["ledger": ""] }
    if operation.value.calledBy.values.contains(where: {
      workload.graph.service($0.text)?.isExternal == true
    }) {
      return ["webhook": ""]
    }
    // The hottest key takes all its sequence numbers from one row. Declare that row, so that its
    // load is checked.
    for item in operation.writes.prefix(1) where operation.value.steps.isEmpty {
      let entry = sketch.data[item.name]
      // Take the key's skew from any item with the same key.
      let alike = workload.graph.data.filter { $0.value.key?.value == item.value.key?.value }
      let entries = ([item] + (item.value.key == nil ? [] : alike)).map { sketch.data[$0.name] }
      guard workload.isOpen(item),
        let share = entries.compactMap({ $0["hottest_key"] ?? $0["largest_tenant"] }).first
      else { continue }
      let counter = sketch.addItem(
        "\(name)-numbers",
        ["class": "other", "store": entry["store"], "key": entry["key"], "hottest_key": share])
      sketch.spellOutUpdates(of: name)
      sketch.operations[name].fill(["writes": [counter: ["update": "increment"]]])
    }
    return ["numbered": ""]
  }
}

extension OperationNode {
  /// Whether the operation is one transaction of a relational database, and has no guard yet.
  func canLock(in sketch: Sketch) -> Bool {
    value.steps.isEmpty && calls.isEmpty && writtenStores.count == 1
      && writtenStores[0].family == .relational
      && sketch.operations[name]["guard"] == nil
  }
}
