import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// One side of a comparison: a complete design, with the figures to show.
package struct ComparedDesign: Sendable {
  package struct Requirement: Sendable {
    /// The operation or store, or an empty string for the whole system.
    package let subject: String
    package let key: String
    package let status: Conclusion.Status
  }

  /// The analysis of the user's spec, or `nil` for a proposal from a saved report.
  package let source: Analysis?
  package let analysis: Analysis
  package let isProposal: Bool
  package let cost: CostEstimate

  /// - Parameter source: The user's spec, if `analysis` is that of its proposal.
  package init(_ analysis: Analysis, isProposal: Bool = false, source: Analysis? = nil) {
    (self.analysis, self.isProposal) = (analysis, isProposal)
    self.source = isProposal ? source : analysis
    cost = CostEstimate(analysis.facts, analysis.knowledge)
  }

  package init(_ target: TargetDesign) {
    self.init(target.analysis, isProposal: target.isProposal, source: target.source)
  }

  /// Whether the user declared its products. A price says nothing about products that were only advised.
  package var isPriced: Bool { !isProposal }

  /// The stated requirements, and the inferred ones that hold.
  package var requirements: [Requirement] {
    let results = analysis.facts.graph.operations.flatMap { operation in
      analysis.requirements[operation].byKind.filter { $1.isStated || !$1.hasGap }.map {
        kind, result in
        Requirement(
          subject: operation.name, key: kind.rawValue,
          status: result.isUnchallenged ? .met : result.isMissed ? .notMet : .notShown)
      }
    }
    let budget = analysis.requirements.stated.filter { $0.kind == .budget }.map {
      Requirement(subject: "", key: "budget", status: $0.conclusion.holds ? .met : $0.status)
    }
    let ofBlueprints = analysis.keyResults.filter {
      $0.conclusion.status == .notMet && $0.path[0] == "uses"
    }.map { Requirement(subject: $0.path[1], key: $0.key, status: .notMet) }
    return results + budget + ofBlueprints
  }

  /// The stated requirements that are not met, as sentences.
  package var missed: [String] {
    analysis.requirements.stated.filter { $0.status == .notMet }.map {
      "It does not meet \(code($0.name))\($0.owner.map { " for \(code($0))" } ?? ""): \($0.reason)."
    }
  }

  /// Each store's name and product.
  package var stores: [(name: String, product: String)] {
    analysis.facts.graph.stores.map { store in
      guard let product = store.product else {
        return (store.name, store.value.product?.value ?? "no product")
      }
      // If a managed service offers several database engines, use its title for the selected one.
      let engine = store.engineSetting.flatMap { product.engine(selectedBy: $0) }
      let offering = analysis.knowledge.archetypes.archetype(of: product.id)?.products.first {
        $0.id == product.id && engine != nil && $0.skill == engine?.id
      }
      return (store.name, offering?.title ?? product.name)
    }
  }

  /// The estimated p99 latency of each request, or `nil` if the spec says too little for an estimate.
  package var latencies: [(operation: String, milliseconds: Double?)] {
    zip(analysis.facts.graph.operations, analysis.numbers.operations).compactMap { node, numbers in
      node.isRequest ? (node.name, numbers.latency?.milliseconds(atQuantile: 0.99)) : nil
    }
  }

  /// The monthly cost of the application's servers, or `nil` if the spec declares none.
  package var serverCost: Double? { cost.lines.first(where: \.name.isEmpty)?.dollars }

  /// The open findings of high severity, as sentences.
  package var problems: [String] {
    unique(
      analysis.majorFindings.filter { $0.rule.severity >= .high && $0.rule.reports.isEmpty }.map {
        ($0.isPresumed ? "To verify: " : "") + "\($0.quotedTitle) (\(code($0.subject.name)))."
      })
  }
}
