import Diagnostics

/// Validates the keys that say how an operation handles the outcomes of its steps.
struct OutcomeChecks {
  let description: SystemDescription
  let operation: Operation

  func check(reportingTo reader: inout DescriptionReader) {
    lazy var regular = Set(operation.steps.values.filter { $0.when == nil }.map(\.name.value))
    for step in operation.steps.values {
      checkCall(of: step, &reader)
      checkCondition(of: step, &reader)
      for name in step.handledSteps.items
      where !regular.contains(name.value) && !reader.isOverLimit() {
        reader.report(
          "the operation has no regular step '\(clipped(name.value))'", at: name.span,
          help: Spelling.nearest(to: name.value, among: regular.sorted()).map {
            "did you mean '\(clipped($0))'?"
          } ?? "name a step that has no `when`")
      }
    }
  }

  private func checkCall(of step: Step, _ reader: inout DescriptionReader) {
    let keys = [
      ("on_timeout", step.onTimeout?.keySpan), ("lookup", step.lookup?.keySpan),
      ("reverses", step.reverses?.keySpan), ("hit_ratio", step.hitRatio?.keySpan),
    ]
    for case (let key, let span?) in keys where step.calls == nil {
      reader.warn(
        "`\(key)` has no effect on a step that calls no service", at: span,
        help: "move it to the step that has `calls`")
    }
    if let reverses = step.reverses, reverses.value, step.lookup?.value == true {
      reader.report(
        "a lookup cannot reverse a call", at: reverses.keySpan,
        help: "use one step for the lookup and another for the reversal")
    }
    let question =
      step.lookup?.value == true
      ? step.lookup?.span : step.onTimeout?.value == .reconcile ? step.onTimeout?.span : nil
    guard let question else { return }
    for callee in step.calls?.value.services ?? []
    where description.services[callee.value.text]?.value.statusLookup?.value == false {
      reader.report(
        "'\(clipped(callee.value.text))' offers no status lookup", at: question,
        help:
          "use `on_timeout: escalate`, or record the unknown outcome in a step with `when: timeout`"
      )
    }
  }

  private func checkCondition(of step: Step, _ reader: inout DescriptionReader) {
    guard let when = step.when else {
      guard let span = step.handledSteps.span else { return }
      return reader.report(
        "`of` needs `when`", at: span, help: "add `when: error`, `rejected` or `timeout`")
    }
    if when.value == .exhausted, operation.retries?.value.maxElapsed == nil,
      (operation.retries?.value.attempts?.value ?? .unbounded) == .unbounded
    {
      reader.warn(
        "the step never runs, because the attempts are not limited", at: when.span,
        help: "add `retries: {attempts: 3}` to the operation")
    }
  }
}
