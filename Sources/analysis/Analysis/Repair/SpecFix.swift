import Diagnostics
import Expressions
import Knowledge
import SystemGraph
import SystemModel
import YAMLDocument

/// A proposed change to a spec. Its text, cost and edits describe the same change.
package struct SpecFix: Sendable {
  package enum Origin: Sendable {
    /// A fix with which the model checker explored `states` states and found no violation.
    case modelChecker(states: Int)
    case settings([SettingChange])
    case product(ProductRecommendation)
    /// The rule's advice, with its declared edits or with computed edits.
    case catalog
  }

  package let finding: Finding
  package let origin: Origin
  package let edits: [SpecEdit]
  package let text: BoundText
  /// The trade-offs, in Markdown.
  package var costs: [String] = []

  /// Joins the fixes of one step into one fix for a finding.
  package static func joining(_ fixes: [SpecFix], for finding: Finding) -> SpecFix {
    var text = fixes[0].text
    text.sequel += fixes.dropFirst().map(\.text)
    return SpecFix(
      finding: finding, origin: fixes.allSatisfy(\.isFromModelChecker) ? fixes[0].origin : .catalog,
      edits: fixes.edits, text: text, costs: fixes.flatMap(\.costs))
  }

  package var isFromModelChecker: Bool { if case .modelChecker = origin { true } else { false } }

  /// The edits that fix other causes of the same finding. The fix is checked and applied with them.
  package var prerequisites: [SpecEdit] {
    isFromModelChecker ? finding.violation?.fix?.prerequisites ?? [] : []
  }
}

extension Finding {
  private var settingsSummary: String {
    let changes = remedy?.changes ?? []
    let settings = ValueText.joined(changes.map { "`\($0.setting)=\($0.to)`" })
    return "Set \(settings) on `\(changes.first?.store ?? "")`."
  }

  /// Wraps a literal text about this finding as a `BoundText`. Backticks in it mark names.
  func text(_ literal: String) -> BoundText {
    BoundText(
      instead.template, of: subject, in: message.facts, literal: ValueText.markingNames(in: literal)
    )
  }

  package func fix(_ origin: SpecFix.Origin, _ edits: [SpecEdit], _ text: String) -> SpecFix {
    SpecFix(finding: self, origin: origin, edits: edits, text: self.text(text))
  }

  /// The rule's own advice, even if remedies or a computed text replace it in the finding.
  package var ruleAdvice: BoundText {
    advice.isEmpty && !instead.isLiteral ? instead : message.facts.bind(rule.instead, subject)
  }

  /// The edits of the advised layouts; `nil` unless all of the finding's advice is layout changes.
  package var layoutEdits: [SpecEdit]? {
    advice.isEmpty || advice.contains { $0.layout == nil }
      ? nil : advice.flatMap { $0.layout?.edits ?? [] }
  }

  fileprivate var layoutFixes: [SpecFix] {
    guard let edits = layoutEdits, advice.allSatisfy({ $0.layout?.fits == true }) else { return [] }
    return [fix(byAdvice: edits)]
  }

  /// Returns a fix that pairs the finding's advice with the edits that implement it.
  package func fix(byAdvice edits: [SpecEdit]) -> SpecFix {
    SpecFix(
      finding: self, origin: .catalog, edits: edits, text: instead,
      costs: unique(advice.compactMap { $0.cost?.text }))
  }

  package var searchedFixes: [SpecFix] {
    let verified =
      violation?.fix.map { [fix(.modelChecker(states: $0.states), $0.edits, $0.summary)] } ?? []
    // Propose no settings for a lock, because none stops a client that acts on an expired lock.
    guard let changes = remedy?.changes, !changes.isEmpty, subject.kind != .coordination else {
      return verified
    }
    let product = subject.graph.stores.first { $0.name == changes[0].store }?.product
    let edits = changes.map { change in
      var edit = SpecEdit(
        ["stores", change.store, "settings", change.setting], to: .text(change.to))
      edit.settingAliases = product?.setting(named: change.setting)?.names ?? []
      return edit
    }
    // If the finding is about a hazardous setting, keep the rule's advice, because it has further
    // steps, such as moving data.
    if rule.when.referencedFields.contains(where: { $0.field == "hazards" }), changes.count == 1 {
      return [
        SpecFix(
          finding: self, origin: .catalog, edits: edits, text: instead,
          costs: changes.compactMap(\.cost))
      ]
    }
    return verified + [fix(.settings(changes), preconditionEdits + edits, settingsSummary)]
  }
}

