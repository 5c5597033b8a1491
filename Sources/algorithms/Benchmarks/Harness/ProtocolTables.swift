import ReferenceAlgorithms

/// Formats protocol benchmark results as tables.
package struct ProtocolReport: Sendable {
  package var plan: ProtocolBenchmarks.Plan
  package var results: [ProtocolResult]

  package init(plan: ProtocolBenchmarks.Plan, results: [ProtocolResult]) {
    self.plan = plan
    self.results = results
  }

  /// Two tables for a protocol, or one for a failure detector.
  package static func tables(of result: ProtocolResult) -> [BenchmarkTable] {
    guard !result.sizes.isEmpty else { return [] }
    return result.kind.family == .detection ? [detection(result)] : [costs(result), faults(result)]
  }

  private static func costs(_ result: ProtocolResult) -> BenchmarkTable {
    let places = result.sizes.first?.latency.map(\.place) ?? []
    let hasMetadata = result.sizes.contains { $0.costs?.metadataBytes != nil }
    var columns: [BenchmarkTable.Column] = [
      .init("nodes"), .init("messages"), .init("bytes"), .init("trips"), .init("flushes"),
    ]
    if hasMetadata { columns.append(.init("metadata B")) }
    for place in short(places) { columns += [.init("\(place) p50"), .init("p99 ms")] }
    let rows = result.sizes.map { size in
      let costs = size.costs
      var cells = [
        "\(size.nodes)", decimal(costs?.messages), whole(costs?.bytes),
        decimal(costs?.roundTrips), decimal(costs?.flushes),
      ]
      if hasMetadata { cells.append(costs?.metadataBytes.map(BenchmarkNumber.grouped) ?? "-") }
      for latency in size.latency {
        cells += [milliseconds(latency.p50), milliseconds(latency.p99)]
      }
      return cells
    }
    return BenchmarkTable(
      "\(result.kind.rawValue): cost per operation and latency by site",
      columns: columns, rows: rows)
  }

  private static func faults(_ result: ProtocolResult) -> BenchmarkTable {
    let partition = result.sizes.first?.partition
    let places = short(partition?.places.map(\.place) ?? [])
    var columns: [BenchmarkTable.Column] = [
      .init("nodes"), .init("gap s"), .init("longest"), .init("violations", isNumber: false),
    ]
    columns += places.map { .init("\($0) during") }
    columns += [.init("after"), .init("violations", isNumber: false), .init("max ops/s")]
    let rows = result.sizes.map { size in
      var cells = [
        "\(size.nodes)", seconds(size.leaderLoss?.medianGap), seconds(size.leaderLoss?.gaps.last),
        violations(size.leaderLoss?.violations ?? []),
      ]
      let parts = size.partition?.places ?? []
      cells += places.indices.map { parts.indices.contains($0) ? share(parts[$0].during) : "-" }
      cells += [
        share(parts.compactMap(\.after).min()), violations(size.partition?.violations ?? []),
        saturation(size.saturation),
      ]
      return cells
    }
    let fault = result.kind.family == .lock ? "holder pause" : "leader crash"
    let name = partition.map { ", partition isolating \($0.cutOff)" } ?? ""
    return BenchmarkTable(
      "\(result.kind.rawValue): \(fault)\(name), saturation", columns: columns, rows: rows)
  }

  private static func detection(_ result: ProtocolResult) -> BenchmarkTable {
    BenchmarkTable(
      "\(result.kind.rawValue): member crash",
      columns: [
        .init("nodes"), .init("messages/s each"), .init("bytes/s each"), .init("detection p50 s"),
        .init("p99"), .init("false positives"), .init("undetected"),
      ],
      rows: result.sizes.map { size in
        [
          "\(size.nodes)", decimal(size.costs?.messages), whole(size.costs?.bytes),
          seconds(size.detection?.times.quantile(0.5)),
          seconds(size.detection?.times.quantile(0.99)),
          "\(size.detection?.falseSuspicions ?? 0)", "\(size.detection?.unnoticed ?? 0)",
        ]
      })
  }

  // MARK: Cells

  /// Removes the region prefix from the site names if all sites are in the same region.
  private static func short(_ places: [String]) -> [String] {
    let regions = Set(places.map { $0.prefix { $0 != "/" } })
    guard regions.count == 1, places.count > 1 else { return places }
    return places.map { place in
      place.firstIndex(of: "/").map { String(place[place.index(after: $0)...]) } ?? place
    }
  }

  private static func decimal(_ value: Double?) -> String {
    value.map {
      $0 == $0.rounded() ? BenchmarkNumber.fixed($0, places: 0) : BenchmarkNumber.decimal($0)
    }
      ?? "-"
  }

  private static func whole(_ value: Double?) -> String {
    value.map { BenchmarkNumber.fixed($0, places: 0) } ?? "-"
  }

  private static func milliseconds(_ span: Nanoseconds?) -> String {
    span.map { BenchmarkNumber.decimal(Double($0) / 1e6) } ?? "-"
  }

  private static func seconds(_ span: Nanoseconds?) -> String {
    span.map { BenchmarkNumber.decimal(Double($0) / 1e9) } ?? "-"
  }

  /// Formats a fraction as a percentage. A value below 1 is never rounded up to 100%.
  private static func share(_ share: Double?) -> String {
    guard let share else { return "-" }
    if share > 0.99, share < 1 { return "> 99%" }
    return BenchmarkNumber.fixed(share * 100, places: 0) + "%"
  }

  private static func violations(_ violations: [ProtocolMetrics.ViolationCount]) -> String {
    let parts = violations.filter { $0.count > 0 }.map { harm in
      let words = harm.kind.rawValue.replacing("-", with: " ")
      return harm.kind == .notLinearizable
        ? words : "\(BenchmarkNumber.grouped(harm.count)) \(words)"
    }
    return parts.isEmpty ? "none seen" : parts.joined(separator: ", ")
  }

  private static func saturation(_ saturation: ProtocolMeasurement.Saturation?) -> String {
    guard let saturation else { return "-" }
    let text = BenchmarkNumber.grouped(Int(roundedToTwo(saturation.perSecond)))
    return saturation.isLowerBound ? "> \(text)" : text
  }

  /// Rounds a throughput to two significant digits, which is the precision of the saturation test.
  static func roundedToTwo(_ rate: Double) -> Double {
    var scale = 1.0
    while rate / scale >= 100 { scale *= 10 }
    return (rate / scale).rounded() * scale
  }

  static func time(_ span: Nanoseconds) -> String {
    let units: [(Nanoseconds, String)] = [(1_000_000_000, "s"), (1_000_000, "ms"), (1_000, "µs")]
    for (size, name) in units where span >= size {
      let value = Double(span) / Double(size)
      return
        (value == value.rounded()
        ? BenchmarkNumber.fixed(value, places: 0) : BenchmarkNumber.decimal(value)) + " \(name)"
    }
    return "\(span) ns"
  }
}
