import Analysis
import Design
import Knowledge
import Markup
import ReportModel
import SystemGraph
import SystemModel
import TextFormatting

/// Describes what the user must do about a finding that has no patch, and which spec keys to
/// update.
struct ResolutionText {
  let prose: Prose
  /// The analysis of the patched spec.
  let analysis: Analysis
  /// The suggested values that the plan could not take, by the fingerprint of their finding.
  let withheld: [String: CheckedFix]

  /// The maximum number of spec keys in one sentence.
  private static let keyLimit = 8

  /// Returns the instructions for resolving the findings. `rejected` is a fix that failed its
  /// check.
  func paragraphs(for findings: [Finding], rejected: CheckedFix?) -> [String] {
    let resolutions = findings.filter { $0.rule.id == findings[0].rule.id }.prefix(
      ReportResult.rowLimit
    ).map(\.resolution)
    let edits = resolutions[0].edits
    if rejected?.refutes(findings[0]) == true {
      return [
        "**Decide** whether to change the design, or to list this finding under `accepted_risks`."
      ]
    }
    if let rejected, let failure = rejected.failure, failure.isSideEffect,
      !edits.isEmpty || resolutions[0].needs.isEmpty,
      Set(edits).isSubset(of: rejected.fix.edits) || rejected.fix.edits == findings[0].layoutEdits
    {
      let lines = Self.list(effective(edits.isEmpty ? rejected.fix.edits : edits))
      // A serious defect is no trade-off.
      if case .adds(let new) = failure, new.severity >= .high {
        return [
          "No patch is offered for this fix. \(failure.sentence) **Decide** how to prevent that too, and then update the spec with \(lines)."
        ]
      }
      return [
        "No patch is offered for this fix. \(failure.sentence) **Decide** whether to accept that. If you do, update the spec with \(lines)."
      ]
    }
    let needs = resolutions.flatMap(\.needs).groups { DistinctTexts.shape(of: prose.part($0.text)) }
    guard needs.isEmpty else { return needs.map { paragraph($0, of: findings[0]) } }
    guard !edits.isEmpty else { return [] }
    let reason =
      rejected?.failure?.sentence ?? "The plan has not checked this edit with the others."
    return ["In the spec: \(Self.list(effective(resolutions.flatMap(\.edits)))). \(reason)"]
  }

  /// Returns the edits, except those that remove a key that is already absent.
  private func effective(_ edits: [SpecEdit]) -> [SpecEdit] {
    guard edits.count > 1, edits.contains(where: { $0.change == .remove }) else { return edits }
    let editor = SpecEditor(analysis.facts.file)
    return edits.filter { $0.change != .remove || editor.applying([$0])?.textEdits.isEmpty != true }
  }

  private func paragraph(_ alike: [Resolution.Need], of finding: Finding) -> String {
    let need = alike[0]
    let page =
      need.pattern.map { " \(MarkdownText.code("dsdesign explain \($0)")) shows a tested example." }
      ?? ""
    let failure = withheld[finding.fingerprint]?.failure.flatMap { $0 == .notEditable ? nil : $0 }
    let lines = alike.flatMap(\.record).map {
      (edit: $0.edit, hasValue: $0.hasValue && failure == nil)
    }
    let warning =
      failure == .notChecked && alike.flatMap(\.record).contains(where: \.hasValue)
      ? "No value is suggested, because the work limit was reached."
      : finding.choice != nil && failure?.isSideEffect == true ? failure?.sentence : nil
    let record = [Self.keys(narrowed(lines, to: analysis.causes(of: finding))), warning].compactMap(
      \.self
    ).map { " \($0)" }.joined()
    return "**\(need.kind.verb)** \(prose.part(need.text)).\(record)\(page)"
  }

  /// Narrows a reference to a whole section, such as `stores`, to the entries at fault, if known.
  private func narrowed(_ lines: [Resolution.Line], to causes: [String]) -> [Resolution.Line] {
    let spec = analysis.description
    let sections: [String: (String) -> Int?] = [
      "stores": spec.stores.position, "services": spec.services.position,
      "operations": spec.operations.position, "data": spec.data.position,
    ]
    let narrowed = lines.flatMap { line in
      sections[line.edit.path].map { position in
        causes.filter { position($0) != nil }.map {
          (SpecEdit([line.edit.path, $0], to: nil), false)
        }
      } ?? [line]
    }
    return narrowed.isEmpty ? lines : narrowed
  }

  /// Describes the spec change for an alternative resolution of a requirement conflict.
  static func change(for resolution: Resolution) -> String? {
    guard resolution.edits.isEmpty else { return list(resolution.edits) }
    if let page = resolution.needs.compactMap(\.pattern).first {
      return "See \(MarkdownText.code("dsdesign explain \(page)"))"
    }
    // If the resolution relaxes a requirement, list only that change. Once the user makes it, the
    // next report offers the other edits as a patch.
    let lines = resolution.needs.flatMap(\.record)
    let relaxed = lines.filter { $0.edit.isRequirement && !$0.hasValue }
    let texts = (relaxed.isEmpty ? lines : relaxed).map {
      $0.hasValue ? line($0.edit) : MarkdownText.code($0.edit.path)
    }
    return texts.isEmpty ? nil : (lines.allSatisfy(\.hasValue) ? "" : "Edit ") + list(texts)
  }

  private static func keys(_ lines: [Resolution.Line]) -> String? {
    let paths = lines.filter { !$0.hasValue }.map { MarkdownText.code($0.edit.path) }
    let examples = lines.filter(\.hasValue).map { line($0.edit) }
    let parts = [
      paths.isEmpty ? nil : "Then update \(list(paths)) in the spec.",
      examples.isEmpty
        ? nil
        : "\(paths.isEmpty ? "Then update the spec, for example with" : "Also set") \(list(examples)).",
    ].compactMap(\.self)
    return parts.isEmpty ? nil : parts.joined(separator: " ")
  }

  static func list(_ edits: [SpecEdit]) -> String { list(edits.map(line)) }

  private static func line(_ edit: SpecEdit) -> String {
    edit.change == .remove
      ? "no \(MarkdownText.code(edit.path))" : MarkdownText.code(edit.text)
  }

  private static func list(_ lines: [String]) -> String {
    Phrasing.subjects(unique(lines), limit: keyLimit) { $0 }
  }
}

extension CheckedFix {
  /// Whether this fix shows that the finding's advice does not work: the fix makes all the advised
  /// edits, but the finding remains.
  func refutes(_ finding: Finding) -> Bool {
    let edits = finding.resolution.edits
    return failure == .remains && !edits.isEmpty && Set(edits).isSubset(of: fix.edits)
  }
}

extension ResolutionKey {
  /// The verb that starts the instruction to the user.
  fileprivate var verb: String { self == .fact ? "Find out" : self == .test ? "Test" : "Decide" }

  /// A noun phrase for what the step needs from the user.
  var request: String {
    self == .fact
      ? "information from you" : self == .test ? "a test on your system" : "a decision from you"
  }
}
