import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Keeps old rows cheaply, and removes them without deleting them one by one.
enum Retention {
  private static let day = 86400.0
  /// The period of growth, in seconds, that is assumed when sizing an item that is kept forever.
  private static let horizon = 5 * 365 * day
  /// How long rows stay in hot storage, depending on whether any operation reads them. They also
  /// stay for `margin` beyond the idempotency window, so that a late retry finds its row.
  private static let hotTime = (unread: 7 * day, read: 90 * day, margin: 3 * day)
  /// The minimum ratio of a row's lifetime to its hot period that justifies a cold tier.
  private static let coldFactor = 4.0
  /// The longest lifetime with daily partitions. Monthly partitions keep their number small beyond it.
  private static let dailyLimit = 90 * day

  /// Moves rows to an object store once no operation needs them.
  static let coldTier: Rewrite = { name, sketch, workload in
    guard let item = workload.graph.item(name),
      item.value.transient.isEmpty, !workload.input.openStores.contains(item.home?.name ?? "")
    else { return nil }
    let lifetime = item.lifetime ?? horizon
    let window = item.writers.compactMap { $0.value.key?.value.window?.value.inSeconds }.max() ?? 0
    let hot = max(item.readers.isEmpty ? hotTime.unread : hotTime.read, window + hotTime.margin)
    let bytes = workload.load(of: item).bytes
    guard lifetime > coldFactor * hot, bytes > 0 else { return nil }
    // Without a lifetime, the inserts decide how much of the data is recent.
    let recent =
      item.lifetime == nil
      ? workload.facts.growthRate(of: item) * (item.valueSize ?? SizeEstimate.usual.rowSize) * hot
      : 0
    let share = max(hot / min(lifetime, 2 * horizon), recent / bytes)
    guard coldFactor * share < 1 else { return nil }
    var value = sketch.data[name]
    let compression = item.value.compression?.value
    let homes = DataGroup(items: [item], store: nil).homes(workload)
    let permitted = DataGroup(items: [item], store: nil).permittedRegions(workload)
    let regions = (permitted.isEmpty ? homes : permitted).filter(workload.input.regions.contains)
    let archive = sketch.addItem(
      "\(name)-archive",
      [
        "class": "blob", "size": .size(bytes * (1 - share) / (compression ?? 1)),
        "keep_for": value.take("keep_for"), "expires_after": value["expires_after"],
        "written_in": regions.isEmpty ? nil : .texts(regions),
        "home": homes.count > 1 ? "per-item" : nil,
        "resident": permitted.isEmpty || regions.isEmpty ? nil : "true",
      ])
    // Only the export removes rows, because a TTL could remove some that it has not copied.
    value["pruned"] = "true"
    value["size"] = .size(bytes * share)
    value["items"] = nil
    value["expires_after"] = .time(hot)
    sketch.data[name] = value
    for guessed in [name, archive] where workload.input.guessesSize(of: name, in: sketch) {
      sketch.markAsGuess("size", of: guessed, in: "data")
    }
    sketch.addWorker(
      "archive-\(name)", beside: nil,
      [
        "every": "1d", "fires_on": "one-instance", "reads": [name: [:]],
        "writes": [archive: ["update": "overwrite"]], "idempotent": "true",
      ])
    return [
      "archive": code(archive), "hot": timeText(hot), "size": sizeText(rounded(bytes * share)),
      "total": sizeText(rounded(bytes)), "homes": homes.count > 1 ? codes(homes) : nil,
    ]
  }

  static let partitions: Rewrite = { name, sketch, workload in
    // Do not partition overwritten rows by time, since dropping a partition could lose a new value.
    guard let item = workload.graph.item(name),
      item.isLog
        || !item.writers.flatMap(\.plan.writes).contains(where: {
          $0.item === item && $0.update.value == .overwrite
        })
    else { return nil }
    let bytes = workload.load(of: item).bytes
    let lifetime = min(item.lifetime ?? horizon, horizon)
    let isDaily = lifetime <= dailyLimit
    let expires = item.lifetime != nil
    if expires { sketch.data[name].fill(["pruned": "true"]) }
    return [
      "period": isDaily ? "day" : "month", "lifetime": expires ? item.lifetime.map(timeText) : nil,
      "size": bytes > 0 && expires
        ? sizeText(rounded(bytes * (isDaily ? day : 30 * day) / lifetime)) : nil,
    ]
  }
}
