import Analysis
import Checklist
import Diagnostics
import JSONDocument
import Knowledge
import Markup
import ReportBuilder

/// Renders the checklist as JSON, format version 1.
package struct ChecklistJSON {
  private let state: ChecklistState
  private let plan: ChecklistPlan?

  package init(_ state: ChecklistState, plan: ChecklistPlan? = nil) {
    (self.state, self.plan) = (state, plan)
  }

  /// Renders the checklist of the named system, whose spec is at `file`.
  ///
  /// `answersFile` is `nil` if answers are not saved. `failed` lists the items that make the
  /// command fail, each with the condition that it fails on.
  package func document(
    system: String, file: String, answersFile: String?,
    failed: [(gate: ChecklistGate, item: String)]
  ) -> JSONValue {
    [
      "dsdesign": 1, "system": ["name": .string(system), "file": .string(file)],
      "proposal": .bool(plan != nil), "answers_file": text(answersFile), "counts": counts,
      "failed": .array(
        failed.map { ["because": .string($0.gate.rawValue), "item": .string($0.item)] }),
      "items": items, "questions": .array(state.questions.map(question)),
    ]
  }

  private var counts: JSONValue {
    func count(_ condition: (ChecklistState.Entry) -> Bool) -> JSONValue {
      .int(Int64(state.count(condition)))
    }
    return [
      "yes": count { $0.answer == .yes }, "partly": count { $0.answer == .partly },
      "no": count { $0.answer == .no },
      "not_applicable": count { $0.answer == .notApplicable || $0.isImplicitlyNotApplicable },
      "unanswered": count { $0.answer == nil && $0.isOpen },
      "answered_by_spec": count { $0.isAnsweredBySpec },
      "stale": count(\.isStale),
      "overdue": count(state.isOverdue), "contradicted": count(\.isContradicted),
    ]
  }

  /// One object per item, in checklist order. The `review` command includes these too.
  package var items: JSONValue { .array(state.entries.map(item)) }

  private func question(_ entry: QuestionEntry) -> JSONValue {
    let (question, given) = (entry.question, entry.given)
    return [
      "id": .string(entry.id), "item": text(question.item), "question": .string(question.plainText),
      "otherwise": .string(question.plainOtherwise), "findings": strings(question.findings),
      "required": .bool(entry.isRequired), "answer": text(given?.answer?.rawValue),
      "note": text(given?.note), "owner": text(given?.owner), "due": text(given?.due?.description),
      "open": .bool(entry.isOpen), "stale": .bool(entry.isStale),
    ]
  }

  private func item(_ entry: ChecklistState.Entry) -> JSONValue {
    let prepared = entry.prepared
    let given = entry.given
    return [
      "id": .string(entry.id), "title": .string(prepared.item.title),
      "question": .string(prepared.item.asks), "shows": text(prepared.answer?.rawValue),
      "evidence": .array(prepared.evidence.map(evidence)),
      "planned": strings((plan?.entries(for: prepared) ?? []).map { MarkdownText.plain($0) }),
      "unsaid": .array(
        prepared.unsaid.map {
          [
            "asks": .string($0.asks), "fields": strings($0.paths), "subjects": strings($0.subjects),
          ]
        }),
      "exercises": .array(prepared.exercises.map(exercise)),
      "answer": text(given?.answer?.rawValue), "note": text(given?.note),
      "owner": text(given?.owner), "due": text(given?.due?.description),
      "answered": text(given?.answered?.description), "open": .bool(entry.isOpen),
      "stale": .bool(entry.isStale), "overdue": .bool(state.isOverdue(entry)),
      "contradicted": .bool(entry.isContradicted),
      "changes": .array(
        entry.changes.map {
          ["fact": text($0.path), "before": text($0.before), "now": text($0.now)]
        }),
      "sources": .array(
        prepared.item.sources.map { ["cite": .string($0.cite), "at": text($0.at)] }),
    ]
  }

  private func evidence(_ evidence: PreparedEvidence) -> JSONValue {
    [
      "answer": .string(evidence.answer.rawValue), "text": .string(evidence.text.sentence),
      "subjects": strings(evidence.subjects),
      "location": location(ChecklistLabels.location(of: evidence, plan)),
      "rule": text(evidence.rule?.id), "severity": text(evidence.rule?.severity.rawValue),
      "accepted": .bool(evidence.isAccepted),
    ]
  }

  private func exercise(_ exercise: PreparedExercise) -> JSONValue {
    [
      "kind": .string(exercise.subject.kind.rawValue), "subject": .string(exercise.subject.name),
      "others": strings(exercise.others), "expects": .string(exercise.expects.sentence),
      "verify": .string(exercise.verify.sentence),
    ]
  }

  private func location(_ location: SourceLocation?) -> JSONValue {
    guard let location else { return nil }
    let start = location.start
    let end = location.end
    return [
      "file": .string(location.file.name), "line": .int(Int64(start.line)),
      "column": .int(Int64(start.column)), "end_line": .int(Int64(end.line)),
      "end_column": .int(Int64(end.column)),
    ]
  }

  private func text(_ text: String?) -> JSONValue { text.map { .string($0) } ?? nil }

  private func strings(_ texts: [String]) -> JSONValue { .array(texts.map { .string($0) }) }
}
