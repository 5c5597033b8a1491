import Testing

/// The steps, decisions and plan of a report all lead to its target design.
@Suite struct AdviceTests {
  @Test func `the review of a target design approves it, and has no major step`() throws {
    let target = try Tool.run("design", "templates/systems/requirements.yaml").output
    let review = try Tool.run("review", "-", input: target).output
    #expect(review.contains("\n**Approve") && !review.contains(/\n\*\*(critical|high|medium)\*\*/))
    #expect(try Tool.run("design", "-", input: target).output == target)
    #expect(!review.contains("Implement D"), "\(review)")
  }

  @Test func `a conflict gets one recommendation, and its findings no other remedy`() throws {
    let spec = """
      dsdesign: 1
      system: {name: Vouchers}
      topology: {regions: {east: {zones: [a, b, c]}, west: {zones: [a, b, c]}}}
      stores:
        db: {product: dynamodb, replicas: [east, west], settings: {global_tables: MREC}}
      data:
        funds: {store: db, class: money, invariants: [non-negative], written_in: [east, west]}
      operations:
        redeem: {reads: [funds], writes: [funds], guard: compare-and-set, requirements: {on_partition: continue}}
      """
    let report = try Tool.run("analyze", "-", input: spec).output
    #expect(report.ranges(of: "*Recommended").count == 1 && report.contains("(escrow)"))
    #expect(
      report.ranges(of: "```diff").count == 1 && report.contains("**For the first option.**"))
    #expect(!report.contains("Lock the row"), "\(report)")
    let folder = try TemporaryFolder()
    let file = try folder.file("system.yaml", spec)
    #expect(
      try !Tool.run("fix", file, "invariant-while-cut-off", "--diff").output.contains("+  redeem"))
  }

  @Test func `a race is presumed in a durable workflow without a key`() throws {
    let spec = """
      dsdesign: 1
      system: {name: Shop}
      stores: {db: {product: postgresql}}
      data: {stock: {store: db, class: inventory, invariants: [non-negative]}}
      operations: {buy: {reads: [stock], writes: [stock], progress: durable}}
      """
    let findings = try Tool.run("analyze", "-", "--format", "concise", input: spec).output
    #expect(findings.contains("check-then-act-unguarded"))
    let keyed = spec.replacing("durable", with: "durable, idempotency_key: item-id")
    let outcome = try Tool.run("analyze", "-", "--format", "concise", input: keyed)
    let races = outcome.output.split(separator: "\n").filter {
      $0.contains("check-then-act-unguarded")
    }
    #expect(outcome.code == 0 && !races.isEmpty && races.allSatisfy { $0.contains("medium") })
  }
}
