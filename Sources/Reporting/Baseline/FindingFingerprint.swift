import Analysis

extension Finding {
  /// Identifies the finding across runs by its rule and subject.
  ///
  /// The fingerprint stays the same when lines move or when numbers in the message change.
  package var fingerprint: String { "\(rule.id)@\(subject.path)" }

  /// The fingerprints that an earlier report may use, including those with former rule ids.
  var fingerprints: [String] { ([rule.id] + rule.formerly).map { "\($0)@\(subject.path)" } }
}

extension Subject {
  /// The subject's path in the spec, such as `operations.place-order`, or `system` for the whole
  /// system.
  package var path: String { record.path.isEmpty ? kind.rawValue : record.path }
}
