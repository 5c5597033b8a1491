import YAMLDocument

/// The monthly list prices of a product or a cloud, from one source. `knowledge/prices.yaml` defines
/// the units.
package struct ListPrice: Sendable {
  package enum Unit: String, Sendable, CaseIterable {
    case vcpu, node, shard, unit, base, gb, operating, balancer
    case burstableVCPU = "burstable_vcpu"
    case millionTransactionWrites = "million_transaction_writes"
    case millionIndexWrites = "million_index_writes"
    case millionBalanced = "million_balanced"
    case licenseVCPU = "license_vcpu"
    case memoryGB = "memory_gb"
    case storedGB = "stored_gb"
    case backupGB = "backup_gb"
    case coldGB = "cold_gb"
    case millionWrites = "million_writes"
    case millionReads = "million_reads"
    /// Price files can list provisioned write and read capacity, but those prices are ignored
    /// because cost estimates use on-demand pricing.
    case writeCapacity = "write_capacity"
    case readCapacity = "read_capacity"
    case writtenGB = "written_gb"
    case scannedTB = "scanned_tb"
    case egressGB = "egress_gb"
    /// Shorthand for a price tier of `egress_gb` that starts at 500 TB a month.
    case bulkEgressGB = "bulk_egress_gb"
    case transferGB = "transfer_gb"
  }

  /// The prices of a unit, each with the monthly quantity from which it applies, in ascending order.
  package typealias Tiers = [(from: Double, dollars: Double)]

  /// The ID of a product or cloud.
  package let subject: String
  /// The settings that a store must have for the entry to apply.
  package let settings: [String: String]
  package let tiers: [Unit: Tiers]
  /// The write throughput of one capacity unit in MB/s, and the minimum number of units to buy.
  package let unit: (megabytes: Double, least: Double)
  /// The date of the price's source, as `YYYY-MM`.
  package let date: String
}

extension KnowledgeBase {
  /// The prices in the order in which they were loaded. A later one replaces an earlier one.
  package var prices: [ListPrice] { lazyPrices.flatMap(\.value) }
}

extension EntryReader {
  func prices(_ node: YAMLNode) -> [ListPrice] {
    list(node, "the list of prices").map { entry in
      let keys = ["for", "usd", "source", "date"]
      let fields = fields(
        entry, of: "a price", known: keys + ["note", "with", "carries_mb", "least"], required: keys)
      func amount(_ node: YAMLNode) -> Double {
        if let amount = node.scalarText.flatMap(Double.init), (0..<1e9).contains(amount) {
          return amount
        }
        fail("expected an amount in US dollars, such as 0.25", at: node)
        return 0
      }
      var tiers: [ListPrice.Unit: ListPrice.Tiers] = [:]
      for (_, key, value) in entries(fields["usd"], "usd") {
        guard let unit = word(key, "unit", as: ListPrice.Unit.self) else { continue }
        tiers[unit] =
          value.scalarText != nil
          ? [(0, amount(value))]
          : entries(value, "the tiers").map { (amount($1), amount($2)) }.sorted { $0.0 < $1.0 }
      }
      if let bulk = tiers.removeValue(forKey: .bulkEgressGB)?.first {
        tiers[.egressGB]?.append((5e5, bulk.dollars))
      }
      return ListPrice(
        subject: text(fields["for"], "for") ?? "",
        settings: Dictionary(pairs(fields["with"], "with")) { $1 }, tiers: tiers,
        unit: (fields["carries_mb"].map(amount) ?? .infinity, fields["least"].map(amount) ?? 1),
        date: text(fields["date"], "date") ?? "")
    }
  }
}
