import Testing
import Verification

/// Failed calls, the steps that handle them, and retries.
struct OutcomeTests {
  private func gifts(_ operations: String...) -> String {
    """
    services: {shop: {external: true, idempotency_keys: false}, mail: {external: true, idempotency_keys: false}}
    stores: {db: {product: postgresql}, jobs: {product: sqs}}
    data:
      gift: {store: db, class: order, states: {new: [buying], buying: [bought, failed, unknown, later], later: [buying]}, transient: [buying, later]}
      points: {store: db, class: money}
    operations:
      \(operations.joined(separator: "\n  "))
    """
  }

  private func buy(_ handlers: String, _ keys: String = "progress: durable,") -> String {
    "buy: {\(keys) steps: [{do: claim, writes: {gift: {from: new, to: buying}}}, {do: order, calls: shop}, "
      + "{do: record, writes: {gift: {from: buying, to: bought}}}, \(handlers)]}"
  }

  private static func mark(_ when: String, _ state: String) -> String {
    "{do: \(when)-\(state), when: \(when), writes: {gift: {from: buying, to: \(state)}}}"
  }

  @Test(arguments: [
    (mark("error", "failed"), Expected.stated),
    (mark("rejected", "failed") + "," + mark("timeout", "failed"), .stated),
    (mark("rejected", "failed") + "," + mark("timeout", "bought"), .stated),
    (mark("rejected", "failed") + "," + mark("timeout", "unknown"), .holds),
    (
      "{do: ask, when: timeout, calls: shop, lookup: true}," + mark("timeout", "bought") + ","
        + mark("rejected", "failed"), .holds
    ),
  ])
  func `a timeout is neither a rejection nor a success`(handlers: String, expected: Expected) throws
  {
    let sweep =
      "sweep: {polls: {data: gift, state: buying, older_than: 1h}, steps: [{do: ask, calls: shop, lookup: true}, "
      + "{do: record, writes: {gift: {from: buying, to: bought}}}, \(Self.mark("rejected", "failed"))]}"
    let text = gifts(buy(handlers, "duration: 5s,"), sweep)
    #expect(try result(.atomicity, "buy", in: text) == expected)
  }

  @Test(arguments: [("order", Expected.holds), ("tell", .stated), ("[order, tell]", .stated)])
  func `an error step handles only the steps that it names`(steps: String, expected: Expected)
    throws
  {
    let operation =
      "buy: {steps: [{do: claim, writes: {gift: {from: new, to: buying}}}, {do: order, calls: shop}, "
      + "{do: record, writes: {gift: {to: bought}}}, {do: tell, calls: mail}, "
      + "{do: fail, when: error, of: \(steps), writes: {gift: {to: failed}}}]}"
    #expect(try result(.legalTransition, "gift", in: gifts(operation)) == expected)
  }

  @Test(arguments: [("later", Expected.stated), ("[later, buying]", .holds)])
  func `an expected error leaves the fault for the retry path`(states: String, expected: Expected)
    throws
  {
    let postpone =
      "{do: wait, when: error, writes: {gift: {from: buying, to: later}}, publishes: {Again: {to: jobs, via: outbox}}}"
    let again =
      "again: {consumes: {Again: jobs}, steps: [{do: claim, writes: {gift: {from: \(states), to: buying}}}, "
      + "{do: record, writes: {gift: {from: buying, to: bought}}}]}"
    #expect(try result(.noStuckState, "gift", in: gifts(buy(postpone), again)) == expected)
  }

  @Test(arguments: [("increment", Expected.holds), ("decrement", .stated)])
  func `a compensation is judged by its effect`(update: String, expected: Expected) throws {
    let operation =
      "spend: {progress: durable, steps: [{do: take, writes: {points: {update: decrement}}}, "
      + "{do: order, calls: shop, on_timeout: reconcile}, {do: refund, when: error, writes: {points: {update: \(update)}}}]}"
    #expect(try result(.atomicity, "spend", in: gifts(operation)) == expected)
  }

  @Test(arguments: [("", Expected.holds), ("reverses: false,", .stated)])
  func `a call in an error step is a reversal unless it says otherwise`(
    key: String, expected: Expected
  )
    throws
  {
    let operation =
      "spend: {progress: durable, steps: [{do: order, calls: shop, on_timeout: reconcile}, {do: take, writes: points}, "
      + "{do: cancel, when: error, of: take, \(key) calls: shop}]}"
    #expect(try result(.atomicity, "spend", in: gifts(operation)) == expected)
  }

