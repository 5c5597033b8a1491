import Testing

@testable import Verification

/// Each spec keeps a property, and violates it after one change.
@Suite struct SoundPairTests {
  struct Pair: CustomTestStringConvertible {
    let name: String
    let property: Property
    let subject: String
    let body: String
    let mutation: (old: String, new: String)

    var testDescription: String { name }
  }

  private static let header = """
    topology: {regions: {r: {zones: [a, b]}}}
    services: {bank: {external: true}, cards: {external: true, idempotency_keys: true}}
    stores: {db: {product: postgresql, replicas: [r/a, r/b]}, jobs: {product: sqs}}

    """

  @Test(arguments: pairs)
  func `only the mutant violates the property`(pair: Pair) throws {
    let id = Check.ID(property: pair.property, subject: pair.subject)
    let sound = try verify(spec(Self.header + pair.body)).checks.first { $0.id == id }
    #expect(sound?.result ?? .holds == .holds)
    let mutant = pair.body.replacing(pair.mutation.old, with: pair.mutation.new)
    #expect(
      try verify(spec(Self.header + mutant)).check(pair.property, pair.subject).result == .violated)
  }

  @Test func `a finding that depends on the cause of a webhook is to verify`() throws {
    let pair = try #require(Self.pairs.first { $0.name == "a webhook of the later call" })
    let results = try ["caused_by: pay.quote, ", ""].map {
      try result(
        .legalTransition, "wage",
        in: Self.header + pair.body.replacing("caused_by: pay.fund, ", with: $0))
    }
    #expect(results == [.stated, .presumed])
  }

  @Test func `a failure after a webhook does not depend on its cause`() throws {
    let body = """
      data:
        wage: {store: db, class: money, states: [new, paid]}
        slip: {store: db, class: order, states: {due: [printing], printing: [printed]}, transient: [printing]}
      operations:
        pay:
          steps:
            - {do: save, writes: {wage: {update: insert}}}
            - {do: quote, calls: bank, tolerates: [duplicate]}
            - {do: fund, calls: bank, idempotent: false}
        sent: {called_by: [bank], writes: {wage: {from: new, to: paid}, slip: {update: insert}}}
        print:
          every: 1m
          polls: {data: slip, state: due}
          steps:
            - {do: claim, writes: {slip: {from: due, to: printing}}}
            - {do: mark, writes: {slip: {from: printing, to: printed}}}
      """
    #expect(try result(.noStuckState, "slip", in: Self.header + body) == .stated)
  }

  static let pairs = [
    Pair(
      name: "a sweeper that deletes an abandoned object", property: .atomicity, subject: "attach",
      body: """
        data:
          upload: {store: db, states: {pending: [ready, deleting], deleting: [deleted]}, transient: [pending, deleting]}
          file: {store: db, class: blob, belongs_to: {data: upload, state: ready}}
        operations:
          attach:
            duration: 1m
            retries: none
            steps:
              - {do: open, writes: {upload: {update: insert}}}
              - {do: store, writes: [file]}
              - {do: close, writes: {upload: {from: pending, to: ready}}}
          sweep:
            every: 1h
            polls: {data: upload, state: [pending, deleting], older_than: 1d}
            steps:
              - {do: abandon, writes: {upload: {from: [pending, deleting], to: deleting}}}
              - {do: remove, writes: {file: {update: delete}}}
              - {do: close, writes: {upload: {from: deleting, to: deleted}}}
        """, mutation: ("writes: {file: {update: delete}}", "reads: [file]")),
    Pair(
      name: "a locked counter", property: .invariant, subject: "serial",
      body: """
        data: {serial: {store: db, class: uniqueness, invariants: [sequential-id]}}
        operations: {take: {reads: [serial], writes: [serial], guard: row-lock}}
        """, mutation: ("row-lock", "none")),
    Pair(
      name: "a view in the transaction of its source", property: .convergence, subject: "digest",
      body: """
        data: {note: {store: db}, digest: {store: db, derived_from: [note]}}
        operations: {save: {steps: [{do: a, transaction: t, writes: [note]}, {do: b, transaction: t, writes: [digest]}]}}
        """, mutation: ("b, transaction: t", "b, transaction: u")),
    Pair(
      name: "duplicates that write equal values", property: .noLostUpdate, subject: "bill",
      body: """
        data: {bill: {store: db, class: money, states: [open, paid]}}
        operations: {paid: {called_by: [bank], guard: none, reads: [bill], writes: {bill: {to: paid, fields: all}}}}
        """, mutation: ("to: paid, ", "")),
    Pair(
      name: "a poller that makes the write of an early event", property: .noLostMessage,
      subject: "paid",
      body: """
        data: {bill: {store: db, class: money, states: [open, paid]}, entry: {store: db, class: money}}
        operations:
          issue: {steps: [{do: ask, calls: bank, tolerates: [duplicate]}, {do: save, writes: {bill: {update: insert}}}]}
          paid: {called_by: [bank], guard: row-lock, reads: {bill: {state: present}}, writes: {bill: {to: paid}}}
          poll:
            every: 1h
            polls: {data: bill, state: open}
            steps: [{do: ask, calls: bank, lookup: true}, {do: mark, writes: {bill: {from: open, to: paid}}}]
        """, mutation: ("{bill: {to: paid}}", "{bill: {to: paid}, entry: {}}")),
    Pair(
      name: "a heartbeat after a delete", property: .noResurrection, subject: "seen",
      body: """
        data: {seen: {store: db}}
        operations: {beat: {every: 30s, writes: {seen: {update: upsert}}}, forget: {writes: {seen: {update: delete}}}}
        """, mutation: ("every: 30s", "every: 30s, reads: [seen], guard: none")),
    Pair(
      name: "a reader that accepts the old state", property: .readYourWrites, subject: "send",
      body: """
        data: {bill: {store: db, states: [ready, queued, sent]}}
        operations:
          queue: {writes: {bill: {from: ready, to: queued}}, publishes: {Send: {to: jobs, via: dual-write, when: before-commit}}}
          send: {consumes: {Send: jobs}, reads: {bill: {state: [ready, queued]}}, writes: {bill: {to: sent}}}
        """, mutation: ("state: [ready, queued]", "state: queued")),
    Pair(
      name: "a superseded state", property: .atomicity, subject: "grant",
      body: """
        data: {loan: {store: db, states: [asked, granted, revoked]}, entry: {store: db, class: money}, fund: {store: db, class: money}}
        operations:
          revoke: {writes: {loan: {from: granted, to: revoked}}}
          grant:
            progress: durable
            steps:
              - {do: grant, writes: {loan: {from: asked, to: granted}}}
              - {do: book, guard: row-lock, reads: {loan: {state: granted}}, writes: {entry: {update: insert}}}
        """, mutation: ("to: granted}", "to: granted}, fund: {update: decrement}")),
    Pair(
      name: "a webhook that is sent once", property: .atMostOnce, subject: "paid",
      body: """
        data: {entry: {store: db, class: money}}
        operations: {paid: {called_by: [bank], retries: none, idempotent: false, writes: [entry]}}
        """, mutation: ("retries: none", "retries: 3")),
    Pair(
      name: "a webhook that is sent again", property: .noLostMessage, subject: "paid",
      body: """
        data: {entry: {store: db, class: money}}
        operations: {paid: {called_by: [bank], retries: 3, writes: [entry]}}
        """, mutation: ("retries: 3", "retries: none")),
    Pair(
      name: "a webhook that needs a whole checkout", property: .legalTransition, subject: "cart",
      body: """
        data: {cart: {store: db, class: order, states: {open: [paid, failed]}}}
        operations:
          start:
            steps:
              - {do: save, writes: {cart: {update: insert}}}
              - {do: link, calls: bank, tolerates: [duplicate, loss]}
              - {do: fail, when: error, of: [link], writes: {cart: {to: failed}}}
          paid: {called_by: [bank], caused_by: start, guard: none, writes: {cart: {to: paid}}}
        """, mutation: ("caused_by: start", "caused_by: start.link")),
    Pair(
      name: "a webhook of the later call", property: .legalTransition, subject: "wage",
      body: """
        data: {wage: {store: db, class: money, states: [new, sending, paid]}}
        operations:
          pay:
            steps:
              - {do: save, writes: {wage: {update: insert}}}
              - {do: quote, calls: bank, tolerates: [duplicate]}
              - {do: mark, guard: none, writes: {wage: {to: sending}}}
              - {do: fund, calls: bank, idempotent: false}
          sent: {called_by: [bank], caused_by: pay.fund, guard: none, writes: {wage: {to: paid}}}
        """, mutation: ("pay.fund", "pay.quote")),
    Pair(
      name: "a lookup of the later call", property: .legalTransition, subject: "wage",
      body: """
        data: {wage: {store: db, class: money, states: [new, sending, paid]}}
        operations:
          pay:
            steps:
              - {do: save, writes: {wage: {update: insert}}}
              - {do: quote, calls: bank, tolerates: [duplicate]}
              - {do: mark, guard: none, writes: {wage: {to: sending}}}
              - {do: fund, calls: bank, idempotent: false}
          poll:
            every: 1h
            polls: {data: wage, state: [new, sending]}
            steps: [{do: ask, calls: bank, lookup: true, confirms: pay.fund}, {do: mark, writes: {wage: {to: paid}}}]
        """, mutation: ("pay.fund", "pay.quote")),
    Pair(
      name: "an escalation in a durable workflow", property: .atMostOnce, subject: "pay",
      body: """
        data: {wage: {store: db, class: money, states: [due, sending, paid]}}
        operations:
          pay:
            progress: durable
            steps:
              - {do: claim, writes: {wage: {from: due, to: sending}}}
              - {do: send, calls: bank, idempotent: false, on_timeout: escalate}
              - {do: mark, writes: {wage: {from: sending, to: paid}}}
        """, mutation: (", on_timeout: escalate", "")),
    Pair(
      name: "an escalation after a claim", property: .atomicity, subject: "pay",
      body: """
        data: {wage: {store: db, class: money, states: {due: [sending, paid], sending: [paid, failed]}, transient: [sending]}}
        operations:
          pay:
            steps:
              - {do: claim, writes: {wage: {from: due, to: sending}}}
              - {do: send, calls: bank, idempotent: false, on_timeout: escalate}
              - {do: mark, writes: {wage: {to: paid}}}
              - {do: fail, when: rejected, writes: {wage: {to: failed}}}
        """, mutation: ("writes: {wage: {from: due, to: sending}}", "reads: {wage: {state: due}}")),
    Pair(
      name: "a tombstone that outlasts the retries", property: .noResurrection, subject: "card",
      body: """
        data: {card: {store: db, tombstones: 7d}}
        operations:
          sync: {consumes: {Changed: jobs}, retries: {max_elapsed: 3d}, writes: {card: {update: upsert}}}
          erase: {writes: {card: {update: delete}}}
        """, mutation: ("tombstones: 7d", "tombstones: 1d")),
    Pair(
      name: "an overlay of a client's own writes", property: .readYourWrites, subject: "show",
      body: """
        data: {post: {store: db}}
        operations:
          save: {writes: [post]}
          show: {follows: [save], reads: [post], reads_from: follower, session_by: overlay}
        """, mutation: ("session_by: overlay", "session_by: overlay, writes: [post]")),
    Pair(
      name: "a call that only a miss makes", property: .atomicity, subject: "quote",
      body: """
        data: {quote: {store: db, class: order}}
        operations:
          quote: {progress: none, steps: [{do: save, writes: [quote]}, {do: rate, calls: bank, idempotent: false, hit_ratio: 90%}]}
        """, mutation: (", hit_ratio: 90%", "")),
    Pair(
      name: "a saga that retries a call with a key", property: .atomicity, subject: "book",
      body: """
        data: {trip: {store: db, class: booking, states: {asked: [booked, failed]}, transient: [asked]}}
        operations:
          book:
            progress: durable
            steps:
              - {do: open, writes: {trip: {update: insert}}}
              - {do: bill, calls: cards, on_timeout: retry, idempotency_key: {name: id, per: trip}}
              - {do: keep, retriable: true, writes: {trip: {from: asked, to: booked}}}
              - {do: drop, when: after-undo, writes: {trip: {from: asked, to: failed}}}
        """, mutation: ("after-undo", "error")),
    Pair(
      name: "a job that parks an old attempt", property: .atomicity, subject: "bill",
      body: """
        data: {fee: {store: db, class: money, states: {due: [paid, void, held], held: [paid, void]}, transient: [due]}}
        operations:
          bill:
            consumes: {Due: {from: jobs, dead_letter: true}}
            steps:
              - {do: find, reads: {fee: {state: due}}}
              - {do: bill, calls: cards, on_timeout: retry, idempotency_key: {name: id, per: fee}}
              - {do: keep, writes: {fee: {from: [due, held], to: paid}}}
              - {do: drop, when: rejected, writes: {fee: {from: [due, held], to: void}}}
          park: {every: 1h, polls: {data: fee, state: due, older_than: 2d}, writes: {fee: {from: due, to: held}}}
        """, mutation: ("to: held", "to: void")),
  ]
}
