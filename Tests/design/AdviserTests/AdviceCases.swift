import SystemModel
import Testing

@testable import Adviser

/// Well-known problems, each with the decisions that it must get.
struct AdviceCases {
  private static func spec(regions: String = "us: {zones: [a, b, c]}", _ body: String) -> String {
    "dsdesign: 1\nsystem: Case\ntopology: {regions: {\(regions)}}\n\(body)\n"
  }

  private static let threeRegions =
    "us: {zones: [a, b, c]}, eu: {zones: [a, b, c]}, ap: {zones: [a, b, c]}"

  private static let identifiers = spec(
    regions: threeRegions,
    """
    data: {ids: {invariants: [unique]}}
    operations:
      next-id: {rate: 20k/s, writes: [ids], requirements: {on_partition: continue}}
    """)

  private static let booking = spec(
    """
    uses: {rooms: {blueprint: booking, inventory: time, rate: 1/s, cancel_before: 24h}}
    """)

  private static let controller = spec(
    """
    services: {gateway: {external: true}}
    uses: {controller: {blueprint: leader, takeover: 1m, rate: 2/s, acts_on: gateway, checks_tokens: true}}
    """)

  private static let highScores = spec(
    regions: threeRegions,
    """
    data: {best: {invariants: [monotonic]}}
    operations: {submit: {writes: [best], requirements: {on_partition: continue}}}
    """)

  private static let survey = spec(
    """
    data: {forms: {states: [open, sent]}, replies: {}}
    operations:
      save:
        {retries: 2, reads: {forms: {state: open}}, writes: [replies],
         requirements: {ordering: per-key}}
      send: {writes: {forms: {from: open, to: sent}}}
    """)

  private static let inspections = spec(
    regions: "us: {zones: [a, b, c]}, tablet: {kind: device}",
    """
    data: {reports: {}}
    operations:
      inspect:
        {from: [tablet], writes: [reports], requirements: {on_partition: continue, data_loss: none}}
    """)

  private static let contacts = spec(
    """
    services: {crm: {external: true}}
    data: {contacts: {}}
    operations:
      edit: {writes: [contacts], calls: [crm]}
      changed: {called_by: [crm], writes: [contacts]}
    """)

  private static let refunds = spec(
    """
    services: {bank: {external: true, idempotency_keys: true}}
    data:
      refunds: {class: money, states: [due, sent, settled], transient: [due, sent]}
      receipts: {belongs_to: {data: refunds}}
    operations:
      request: {writes: {refunds: {update: insert}, receipts: {update: insert}}}
      send: {every: 1m, polls: {data: refunds, state: due}, calls: [bank], writes: {refunds: {to: sent}}}
      settled: {called_by: [bank], writes: {refunds: {from: sent, to: settled}}}
      find: {rate: 2k/s, batch: {size: 100}, reads: {receipts: {query: text, rows: 100}}}
      confirm: {every: 1h, polls: {data: refunds, state: settled}, writes: [receipts]}
    """)

  private static let trip = spec(
    """
    services: {mail: {external: true}, hotel: {external: true}, ads: {external: true}}
    data: {trips: {class: order}, rooms: {class: inventory}}
    operations:
      book:
        steps:
          - {do: hold, writes: {rooms: {update: decrement}}}
          - {do: invite, calls: mail, undo: withdraw}
          - {do: stay, calls: hotel}
          - {do: track, calls: ads, on_error: ignore}
          - {do: confirm, writes: [trips]}
    """)

  private static let transfers = spec(
    """
    services: {app: {}, books: {}}
    data: {left: {class: money}, right: {class: money}, totals: {class: counter}, notes: {}}
    operations:
      give: {reads: [left, right], writes: [left, right], guard: row-lock}
      take:
        {reads: [right, left], writes: [right, left], publishes: [Taken], requirements: {ordering: per-key}}
      count: {consumes: [Taken], commutative: true, writes: [totals]}
      remark: {service: app, calls: [books], invokes: {note: 1}}
      note: {service: books, writes: [notes]}
      list: {service: books, reads: [notes]}
    """)

  private static let consortium = """
    dsdesign: 1
    system: {name: Case, scale: {peak_rate: 50/s}}
    requirements: {byzantine: true}
    topology: {regions: {a: {}, b: {}, c: {}, d: {}}, shared_fate: [{places: [a, b]}]}
    data: {deeds: {resident: true, written_in: [a, b]}}
    operations: {record: {writes: [deeds]}}

    """

