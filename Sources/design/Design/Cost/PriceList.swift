import Knowledge
import SystemGraph

/// One part of a bill: a quantity at its price.
struct Charge {
  /// The quantity and the price of one unit, as a phrase.
  let text: String
  let dollars: Double
  /// The workload figure that the charge is proportional to.
  var basis: Basis?

  enum Basis { case averageLoad, size, instanceRate }

  func following(_ basis: Basis?) -> Charge { Charge(text: text, dollars: dollars, basis: basis) }
}

/// Looks up list prices, and remembers the oldest one that was used.
final class PriceList {
  private let entries: [String: [ListPrice]]
  private(set) var oldest: String?

  /// The cloud that is assumed without a `provider`. Its machines also stand in for a team's own.
  static let defaultCloud = "aws"

  init(_ knowledge: KnowledgeBase) {
    entries = Dictionary(grouping: knowledge.prices, by: \.subject)
  }

  func has(_ subject: String?) -> Bool { entries[subject ?? ""] != nil }

  /// The last catalog entry that prices `unit` and matches the store's settings; `nil` if there is
  /// none or the unit is free.
  func entry(_ unit: ListPrice.Unit, of subject: String?, with settings: [String: String] = [:])
    -> ListPrice?
  {
    let entry = entries[subject ?? ""]?.last { entry in
      entry.tiers[unit] != nil && entry.settings.allSatisfy { settings[$0] == $1 }
    }
    guard let entry, entry.tiers[unit]?.contains(where: { $0.dollars > 0 }) == true else {
      return nil
    }
    if unit != .operating { oldest = min(oldest ?? entry.date, entry.date) }
    return entry
  }

  /// The price of a cloud's machines, disks or network.
  func plain(_ unit: ListPrice.Unit, in cloud: String?) -> ListPrice.Tiers {
    (entry(unit, of: cloud) ?? entry(unit, of: Self.defaultCloud))?.tiers[unit] ?? []
  }
}

extension ListPrice.Tiers {
  /// The cost of a quantity under graduated pricing, where each tier prices only the units within
  /// it.
  func cost(of quantity: Double) -> Double {
    indices.reduce(0) { sum, index in
      let end = Swift.min(quantity, index + 1 < count ? self[index + 1].from : .infinity)
      return sum + Swift.max(0, end - self[index].from) * self[index].dollars
    }
  }

  /// A price under $10, to three significant digits and with at least the cents.
  private static func text(_ dollars: Double) -> String {
    var places = 2
    var scaled = dollars * 100
    while scaled < 100, places < 6, abs(scaled - scaled.rounded()) > 1e-6 {
      places = places + 1
      scaled = scaled * 10
    }
    let digits = "\(Int(scaled.rounded()))"
    let padded = String(repeating: "0", count: Swift.max(0, places + 1 - digits.count)) + digits
    return padded.dropLast(places) + "." + padded.suffix(places)
  }

  /// The charge for a quantity. `phrase` is the quantity with its unit, as the bill shows it.
  func charge(_ quantity: Double, _ phrase: String, factor: Double = 1) -> Charge {
    let dollars = cost(of: quantity) * factor
    let each = quantity > 0 ? dollars / quantity : 0
    let isTiered = contains { $0.from > 0 && $0.from < quantity }
    let price = each >= 10 ? countText(each.rounded()) : Self.text(each)
    return Charge(text: "\(phrase) at $\(price)\(isTiered ? " on average" : "")", dollars: dollars)
  }
}
