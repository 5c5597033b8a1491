/// Generates new systems with business logic from a seed: states, steps, jobs, webhooks and calls.
package enum WorkflowGenerator {
  package static func spec(seed: Int) -> String {
    var pick = Picker(seed: seed)
    let start = pick(
      "writes: {tasks: {update: insert}}",
      "reads: [totals], writes: {tasks: {update: insert}, totals: {}}, calls: [partner]",
      "writes: {tasks: {update: insert}}, calls: [partner, mailer]",
      "writes: {tasks: {update: insert}, files: {}}",
      """
      steps: [{do: call, calls: partner}, {do: save, writes: {tasks: {update: insert}, totals: {update: increment}}}]
      """,
      """
      steps: [{do: save, writes: {tasks: {update: insert}}}, {do: call, calls: partner}, \
      {do: note, when: rejected, writes: {tasks: {to: dropped}}}]
      """)
    let finish = pick(
      "called_by: [partner]", "every: 1m, polls: {data: tasks, state: open}, calls: [mailer]",
      "every: 1h, polls: {data: tasks, state: open, older_than: 1d}", "rate: 2/s")
    let needs = pick("", "atomicity: eventual", "exactly_once: true", "latency: {p99: 500ms}")
    return """
      dsdesign: 1
      system: {name: Generated, stage: greenfield}
      constraints: {managed_only: true\(pick("", ", budget: 5000"))}
      requirements: {survive: zone\(pick("", ", data_loss: none", ", availability: 99.9%"))}
      topology: {regions: {eu: {zones: [a, b, c], provider: "aws:eu-west-1"}}}
      services:
        partner: {external: true, idempotency_keys: \(pick("true", "false"))\(pick("", ", rate_limit: 50/s"))}
        mailer: {external: true, latency: {p99: 1s}}
      data:
        tasks:
          {class: order, states: {open: [done, dropped]}\(pick("", ", transient: [open]", ", transient: [open], expires_after: 10m"))}
        totals: {class: money\(pick("", ", invariants: [non-negative]"))\(pick("", ", keep_for: 7y, size: 10GB"))}
        files: {class: blob}
      operations:
        start: {\(start), rate: 5/s\(pick("", ", repeated_by_users: true")), requirements: {\(needs)}}
        finish: {\(finish), writes: {tasks: {\(pick("", "from: open, "))to: done}}}
        look: {reads: [tasks, totals, files], rate: 50/s, requirements: {\(pick("", "staleness: 30s"))}}

      """
  }
}