  private static let ship = spec(
    regions: "us: {zones: [a, b, c]}, ship: {kind: site}",
    """
    services: {desk: {runs_in: [us/a]}}
    data: {guests: {type: map}}
    uses:
      cabins:
        {blueprint: booking, inventory: time, rate: 1/s, cancel_before: 24h, service: desk, requirements: {survive: zone}}
    operations:
      edit: {from: [us, ship], writes: [guests], requirements: {on_partition: continue}}
    """)

  private static let quotas = spec(
    regions: "us: {zones: [a, b, c]}, eu: {zones: [a, b, c]}",
    """
    data: {quotas: {invariants: [non-negative]}, plans: {class: coordination}}
    operations:
      use: {from: [us, eu], reads: [plans], writes: [quotas], requirements: {on_partition: continue}}
      change: {from: [us], writes: [plans]}
    """)

  /// Shapes that the generator produces too rarely, or never.
  static let rareShapes = [
    identifiers, booking, highScores, survey, inspections, contacts, refunds, trip, transfers,
    consortium, ship, controller, quotas,
    spec("operations: {idle: {}}"),
    spec(
      """
      services: {tips: {external: true, read_only: true, availability: 99%}}
      data: {rows: {}}
      operations: {show: {reads: [rows], calls: [tips], optional: [tips], requirements: {availability: 99.9%}}}
      """),
    spec(
      "constraints: {forbidden: [mysql]}\ndata: {rows: {}}\noperations: {add: {writes: [rows]}}"),
    spec(
      regions: threeRegions,
      """
      data: {usage: {class: counter, type: counter}, limits: {class: configuration}}
      operations:
        admit: {reads: [usage, limits], writes: [usage], requirements: {on_partition: continue, staleness: 10s, latency: {p99: 10ms}}}
        set: {writes: [limits], from: [us]}
      """),
    spec(
      regions: threeRegions,
      """
      requirements: {survive: zone, data_loss: none}
      data: {lists: {type: set, conflict: merge}}
      operations: {edit: {writes: [lists], requirements: {on_partition: continue}}}
      """),
    spec(
      "data: {rows: {states: [open, closed]}}\noperations: {edit: {writes: {rows: {from: open}}}}"),
  ]

  private func expect(_ text: String, _ options: [String: String]) throws -> Advised {
    let spec = try Advised(text)
    #expect(options.keys.reduce(into: [:]) { $0[$1] = spec[$1]?.option } == options)
    return spec
  }

  @Test func aCheckoutReservesBeforeItCharges() throws {
    let spec = try expect(
      Self.spec(
        """
        services: {shop: {}, warehouse: {}, acme: {external: true, idempotency_keys: true}}
        data:
          orders: {class: order, owner: shop}
          stock: {class: inventory, owner: warehouse, invariants: [non-negative]}
        operations:
          buy: {service: shop, writes: [orders, stock], calls: [acme], requirements: {latency: {p99: 1s}}}
        """),
      ["transaction@buy": "saga", "outcome@buy/acme": "same-key", "duplicates@buy": "stored-key"])
    #expect(spec["transaction@buy"]?.traits.subjects("steps").map(\.path) == ["warehouse", "acme"])
    #expect(spec["pending-response@buy"]?.figures["wait"] == 0.5)
  }

  @Test func aJobOnSeveralInstancesHasOneRunner() throws {
    let spec = try expect(
      Self.spec(
        """
        services: {cron: {instances: 3}, mail: {external: true}}
        data: {statements: {class: money}}
        operations:
          close-month:
            {service: cron, every: 1d, reads: [statements], writes: [statements], calls: [mail],
             requirements: {exactly_once: true}}
        """),
      ["election@close-month": "claim", "purpose@close-month/mail": "delivery"])
    #expect(spec.status(.exactlyOnce, of: "close-month") == .toImplement)
  }

  @Test func offlineEditsMergeWithVersionVectors() throws {
    let spec = try expect(
      Self.spec(
        regions: "us: {zones: [a, b, c]}, tablet: {kind: device}",
        """
        data: {drafts: {conflict: merge}}
        operations:
          type:
            {from: [tablet], reads: [drafts], writes: [drafts],
             requirements: {on_partition: continue, consistency: causal}}
        """),
      [
        "merge@drafts": "fields", "clock@drafts": "version-vectors", "consistency@type": "causal",
        "partition@type": "local-first",
      ])
    #expect(spec.advice.requirements.map(\.status) == [.toImplement, .toImplement])
  }

