import TextFormatting
import Analysis
import SystemGraph
import Diagnostics
import Knowledge
import Parallel
import SystemModel

/// Builds the target design of a spec: it searches for the best way to complete what the spec leaves
/// open, and then applies the checked fixes of the remaining findings.
package enum Designer {
  /// The size of the largest spec for which a target design is built, in bytes.
  package static let sizeLimit = Analyzer.largeSpec

  /// The file name of the target design's spec, if that spec differs from the user's.
  package static let fileName = "target.yaml"

  /// The maximum number of candidates to model check. A further candidate is checked only if the
  /// earlier ones have problems.
  private static let finalistLimit = 3

  /// The maximum number of analyses in the search for an approach.
  private static let approachLimit = 48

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

  /// Builds a spec's target; `nil` if the spec is too large or comes from deployment files.
  ///
  /// - Parameter plan: The report's plan, which the target of an existing system follows.
  package static func target(of analysis: Analysis, plan: Once<RepairPlan>? = nil) -> TargetDesign?
  {
    target(of: analysis, plan: plan, settling: nil)
  }

  /// The target of a new system after each requirements conflict is resolved as recommended; `nil`
  /// if no resolution is needed.
  ///
  /// - Parameter stated: The target for the unchanged requirements.
  package static func settledTarget(of analysis: Analysis, stated: Once<TargetDesign?>)
    -> TargetDesign?
  {
    guard needsProposal(analysis), let settled = SettledSpec(analysis) else { return nil }
    // Resolve no conflict if the `stated` design already meets the requirements by using a witness
    // region or escrow. That design is slow to compute, so evaluate it only if it could use either.
    let onlyAddsPlaces = settled.keepsRequirements && !settled.analysis.usesEscrow
    let mayUseEscrow = analysis.facts.graph.data.contains { $0.isBounded || $0.isEscrowed }
    if onlyAddsPlaces || mayUseEscrow, let design = stated.value?.presented,
      let verdict = design.verdict, verdict.status != .fallsShort,
      onlyAddsPlaces
        || design.analysis.choices.isEmpty
          && design.analysis.usesEscrow
          && design.analysis.requirements.stated.allSatisfy({
            $0.conclusion.holds || ![.survive, .onPartition, .latency].contains($0.kind)
          })
    {
      return nil
    }
    return target(of: settled.analysis, plan: nil, settling: settled).flatMap {
      $0.obstacles.isEmpty ? $0 : nil
    }
  }

  private static func target(
    of analysis: Analysis, plan: Once<RepairPlan>?, settling settled: SettledSpec?
  ) -> TargetDesign? {
    guard hasTarget(analysis) else { return nil }
    let isProposal = needsProposal(analysis)
    let isBuilt =
      !isProposal
      && (analysis.description.system.value.stage?.value != .greenfield
        || analysis.facts.graph.isUnbuilt)
    var design = TargetDesign(analysis: analysis)
    if isBuilt { design.apply(plan?.value ?? design.ownPlan()) }
    if let input = DesignInput(design.analysis) {
      let patched = design
      design = Declined.designing(input, by: approachFirst)
      if patched.isChanged {
        (design.source, design.isChanged, design.choices) = (
          analysis, true, patched.choices + design.choices
        )
      }
    }
    (design.isProposal, design.followsPlan) = (isProposal, isBuilt)
    if !isBuilt, !design.isChanged, design.obstacles.isEmpty || !isProposal {
      design.apply(design.ownPlan())
    }
    design.settled = settled
    let reference = design.lazyVendorFree
    design = finished(design)
    design.lazyVendorFree = Once { [design] in
      reference.value.map { other in
        var other = other
        (other.source, other.declined, other.settled) = (design.source, design.declined, settled)
        (other.isProposal, other.hasProse) = (true, design.hasProse)
        other.lazyProducts = Once { design }
        return finished(other)
      }
    }
    guard let reason = design.productDefect, var fallback = design.vendorFree,
      fallback.obstacles.isEmpty, !design.hasOwnDefect || !fallback.hasOwnDefect
    else { return design }
    fallback.noProductReason = reason
    return withVerdict(fallback)
  }

  /// Adds what follows from the completed spec: the outlines, the blueprints, the verdict and the migration.
  private static func finished(_ design: TargetDesign) -> TargetDesign {
    var design = design
    if design.isProposal, design.obstacles.isEmpty {
      design.choices += Outline.all(
        in: design.analysis.facts, knowledge: design.analysis.knowledge,
        pending: design.settled?.pending ?? [])
    }
    design.obstacles += unique(design.choices.flatMap(\.errors))
    do {
      if design.obstacles.isEmpty {
        design.blueprints = try BlueprintDesign.all(in: design.analysis)
      }
    } catch {
      design.obstacles += error.diagnostics.map {
        "A blueprint has an error in \(code($0.location?.file.name ?? $0.fileName ?? "")): \(code($0.message))."
      }
    }
    let migration = StoreMigration(design)
    (design.migration, design.migrationQuestion) = (migration.phases, migration.question)
    return withVerdict(design)
  }

  private static func withVerdict(_ design: TargetDesign) -> TargetDesign {
    var design = design
    if design.isProposal, design.obstacles.isEmpty {
      design.lazyVerdict = Once { [design] in ProposalVerdict(design) }
    }
    return design
  }

  /// Chooses the approach on vendor-free stores, and then the products that implement it.
  private static func approachFirst(_ input: DesignInput) -> TargetDesign {
    guard input.isNew else { return withoutOwnDefects(input) }
    var search = Search(input.vendorFree, limit: approachLimit)
    search.searchSubsystems()
    guard let approach = search.best else { return withoutOwnDefects(input) }
    var input = input
    input.schemes = approach.sketch.schemes.filter { input.spec.data[$0.key] != nil }
    var design = withoutOwnDefects(input)
    design.approachScore = approach.score
    // Copy this design's choices, except those of stores, to the vendor-free design. Prices may
    // have decided those choices, and the reports with and without products must agree.
    let paths = design.selection.filter { !$0.key.isAboutStore }
    design.lazyVendorFree = Once { [input = input.vendorFree, products = design.stores] in
      let selection = approach.sketch.selection.merging(paths) { own, _ in own }
      let aligned = Search(input, from: selection, limit: 1).best
      let winner =
        aligned.flatMap { approach.score.isBetter(than: $0.score) ? nil : $0 } ?? approach
      guard var design = TargetDesign(winner, input) else { return nil }
      design.apply(design.ownPlan())
      for index in design.stores.indices { design.stores[index].prefer(products) }
      return design
    }
    return design
  }

  /// Completes the design, and retries without any option that adds a defective operation or item.
  private static func withoutOwnDefects(_ input: DesignInput) -> TargetDesign {
    var input = input
    var design = complete(input)
    while let choice = design.defectiveChoice, input.withheld.count < finalistLimit {
      input.withheld.insert([choice.id, choice.subject])
      let next = complete(input)
      guard next.obstacles.isEmpty else { break }
      design = next
    }
    return design
  }

  private static func complete(_ input: DesignInput) -> TargetDesign {
    var search = Search(input)
    search.searchSubsystems()
    search.mergeStores()
    search.repairSimplest()
    var finalists: [(design: TargetDesign, candidate: Candidate)] = []
    let simplest = search.simplest
    for index in unique(search.ranking.prefix(finalistLimit) + [simplest].compactMap(\.self)) {
      let candidate = search.candidates[index]
      // Model checking can only worsen a score, so skip candidates that already cannot win. Still
      // check the candidate whose stores are closest to the defaults, because fixing one of its
      // settings can make it win.
      let isRepairable =
        index == simplest && !candidate.score.flaws.contains { $0.kind == .overloaded }
      guard
        isRepairable || finalists.allSatisfy({ candidate.score.isBetter(than: $0.design.score) }),
        var design = TargetDesign(candidate, input)
      else { continue }
      design.apply(design.ownPlan())
      finalists.append((design, candidate))
    }
    guard let best = Score.ranking(finalists.map(\.design.score)).first else {
      var failed = TargetDesign(analysis: input.analysis)
      failed.obstacles =
        search.obstacles.isEmpty
        ? ["None of its options completes this spec, so declare the stores yourself."]
        : search.obstacles
      return failed
    }
    var (design, winner) = finalists[best]
    let checked = finalists.map { ($0.candidate.sketch.tree, $0.design.score) }
    let others = search.candidates.filter { $0.sketch.tree != winner.sketch.tree }.map { other in
      (other, checked.first { $0.0 == other.sketch.tree }?.1)
    }
    design.alternatives = Alternative.all(others, losingTo: winner, checked: design.score, input)
    let rivals = others.map { ($0, $1 ?? $0.score) }
    let ranked = Score.ranking(rivals.map(\.1)).map { rivals[$0] }
    let fit = Dictionary(
      search.candidates.flatMap { other in
        let isFit = other.score.shortfalls.allSatisfy {
          $0.size == 0 || !winner.score.meets($0.requirement)
        }
        return other.sketch.placements.map { (input.title(of: $0.placement), isFit) }
      }
    ) { $0 || $1 }
    for index in design.stores.indices {
      design.stores[index].exclude(fit.filter { !$0.value }.map(\.key))
      let nonDefault = design.score.nonDefaultStores.first { $0.store == design.stores[index].name }
      design.stores[index].justification = nonDefault?.reason(in: design, ranked, input)
      if nonDefault?.dependsOnSize == true,
        input.tree["stores"][design.stores[index].name]["product"] == nil,
        let items = codes(
          design.stores[index].items.filter { input.guessesSize(of: $0, in: winner.sketch) })
      {
        design.stores[index].notes.append(
          "**This product was chosen for the assumed size of \(items).** State the `size`, because a relational database may be enough."
        )
      }
    }
    // Estimate no growth limit if the spec uses blueprints, because the capacity model does not
    // know their limits.
    if input.spec.uses.isEmpty {
      design.lazyGrowth = Once { [winner] in GrowthLimit(of: winner, input) }
    }
    design.hasProse =
      input.spec.system.value.summary != nil
      || String(decoding: input.analysis.facts.file.bytes, as: UTF8.self).contains(
        /\s# (?!yaml-language)/)
    design.searched = (search.candidates.count, search.isExhausted)
    return design
  }
}

extension Analysis {
  fileprivate var usesEscrow: Bool { facts.graph.data.contains(where: \.isEscrowed) }
}

extension TargetDesign {
  /// The first choice that adds a defective operation or item: one that has a high-severity
  /// finding, or that misses a requirement which none of the user's operations misses.
  fileprivate var defectiveChoice: Choice? {
    let shortfalls = score.shortfalls.filter { $0.size > 0 }
    let theirs = shortfalls.filter { source.description.operations[$0.subject] != nil }.map(
      \.requirement)
    let faulty = Set(
      unexplainedFindings.filter { $0.rule.severity >= .high && !isUsers($0.subject) }
        .map(\.subject.name) + shortfalls.filter { !theirs.contains($0.requirement) }.map(\.subject)
    )
    return choices.first { !faulty.isDisjoint(with: $0.added) }
  }

  /// Writes a candidate into the user's files, and analyzes it in full.
  fileprivate init?(_ candidate: Candidate, _ input: DesignInput) {
    self.init(analysis: input.analysis)
    let sketch = candidate.sketch
    choices = sketch.choices
    stores = NewStore.all(of: candidate, input)
    (broken, selection, isVendorFree) = (sketch.broken, sketch.selection, input.isVendorFree)
    for (name, placement) in sketch.placements { schemes[name] = placement.explainedScheme }
    var comments = stores.map {
      (path: ["stores", $0.name], text: "\($0.summary), \($0.purpose).")
    }
    comments += choices.filter { $0.page != nil && $0.path.count == 2 }.map {
      (path: $0.path, text: "\($0.title): see `dsdesign explain \($0.page!)`.")
    }
    comments += candidate.score.outlines.map {
      (path: $0.path, text: "\($0.title): only outlined in the proposal, and not declared here.")
    }
    var tree = sketch.tree
    tree.removeEntries(of: input.spec.blueprints)
    comments.removeAll { !tree[$0.path[0]].contains($0.path[1]) }
    let (editor, keepsLayout) = tree.text(editing: input.analysis.facts.file)
    guard replaceSpec(editor, comments: comments) else { return nil }
    self.keepsLayout = keepsLayout
    // Several options can make the same edits, so take each choice's option ID from the analysis.
    let used = analysis.decisions.compactMap { decision in
      decision.current.map {
        ("\(decision.topic.id) \(decision.subject.name)", decision.topic.options[$0].id)
      }
    }
    let options = Dictionary(used) { first, _ in first }
    for (index, choice) in choices.enumerated() {
      choices[index].id = options["\(choice.topic) \(choice.subject)"] ?? choice.id
    }
    skillGaps = SkillGap.all(of: candidate, input)
  }

  /// Analyzes an edited spec. Returns `false` if it is not valid.
  mutating func replaceSpec(_ editor: SpecEditor, comments: [(path: [String], text: String)])
    -> Bool
  {
    var editor = editor
    editor.finish(comments: comments)
    let files = editor.files
    let file =
      files.count == 1
      ? SourceFile(name: Designer.fileName, bytes: files[0].bytes) : SourceFile(joining: files)
    guard let replaced = analysis.evaluating(file) else { return false }
    analysis = replaced
    isChanged = true
    return true
  }
}
