// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation
// Each property is documented in its `Field` declaration.

import YAMLDocument

/// A store's backup policy, or the statement that it has no backups.
package struct Backups: Record {
  /// `false` if the spec says `none`; `true` if it specifies anything else about backups.
  package var areTaken: Stated<Bool>?
  package var every: Stated<Duration>?
  package var restoreTested: Stated<Bool>?
  package var restoreTakes: Stated<Duration>?
  package var pointInTime: Stated<Bool>?
  package var isolated: Stated<Bool>?
  package var at: StatedList<Place> = .init()
  package var monitored: Stated<Bool>?

  package init() {}

  package static let schema = RecordSchema<Backups>("a set of backups") {
    Field(derived: "taken", type: .bool, "Whether backups are taken; false for `none`.") {
      $0.areTaken.reflect()
    }
    Field("every", \.every, bounds: .positive, "Interval between backups.", affects: [.dataLoss])
    Field(
      "restore_tested", \.restoreTested, "Whether a restore has been tested successfully.",
      affects: [], isSafeguard: true)
    Field(
      "restore_takes", \.restoreTakes, bounds: .positive, "Time needed to restore a backup.",
      affects: [.recoveryTime])
    Field(
      "point_in_time", \.pointInTime, "Whether point-in-time recovery from a log is possible.",
      affects: [.dataLoss], isSafeguard: true)
    Field(
      "isolated", \.isolated,
      "Whether the backups are isolated from anything that can destroy the store.", affects: [],
      isSafeguard: true)
    Field(
      "at", \.at, "Regions or zones where the backups are stored.",
      affects: [.dataLoss, .recoveryTime, .residency])
    Field(
      "monitored", \.monitored, "Whether a failed backup raises an alert.", affects: [],
      isSafeguard: true)
  }

  package static var syntax: Syntax {
    .either([.words(["none"]), .record(Self.self), .quantity(.duration, positive: true), .boolean])
  }

  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> Backups? {
    var backups: Backups?
    if Negation.isAbsence(node.scalarText) {
      backups = Backups()
      backups?.areTaken = Stated(false, at: node.span, key: reader.keySpan)
      return backups
    }
    let key = reader.keySpan
    switch node.content {
    case .mapping:
      backups = readFields(node, by: &reader)
      backups?.areTaken = Stated(true, at: node.span, key: key)
      return backups
    case .scalar where node.isNull:
      return Backups()
    case .scalar(let text, _) where Duration(written: text) != nil:
      return read(node.placed(under: "every", at: key), by: &reader)
    case .scalar where node.plainBool == true:
      return read(YAMLNode(content: .mapping([]), span: node.span), by: &reader)
    default:
      reader.reportMismatch(node, wanted: "`none`, or a map such as {every: 1h}")
      return nil
    }
  }
}
