/// The kind of entity to which a rule applies. Each kind binds a variable of the same name in the
/// rule's expressions.
public enum SubjectKind: String, Sendable, CaseIterable {
  case system, operation, data, store, service, coordination
  case failureDetection = "failure_detection"
  case change, automation
}

/// The stages of an analysis. A rule can read only the results of earlier stages.
package enum AnalysisStage: Int, Sendable, CaseIterable, Comparable {
  case products, requirements, findings

  /// Returns whether the first stage precedes the second.
  package static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
}
