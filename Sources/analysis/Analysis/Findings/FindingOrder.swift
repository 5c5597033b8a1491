import Expressions
import Knowledge

/// Sorts findings by importance to the reader.
final class FindingOrder {
  private let weights: FindingWeights
  private var brokerWeights: [String: Int] = [:]

  init(weights: FindingWeights) { self.weights = weights }

  /// The number of top-ranked findings that get extra weight if the spec explicitly declares their
  /// weakness, such as an absent safeguard. That test is slow and matters only at the top of a
  /// report.
  private static let tracedFindings = 50

  /// The sort key of a finding. It holds no references, so that sorting needs no retain or release.
  private struct Entry {
    let index: Int
    /// The index of the finding's rule.
    let rank: Int
    let start: UInt32
    let isAccepted: Bool
    let isGap: Bool
    var weight: Int
  }

  private struct Harm: Hashable {
    let category: String
    let path: String
  }

  private struct Repeats<Key: Hashable> {
    private var counts: [Key: Int] = [:]

    /// Counts `key` and returns how often it occurred before. The result is capped at two, which
    /// limits the ranking penalty for repetition.
    mutating func count(_ key: Key) -> Int {
      defer { counts[key, default: 0] += 1 }
      return min(counts[key] ?? 0, 2)
    }
  }

  /// Sorts findings by descending weight, then by position in the spec. Findings that report a gap
  /// in the analysis come last.
  ///
  /// The weight of a finding is reduced if it resembles an earlier finding, so that the top
  /// findings are varied.
  func sorted(_ found: [(rule: Int, finding: Finding)]) -> [Finding] {
    let findings = found.map(\.finding)
    var entries = findings.enumerated().map { index, finding in
      Entry(
        index: index, rank: found[index].rule, start: finding.location.span.start,
        isAccepted: finding.isAccepted, isGap: finding.rule.isAnalysisGap, weight: weight(finding))
    }
    entries.sort(by: Self.precedes)
    for position in entries.indices.prefix(Self.tracedFindings)
    where findings[entries[position].index].derivation.premises.contains(where: \.isConcession) {
      entries[position].weight += weights.conceded
    }
    entries.sort(by: Self.precedes)
    var (rules, harms, sameHarms) = (Repeats<String>(), Repeats<String>(), Repeats<Harm>())
    let less = (rule: penalty("rule"), harm: penalty("harm"), sameHarm: penalty("same_harm"))
    for position in entries.indices {
      let finding = findings[entries[position].index]
      let (rule, record) = (finding.rule, finding.subject.record)
      entries[position].weight -=
        rules.count(rule.id) * less.rule + harms.count(rule.category) * less.harm
        + sameHarms.count(Harm(category: rule.category, path: record.path)) * less.sameHarm
    }
    entries.sort(by: Self.precedes)
    return Self.liftingBrokenRequirements(entries.map { findings[$0.index] })
  }

  /// Moves serious findings that violate a stated requirement to the front. They do not move ahead
  /// of serious findings that have a counterexample, which are equally certain.
  private static func liftingBrokenRequirements(_ findings: [Finding]) -> [Finding] {
    func isCertain(_ finding: Finding) -> Bool {
      finding.rule.severity >= .high && !finding.isAccepted && !finding.isPresumed
        && (finding.broken != nil || finding.violation != nil)
    }
    guard let last = findings.lastIndex(where: { $0.broken != nil && isCertain($0) }) else {
      return findings
    }
    let leading = findings[...last]
    return leading.filter(isCertain) + leading.filter { !isCertain($0) } + findings[(last + 1)...]
  }

  private static func precedes(_ left: Entry, _ right: Entry) -> Bool {
    if left.isAccepted != right.isAccepted { return !left.isAccepted }
    if left.isGap != right.isGap { return !left.isGap }
    if left.weight != right.weight { return left.weight > right.weight }
    return (left.start, left.rank) < (right.start, right.rank)
  }

  private func penalty(_ what: String) -> Int { weights.less[what] ?? 0 }

  private func weight(_ finding: Finding) -> Int {
    weights.weight(of: finding.rule) + (finding.isPressing ? weights.pressing : 0)
      - (finding.presumption.map { penalty("\($0.likelihood.rawValue)_missing") } ?? 0)
      + dataWeight(of: finding.subject) - (finding.violation?.discount ?? 0)
  }

  /// Returns the weight of the data at risk, based on the class of the data that an operation
  /// writes or a store holds. For a broker, or for a consumer that writes nothing, the weight is
  /// that of the data written by the publishers.
  private func dataWeight(of subject: Subject) -> Int {
    switch subject.kind {
    case .data: dataWeight(of: [subject.record])
    case .store:
      records(subject.record["data"]).isEmpty
        ? messageWeight(in: subject.record) : dataWeight(of: records(subject.record["data"]))
    case .operation:
      records(subject.record["writes"]).isEmpty
        ? records(subject.record["consumes"]).flatMap { records($0["from"]) }
          .map { messageWeight(in: $0) }.max() ?? 0
        : dataWeight(of: records(subject.record["writes"]))
    default: 0
    }
  }

  private func messageWeight(in broker: Record) -> Int {
    if let known = brokerWeights[broker.path] { return known }
    let brokerWeight = dataWeight(of: records(broker["writers"]).flatMap { records($0["writes"]) })
    brokerWeights[broker.path] = brokerWeight
    return brokerWeight
  }

  private func dataWeight(of data: [Record]) -> Int {
    data.compactMap { $0.string("class") }.compactMap { weights.stake[$0] }.max() ?? 0
  }

  private func records(_ value: Value?) -> [Record] {
    switch value {
    case .record(let record)?: [record]
    case .list(let items)?: items.flatMap(records)
    default: []
    }
  }
}

extension FactPremise {
  /// Whether the spec declares that a safeguard is absent or that a quantity is unbounded.
  fileprivate var isConcession: Bool {
    guard case .stated = origin else { return false }
    switch value {
    case .bool(false), .string("none"), .int(.max): return true
    default: return false
    }
  }
}