  @Test(arguments: [("", Expected.stated), ("tolerates: loss,", .holds)])
  func `an ignored error skips only its step`(key: String, expected: Expected) throws {
    let operation =
      "spend: {progress: durable, steps: [{do: tell, calls: mail, on_error: ignore, \(key) on_timeout: reconcile}, {do: take, writes: points}]}"
    let report = try verify(spec(gifts(operation)))
    let check = try report.check(.atomicity, "spend")
    #expect(Expected(check) == expected)
    #expect(check.violation.map { $0.kind == .swallowedError } ?? true)
  }

  @Test(arguments: [
    ("retries: {attempts: 3, by: operation}", Expected.stated),
    ("retries: {attempts: 3, by: caller}", .holds), ("retries: 2, timeout: 9s", .holds),
    ("retries: 2", .presumed),
  ])
  func `a caller's retry stops at the claim, and the operation's own does not`(
    keys: String, expected: Expected
  ) throws {
    let operation =
      "buy: {\(keys), idempotent: false, steps: [{do: claim, writes: {gift: {from: new, to: buying}}}, {do: order, calls: shop}]}"
    #expect(try result(.atMostOnce, "buy", in: gifts(operation)) == expected)
  }

  @Test(arguments: [("", Expected.stated), (mark("exhausted", "failed"), .holds)])
  func `the last delivery runs the steps for exhausted retries`(handler: String, expected: Expected)
    throws
  {
    let operation =
      "buy: {consumes: {Buy: {from: jobs, dead_letter: false}}, retries: 3, steps: ["
      + "{do: claim, writes: {gift: {from: [new, buying], to: buying}}}, {do: order, calls: shop}, "
      + "{do: record, writes: {gift: {from: buying, to: bought}}}, \(handler)]}"
    #expect(try result(.noStuckState, "gift", in: gifts(operation)) == expected)
  }

  private func checkout(_ refund: String, _ keys: String = "") -> String {
    """
    services: {card: {external: true, idempotency_keys: true}}
    stores: {db: {product: postgresql}}
    data: {sale: {store: db, class: order, invariants: [unique]}}
    coordination: {cart: {store: db, scope: session}}
    operations:
      close:
        {\(keys) progress: durable, steps: [
          {do: look, reads: {sale: {state: absent}}},
          {do: add, writes: {sale: {update: insert}}, guard: unique-index, undo: remove},
          {do: capture, calls: card, idempotency_key: {name: id, per: sale}},
          {do: refund, \(refund), calls: card}]}
    """
  }

  @Test func `a run that loses a race reverses the call of the winner`() throws {
    let report = try verify(spec(checkout("when: error")))
    let violation = try #require(report.check(.atomicity, "close").violation)
    #expect(violation.faults == 0)
    #expect(
      report.explain(violation).message.contains("`refund` reverses the `capture` call to `card`"))
  }

  @Test(arguments: [("error", Expected.stated), ("after-undo", .holds)])
  func `a step after the compensations sees their effect`(when: String, expected: Expected) throws {
    let text = checkout("when: \(when), reads: {sale: {state: absent}}", "holds: cart,")
    #expect(try result(.atomicity, "close", in: text) == expected)
  }

  @Test(arguments: [(", undo: cancel", Expected.holds), ("", .presumed)])
  func `a compensation reverses a call that is keyed by entity`(undo: String, expected: Expected)
    throws
  {
    let text = """
      services:
        rental: {external: true, idempotency_keys: true}
        hotel: {external: true, idempotency_keys: true}
        airline: {external: true, idempotency_keys: true}
      stores: {db: {product: postgresql}}
      data: {trip: {store: db, states: {pending: [confirmed]}}}
      operations:
        book:
          progress: durable
          guard: single-writer
          steps:
            - {do: car, calls: rental, idempotency_key: {name: id, per: trip}, undo: release}
            - {do: room, calls: hotel, idempotency_key: {name: id, per: trip}\(undo)}
            - {do: seat, calls: airline, idempotency_key: {name: id, per: trip}}
            - {do: close, writes: {trip: {to: confirmed}}, retriable: true}
      """
    #expect(try result(.atomicity, "book", in: text) == expected)
  }

  @Test(arguments: [("done", Expected.stated), ("failed", .holds)])
  func `an error step must not mark failed work as done`(state: String, expected: Expected) throws {
    let text = """
      stores: {db: {product: postgresql}, jobs: {product: sqs}}
      data: {plan: {store: db}, task: {store: db, states: {new: [done, failed], failed: [done]}}}
      operations:
        apply:
          consumes: {Changed: jobs}
          steps:
            - {do: look, transaction: a, reads: {task: {state: [new, failed]}}}
            - {do: change, writes: plan}
            - {do: record, writes: {task: {to: done}}}
            - {do: note, when: error, writes: {task: {to: \(state)}}}
      """
    #expect(try result(.noLostMessage, "apply", in: text) == expected)
  }
}
