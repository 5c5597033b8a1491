import Analysis
import Diagnostics
import Expressions
import Knowledge
import Markup

/// Writes the text of a finding's fix, together with its cost, the edits to the spec and the
/// product commands that apply it.
struct ChangeWriter {
  let report: Report
  let prose: Prose
  /// Whether to leave out explanations and alternatives.
  var isBrief = false
  var makesPatches = false

  /// The maximum size in bytes of a spec for which a patch is generated. Generating a patch parses
  /// the spec again.
  private static let patchLimit = 64 * 1024

  private var analysis: Analysis { report.analysis }

  /// Whether the changes are applied to a copy of the spec.
  var editsSpec: Bool {
    makesPatches && report.hasSpec && analysis.facts.file.bytes.count <= Self.patchLimit
  }

  /// - Parameters:
  ///   - findings: Findings that one fix serves.
  ///   - namesSubject: Whether the advice must say which subject it is for.
  func change(for findings: [Finding], namesSubject: Bool) -> PresentedFinding.Change {
    let finding = findings.first { $0.violation?.fix != nil } ?? findings[0]
    let settings = RemedyText.settings(finding)
    var change: PresentedFinding.Change
    let edits: [SpecChange]
    // The model checker's fix takes the place of the rule's advice, so the two cannot disagree.
    if let verified = finding.violation?.fix {
      edits = verified.lines.compactMap(SpecChange.init(line:))
      change = .init(
        advice: ViolationSections.markdown(verified.fix.summary), cost: cost(of: edits))
      change.verifiedStates = verified.states
    } else if !settings.isEmpty {
      edits = settings.map {
        .init(path: ["stores", $0.store, "settings", $0.setting], value: $0.to)
      }
      let costs = settings.compactMap(\.cost).prefix(isBrief ? 1 : .max).map {
        shortened(MarkdownText.sentence($0))
      }
      change = .init(
        advice: "\(Phrasing.capitalized(RemedyText.changes(settings, isBrief: isBrief))).",
        cost: costs.isEmpty ? nil : costs.joined(separator: " "))
    } else {
      edits = advisedEdits(findings)
      let cost = analysis.knowledge.costOfFix([finding.rule.id]).map(MarkdownText.sentence)
      change = .init(advice: advice(finding), cost: cost ?? self.cost(of: edits))
    }
    if change.verifiedStates == nil { change.advice = cautioned(change.advice, for: finding) }
    if settings.isEmpty {
      change.advice = addressed(change.advice, to: findings, namesSubject: namesSubject)
    }
    change.snippets = ProductSnippets(analysis: analysis).snippets(for: edits, of: finding.subject)
    guard report.hasSpec else { return change }
    change.edits = finding.violation?.fix?.lines ?? edits.map(\.line)
    if editsSpec, !change.edits.isEmpty {
      let isComputed = change.verifiedStates != nil || !settings.isEmpty
      change.fix = isComputed ? finding.fix : SpecChange.fix(edits, in: report.documents.value)
      change.patch = change.fix.flatMap(SpecPatch.text)
    }
    return change
  }

  private func shortened(_ text: String) -> String { isBrief ? Sentences.first(text) : text }

  /// The rule's advice, with replacements if the product cannot be configured to follow it.
  private func advice(_ finding: Finding) -> String {
    let whole = prose.full(finding.instead)
    let advice = isBrief ? Sentences.instruction(whole) : whole
    let products = replacements(finding).map { MarkdownText.inline($0.name) }
    guard !products.isEmpty else { return advice }
    let store = MarkdownText.code(finding.subject.name)
    var sentences = Sentences.split(whole)
    sentences.insert(
      "Suitable products include \(Phrasing.joined(Array(products.prefix(2)))).", at: 1)
    return "No setting of \(store) prevents this. " + sentences.joined(separator: " ")
  }

  /// The products that can take a store's place without a redesign: those of the same family, or
  /// any broker for a queue.
  private func replacements(_ finding: Finding) -> [ProductRecommendation] {
    guard finding.subject.kind == .store, let products = finding.remedy?.products,
      case .string(let name)? = finding.subject.record["product"]
    else { return [] }
    if case .string("broker")? = finding.subject.record["role"] { return products }
    let family = analysis.knowledge.product(named: name)?.family
    return products.filter { analysis.knowledge.product(id: $0.id)?.family == family }
  }

  /// Returns the spec edits that the findings' rules advise. If several edits set the same key, the
  /// first edit is used.
  private func advisedEdits(_ findings: [Finding]) -> [SpecChange] {
    guard report.hasSpec else { return [] }
    let subject = findings[0].subject
    if let product = replacements(findings[0]).first {
      return SpecChange.replacing(subject.name, with: product, in: analysis)
    }
    var seen: Set<[String]> = []
    return findings.prefix(6).flatMap { SpecChange.advised(for: $0, in: analysis) }
      .filter { seen.insert($0.path).inserted }
  }

  private func cost(of edits: [SpecChange]) -> String? {
    let keys = edits.flatMap { edit in edit.value.map { ["\(edit.key): \($0)", edit.key] } ?? [] }
    return analysis.knowledge.costOfFix(keys).map(MarkdownText.sentence)
  }

  /// Returns the advice combined with the rule's caution. The caution comes first if it is a
  /// precondition.
  private func cautioned(_ advice: String, for finding: Finding) -> String {
    guard let template = finding.rule.caution else { return advice }
    let text = shortened(prose.full(template, analysis.facts.bindings(finding.subject)))
    if text.isEmpty || advice.contains(text) { return advice }
    guard text.hasPrefix("First ") else { return "\(advice) \(text)" }
    let sentences = Sentences.split(text)
    let note = makesPatches && report.hasSpec ? " (not in the patch)." : "."
    return (["\(sentences[0].trimmingSuffix("."))\(note)"] + sentences.dropFirst()).joined(
      separator: " ")
      + " Then, \(MarkdownText.lowercasingFirst(advice))"
  }

  /// Returns the advice, extended with the names of the subjects that it applies to but does not
  /// mention.
  private func addressed(_ advice: String, to findings: [Finding], namesSubject: Bool) -> String {
    let first = findings[0]
    var seen: Set = [first.subject.name]
    let others = findings.filter { !$0.hasCause(of: first) && !first.hasCause(of: $0) }
      .map(\.subject.name).filter { seen.insert($0).inserted }.map(MarkdownText.code)
      .filter { !advice.contains($0) }
    let subject = MarkdownText.code(first.subject.name)
    let isNamed = advice.contains(subject) || first.subject.kind == .system
    let text =
      isNamed || !namesSubject && others.isEmpty
      ? advice : "For \(subject), \(MarkdownText.lowercasingFirst(advice))"
    guard !others.isEmpty else { return text }
    let names = Phrasing.subjects(others, limit: 3, style: { $0 })
    // If the instruction changes another component, the other subjects are not what must change.
    let instruction = Sentences.first(text)
    guard instruction.contains("`"), !instruction.contains(subject) else {
      return "\(text) Do the same for \(names)."
    }
    return "\(text) The problem also affects \(names)."
  }
}
