import Analysis
import DSDesignKit
import Design
import Knowledge
import ReportBuilder
import ReportModel
import Testing

/// The parts of one result, and the outputs that render it, agree with each other.
@Suite struct AgreementLaws {
  private func analyze(_ body: String) throws -> AnalysisResult {
    let text = "dsdesign: 1\nsystem: {name: Depot}\n\(body)\n"
    return try Session().analyze([SourceFile(name: "system.yaml", text: text)])
  }

  private static let zones = "topology: {regions: {r: {zones: [a, b, c]}}}\n"

  @Test(arguments: [
    "services: {mill: {external: true, latency: {p99: 8s}}}\ndata: {jobs: {}}\n"
      + "operations: {start: {calls: [mill], writes: [jobs], requirements: {latency: {p99: 1s}}}}",
    "stores: {db: {product: postgresql}}\ndata: {jobs: {store: db}}\n"
      + "operations: {take: {reads: [jobs], writes: [jobs], guard: none}}",
  ])
  func `the library, the Markdown and the plan have one headline and one list of steps`(
    body: String
  )
    throws
  {
    let result = try analyze(body)
    let markdown = try result.report(options: .init(evidence: .none))
    #expect(markdown.contains(result.verdict))
    let titles = markdown.split(separator: "\n").filter { $0.starts(with: /(###\s)?\d+\.\s/) }
    #expect(result.json["plan"]?.items?.count == titles.count && !titles.isEmpty)
  }

  @Test func `a requirement that is not met has a step in the plan`() throws {
    try checkLaw { sample, cases in
      guard sample.result.presented.proposal == nil else { return }
      let result = sample.result.presented.result()
      let missed = result.requirements.value.filter {
        $0.status == .notMet && !$0.isAccepted && $0.support != nil
      }
      for requirement in missed {
        cases.expect(
          result.plan.value.steps.contains { $0.requirements.contains(requirement.path) },
          "no step for \(requirement.path)")
      }
    }
  }

  @Test(arguments: [("optional: [rank]", false), ("", true)])
  func `only a needed callee puts availability in conflict`(keys: String, conflicts: Bool) throws {
    let result = try analyze(
      Self.zones + """
        services: {api: {runs_in: [r/a, r/b], instances: 2}, rank: {external: true, availability: 99%}}
        operations: {show: {service: api, calls: [rank], call_timeout: 1s, requirements: {availability: 99.9%}, \(keys)}}
        """)
    #expect(
      result.presented.result().requirements.value.map(\.status) == [conflicts ? .notMet : .met])
    #expect(result.analysis.clashes.isEmpty != conflicts)
  }

  @Test(arguments: ["postgresql", "aurora-postgresql", "mysql"])
  func `an unfenced failover has one step, whichever check finds it`(product: String) throws {
    let result = try analyze(
      Self.zones + """
        stores: {db: {product: \(product), replicas: [r/a, r/b, r/c], failover: {mode: automatic, fencing: none}}}
        data: {stock: {store: db, invariants: [non-negative]}}
        operations: {take: {reads: [stock], writes: [stock], guard: row-lock}}
        """)
    let steps = result.presented.result().plan.value.steps.filter { !$0.requirements.isEmpty }
    #expect(steps.map(\.subjects) == [["db"]])
    #expect(steps.flatMap(\.edits).contains("stores.db.failover.fencing: stonith"))
  }

  @Test(arguments: [("50ms", ReportedRequirement.Status.metIf), ("500ms", .met)])
  func `a latency that needs each row's home says so`(
    limit: String, status: ReportedRequirement.Status
  ) throws {
    let result = try analyze(
      """
      topology: {regions: [e, w], links: [{between: [e, w], rtt: 150ms}]}
      stores: {db: {product: dynamodb, replicas: [e, w]}}
      data: {names: {store: db, written_in: [e, w], home: per-item}}
      operations: {claim: {from: [e, w], writes: [names], requirements: {latency: {p99: \(limit)}}}}
      """)
    #expect(result.presented.result().requirements.value.map(\.status) == [status, .met, .met])
  }

  @Test func `the patch has the standby that its step asks for`() throws {
    let result = try analyze(
      """
      requirements: {data_loss: none}
      topology: {regions: {e: {zones: [a, b, c]}, w: {zones: [a]}}}
      stores: {db: {product: postgresql, replicas: [e/a, e/b, w/a], failover: {mode: automatic, fencing: stonith}}}
      data: {rows: {store: db}}
      operations: {put: {writes: rows}}
      """)
    let target = try #require(result.presented.target?.analysis.description.stores["db"])
    #expect(target.value.replicas.count == 4)
  }

  @Test(arguments: ["key: parcel-id", ""], ["requirements: {ordering: per-key}", ""])
  func `a publisher's order needs a key, whether or not its consumer restates it`(
    key: String, own: String
  )
    throws
  {
    let result = try analyze(
      Self.zones + """
        services: {worker: {instances: 1, concurrency: 1}}
        stores: {bus: {product: "kafka:4.1", replicas: [r/a, r/b, r/c], settings: {num.partitions: 12}}}
        operations:
          send: {publishes: {Moved: {to: bus, \(key)}}, requirements: {ordering: per-key}}
          take: {service: worker, consumes: {Moved: {from: bus, dead_letter: false}}, \(own)}
        """)
    let stated = try #require(result.analysis.requirements.stated.first { $0.owner == "send" })
    #expect(stated.conclusion.holds == !key.isEmpty, "\(stated.reason)")
  }

  @Test func `a zone loses at least as much as a node in it`() throws {
    let result = try analyze(
      Self.zones + """
        requirements: {data_loss: none}
        stores: {db: {product: patroni, replicas: [r/a, r/b, r/c], settings: {synchronous_mode: true}}}
        data: {rows: {store: db}}
        operations: {put: {writes: rows}}
        """)
    let losses = FailureRows(result.analysis).rows.filter { [.node, .zone].contains($0.scope) }
    #expect(!losses.isEmpty && losses.allSatisfy { $0.loss != "none" })
  }

  @Test(arguments: ["900TB", "1GB"])
  func `a comparison has the analysis's result for a budget`(size: String) throws {
    let text = """
      dsdesign: 1
      system: {name: Depot, scale: {data_size: \(size)}}
      constraints: {budget: 2000}
      topology: {regions: {r: {zones: [a, b], provider: "aws:eu-west-1"}}}
      stores: {db: {product: rds-postgresql, replicas: [r/a, r/b], settings: {multi_az: true}}}
      data: {rows: {store: db}}
      operations: {put: {writes: [rows], rate: 5/s}}
      """
    let analysis = try Session().analyze([SourceFile(name: "system.yaml", text: text)]).analysis
    let compared = try #require(ComparedDesign(analysis).requirements.first { $0.key == "budget" })
    #expect((compared.status == .met) == analysis.requirements.stated[0].conclusion.holds)
  }
}
