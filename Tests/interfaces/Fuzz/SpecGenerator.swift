import Knowledge
import SystemModel

/// Generates valid specs from the field declarations, so that new fields are fuzzed automatically.
struct SpecGenerator {
  private var random: FuzzRandom
  /// One in this many fields is set.
  private let sparseness: Int
  /// One in this many values is a boundary value.
  private let boundaryOdds: Int
  /// A suffix appended to every name.
  private let nameSuffix: String
  /// The number of entries in each section, by key.
  private let counts: [String: Int]
  /// The states of every data item, or none if the spec has no lifecycles.
  private let states: [String]
  private var steps = 0
  /// The index of the data item or operation that is being generated.
  private var item = 0
  /// The products chosen so far. Settings are generated for the last one.
  private var products: [Product] = []

  static func make(_ random: inout FuzzRandom) -> Tree {
    var maker = SpecGenerator(&random)
    return maker.record(SystemDescription.self)
  }

  private init(_ random: inout FuzzRandom) {
    sparseness = random.pick([2, 2, 3, 5])
    boundaryOdds = random.pick([2, 10, 1000])
    let suffix = random.oneIn(8) ? random.pick(Self.trickyStrings) : ""
    nameSuffix = suffix
    states = random.oneIn(3) ? ["new", "busy", "done"].map { $0 + suffix } : []
    let most = random.pick([2, 3, 6])
    counts = Dictionary(
      uniqueKeysWithValues: ["regions", "services", "stores", "data", "operations"].map {
        ($0, 1 + random.below(most))
      })
    self.random = FuzzRandom(random.below(.max))
  }

  static let trickyStrings = [
    "\u{1B}[2J", "\u{9B}1m\u{7}", "\u{202E}", " |`*_<b>&\"'\\", "\n::error::", "{x}", " ", "é😀",
    "%0A,",
  ]

  /// These keys are valid only in combination with others, so random values would be rejected.
  private static let dependentKeys: Set = [
    "caused_by", "confirms", "holds", "invokes", "reverses", "status_lookup", "uses",
  ]

  private mutating func record(_ type: any Record.Type) -> Tree {
    var pairs: [(key: String, value: Tree)] = []
    for field in type.fields where !field.isDerived {
      if Self.dependentKeys.contains(field.key) { continue }
      if field.key == "of", type.recordName == "step" { continue }
      if ["belongs_to", "reserves"].contains(field.key), counts["data"] == 1 { continue }
      if field.key == "reserves" || field.key == "data" && type.recordName == "owner" {
        pairs.append((field.key, .text("data\((item + 1) % counts["data"]!)\(nameSuffix)")))
        continue
      }
      let namesStates =
        ["states", "transient", "state"].contains(field.key)
        || type.recordName == "write" && ["from", "to"].contains(field.key)
      if namesStates, states.isEmpty { continue }
      if field.key == "states" {
        pairs.append((field.key, lifecycle()))
        continue
      }
      let isUsual = ["topology", "zones", "product", "replicas", "store", "writes", "from"]
        .contains(
          field.key)
      let isNeeded =
        field.isRequired || counts[field.key] != nil || field.key == "topology"
        || field.key == "zones"
        || type.recordName.hasSuffix("-tiers") && pairs.isEmpty && field.key == "region"
      guard isNeeded || (isUsual ? !random.oneIn(6) : random.oneIn(sparseness)) else { continue }
      pairs.append((field.key, value(field.syntax, of: field)))
    }
    // A store's `replication` must not contradict the one in its `guarantees`.
    if pairs.contains(where: { $0.key == "guarantees" }) {
      pairs.removeAll { $0.key == "replication" }
    }
    // Only a consumer limits its own rate.
    if type.recordName == "operation", !pairs.contains(where: { $0.key == "consumes" }) {
      pairs.removeAll { $0.key == "rate_limit" }
    }
    return .map(pairs)
  }

  /// A list of states, or a map of transitions that may have cycles.
  private mutating func lifecycle() -> Tree {
    let states = states
    if random.oneIn(2) { return .list(states.map(Tree.text)) }
    return .map(states.map { ($0, .list([.text(random.pick(states))])) })
  }

  private mutating func value(_ syntax: Syntax, of field: FieldDescriptor) -> Tree {
    let isExtreme = random.oneIn(boundaryOdds)
    switch syntax {
    case .boolean: return .plain(random.pick(["true", "false"]))
    case .integer: return .plain("\(integer(of: field, isExtreme))")
    case .number:
      guard case .between(let low, let high) = field.bounds else {
        let least = field.key == "compression" ? "1" : "0.000000001"
        return .plain(random.pick(isExtreme ? [least, "1e17"] : ["1", "8", "12.5"]))
      }
      return .plain("\(low + (high - low) * Double(random.below(9)) / 8)")
    case .text: return .text(text(of: field))
    case .words(let words):
      // A write that sets a state cannot be a delete.
      let allowed = words.filter { states.isEmpty || $0 != "delete" }
      return .text(random.pick(allowed))
    case .quantity(let kind, let positive):
      let isDelay = positive || field.key == "rtt"
      return .text(
        quantity(kind, isExtreme, isDelay: isDelay, mayBeZero: !positive && field.bounds == .any))
    case .name(let target): return .text(name(target))
    case .date: return .plain(random.pick(["2020-02-29", "9999-12-31"]))
    case .list where field.key == "zones": return .list(["a", "b", "c"].map(Tree.plain))
    case .list(let element, let count):
      return .list(
        (0..<(count ?? 1 + random.below(field.key == "replicas" ? 5 : 3))).map { _ in
          value(element, of: field)
        })
    case .map(let element):
      let section =
        [
          "publishes": "event", "consumes": "event", "pools": "stores", "reads": "data",
          "writes": "data", "not_before": "operations", "not_after": "operations",
        ][field.key] ?? field.key
      // An operation can wait only for earlier ones, or else it might never start.
      let count = field.key.hasPrefix("not_") ? item : counts[section] ?? 1 + random.below(2)
      return .map(
        (0..<count).map { index in
          if counts[field.key] != nil { item = index }
          return ("\(section)\(index)\(nameSuffix)", value(element, of: field))
        })
    case .percentiles(let element):
      return .map(
        ["p50", "p99", "p99.9"].filter { $0 == "p99" || random.oneIn(2) }.map {
          ($0, value(element, of: field))
        })
    case .record(let type): return record(type)
    case .settings: return settings()
    case .constant(let number): return .plain("\(number)")
    case .either where field.key == "budget" && field.type == .number:
      return .text(random.pick(["300", "$2,000/month", "24k/year"]))
    case .either(let choices): return value(random.pick(choices), of: field)
    }
  }

