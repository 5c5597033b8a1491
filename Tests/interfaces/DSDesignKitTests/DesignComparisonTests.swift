import DSDesignKit
import Testing

@Suite struct DesignComparisonTests {
  private static let requirements = """
    dsdesign: 1
    system: {name: Shop, stage: greenfield}
    requirements: {latency: {p99: 200ms}, data_loss: none, survive: zone}
    topology: {regions: {eu: {zones: [a, b, c], provider: "aws:eu-west-1"}}}
    data: {orders: {class: order}}
    operations: {place: {writes: [orders], rate: 50/s}}

    """
  private static let singleNode =
    requirements.replacing("class: order", with: "class: order, store: db")
    + "stores: {db: {product: postgresql, replicas: [eu/a]}}\n"

  private func analyze(_ text: String) throws -> AnalysisResult {
    try Session().analyze([SourceFile(name: "system.yaml", text: text)])
  }

  private func text(_ design: DesignResult) -> String {
    String(decoding: design.files[0].bytes, as: UTF8.self)
  }

  @Test func `a cheaper design that misses a requirement loses, on either side`() throws {
    let (proposed, own) = (try analyze(Self.requirements), try analyze(Self.singleNode))
    let comparison = try proposed.compare(with: own)
    #expect(comparison.preferred == .old)
    #expect(comparison.old.missed.isEmpty && !comparison.new.missed.isEmpty)
    #expect(comparison.old.dollarsPerMonth == 0...0)
    let saved = try analyze(text(proposed.design())).compare(with: own)
    #expect(saved.preferred == .old)
    #expect(saved.new.dollarsPerMonth.lowerBound < saved.old.dollarsPerMonth.lowerBound)
    #expect(comparison.old.p99Milliseconds["place"] != nil)
    #expect(comparison.markdown.contains("| `survive: zone` | met | **not met** |"))
    #expect(try own.compare(with: proposed).preferred == .new)
  }

  @Test func `a proposal and its saved target are equal`() throws {
    let proposed = try analyze(Self.requirements)
    let comparison = try proposed.compare(with: analyze(text(proposed.design())))
    #expect(comparison.preferred == nil && comparison.caveats.isEmpty)
  }

  @Test func `a design that drops a requirement gets a caveat`() throws {
    let looser = Self.singleNode.replacing(", survive: zone", with: "")
    let comparison = try analyze(Self.requirements).compare(with: analyze(looser))
    #expect(comparison.caveats.contains { $0.contains("requirements.survive") })
  }

  @Test func `a design does not win by leaving out its servers`() throws {
    let bare = """
      dsdesign: 1
      system: Notes
      topology: {regions: {eu: {zones: [a, b, c]}}}
      stores: {db: {product: postgresql, replicas: [eu/a]}}
      data: {notes: {store: db}}
      operations: {read: {reads: [notes]}}

      """
    let whole =
      bare.replacing("{reads:", with: "{service: app, reads:")
      + "services: {app: {runs_in: [eu/a, eu/b], instances: 2}}"
    let comparison = try analyze(whole).compare(with: analyze(bare))
    #expect(
      comparison.preferred == nil && comparison.caveats.joined().contains("declare the services"))
  }

  @Test func `designs that miss requirements under different priorities are not ranked`() throws {
    let comparison = try analyze(Self.singleNode + "priorities: [availability]")
      .compare(with: analyze(Self.singleNode + "priorities: [cost, latency]"))
    #expect(
      comparison.preferred == nil && comparison.caveats.joined().contains("priorities differ"))
  }

  @Test func `a required product is used and compared, and free text is kept`() throws {
    let design = try analyze(Self.requirements + "constraints: [Ask Finance]")
      .design(with: ["DynamoDB"])
    #expect(design.unmetRequests.isEmpty)
    for part in ["product: dynamodb", "required: [dynamodb]", "# Ask Finance"] {
      #expect(text(design).contains(part))
    }
    let comparison = try #require(design.comparison)
    #expect(comparison.markdown.contains("| unconstrained design | design with `dynamodb` |"))
  }

  @Test func `an excluded product is added to those that the spec forbids`() throws {
    let design = try analyze(Self.requirements + "constraints: {forbidden: [mysql]}")
      .design(with: [], without: ["postgres"])
    #expect(text(design).contains("forbidden: [mysql, postgresql]"))
    #expect(design.unmetRequests.isEmpty && !design.summary.contains("PostgreSQL"))
  }

  @Test(arguments: [("spanner", false), ("kafka", false), ("cassandra", true)])
  func `a product of another cloud or kind is not used, and an unfit one gets a reason`(
    product: String, isUsed: Bool
  ) throws {
    let spec = Self.requirements.replacing(
      "class: order", with: "class: order, invariants: [sum-preserved]")
    let design = try analyze(spec).design(with: [product])
    #expect(text(design).contains("product: \(product)") == isUsed)
    #expect(design.unmetRequests.count == (isUsed ? 0 : 1) && (design.comparison != nil) == isUsed)
    #expect(design.choices.contains { $0.contains("sum-preserved does not hold") } == isUsed)
  }

  @Test func `a declared store is not silently kept`() throws {
    let result = try analyze(Self.singleNode)
    #expect(try result.design(with: ["dynamodb"]).unmetRequests.count == 1)
    #expect(try result.design(with: [], without: ["postgresql"]).unmetRequests.count == 1)
  }

  @Test(arguments: [
    (["dynamdb"], [], "did you mean 'dynamodb'?"), ([], ["zzzzzz"], "not in the catalog"),
    (["postgres"], ["postgresql"], "only one of the two"),
    (["aurora-postgres"], ["postgresql"], "only one of the two"),
    (["redis"], [], "constraints.forbidden"), ([], ["mysql"], "constraints.required"),
  ])
  func `unknown and contradictory products are errors`(
    with: [String], without: [String], message: String
  ) throws {
    let result = try analyze(
      Self.requirements + "constraints: {forbidden: [redis], required: [mysql]}")
    let error = #expect(throws: DiagnosticError.self) {
      try result.design(with: with, without: without)
    }
    #expect(error?.description.contains(message) == true)
  }

  @Test(arguments: [
    "budget: 4000", "team: {budget: $4000/month}", "services: {app: {budget: 4k}}",
  ])
  func `a misplaced budget points to the constraints`(line: String) throws {
    let file = SourceFile(name: "system.yaml", text: Self.requirements + line)
    let found = try Session().validate([file]).diagnostics.map { $0.message + ($0.help ?? "") }
    #expect(found.count == 1 && found[0].contains("`constraints.budget"))
  }
}
