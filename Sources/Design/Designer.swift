import Analysis
import Diagnostics
import Knowledge
import SystemModel
import YAMLDocument

/// Builds the target design of a spec: it chooses what the spec leaves open, and then applies the
/// checked fixes of the remaining findings.
package enum Designer {
  /// The size of the largest spec that gets a target, in bytes. Each edit parses the spec again.
  package static let sizeLimit = Analyzer.largeSpec

  /// The name of a target spec that differs from its source.
  package static let fileName = "target.yaml"

  /// Whether a spec describes a system that has no architecture yet.
  package static func needsProposal(_ analysis: Analysis) -> Bool {
    let spec = analysis.description
    let stage = spec.system.value.stage?.value
    guard analysis.options.screen == nil, analysis.facts.file.bytes.count <= sizeLimit,
      stage != .production, stage != nil || spec.stores.isEmpty
    else { return false }
    return analysis.facts.graph.data.contains { item in
      item.stores.allSatisfy {
        stage == .greenfield && $0.value.product == nil && $0.value.guarantees == nil
      }
    }
  }

  /// - Parameter checkedFix: The checked fixes of the analysis, if the caller has them already.
  /// - Returns: `nil` if the spec is too large, or if the analysis is of deployment files.
  package static func target(of analysis: Analysis, checkedFix: ((Finding) -> CheckedFix?)? = nil)
    -> TargetDesign?
  {
    guard analysis.options.screen == nil, analysis.facts.file.bytes.count <= sizeLimit else {
      return nil
    }
    var design = Problem(analysis).map(solve) ?? TargetDesign(analysis: analysis)
    design.isProposal = needsProposal(analysis)
    if design.obstacles.isEmpty || !design.isProposal {
      design.applyFixes(first: design.isChanged ? nil : checkedFix)
    }
    let spec = analysis.description
    if spec.system.value.stage?.value == .legacy
      || spec.stores.contains(where: { $0.value.legacy?.value == true })
      || spec.services.contains(where: { $0.value.legacy?.value == true })
    {
      design.migration = analysis.knowledge.archetypes.migration
    }
    return design
  }

  private static func solve(_ problem: Problem) -> TargetDesign {
    var failed = TargetDesign(analysis: problem.analysis)
    let (stores, obstacles) = Ladder(problem: problem).plan()
    failed.obstacles = obstacles
    guard obstacles.isEmpty else { return failed }
    let draft = Draft(problem, stores: stores)
    var design = draft.design
    design.skillGaps = draft.skillGaps
    var comments = design.stores.map {
      (path: ["stores", $0.name], text: "\($0.product) \($0.purpose). \($0.reason)")
    }
    comments += design.choices.filter { !$0.id.hasSuffix("retries") || $0.id == "no-retries" }.map {
      (path: $0.path, text: "\($0.title): \($0.instruction)")
    }
    comments += design.relaxed.filter { !$0.to.isEmpty }.map(\.comment)
    guard design.apply(draft.combinedEdits, comments: comments) else {
      failed.obstacles = [
        "The spec cannot be edited in place. Replace its YAML aliases and merge keys with their values."
      ]
      return failed
    }
    design.settleLatencies(margin: problem.catalog[.sloMargin])
    return design
  }
}

extension TargetDesign {
  /// Edits the target and analyzes it again. Returns `false` if that does not give a valid spec.
  mutating func apply(_ edits: [SpecEdit], comments: [(path: [String], text: String)]) -> Bool {
    var editor = SpecEditor(analysis.facts.file)
    for section in ["topology", "services", "stores"]
    where edits.contains(where: { $0.keys[0] == section }) {
      editor.addSection(section, above: analysis.description.data.isStated ? "data" : "operations")
    }
    guard var edited = editor.applying(edits) else { return false }
    edited.finish(comments: comments)
    let files = edited.files
    let file =
      files.count == 1
      ? SourceFile(name: Designer.fileName, bytes: files[0].bytes) : SourceFile(joining: files)
    guard let spec = SystemDescription.read(file).0 else { return false }
    analysis = Analyzer(following: analysis).analyze(spec, in: file, options: analysis.options)
    isChanged = true
    return true
  }

  /// Replaces each latency SLO that round trips rule out with the figure that the design attains.
  fileprivate mutating func settleLatencies(margin: Double) {
    var edits: [SpecEdit] = []
    var settled: [Relaxation] = []
    for index in relaxed.indices where relaxed[index].requirement == "latency" {
      let name = relaxed[index].subject
      guard let position = analysis.description.operations.position(of: name),
        let estimate = analysis.numbers.operations[position].latency,
        let targets = analysis.facts.graph.operations[position].plan.requirements.latency?.value,
        targets.entries.contains(where: {
          estimate.misses($0.duration.value, atQuantile: min($0.percent.fraction, 0.9999))
        })
      else { continue }
      let raised = targets.entries.map { entry -> YAMLValue.Entry in
        let time = estimate.milliseconds(atQuantile: min(entry.percent.fraction, 0.9999))
        let stated = entry.duration.value.inSeconds
        let seconds = time / 1000 > stated ? (time * margin / 10).rounded(.up) / 100 : stated
        return .init(entry.key, .text(notation(seconds: seconds - 1e-9)))
      }
      relaxed[index].to = raised.map { "\($0.key) \(YAMLText.flow($0.value))" }
        .joined(separator: ", ")
      edits.append(SpecEdit(["operations", name, "requirements", "latency"], to: .map(raised)))
      settled.append(relaxed[index])
    }
    let isApplied = edits.isEmpty || apply(edits, comments: settled.map(\.comment))
    relaxed.removeAll { $0.requirement == "latency" && ($0.to.isEmpty || !isApplied) }
    if relaxed.isEmpty { rejected.removeAll { !$0.isSimpler } }
  }
}

extension TargetDesign.Relaxation {
  fileprivate var comment: (path: [String], text: String) {
    (
      [requirement == "written_in" ? "data" : "operations", subject],
      "Relaxed `\(requirement)` from \(code(from)) to \(code(to)): \(reason)."
    )
  }
}
