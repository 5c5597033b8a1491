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
  /// The conflicts of requirements whose recommended option the design takes.
  package internal(set) var resolutions: [SettledSpec.ResolvedConflict] = []
  /// The stated requirements that the target spec replaces with weaker ones.
  package internal(set) var relaxed: [RelaxedRequirement] = []
  /// Whether the target spec has those requirements as they were stated again.
  package internal(set) var isRestored = false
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
  /// How the products differ from the vendor-free design that they implement, as sentences.
  package internal(set) var differences: [String] = []
  /// The subjects that need an outline only on these products, if the vendor-free design is approved.
  package internal(set) var productOutlines: [String] = []
  /// Why no product implements the approach, as a sentence. If there is a reason, the stores are vendor-free.
  package internal(set) var noProductReason: String? { didSet { resetScore() } }
  /// Whether the stores are specified only by their replication algorithms, without products.
  package internal(set) var isVendorFree = false
  /// The search's result that the spec was written from; `nil` if no store was left to choose.
  var candidate: Candidate?
  /// The vendor-free design that the products implement. Its reasons depend on no product, and its
  /// stores are the algorithms that the benchmarks simulate.
  package internal(set) var reference: (analysis: Analysis, approach: Approach)?
  var growthUpTo: @Sendable (Double) -> GrowthLimit? = { _ in nil }
  private var lazyScore: Once<Score>!

  init(analysis: Analysis) {
    self.analysis = analysis
    source = analysis
    resetScore()
  }

  private mutating func resetScore() {
    // A design that no product implements ranks below every design that can be deployed.
    let broken = (candidate?.sketch.broken ?? []) + [noProductReason].compactMap(\.self)
    lazyScore = Once { [analysis] in Score(analysis, breaking: broken) }
  }

  /// The target's defects, missed requirements and cost.
  package var score: Score { lazyScore.value }

  /// How far the design scales; `nil` if it was not searched for, or if the spec states no load.
  ///
  /// - Complexity: The first call runs several analyses.
  package var growth: GrowthLimit? { growthUpTo(.infinity) }

  /// The same, if the design must change by this load multiple. This takes fewer analyses.
  package func growth(breakingBy factor: Double) -> GrowthLimit? {
    growthUpTo(factor).flatMap { $0.breaksAt == nil ? nil : $0 }
  }

  package var blueprints: [BlueprintDesign] { obstacles.isEmpty ? analysis.blueprints : [] }

  /// Whether the spec has a summary or comments, which the designer does not read.
  package var hasProse: Bool {
    source.description.system.value.summary != nil
      || String(decoding: source.facts.file.bytes, as: UTF8.self).contains(/\s# (?!yaml-language)/)
  }

  /// The decisions of the target spec.
  package var approach: Approach { Approach(analysis, proposal: isProposal ? self : nil) }

  /// The alternative that would meet a requirement, as sentences with a leading space; empty if there is none.
  package func remedy(for requirement: String) -> String {
    // The alternatives were scored on the requirements as the resolutions left them.
    guard resolutions.isEmpty, !score.meets(requirement) else { return "" }
    let design = alternatives.first { other in
      other.score.flaws.allSatisfy { $0.kind == .forbidden } && other.score.meets(requirement)
    }
    return design.map { " \($0.summary) would meet it. \($0.reason)" } ?? ""
  }

  /// The files of the target spec.
  package var files: [SourceFile] { analysis.facts.file.standardFiles }

  /// The findings of medium or higher severity that no edit closed.
  package var openFindings: [Finding] { analysis.majorFindings }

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
