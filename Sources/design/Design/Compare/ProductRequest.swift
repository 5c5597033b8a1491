import Analysis
import Diagnostics
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Products to require or forbid in addition to the constraints of a spec.
package struct ProductRequest {
  private let source: Analysis
  private let required: [String]
  private let forbidden: [String]

  private var knowledge: KnowledgeBase { source.knowledge }
  private var constraints: Constraints { source.description.constraints?.value ?? Constraints() }

  /// Resolves the names of the required and forbidden products.
  ///
  /// - Throws: If a product is unknown, or if it is both required and forbidden.
  package init(with required: [String], without forbidden: [String], for source: Analysis)
    throws(DiagnosticError)
  {
    func resolved(_ name: String) throws(DiagnosticError) -> String {
      let knowledge = source.knowledge
      // Keep a name that implies a setting, such as `rds-mysql`, since the product ID would lose
      // it.
      if let reference = knowledge.reference(to: name) {
        return reference.settings.isEmpty ? reference.product.id : name
      }
      let names = knowledge.catalogue.flatMap { [$0.id, $0.name] + $0.otherNames }
      let near = Spelling.nearest(to: name, among: names)
      throw DiagnosticError(
        "product '\(name)' is not in the catalog",
        help: near.map { "did you mean '\(knowledge.product(named: $0)?.id ?? $0)'?" }
          ?? "'dsdesign products list' shows the catalog")
    }
    self.source = source
    self.required = unique(try required.map(resolved))
    self.forbidden = unique(try forbidden.map(resolved))
    try reject(self.required, self.forbidden, help: "ask for only one of the two")
    try reject(
      self.required, constraints.forbidden.values,
      help: "remove the product from `constraints.forbidden` in the spec")
    try reject(
      constraints.required.values, self.forbidden,
      help: "remove the product from `constraints.required` in the spec")
  }

  private func reject(_ required: [String], _ forbidden: [String], help: String)
    throws(DiagnosticError)
  {
    for name in required {
      guard let reference = knowledge.reference(to: name) else { continue }
      let engine = reference.settings.first { $0.name == "engine" }?.value
      for other in forbidden where knowledge.name(other, covers: reference.product, engine: engine)
      {
        throw DiagnosticError(
          "a design cannot be both with '\(name)' and without '\(other)'", help: help)
      }
    }
  }

  /// The request as a phrase, such as ``with `dynamodb` ``.
  package var phrase: String {
    [codes(required).map { "with \($0)" }, codes(forbidden).map { "without \($0)" }]
      .compactMap(\.self).joined(separator: " and ")
  }

  /// The analysis of the spec with the products added to its constraints.
  package func analysis() throws(DiagnosticError) -> Analysis {
    let failure = DiagnosticError(
      "cannot add the products to the spec", help: "add them to `constraints` yourself")
    guard var tree = SpecTree(source.facts.file) else { throw failure }
    for (key, names) in [("required", required), ("forbidden", forbidden)] where !names.isEmpty {
      let stated = tree.rest["constraints", key]?.items ?? []
      tree.rest["constraints", key] = .list(unique(stated + names.map(YAMLValue.text)))
    }
    var editor = tree.text(editing: source.facts.file).editor
    // `constraints` cannot mix keys with free text, so preserve any free text as comments.
    editor.finish(
      comments: constraints.texts.values.map { (["constraints"], VisibleText.line($0)) })
    let files = editor.files
    let file = files.count == 1 ? files[0] : SourceFile(joining: files)
    guard let constrained = source.evaluating(file) else { throw failure }
    return constrained
  }

  /// How a design treats one product that the user requires or forbids.
  package enum Outcome: Sendable {
    case alreadyUsed(String)
    case alreadyAvoided(String)
    case unusable(String, obstacle: String)
    case stillUsed(String, stores: [String])
  }

  /// The products that the design of the unchanged spec already uses or avoids.
  package func alreadyMet(by design: Analysis) -> [Outcome] {
    required.filter { !design.stores(using: $0).isEmpty }.map(Outcome.alreadyUsed)
      + forbidden.filter { design.stores(using: $0).isEmpty }.map(Outcome.alreadyAvoided)
  }

  /// The required products that a design does not use, and the forbidden ones that it still uses.
  ///
  /// - Parameter constrained: The result of `analysis()`, from which the design was built.
  package func unmet(by design: Analysis, of constrained: Analysis) -> [Outcome] {
    required.filter { design.stores(using: $0).isEmpty }.map {
      Outcome.unusable($0, obstacle: obstacle(to: $0, in: constrained, design))
    }
      + forbidden.filter { !design.stores(using: $0).isEmpty }.map {
        Outcome.stillUsed($0, stores: design.stores(using: $0))
      }
  }

  private func obstacle(to name: String, in constrained: Analysis, _ design: Analysis) -> String {
    let kinds = knowledge.archetypes.archetypes.filter { kind in
      kind.products.contains { knowledge.name(name, covers: $0) }
    }
    guard !kinds.isEmpty else {
      return "The designer has no layout for this product. Declare a store with it, and compare "
        + "the two specs with `dsdesign diff`."
    }
    guard let input = DesignInput(constrained) else {
      return "The spec leaves no store to choose. Remove a store from the spec, or change its "
        + "`product` and compare the two specs with `dsdesign diff`."
    }
    func placements(in layouts: [StoreLayout]) -> [Placement] {
      kinds.flatMap { kind in layouts.flatMap { input.placements(of: kind, in: $0, named: name) } }
    }
    let available = placements(in: input.catalog.layouts)
    guard !available.isEmpty else {
      if let platform = knowledge.product(named: name)?.platform,
        let region = input.regions.first(where: {
          input.provider(of: $0) ?? input.cloud != platform
        }),
        let cloud = input.provider(of: region) ?? input.cloud
      {
        return "It runs only on \(code(platform)), and \(code(region)) is on \(code(cloud))."
      }
      return "The spec's `constraints` or cloud exclude every way to run it."
    }
    if let role = kinds[0].role, ["cache", "broker"].contains(role) {
      return "It serves as a \(role), and the best design has no use for it."
    }
    guard let workload = Workload(input.tree, input) else { return "" }
    // Keep the workload alive, because it owns the graph nodes that the groups refer to.
    defer { withExtendedLifetime(workload) {} }
    let groups = DataGroup.all(in: workload)
    let gaps = groups.compactMap { group -> String? in
      let lacking = group.needs(workload).filter { need in !available.contains { $0.offers(need) } }
      guard !lacking.isEmpty, let items = codes(group.items.map(\.name)) else { return nil }
      return "\(English.list(lacking.compactMap { DataGroup.phrases[$0] })) for \(items)"
    }
    if !gaps.isEmpty {
      return "It lacks what the data needs: \(gaps.prefix(3).joined(separator: "; "))."
    }
    let items = codes(groups.flatMap { $0.items.map(\.name) }) ?? "the data"
    guard kinds.contains(where: \.isGeneral) else {
      return "It is a specialized store, and the designer has no use for it with \(items)."
    }
    let rivals = input.constraints.required.values.filter { !design.stores(using: $0).isEmpty }
    if let names = codes(rivals) {
      return "The design also has to use \(names), and has no data left for another store."
    }
    return "The designer found no way to store \(items) in it within the spec's requirements and "
      + "constraints."
  }
}

extension Analysis {
  /// The names of the stores that run a product or its engine.
  func stores(using name: String) -> [String] {
    facts.graph.stores(using: name, knowledge).map(\.name)
  }
}
