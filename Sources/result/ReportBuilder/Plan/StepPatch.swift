import Analysis
import Design
import Markup
import SystemModel

/// The lines that a step changes in the spec, after the patches of earlier steps are applied.
struct StepPatch: Sendable {
  /// The diff; `nil` if earlier patches have already made all of the step's edits.
  let text: String?
  /// A note on how this patch relates to the other patches.
  let note: String?

  /// The maximum number of diff hunks per step.
  private static let hunkLimit = 20

  /// Returns the patch of each of the plan's first `count` steps, with `nil` for a step that has
  /// none.
  static func all(of plan: RepairPlan, count: Int) -> [StepPatch?] {
    guard !plan.patches.isEmpty, let editors = plan.editors() else {
      return Array(repeating: nil, count: count)
    }
    let texts = (0..<count).map { editors[$0 + 1].compactPatch(since: editors[$0]) }
    let edits = plan.steps.map { Set($0.patches.flatMap(\.fix.edits)) }
    let elements = edits.map { Set($0.map { $0.keys.prefix(2) }) }
    func lines(_ index: Int, marked marks: String) -> Set<Substring> {
      Set(
        texts[index].split(separator: "\n").filter { marks.contains($0.prefix(1)) }.map {
          $0.dropFirst()
        })
    }
    return texts.indices.map { index in
      guard !edits[index].isEmpty else { return nil }
      let bases = (0..<index).filter {
        !edits[$0].isDisjoint(with: edits[index])
          || !elements[$0].isDisjoint(with: elements[index])
            && !lines($0, marked: "+").isDisjoint(with: lines(index, marked: "- "))
      }
      let hunks = texts[index].split(separator: "\n@@")
      let notes = [
        bases.isEmpty
          ? nil
          : "This \(hunks.isEmpty ? "is part of the patch" : "diff already shows the change") of \(Phrasing.steps(bases)).",
        hunks.count > hunkLimit
          ? "The plan changes \(Phrasing.count(hunks.count - hunkLimit, "more place")), which `--format json` lists."
          : nil,
      ].compactMap(\.self)
      return StepPatch(
        text: hunks.isEmpty ? nil : hunks.prefix(hunkLimit).joined(separator: "\n@@"),
        note: notes.isEmpty ? nil : notes.joined(separator: " "))
    }
  }
}
