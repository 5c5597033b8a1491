import Testing

@testable import ReportBuilder

/// The failure table attributes each outage and data loss to the component that causes it.
struct FailureAttributionTests {
  private func summary(_ spec: String) throws -> String {
    try Sample.failures(Sample.report("dsdesign: 1\nsystem: {name: Shop}\n" + spec))
  }

  @Test func `a health check fails where the instances cannot reach the leader`() throws {
    let text = try summary(
      """
      topology: {regions: {r: {zones: [a]}, s: {zones: [a]}}}
      services:
        api: {runs_in: [r/a, s/a], instances: 4, depends_on: [db], health_check: {depth: deep}}
      stores: {db: {product: postgresql, replicas: [r/a, s/a], failover: {mode: manual}}}
      data: {page: {store: db}}
      operations: {show: {service: api, reads: [page], reads_from: follower, from: [s]}}
      """)
    #expect(text.contains("egion `r` (survival not required) | `show`: down (health check)"))
    #expect(text.contains("| Network partition `r–s` | `show`: down (health check) |"))
  }

  @Test func `a poller that copies from a follower does not need the leader`() throws {
    let text = try summary(
      """
      topology: {regions: {r: {zones: [a, b]}}}
      services: {jobs: {runs_in: [r/a, r/b], instances: 2}}
      stores:
        db: {product: postgresql, replicas: [r/a, r/b], failover: {mode: manual}}
        lake: {product: s3, role: derived}
      data: {page: {stores: [db, lake]}}
      operations:
        copy:
          service: jobs
          polls: {data: page, cursor: timestamp}
          reads_from: follower
          writes: [page]
      """)
    #expect(text.contains("| Zone `r/b` | `copy`: down unless reads fall back to the leader |"))
    #expect(text.contains("| Region `r` (survival not required) | All operations: down |"))
  }

  @Test(arguments: [
    ("polls: {data: page}, writes: [page]", "The latest writes to `db`, if a replica is promoted"),
    ("polls: {data: page, cursor: timestamp}, steps: [{do: index, writes: [page]}]", "None"),
  ])
  func `a poller needs its source, and writes to it unless it has a cursor`(
    work: String, loss: String
  ) throws {
    let text = try summary(
      """
      topology: {regions: {r: {zones: [a, b]}}}
      stores:
        db: {product: postgresql, replicas: [r/a, r/b], failover: {mode: manual}}
        lake: {product: s3, role: derived}
      data: {page: {stores: [db, lake]}}
      operations: {job: {\(work)}}
      """)
    #expect(text.contains("zone `r/a` | `job`: down until an operator fails over | \(loss) |"))
  }

  @Test(arguments: [3, 1])
  func `a broker loses no event that an outbox can send again`(copies: Int) throws {
    let text = try summary(
      """
      topology: {regions: {r: {zones: [a, b, c]}}}
      stores:
        db: {product: postgresql, replicas: [r/a]}
        log:
          product: kafka
          role: broker
          replicas: [r/a, r/b, r/c]
          settings: {acks: "1", replication.factor: \(copies)}
      data: {page: {store: db}}
      operations: {save: {writes: [page], publishes: {Saved: {to: log, via: outbox}}}}
      """)
    #expect(text.contains("zone `r/a` | `save`: down |") && !text.contains("one `r/b`"))
  }

  @Test(arguments: [
    ("dynamodb", "All data in `db`, if the failure is permanent and no backup exists elsewhere"),
    ("cloudflare-kv", "Unknown for `save`"),
  ])
  func `a managed store is lost with the only region, unless it may span regions`(
    product: String, loss: String
  ) throws {
    let text = try summary(
      """
      topology: {regions: {r: {zones: [a, b]}}}
      services: {api: {runs_in: [r/a, r/b], instances: 2}}
      stores: {db: {product: \(product)}}
      data: {page: {store: db}}
      operations: {save: {service: api, writes: [page]}}
      """)
    #expect(text.contains("(survival not required) | All operations: down | \(loss) |"))
  }
}
