import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// How one store replicates: its nodes, what a commit waits for, its failover, and what it can lose.
///
/// It reads `Access` and the failure outcomes, as the results, the failure table and the benchmarks do.
struct StoreDescription {
  /// What two stores have in common if they work in the same way.
  struct Mechanism: Equatable {
    let protocolName: String?
    let isByzantine, hasLeader, hasWitness, isReplicated, waitsForReplica, losesAtFailover: Bool
  }

  private let store: StoreNode
  private let analysis: Analysis
  private let access: Access

  private var scheme: StoreNodes.Scheme { store.scheme }
  private var isSingleCopy: Bool {
    !hidesNodes && (store.copies == 1 || scheme.replication == "none")
  }
  private var hidesNodes: Bool { store.places.contains(where: store.spans) }
  private var backups: Backups? { store.value.backups?.value }

  init(_ store: StoreNode, in analysis: Analysis) {
    (self.store, self.analysis, access) = (store, analysis, Access(store))
  }

  var mechanism: Mechanism {
    let isByzantine = scheme.tolerance == .byzantine
    return Mechanism(
      protocolName: isByzantine || !scheme.hasLeader ? nil : protocolName, isByzantine: isByzantine,
      hasLeader: scheme.hasLeader, hasWitness: store.nodes.holders.count < store.nodes.nodes.count,
      isReplicated: !isSingleCopy, waitsForReplica: access.write.quorum.answers > 1,
      losesAtFailover: scheme.hasLeader && store.provided[.losesAcknowledged] == "failover")
  }

  private var protocolName: String? { store.protocolName }

  /// The mechanism as a noun phrase; `nil` if the phrase of its option is exact.
  var phrase: String? {
    if isSingleCopy {
      let copy = store.nodes.nodes.count > 1 ? "one replica of each item" : "one node"
      return copy
        + (backups.map { $0.areTaken?.value == false ? " without backups" : " with backups" } ?? "")
    }
    guard scheme.tolerance == .majority, let protocolName, waitsForMajority else { return nil }
    return protocolName.contains(" ") ? protocolName : "\(protocolName) consensus"
  }

  /// A primary and its standbys, as a noun phrase; `nil` for any other mechanism.
  var primaryAndStandbys: String? {
    let standbys = members.count(where: \.holdsData) - 1
    guard scheme.tolerance == .leaderBased, scheme.hasLeader, standbys > 0, !hidesNodes else {
      return nil
    }
    let mode = access.write.quorum.answers > 1 ? "a synchronous" : "an asynchronous"
    return "a primary with "
      + (standbys == 1 ? "\(mode) standby" : "\(mode.drop { $0 != " " }.dropFirst()) standbys")
  }

  var sentences: [String] {
    ([nodes] + (isSingleCopy ? [] : [commit, trip, failover] + regions) + [loss, separate])
      .compactMap(\.self)
  }

  // MARK: Nodes

  /// The nodes of one deployment that take part in a commit or a failover.
  private var members: [StoreNodes.Node] {
    let all = store.nodes.voters.filter { scheme.votes(at: $0.place) }
    let near = all.filter { $0.place.region == store.nodes.leader?.region }
    // Another region takes no part if commits do not wait for it, and only an operator promotes it.
    let isApart =
      scheme.tolerance == .leaderBased && store.value.failover?.value.regionMode?.value == .manual
      && near.count > access.write.quorum.answers
    return isApart ? near : all
  }

  private var voters: Int { min(members.count, store.copies.map { $0 + witnesses.count } ?? .max) }
  private var witnesses: [StoreNodes.Node] { members.filter { !$0.holdsData } }
  private var waitsForMajority: Bool { 2 * access.write.quorum.answers > voters }

  private var isSpread: Bool {
    store.copies ?? .max < members.count(where: \.holdsData) || store.value.shards?.value ?? 1 > 1
  }

  private var hasLeaderPerShard: Bool {
    isSpread || store.provided.has(.partLeaders) || store.provided.has(.splitsItself)
  }

  /// Whether a writer sends each entry to the replicas itself.
  private var isWriteSet: Bool { store.provided[.waitsFor] == "write-set" }

  private func location(_ nodes: [StoreNodes.Node]) -> String {
    let places = unique(nodes.map(\.place))
    let regions = unique(places.map(\.region))
    if places.count == 1 { return "in \(code(places[0].description))" }
    return regions.count == 1
      ? "in \(places.count) zones of \(code(regions[0]))" : "in \(codes(regions) ?? "")"
  }

