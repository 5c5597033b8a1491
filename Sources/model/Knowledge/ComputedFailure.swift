/// General information about a kind of failure. The failure's effect on a particular system is
/// computed from the spec.
public struct ComputedFailure: Sendable {
  /// The default frequency, used if the spec does not determine one.
  public let often: FailurePattern.Rated?
  /// The finding categories that describe this same failure. A finding in one of them counts as the
  /// same failure only if its fix belongs to one of `milestones`.
  public let categories: Set<String>
  /// The plan milestones that are relevant to this failure: a finding affects the failure if its
  /// fix belongs to one of them. An empty set matches every milestone.
  public let milestones: Set<String>
  /// The decision topics that affect this failure.
  public let topics: Set<String>

  public enum Kind: String, Sendable, CaseIterable {
    /// A node, a zone, a region or a shared dependency fails.
    case partLost = "part-lost"
    /// All nodes lose power simultaneously.
    case powerLost = "power-lost"
    /// A network partition.
    case linkCut = "link-cut"
    /// Any of the failures above, when it destroys every replica of some data.
    case everyCopyLost = "every-copy-lost"
    /// An external service does not respond.
    case calleeSilent = "callee-silent"
    /// A lease holder keeps acting after the lease has expired.
    case holderLate = "holder-late"
    /// A message is redelivered.
    case messageAgain = "message-again"
    /// A bad version is deployed.
    case changeBad = "change-bad"
  }
}

extension KnowledgeBase {
  /// Merges the entries for one or more simultaneous failures across all knowledge files.
  public func computedFailure(_ kinds: [ComputedFailure.Kind]) -> ComputedFailure {
    let known = kinds.flatMap { kind in lazyFailures.compactMap { $0.value[kind] } }
    return ComputedFailure(
      often: known.lazy.compactMap(\.often).first, categories: Set(known.flatMap(\.categories)),
      milestones: Set(known.flatMap(\.milestones)), topics: Set(known.flatMap(\.topics)))
  }
}
