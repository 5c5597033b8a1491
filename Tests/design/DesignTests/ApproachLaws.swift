import Analysis
import Knowledge
import Parallel
import SystemModel
import TestScale
import Testing

@testable import Design

/// One combination of the requirements, topologies and kinds of data that decide an approach.
struct TextbookProblem: Sendable, CustomTestStringConvertible {
  private static let dimensions: [[String?]] = [
    [nil, "eventual", "causal", "linearizable", "serializable"], [nil, "continue", "refuse"],
    ["1", "2", "3"], [nil, "zone", "region"], [nil, "none", "1m"], [nil, "80ms", "2s"],
    ["register", "counter", "set", "log", "stock"], [nil, "true"], [nil, "two owners"],
  ]
  static let count = dimensions.map(\.count).reduce(1, *)

  private let values: [String?]

  init(_ number: Int) {
    var rest = number
    values = Self.dimensions.map { options in
      defer { rest /= options.count }
      return options[rest % options.count]
    }
  }

  var testDescription: String { values.map { $0 ?? "-" }.joined(separator: " ") }

  private var consistency: String? { values[0] }
  private var stance: String? { values[1] }
  private var regions: [String] { (1...Int(values[2]!)!).map { "r\($0)" } }
  private var survive: String? { values[3] }
  private var dataLoss: String? { values[4] }
  private var latency: String? { values[5] }
  private var kind: String { values[6]! }
  private var isByzantine: Bool { values[7] != nil }
  private var hasTwoOwners: Bool { values[8] != nil }

  /// Whether theory allows a design; `nil` if that depends on a failure that the spec does not name.
  var hasDesign: Bool? {
    let isSpread = regions.count > 1
    let commitsLocally = isSpread && (stance == "continue" || latency == "80ms")
    let needsVotes =
      ["linearizable", "serializable"].contains(consistency) || isByzantine || hasTwoOwners
    // CAP and PACELC. A share of a bound belongs to a region.
    if stance == "continue", needsVotes || kind == "stock" && !isSpread { return false }
    if commitsLocally, needsVotes || stance == "refuse" { return false }
    // A Byzantine quorum outlasts one of four failure domains, and a crash quorum one of two.
    if survive == "region", !isSpread || isByzantine { return false }
    if survive == "zone", !isSpread, isByzantine { return false }
    // A local commit, and a region's share, are lost with the region.
    if commitsLocally, survive == "region", dataLoss == "none" || kind == "stock" { return false }
    return commitsLocally && dataLoss == "none" && survive == nil ? nil : true
  }

  var spec: String {
    let stated = [
      ("consistency", consistency), ("on_partition", stance), ("survive", survive),
      ("data_loss", dataLoss), ("latency", latency.map { "{p99: \($0)}" }),
      ("byzantine", values[7]),
    ].compactMap { key, value in value.map { "\(key): \($0)" } }
    let links = regions.flatMap { one in
      regions.filter { $0 > one }.map { "{between: [\(one), \($0)], rtt: 120ms}" }
    }
    let item = kind == "stock" ? "{type: counter, invariants: [non-negative]}" : "{type: \(kind)}"
    let updates = [
      "register": "overwrite", "counter": "increment", "set": "upsert", "log": "append",
    ]
    let update = "{update: \(updates[kind] ?? "decrement")}"
    let from = "from: [\(regions.joined(separator: ", "))]"
    let oneOwner = """
      data: {items: \(item)}
      operations:
        change: {\(from), writes: {items: \(update)}, rate: 10/s}
        view: {\(from), reads: [items], rate: 100/s}
      """
    let twoOwners = """
      services: {left: {}, right: {}}
      data: {items: \(item), others: \(item)}
      operations:
        change:
          {\(from), calls: [left, right], invokes: {one: 1, two: 1}, rate: 10/s,
           requirements: {atomicity: all-or-nothing}}
        one: {service: left, writes: {items: \(update)}}
        two: {service: right, writes: {others: \(update)}}
      """
    return """
      dsdesign: 1
      system: Test
      requirements: {\(stated.joined(separator: ", "))}
      topology:
        regions: {\(regions.map { "\($0): {zones: [a, b, c]}" }.joined(separator: ", "))}
        links: [\(links.joined(separator: ", "))]
      \(hasTwoOwners ? twoOwners : oneOwner)
      """
  }
}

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
    let analysis = try analyze(spec)
    let stated = Once { Designer.target(of: analysis) }
    return try #require(Designer.settledTarget(of: analysis, stated: stated) ?? stated.value)
      .presented
  }

  @Test(arguments: problems)
  func `a proposal meets what theory allows, and otherwise names the conflict`(
    _ problem: TextbookProblem
  ) throws {
    let design = try presented(problem.spec)
    let unmet = try #require(design.verdict).rows.filter {
      [.missed, .notDesigned].contains($0.answer.status)
    }.map { "\($0.need.text): \($0.answer.how)" }
    let namesConflict = !design.choicesOfRequirements.isEmpty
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

  @Test func `each store has a managed and a self-hosted example`() throws {
    let examples = try #require(presented(Self.chat).stores.first).examples
    #expect(Set(examples.map(\.isManaged)) == [true, false] && examples.count <= 3)
  }

  @Test func `a team without the skill gets a simpler way and something to read`() throws {
    let gap = try #require(
      presented(Self.chat + "\nteam: {skills: {vector-clocks: none}}").skillGaps.first)
    #expect(gap.topic == "clocks-and-ordering" && gap.simpler.contains("home region"))
  }
}
