/// The weights that rank findings by importance, highest first.
public struct FindingWeights: Sendable {
  /// The weight of each finding category.
  public var harm: [String: Int] = [:]
  /// Weights by rule ID, for rules that rank above or below the rest of their category.
  public var rule: [String: Int] = [:]
  public var severity: [String: Int] = [:]
  /// The weight of each class of affected data.
  public var stake: [String: Int] = [:]
  /// The lowest weight in `stake` at which incorrect data is a serious problem.
  package static let seriousStake = 4
  /// The weight added to a finding whose `pressing` condition holds.
  public var pressing = 0
  /// The weight added to a finding if it follows from the spec's own statement that a safeguard is
  /// absent.
  package var conceded = 0
  /// The penalties for a finding that adds little information or is only presumed.
  public var less: [String: Int] = [:]
  /// Fields that nearly every spec omits. Questions about them come last.
  public var askedOfAll: [String] = []

  init() {}

  /// The weight of a rule's findings, regardless of subject. Without configured weights, rules rank
  /// by severity.
  public func weight(of rule: FindingRule) -> Int {
    (harm[rule.category] ?? 0) + (self.rule[rule.id] ?? 0)
      + (severity[rule.severity.rawValue] ?? Severity.allCases.firstIndex(of: rule.severity)!)
  }
}
