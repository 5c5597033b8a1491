import Adviser
import Checklist
import CommandReports
import DesignReview
import Diagnostics
import GeneratedSpecs
import JSONDocument
import ReportBuilder
import ReportModel
import SchemaChecking
import TestScale
import Testing

@testable import DSDesignKit
@testable import Design

/// The report, the JSON, the review and the target of a spec without stores describe one design.
struct ProposalLaws {
  private struct Advised {
    let given: Sample
    let proposal: Proposal
    /// The spec that `design` writes, parsed again.
    let target: Sample
    let json: JSONValue
    let markdown: String
  }

  private static let seeds = 0..<scaled(240, quick: 16)
  private static let specs = seeds.map { seed in
    SharedFixture {
      let spec =
        switch seed % 4 {
        case 0: RequirementsGenerator.spec(seed: seed)
        case 1: WorkflowGenerator.spec(seed: seed)
        case 2: TextbookProblem(seed * 7919 % TextbookProblem.count).spec
        default: AdviceGenerator.spec(seed: seed)
        }
      let sample = try Sample(spec)
      return Advised(
        given: sample, proposal: try #require(sample.result.presented.proposal),
        target: try Sample(sample.result.design().files[0]), json: sample.result.json,
        markdown: try sample.result.report(options: .init(evidence: .quick)))
    }
  }

  private static let schema = SharedFixture {
    let file = SourceFile(name: "schema.json", text: BuiltIn.template("report/report.schema.json"))
    return try #require(JSONReader.read(file).0)
  }

  private static let sections = ["stores", "coordination", "services", "data", "operations"]

