import JSONDocument
import Knowledge
import Markup
import ReportModel
import TextFormatting

/// The members of the JSON report that are built from `ReportResult` rather than from the analysis.
extension ReportResult {
  /// The number of steps that `next_steps` describes in full. The same limit applies to the further
  /// steps that it lists only by title.
  private static let nextStepLimit = 3

  package var nextSteps: [String] {
    let urgent = plan.value.steps.filter { $0.findings.isEmpty || $0.severity >= .medium }
    guard !urgent.isEmpty else {
      return [
        verdict.value.isApproved || !system.hasSpec
          ? "No urgent problems. Go through the failure checklist before the next topology change."
          : "No step is urgent, but the verdict is \(verdict.value.code). See `requirements` and `questions`."
      ]
    }
    func listed(_ names: [String]) -> String { names.isEmpty ? "" : " (\(English.list(names)))" }
    let first = urgent.prefix(Self.nextStepLimit).map { step in
      let text = MarkdownText.plain(step.findings.isEmpty ? step.title : step.instruction)
      return "\(step.number == 1 ? "First" : "Then"): \(text)\(listed(step.rules))"
    }
    let rest = urgent.dropFirst(first.count).filter { !$0.findings.isEmpty }
    let names = rest.prefix(rest.count == Self.nextStepLimit + 1 ? rest.count : Self.nextStepLimit)
      .map {
        English.lowercasingFirst(MarkdownText.plain($0.title))
          + listed(Array($0.subjects.prefix(3)))
      }
    let more = rest.count > names.count ? ["\(rest.count - names.count) more"] : []
    return first
      + (rest.isEmpty
        ? [] : ["Most severe remaining findings: \((names + more).joined(separator: "; "))."])
  }
}

extension ReportedVerdict {
  var json: JSONValue { ["status": .string(code), "approved": .bool(isApproved)] }
}

extension ReportedRequirement {
  var json: JSONValue {
    var object: JSONObject = [
      "path": .string(path.joined(separator: ".")),
      "requirement": .string(CodeSpans.removed(from: text)), "result": .string(status.rawValue),
      "reason": .string(CodeSpans.removed(from: ([reason] + otherReasons).joined(separator: " "))),
      "accepted": .bool(isAccepted),
    ]
    object["basis"] = support.map { .string($0.basis) }
    object["subjects"] = support.map { texts($0.subjects) }
    object["finding"] = support?.finding.map(JSONValue.string)
    return .object(object)
  }
}

extension ReportedStep {
  var json: JSONValue {
    func text(_ text: String?) -> JSONValue { text.map(JSONValue.string) ?? .null }
    return [
      "step": JSONValue(number), "title": .string(title),
      "severity": text(findings.isEmpty ? nil : severity.rawValue),
      "subjects": texts(subjects), "findings": texts(findings.map(\.fingerprint)),
      "rules": texts(rules), "basis": text(grounds?.rawValue),
      "requirements": texts(requirements.map { $0.joined(separator: ".") }),
      "after": .array(after.map { JSONValue($0) }), "choice": text(choice),
      "do": .string(instruction), "edits": texts(edits), "needs": texts(needs),
      "cost": text(wholeCost),
      "test": text(test),
    ]
  }
}

extension FindingCounts {
  var json: JSONValue {
    var object: JSONObject = [:]
    for severity in Severity.allCases.reversed() {
      object[severity.rawValue] = JSONValue(self[severity])
    }
    object["to_verify"] = JSONValue(toVerify)
    object["accepted"] = JSONValue(accepted)
    object["suppressed"] = JSONValue(suppressed)
    return .object(object)
  }
}

extension ReportedApproach {
  var json: JSONValue {
    func plain(_ markdown: String?) -> JSONValue {
      markdown.map { .string(MarkdownText.plain($0)) } ?? .null
    }
    let decisions = decisions.map { decision -> JSONValue in
      let reasons = decision.reasons.map { kind, text -> JSONValue in
        ["kind": .string(kind.rawValue), "text": plain(text)]
      }
      return [
        "topic": .string(decision.topic), "option": .string(decision.option),
        "subjects": texts(decision.subjects), "to_implement": .bool(decision.isToImplement),
        "parameters": .array(decision.parameters.map(plain)), "reasons": .array(reasons),
        "alternative": plain(decision.alternative),
      ]
    }
    let stores = stores.map { store -> JSONValue in
      [
        "name": .string(store.name), "must_provide": .array(store.mustProvide.map(plain)),
        "examples": .array(
          store.examples.map { ["product": .string($0.product), "managed": .bool($0.isManaged)] }),
      ]
    }
    return ["decisions": .array(decisions), "stores": .array(stores)]
  }
}

private func texts(_ texts: [String]) -> JSONValue { .array(texts.map(JSONValue.string)) }
