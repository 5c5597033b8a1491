import Analysis
import Parallel
import SystemGraph
import SystemModel

/// Turns a spec into the spec that it should become, and returns the choices behind it.
///
/// Everything that a stage decides is in the spec that it writes, so an ordinary analysis judges it.
package enum Designer {
  /// The size of the largest spec for which a target design is built, in bytes.
  package static let sizeLimit = Analyzer.largeSpec
  /// The file name of the target design's spec, if that spec differs from the user's.
  package static let fileName = "target.yaml"

  package static func needsProposal(_ analysis: Analysis) -> Bool {
    hasTarget(analysis) && isUnbuilt(analysis)
  }

  /// Whether a spec has no architecture yet. A spec that declares products and leaves the designer
  /// nothing to choose counts as having one.
  package static func isUnbuilt(_ analysis: Analysis) -> Bool {
    analysis.facts.graph.isUnbuilt
      && (!analysis.description.declaresProduct || DesignInput(analysis) != nil)
  }

  static func hasTarget(_ analysis: Analysis) -> Bool {
    analysis.options.depth == .full && analysis.facts.file.bytes.count <= sizeLimit
  }

  /// The design that a report describes; `nil` if the spec is too large or comes from deployment files.
  ///
  /// - Parameter plan: The report's plan, which the target of an existing system follows.
  package static func target(of analysis: Analysis, plan: Once<RepairPlan>? = nil) -> TargetDesign?
  {
    guard hasTarget(analysis) else { return nil }
    return isUnbuilt(analysis) ? proposal(for: analysis) : improvement(of: analysis, plan: plan)
  }

  /// The same design with a product for each store, and with the requirements as the user stated
  /// them. Nothing of it flows back into `design`.
  package static func deployment(of design: TargetDesign) -> TargetDesign {
    var deployed =
      design.isVendorFree && design.noProductReason == nil ? products(for: design) : design
    if !deployed.isVendorFree, design.isVendorFree {
      deployed.differences = deployed.differences(from: design)
      if Verdict(design.analysis).isClear {
        deployed.productOutlines = Verdict(deployed.analysis).outlined
      }
    }
    deployed.resolutions = design.resolutions
    deployed.restore(design.relaxed)
    return deployed
  }

  // MARK: A new system

  /// Settles the conflicts between requirements, and designs for the result.
  private static func proposal(for spec: Analysis) -> TargetDesign {
    let stated = Once { architecture(for: spec) }
    guard let settled = SettledSpec(spec), !settled.isAvoided(by: stated) else {
      return stated.value
    }
    var design = architecture(for: settled.analysis, adding: settled.addedRegions)
    (design.resolutions, design.relaxed) = (settled.resolutions, settled.relaxed)
    return design.obstacles.isEmpty ? design : stated.value
  }

  /// Chooses the approach on vendor-free stores, and products only if the spec asks for them.
  private static func architecture(for spec: Analysis, adding regions: [String] = [])
    -> TargetDesign
  {
    guard var input = DesignInput(spec) else {
      return TargetDesign(analysis: spec).repaired().finished(isProposal: true)
    }
    input.addedRegions = regions
    guard let approach = ApproachSearch.design(input)?.finished(isProposal: true) else {
      return DeploymentSearch.design(input).finished(isProposal: true)
    }
    return spec.description.asksForPrice || !spec.description.uses.isEmpty
      ? products(for: approach) : approach
  }

  /// Chooses the products that implement an approach. If none does, the approach says why.
  private static func products(for approach: TargetDesign) -> TargetDesign {
    guard let input = DesignInput(approach.source)?.implementing(approach) else { return approach }
    var design = DeploymentSearch.design(input).finished(isProposal: true)
    design.reference = (approach.analysis, approach.approach)
    guard let defect = design.defect(implementing: approach), approach.obstacles.isEmpty,
      !design.hasOwnDefect || !approach.hasOwnDefect
    else { return design }
    var unimplemented = approach
    (unimplemented.noProductReason, unimplemented.searched) = (defect, design.searched)
    unimplemented.alternatives = design.isChanged ? [Alternative(design, rejectedFor: defect)] : []
    return unimplemented
  }

  // MARK: A system with an architecture

  /// Applies the fixes of the findings, and completes or replaces the stores that need it.
  private static func improvement(of spec: Analysis, plan: Once<RepairPlan>?) -> TargetDesign {
    let isBuilt =
      spec.description.system.value.stage?.value != .greenfield || spec.facts.graph.isUnbuilt
    var design = TargetDesign(analysis: spec)
    if isBuilt { design.apply(plan?.value ?? design.ownPlan()) }
    if let input = DesignInput(design.analysis) {
      design = DeploymentSearch.design(input).following(design)
    }
    if !isBuilt, !design.isChanged { design = design.repaired() }
    design.followsPlan = isBuilt
    return design.finished(isProposal: false)
  }
}