  @Test(arguments: seeds) func `the report has the five sections, none of them empty`(seed: Int)
    throws
  {
    let parts = try Self.specs[seed].get().markdown.components(separatedBy: "\n## ").dropFirst()
    let lines = parts.map { $0.split(separator: "\n") }
    #expect(
      lines.map { $0[0] } == [
        "Context Assessment", "Recommended Approach", "Implementation Steps",
        "Trade-offs and Considerations", "Next Steps",
      ])
    #expect(lines.allSatisfy { $0.count > 1 })
  }

  @Test(arguments: seeds) func `no requirement is met, and nothing is approved or estimated`(
    seed: Int
  ) throws {
    let advised = try Self.specs[seed].get()
    let results = advised.json[at: "requirements"].list.map { $0[at: "result"].word }
    #expect(Set(results).isSubset(of: ["yours-to-build", "not-met", "not-shown"]))
    #expect(results.count == advised.given.result.analysis.requirements.stated.count)
    #expect(!advised.markdown.contains(/\| \**met( if)?\** \||\$\d/))
    #expect(advised.json[at: "verdict"][at: "approved"] == false)
    let estimates = ["operations", "stores", "numbers", "budgets", "questions", "verification"]
    #expect(estimates.filter { advised.json[at: $0].exists } == [])
  }

  @Test(arguments: seeds) func `the verdict follows from the findings and the open choices`(
    seed: Int
  ) throws {
    let advised = try Self.specs[seed].get()
    let (json, text) = (advised.json, advised.given.text)
    let conflicts = json[at: "conflicts"].list
    let isSerious = advised.given.claims.contains { $0.severity >= .high && !$0.isPresumed }
    let isOpen = json[at: "approach"][at: "decisions"].list.contains { $0[at: "open_key"].exists }
    let status =
      isSerious || !advised.proposal.unfitProducts.isEmpty
      ? "not-ready" : isOpen || !conflicts.isEmpty ? "incomplete" : "recommended"
    #expect(json[at: "verdict"][at: "status"].word == status, "\(text)")
    #expect(conflicts.isEmpty == advised.proposal.conflicts.isEmpty, "\(text)")
    #expect(advised.proposal.conflicts.allSatisfy { $0.rule.severity >= .high }, "\(text)")
    #expect(
      advised.given.result.findings.allSatisfy { $0.isPresumed == $0.assumesClients }, "\(text)")
    let missed = json[at: "requirements"].list.filter { $0[at: "result"] == "not-met" }
    let givenUp = conflicts.flatMap { $0[at: "requirements"].words }
    #expect(
      missed.allSatisfy { row in givenUp.contains { row[at: "path"].word.contains($0) } }, "\(text)"
    )
    #expect(advised.markdown.contains("| not met |") == !missed.isEmpty, "\(text)")
  }

  @Test(arguments: seeds) func `every document uses only the user's names`(seed: Int) throws {
    let advised = try Self.specs[seed].get()
    let added = Self.sections.flatMap { section in
      advised.target.spec[at: section].entries.map(\.key).filter {
        !advised.given.spec[at: section][at: $0].exists
      }
    }
    let result = advised.given.result.presented.result(.full)
    let documents =
      try [
        advised.markdown, advised.given.result.report(options: .init(detail: .full)),
        MarkdownReview(Review(result)).render(
          template: SourceFile(name: "", text: BuiltIn.template("report/review.mustache")),
          partials: BuiltIn.partials),
      ] + RecordFolder(result, files: []).changes().map(\.text)
    #expect(!added.isEmpty)
    for text in documents {
      #expect(added.filter { text.contains("`\($0)`") } == [], "\(advised.given.text)\n\(text)")
    }
  }

  @Test(arguments: seeds) func `the JSON fits its schema, and has the files that design writes`(
    seed: Int
  ) throws {
    let advised = try Self.specs[seed].get()
    #expect(try SchemaChecker(Self.schema.get()).problems(of: advised.json) == [])
    let target = advised.json[at: "target"]
    #expect(target[at: "files"].list.map { $0[at: "text"].word } == [advised.target.text])
    #expect(
      target[at: "open"].words == advised.target.result.analysis.majorFindings.map(\.fingerprint))
    let steps = advised.json[at: "plan"].list.map { $0[at: "step"] }
    #expect(steps == steps.indices.map { JSONValue($0 + 1) })
  }

  @Test(arguments: seeds) func `the target is a design without an outline or a new warning`(
    seed: Int
  )
    throws
  {
    let advised = try Self.specs[seed].get()
    let target = advised.target
    #expect(target.result.presented.proposal == nil, "\(target.text)")
    let warnings = Set(target.result.warnings.map(\.message))
    #expect(
      warnings.subtracting(advised.given.result.warnings.map(\.message)) == [], "\(target.text)")
    #expect(target.result.analysis.facts.graph.data.allSatisfy { !$0.stores.isEmpty })
    #expect(!target.text.contains("outline:"), "\(target.text)")
  }

  /// A target is a spec with stores, so `design` applies the plan for the findings that it left open.
  @Test(arguments: seeds) func `designing a target again only patches its open findings`(seed: Int)
    throws
  {
    let advised = try Self.specs[seed].get()
    let (target, open) = (advised.target, advised.json[at: "target"][at: "open"].words)
    let again = try target.result.design()
    #expect(again.target.products.isEmpty && again.isChanged == !again.target.fixes.isEmpty)
    #expect(again.isChanged || again.files.map(\.bytes) == [target.file.bytes], "\(target.text)")
    #expect(!open.isEmpty || !again.isChanged, "\(target.text)")
  }

  @Test(arguments: seeds) func `the target keeps the user's requirements, states and jobs`(
    seed: Int
  )
    throws
  {
    let advised = try Self.specs[seed].get()
    let (given, target) = (advised.given.spec, advised.target.spec)
    #expect(given[at: "requirements"] == target[at: "requirements"])
    let kept = [
      "data": ["invariants", "states", "transient", "expires_after"],
      "operations": ["requirements", "every", "called_by", "rate"],
    ]
    for (section, keys) in kept {
      for (name, entry) in given[at: section].entries {
        let after = target[at: section][at: name]
        let changed = keys.filter { entry[at: $0].exists && entry[at: $0] != after[at: $0] }
        #expect(after.exists && changed == [], "\(name) in\n\(advised.target.text)")
      }
    }
  }

  @Test(arguments: seeds) func `the checklist asks the open choices, and then the eight failures`(
    seed: Int
  ) throws {
    let advised = try Self.specs[seed].get()
    let report = try Session().analyze([advised.given.file]).presented
    let checklist = SystemChecklist(report.analysis, plan: ChecklistPlan(report), today: nil)
    let asked = checklist.state(with: [:]).remaining.map(\.question)
    let forks = advised.proposal.advice.decisions.count { $0.fork != nil }
    #expect(asked.prefix(forks).allSatisfy { $0.declaration?.alternative.isEmpty == false })
    let failures = checklist.items.filter(\.item.isAlwaysCovered).map(\.item.id)
    #expect(asked.dropFirst(forks).compactMap(\.item).sorted() == failures.sorted())
    #expect(asked.count == forks + 8)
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