  @Test func eachItemGetsItsOwnReplication() throws {
    let spec = try expect(
      Self.spec(
        regions: Self.threeRegions,
        """
        data: {votes: {type: counter}, handles: {invariants: [unique]}}
        operations:
          vote: {writes: [votes], requirements: {on_partition: continue}}
          register: {writes: [handles], requirements: {survive: region, data_loss: none}}
        """),
      [
        "authority@votes": "multi-leader", "merge@votes": "counter",
        "replication@handles": "raft-regions",
      ])
    #expect(
      spec["replication@handles"]?.ruledOut == ["one-node", "standby", "raft", "recovery-region"])
  }

  @Test func aLogBeyondOneLeaderIsPartitioned() throws {
    let spec = try Advised(
      Self.spec(
        """
        data: {trail: {type: log, keep_for: 1000d, item_size: 1kB}}
        operations: {append: {rate: 1000/s, writes: [trail]}}
        """))
    let bytes = try #require(spec["partitioning@trail"]?.figures["bytes"])
    #expect(abs(bytes / (0.3 * 1000 * 1000 * 1000 * 86400) - 1) < 1e-9)
  }

  @Test(arguments: [(4, 1, 4.0, 3.0), (5, 1, 5, 4), (7, 2, 7, 5), (5, 2, 7, 5)])
  func byzantineQuorums(parties: Int, liars: Int, replicas: Double, quorum: Double) throws {
    let spec = try Advised(
      Self.spec(
        regions: (1...parties).map { "party\($0): {}" }.joined(separator: ", "),
        """
        requirements: {byzantine: true, tolerate_faults: \(liars)}
        data: {ledger: {}}
        operations: {record: {writes: [ledger]}}
        """))
    #expect(spec["authority@ledger"]?.figures == ["copies": replicas, "quorum": quorum])
  }

  @Test func identifiersAreGeneratedLocally() throws {
    let spec = try expect(Self.identifiers, ["authority@ids": "generated"])
    #expect(spec["authority@ids"]?.openKey == "consistency")
  }

  @Test func aMonotonicValueNeverDecreasesInAMerge() throws {
    _ = try expect(Self.highScores, ["merge@best": "maximum"])
  }

  @Test func aLateSaveChangesNeitherANewerOneNorASentForm() throws {
    _ = try expect(
      Self.survey,
      ["order@save": "sender-sequence", "state-check-guard@save": "state-check-guard"])
  }

  @Test func anOfflineWriteCanBeLost() throws {
    #expect(try Advised(Self.inspections).status(.dataLoss, of: "inspect") == .notMet)
  }

  @Test func aScheduledPaymentIsNoRead() throws {
    _ = try expect(
      Self.spec(
        """
        services: {bank: {external: true}, weather: {external: true}}
        data: {payouts: {}, forecasts: {}}
        operations:
          pay-out: {every: 1d, calls: [bank], writes: [payouts]}
          refresh: {every: 1d, calls: [weather], writes: [forecasts]}
        """),
      ["transaction@pay-out": "intent", "purpose@refresh/weather": "read"])
  }

  @Test func aBlueprintAnswersForItsOwnOperations() throws {
    let spec = try Advised(Self.booking)
    #expect(spec.all("blueprint").count == spec.graph.operations.count)
    #expect(spec.all("transaction").isEmpty && spec.advice.unaddressedKeys.isEmpty)
  }

  @Test func keysThatNoTraitReadsAreListed() throws {
    let spec = try Advised(
      Self.spec(
        """
        services: {api: {instances: 2, concurrency: 8}}
        data: {rows: {compression: 4}}
        operations:
          save:
            service: api
            steps: [{do: write, writes: {rows: {update: upsert, fields: [a]}}, retriable: true}]
        """))
    #expect(
      spec.advice.unaddressedKeys.map { $0.joined(separator: ".") } == [
        "services.api.concurrency", "data.rows.compression",
        "operations.save.steps.0.writes.rows.fields", "operations.save.steps.0.retriable",
      ])
  }
}
