import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Detects when a proposal's products fail to implement its approach.
extension TargetDesign {
  /// The requirements that a replication scheme decides, whatever the load and the price.
  private static let guarantees: [RequirementKind] = [
    .consistency, .ordering, .onPartition, .survive, .dataLoss, .recoveryTime, .tolerateFaults,
    .byzantine,
  ]

  /// Why a proposal should keep its vendor-free stores; `nil` if these products implement them.
  func defect(implementing approach: TargetDesign) -> String? {
    // Never fall back to vendor-free stores if that would replace a product that the user declared.
    guard let score = approach.candidate?.score, !source.description.declaresProduct else {
      return nil
    }
    guard obstacles.isEmpty else { return isChanged ? nil : obstacles.joined(separator: " ") }
    return ownDefect ?? (source.description.namesProduct ? nil : lostGuarantee(of: score))
  }

  /// Whether a proposal has a defect caused by the designer's choices rather than by the spec.
  package var hasOwnDefect: Bool { isProposal && ownDefect != nil }

  /// The first stated guarantee that the vendor-free stores give and the products do not, as a sentence.
  private func lostGuarantee(of approach: Score) -> String? {
    let lost = score.shortfalls.first { shortfall in
      shortfall.size > 0 && !shortfall.stated.isEmpty
        && source.description.operations[shortfall.subject] != nil
        && Self.guarantees.contains { $0.rawValue == shortfall.requirement }
        && !approach.shortfalls.contains { $0.isSame(as: shortfall) && $0.size > 0 }
    }
    return lost.map {
      "With \(English.list(unique(stores.map(\.product)))), which ranks best, \($0.clause)."
    }
  }

  /// The first defect caused by the designer's choices rather than by the spec, as a sentence.
  private var ownDefect: String? {
    guard isChanged else { return nil }

    let misplaced = source.facts.graph.data.filter { item in
      !item.writingRegions.isEmpty && stores.contains { $0.items.contains(item.name) }
        && analysis.facts.graph.item(item.name)?.placement(in: analysis.facts.graph)?.status
          == .notMet
    }
    if let items = codes(misplaced.map(\.name)) {
      return
        "The best deployment that dsdesign found does not keep \(items) where `written_in` and `home` put the writes."
    }
    let (spec, graph) = (source.description, analysis.facts.graph)
    func isOwn(_ store: String) -> Bool {
      let required = spec.constraints?.value.required.values ?? []
      return spec.stores[store]?.value.vendorProduct == nil
        && !required.contains { analysis.stores(using: $0).contains(store) }
    }
    // Whether the designer is to blame for a race: the user declared no steps, guards or stores.
    func isOwnViolation(_ finding: Finding) -> Bool {
      guard let names = finding.violation?.operations else { return false }
      return names.allSatisfy { name in
        guard let operation = source.facts.graph.operation(name) else { return true }
        return operation.value.steps.isEmpty && operation.value.guardKind == nil
          && operation.calls.isEmpty && operation.stores.isEmpty
      } && finding.rule.category == "check-then-act-race"
    }
    // Whether availability is limited by where the designer placed the data, rather than by a
    // conflict between requirements.
    func isOwnPlacement(_ finding: Finding) -> Bool {
      finding.rule.category == "availability-infeasible" && finding.choice == nil
        && analysis.conflict(explaining: finding) == nil
        && !analysis.clashes.contains { $0.subject == finding.subject.name }
        && graph.operation(finding.subject.name).map {
          $0.writes.isEmpty && $0.calls.isEmpty && $0.stores.allSatisfy { isOwn($0.name) }
        } == true
    }
    let infeasible = Set(analysis.clashes.flatMap(\.requirements))
    func isForced(_ finding: Finding) -> Bool {
      analysis.knowledge.threatened(by: finding.rule).contains { infeasible.contains($0.rawValue) }
    }
    let finding = openFindings.first {
      $0.rule.severity >= .high && $0.rule.reports.isEmpty && !$0.isPresumed && !isForced($0)
        && (isUsers($0.subject)
          ? isOwnViolation($0) || isOwnPlacement($0)
          : $0.subject.kind != .store || isOwn($0.subject.name))
    }
    let defect =
      finding.map {
        "\($0.quotedTopic) in \(code($0.subject.name))."
      } ?? score.flaws.first { !$0.isFinding && $0.kind == .overloaded && isOwn($0.subject) }?.text
    return defect.map {
      "The best deployment that dsdesign found has a defect of its own: \(English.lowercasingFirst($0))"
    }
  }
}
