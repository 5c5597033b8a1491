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
      Outcome.unusable($0, obstacle: obstacle(to: $0, in: constrained))
    }
      + forbidden.filter { !design.stores(using: $0).isEmpty }.map {
        Outcome.stillUsed($0, stores: design.stores(using: $0))
      }
  }

  private func obstacle(to name: String, in constrained: Analysis) -> String {
    guard Proposal.isNeeded(for: constrained) else {
      return "The spec leaves no store to choose. Remove a store from the spec, or change its "
        + "`product` and compare the two specs with `dsdesign diff`."
    }
    return
      "The advised design has no store of its kind that the constraints and the cloud allow it "
      + "for. Declare a store with it, and compare the two specs with `dsdesign diff`."
  }
}

extension Analysis {
  /// The names of the stores that run a product or its engine.
  func stores(using name: String) -> [String] {
    facts.graph.stores(using: name, knowledge).map(\.name)
  }
}
