import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Writes into the spec what the design takes for granted, so that the analysis and the prices use it.
enum Assumptions {
  /// The size in bytes from which an estimate decides a price, or how old rows are removed.
  private static let notableSize = 100e9

  static let topology: Rewrite = { _, sketch, workload in
    guard workload.input.topology.regions.isEmpty else { return nil }
    sketch.tree.rest["topology", "regions", SystemDescription.defaultRegion] = [
      "zones": ["a", "b", "c"]
    ]
    return [:]
  }

  /// Spreads the system's totals over the requests and items that have no figure of their own.
  static let load: Rewrite = { _, sketch, workload in
    let graph = workload.graph
    let scale = workload.input.spec.system.value.scale?.value
    let requests = graph.operations.filter(\.isRequest)
    let daily = requests.filter { $0.value.rate == nil && $0.value.perDay != nil }
    for operation in daily {
      let average = Double(operation.value.perDay?.value ?? 0) / 86400
      sketch.operations[operation.name].fill([
        "rate": .rate(average / workload.input.spec.averageShare)
      ])
    }
    let unrated = requests.filter {
      $0.value.rate == nil && $0.value.perDay == nil && $0.value.calledBy.isEmpty
        && $0.value.notBefore.isEmpty
        && workload.rate(of: $0) == 0
    }
    let rate =
      (scale?.peakRate?.value.perSecond ?? 0) - requests.reduce(0) { $0 + workload.rate(of: $1) }
    for operation in unrated where !workload.input.builtOperations.contains(operation.name) {
      sketch.operations[operation.name].fill(["rate": .rate(rate / Double(unrated.count))])
    }
    // The part of the system's total data size that no item accounts for yet.
    var rest = scale?.dataSize.map { Double($0.value.bytes) } ?? 0
    var unsized: [DataNode] = []
    var sums: [String] = []

    for item in graph.data {
      if let bytes = item.value.statedBytes {
        rest -= bytes
      } else if let (bytes, sum) = retained(item, at: workload.facts.growthRate(of: item)),
        workload.isOpen(item)
      {
        sketch.data[item.name]["size"] = .size(bytes)
        rest -= bytes
        sums.append("\(code(item.name)) reaches \(sum)")
      } else {
        unsized.append(item)
      }
    }
    // Assign the remaining bytes to bulky items, or else to items that grow by inserts.
    let itemsToSize = [
      unsized.filter(\.isBulky),
      unsized.filter { workload.load(of: $0).rowsInserted > 0 && !$0.isShortLived },
      unsized.filter { !$0.isShortLived && !$0.isOf(.configuration) }, unsized,
    ].first { !$0.isEmpty }
    for item in itemsToSize ?? [] where rest > 0 && workload.isOpen(item) {
      sketch.data[item.name]["size"] = .size(rest / Double(itemsToSize?.count ?? 1))
    }
    let total = scale?.dataSize.map { Double($0.value.bytes) }
    var guesses: [String] = []
    let primary = workload.input.catalog.archetype(.sql)?.envelope[.size] ?? .infinity
    for item in unsized where total == nil && workload.isOpen(item) {
      // With two assumed factors, the size would be an invention. `OpenFigures` asks for it instead.
      guard let estimate = SizeEstimate(item, workload.facts), estimate.assumedFactors < 2 else {
        continue
      }
      let decidesEarly = !workload.input.isVendorFree || item.lifetime != nil || item.isBlob
      guard estimate.bytes >= (decidesEarly ? notableSize : primary / 10) else { continue }
      sketch.data[item.name]["size"] = .size(rounded(estimate.bytes))
      sketch.markAsGuess("size", of: item.name, in: "data")
      guesses.append("\(code(item.name)) holds \(estimate.sum)")
    }
    return [
      "unrated": rate > 0 ? codes(unrated.map(\.name)) : nil,
      "sums": sums.isEmpty || rest >= -(total ?? .infinity) / 2
        ? nil : sums.joined(separator: ", and "),
      "guesses": guesses.isEmpty ? nil : guesses.joined(separator: ", and "),
      "total": total.map(sizeText), "daily": codes(daily.map(\.name)),
      "bursts": codes(requests.filter { $0.value.burst != nil && $0.burstRate == nil }.map(\.name)),
    ]
  }

  /// Replaces a declared size that the item's other figures contradict.
  static let correctedSize: Rewrite = { name, sketch, workload in
    guard let item = workload.graph.item(name),
      let declared = item.value.size.map({ Double($0.value.bytes) })
    else { return nil }
    var computed = [
      retained(
        item, at: workload.load(of: item).rowsInserted > 0 ? workload.facts.growthRate(of: item) : 0
      )
    ].compactMap(
      \.self)
    if let count = item.value.items.map({ Double($0.value) }),
      let each = item.value.itemSize.map({ Double($0.value.bytes) })
    {
      computed.append(
        (count * each, "\(countText(count)) × \(sizeText(each)) = \(sizeText(count * each))"))
    }
    guard let (bytes, sum) = computed.max(by: { $0.bytes < $1.bytes }), bytes > 2 * declared else {
      return nil
    }
    sketch.data[name]["size"] = .size(bytes)
    return ["sum": sum, "declared": sizeText(declared)]
  }

  /// The size that an item reaches within its retention period, and the calculation.
  private static func retained(_ item: DataNode, at rate: Double) -> (
    bytes: Double, sum: String
  )? {
    guard let each = item.value.itemSize.map({ Double($0.value.bytes) }), let time = item.lifetime,
      time < Duration.endless.inSeconds, rate > 0
    else { return nil }
    return (
      rate * each * time,
      "\(rateText(rate)) on average × \(sizeText(each)) × \(timeText(time)) = \(sizeText(rounded(rate * each * time)))"
    )
  }
}

extension DataNode {
  fileprivate var isBulky: Bool { isBlob || isOf(.analytics, .telemetry) }
}
