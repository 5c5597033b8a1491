import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Patterns that answer a query from a precomputed view, such as a rollup or a search index.
enum DerivedViews {
  /// The number of rows that a rollup combines into one, and the ratio of index size to data size.
  private static let (reduction, indexShare) = (1000.0, 0.5)
  /// The memory of one member of a sorted set, in bytes.
  private static let memberSize = 100.0

  private static func read(_ name: String, _ workload: Workload, where test: (QueryKind) -> Bool)
    -> (OperationNode, OperationPlan.ItemAccess)?
  {
    guard let operation = workload.graph.operation(name) else { return nil }
    return operation.plan.reads.first {
      $0.query.value.map(test) == true && !operation.writes.contains(identical: $0.item)
    }
    .map { (operation, $0) }
  }

  /// Makes a read use a copy of its item, and adds the copy unless another read did.
  private static func redirect(
    _ read: OperationPlan.ItemAccess, of operation: String, to suffix: String, _ value: YAMLValue,
    in sketch: inout Sketch
  ) -> (name: String, isNew: Bool) {
    let source = read.item.name
    let wanted = "\(read.item.name)-\(suffix)"
    let isNew = sketch.data[wanted]["derived_from"] != .texts([source])
    let name =
      isNew
      ? sketch.addItem(
        wanted, value.filled(["derived_from": .texts([source]), "key": sketch.data[source]["key"]]))
      : wanted
    sketch.editParts(of: operation) { part in
      guard let details = part["reads", source] else { return }
      part["reads", source] = nil
      part["reads", name] = details
    }
    return (name, isNew)
  }

  static let rollup: Rewrite = { name, sketch, workload in
    guard let (operation, read) = read(name, workload, where: { $0 == .aggregate }) else {
      return nil
    }
    let item = read.item
    let load = workload.load(of: read.item)
    let rows = Double(read.rows.value ?? (read.scansAll ? item.value.items?.value ?? 0 : 0))
    let interval = min(3600, (operation.stalenessBound ?? 0) / 2).rounded(.down)
    guard interval >= 1 else { return nil }
    let size: YAMLValue? = load.bytes > 0 ? .size(load.bytes / reduction) : nil
    let (rollup, isNew) = redirect(
      read, of: name, to: "rollup",
      ["class": "other", "size": size, "key": read.queryFields.first.map(YAMLValue.text)],
      in: &sketch)
    sketch.editParts(of: name) { part in
      part["reads", rollup] = part["reads", rollup].map {
        [
          "query": "list", "by": $0["by"],
          "rows": rows > 0 ? .number(whole(rows / reduction)) : nil,
        ]
      }
    }
    if isNew {
      sketch.addWorker(
        "refresh-\(rollup)", beside: name,
        [
          "every": .time(interval), "fires_on": "one-instance", "reads": [item.name: [:]],
          "writes": [rollup: ["update": "overwrite"]], "idempotent": "true",
        ])
    }
    return [
      "item": code(item.name), "rollup": code(rollup), "interval": timeText(interval),
      "fields": codes(read.queryFields), "rows": rows > 0 ? countText(rows) : nil,
      "scan": rows > 0 ? rateText(rows * workload.rate(of: operation)) : nil,
    ]
  }

  /// Serves an aggregate query from the item's search index, if there is one.
  static let facets: Rewrite = { name, sketch, workload in
    guard let (_, read) = read(name, workload, where: { $0 == .aggregate }),
      sketch.data["\(read.item.name)-index"]["derived_from"] == .texts([read.item.name])
    else { return nil }
    return ["index": code(redirect(read, of: name, to: "index", [:], in: &sketch).name)]
  }

  static let sortedSet: Rewrite = { name, sketch, workload in
    guard let (_, read) = read(name, workload, where: { $0 == .rank }) else { return nil }
    let members = read.item.value.items.map { Double($0.value) }
    let value: YAMLValue = [
      "class": "feed", "type": "set", "size": members.map { .size($0 * memberSize) },
    ]
    let (set, _) = redirect(read, of: name, to: "ranking", value, in: &sketch)
    return [
      "item": code(read.item.name), "set": code(set), "members": members.map(countText),
      "size": members.map { sizeText($0 * memberSize) },
    ]
  }

  static let searchStore: Rewrite = { name, sketch, workload in
    guard let (_, read) = read(name, workload, where: \.isSearch),
      read.item.value.derivedFrom.isEmpty
    else { return nil }
    let bytes = indexShare * workload.load(of: read.item).bytes
    let (index, _) = redirect(
      read, of: name, to: "index", ["class": "search", "size": bytes > 0 ? .size(bytes) : nil],
      in: &sketch)
    return [
      "item": code(read.item.name), "index": code(index),
      "size": bytes > 0 ? sizeText(rounded(bytes)) : nil,
    ]
  }

  /// Uses geographic cells for location queries on an in-memory store, which cannot index its rows.
  static let geoCells: Rewrite = { name, sketch, workload in
    guard let item = workload.graph.item(name),
      sketch.placement(of: item.home?.name)?.archetype.kind == .memory
    else { return nil }
    return ["lifetime": item.lifetime.map(timeText)]
  }

  static let mainIndex: Rewrite = { name, _, workload in
    guard let (operation, read) = read(name, workload, where: \.isSearch), !read.item.isOf(.search)
    else { return nil }
    let bytes = indexShare * workload.load(of: read.item).bytes
    return [
      "item": code(read.item.name), read.query.value?.rawValue ?? "": "",
      "size": bytes > 0 ? sizeText(rounded(bytes)) : nil,
      "rate": rateText(workload.rate(of: operation)),
    ]
  }
}
