import Diagnostics
import Knowledge
import SystemModel
import YAMLDocument

/// Tests a rule's advice by applying its edits to the example spec that triggers the rule.
struct ResolutionCheck {
  let finding: Finding
  let analysis: Analysis
  let example: YAMLNode

  /// The defects of the advice, each as a clause for an error message.
  var problems: [String] {
    let remedies = (finding.choice?.options.map(\.advice) ?? finding.advice).map(\.text).filter {
      !$0.isLiteral
    }
    guard finding.choice == nil else {
      return remedies.flatMap { problems(of: $0, mayRelax: true) }
    }
    let advice =
      [finding.ruleAdvice]
      + (remedies.isEmpty || remedies.count < finding.advice.count ? [] : [finding.instead])
    return advice.flatMap { problems(of: $0, mayRelax: false) }
  }

  private func problems(of advice: BoundText, mayRelax: Bool) -> [String] {
    let resolution = Resolution(advice)
    if let edit = resolution.edits.first(where: {
      $0.isReserved(in: analysis.description) && !(mayRelax && $0.isRequirement)
    }) {
      return ["only the user can state '\(edit.text)', so it belongs under 'record'"]
    }
    let lines = resolution.needs.flatMap(\.record)
    if let line = lines.first(where: { !$0.edit.hasKnownPath }) {
      return ["a spec has no key '\(line.edit.path)'"]
    }
    guard resolution.edits.isEmpty else { return problems(applying: resolution.edits) }
    if lines.isEmpty {
      return advice.annotations.isEmpty ? [] : ["neither 'edit' nor 'record' gives a valid line"]
    }
    return lines.allSatisfy(\.hasValue) ? problems(applying: lines.map(\.edit)) : []
  }

  private func problems(applying edits: [SpecEdit]) -> [String] {
    let text = "'\(edits.map(\.text).joined(separator: "; "))'"
    let file = SourceFile(name: "example", text: YAMLText.flow(YAMLValue(example)))
    guard let after = analysis.evaluating(SpecEditor(file).applying(edits)) else {
      return ["\(text) gives an invalid spec"]
    }
    return after.findings.contains { $0.fingerprint == finding.fingerprint }
      ? ["\(text) leaves the finding open"] : []
  }
}
