import Analysis
import Diagnostics
import Knowledge
import SystemModel
import TextFormatting

/// The complete spec that a spec should become: with the advice for a new system, or with the plan
/// for an existing one.
package struct TargetDesign: Sendable {
  /// The size of the largest spec that gets a target, in bytes.
  package static let sizeLimit = Analyzer.largeSpec
  /// The file name of the target, if it differs from the user's spec.
  package static let fileName = "target.yaml"

  /// The analyses of the user's spec, and of the target. They are the same if nothing changes.
  package let source: Analysis
  package private(set) var analysis: Analysis
  /// Whether the spec describes a system that has no architecture yet.
  package let isProposal: Bool
  package private(set) var isChanged = false
  /// Whether the target keeps the comments and the layout of the user's spec.
  package private(set) var keepsLayout = true
  /// The patches of the plan that it has, and whose findings it no longer has.
  package private(set) var fixes: [SpecFix] = []
  /// The product of each store that the advice describes.
  package internal(set) var products: [StoreProduct] = []

  package static func canBeWritten(for spec: Analysis) -> Bool {
    spec.options.depth == .full && spec.facts.file.bytes.count <= sizeLimit
  }

  /// Applies the patches of a plan, except for those that depend on the user's choice.
  package init(applying plan: RepairPlan, to spec: Analysis) {
    (source, analysis, isProposal) = (spec, spec, false)
    let fixes = plan.patches.filter { !$0.isChoice }.map(\.fix)
    guard !fixes.isEmpty, let editor = plan.editors(withChoices: false)?.last else { return }
    let comments = fixes.map { fix in
      let condition = fix.finding.isPresumed ? " Verify that it exists, or build it." : ""
      let text = "\(fix.finding.quotedTopic): \(fix.text.text)\(condition)"
      return (path: fix.path, text: VisibleText.line(text))
    }
    // The comments shift the lines, so analyze the spec again, reusing the plan's model checks.
    if write(editor, comments: comments, after: plan.unconditional) {
      let open = Set(openFindings.map(\.fingerprint))
      self.fixes = fixes.filter { !open.contains($0.finding.fingerprint) }
    }
  }

  /// Writes a complete spec into the files of a new system's. Returns `nil` if it is not valid.
  init?(writing tree: SpecTree, for spec: Analysis, comments: [(path: [String], text: String)]) {
    (source, analysis, isProposal) = (spec, spec, true)
    let (editor, keepsLayout) = tree.text(editing: spec.facts.file)
    self.keepsLayout = keepsLayout
    guard write(editor, comments: comments, after: spec) else { return nil }
  }

  private mutating func write(
    _ editor: SpecEditor, comments: [(path: [String], text: String)], after earlier: Analysis
  ) -> Bool {
    var editor = editor
    editor.finish(comments: comments)
    let files = editor.files
    let file =
      files.count == 1
      ? SourceFile(name: Self.fileName, bytes: files[0].bytes) : SourceFile(joining: files)
    guard let written = earlier.evaluating(file) else { return false }
    (analysis, isChanged) = (written, true)
    return true
  }

  package var files: [SourceFile] { analysis.facts.file.standardFiles }

  /// The findings of medium or higher severity that the target has.
  package var openFindings: [Finding] { analysis.majorFindings }

  package var migration: StoreMigration { StoreMigration(self) }
}

extension SpecFix {
  package var path: [String] { Array(edits.first?.keys.prefix(2) ?? []) }
}
