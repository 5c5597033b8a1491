import Analysis
import Diagnostics
import Expressions
import Knowledge
import Parallel
import SystemGraph
import SystemModel
import YAMLDocument

/// The spec of a new system, with the recommended option applied to each requirements conflict.
package struct SettledSpec: Sendable {
  /// A conflict and the edits of the chosen option.
  package struct ResolvedConflict: Sendable {
    /// The findings that state the conflict.
    package let findings: [Finding]
    /// The option's edits of the spec.
    package let edits: [SpecEdit]
  }

  private let original: Analysis
  private(set) var analysis: Analysis
  private(set) var resolutions: [ResolvedConflict] = []

  /// The maximum number of conflicts to try. Resolving one can uncover or remove another, so the
  /// spec is analyzed again after each.
  private static let limit = 12

  /// Returns `nil` if no conflict has a recommended option that the designer can apply.
  init?(_ original: Analysis) {
    (self.original, analysis) = (original, original)
    var tried: Set<String> = []
    for _ in 0..<Self.limit {
      let open = analysis.choices.filter {
        !tried.contains($0[0].fingerprint) && !$0[0].assumesClients
      }
      guard let findings = open.min(by: { rank($0[0]) < rank($1[0]) }) else { break }
      tried.formUnion(findings.map(\.fingerprint))
      take(findings)
    }
    if resolutions.isEmpty { return nil }
  }

  /// A conflict's position in the order of resolution, lowest first. Changes to an operation's
  /// steps or to the topology come early, because they can make it unnecessary to relax a
  /// requirement. But a requirement for clients in several regions is relaxed before the topology
  /// changes, because no new region can be near all those clients.
  private func rank(_ finding: Finding) -> Int {
    if finding.choice?.recommendedOption.gives.isEmpty == true {
      return finding.subject.kind == .system ? 2 : 0
    }
    return finding.subject.record.list("client_regions").count > 1 ? 1 : 3
  }

  /// Whether the design for the unchanged spec meets the requirements, with a witness region or escrow.
  ///
  /// - Parameter stated: That design. It is slow to compute, so it is read only if it could use either.
  func isAvoided(by stated: Once<TargetDesign>) -> Bool {
    let onlyAddsPlaces = keepsRequirements && !analysis.usesEscrow
    guard
      onlyAddsPlaces
        || original.facts.graph.data.contains(where: { $0.isBounded || $0.isEscrowed }),
      stated.value.obstacles.isEmpty, case let design = stated.value.analysis,
      !Verdict(design).fallsShort
    else { return false }
    return onlyAddsPlaces
      || design.choices.isEmpty && design.usesEscrow
        && design.requirements.stated.allSatisfy {
          $0.conclusion.holds || ![.survive, .onPartition, .latency].contains($0.kind)
        }
  }

  /// Whether the chosen options only extend the topology, and relax no requirement.
  private var keepsRequirements: Bool {
    resolutions.allSatisfy {
      !$0.findings[0].isAboutWaiting
        && $0.findings[0].choice?.recommendedOption.gives.isEmpty == true
    }
  }

  private mutating func take(_ findings: [Finding]) {
    let first = findings[0]
    var edits = locatingRegions(in: hoisted(findings.flatMap(edits(of:))))
    if edits.isEmpty { edits = pendingEdits(for: findings) }
    // An outline counts only in a new system.
    let stage = analysis.description.isNew ? [] : [SpecEdit(["system", "stage"], to: "greenfield")]
    guard !edits.isEmpty,
      let next = analysis.evaluating(
        SpecEditor(analysis.facts.file).applying(edits + stage + clients(before: edits))),
      !next.findings.contains(where: { $0.fingerprint == first.fingerprint && $0.choice != nil })
    else { return }
    analysis = next
    resolutions.append(ResolvedConflict(findings: findings, edits: edits))
  }

  /// The edits that keep the assumed clients where they are, if `edits` adds a region.
  private func clients(before edits: [SpecEdit]) -> [SpecEdit] {
    let known = analysis.description.topology?.value.regions.names ?? []
    guard
      edits.contains(where: {
        $0.keys.count > 2 && $0.keys[1] == "regions" && !known.contains($0.keys[2])
      })
    else { return [] }
    return analysis.description.assumedRemoteClients.sorted().flatMap { name -> [SpecEdit] in
      let regions = analysis.facts.graph.operation(name)?.clientRegions ?? []
      return [
        SpecEdit(["operations", name, "from"], to: .texts(regions)),
        SpecEdit(
          ["unconfirmed", "operations.\(name).from"],
          to: .text("[\(regions.joined(separator: ", "))]")),
      ]
    }
  }

  /// The edits that make the operations respond before they call, if that is the recommended option
  /// and the spec does not give their steps.
  private func pendingEdits(for findings: [Finding]) -> [SpecEdit] {
    let operations = unique(findings.compactMap { analysis.facts.graph.operation($0.subject.name) })
    guard findings[0].isAboutWaiting, findings[0].choice?.recommendedOption.gives.isEmpty == true,
      operations.allSatisfy({ $0.lacksProtocol && !$0.effects.isEmpty })
    else { return [] }
    return operations.map {
      SpecEdit(
        ["operations", $0.name, "outline"], to: .texts($0.value.outline.values + [Outline.pending]))
    }
  }

  /// The edits of a finding's recommended option; empty if the user must supply a value.
  private func edits(of finding: Finding) -> [SpecEdit] {
    let resolution = finding.resolution
    let operation =
      finding.subject.kind == .operation
      ? analysis.facts.graph.operation(finding.subject.name) : nil
    guard !resolution.edits.isEmpty || resolution.needs.flatMap(\.record).allSatisfy(\.hasValue)
    else {
      return finding.choice?.recommendedOption.gives == [.latency]
        ? operation.map {
          relaxedLatency(of: $0, to: finding.choice?.recommendedOption.latencyTarget)
        } ?? [] : []
    }
    // Remove `written_in` if writes now wait for one leader or majority, because the regions no
    // longer write independently.
    let shared = finding.choice?.recommendedOption.stance == .refuses ? operation?.writes ?? [] : []
    return resolution.example
      + shared.filter { item in
        item.writingRegions.count > 1 && item.value.home == nil && item.value.conflict == nil
          && !resolution.example.contains { $0.key == "home" }
      }.map { SpecEdit(["data", $0.name, "written_in"], to: nil) }
  }

  /// Raises each latency target to the one that the option names. Otherwise it adds three round
  /// trips: to the leader, for its commit, and for tail latency.
  private func relaxedLatency(of operation: OperationNode, to named: Duration?) -> [SpecEdit] {
    guard case .duration(let trip)? = analysis.facts.all(.system).first?.record["largest_rtt"]
    else { return [] }
    return (operation.plan.requirements.latency?.value.entries ?? []).map { entry in
      let padded = (10 * (entry.duration.value + trip * 3).inSeconds).rounded(.up) / 10
      return SpecEdit(
        ["operations", operation.name, "requirements", "latency", entry.key],
        to: .time(named.map { max($0, entry.duration.value).inSeconds } ?? padded))
    }
  }

  /// Replaces identical per-operation edits with one edit of the system-wide requirement, if they
  /// cover every operation that inherits that requirement.
  private func hoisted(_ edits: [SpecEdit]) -> [SpecEdit] {
    let operations = analysis.description.operations
    return unique(
      edits.map { edit in
        let tail = Array(edit.keys.dropFirst(2))
        guard edit.isRequirement, tail.count == 2, let kind = RequirementKind(rawValue: edit.key)
        else { return edit }
        let heirs = operations.entries.filter {
          $0.value.requirements?.value.statement(of: kind) == nil
        }.map(\.name)
        let edited = Set(
          edits.filter { $0.key == edit.key && $0.change == edit.change }.map { $0.keys[1] })
        let isHoisted = heirs.contains(edit.keys[1]) && edited.isSuperset(of: heirs)
        return isHoisted
          ? SpecEdit(components: tail.map(SpecEdit.Component.key), change: edit.change) : edit
      })
  }

  /// Puts each new region in the closest unused region of the same cloud, because commits wait for it.
  private func locatingRegions(in edits: [SpecEdit]) -> [SpecEdit] {
    let regions = analysis.description.topology?.value.regions.entries ?? []
    let known = analysis.knowledge.regions
    let used = regions.compactMap { $0.value.provider?.value }
    guard let home = used.first else { return edits }
    let cloud = home.prefix { $0 != ":" }
    func distance(_ provider: String) -> Double {
      guard let one = known.locations[home], let other = known.locations[provider] else { return 0 }
      let (north, east) = (one.latitude - other.latitude, one.longitude - other.longitude)
      return north * north + east * east
    }
    let free = known.locations.keys.filter {
      known.locations[home] != nil && $0.hasPrefix("\(cloud):") && !used.contains($0)
    }.sorted { (distance($0), $0) < (distance($1), $1) }
    let added = edits.filter {
      $0.keys.count == 4 && $0.keys[1] == "regions" && $0.key == "zones"
        && !regions.map(\.name).contains($0.keys[2])
    }
    return edits
      + added.enumerated().map { index, edit in
        SpecEdit(
          edit.keys.dropLast() + ["provider"],
          to: .text(free.dropFirst(index).first ?? String(cloud)))
      }
  }

  var addedRegions: [String] {
    (analysis.description.topology?.value.regions.names ?? []).filter {
      original.description.topology?.value.regions[$0] == nil
    }
  }

  /// The requirements of the original spec that the chosen options relax.
  var relaxed: [RelaxedRequirement] {
    guard let tree = SpecTree(original.facts.file) else { return [] }
    let paths = resolutions.flatMap(\.edits).filter(\.isRequirement).map {
      Array($0.keys.prefix($0.keys[0] == "requirements" ? 2 : 4))
    }
    return unique(paths).compactMap { path in
      let shared = tree.rest["requirements", path[path.count - 1]]
      let own = path.count == 2 ? shared : tree["operations"][path[1]]["requirements", path[3]]
      let reason = "it conflicts with another requirement, so this design relaxes it"
      return (own ?? shared).map {
        RelaxedRequirement(
          result: KeyResult(path, $0, .notMet(reason, fix: nil)),
          restoration: SpecEdit(path, to: own))
      }
    }
  }
}

/// A stated requirement that a design gives up.
package struct RelaxedRequirement: Sendable {
  /// The requirement as it was stated, which is not met.
  package let result: KeyResult
  let restoration: SpecEdit
}

extension Analysis {
  fileprivate var usesEscrow: Bool { facts.graph.data.contains(where: \.isEscrowed) }
}

extension Finding {
  /// Whether the finding's conflict disappears if the operation stops waiting for its callee.
  fileprivate var isAboutWaiting: Bool { rule.causes.contains("waits-for-callee") }
}
