import Analysis
import Diagnostics
import Knowledge
import SystemModel
import Design
import Testing

/// How a spec's constraints and notation affect the search. `design-cases/steering.yaml` has the
/// cases that concern only the winner.
struct SteeringTests {
  private func spec(_ header: String = "", data: String = "orders: {class: order}") -> String {
    """
    dsdesign: 1
    system: {name: Test, stage: greenfield}
    \(header)
    topology:
      regions:
        a: {zones: [a, b, c], provider: "aws:us-east-1"}
        b: {zones: [a, b, c], provider: "aws:us-east-2"}
        c: {zones: [a, b, c], provider: "aws:us-west-2"}
    data: {\(data)}
    operations: {put: {writes: [orders], rate: 10/s}}
    """
  }

  @Test func `a spec with aliases gets the design of its expanded form`() throws {
    let aliased = try Proposal(spec(data: "orders: &item {class: order}, quotes: *item"))
    let expanded = try Proposal(spec(data: "orders: {class: order}, quotes: {class: order}"))
    #expect(aliased.store(of: "quotes") != nil)
    #expect(expanded.spec.mismatches(in: aliased.spec) == [])
    #expect(aliased.spec.mismatches(in: expanded.spec) == [])
  }

  @Test func `a required product is kept, and an alternative shows what it costs`() throws {
    let proposal = try Proposal(
      spec("constraints: {required: [mysql]}\nrequirements: {survive: region, data_loss: none}"))
    #expect(proposal.store(of: "orders")?.product.contains("MySQL") == true)
    #expect(proposal.shortfalls.map(\.requirement) == ["data_loss"])
    let better = proposal.target.alternatives.filter {
      $0.meets(missedBy: proposal.target.score)?.requirement == "data_loss"
    }
    #expect(better.contains { $0.score.flaws.contains { $0.kind == .forbidden } })
  }

  @Test func `a way out meets the requirement in full, and names the constraint`() throws {
    let header = """
      constraints: {required: [rds]}
      requirements: {survive: region, data_loss: none, recovery_time: 1m}
      """
    let proposal = try Proposal(spec(header, data: "orders: {class: booking}"))
    let remedies = proposal.needs.filter { $0.value.status == .notMet }.keys.map {
      proposal.target.remedy(for: $0.replacing("requirements.", with: ""))
    }.filter { !$0.isEmpty }
    #expect(remedies.count == 2)
    #expect(remedies.allSatisfy { $0.hasSuffix("It does not use `rds`, which is required.") })
  }

  @Test func `a checked fix gives a required product a layout that the catalog lacks`() throws {
    let header = """
      constraints: {required: [postgresql]}
      requirements: {survive: region, data_loss: none, recovery_time: 1m}
      """
    let proposal = try Proposal(spec(header, data: "orders: {class: booking}"))
    #expect(proposal.needs.filter { !$0.value.holds }.keys.sorted() == [])
    #expect(try !Proposal(proposal.text).target.isChanged)
  }

  @Test func `a budget buys a cheaper design`() throws {
    let free = try Proposal(spec()).target.score.cost.total
    let limited = try Proposal(spec("constraints: {budget: $\(Int(0.65 * free))/month}"))
    #expect(limited.target.score.cost.total <= 0.65 * free)
    #expect(limited.target.score.isSound)
  }

  @Test func `no alternative uses a forbidden product`() throws {
    let target = try Proposal(spec("constraints: {forbidden: [dynamodb, rds]}")).target
    let products = ([target.analysis] + target.alternatives.map(\.analysis)).flatMap {
      $0.description.stores.compactMap { $0.value.product?.value }
    }
    #expect(products.count > 1)
    #expect(Set(products).isDisjoint(with: ["dynamodb", "rds"]))
  }

  @Test func `constraints that leave no product keep the vendor-free store`() throws {
    let header = "constraints: {forbidden: [cometbft, fabric]}\nrequirements: {byzantine: true}"
    let target = try Proposal(spec(header)).target
    let reason = try #require(target.noProductReason)
    #expect(target.isVendorFree && target.stores.map(\.archetype) == ["ledger"])
    #expect(reason.contains("`forbidden`") && reason.contains("`orders`"))
  }

  @Test func `an operation that no design can afford is kept, and the budget is not met`()
    throws
  {
    let text = spec(
      "constraints: {budget: 1000}",
      data: "orders: {class: order}, clips: {class: content, item_size: 100KB, size: 900TB}")
    let proposal = try Proposal(
      text.replacing(
        "operations: {",
        with:
          "operations: {flood: {writes: [clips], rate: 90k/s, requirements: {latency: {p99: 1s}}}, "
      ))
    #expect(proposal.spec["operations"]?.keys == ["flood", "put"])
    #expect(proposal.needs["constraints.budget"]?.status == .notMet)
  }
}
