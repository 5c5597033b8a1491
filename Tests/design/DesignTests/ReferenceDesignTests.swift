import Analysis
import SystemGraph
import Testing

@testable import Design

/// The score prefers a good design to a plausible bad one, and the designer finds one like it.
struct ReferenceDesignTests {
  struct Pair: Sendable, CustomTestStringConvertible {
    let testDescription: String
    /// The data and the operations. `$0`, `$1` and so on stand for the keys that a design adds.
    let workload: String
    let reference: (stores: [String], keys: [String])
    let worse: (stores: [String], keys: [String])
    /// The archetypes of the stores that the designer must choose.
    let kinds: Set<String>
  }

  private static let backups =
    "backups: {every: 1d, point_in_time: true, restore_tested: true, isolated: true}"
  private static let database =
    "db: {product: rds, settings: {engine: postgres, multi_az: true}, replicas: [eu/a, eu/b], \(backups)}"
  private static let bucket =
    "files: {product: s3, settings: {versioning: enabled}, replicas: [eu], \(backups)}"
  private static let memory = """
    memory: {product: redis, replicas: [eu/a, eu/b], deployment: {platform: managed}, settings: \
    {service: elasticache, AutomaticFailoverEnabled: true, MultiAZEnabled: true, maxmemory-policy: noeviction}}
    """
  private static let copy =
    "copy: {product: in-process, role: cache, cache: {ttl: 20s, invalidation: stream, hit_ratio: 100%, coalesces_misses: true}}"

  static let pairs = [
    Pair(
      testDescription: "disposable locations in memory",
      workload: """
        data:
          parcels: {class: order$0}
          vans: {type: register, items: 8000, expires_after: 1m, pruned: true, data_loss: any$1}
        operations:
          ship: {rate: 20/s, writes: [parcels]}
          locate: {rate: 1200/s, writes: {vans: {update: overwrite}}, tolerates: [loss, duplicate]}
        """,
      reference: ([database, memory], ["store: db", "store: memory"]),
      worse: ([database], ["store: db", "store: db"]), kinds: ["sql", "memory"]),
    Pair(
      testDescription: "bulk readings away from the invoices",
      workload: """
        data:
          invoices: {class: money$0}
          readings: {class: telemetry, type: log, item_size: 200B, size: 6TB, data_loss: 10m$1}
        operations:
          bill: {rate: 5/s, writes: {invoices: {update: insert}}}
          collect: {rate: 900/s, batch: {size: 20000, wait: 30s}, writes: [readings], tolerates: [loss, duplicate]}
        """,
      reference: ([database, bucket], ["store: db", "store: files"]),
      worse: ([database], ["store: db", "store: db"]), kinds: ["sql", "columns"]),
    Pair(
      testDescription: "a large response from local copies",
      workload: """
        data: {tariffs: {class: configuration, items: 3000, item_size: 4KB$0}}
        operations:
          revise: {rate: 1/min, writes: [tariffs]}
          list: {rate: 90/s, reads: {tariffs: {query: list, rows: 1000}}, requirements: {staleness: 1m}$1}
        """,
      reference: (
        [database, copy], ["stores: [db, copy]", "reads_from: cache, load_shedding: true"]
      ),
      worse: ([database], ["store: db", "reads_from: leader"]), kinds: ["sql"]),
    Pair(
      testDescription: "a short deadline on a plain database",
      workload: """
        data: {tickets: {class: order$0}, replies: {class: content$0}}
        operations:
          open: {rate: 4/s, writes: [tickets], publishes: {Opened: {key: id$1}}}
          answer:
            {consumes: {Opened: {ack: after-processing, dead_letter: true$2}}, writes: [replies],
             idempotency_key: event-id, requirements: {deadline: 90s}}
        """,
      reference: ([database], ["store: db", "to: db, via: outbox", "from: db"]),
      worse: (
        ["db: {product: aurora-dsql, replicas: [eu], \(backups)}"],
        ["store: db", "to: db, via: outbox", "from: db"]
      ), kinds: ["sql"]),
  ]

  private func spec(_ workload: String, _ design: (stores: [String], keys: [String])? = nil)
    -> String
  {
    """
    dsdesign: 1
    system: {name: Test, stage: greenfield}
    requirements: {survive: zone}
    topology: {regions: {eu: {zones: [a, b, c], provider: "aws:eu-west-1"}}}
    \(design.map { "stores: {\($0.stores.joined(separator: ", "))}" } ?? "")
    \(workload.replacing(/\$(\d)/) { match in design.map { ", " + $0.keys[Int(match.1)!] } ?? "" })
    """
  }

