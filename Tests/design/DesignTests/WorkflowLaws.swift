import Analysis
import GeneratedSpecs
import SystemModel
import TestScale
import Testing
import YAMLDocument

@testable import Design

/// A design leaves the user's business logic alone, and accounts for every need.
struct WorkflowLaws {
  private static let seeds = 0..<(4 * DesignLaws.seeds.count)
  private static let designs = seeds.map { seed in
    SharedFixture { try Proposal(WorkflowGenerator.spec(seed: seed)) }
  }

  /// What an operation or a step does, without its safeguards.
  private func flow(of part: YAMLValue?) -> [String] {
    guard let part else { return ["absent"] }
    let writes = (part["writes"]?.entries ?? []).map {
      "\($0.key) \($0.value["to"] ?? "") \($0.value["update"] ?? "")"
    }
    let keys = ["do", "when", "undo", "calls", "polls", "every", "called_by"].map {
      "\(part[$0] ?? "")"
    }
    return keys + writes + (part["reads"]?.keys ?? [])
      + (part["steps"]?.items ?? []).flatMap { flow(of: $0) }
  }

  @Test(arguments: seeds) func `the states, steps and jobs survive unchanged`(seed: Int) throws {
    let design = try Self.designs[seed].get()
    #expect(design.target.obstacles == [] && design.target.isChanged)
    #expect(design.spec["operations"]?.keys == design.given["operations"]?.keys, "\(design.text)")
    for operation in try #require(design.given["operations"]).entries {
      #expect(
        flow(of: design.spec["operations", operation.key]) == flow(of: operation.value),
        "\(design.text)")
    }
    for item in try #require(design.given["data"]).entries {
      for key in ["states", "transient", "expires_after"] {
        #expect(design.spec["data", item.key]?[key] == item.value[key], "\(design.text)")
      }
    }
  }

  @Test(arguments: seeds) func `an operation that calls has steps or an outline with a decision`(
    seed: Int
  ) throws {
    let design = try Self.designs[seed].get()
    for operation in try #require(design.given["operations"]).entries {
      let outline = design.target.choices.first {
        $0.subject == operation.key && $0.outline?.isWhole == true
      }
      let spans = operation.value["calls"] != nil || operation.value["writes", "files"] != nil
      #expect(
        (outline?.outline?.decisions.isEmpty == false) == spans,
        "\(operation.key) in\n\(design.text)")
      guard spans else { continue }
      let declared = ["idempotency_key", "guard", "progress", "steps"].filter {
        design.spec["operations", operation.key]?[$0] != nil
      }
      #expect(declared == [], "\(design.text)")
    }
  }

  @Test(arguments: seeds) func `each stated need has exactly one row`(seed: Int) throws {
    let design = try Self.designs[seed].get()
    var stated = ["requirements", "constraints"].flatMap { section in
      (design.given[section]?.keys ?? []).map { "\(section).\($0)" }
    }
    for section in ["operations", "data", "services"] {
      for entry in design.given[section]?.entries ?? [] {
        let own = ["repeated_by_users", "transient", "expires_after", "keep_for", "rate_limit"]
        let keys =
          entry.value.keys.filter(own.contains)
          + (entry.value["requirements"]?.keys ?? []).map { "requirements.\($0)" }
          + (entry.value["invariants"]?.words ?? []).map { "invariants.\($0)" }
        stated += keys.map { "\(section).\(entry.key).\($0)" }
      }
    }
    let rows = try #require(design.target.verdict).rows.filter { !$0.isImplied }
    #expect(rows.map { $0.need.path.joined(separator: ".") }.sorted() == stated.sorted())
  }

  @Test(arguments: seeds) func `the target has the outlines and the price of its proposal`(
    seed: Int
  ) throws {
    let design = try Self.designs[seed].get()
    let again = try Proposal(design.text)
    #expect(!again.target.isChanged, "\(again.choices) in\n\(design.text)")
    let outlines = [again, design].map {
      $0.target.score.outlines.map { [$0.recipe, $0.outline?.premise, $0.outline?.rules] }
    }
    #expect(outlines[0] == outlines[1])
    #expect(again.target.score.cost.total == design.target.score.cost.total)
    // A proposal shows a missed requirement only as a result. The target's report adds a finding.
    let (proposed, built) = (design.target.analysis, again.target.analysis)
    let fingerprints = proposed.findings.map(\.fingerprint)
    let findings = built.findings.filter {
      $0.rule.reports.isEmpty || fingerprints.contains($0.fingerprint)
    }
    #expect(findings.map(\.fingerprint) == fingerprints)
    #expect(built.requirements.stated.map(\.status) == proposed.requirements.stated.map(\.status))
  }

  @Test(arguments: seeds) func `one more true fact makes no design worse`(seed: Int) throws {
    let (design, facts) = (try Self.designs[seed].get(), WorkflowGenerator.facts)
    for fact in runsFullTests ? facts : [facts[seed % facts.count]] {
      let informed = try Proposal(
        WorkflowGenerator.spec(seed: seed).replacing(fact.from, with: fact.to))
      #expect(
        !design.target.score.isBetter(than: informed.target.score), "\(fact) in\n\(design.text)")
      for (path, answer) in design.needs where answer.status.rank <= Answer.Status.yoursToBuild.rank
      {
        #expect(
          informed.needs[path]?.status.rank ?? .max <= answer.status.rank, "\(path) with \(fact)")
      }
    }
  }

  @Test(arguments: [
    ("mailer: {", "limits: [{of: connections, at: 20000, now: 5000}]", "services.mailer.limits"),
    ("files: {", "conflict: merge", "data.files.conflict"),
  ])
  func `a key that no part of the designer reads is not designed`(
    entry: String, key: String, path: String
  ) throws {
    let design = try Proposal(
      WorkflowGenerator.spec(seed: 0).replacing(entry, with: "\(entry)\(key), "))
    #expect(design.needs[path]?.status == .notDesigned)
    #expect(design.target.verdict?.status != .complete)
  }

  @Test func `a key that is new to the format is a need`() throws {
    var tree = try #require(SpecTree(analyze(WorkflowGenerator.spec(seed: 0)).facts.file))
    let before = StatedNeed.all(in: tree).count
    for (section, name) in [("operations", "look"), ("data", "files"), ("services", "mailer")] {
      tree[section][name]["novel"] = "1"
    }
    #expect(StatedNeed.all(in: tree).count == before + 3)
  }
}
