import Analysis
import Design
import Knowledge
import Markup
import Parallel
import ReportModel
import SystemGraph
import TextFormatting
import Verification

/// The Markdown texts that describe a target design. All output formats share them.
package struct TargetSections: Sendable {
  package let target: TargetDesign
  /// The name of the spec that the target was designed from.
  let source: String
  /// The fingerprints of the findings that the report lists.
  private let listed: Set<String>
  private let status: Verdict.Status
  private let blueprintShortfalls: [String]
  /// The decisions of a proposal.
  let approach: Once<ApproachText>
  /// The plan's steps as a numbered list; empty if the target design is not based on the plan.
  package let plan: Once<String>

  package init?(_ report: Report) { self.init(report, report.target) }

  /// The texts for the report's design with a product for each store.
  package init?(deploying report: Report) { self.init(report, report.deployment) }

  private init?(_ report: Report, _ target: TargetDesign?) {
    guard let target else { return nil }
    self.target = target
    source = report.sourceName
    status = report.verdict.status
    blueprintShortfalls = report.blueprintShortfalls
    approach = Once {
      target.isProposal ? ApproachText(target.approach, of: target.analysis) : report.approach
    }
    plan = Once { target.followsPlan ? PlanText(report).outline : "" }
    listed = Set(report.analysis.findings.map(\.fingerprint))
  }

  private var analysis: Analysis { target.analysis }

  /// The spec's file paths, for use in suggested commands.
  private var paths: [String] { target.source.facts.file.files.map(\.name) }
  var fileName: String {
    source.hasPrefix("<") ? "SPEC" : paths.map(Shell.quoted).joined(separator: " ")
  }

  var isImpossible: Bool { target.isProposal && !target.obstacles.isEmpty }

  /// The first sentences of a report on a system that has no architecture yet.
  ///
  /// - Parameter showsPrice: Whether to name the products of the design and their price.
  package func headline(showsPrice: Bool) -> Headline {
    let name = analysis.description.system.value.name.value
    if let instruction = SpecGaps(analysis: target.source).instruction {
      return Headline(system: name, conclusion: "incomplete", reasons: [instruction])
    }
    guard target.obstacles.isEmpty else {
      return Headline(
        system: name, conclusion: "dsdesign has no design for this spec", reasons: target.obstacles)
    }
    let open = ProposalSummary(target).sentences
    let stance = approach.value.stance.map { " (\($0))" } ?? ""
    let products =
      target.noProductReason.map {
        "**No product in the catalog implements it, so its stores have none.** \($0)"
      } ?? (target.isVendorFree || !showsPrice ? nil : deployment)
    func joined(_ clauses: [String]) -> String {
      clauses.joined(separator: clauses.contains { $0.contains(", and ") } ? "; " : ", and ")
    }
    let leading = approach.value.leading.prefix(patterns.blueprints.isEmpty ? 2 : 1)
    let clauses = patterns.blueprints.map { "use \($0)" } + leading.map(\.advice)
    let price = leading.isEmpty ? nil : "In return, \(joined(unique(leading.map(\.price))))."
    return Headline(
      system: name,
      conclusion: (clauses.isEmpty ? "use \(mechanisms)" : joined(clauses)) + stance,
      reasons: [price, condition].compactMap(\.self) + open + [products].compactMap(\.self))
  }

  /// The products and their price, as a sentence.
  var deployment: String {
    let cost = CostEstimate.rangeText(target.score.cost.total, after: "about ")
    return "On \(products), its stores and servers cost \(cost) a month at list prices"
      + target.score.cost.proviso(in: analysis.description) + "."
  }

  private var condition: String? {
    switch target.resolutions.count {
    case 0: nil
    case 1: "Your requirements conflict, and this design assumes the first option of step 1."
    case let count:
      "Your requirements have \(count) conflicts, and this design assumes the first option of each."
    }
  }

  /// A summary of the new stores, or of why no design exists; `nil` if the steps cover all changes.
  package var newArchitecture: String? {
    target.isProposal ? summary : storeChanges.isEmpty ? nil : storeChanges.joined(separator: " ")
  }

  private var storeChanges: [String] {
    let uses = target.stores.map { store in
      "\(store.product) \(store.purpose)"
        + (store.replaces.map { " in place of \(MarkdownText.inline($0))" } ?? "")
    }
    let list = uses.joined(separator: uses.count > 2 ? "; " : ", and ")
    return target.obstacles + (uses.isEmpty ? [] : ["**Use \(list).**"])
  }

  /// The products, as a noun phrase that leads with the store that has the most items.
  private var products: String {
    let stores = target.stores.sorted {
      ($0.kind == .device ? 0 : $0.items.count) > ($1.kind == .device ? 0 : $1.items.count)
    }
    let others = unique(stores.map(\.product)).dropFirst()
    guard let main = stores.first else { return "the existing stores" }
    return Phrasing.joined(
      others.isEmpty && stores.allSatisfy({ $0.title == main.title })
        ? [main.title]
        : [main.product] + (others.count > 2 ? ["\(others.count) other products"] : others))
  }

  /// Phrases that name the blueprints, and the patterns that solve the main design problems.
  private var patterns: (blueprints: [String], others: [String]) {
    let blueprints = unique(
      target.blueprints.filter { $0.fit != .outline }.map(\.instance.blueprint.name))
    let named =
      "the \(Phrasing.joined(blueprints)) \(blueprints.count == 1 ? "blueprint" : "blueprints")"
    let hard = target.choices.filter {
      $0.page != nil && ($0.problem != nil || $0.id == "cdn") && $0.outline == nil
        && !$0.isPartOf(approach.value.approach)
    }
    return (blueprints.isEmpty ? [] : [named], unique(hard.compactMap(\.phrase)))
  }

  /// The approach, as a noun phrase.
  private var mechanisms: String {
    let all = patterns.blueprints + approach.value.phrases + patterns.others
    let kinds = target.stores.compactMap(\.mustProvide.first).prefix(1).map {
      $0.replacing(",", with: "")
    }
    let needsStore = approach.value.approach.decisions(on: .replication).isEmpty
    // Put a comma before "and" even for two phrases, so that the last does not read as part of the
    // previous one.
    let phrases = ((needsStore ? kinds : []) + all).prefix(3)
    return phrases.count < 2
      ? phrases.joined()
      : phrases.dropLast().joined(separator: ", ") + ", and " + phrases[phrases.count - 1]
  }

  /// The products and the patterns, as a noun phrase.
  package var title: String {
    let main = Phrasing.joined(Array((patterns.blueprints + patterns.others).prefix(2)))
    return patterns.blueprints.isEmpty && patterns.others.isEmpty
      ? products : "\(products), plus \(main)"
  }

  /// The design in a sentence or two.
  package var summary: String {
    guard !isImpossible else {
      return
        "Change the requirement or constraint that is named above, or declare the stores yourself."
    }
    var sentences = storeChanges
    if target.isProposal {
      let stores = analysis.facts.graph.stores
      func isInMemory(_ store: StoreNode) -> Bool {
        target.stores.first { $0.name == store.name }?.kind == .memory
      }
      let spared = [
        stores.contains { $0.role == .cache || isInMemory($0) } ? nil : "cache",
        stores.contains { $0.role == .broker } ? nil : "broker",
      ]
      .compactMap(\.self)
      if !spared.isEmpty {
        sentences.append("The design has no \(spared.joined(separator: " or ")).")
      }
      return sentences.joined(separator: " ")
    }
    let fixes = target.choices.filter { $0.fix != nil }
    let open = target.openFindings
    func names(_ names: [String], limit: Int = 3) -> String {
      Phrasing.subjects(unique(names), limit: limit, style: MarkdownText.code)
    }
    if target.stores.isEmpty {
      let changed = names(fixes.map(\.subject) + open.map(\.subject.name), limit: 4)
      let isKept = fixes.allSatisfy { if case .product? = $0.fix?.origin { false } else { true } }
      if !fixes.isEmpty || !open.isEmpty {
        sentences.append(
          "**\(isKept && !fixes.isEmpty ? "Keep the architecture, and fix" : "Fix") \(changed).**")
      } else if !blueprintShortfalls.isEmpty {
        sentences.append("**Accept what the design misses, or change the figures behind it.**")
      } else if status == .incomplete {
        sentences.append("**Complete the analysis before you rely on this design.**")
      } else if status != .nothingSerious, status != .nothingFound {
        sentences.append("**Resolve the open requirements before you rely on this design.**")
      } else if analysis.findings.contains(where: { !$0.isAccepted && $0.rule.severity == .low }) {
        sentences.append("**\(foundation),** but read the minor findings.")
      } else {
        sentences.append("**\(foundation).**")
      }
    }
    sentences += blueprintShortfalls
    if fixes.contains(where: \.isConditional) {
      sentences.append("A fix for a finding to verify is needed only if its safeguard is missing.")
    }
    let old = open.filter { listed.contains($0.fingerprint) }.map(\.label)
    let new = open.filter { !listed.contains($0.fingerprint) }.map(\.label)
    if !old.isEmpty {
      sentences.append("The target design leaves \(old.phrase()) open.")
    }
    if !new.isEmpty { sentences.append("The fixes leave \(new.phrase()).") }
    return sentences.joined(separator: " ")
  }

  /// A sentence that names the design's main mechanisms and says that it needs no change.
  private var foundation: String {
    let phrases = approach.value.phrases.prefix(3)
    return phrases.isEmpty
      ? "The architecture needs no change"
      : "The design rests on \(Phrasing.joined(Array(phrases))), and its architecture needs no change"
  }

  /// Whether the target design is for a system that is not built yet. It is then either a proposal
  /// or an unchanged greenfield spec, such as a saved proposal. In both cases, the report lists the
  /// unmet and at-risk requirements.
  private var isUnbuilt: Bool {
    target.isProposal
      || analysis.description.system.value.stage?.value == .greenfield && !target.isChanged
  }

  /// The requirements that the design misses.
  var shortfalls: [Shortfall] {
    guard isUnbuilt || !target.stores.isEmpty else { return [] }
    return target.score.shortfalls.filter { shortfall in
      let isAdded =
        analysis.description.operations[shortfall.subject] != nil
        && target.source.description.operations[shortfall.subject] == nil
      return shortfall.isNotMet && !isAdded
    }
  }

  /// What the design gives up, and why.
  package var relaxations: [String] {
    if target.isProposal, !isImpossible { return ProposalSummary(target).shortfalls }
    return shortfalls.groups { $0.requirement }.map { alike in
      let worst = alike.max { $0.size < $1.size }!
      let same = alike.filter { $0.reason == worst.reason }.map(\.subject).filter { !$0.isEmpty }
      let others = alike.filter { $0.reason != worst.reason }.map(\.subject)
      func names(_ names: [String]) -> String {
        Phrasing.subjects(names, limit: 4, style: MarkdownText.code)
      }

      return
        "**It does not meet `\(worst.requirement)`**\(same.isEmpty ? "" : " for \(names(same))"): \(worst.reason)."
        + (others.isEmpty ? "" : " It is also not met for \(names(others)).")
        + target.remedy(for: worst.requirement)
    }
  }

  /// The requirements that hold only under a condition.
  package var atRisk: [String] {
    (isUnbuilt ? target.score.shortfalls.filter { !$0.isNotMet } : []).groups { $0.reason }.map {
      alike in
      let names = Phrasing.subjects(alike.map(\.subject), limit: 4, style: MarkdownText.code)
      return
        "**`\(alike[0].requirement)`**\(alike[0].subject.isEmpty ? "" : " of \(names)") is at risk: \(alike[0].reason)."
    }
  }

  /// The facts that the design takes for granted.
  package var assumptions: [String] {
    unique(
      target.choices.flatMap(\.assumptions))
  }

  /// One instruction for each new store.
  package var storeSteps: [String] {
    target.stores.map { store in
      let keys = store.items.compactMap { analysis.description.data[$0]?.value.key?.value }
      let partitioning =
        keys.isEmpty
          || analysis.description.stores[store.name]?.value.shards == nil
            && store.kind == .sql
        ? "" : " Distribute the data by \(Phrasing.joined(unique(keys).map(MarkdownText.code)))."
      return
        "**Create \(MarkdownText.code(store.name)):** \(store.summary). \(store.reason)\(partitioning)"
        + store.notes.map { " " + $0 }.joined()
    }
  }

  package var rejected: [String] {
    target.alternatives.map { "**Rejected:** \($0.summary). \($0.reason)" }
  }

  /// A paragraph on how far the load can grow before the design must change.
  package var revisit: [String] { revisit(target.growth) }

  func revisit(_ growth: GrowthLimit?) -> [String] {
    guard let growth else { return [] }
    let holds =
      "No planning figure calls for other products or patterns at up to \(countText(growth.holdsAt)) times the stated rates and sizes."
    guard let factor = growth.breaksAt else { return ["**More load takes more nodes.** \(holds)"] }
    let sentences = [
      growth.holdsAt > 1
        ? "**Revisit the design at \(countText(growth.holdsAt)) times today's load.** Adding nodes handles that load, but not \(countText(factor)) times today's load."
        : "**Revisit the design before the load reaches \(countText(factor)) times today's.**",
      growth.reason.map { "At \(countText(factor)) times, \(English.lowercasingFirst($0))" },
      growth.successor.map { "At that load, \($0)." },
    ]
    return [sentences.compactMap(\.self).joined(separator: " ")]
  }

  package var skillGaps: [String] {
    target.skillGaps.map { gap in
      let resource = analysis.knowledge.learning.first { $0.id == gap.topic }?.resources.first
      let reading = resource.flatMap { analysis.knowledge.citations[$0.source.cite] }.map {
        " Read \(MarkdownText.inline($0.short))" + (resource?.takes.map { " (\($0))." } ?? ".")
      }
      return "\(MarkdownText.code(gap.skill)) is new to your team.\(reading ?? "") \(gap.simpler)"
    }
  }

  /// The sentence that says how to get the target spec, or `nil` if it is the spec itself.
  package var command: String? {
    guard target.isChanged else { return nil }
    if !target.resolutions.isEmpty {
      return
        "Make the edits of the options that you choose. Then run \(MarkdownText.code("dsdesign design \(fileName)")) to get the target spec of this design."
    }
    return
      "\(MarkdownText.code("dsdesign design \(fileName)")) prints the target spec\(target.noProductReason == nil ? " and its price" : ""), or SQL with `--format sql`."
      + (target.keepsLayout ? "" : " It cannot keep the aliases, comments and layout of your file.")
  }
}
