import Expressions
import FactDefinitions
import Knowledge
import SystemGraph

/// Exposes each timing check (`Margin`) as a fact of the element that it checks.
struct MarginFacts {
  let base: FactBase
  let model: MarginModel

  static let fields = [
    RecordField(
      name: "margins", type: .list(.record("margin")),
      meaning: "What its timers, timeouts and probes tolerate, compared with what they must.")
  ]

  static let timerFields =
    fields + [
      RecordField(
        name: "tolerated_pause", type: .duration,
        meaning: "The longest process pause or clock skew that does not make it expire."),
      RecordField(
        name: "tolerated_misses", type: .int,
        meaning:
          "The number of consecutive renewals or heartbeats that can be lost; -1 if it expires even when none is."
      ),
      RecordField(
        name: "tolerated_outage", type: .duration,
        meaning: "The longest outage of the network or its store that does not make it expire."),
      RecordField(
        name: "safe_limit", type: .duration,
        meaning: "A TTL or timeout that satisfies all margins and the RTO, if a margin fails."),
      RecordField(
        name: "safe_interval", type: .duration, meaning: "The interval for `safe_limit`."),
      RecordField(
        name: "safe_misses", type: .int, meaning: "The number of intervals in `safe_limit`."),
      RecordField(
        name: "safe_deadline", type: .duration,
        meaning: "The renewal deadline for `safe_limit`, if the spec sets such a deadline."),
      RecordField(
        name: "timer_advice", type: .string,
        meaning: "Sentences that recommend the safe values; empty if all margins hold."),
    ]

  static let type = RecordType(
    name: "margin",
    fields: [
      RecordField(
        name: "kind", type: .string, unit: nil, meaning: "What is compared.",
        words: Margin.Kind.allCases.map(\.rawValue)),
      RecordField(
        name: "status", type: .string, unit: nil,
        meaning: "The outcome. It is unverified if the margin fails only for a reference value.",
        words: Margin.Status.allCases.map(\.rawValue)),
      RecordField(
        name: "violated", type: .bool,
        meaning:
          "The margin fails. Unknown if it is unverified, which makes a finding one to verify, unless another margin of the same timer is reported."
      ),
      RecordField(name: "sum", type: .string, meaning: "The comparison, as sentences."),
      RecordField(name: "value", type: .duration, meaning: "A value that satisfies the margin."),
      RecordField(
        name: "other", type: .string,
        meaning: "The store or service on the other side; empty if there is none."),
    ])

  func fill() {
    let graph = base.graph
    for lock in graph.coordination {
      let found = model.margins(of: lock)
      fill(lock, found)
      if lock.store?.declaresRenewDeadline == true, let deadline = found?.adjusted?.deadline {
        lock.record.set("safe_deadline", .duration(deadline.roundedUp))
      }
    }
    for detector in graph.detections { fill(detector, model.margins(of: detector)) }
    fill(graph.operations) { model.margins(of: $0) }
    fill(graph.services) { model.margins(of: $0) }
    fill(graph.stores) { model.margins(of: $0) }
    fill(graph.data) { model.margins(of: $0) }
  }

  private func fill<Part: Node>(_ nodes: [Part], _ margins: (Part) -> [Margin]) {
    guard let index = nodes.first?.record.type.index(of: "margins") else { return }
    for node in nodes { node.record.values[index] = records(margins(node), of: node) }
  }

  private func fill(_ node: Node, _ found: TimerMargins?) {
    let record = node.record
    record.set("margins", records(found?.margins ?? [], of: node, isTimer: true))
    record.set("timer_advice", .string(found?.advice ?? ""))
    guard let found else { return }
    base.timers.append(found)
    record.set("tolerated_pause", .duration(found.timer.pause))
    if let toleratedLosses = found.timer.toleratedLosses {
      record.set("tolerated_misses", .count(toleratedLosses))
    }
    if let outage = found.timer.outage { record.set("tolerated_outage", .duration(outage)) }
    guard let safe = found.adjusted, let interval = safe.interval else { return }
    record.set("safe_limit", .duration(safe.limit))
    record.set("safe_interval", .duration(interval))
    record.set("safe_misses", .count(Int((safe.limit / interval).rounded())))
  }

  private func records(_ margins: [Margin], of node: Node, isTimer: Bool = false) -> Value {
    // Report at most one finding per timer. That finding lists every failed check, including checks
    // that fail only on an assumed value, so those checks need no finding of their own.
    var isReported = isTimer && margins.contains { $0.status == .violated }
    return .records(
      margins.map { margin in
        let name = margin.kind.rawValue + (margin.other.map { ".\($0)" } ?? "")
        let record = Expressions.Record(
          type: Self.type, path: "\(node.record.path).margins.\(name)")
        record.set("kind", .string(margin.kind.rawValue))
        record.set("status", .string(margin.status.rawValue))
        record.set("sum", .string(margin.sum))
        record.set("other", .string(margin.other ?? ""))
        if let value = margin.value { record.set("value", .duration(value)) }
        if let presumption = margin.presumption, !isReported {
          isReported = isTimer
          base.marginPresumptions[ObjectIdentifier(record)] = presumption
        } else {
          record.set("violated", .bool(margin.status == .violated))
        }
        return record
      })
  }
}

extension FactBase {
  /// Finds an `unverified` margin that would make a rule match if it were violated, and returns the
  /// assumption behind that margin.
  ///
  /// - Parameter holds: Evaluates the rule's condition with one unknown fact set to a given value.
  func marginPresumption(among unknown: UnknownFacts, holds: (Supposition) -> Bool) -> Presumption?
  {
    guard !marginPresumptions.isEmpty else { return nil }
    for fact in unknown.facts {
      guard let presumption = marginPresumptions[ObjectIdentifier(fact.record)] else { continue }
      if holds(Supposition(fact, is: .bool(true))) { return presumption }
    }
    return nil
  }
}
