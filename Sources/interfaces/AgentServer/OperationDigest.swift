import JSONDocument

/// One-line summaries of an operation's estimates from the JSON report.
struct OperationDigest {
  let operation: JSONValue
  /// The operation's entry in `numbers.ways`.
  let route: JSONValue

  var latency: String? {
    let latency = operation.at("latency")
    guard let estimate = percentiles(latency) else { return nil }
    let floor = latency.at("floor_ms").number.flatMap {
      $0 > 0 ? "; network distance alone takes \(Self.short($0)) ms" : nil
    }
    let target = latency.at("budget_ms").number.map { "; target \(Self.short($0)) ms" }
    return "estimate \(estimate)\(floor ?? "")\(target ?? "")"
  }

  var availability: String? {
    func percent(_ share: Double) -> String { "\((share * 100_000).rounded(.down) / 1000)%" }
    let availability = operation.at("availability")
    let target = availability.at("target").number.map { "; target \(percent($0 + 1e-9))" }
    return availability.at("estimate").number.map { "estimate \(percent($0))\(target ?? "")" }
  }

  var protocols: [String] {
    route.at("options").items.compactMap { option in
      let name =
        option.at("protocol").plainText + (option.at("in_use") == .bool(true) ? " (current)" : "")
      return percentiles(option).map { "\(name): \($0)" }
    }
  }

  var downtime: [String] {
    route.at("availability", "factors").items.compactMap { factor in
      let basis = factor.at("stated") == .bool(true) ? "" : " (assumed)"
      return factor.at("minutes_down_per_month").number.map {
        "\(factor.at("name").plainText): \(Self.short($0)) min per month\(basis)"
      }
    }
  }

  /// Groups failures with the same outcome on one line. Failures with no impact come last.
  func failureLines(naming limit: Int) -> [String] {
    var groups: [(key: String, members: [String])] = []
    // With only two regions, isolating one is the same as losing the link between them.
    let cuts = route.at("cut_off").items
    for loss in route.at("losses").items + (cuts.count > 2 ? cuts : []) {
      let (kind, outcome) = (loss.at("kind").plainText, outcome(loss))
      if kind == "node", outcome == Self.noImpact { continue }
      let name =
        loss.at("region").string.map { "\($0) partitioned from all other regions" }
        ?? (kind == "power" ? "" : kind + " ") + loss.at("name").plainText
      groups.add([name], to: outcome)
    }
    let harmful = groups.filter { $0.key != Self.noImpact }
    return (harmful + groups.filter { $0.key == Self.noImpact }).map { outcome, names in
      let more = names.count > limit ? " and \(names.count - limit) more" : ""
      return "\(names.prefix(limit).joined(separator: ", "))\(more): \(outcome)"
    }
  }

  private static let noImpact = "stays available"

  private func outcome(_ loss: JSONValue) -> String {
    let service: String =
      switch loss.at("outcome").plainText {
      case "goes-on": Self.noImpact
      case "refuses" where loss.at("starved") == .bool(true): "receives no new input"
      case "refuses" where loss.at("needs_restart") == .bool(true): "unavailable until restarted"
      case "unknown" where loss.at("no_majority") == .bool(true):
        "may be unavailable because no majority remains to promote a replica"
      case "ageing": "serves increasingly stale reads"
      case "refuses": "unavailable"
      case "pauses": "pauses for \(Self.short(loss.at("pause_s").number ?? 0)) s"
      case let other: other
      }
    let data: String =
      switch loss.at("loses").string {
      case "unreplicated": ", loses acknowledged writes that were not yet replicated"
      case "unflushed": ", loses acknowledged writes that were not yet on disk"
      case "every-copy": ", holds every replica of some data"
      default: ""
      }
    let capacity = loss.at("short_of_capacity") == .bool(true) ? ", insufficient capacity" : ""
    let refused = loss.at("refused_in").listed
    return service + (refused.isEmpty ? "" : " for clients in \(refused)") + capacity + data
  }

  private func percentiles(_ value: JSONValue) -> String? {
    guard let median = value.at("p50_ms").number, let tail = value.at("p99_ms").number else {
      return nil
    }
    return "p50 \(Self.short(median)) ms, p99 \(Self.short(tail)) ms"
  }

  static func short(_ number: Double) -> String {
    let text = "\(number < 10 ? (number * 10).rounded() / 10 : number.rounded())"
    return text.hasSuffix(".0") ? String(text.dropLast(2)) : text
  }
}
