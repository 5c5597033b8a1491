import Analysis
import GeneratedSpecs
import Knowledge
import SystemModel
import TestScale
import Testing

@testable import Design

struct ApproachLaws {
  /// A stride that has no factor in common with the count visits every combination in the end. Most
  /// have no design, so the two outcomes are sampled separately.
  private static var problems: [TextbookProblem] {
    let all = (0..<TextbookProblem.count).map { TextbookProblem($0 * 7919 % TextbookProblem.count) }
    let each = scaled(600, quick: 20)
    return Array(all.filter { $0.hasDesign == true }.prefix(each))
      + all.filter { $0.hasDesign != true }.prefix(each)
  }

  /// The design that a report describes.
  private func presented(_ spec: String) throws -> TargetDesign {
    try #require(Designer.target(of: analyze(spec)))
  }

  @Test(arguments: problems)
  func `a proposal meets what theory allows, and otherwise names the conflict`(
    _ problem: TextbookProblem
  ) throws {
    let design = try presented(problem.spec)
    let unmet = design.needs.filter { !$0.value.holds }.map { "\($0.key): \($0.value.reason)" }
    let namesConflict = !design.resolutions.isEmpty || !design.analysis.choices.isEmpty
    switch problem.hasDesign {
    case true?: #expect(unmet == [] && !namesConflict, "\(problem.spec)")
    case false?: #expect(namesConflict, "\(unmet) in\n\(problem.spec)")
    case nil: #expect(namesConflict || unmet.isEmpty, "\(problem.spec)")
    }
  }

  private static let chat = """
    dsdesign: 1
    system: Test
    requirements: {consistency: causal, on_partition: continue}
    topology: {regions: [a, b], links: [{between: [a, b], rtt: 90ms}]}
    data: {notes: {class: comments}}
    operations: {note: {from: [a, b], writes: [notes]}, list: {from: [a, b], reads: [notes]}}
    """

  @Test func `a guarantee is lost with the mechanism that gives it`() throws {
    func missed(withholding options: [[String]]) throws -> [String] {
      var input = try #require(DesignInput(analyze(Self.chat))).vendorFree
      input.withheld = Set(options)
      let first = try #require(Search(input, limit: 1).best)
      return first.score.shortfalls.filter { $0.size > 0 }.map(\.requirement)
    }
    #expect(try missed(withholding: []) == [])
    let withoutClocks = try missed(withholding: ["note", "list"].map { ["version-vector", $0] })
    #expect(withoutClocks.contains("consistency"))
  }

  @Test func `a provider changes the products, and not the approach`() throws {
    func options(_ spec: String) throws -> [String] {
      try presented(spec).approach.decisions.map(\.option.id)
    }
    let hosted = Self.chat.replacing(
      "regions: [a, b]",
      with: #"regions: {a: {provider: "aws:us-east-1"}, b: {provider: "aws:eu-west-1"}}"#)
    #expect(try presented(Self.chat).isVendorFree && !presented(hosted).isVendorFree)
    let mechanisms = ["multi-leader", "union", "version-vector"]
    #expect(try options(hosted).filter(mechanisms.contains) == mechanisms)
    #expect(try options(Self.chat).filter(mechanisms.contains) == mechanisms)
  }

  @Test func `a store has at most two examples, one of them managed`() throws {
    let examples = try #require(presented(Self.chat).stores.first).examples
    #expect(examples.contains(where: \.isManaged) && examples.count <= 2)
  }

  @Test func `a team without the skill gets a simpler way and something to read`() throws {
    let gap = try #require(
      presented(Self.chat + "\nteam: {skills: {vector-clocks: none}}").skillGaps.first)
    #expect(gap.topic == "clocks-and-ordering" && gap.simpler.contains("home region"))
  }
}
