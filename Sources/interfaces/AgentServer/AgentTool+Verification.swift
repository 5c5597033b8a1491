import DSDesignKit
import Design
import JSONDocument
import ReportBuilder
import Verification

extension AgentTool {
  /// The maximum numbers of causes and checks to list. The rest are only counted.
  private static let causeLimit = 8
  private static let checkLimit = 60

  static let verify = AgentTool(
    name: "verify",
    purpose: """
      Model checks a spec: explores interleavings of its operations with crashes, retries, \
      duplicates and replica lag. Returns every check with its result and bound, and each violation \
      with its trace and a fix that passes the same search.
      """,
    parameters: Parameter.specInput
  ) { arguments, workspace in
    let input = try workspace.input(arguments)
    let (report, warnings) = try workspace.call(on: input) { try workspace.session.verify($0) }
    let causes = report.checkedCauses(of: Array(report.violations.prefix(checkLimit)))
      .prefix(causeLimit)
    let violations = causes.map { cause -> JSONValue in
      let violation = cause.violations[0]
      let explanation = report.explain(violation)
      return .record([
        "checks": .texts(cause.checks),
        "basis": .string(violation.basis.rawValue), "what": .string(explanation.message),
        "trace": .texts(explanation.trace.events.map(\.text) + [explanation.trace.outcome]),
        "assumes": .texts(explanation.assumptions),
        "if_protected_write": .texts(explanation.settledBy.map(\.text)),
        "fix": cause.advice.map(JSONValue.string) ?? .null,
        "verified_edits": .texts(cause.fix?.edits.map(\.text) ?? []),
      ])
    }
    let failing = report.checks.filter { $0.result != .holds }
    let checks = (failing + report.checks.filter { $0.result == .holds }).prefix(checkLimit).map {
      "\($0.property.rawValue) \($0.subject): \($0.result.rawValue) (\($0.states) states; \($0.bound.text))"
    }
    return ToolResult(
      guide:
        "A check holds only within its bound, and only if the code matches the spec. A violation "
        + "with the basis `presumed` is one to verify: it assumes that an unspecified protection is missing; look for it in the code.",
      data: [
        "summary": .string(Coverage(report).totals), "warnings": .string(warnings.text),
        "violations": .array(violations), "checks": .texts(checks),
        "not_checked": .texts(report.gaps),
      ])
  }
}
