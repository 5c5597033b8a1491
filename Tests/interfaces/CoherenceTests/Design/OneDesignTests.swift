import DSDesignKit
import Design
import JSONDocument
import ReportBuilder
import Testing

/// Specs on which the parts of a report, or its formats, could contradict each other.
struct OneDesignTests {
  private static let oneRegion = "topology: {regions: {eu: {zones: [a, b, c]}}}"

  private func sample(_ body: String) throws -> Sample {
    try Sample("dsdesign: 1\nsystem: Example\n\(body)\n")
  }

  private func results(of sample: Sample) -> [String: String] {
    Dictionary(
      sample.report[at: "requirements"].list.map { ($0[at: "path"].word, $0[at: "result"].word) }
    ) { first, _ in first }
  }

  @Test func `staying available in one region takes an AP design`() throws {
    let body = """
      requirements: {consistency: causal, on_partition: continue, survive: zone}
      \(Self.oneRegion)
      operations: {post: {from: [eu], writes: {wall: {update: append}}}, show: {from: [eu], reads: [wall]}}
      """
    let new = try sample(body + "\ndata: {wall: {type: log}}")
    #expect(results(of: new)["requirements.on_partition"] == "yours-to-build")
    let written = try #require(new.result.presented.proposal?.written)
    #expect(results(of: try Sample(written.files[0]))["requirements.on_partition"] == "met")
    let primary = try sample(
      body
        + "\ndata: {wall: {type: log, store: db}}\nstores: {db: {product: etcd, replicas: [eu/a, eu/b, eu/c]}}"
    )
    #expect(results(of: primary)["requirements.on_partition"] == "not-met")
  }

  @Test func `an outline that is unknown or does not apply gives a warning, and hides nothing`()
    throws
  {
    func charge(_ outline: String) throws -> Sample {
      try Sample(
        """
        dsdesign: 1
        system: {name: Example, stage: greenfield}
        \(Self.oneRegion)
        services: {cards: {external: true, idempotency_keys: true}}
        stores: {db: {product: postgresql, replicas: [eu/a]}}
        data: {bills: {class: money, store: db}}
        operations: {charge: {writes: [bills], calls: [cards], requirements: {exactly_once: true}, outline: [\(outline)]}}
        """)
    }
    let (plain, outlined) = (try charge(""), try charge("intent-then-call"))
    #expect(
      results(of: outlined)["operations.charge.requirements.exactly_once"] == "yours-to-build")
    #expect(outlined.claims.isStrictSubset(of: plain.claims) && outlined.result.warnings.isEmpty)
    for (name, message) in [
      ("intent-than-call", "no outline"), ("two-phase-commit", "does not apply"),
    ] {
      let other = try charge(name)
      #expect(
        other.claims == plain.claims
          && other.result.warnings.map { $0.message.contains(message) } == [true])
    }
  }
}
