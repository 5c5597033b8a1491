import Diagnostics

/// A reference either to the call that one step makes or to the successful completion of an
/// operation. In `caused_by`, it names what triggers a webhook. In `confirms`, it names the call
/// whose outcome a status lookup queries.
package struct CallReference: Hashable, Sendable {
  package let operation: Int
  /// The index in the operation's `steps`.
  package let step: Int?

  /// Resolves `OPERATION` or `OPERATION.STEP`. Both names can contain dots.
  package init?(_ text: String, in spec: SystemDescription) {
    if let operation = spec.operations.position(of: text) {
      (self.operation, step) = (operation, nil)
      return
    }
    for dot in text.indices.prefix(Limits.nameBytes + 1) where text[dot] == "." {
      guard let operation = spec.operations.position(of: String(text[..<dot])),
        let step = spec.operations[operation].value.steps.values.firstIndex(where: {
          $0.name.value == text[dot...].dropFirst()
        })
      else { continue }
      (self.operation, self.step) = (operation, step)
      return
    }
    return nil
  }

  /// Checks that each `caused_by` entry names a call to the webhook's sender, and that each
  /// `confirms` entry names a call to the service that the lookup queries.
  static func check(
    _ operation: Operation, in spec: SystemDescription, reportingTo reader: inout DescriptionReader
  ) {
    if let first = operation.causedBy.items.first {
      let senders = operation.calledBy.values.filter {
        spec.services[$0.text]?.value.external?.value == true
      }
      if senders.isEmpty {
        reader.report(
          "`caused_by` applies only to a webhook", at: first.span,
          help:
            "list its external sender under `called_by`, or order two operations with `not_before`")
      } else {
        check(operation.causedBy, call: senders, in: spec, &reader)
      }
    }
    for step in operation.steps.values {
      guard let first = step.confirms.items.first else { continue }
      guard step.lookup?.value == true, let callees = step.calls?.value.services, !callees.isEmpty
      else {
        reader.report(
          "`confirms` applies only to a lookup", at: first.span,
          help: "give the step `calls` and `lookup: true`")
        continue
      }
      check(step.confirms, call: callees.map(\.value), in: spec, &reader)
    }
  }

  private static func check(
    _ entries: StatedList<String>, call services: [ServiceName], in spec: SystemDescription,
    _ reader: inout DescriptionReader
  ) {
    for entry in entries.items {
      let calls = CallReference(entry.value, in: spec)?.calls(in: spec)
      guard calls?.contains(where: services.contains) != true else { continue }
      let (name, service) = (clipped(entry.value), clipped(services[0].text))
      reader.report(
        calls == nil
          ? "no operation or step is named '\(name)'" : "'\(name)' does not call '\(service)'",
        at: entry.span, help: "name a call to '\(service)' as OPERATION.STEP or OPERATION")
    }
  }

  private func calls(in spec: SystemDescription) -> [ServiceName] {
    let caller = spec.operations[operation].value
    guard let step else { return caller.allCalls.map(\.value) }
    let listed = caller.steps.values[step]
    return listed.lookup?.value == true ? [] : listed.calls?.value.services.map(\.value) ?? []
  }
}