  private var nodes: String? {
    let (name, all, holders) = (store.label, members, members.filter(\.holdsData))
    guard !holders.isEmpty else { return protocolName.map { "\(name) runs \($0)." } }
    if hidesNodes {
      let verb = protocolName.map { "runs \($0)" } ?? "runs"
      return
        "\(name) \(verb) in \(codes(store.nodes.regions) ?? ""), where its provider places the replicas."
    }
    if isSingleCopy {
      let isDefault = store.product != nil && store.value.settings == nil
      return all.count == 1
        ? "\(name) is one node \(location(all)), with no failover."
        : "\(name) has \(all.count) nodes \(location(all)), but \(isDefault ? "is assumed to keep" : "keeps") each item on only one."
    }
    let copies = min(store.copies ?? .max, holders.count)
    let keeps = store.assumesCopies ? "is assumed to keep" : "keeps"
    let witness =
      witnesses.isEmpty
      ? ""
      : ", and \(witnesses.count > 1 ? "witnesses" : "a witness") \(store.product == nil && scheme.isConsensus ? "that stores only the log" : "without data") \(location(witnesses))"
    if let protocolName {
      let noun =
        scheme.tolerance == .byzantine ? "validator" : witnesses.isEmpty ? "voter" : "replica"
      return
        "\(name) runs \(protocolName)\(protocolName.contains(" ") ? "," : "") with \(English.count(copies, noun))\(isSpread ? " for each shard" : "") \(location(holders))\(witness)."
    }
    guard scheme.hasLeader, !isWriteSet else {
      let acceptsAnywhere =
        !scheme.hasLeader && scheme.replication != nil && !access.write.waitsForAll
      let hasStandbys = store.hasLeaderPerRegion && holders.count > store.nodes.regions.count
      let writers =
        hasStandbys
        ? ", with a leader in each region"
        : acceptsAnywhere ? ", and any of them accepts a write" : ""
      return "\(name) \(keeps) \(copies) replicas of each item \(location(holders))\(writers)."
    }
    guard !hasLeaderPerShard,
      let leader = holders.firstIndex(where: { $0.place == store.nodes.leader })
    else {
      return
        "\(name) \(keeps) \(copies) replicas of each shard \(location(holders)), one of which leads."
    }
    if unique(holders.map(\.place)).count == 1, holders.count > 1 {
      return
        "\(name) has a primary and \(holders.count > 2 ? "\(holders.count - 1) standbys" : "a standby") \(location(holders))\(witness)."
    }
    var standbys = holders
    let primary = "\(name) has a primary \(location([standbys.remove(at: leader)]))"
    guard !standbys.isEmpty else { return primary + witness + "." }
    let places = unique(standbys.map(\.place.description))
    return
      "\(primary)\(witnesses.isEmpty ? " and" : ",") \(standbys.count > 1 ? "\(standbys.count) standbys" : "a standby") \(places.count > 3 ? location(standbys) : "in \(codes(places) ?? "")")\(witness)."
  }

  // MARK: Commits

  private var commit: String? {
    guard scheme.replication != nil else { return nil }
    let isOverridden = store.writers.contains { $0.overridesDurability(in: store) }
    return wait.map {
      isOverridden ? "Without an operation's own `settings`, \($0)." : English.capitalized($0) + "."
    }
  }

  private var wait: String? {
    let write = access.write
    let answers = write.quorum.answers
    guard write.isAwaited else { return "a write waits for no acknowledgment" }
    if scheme.tolerance == .quorum {
      guard scheme.writeQuorum != nil else { return nil }
      let scope = write.quorum.inRegion == nil ? "" : " in its own region"
      let reads = access.read.isAssumed ? "" : ", and a read for \(access.read.quorum.answers)"
      return "a write waits for \(English.count(answers, "replica"))\(scope)\(reads)"
    }
    if hidesNodes || !store.isPlaced {
      return scheme.replication == "async" && store.nodes.regions.count > 1
        ? "a write waits for no other region" : nil
    }
    if write.waitsForAll {
      return "a write waits for every in-sync replica, and needs at least \(write.quorum.least)"
    }
    if answers == 1 {
      // A service that loses no write with a node waits for replicas that the spec does not list.
      if store.isService, loss == nil { return nil }
      return scheme.hasLeader
        ? "only the leader acknowledges a write" : "a write waits for no other replica"
    }
    if scheme.isConsensus {
      guard waitsForMajority else { return "a write waits for only \(answers) of \(voters) voters" }
      let faults = store.tolerance?.toleratedFailures.map {
        ", so it tolerates \($0 == 0 ? "no failed node" : English.count($0, "failed node"))"
          + (scheme.tolerance == .byzantine && $0 > 0 ? ", malicious or not (3f + 1)" : "")
      }
      return "a write needs \(min(answers, voters)) of \(voters)\(faults ?? "")"
    }
    guard scheme.hasLeader, !isWriteSet else { return "a write waits for \(answers) replicas" }
    let noun = hasLeaderPerShard ? "follower" : "standby"
    let standbys =
      answers == 2 ? "\(voters == 2 ? "the" : "one") \(noun)" : "\(answers - 1) \(noun)s"
    guard write.quorum.least < answers, store.provided[.minorityWrites] != "block" else {
      return "a commit waits for \(standbys)"
    }
    let alone =
      scheme.replication == "sync" ? "while that node is known to be down" : "after a timeout"
    return "a commit waits for \(standbys), but continues alone \(alone)"
  }