  @Test(arguments: pairs) func `the reference design ranks first`(pair: Pair) throws {
    let scores = try [pair.worse, pair.reference].map {
      Score(try analyze(spec(pair.workload, $0)))
    }
    #expect(
      Score.ranking(scores) == [1, 0], "\(scores[1].rejectionReason(preferring: scores[0]) ?? "")")
    let proposal = try Proposal(spec(pair.workload))
    #expect(Set(proposal.target.stores.map(\.archetype)) == pair.kinds, "\(proposal.text)")
    #expect(Score.ranking([scores[0], proposal.target.score]) == [1, 0])
  }

  @Test(arguments: [10, 1000, 50000], [false, true])
  func `a batch of rows is one object, and a batch of objects is not`(size: Int, isBlob: Bool)
    throws
  {
    let workload = """
      data: {lines: {class: \(isBlob ? "blob" : "telemetry"), item_size: 100B, store: files}}
      operations: {put: {rate: 5000/s, batch: {size: \(size), wait: 1m}, writes: [lines]}}
      """
    let analysis = try analyze(spec(workload, ([Self.bucket], [])))
    let profile = StoreProfile(
      analysis.facts.graph.stores[0], in: analysis.facts, knowledge: analysis.knowledge)
    // The average load is 30% of the peak.
    #expect(abs(profile.traffic.writeUnits - 1500 / Double(isBlob ? 1 : size)) < 1e-6)
    #expect(abs(profile.traffic.writtenBytes - 150_000) < 1e-3)
  }

  @Test(arguments: [
    (
      "data: {rules: {size: 1GB}}\noperations: {test: {reads: [rules], rate: 70k/s, per_day: 1M, requirements: {staleness: 1m}}}",
      "services.app.instances"
    ),
    (
      "data: {clips: {class: blob, item_size: 3MB}}\noperations: {put: {writes: [clips], rate: 9/s, per_day: 200k}}",
      "data.clips.size"
    ),
  ])
  func `a guess exceeds the budget only once it is confirmed`(workload: String, guess: String)
    throws
  {
    let proposal = try Proposal(spec("constraints: {budget: 2500}\n" + workload))
    #expect(proposal.needs["constraints.budget"]?.status == .notShown)
    #expect(proposal.spec["unconfirmed"]?.keys == [guess])
    let statuses = try [
      proposal.text, proposal.text.replacing("unconfirmed:", with: "x-confirmed:"),
    ].map {
      let analysis = try analyze($0)
      return CostEstimate.budgetCheck(analysis.facts, analysis.knowledge)?.status
    }
    #expect(statuses == [.notShown, .notMet])
  }

  @Test(arguments: [("firestore", false), ("homegrown", false), ("dynamodb", true)])
  func `a declared store is completed, or else analyzed as it is`(
    product: String, isCompleted: Bool
  ) throws {
    let workload = "data: {notes: {store: db}}\noperations: {put: {writes: [notes]}}"
    let target = try Proposal(spec(workload, (["db: {product: \(product)}"], []))).target
    #expect(target.obstacles == [])
    #expect(target.isProposal == isCompleted && target.followsPlan != isCompleted)
  }

  @Test(arguments: [("outbox", false), ("dual-write", true)])
  func `a consumer's deadline limits a repair only if the event can be lost`(
    route: String, isLate: Bool
  ) throws {
    let workload = """
      data: {orders: {store: db}}
      operations:
        place: {writes: [orders], publishes: {Placed: {to: db, via: \(route)}}}
        resume: {every: 5m, repairs: [place], writes: [orders]}
        notify: {consumes: {Placed: db}, requirements: {deadline: 30s}}
      """
    let analysis = try analyze(spec(workload, ([Self.database], [])))
    #expect(analysis.facts.graph.operation("place")?.plan.repairers.late.count == (isLate ? 1 : 0))
  }

  @Test func `a bound that is spent offline is a conflict, which escrow resolves`() throws {
    let analysis = try analyze(
      """
      dsdesign: 1
      system: {name: Test, stage: greenfield}
      topology: {regions: {hq: {zones: [a, b, c]}, kiosk: {kind: device, count: 30}}}
      data: {passes: {class: inventory, invariants: [non-negative], written_in: [hq, kiosk]}}
      operations:
        sell: {from: [kiosk], rate: 1/s, writes: {passes: {update: decrement}}, requirements: {on_partition: continue}}
      """)
    #expect(analysis.choices.map { $0[0].rule.id } == ["invariant-while-cut-off"])
    let settled = try #require(SettledSpec(analysis))
    #expect(settled.analysis.facts.graph.item("passes")?.isEscrowed == true)
    #expect(settled.relaxed.isEmpty)
  }
}
