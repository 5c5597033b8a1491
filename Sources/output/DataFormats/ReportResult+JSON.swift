import JSONDocument
import Knowledge
import Markup
import ReportModel
import TextFormatting

extension ReportedVerdict {
  var json: JSONValue {
    var object: JSONObject = ["status": .string(status.rawValue), "approved": .bool(isApproved)]
    if !unmet.isEmpty { object["accepted_unmet"] = texts(unmet) }
    return .object(object)
  }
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
      var object: JSONObject = [
        "topic": .string(decision.topic), "option": .string(decision.option),
        "title": plain(decision.title), "subjects": texts(decision.subjects),
        "to_implement": .bool(decision.isToImplement),
        "parameters": .array(decision.parameters.map(plain)), "reasons": .array(reasons),
        "alternative": plain(decision.alternative),
      ]
      object["question"] = decision.aspect.map { .string($0.rawValue) }
      object["open_key"] = decision.openKey.map(JSONValue.string)
      if !decision.figures.isEmpty {
        object["figures"] = .object(
          JSONObject(decision.figures.map { ($0.name, .double($0.value)) }))
      }
      return .object(object)
    }
    return ["decisions": .array(decisions)]
  }
}

private func texts(_ texts: [String]) -> JSONValue { .array(texts.map(JSONValue.string)) }