  /// The time that each commit waits for another region, if the leader's region cannot acknowledge it.
  private var trip: String? {
    // A witness that the design added can be nearer than the regions whose distance is known.
    guard store.waitsForAnotherRegion,
      store.product != nil || !scheme.isConsensus || witnesses.isEmpty,
      let time = LatencyFloor(graph: analysis.facts.graph).commit(store), time > .zero
    else { return nil }
    return "Each write waits at least \(latencyText(time.inSeconds)) for another region."
  }

  // MARK: Failures

  /// What the loss of one of the store's nodes does to its users.
  private var outcomes: [FailureOutcome] {
    analysis.numbers.operations.prefix(500).flatMap(\.losses).filter { loss, _ in
      loss.kind == .node && loss.component == store.name
    }.map(\.1)
  }

  private var failover: String? {
    guard scheme.hasLeader, !hidesNodes, !isWriteSet else { return nil }
    let pause =
      outcomes.filter { $0.state == .pauses }.map(\.pauseSeconds).max().map {
        ", which pauses writes for about \(timeText(rounded($0)))"
      } ?? ""
    let leader =
      analysis.facts.graph.stores.count > 1
      ? "a failed leader of \(store.label)" : "a failed leader"
    if scheme.isConsensus {
      return store.tolerance?.toleratedFailures == 0
        ? nil : "The others replace \(leader)\(pause)."
    }
    let policy = store.value.failover?.value
    if policy?.mode?.value == .never || policy == nil && store.provided[.failsOver] == "none" {
      return "It has no failover."
    }
    guard let isAutomatic = scheme.isAutomatic else {
      return "The spec does not say how it fails over."
    }
    guard isAutomatic else {
      let time = policy?.timeout.map { ", in about \(timeText($0.value.inSeconds))" } ?? ""
      return "An operator must replace \(leader)\(time)."
    }
    let detectors = store.watchedBy.filter { $0.value.onSuspect?.value == .failover }
    let isBuiltIn =
      store.product != nil && ["majority", "any-replica"].contains(store.provided[.failsOver])
      && policy?.fencing == nil
    let decider =
      !detectors.isEmpty
      ? "The failure detector \(detectors[0].label)"
      : store.isManaged
        ? "The provider" : isBuiltIn ? "The store itself" : "A separate failover manager"
    return "\(decider) replaces \(leader)\(pause)."
  }

  private var regions: [String?] {
    guard scheme.hasLeader, let home = store.nodes.leader?.region else { return [] }
    let remote = store.nodes.regions.filter { region in
      !members.contains { $0.place.region == region }
    }
    let followers = store.nodes.nodes.count { remote.contains($0.place.region) }
    let isManual =
      store.value.failover?.value.regionMode?.value == .manual && store.nodes.regions.count > 1
    let voting = unique(members.map(\.place.region))
    let isSplit =
      scheme.isConsensus && voting.count == 2
      && voting.allSatisfy { region in
        store.tolerance?.writesContinue { $0.region == region } == false
      }
    let readers =
      store.nodes.nodes.count { $0.place.region == home }
      - members.count { $0.place.region == home }
    return [
      readers > 0 && !hidesNodes && !store.isDeployedPerSite
        ? "\(code(home)) also has \(English.count(readers, "read replica"))." : nil,
      isSplit ? "Neither region has a majority, so the loss of either one stops the writes." : nil,
      codes(remote).map {
        "In \($0), \(English.count(followers, "replica"))\(remote.count > 1 ? " in all" : "") \(followers == 1 ? "follows" : "follow") asynchronously, so reads there lag."
      },
      isManual ? "If \(code(home)) is lost, an operator promotes another region." : nil,
    ]
  }

  /// What the loss of a node loses; `nil` if that is nothing, or unknown.
  private var loss: String? {
    switch outcomes.flatMap(\.storeLosses).filter({ $0.store == store.name }).map(\.loses).max() {
    case nil: return nil
    case .unflushed?, .unreplicated?:
      return "The loss of a node can lose the latest acknowledged writes."
    case .everyCopy?:
      let data =
        store.nodes.nodes.count > 1
        ? "a node loses its share of the data" : "the node loses all data"
      guard let backups else { return "The loss of \(data), unless it has backups." }
      guard backups.areTaken?.value != false else {
        return "It has no backups, so the loss of \(data)."
      }
      let age = backups.pointInTime?.value == true ? "archived change" : "backup"
      return "The loss of a node loses the writes since the last \(age)."
    }
  }

  private var separate: String? {
    store.isDeployedPerSite && store.allRegions.count > 1
      ? codes(store.allRegions).map { "\($0) each have such a deployment." } : nil
  }
}
