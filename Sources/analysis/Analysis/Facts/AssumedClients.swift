import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Default client locations for a request that omits `from`, its list of client regions.
///
/// If the request's service has a location, `Linker` puts the clients there. Otherwise, clients are
/// assumed to be in every region, but only in two cases: the spec has a single region, or it has no
/// stores and no service locations.
extension SystemDescription {
  /// Returns the spec with default client regions, and lists those requests in `assumedClients`.
  func assumingClients() -> SystemDescription {
    let regions = (topology?.value.regions.entries ?? []).filter { $0.value.kind == nil }.map(
      \.name)
    let placesNothing = stores.isEmpty && services.allSatisfy(\.value.runsIn.isEmpty)
    var result = self
    result.assumedClients.formUnion(operations.filter(hasUnconfirmedClients).map(\.name))
    guard !regions.isEmpty, topology?.value.regions.count == 1 || placesNothing else {
      return result
    }
    let invoked = Set(operations.flatMap(\.value.invokes.names))
    let called = Set(operations.flatMap { $0.value.allCalls.map(\.value.text) })
    let open = operations.filter { entry in
      let (value, service) = (entry.value, entry.value.service?.value.text)
      let isRequest =
        value.consumes.isEmpty && value.every == nil && value.polls == nil && value.firesOn == nil
        && value.calledBy.isEmpty && !invoked.contains(entry.name)
        && !called.contains(service ?? "")
      return isRequest && value.from.isEmpty
        && blueprints.owner(of: entry.name, in: "operations") == nil
        && service.flatMap { services[$0] }?.value.runsIn.isEmpty != false
    }
    // Setting `from` has a side effect: rules take it to mean that users wait for the operation.
    // With a single region the clients' location is already clear, so leave `from` unset.
    if regions.count > 1 {
      result = result.placingClients(of: Set(open.map(\.name))) { _ in regions }
    }
    result.assumedClients.formUnion(open.map(\.name))
    return result
  }

  /// Whether the operation's `from` still has the value that `unconfirmed` lists for it.
  private func hasUnconfirmedClients(_ operation: Named<Operation>) -> Bool {
    let regions = operation.value.from.values.map(\.description).joined(separator: ", ")
    return unconfirmed["operations.\(operation.name).from"]?.value == "[\(regions)]"
  }

  /// Returns the spec's only region if the operation's clients are assumed to be there, or else
  /// `[]`.
  func onlyClientRegion(of name: String) -> [Place] {
    guard assumedClients.contains(name) else { return [] }
    let regions = (topology?.value.regions.entries ?? []).filter { $0.value.kind == nil }
    return regions.count == 1 ? [Place(region: regions[0].name)] : []
  }

  fileprivate func placingClients(of names: Set<String>, in regions: (String) -> [String])
    -> SystemDescription
  {
    guard let span = operations.span, !names.isEmpty else { return self }
    var result = self
    result.operations = NamedMap(
      operations.entries.map { entry in
        guard names.contains(entry.name) else { return entry }
        var value = entry.value
        let places = regions(entry.name).map { Stated(Place(region: $0), at: entry.nameSpan) }
        value.from = StatedList(places, at: entry.nameSpan)
        return Named(entry.name, at: entry.nameSpan, value, at: entry.span)
      }, at: span)
    return result
  }

  /// The operations that omit `from` and are assumed to have clients in more than one region.
  package var assumedRemoteClients: Set<String> {
    assumedClients.filter { operations[$0]?.value.from.count ?? 0 > 1 }
  }
}

/// Identifies the findings and unmet requirements that rest on assuming clients in every region.
struct AssumedClients {
  private static let presumptionID = "clients-everywhere"

  /// A second analysis for comparison, with each operation's clients in its store leader's region.
  private let local: Analysis

  /// Reanalyzes the spec with local clients, or returns `nil` if no remote clients were assumed.
  init?(_ graph: Graph, analyze: (SystemDescription) -> Analysis) {
    let names = graph.description.assumedRemoteClients
    guard !names.isEmpty else { return nil }
    var spec = graph.description.placingClients(of: names) { name in
      let operation = graph.operation(name)
      let leader = operation?.stores.lazy.compactMap(\.nodes.leader?.region).first
      return [leader ?? operation?.clientRegions.first].compactMap(\.self)
    }
    (spec.assumedClients, spec.unconfirmed) = ([], .init())
    local = analyze(spec)
  }

  func qualified(_ found: FindingFilter.Found) -> FindingFilter.Found {
    let certain = Set((local.findings + local.suppressed).map(\.fingerprint))
    let presumption = Presumption(
      id: Self.presumptionID, does: "has its clients in one region", settledBy: "from: [REGION]",
      question: "Are the clients in fewer regions?")
    return found.map { rule, finding in
      (
        rule,
        finding.isPresumed || certain.contains(finding.fingerprint)
          ? finding : finding.with(presumption)
      )
    }
  }

  func qualified(_ results: [RequirementResult]) -> [RequirementResult] {
    results.map { result in
      guard result.checked.status == .notMet, result.subject.kind == .operation,
        let node = local.facts.graph.operation(result.subject.name),
        !local.requirements[node].contains(where: {
          $0.kind == result.kind && $0.checked.status == .notMet
        })
      else { return result }
      let (unmet, reason) = (result.checked, "it depends on `from`. With clients in every region, ")
      return RequirementResult(
        result.kind, of: result.subject, result.origin,
        .notShown(reason + unmet.clause).with(
          ratio: unmet.ratio, attained: unmet.attained, basis: unmet.basis,
          caveat: .assumedShortfall))
    }
  }

  static func isBasis(of finding: Finding) -> Bool { finding.presumption?.id == presumptionID }
}

extension Finding {
  /// Whether the finding holds only if there are clients in every region.
  package var assumesClients: Bool { AssumedClients.isBasis(of: self) }
}
