import DSDesignKit
import Design
import GeneratedSpecs
import JSONDocument
import JSONReports
import ReportBuilder
import ReportDiff
import TestScale
import Testing

/// The reports on generated requirements agree with those on their targets.
struct ProposalLaws {
  private struct Proposal {
    let given: Sample
    let design: TargetDesign
    let target: Sample
    let json: JSONValue
    let markdown: String
  }

  private static let seeds = 0..<scaled(80, quick: 8)
  private static let designs = seeds.map { seed in
    SharedFixture {
      let generate = seed % 4 == 0 ? RequirementsGenerator.spec : WorkflowGenerator.spec
      let sample = try Sample(generate(seed))
      let report = Report(sample.result.analysis).describingTarget()
      let design = try #require(report.target)
      return Proposal(
        given: sample, design: design, target: try Sample(design.files[0]),
        json: JSONReport(report.result(), withFixes: false).value,
        markdown: try proposal(of: sample))
    }
  }

  @Test(arguments: seeds) func `analyze, diff and design on a target agree with its proposal`(
    seed: Int
  ) throws {
    let proposal = try Self.designs[seed].get()
    let (design, target) = (proposal.design, proposal.target)
    #expect(target.result.warnings.isEmpty, "\(target.text)")
    // A proposal shows a missed requirement only as a result. The target's report adds a finding.
    let proposed = design.analysis.findings.map(\.fingerprint)
    let findings = target.result.findings.filter {
      $0.rule.reports.isEmpty || proposed.contains($0.fingerprint)
    }
    #expect(findings.map(\.fingerprint) == proposed)
    #expect(
      target.result.analysis.requirements.stated.map(\.status)
        == design.analysis.requirements.stated.map(\.status))
    #expect(try target.result.design().files.map(\.bytes) == design.files.map(\.bytes))
    #expect(Score(target.result.analysis).cost.total == design.score.cost.total)
  }

  @Test(arguments: seeds) func `the headline, the table and the JSON have one verdict`(seed: Int)
    throws
  {
    let proposal = try Self.designs[seed].get()
    let json = proposal.json[at: "target"]
    let (report, needs) = (proposal.markdown, json[at: "needs"].list)
    let missed = needs.count { $0[at: "status"].word == "missed" }
    #expect(report.contains(/\*\*It does not meet `|it relaxes `/) == (missed > 0))
    #expect(
      report.contains(/\| \*\*not met\*\* \| (?!It conflicts with)/)
        == report.contains("**It does not meet `"))
    let isOutlined = !json[at: "verdict"][at: "outlined"].list.isEmpty
    #expect(report.contains(/only an outline\.|is an outline, which/) == isOutlined)
    #expect(
      report.contains("No product in the catalog") == (proposal.design.noProductReason != nil))
  }

  @Test(arguments: seeds) func `the report lists every serious finding that no outline covers`(
    seed: Int
  )
    throws
  {
    let proposal = try Self.designs[seed].get()
    let (design, target, report) = (proposal.design, proposal.target, proposal.markdown)
    let serious = target.result.findings.filter {
      $0.rule.severity >= .high && !design.choices.cover($0)
    }
    let missed = report.split(separator: "\n").filter { $0.contains("| **not met** |") }
    for finding in serious where !report.contains("`\(finding.rule.id)`") {
      // A conflict stands for the findings that it explains, and a result for the one that restates it.
      let isConflict =
        (target.result.analysis.conflict(explaining: finding) ?? finding).choice != nil
      let isResult = finding.rule.reports.contains { kind in
        missed.contains { $0.contains("`\(kind.rawValue)") }
      }
      #expect(isConflict || isResult, "\(finding.rule.id) in\n\(report)")
    }
    #expect(
      serious.isEmpty || report.contains(/open problem|\*\*It does not meet `/))
  }

  @Test(arguments: seeds) func `every decision in JSON is that of the target`(seed: Int) throws {
    let proposal = try Self.designs[seed].get()
    let (given, design, target) = (proposal.given, proposal.design, proposal.target)
    let report = proposal.json
    let decisions = report[at: "decisions"].list
    #expect(!decisions.isEmpty)
    for decision in decisions {
      let (topic, subject) = (decision[at: "topic"].word, decision[at: "subject"].word)
      let built = target.result.analysis.decisions.first {
        $0.topic.id == topic && $0.subject.name == subject
      }
      let inSpec = built.flatMap { built in built.current.map { built.topic.options[$0].id } }
      let chosen = design.choices.first { $0.topic == topic && $0.subject == subject }?.id
      let option = decision[at: "choice"].word
      let outlined = design.approach.decisions.first {
        $0.isToImplement && $0.topic.id == topic && $0.subjects.contains(subject)
      }
      #expect(option == outlined?.option.id ?? inSpec, "\(topic)@\(subject) in\n\(target.text)")
      #expect(option == chosen ?? option, "\(topic)@\(subject) in\n\(given.text)")
    }
    #expect(report[at: "target"][at: "files"].list.map { $0[at: "text"].word } == [target.text])
  }

  @Test func `equal stores get equal fixes, even behind stores that have none`() throws {
    let products = Array(repeating: "redis", count: 3) + Array(repeating: "postgresql", count: 5)
    func each(_ entry: (Int) -> String) -> String {
      products.indices.map(entry).joined(separator: ", ")
    }
    let sample = try Sample(
      """
      dsdesign: 1
      system: {name: Many stores, stage: production}
      requirements: {data_loss: none}
      topology: {regions: {r: {zones: [a, b, c]}}}
      stores: {\(each { "s\($0): {product: \(products[$0]), replicas: [r/a, r/b, r/c], failover: {mode: automatic}}" })}
      data: {\(each { "d\($0): {store: s\($0), class: order}" })}
      operations: {save: {writes: [\(each { "d\($0)" })]}}
      """)
    let target = try Sample(sample.result.design().files[0])
    for index in 3..<products.count {
      let settings = target.spec[at: "stores"][at: "s\(index)"][at: "settings"]
      #expect(settings[at: "synchronous_standby_names"].exists, "s\(index) in\n\(target.text)")
    }
  }
}

/// The default report, without simulations.
func proposal(on text: String) throws -> String { try proposal(of: Sample(text)) }

private func proposal(of sample: Sample) throws -> String {
  var options = ReportOptions()
  options.evidence = .none
  return try sample.result.report(options: options)
}
