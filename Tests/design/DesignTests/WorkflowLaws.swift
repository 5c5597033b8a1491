import Analysis
import GeneratedSpecs
import SystemGraph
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

  @Test(arguments: seeds) func `each stated requirement has exactly one result`(seed: Int) throws {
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
    let analysis = design.target.analysis
    let paths = analysis.requirements.stated.map(\.path) + analysis.keyResults.map(\.path)
    // The designer can state further keys, such as `conflict`.
    let given = paths.filter { path in
      path.reduce(design.given) { $0?[$1] } != nil || path.contains("invariants")
    }
    #expect(given.map { $0.joined(separator: ".") }.sorted() == stated.sorted(), "\(design.text)")
  }

  @Test(arguments: [
    ("files: {", "belongs_to: tasks", "data.files.belongs_to"),
    ("mailer: {", "max_run_time: 1m", "services.mailer.max_run_time"),
  ])
  func `a key that no check covers is not verified`(entry: String, key: String, path: String) throws
  {
    let design = try Proposal(
      WorkflowGenerator.spec(seed: 0).replacing(entry, with: "\(entry)\(key), "))
    #expect(design.needs[path]?.status == .notShown)
    #expect(!Verdict(design.target.analysis).isClear)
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
    let (proposed, built) = (design.target.analysis, again.target.analysis)
    #expect(built.findings.map(\.fingerprint) == proposed.findings.map(\.fingerprint))
    #expect(built.requirements.stated.map(\.status) == proposed.requirements.stated.map(\.status))
  }

  @Test(arguments: seeds) func `one more true fact makes no design worse`(seed: Int) throws {
    let (design, facts) = (try Self.designs[seed].get(), WorkflowGenerator.facts)
    for fact in runsFullTests ? facts : [facts[seed % facts.count]] {
      let informed = try Proposal(
        WorkflowGenerator.spec(seed: seed).replacing(fact.from, with: fact.to))
      #expect(
        !design.target.score.isBetter(than: informed.target.score), "\(fact) in\n\(design.text)")
      for (path, result) in design.needs where result.holds {
        #expect(informed.needs[path]?.status ?? .notMet <= result.status, "\(path) with \(fact)")
      }
    }
  }

  @Test(arguments: seeds) func `only an outline in the spec gives "to implement"`(seed: Int) throws
  {
    let design = try Self.designs[seed].get()
    var tree = try #require(SpecTree(design.target.analysis.facts.file))
    tree.declare([])
    let bare = TargetDesign(
      analysis: try analyze(String(decoding: tree.file(named: "").bytes, as: UTF8.self)))
    let built = TargetDesign(
      analysis: try analyze(design.text.replacing("stage: greenfield", with: "stage: production")))
    for other in [bare, built] {
      #expect(other.needs.filter { $0.value.status == .toImplement }.isEmpty)
    }
    let outlines = design.target.analysis.outlines.all
    #expect(outlines.isEmpty || !Verdict(design.target.analysis).isClear)
    #expect(
      built.analysis.outlines.warnings.count == outlines.count
        && built.analysis.outlines.all.isEmpty)
  }
}
