import Analysis
import SystemGraph
import SystemModel
import TextFormatting

/// The size of an item that states none, with every factor of the estimate.
struct SizeEstimate {
  /// The bytes of one row, and of all rows.
  let each: Double
  let bytes: Double
  /// The calculation, which marks the assumed factors.
  let sum: String
  /// The number of those factors, other than the average load.
  let assumedFactors: Int

  /// The row size in bytes and the period in seconds that stand in for omitted ones.
  static let usual = (rowSize: 500.0, period: 365 * 86400.0)
  /// The longest period that an estimate covers, in seconds.
  private static let horizon = 5 * usual.period

  /// Returns `nil` if the item neither grows nor has a count.
  init?(_ item: DataNode, _ facts: FactBase) {
    let stated = item.value.itemSize.map { Double($0.value.bytes) }
    each = stated ?? Self.usual.rowSize
    let size = (stated == nil ? "an assumed " : "") + sizeText(each)
    if let count = item.value.items.map({ Double($0.value) }) {
      (bytes, assumedFactors) = (count * each, stated == nil ? 1 : 0)
      sum = "\(countText(count)) rows × \(size) = \(sizeText(rounded(bytes)))"
      return
    }
    let rate = facts.growthRate(of: item)
    guard rate > 0 else { return nil }
    let time = min(item.lifetime ?? Self.usual.period, Self.horizon)
    let period = (time == item.lifetime ? "" : "the first ") + timeText(time)
    let shares = unique(item.writers.map(facts.averageShare))
    let peak =
      shares.count == 1 && shares[0] < 1
      ? " (\(countText(rounded(100 * shares[0])))% of the peak)" : ""
    bytes = rate * each * time
    assumedFactors = (stated == nil ? 1 : 0) + (item.lifetime == nil ? 1 : 0)
    sum =
      "\(rateText(rounded(rate))) on average\(peak) × \(size) × \(period) = \(sizeText(rounded(bytes)))"
  }
}
