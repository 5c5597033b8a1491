import Analysis
import Diagnostics
import Knowledge
import Parallel

/// The design that a spec should become: a complete spec, its analysis, and the choices behind it.
///
/// All texts are single lines, with names in backticks.
package struct TargetDesign: Sendable {
  /// The analysis of the target spec. It is the original analysis if nothing changes.
  package internal(set) var analysis: Analysis { didSet { resetScore() } }
  /// The analysis of the original spec.
  package internal(set) var source: Analysis
  /// Whether the spec describes a system that has no architecture yet.
  package internal(set) var isProposal = false
  package internal(set) var isChanged = false
  /// The conflict options that the design applies; `nil` if it keeps the stated requirements.
  package internal(set) var settled: SettledSpec?
  /// Whether the target spec keeps the comments and the layout of the original.
  package internal(set) var keepsLayout = true
  /// The stores that the design adds, completes or replaces.
  package internal(set) var stores: [NewStore] = []
  package internal(set) var choices: [Choice] = []
  /// The rejected designs, most relevant first.
  package internal(set) var alternatives: [Alternative] = []
  /// The number of candidate designs, and whether the search limit left some alternatives untried.
  package internal(set) var searched = (count: 0, isExhausted: false)
  package internal(set) var skillGaps: [SkillGap] = []
  /// Whether the target includes the patches of the report's plan.
  package internal(set) var followsPlan = false
  /// The question of where the data of a legacy store goes, if the spec does not say.
  package internal(set) var migrationQuestion: String?
  /// The phases in which data moves to another store, each with its owner, exit test and rollback.
  package internal(set) var migration: [String] = []
  /// Why no design is possible. If there is a reason, the target is the original spec.
  package internal(set) var obstacles: [String] = []
  /// Whether the spec has a summary or comments, which the designer does not read.
  package internal(set) var hasProse = false
  /// The operations that the design omits, because they need an unreasonable cost or cluster size.
  package internal(set) var declined: [Declined] = []
  /// One design for each entry of the spec's `uses` section, with the store that holds its tables.
  package internal(set) var blueprints: [BlueprintDesign] = []
  /// Why no product implements the approach, as a sentence. If there is a reason, the stores are vendor-free.
  package internal(set) var noProductReason: String?
  /// Whether the stores are specified only by their replication algorithms, without products.
  package internal(set) var isVendorFree = false
  /// The replication scheme that the approach chose for each new store, if any.
  var schemes: [String: Scheme] = [:]
  /// The score of the approach's vendor-free stores.
  var approachScore: Score?
  var lazyProducts = Once<TargetDesign?> { nil }
  var lazyVendorFree = Once<TargetDesign?> { nil }
  var broken: [String] = []
  var selection: Selection = [:]
  var lazyGrowth = Once<GrowthLimit?> { nil }
  var lazyVerdict = Once<ProposalVerdict?> { nil }
  private var lazyScore: Once<Score>!

  init(analysis: Analysis) {
    self.analysis = analysis
    source = analysis
    resetScore()
  }

  private mutating func resetScore() {
    lazyScore = Once { [analysis, broken] in Score(analysis, breaking: broken) }
  }

  /// The target's defects, missed requirements and cost.
  package var score: Score { lazyScore.value }

  /// What a proposal meets and leaves open; `nil` if there is no proposal.
  package var verdict: ProposalVerdict? { lazyVerdict.value }

  /// How far the design scales; `nil` if it was not searched for, or if the spec states no load.
  ///
  /// - Complexity: The first call runs several analyses.
  package var growth: GrowthLimit? { lazyGrowth.value }

  /// The same proposal on vendor-free stores; `nil` if the design is no proposal, or is vendor-free itself.
  ///
  /// - Complexity: The first call runs several analyses.
  package var vendorFree: TargetDesign? { lazyVendorFree.value }

  /// The same proposal with products; `nil` if the design has products itself, or if none fit.
  package var withProducts: TargetDesign? { noProductReason == nil ? lazyProducts.value : nil }

  /// The design that a report describes. It has products only if the spec asks for them.
  package var presented: TargetDesign {
    let spec = source.description
    return spec.asksForPrice || !spec.uses.isEmpty ? self : vendorFree ?? self
  }

  /// The decisions of the target spec.
  package var approach: Approach { Approach(analysis, proposal: isProposal ? self : nil) }

  /// The conflicts of requirements: those that the design has settled, and then the open ones.
  package var choicesOfRequirements: [[Finding]] {
    (settled?.resolutions.map(\.findings) ?? [])
      + analysis.choices.filter { settled?.isSettled($0[0], in: analysis) != true }
  }

  /// The alternative that would meet a requirement, as sentences with a leading space; empty if there is none.
  package func remedy(for requirement: String) -> String {
    let design = alternatives.first { other in
      other.score.flaws.allSatisfy { $0.kind == .forbidden } && other.score.meets(requirement)
    }
    return design.map { " \($0.summary) would meet it. \($0.reason)" } ?? ""
  }

  /// The files of the target spec.
  package var files: [SourceFile] { analysis.facts.file.files }

  /// The findings of medium or higher severity that no edit closed.
  package var openFindings: [Finding] { analysis.majorFindings }

  /// The open findings that no outline addresses.
  package var unexplainedFindings: [Finding] {
    openFindings.filter {
      !score.outlines.cover($0) && settled?.isSettled($0, in: analysis) != true
    }
  }

  /// Whether the user's spec has a subject, as opposed to the design having added it.
  package func isUsers(_ subject: Subject) -> Bool {
    let spec = source.description
    return switch subject.kind {
    case .operation: spec.operations[subject.name] != nil
    case .data: spec.data[subject.name] != nil
    case .store: spec.stores[subject.name] != nil
    case .service: spec.services[subject.name] != nil
    default: true
    }
  }
}

extension DecisionTopic {
  /// Whether the topic is the user's own, and the designer does not decide it.
  package var isGuidance: Bool { isCustom && use == nil }
}
