import Analysis
import Design
import Knowledge
import Markup
import SystemGraph
import SystemModel

/// The stated requirements that concern one topic, and how they fare.
struct TopicRequirements {
  let entries: [StatedRequirement]
  let names: ([String]) -> String

  var isEmpty: Bool { entries.isEmpty }

  /// The findings that threaten them.
  var findings: [Finding] { entries.flatMap(\.results).compactMap(\.finding) }

  /// Those with the worst result, as a clause.
  var summary: String? {
    guard let worst = entries.max(by: { $0.status < $1.status }) else { return nil }
    let texts = unique(entries.filter { $0.status == worst.status }.map(\.text))
    let result =
      worst.status == .metIf ? "met under a condition" : Answer(worst.conclusion).status.label
    return "\(names(texts)) \(texts.count == 1 ? "is" : "are") \(result)"
  }

  var shortfall: String? { entries.allSatisfy(\.conclusion.holds) ? nil : summary }
}

extension DesignTopic {
  var kinds: [RequirementKind] {
    switch self {
    case .partitions: [.onPartition]
    case .consistency: [.consistency, .session, .staleness]
    case .replication: [.survive, .dataLoss, .tolerateFaults, .byzantine]
    case .transactions: [.atomicity, .exactlyOnce]
    case .clocks: [.ordering]
    case .detection: [.recoveryTime]
    case .election, .conflicts: []
    }
  }
}
