/// One combination of the requirements, topologies and kinds of data that decide an approach.
package struct TextbookProblem: Sendable, CustomStringConvertible {
  private static let dimensions: [[String?]] = [
    [nil, "eventual", "causal", "linearizable", "serializable"], [nil, "continue", "refuse"],
    ["1", "2", "3"], [nil, "zone", "region"], [nil, "none", "1m"], [nil, "80ms", "2s"],
    ["register", "counter", "set", "log", "stock"], [nil, "true"], [nil, "two owners"],
  ]
  package static let count = dimensions.map(\.count).reduce(1, *)

  private let values: [String?]

  package init(_ number: Int) {
    var rest = number
    values = Self.dimensions.map { options in
      defer { rest /= options.count }
      return options[rest % options.count]
    }
  }

  package var description: String { values.map { $0 ?? "-" }.joined(separator: " ") }

  private var consistency: String? { values[0] }
  private var stance: String? { values[1] }
  private var regions: [String] { (1...Int(values[2]!)!).map { "r\($0)" } }
  private var survive: String? { values[3] }
  private var dataLoss: String? { values[4] }
  private var latency: String? { values[5] }
  private var kind: String { values[6]! }
  private var isByzantine: Bool { values[7] != nil }
  private var hasTwoOwners: Bool { values[8] != nil }

  /// Whether theory allows a design; `nil` if that depends on a failure that the spec does not name.
  package var hasDesign: Bool? {
    let isSpread = regions.count > 1
    let commitsLocally = isSpread && (stance == "continue" || latency == "80ms")
    let needsVotes =
      ["linearizable", "serializable"].contains(consistency) || isByzantine || hasTwoOwners
    // CAP and PACELC. A share of a bound belongs to a region.
    if stance == "continue", needsVotes || kind == "stock" && !isSpread { return false }
    if commitsLocally, needsVotes || stance == "refuse" { return false }
    // A Byzantine quorum outlasts one of four failure domains, and a crash quorum one of two.
    if survive == "region", !isSpread || isByzantine { return false }
    if survive == "zone", !isSpread, isByzantine { return false }
    // Within one region, a partition can isolate a replica, which then has the only copy.
    if stance == "continue", !isSpread, dataLoss == "none" { return false }
    // A local commit, and a region's share, are lost with the region.
    if commitsLocally, survive == "region", dataLoss == "none" || kind == "stock" { return false }
    return commitsLocally && dataLoss == "none" && survive == nil ? nil : true
  }

  package var spec: String {
    let stated = [
      ("consistency", consistency), ("on_partition", stance), ("survive", survive),
      ("data_loss", dataLoss), ("latency", latency.map { "{p99: \($0)}" }),
      ("byzantine", values[7]),
    ].compactMap { key, value in value.map { "\(key): \($0)" } }
    let links = regions.flatMap { one in
      regions.filter { $0 > one }.map { "{between: [\(one), \($0)], rtt: 120ms}" }
    }
    let item = kind == "stock" ? "{type: counter, invariants: [non-negative]}" : "{type: \(kind)}"
    let updates = [
      "register": "overwrite", "counter": "increment", "set": "upsert", "log": "append",
    ]
    let update = "{update: \(updates[kind] ?? "decrement")}"
    let from = "from: [\(regions.joined(separator: ", "))]"
    let oneOwner = """
      data: {items: \(item)}
      operations:
        change: {\(from), writes: {items: \(update)}, rate: 10/s}
        view: {\(from), reads: [items], rate: 100/s}
      """
    let twoOwners = """
      services: {left: {}, right: {}}
      data: {items: \(item), others: \(item)}
      operations:
        change:
          {\(from), calls: [left, right], invokes: {one: 1, two: 1}, rate: 10/s,
           requirements: {atomicity: all-or-nothing}}
        one: {service: left, writes: {items: \(update)}}
        two: {service: right, writes: {others: \(update)}}
      """
    return """
      dsdesign: 1
      system: Test
      requirements: {\(stated.joined(separator: ", "))}
      topology:
        regions: {\(regions.map { "\($0): {zones: [a, b, c]}" }.joined(separator: ", "))}
        links: [\(links.joined(separator: ", "))]
      \(hasTwoOwners ? twoOwners : oneOwner)
      """
  }
}
