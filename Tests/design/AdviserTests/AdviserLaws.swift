import Analysis
import Foundation
import GeneratedSpecs
import Knowledge
import SystemGraph
import SystemModel
import TestScale
import Testing
import YAMLDocument

@testable import Adviser
@testable import Design

/// Laws on generated specs, and on those in `EXTRA_SPECS`.
///
/// Each oracle reads the spec's keys, and none of the adviser's traits.
struct AdviserLaws {
  @Test func generatedSpecsReachEveryOption() throws {
    let specs = try generated.get() + AdviceCases.rareShapes.map { try Advised($0) }
    let reached = Set(specs.flatMap(\.advice.decisions).map { "\($0.topic)/\($0.option)" })
    let all = try builtInTables.get().tables.flatMap { table in
      table.options.map { "\(table.id)/\($0.id)" }
    }
    #expect(all.filter { !reached.contains($0) } == [])
  }

  @Test func aQuestionHasOneDecisionForEachSubject() throws {
    for spec in try lawSpecs() {
      let ids = spec.advice.decisions.map(\.id)
      try #require(Set(ids).count == ids.count, "\(spec)")
    }
  }

  /// The new names sort in the opposite order, and are words that a guess could misread.
  @Test func renamingChangesNoDecision() throws {
    let words = [
      "zones", "wallet", "valve", "stripe", "sms", "saga", "raft", "pay", "mail", "lock", "ledger",
      "gossip", "geocoding", "door", "crdt", "cache", "bank", "audit",
    ]
    let renamings = Array(zip(AdviceGenerator.names, words.map { "\($0)-x" }))
    func renamed(_ text: String) -> String {
      renamings.reduce(text) { $0.replacing($1.0, with: $1.1) }
    }
    for spec in try generated.get().prefix(scaled(3_000, quick: 100)) {
      let other = try Advised(renamed(spec.text))
      try #require(other.texts == spec.texts.map(renamed), "\(spec)")
      try #require(
        other.advice.decisions.map { [$0.id, $0.option] }
          == spec.advice.decisions.map { [renamed($0.id), $0.option] }, "\(spec)")
    }
  }

  /// An external service keeps its name, and so does a region, whose name can give its location.
  @Test func renamingASuppliedSpecChangesNoDecision() throws {
    let sections = ["services", "data", "operations", "coordination", "failure_detection"]
    let keyed = Set(sections + ["reads", "writes", "invokes", "not_before", "not_after"])
    let references: Set = [
      "service", "owner", "calls", "called_by", "derived_from", "holds", "data", "follows",
      "repairs", "optional", "once_per", "per", "reserves", "depends_on", "recovers_with",
      "stands_in_for", "watches", "protects", "affects", "acts_on", "checks", "caused_by",
      "confirms", "subject",
    ]
    expectLaw(on: try supplied.get()) { spec in
      let (tree, blueprints) = (spec.tree, spec.graph.description.blueprints)
      let own = sections.flatMap { section in
        (tree[section]?.keys ?? []).filter { blueprints.owner(of: $0, in: section) == nil }
      }
      let names = own.sorted(by: >).enumerated().filter {
        spec.graph.service($1)?.isExternal != true && tree["topology", "regions", $1] == nil
      }
      let new = Dictionary(names.map { ($1, "ledger-\(1000 + $0)") }) { first, _ in first }
      func renamed(_ value: YAMLValue, under key: String, inUses: Bool = false) -> YAMLValue {
        switch value {
        case .text(let text):
          guard references.contains(key) || inUses && key != "blueprint" else { return value }
          let entry = String(text.prefix { $0 != "." })
          return .text("\(new[entry] ?? entry)\(text.dropFirst(entry.count))")
        case .list(let items): return .list(items.map { renamed($0, under: key, inUses: inUses) })
        case .map(let entries):
          return .map(
            entries.map {
              keyed.contains(key)
                ? .init(new[$0.key] ?? $0.key, renamed($0.value, under: "", inUses: inUses))
                : .init($0.key, renamed($0.value, under: $0.key, inUses: inUses || key == "uses"))
            })
        }
      }
      func answers(_ spec: Advised) -> [String] {
        spec.advice.decisions.map {
          "\($0.topic) \($0.option) \($0.figures.sorted { $0.key < $1.key })"
        }
          + spec.advice.requirements.map { "\($0.kind) \($0.status)" }
      }
      return try answers(Advised(renamed(tree, under: ""))).difference(from: answers(spec)).map {
        "\($0)"
      }
    }
  }

  @Test func aQuestionInTheProblemChangesNoAnswer() throws {
    func answers(_ spec: Advised) -> [String] {
      // Asking about failure detection also raises that question for the largest service.
      spec.advice.decisions.filter { ![.system, .cluster].contains($0.table.subject) }
        .map { "\($0.id) \($0.option)" }
    }
    for spec in try lawSpecs() where spec.text.contains("problem:") {
      let plain = try #require(spec.omitting([["system", "problem"]]))
      try #require(answers(spec) == answers(plain), "\(spec)")
    }
  }

  @Test func anInvariantHasOneWriterOrIsGivenUp() throws {
    let merging = ["multi-leader", "leaderless", "local-merge", "local-accept", "disposable"]
    for spec in try lawSpecs() {
      for item in spec.graph.data where !item.writers.isEmpty {
        let rules = item.value.invariants.values.filter {
          ![.monotonic, .referential].contains($0)
        }
        guard !rules.isEmpty, merging.contains(spec["authority@\(item.name)"]!.option) else {
          continue
        }
        try #require(spec.status(.invariants, of: item.name) == .notMet, "\(item.name)\n\(spec)")
      }
    }
  }

  @Test func noOptionNeedsWhatAnotherTookAway() throws {
    let withoutConditionalWrites = [
      "leaderless", "multi-leader", "bft", "local-merge", "generated",
    ]
    for spec in try lawSpecs() {
      let authority = { (item: String) in spec["authority@\(item)"]!.option }
      for guarded in spec.advice.decisions
      where guarded.table.subject == .write && guarded.topic.hasSuffix("-guard") {
        try #require(!withoutConditionalWrites.contains(authority(guarded.items[0])), "\(spec)")
      }
      for operation in spec.graph.operations where !operation.writes.isEmpty {
        guard operation.writes.allSatisfy({ authority($0.name) == "leaderless" }) else { continue }
        try #require(spec["publication@\(operation.name)"]?.option != "outbox", "\(spec)")
        guard spec["transaction@\(operation.name)"]?.option == "local" else { continue }
        try #require(spec["duplicates@\(operation.name)"]?.option != "stored-key", "\(spec)")
      }
      if spec.all("authority").contains(where: { $0.option == "bft" }) {
        let elections = spec.all("election").map(\.option)
        try #require(elections.allSatisfy { !$0.contains("lease") && $0 != "claim" }, "\(spec)")
      }
      for commit in spec.all("transaction") where commit.option == "two-phase-commit" {
        let effects = spec.all("purpose").filter { $0.operations == commit.operations }
        try #require(effects.allSatisfy { $0.option != "effect" }, "\(spec)")
      }
    }
  }

  @Test func noDataLossWithARegionNeedsACommitInTwo() throws {
    for spec in try lawSpecs() {
      for operation in spec.graph.operations {
        let required = operation.plan.requirements
        guard required.survive?.value == .region, required.dataLoss?.value.duration == .zero,
          spec.status(.dataLoss, of: operation.name) == .toImplement,
          spec.status(.survive, of: operation.name) == .toImplement
        else { continue }
        for item in operation.writes where item.value.dataLoss == nil {
          let options = ["authority", "replication", "recovery"].compactMap {
            spec.decision($0, about: item)?.option
          }
          let safe = ["two-regions", "raft-regions", "synchronous", "bft", "derived", "file"]
          try #require(options.contains(where: safe.contains), "\(item.name) \(options)\n\(spec)")
        }
      }
    }
  }

  @Test func noWriteIsBothLinearizableAndAvailableInAPartition() throws {
    for spec in try lawSpecs() {
      for operation in spec.graph.operations where operation.clientRegions.count > 1 {
        let required = operation.plan.requirements
        guard required.onPartition?.value == .continue,
          [.linearizable, .strictSerializable].contains(required.consistency?.value),
          operation.writes.contains(where: {
            !["home", "file"].contains(spec["authority@\($0.name)"]!.option)
          })
        else { continue }
        let results = [.consistency, .onPartition].map { spec.status($0, of: operation.name) }
        try #require(results != [.toImplement, .toImplement], "\(operation.name)\n\(spec)")
      }
    }
  }

  @Test func quorumsIntersectAndSurviveTheStatedFaults() throws {
    for spec in try lawSpecs() {
      let faults = spec.graph.description.requirements?.value.tolerateFaults?.value ?? 1
      for raft in spec.all("replication") where raft.option.hasPrefix("raft") {
        let (voters, quorum) = (raft.figures["voters"]!, raft.figures["quorum"]!)
        try #require(2 * quorum > voters && voters - quorum >= Double(faults), "\(spec)")
      }
      for bft in spec.all("authority") where bft.option == "bft" {
        let (replicas, quorum) = (bft.figures["copies"]!, bft.figures["quorum"]!)
        try #require(2 * quorum - replicas > Double(faults), "\(spec)")
        try #require(replicas - quorum >= Double(faults), "\(spec)")
      }
    }
  }

  /// Otherwise the report falls back on the general answer, that no leader is replaced.
  @Test func aLeaderThatIsReplacedHasAnAnswerForItsFailure() throws {
    expectLaw(on: try lawSpecs()) { spec in
      spec.all("leader-heartbeats").filter { detection in
        let related = spec.advice.decisions.filter {
          !$0.isAboutSystem && $0.items.contains(where: detection.items.contains)
        }
        return spec.advice.passages(of: related) { [$0.choice.failures[.leader]] }.isEmpty
      }.map(\.id)
    }
  }

  @Test func timersFitTheStatedTargets() throws {
    for spec in try lawSpecs() {
      func check(_ decision: Decision, takes time: Double) throws {
        for name in decision.operations {
          let target = spec.graph.operation(name)!.plan.requirements.recoveryTime?.value.inSeconds
          guard let target, time > target else { continue }
          try #require(
            spec.status(.recoveryTime, of: name) != .toImplement, "\(decision.id)\n\(spec)")
        }
      }
      for leader in spec.all("leader-heartbeats") {
        try check(leader, takes: 2 * leader.figures["suspect_after"]!)
      }
      for lease in spec.all("election") where lease.option.hasSuffix("-lease") {
        try #require(3 * lease.figures["renewal"]! <= lease.figures["ttl"]! + 1e-9, "\(spec)")
        try check(lease, takes: lease.figures["ttl"]!)
      }
      for detector in spec.all("detector") {
        try check(detector, takes: detector.figures["detection_time"]!)
        let pause = spec.graph.description.topology?.value.pauses?.value.max?.value.inSeconds ?? 0
        let silence = detector.figures["interval"]! + pause
        try #require(detector.figures["timeout"]! > silence, "\(spec)")
      }
      for wait in spec.all("pending-response") + spec.all("purpose") {
        let target = spec.graph.operation(wait.operations[0])!.plan.requirements.latency
        try #require(wait.figures["wait"]! < target?.value.tail?.inSeconds ?? .infinity, "\(spec)")
      }
    }
  }

  @Test func aKeyThatIsListedAsNotAddressedChangesNothing() throws {
    expectLaw(on: try lawSpecs(generating: scaled(20_000, quick: 500))) { spec in
      let keys = spec.advice.unaddressedKeys
      guard !keys.isEmpty, let other = spec.omitting(keys) else { return [] }
      return Set(other.texts).symmetricDifference(spec.texts).sorted()
    }
  }

  /// A key is used if its omission changes a text or a result of some spec, or is an error.
  @Test func everyOtherKeyIsUsed() throws {
    let descriptive = ["system.non_goals", "system.rationale", "accepted_risks", "unconfirmed"]
    let uses = try lawSpecs(generating: scaled(20_000, quick: 800)).flatMap { spec in
      let (listed, blueprints) = (spec.advice.unaddressedKeys, spec.graph.description.blueprints)
      let stated = StatedKeys.paths(in: spec.graph.description).filter { path, pattern in
        // A blueprint's entries are not in the user's file.
        path.count > 1 && pattern.last != "*" && blueprints.owner(of: path[1], in: path[0]) == nil
          && !listed.contains { path.starts(with: $0) || $0.starts(with: path) }
      }
      // A key means the same in a step as in its operation, and in any list of requirements.
      return grouped(stated) {
        $0.pattern.joined(separator: ".").replacing("steps.*.", with: "")
          .replacing("operations.*.requirements", with: "requirements")
      }.map { (key: $0, spec: spec, paths: $1.map(\.path)) }
    }
    let unused = grouped(uses, by: \.key).filter { key, uses in
      !descriptive.contains(where: key.hasPrefix)
        && uses.allSatisfy { $0.spec.omitting($0.paths)?.texts == $0.spec.texts }
    }
    #expect(unused.map(\.key) == [])
  }

  /// The ordinary analysis, which includes the model checker, finds nothing of medium or higher severity
  /// in the written spec, confirmed or to verify, that the report does not state.
  @Test func theAnalysisAcceptsTheWrittenSpec() throws {
    let specs = try lawSpecs(generating: scaled(4_000, quick: 200)) + blueprintExamples.get()
    expectLaw(on: specs) { spec in
      let proposal = try spec.proposal()
      guard Proposal.isNeeded(for: proposal.source) else {
        return findingsAddedByPlan(for: proposal.source)
      }
      guard let written = proposal.written?.analysis else { return ["No spec is written."] }
      let unstated = proposal.advice.unstatedFindings(in: written).filter {
        $0.rule.severity >= .medium
      }
      var declared = Set(proposal.declaredFindings.map(\.fingerprint))
      // A finding is on a declaration only if it goes away without the declarations.
      if !declared.isEmpty, let bare = spec.omitting(spec.advice.declarations) {
        declared.subtract(try bare.proposal().written?.analysis.findings.map(\.fingerprint) ?? [])
      }
      let hasOutline = written.outlines.all.count > proposal.source.outlines.all.count
      return unstated.filter { !declared.contains($0.fingerprint) }.map {
        "\($0.rule.id): \($0.message.text)"
      }
        + (hasOutline ? ["It has an outline."] : [])
    }
  }

  /// For a spec that is checked as a built design, `design` applies the plan and not the advice.
  private func findingsAddedByPlan(for source: Analysis) -> [String] {
    let (checker, stated) = (FixChecker(source), source.majorFindings)
    let plan = PlanSearch.plan(
      stated.map { RepairPlan.Step([$0]) }, checker: checker, fixes: checker.checkFixes(of: stated),
      conflictFixes: [:])
    return TargetDesign(applying: plan, to: source).openFindings.filter { finding in
      !stated.contains { $0.fingerprint == finding.fingerprint }
    }.map { "\($0.rule.id): \($0.message.text)" }
  }

  @Test func noTextHasAnEmptySlot() throws {
    for spec in try lawSpecs(generating: scaled(20_000, quick: 500)) {
      let texts = spec.texts
      // An empty list, an unknown value or an infinite limit in a slot leaves one of these.
      for gap in ["****", "unbounded", "unknown(", "error(", "``", "  ", " ,", " ."] {
        let line = texts.first { $0.contains(gap) }
        try #require(line == nil, "'\(gap)'\n\(spec)")
      }
    }
  }
}