extension Analysis {
  /// The fixes to try for a finding, best first. None of them may be shown before it is checked.
  package func proposedFixes(for finding: Finding) -> [SpecFix] {
    // Only the user can resolve a requirement conflict, so no patch is proposed.
    guard finding.choice == nil, conflict(explaining: finding) == nil else { return [] }
    let searched = finding.searchedFixes
    let isExpiry = searched.first?.edits.allSatisfy { $0.key == "ttl" } == true
    let advised = finding.layoutFixes + productFixes(for: finding) + adviceFixes(for: finding)
    let found =
      searched.filter(\.isFromModelChecker) + readPathFixes(for: finding)
      + searched.filter { !$0.isFromModelChecker } + queueTableFixes(for: finding)
    // For replica counts and TTLs, prefer the rule's advice. The search stops at a value without a
    // safety margin, such as two replicas or a TTL that equals the bound.
    let needsMargin =
      finding.subject.kind == .store && (isExpiry || finding.rule.category == "too-few-replicas")
    let all = expiryFixes(for: finding) + (needsMargin ? advised + found : found + advised)
    return all.filter { $0.edits.allSatisfy(mayPatch) }.map { fix in
      guard fix.costs.isEmpty else { return fix }
      var fix = fix
      let costs: [String?] =
        switch fix.origin {
        case .settings(let changes): changes.map(\.cost)
        case .catalog: [knowledge.costOfFix([finding.rule.id] + fix.edits.catalogKeys)]
        case .modelChecker, .product: [knowledge.costOfFix(fix.edits.catalogKeys)]
        }
      fix.costs = costs.compactMap(\.self)
      return fix
    }
  }

  /// Whether a patch is allowed to include the edit. The system must be able to implement the edit,
  /// and the edit must not change what only the user can state, such as a requirement.
  package func mayPatch(_ edit: SpecEdit) -> Bool {
    !edit.isReserved(in: description) && facts.canBuild(edit, knowledge: knowledge)
  }

  /// Moves a store to a product that can take its place without a redesign: one of the same family,
  /// or any broker for a queue. A cloud provider's service is replaced only by another of its services.
  private func productFixes(for finding: Finding) -> [SpecFix] {
    let (name, record) = (finding.subject.name, finding.subject.record)
    guard finding.subject.kind == .store, let products = finding.remedy?.products,
      let store = description.stores[name]?.value, let current = record.string("product")
    else { return [] }
    let own = knowledge.product(named: current)
    return products.filter {
      let other = knowledge.product(id: $0.id)
      return (record["role"] == .string("broker") || other?.family == own?.family)
        && (own?.platform == nil || other?.platform == own?.platform)
    }.prefix(2).map { product in
      var values: [(String, YAMLValue?)] = [("product", .text(product.id))]
      if store.version != nil { values.append(("version", nil)) }
      if store.failover != nil { values.append(("failover", nil)) }
      let settings = product.settings.map { YAMLValue.Entry($0.name, .text($0.value)) }
      if store.settings != nil || !settings.isEmpty {
        values.append(("settings", settings.isEmpty ? nil : .map(settings)))
      }
      return finding.fix(
        .product(product), values.map { SpecEdit(["stores", name, $0], to: $1) },
        "Move `\(name)` to \(product.name), because no setting of its current product prevents this."
      )
    }
  }