  private mutating func integer(of field: FieldDescriptor, _ isExtreme: Bool) -> Int {
    // The lower bound of a range must not exceed its upper bound.
    if field.key == "min" { return 1 }
    guard isExtreme else {
      return random.pick(field.key == "count" ? [1, 1, 2] : [1, 2, 3, 3, 5, 12])
    }
    if field.key == "count" { return random.pick([7, 100]) }
    if field.key == "replicas" { return random.pick([1, 1000]) }
    if case .count(let most) = field.bounds { return most }
    let least = field.bounds == .any && field.key != "pools" ? 0 : 1
    return random.pick([least, 1000, 2_147_483_647, 1_000_000_000_000_000])
  }

  private mutating func text(of field: FieldDescriptor) -> String {
    switch field.key {
    case "product":
      if random.oneIn(12) { return random.pick(["custom", "ourbase\(nameSuffix)", "postgres:9"]) }
      if random.oneIn(6) { return random.pick(StoreKind.allCases).rawValue }
      products.append(random.pick(FuzzFixtures.products))
      return products[products.count - 1].id
    case "version": return random.pick(["1", "3.4", "7.0", "16", "99999999999999999999", "new"])
    case "provider": return random.pick(["aws:us-east-1", "aws:eu-west-1", "own\(nameSuffix)"])
    case "mechanism":
      return random.pick(["redlock", "home-made", "database-row", "x\(nameSuffix)"])
    case "rule": return random.pick(FuzzFixtures.knowledge.findings).id
    case "follows", "repairs":
      return "operations\(random.below(counts["operations"] ?? 1))\(nameSuffix)"
    case "derived_from": return name(.service)
    case "transient", "state", "from", "to": return random.pick(states)
    case "per": return random.oneIn(2) ? name(.data) : random.pick(["attempt", "message"])
    case "do":
      steps += 1
      return "step\(steps)\(nameSuffix)"
    default: return random.pick(["a", "etcd", "some words"]) + nameSuffix
    }
  }

  private mutating func quantity(
    _ kind: QuantityKind, _ isExtreme: Bool, isDelay: Bool, mayBeZero: Bool
  )
    -> String
  {
    if isExtreme, mayBeZero, random.oneIn(3) { return "0" + kind.units[0] }
    let (usual, extreme): ([String], [String]) =
      switch kind {
      case .duration:
        (
          isDelay ? ["1ms", "20ms", "80ms", "2s"] : ["5ms", "300ms", "2s", "30s", "5 min", "1d"],
          ["1ns", "0.001ns", "1h", isDelay ? "1000d" : "1000000d"]
        )
      case .rate: (["3/h", "90/s", "100 rps", "40k/s"], ["0.000000001/d", "1000000000M/s"])
      case .size: (["1MB", "10Gi", "30TB"], ["1B", "8191PiB"])
      case .percentage:
        (["20%", "99.9%", "0.9999"], ["0.000000001%", "99.9999999999999999%", "100%"])
      case .growth: (["2x/year", "1.1x/month"], ["0.0001x/day", "1000000x/day"])
      case .drift: (["200ppm"], ["0.000001ppm", "1000000ppm"])
      case .bandwidth: (["1.25GB/s"], ["1B/s", "8191PiB/s"])
      }
    return random.pick(isExtreme ? extreme : usual)
  }

  private mutating func name(_ target: NameTarget) -> String {
    let sections: [String] =
      switch target {
      case .data: ["data"]
      case .store: ["stores"]
      case .service: ["services"]
      case .region, .place: ["regions"]
      case .component: ["stores", "services"]
      case .watched: ["stores", "services", "regions"]
      }
    let section = random.pick(sections)
    let zone = target == .place ? random.pick(["", "/a", "/a", "/b", "/b", "/c"]) : ""
    return "\(section)\(random.below(counts[section] ?? 1))\(nameSuffix)\(zone)"
  }

  private mutating func settings() -> Tree {
    let known = random.shuffled(products.last?.settings ?? []).prefix(random.below(5))
    return .map(
      known.map { setting in
        let usual = setting.values + setting.examples + [setting.defaultValue(in: nil)]
        let odd = ["0", "-1", "9223372036854775807", "999999999h", "1e300", "x\(nameSuffix)"]
        return (
          setting.names[0],
          .text(random.oneIn(boundaryOdds) ? random.pick(odd) : random.pick(usual))
        )
      })
  }
}
