import Diagnostics
import JSONDocument
import ProtocolModel
import ProtocolTesting

/// The result of a protocol test as JSON.
package struct TestJSON {
  private let report: TestReport

  package init(_ report: TestReport) { self.report = report }

  package var value: JSONValue {
    let scripted = report.scripts.compactMap { script in
      script.counterexample.map { violation($0, in: script.schedule.name) }
    }
    let faults = report.coverage.faultCounts.map { (key: $0.name, value: JSONValue($0.count)) }
    return [
      "file": .string(report.file.source.name), "passed": .bool(report.passes),
      "summary": .string(TestText(report, width: .max).headline),
      "seed": JSONValue(report.seed), "schedules": JSONValue(report.coverage.schedules),
      "faults": .object(JSONObject(faults)),
      "violations": .array(
        scripted + (report.counterexample.map { [violation($0, in: nil)] } ?? [])),
      "scripted": .array(report.scripts.map(script)),
      "never_happened": .array(report.neverHappened.map { .string($0.name) }),
      "not_covered": .array(
        report.gaps.map {
          [
            "line": line($0.step.span), "kind": .string($0.kind.rawValue),
            "text": .string($0.step.text),
          ]
        }),
      "mutations": report.mutants.map { .array($0.map(mutant)) } ?? .null,
    ]
  }

  private func line(_ span: SourceSpan) -> JSONValue {
    JSONValue(report.file.location(span).start.line)
  }
  private func optional(_ text: String?) -> JSONValue { text.map(JSONValue.string) ?? .null }

  private func violation(_ counterexample: TestReport.Counterexample, in schedule: String?)
    -> JSONValue
  {
    let events = counterexample.trace.map { event -> JSONValue in
      [
        "time_ms": JSONValue(event.time), "kind": .string(event.kind.rawValue),
        "run": optional(event.run?.description),
        "target": optional(event.target), "text": .string(event.text),
      ]
    }
    return [
      "name": .string(counterexample.violation.name), "line": line(counterexample.violation.span),
      "schedule": optional(schedule),
      "evidence": .array(counterexample.violation.evidence.map(JSONValue.string)),
      "trace": .array(events),
      "mermaid": .string(TraceDiagram(counterexample.trace, databases: []).mermaid),
      "script": counterexample.script.map { .array($0.map(JSONValue.string)) } ?? .null,
    ]
  }

  private func script(_ script: TestReport.Script) -> JSONValue {
    [
      "name": .string(script.schedule.name), "passed": .bool(script.counterexample == nil),
      "notes": .array(script.notes.map { ["line": line($0.span), "text": .string($0.text)] }),
    ]
  }

  private func mutant(_ mutant: TestReport.Mutant) -> JSONValue {
    [
      "line": line(mutant.mutation.span), "kind": .string(mutant.mutation.kind.rawValue),
      "text": .string(mutant.mutation.text),
      "result": .string(mutant.result.status), "detail": optional(mutant.result.detail),
    ]
  }
}
