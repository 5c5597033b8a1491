import Diagnostics
import YAMLDocument

/// An RPO or RTO for one size of failure. It covers the smaller failures too.
package struct RecoveryTier: Sendable {
  package let failure: Loss
  package let limit: Stated<Duration>
}

/// An objective that is written as a map from a failure to a limit.
protocol TierRecord: Record {
  associatedtype Limit: Statable
  var node: Stated<Limit>? { get }
  var zone: Stated<Limit>? { get }
  var region: Stated<Limit>? { get }
  static func duration(_ limit: Limit) -> Duration
}

extension TierRecord {
  private var limits: [(failure: Loss, limit: Stated<Limit>?)] {
    [(.node, node), (.zone, zone), (.region, region)]
  }

  /// The stated tiers, with the smallest failure first.
  var tiers: [RecoveryTier] {
    limits.compactMap { failure, limit in
      limit.map {
        RecoveryTier(
          failure: failure, limit: Stated(Self.duration($0.value), at: $0.span, key: $0.keySpan))
      }
    }
  }

  /// The limit of the smallest tier that covers a failure.
  func limit(after failure: Loss) -> Stated<Limit>? {
    limits.drop { $0.failure != failure }.compactMap(\.limit).first
  }
}

struct DataLossTiers: TierRecord {
  var node: Stated<DataLoss>?
  var zone: Stated<DataLoss>?
  var region: Stated<DataLoss>?

  static func duration(_ limit: DataLoss) -> Duration { limit.duration }

  static let schema = RecordSchema<DataLossTiers>("an RPO for each failure", name: "rpo-tiers") {
    Field("node", \.node, "RPO if a node fails.", affects: [.dataLoss])
    Field("zone", \.zone, "RPO if a zone or a node fails.", affects: [.dataLoss])
    Field("region", \.region, "RPO if a region or a part of it fails.", affects: [.dataLoss])
  }
}

struct RecoveryTimeTiers: TierRecord {
  var node: Stated<Duration>?
  var zone: Stated<Duration>?
  var region: Stated<Duration>?

  static func duration(_ limit: Duration) -> Duration { limit }

  static let schema = RecordSchema<RecoveryTimeTiers>("an RTO for each failure", name: "rto-tiers")
  {
    Field("node", \.node, "RTO if a node fails.", affects: [.recoveryTime])
    Field("zone", \.zone, "RTO if a zone or a node fails.", affects: [.recoveryTime])
    Field("region", \.region, "RTO if a region or a part of it fails.", affects: [.recoveryTime])
  }
}

/// An objective as the spec writes it: one limit, or a limit for each failure.
struct Tiered<Tiers: TierRecord>: FieldStorage {
  var single: Stated<Tiers.Limit>?
  var tiers: Tiers?

  static var syntax: Syntax { .either(Tiers.Limit.syntax.choices + [Tiers.syntax]) }
  static var type: FieldType { Tiers.Limit.type }

  static func read(_ pair: YAMLPair, by reader: inout DescriptionReader) -> Tiered? {
    guard pair.value.pairs?.isEmpty == false else {
      return Stated<Tiers.Limit>.read(pair, by: &reader).map { Tiered(single: $0) }
    }
    return Tiers.read(pair.value, by: &reader).map { Tiered(tiers: $0) }
  }

  func reflect() -> Stated<FieldValue>? { single?.reflect() }
  var magnitude: Double? { nil }
}

extension Requirements {
  var writtenDataLoss: Tiered<DataLossTiers> {
    get { Tiered(single: dataLoss, tiers: dataLossTiers) }
    set { (dataLoss, dataLossTiers) = (newValue.single, newValue.tiers) }
  }

  var writtenRecoveryTime: Tiered<RecoveryTimeTiers> {
    get { Tiered(single: recoveryTime, tiers: recoveryTimeTiers) }
    set { (recoveryTime, recoveryTimeTiers) = (newValue.single, newValue.tiers) }
  }

  /// The tiers of `data_loss` or `recovery_time`; empty for a single limit and for other kinds.
  package func tiers(of kind: RequirementKind) -> [RecoveryTier] {
    (kind == .dataLoss
      ? dataLossTiers?.tiers : kind == .recoveryTime ? recoveryTimeTiers?.tiers : nil) ?? []
  }

  package func recoveryTime(after failure: Loss) -> Stated<Duration>? {
    recoveryTimeTiers?.limit(after: failure) ?? recoveryTime
  }

  /// Sets `dataLoss` and `recoveryTime` to the tiers of the failure that must be survived. Rules and
  /// estimates read only those two, and the check of the requirements reads every tier.
  package mutating func selectTiers(surviving failure: Loss?) {
    if let dataLossTiers { dataLoss = dataLossTiers.limit(after: failure ?? .node) }
    if let recoveryTimeTiers { recoveryTime = recoveryTimeTiers.limit(after: failure ?? .node) }
  }

  /// Takes each of the two objectives from `shared`, unless it is stated in either form.
  package mutating func inheritObjectives(from shared: Requirements) {
    if dataLoss == nil, dataLossTiers == nil { writtenDataLoss = shared.writtenDataLoss }
    if recoveryTime == nil, recoveryTimeTiers == nil {
      writtenRecoveryTime = shared.writtenRecoveryTime
    }
  }
}
