import Analysis
import Knowledge
import Markup
import TextFormatting

extension NumbersSections {
  /// Display names by protocol id.
  private static let words = [
    "leader-read": "leader read without a leadership check",
    "leader-quorum-read": "leader read confirmed by a majority",
    "lease-read": "leader read under a lease",
    "follower-read": "read from the nearest replica",
    "quorum-read": "quorum read",
    "leader-quorum-write": "write to the leader and a majority",
    "leader-write": "write to the leader only",
    "quorum-write": "leaderless quorum write",
    "local-write": "write to the nearest replica only",
    "commit-wait-write": "write to the leader and a majority, with commit wait",
    "2pc": "two-phase commit", "saga-orchestration": "saga",
  ]

  /// Display names for Byzantine fault-tolerant protocols.
  private static let byzantineWords = [
    "leader-quorum-read": "leader read confirmed by more than two thirds of the replicas",
    "quorum-read": "read from more than two thirds of the replicas",
    "leader-quorum-write": "write to the leader and more than two thirds of the replicas",
  ]

  private static func words(_ option: ProtocolOption) -> String {
    if option.isByzantine, let words = byzantineWords[option.id] { return words }
    if option.id == "leader-quorum-write", !option.isConsensus { return "synchronous replication" }
    return words[option.id] ?? option.id
  }

  /// The estimated latency of each protocol that a decision compares.
  package func options(for subjects: [Subject], topic: ApproachTopic) -> String? {
    guard let matter = topic.decides, matter != .partition else { return nil }
    let names: Set<String>
    if matter == .replication {
      let replicated = Set(subjects.map(\.record))
      names = Set(
        analysis.facts.all(.operation).filter { operation in
          operation.record.records("stores").contains { replicated.contains($0) }
        }.map(\.name))
    } else {
      names = Set(subjects.map(\.name))
    }
    let route = details.routes.first { route in
      route.operations.contains { names.contains(analysis.operations[$0].subject.name) }
        && route.options.count > 1
    }
    guard let route,
      let operation = route.operations.first(where: {
        names.contains(analysis.operations[$0].subject.name)
      })
    else { return nil }
    let wanted: (ProtocolOption) -> Bool =
      matter == .atomicity
      ? { ["2pc", "saga-orchestration"].contains($0.id) }
      : { !["2pc", "saga-orchestration"].contains($0.id) }
    let budget = analysis.operations[operation].budget
    let options = route.options.filter(wanted)
    // With only one figure there is nothing to compare, and the estimates table already shows that
    // figure.
    guard Set(options.map(\.p99Milliseconds)).count > 1 else { return nil }
    // Show no latencies if the current quorum writes do not provide the required consistency. Their
    // latency would be mistaken for the cost of providing it.
    let isQuorum = options.contains { $0.id == "quorum-write" && $0.isInUse }
    if matter == .consistency, isQuorum,
      case .bool(false)? = analysis.operations[operation].subject.record["met"]
    {
      return nil
    }
    func isOver(_ option: ProtocolOption) -> Bool {
      budget.map { option.p99Milliseconds > $0 / .milliseconds(1) } ?? false
    }
    let isHopeless = options.allSatisfy(isOver)
    let texts = options.map { option in
      return
        "\(Phrasing.capitalized(Self.words(option)))\(option.isInUse ? " (in use)" : ""): \(NumberText.milliseconds(option.p50Milliseconds)) / \(NumberText.milliseconds(option.p99Milliseconds)) / \(NumberText.milliseconds(option.p999Milliseconds))\(isOver(option) && !isHopeless ? ", **misses the SLO**" : "")"
    }
    return
      "These latency estimates for \(MarkdownText.code(analysis.operations[operation].subject.name)) (p50 / p99 / p99.9) assume the current placement. \(texts.joined(separator: ". ")).\(budget.map { " \(isHopeless ? "No option meets the p99 SLO of" : "The p99 SLO is") \(ValueText.time($0))." } ?? "")"
  }
}
