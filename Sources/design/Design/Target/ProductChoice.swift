import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// The product of stores that the advice describes alike.
package struct StoreProduct: Sendable {
  package let stores: [String]
  /// The product's name; `nil` if no product works, so that the stores keep their algorithm.
  package let title: String?
  /// Whether the spec requires or declares the product.
  package let isRequested: Bool
  /// What fails with the product, or with the last one tried, as a clause.
  package let obstacle: String?

  /// Instructions for whoever deploys it.
  package var notes: [String] = []

  package var works: Bool { obstacle == nil }
}

/// Names a product for each store of a written design: the first one in the catalog that the
/// constraints allow, and with which the analysis finds nothing new. No price is compared.
struct ProductChoice {
  /// The most products to analyze for one kind of store in one layout.
  private static let trialLimit = 8

  private let written: TargetDesign
  private var tree: SpecTree
  /// The analysis of `tree`.
  private var current: Analysis

  private var knowledge: KnowledgeBase { current.knowledge }

  init(_ written: TargetDesign, tree: SpecTree) {
    (self.written, self.tree, current) = (written, tree, written.analysis)
  }

  func target(comments: [(path: [String], text: String)]) -> TargetDesign? {
    let source = written.source.facts.graph
    let open = written.analysis.facts.graph.stores.filter { store in
      tree["stores"].contains(store.name) && source.store(store.name)?.isBare != false
        && (store.value.kind != nil || source.store(store.name) == nil)
    }
    var choice = self
    let products = open.groups { [tree["stores"][$0.name], declaration(of: $0)] }.map {
      choice.choose(for: $0)
    }
    var target = TargetDesign(writing: choice.tree, for: written.source, comments: comments)
    target?.products = products
    return target
  }

  /// The keys with which the user's spec names the store's product, if it does.
  private func declaration(of store: StoreNode) -> YAMLValue? {
    guard written.source.description.stores[store.name]?.value.vendorProduct != nil,
      let entry = SpecTree(written.source.facts.file)?["stores"][store.name]
    else { return nil }
    return entry
  }

  private mutating func choose(for stores: [StoreNode]) -> StoreProduct {
    let (names, declared) = (stores.map(\.name), declaration(of: stores[0]))
    let catalog = ProductCandidates(for: stores[0], in: written)
    let requested = catalog.requested(declared)
    var obstacle = "the catalog has no product with this layout that the constraints allow"
    var fallback: (trial: Trial, title: String)?
    // The limit is for each layout, because the products of one layout tend to fail alike.
    let byLayout = (requested.isEmpty ? catalog.others : requested).groups(by: \.layout)
    for candidate in byLayout.flatMap({ $0.prefix(Self.trialLimit) }) {
      guard let trial = trial(of: candidate, for: names, declared: declared) else { continue }
      guard let failure = trial.obstacle else {
        (tree, current) = (trial.tree, trial.analysis)
        return .init(
          stores: names, title: candidate.title, isRequested: !requested.isEmpty, obstacle: nil,
          notes: candidate.notes)
      }
      if fallback == nil {
        fallback = (trial, candidate.title)
        obstacle = requested.isEmpty ? "with \(candidate.title), \(failure)" : failure
      }
    }
    // A product that the user asked for is kept, even if it fails.
    guard !requested.isEmpty, let fallback else {
      return .init(stores: names, title: nil, isRequested: false, obstacle: obstacle)
    }
    (tree, current) = (fallback.trial.tree, fallback.trial.analysis)
    return .init(stores: names, title: fallback.title, isRequested: true, obstacle: obstacle)
  }

  private typealias Trial = (tree: SpecTree, analysis: Analysis, obstacle: String?)

  /// Analyzes the design with a product, and with the settings that its findings call for.
  private func trial(of candidate: ProductCandidate, for stores: [String], declared: YAMLValue?)
    -> Trial?
  {
    var edited = tree
    for name in stores {
      // The advice can describe an algorithm by the settings of one product, which no other has.
      let isSame = tree["stores"][name]["product"] == candidate.keys["product"]
      let kept = tree["stores"][name].entries.filter {
        !Self.algorithmKeys.contains($0.key) && (isSame || $0.key != "settings")
      }
      edited["stores"][name] = (declared ?? [:]).filled(candidate.keys).filled(.map(kept))
    }
    let file = written.source.facts.file
    guard let analysis = current.evaluating(edited.text(editing: file).editor) else { return nil }
    let added = addedFindings(in: analysis)
    let settings = added.flatMap { finding in
      analysis.proposedFixes(for: finding).first { $0.edits.allSatisfy(\.isSetting) }?.edits ?? []
    }
    guard !settings.isEmpty,
      let tuned = analysis.evaluating(SpecEditor(analysis.facts.file).applying(settings)),
      let tunedTree = SpecTree(tuned.facts.file), addedFindings(in: tuned).count < added.count
    else { return (edited, analysis, obstacle(in: analysis, to: stores[0])) }
    return (tunedTree, tuned, obstacle(in: tuned, to: stores[0]))
  }

  /// The keys by which a store without a product describes its algorithm.
  private static let algorithmKeys = [
    "product", "replicas", "replication", "guarantees", "failover",
  ]

  /// A new system's budget is not addressed, and the other constraints are met only by all stores together.
  private static let ignoredKinds: [RequirementKind] = [.budget, .constraints]

  private func addedFindings(in variant: Analysis) -> [Finding] {
    let known = Set(current.findings.map(\.fingerprint))
    return variant.majorFindings.filter {
      !known.contains($0.fingerprint) && !$0.isPresumed && $0.rule.reports.isEmpty
    }
  }

  private func obstacle(in variant: Analysis, to store: String) -> String? {
    let held = Dictionary(
      current.requirements.stated.filter(\.conclusion.holds).map { ($0.path, $0.conclusion) }
    ) { first, _ in first }
    let lost = variant.requirements.stated.first { result in
      guard let advised = held[result.path], !Self.ignoredKinds.contains(result.kind) else {
        return false
      }
      // If the advice leaves a recovery to an operator, only a rehearsal shows how long it takes.
      let awaitsRehearsal =
        advised.caveat == .needsOperator && result.conclusion.caveat == .needsOperator
        && result.conclusion.status != .notMet
      return !result.conclusion.holds && !awaitsRehearsal
    }
    if let lost { return "\(code(lost.text)) does not hold, because \(lost.reason)" }
    if let finding = addedFindings(in: variant).first {
      return "the analysis finds \(finding.quotedTopic) in \(code(finding.subject.name))"
    }
    let (advised, actual) = (mechanism(of: store, in: current), mechanism(of: store, in: variant))
    return advised.flatMap { actual?.shortfall(from: $0) }
  }

  private func mechanism(of store: String, in analysis: Analysis) -> StoreDescription.Mechanism? {
    analysis.facts.graph.store(store).map { StoreDescription($0, in: analysis).mechanism }
  }
}

extension StoreDescription.Mechanism {
  /// How a product's replication is weaker than the advised one, as a clause.
  fileprivate func shortfall(from advised: Self) -> String? {
    if advised.isByzantine, !isByzantine { return "it tolerates no member that lies" }
    if advised.isReplicated, !isReplicated { return "it keeps a single copy" }
    if losesAtFailover, !advised.losesAtFailover, advised.hasLeader, advised.isReplicated {
      return "a failover can lose acknowledged writes"
    }
    return nil
  }
}
