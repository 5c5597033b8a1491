import Analysis
import Diagnostics
import SystemGraph
import SystemModel
import TextFormatting

/// The stages that write a design's spec.
extension TargetDesign {
  /// Writes a candidate into the user's files, and analyzes it in full.
  init?(_ candidate: Candidate, _ input: DesignInput) {
    self.init(analysis: input.analysis)
    let sketch = candidate.sketch
    choices = sketch.choices
    stores = NewStore.all(of: candidate, input)
    (self.candidate, isVendorFree) = (candidate, input.isVendorFree)
    var comments = stores.map {
      (path: ["stores", $0.name], text: "\($0.summary), \($0.purpose).")
    }
    comments += choices.filter { $0.page != nil && $0.path.count == 2 }.map {
      (path: $0.path, text: "\($0.title): see `dsdesign explain \($0.page!)`.")
    }
    comments += candidate.analysis.outlines.all.map(Self.comment)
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

  /// This design, as the successor of one that has already changed the spec.
  func following(_ earlier: TargetDesign) -> TargetDesign {
    guard earlier.isChanged else { return self }
    var design = self
    (design.source, design.isChanged, design.choices) = (
      earlier.source, true, earlier.choices + choices
    )
    return design
  }

  /// Names the outlines that the design needs, and applies the checked fixes of the other findings.
  func repaired() -> TargetDesign {
    var design = self
    design.declareOutlines()
    design.apply(design.ownPlan())
    // A fix can make an outline unnecessary.
    design.declareOutlines()
    return design
  }

  /// Makes the spec name the outlines that it needs. The user's own architecture gets only those
  /// that address a finding.
  private mutating func declareOutlines() {
    let (graph, named) = (analysis.facts.graph, analysis.outlines)
    let needed = Outline.needed(in: analysis.facts, knowledge: analysis.knowledge).filter {
      outline in
      source.facts.graph.isUnbuilt || candidate != nil
        || named[outline.subject.path].contains { $0.option === outline.option }
        || openFindings.contains { outline.covers($0, in: graph) }
    }
    let added = needed.filter { outline in
      !named[outline.subject.path].contains { $0.option === outline.option }
    }
    guard !added.isEmpty || candidate != nil && !named.warnings.isEmpty,
      var tree = SpecTree(analysis.facts.file)
    else { return }
    tree.declare(needed)
    _ = replaceSpec(
      tree.text(editing: analysis.facts.file).editor, comments: added.map(Self.comment))
  }

  private static func comment(on outline: DeclaredOutline) -> (path: [String], text: String) {
    (
      outline.subject.path.split(separator: ".", maxSplits: 1).map(String.init),
      "\(outline.option.title): only outlined, so it is not checked."
    )
  }

  /// Adds what follows from the completed spec: the texts of its outlines, and the migration.
  func finished(isProposal: Bool) -> TargetDesign {
    var design = self
    design.isProposal = isProposal
    if isProposal, obstacles.isEmpty { design.choices += score.outlines }
    design.obstacles += unique(design.choices.flatMap(\.errors))
    design.obstacles += analysis.blueprintErrors.map {
      "A blueprint has an error in \(code($0.location?.file.name ?? $0.fileName ?? "")): \(code($0.message))."
    }
    let migration = StoreMigration(design)
    (design.migration, design.migrationQuestion) = (migration.phases, migration.question)
    return design
  }

  /// Writes relaxed requirements back as the user stated them.
  mutating func restore(_ requirements: [RelaxedRequirement]) {
    relaxed = []
    guard !requirements.isEmpty,
      let editor = SpecEditor(analysis.facts.file).applying(requirements.map(\.restoration))
    else { return }
    isRestored = replaceSpec(editor, comments: [])
  }
}
