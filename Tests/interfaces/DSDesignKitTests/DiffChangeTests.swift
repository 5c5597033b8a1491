import DSDesignKit
import Testing

@testable import ReportDiff

/// A diff tells a change of the system from one of its requirements or names.
struct DiffChangeTests {
  private static let spec = """
    dsdesign: 1
    system: Jobs
    requirements: {data_loss: 1m, availability: 99.9%, survive: zone}
    topology: {regions: {site: {zones: [a, b]}}}
    stores:
      db: {product: postgresql, replicas: [{place: site/a}]}
      bus: {product: redis, replicas: [site/a]}
    data: {orders: {store: db, class: order}}
    operations:
      place: {writes: [orders], publishes: {Placed: {to: bus, via: dual-write}}}
      show: {reads: [orders], follows: [place]}
      ship: {consumes: {Placed: bus}, writes: [orders], idempotent: true}

    """

  private func diff(_ edit: (String) -> String) throws -> DesignDiff {
    try Session().diff(
      from: SourceFile(name: "old", text: Self.spec),
      to: SourceFile(name: "new", text: edit(Self.spec)), today: nil
    ).diff
  }

  @Test(arguments: [
    ("data_loss: 1m", "data_loss: 1h", true), ("data_loss: 1m", "data_loss: none", false),
    ("availability: 99.9%", "availability: 99%", true),
    ("availability: 99.9%", "availability: 99.99%", false),
    ("survive: zone", "survive: node", true), (", survive: zone", "", true),
  ])
  func `only a weaker requirement is relaxed`(old: String, new: String, isRelaxed: Bool) throws {
    let diff = try diff { $0.replacing(old, with: new) }
    #expect(diff.isSystemUnchanged && diff.relaxed.count == (isRelaxed ? 1 : 0))
    if isRelaxed { #expect(!diff.isWeaker) }
  }

  @Test func `a renamed operation keeps its findings`() throws {
    let diff = try diff {
      $0.replacing("  place:", with: "  create:").replacing("[place]", with: "[create]")
    }
    #expect(diff.renamed.map { [$0.old, $0.new] } == [["place", "create"]])
    #expect(diff.isSystemUnchanged && diff.findings.hasSameFindings && diff.added.isEmpty)
  }

  @Test func `an operation that also changes is no rename`() throws {
    let diff = try diff {
      $0.replacing("  ship:", with: "  send:").replacing("true", with: "false")
    }
    #expect(diff.renamed.isEmpty && !diff.isSystemUnchanged && diff.added.count == 1)
  }
}