  /// Moves a read that must be current to the leader, or changes the setting that selects its replica.
  private func readPathFixes(for finding: Finding) -> [SpecFix] {
    let name = finding.subject.name
    guard finding.subject.kind == .operation, finding.rule.category == "stale-read",
      let operation = description.operations.position(of: name).map({ graph.operations[$0] }),
      operation.writes.isEmpty, operation.plan.requirements.consistency?.value == .linearizable
    else { return [] }
    let settings = operation.readStores.filter(\.isSourceOfTruth)
      .compactMap { description.stores.position(of: $0.name) }
      .flatMap { facts.settings(ofStore: $0, giving: .reads, for: name) { $0 == "linearizable" } }
      .filter { !$0.setting.isFixed && $0.setting.governs == nil }
      .map { setting, value in
        (
          edit: SpecEdit(["operations", name, "settings", setting.names[0]], to: .text(value)),
          text: "with `\(setting.names[0])=\(value)`."
        )
      }
    guard operation.readsFromNonLeader,
      operation.readStores.allSatisfy({ $0.scheme.tolerance != .quorum })
    else {
      // The operation's own settings override those of the store, which are searched elsewhere.
      return operation.value.settings == nil
        ? [] : settings.map { finding.fix(.catalog, [$0.edit], "Have `\(name)` read \($0.text)") }
    }
    let leader = SpecEdit(["operations", name, "reads_from"], to: .text("leader"))
    let text = "Have `\(name)` read from the leader"
    return [finding.fix(.catalog, [leader], text + ".")]
      + settings.map { finding.fix(.catalog, [leader, $0.edit], "\(text) \($0.text)") }
  }

  /// The fixes made from the edits that the finding's remedies and its rule's advice declare.
  func adviceFixes(for finding: Finding) -> [SpecFix] {
    if knowledge.edits(for: finding.rule) != nil {
      return [separateFix(for: finding)].compactMap(\.self)
    }
    let remedies =
      finding.advice.isEmpty || finding.advice.contains(where: \.text.isLiteral)
      ? [] : [finding.instead]
    let edits = Resolution(finding.ruleAdvice).edits
    let placesNodes = edits.contains { $0.keys.contains("replicas") }
    let own = SpecFix(
      finding: finding, origin: .catalog,
      edits: edits.flatMap(includingSteps)
        + (edits.isEmpty || placesNodes ? [] : finding.preconditionEdits),
      text: finding.ruleAdvice)
    return (remedies.map { finding.fix(byAdvice: Resolution($0).edits) } + [own]).filter {
      !$0.edits.isEmpty
    }
  }

  /// Extends a change of an operation's guard to the steps that override it with `guard: none`.
  private func includingSteps(_ edit: SpecEdit) -> [SpecEdit] {
    guard edit.keys.count == 3, edit.keys[0] == "operations", edit.key == "guard",
      let operation = graph.operation(edit.keys[1])
    else { return [edit] }
    return [edit]
      + operation.value.steps.values.enumerated().filter { $1.guardKind?.value == .unguarded }.map {
        position, step in
        SpecEdit(
          components: edit.components.dropLast() + [
            .key("steps"), .entry(position, name: step.name.value), .key("guard"),
          ], change: edit.change)
      }
  }

  /// The fix that a team's `fixes.yaml` lists for the rule. It overrides the advice's edits.
  private func separateFix(for finding: Finding) -> SpecFix? {
    guard let template = knowledge.edits(for: finding.rule),
      let edits = EditTemplate.edits(facts.bind(template, finding.subject)), !edits.isEmpty
    else { return nil }
    let own = knowledge.textOfFix(for: finding.rule, edits.catalogKeys).map {
      facts.bind($0, finding.subject)
    }
    return SpecFix(
      finding: finding, origin: .catalog, edits: edits,
      text: own.flatMap { $0.text.isEmpty ? nil : $0 } ?? finding.ruleAdvice)
  }
}

extension [SpecFix] {
  /// The edits of all fixes and their prerequisites. An edit that several fixes share is made once.
  package var edits: [SpecEdit] {
    reduce(into: []) { all, fix in
      all += (fix.prerequisites + fix.edits).filter { !all.contains($0) }
    }
  }
}

extension [SpecEdit] {
  /// The keys under which `knowledge/fixes.yaml` lists texts and costs.
  fileprivate var catalogKeys: [String] {
    flatMap { edit in edit.value.map { ["\(edit.key): \($0)", edit.key] } ?? [] }
  }
}
