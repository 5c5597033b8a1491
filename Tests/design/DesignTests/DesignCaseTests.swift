import Analysis
import Diagnostics
import Knowledge
import SystemModel
import Foundation
import Testing
import YAMLDocument

@testable import Design

/// A small spec and what its target must be. `Tests/Fixtures/design-cases/README.md` describes the
/// keys.
struct DesignCase: Sendable, CustomTestStringConvertible {
  private static let keys: Set = [
    "spec", "uses", "avoids", "stores", "target", "figures", "misses", "broken", "needs",
    "findings", "departures", "no_product", "approach", "stances", "costs_under",
  ]
  private static let header: YAMLValue = [
    "dsdesign": "1", "system": ["name": "Test", "stage": "greenfield"],
    "topology": ["regions": ["eu": ["zones": ["a", "b", "c"], "provider": "aws:eu-west-1"]]],
  ]

  let testDescription: String
  private let entry: YAMLValue

  static func all(in name: String) throws -> [DesignCase] {
    let url = Proposal.fixtures.appending(path: "design-cases/\(name).yaml")
    let file = SourceFile(name: name, text: try String(contentsOf: url, encoding: .utf8))
    let entries = YAMLValue(try #require(YAMLComposer.compose(file).0)).entries
    try #require(!entries.isEmpty)
    return entries.map { DesignCase(testDescription: $0.key, entry: $0.value) }
  }

  /// The options that the case expects.
  var options: [String] {
    (list("uses") + list("approach")).map { String($0.prefix { $0 != "@" }) }
  }

  private func list(_ key: String) -> [String] { entry[key]?.words ?? [] }

  func check() throws {
    #expect(Set(entry.keys).isSubset(of: Self.keys))
    var spec = Self.header
    for section in try #require(entry["spec"]).entries { spec[section.key] = section.value }
    let proposal = try Proposal(YAMLText.flow(spec))
    let problems =
      try differences(from: proposal)
      + (entry["broken"]?.items ?? []).flatMap {
        try undetected($0, in: proposal)
      }
    if !problems.isEmpty { Issue.record("\(problems.joined(separator: "; "))\n\(proposal.text)") }
  }

  private func differences(from proposal: Proposal) -> [String] {
    let (target, choices) = (proposal.target, proposal.choices)
    var problems = target.obstacles
    problems += list("uses").filter { !choices.contains($0) }.map { "\($0) is not in \(choices)" }
    problems += target.choices.map(\.id).filter(list("avoids").contains).map { "it uses \($0)" }
    for item in entry["stores"]?.entries ?? [] {
      let kind = proposal.store(of: item.key).map { [$0.archetype, $0.layout] } ?? []
      let isExpected = kind.starts(with: item.value.words) { $0 == $1 || $1 == "any" }
      if !isExpected { problems.append("\(item.key) is in \(kind)") }
    }
    problems += entry["target"]?.mismatches(in: proposal.spec) ?? []
    for option in entry["figures"]?.entries ?? [] {
      let lines = target.choices.filter { $0.id == option.key }.flatMap { choice in
        let outline = choice.outline.map { $0.premise + $0.rules + $0.decisions } ?? []
        return [choice.problem ?? "", choice.fix?.text.text ?? ""] + choice.recipe + outline
      }
      let text = " " + lines.joined(separator: " ")
      problems += option.value.words.filter { !text.contains(" \($0)") }.map {
        "\($0) is not in '\(text)'"
      }
    }
    for part in entry["departures"]?.entries ?? [] {
      let reason = proposal.store(of: part.key)?.justification ?? "none"
      if !reason.contains(part.value.text ?? "") {
        problems.append("\(part.key) departs: \(reason)")
      }
    }
    if entry["approach"] != nil,
      let design = DesignInput(target.source).flatMap(ApproachSearch.design)
    {
      problems += differences(fromApproachOf: design.finished(isProposal: true))
    }
    if let limit = entry["costs_under"]?.text.flatMap({ Double($0) }),
      target.score.cost.total >= limit
    {
      problems.append("it costs \(target.score.cost.total)")
    }
    if let expected = entry["no_product"]?.text {
      let isExpected = target.noProductReason?.contains(expected) == true && target.isVendorFree
      return problems + (isExpected ? [] : [target.noProductReason ?? "it has products"])
    }
    problems += [target.noProductReason].compactMap(\.self)
    let shortfalls = Set(proposal.shortfalls.map(\.requirement))
    if shortfalls != Set(list("misses")) { problems.append("it misses \(shortfalls.sorted())") }
    for need in entry["needs"]?.entries ?? []
    where proposal.needs[need.key].map({ "\($0.status)" }) != need.value.text {
      problems.append("\(need.key) is \(proposal.needs[need.key].map { "\($0)" } ?? "not a need")")
    }
    // A case that expects a miss also accepts the findings that report it, but no flaw.
    let open =
      shortfalls.isEmpty
      ? target.openFindings.filter { $0.rule.severity >= .high || target.isUsers($0.subject) } : []
    if Set(open.map(\.rule.id) + target.score.flaws.map(\.key)) != Set(list("findings")) {
      problems.append("\(open.map(\.shortName)) stay open")
    }
    return problems + target.score.flaws.filter { !list("findings").contains($0.key) }.map(\.text)
  }

  private func differences(fromApproachOf design: TargetDesign) -> [String] {

    let approach = design.approach
    let made = approach.decisions.flatMap { decision in
      decision.subjects.map { "\(decision.option.id)@\($0)" }
    }
    let parameters = approach.decisions.flatMap(\.parameters).joined(separator: " ")
    let absent = list("approach").filter {
      $0.contains("@") ? !made.contains($0) : !parameters.contains($0)
    }
    let stances = (entry["stances"]?.entries ?? []).filter { expected in
      approach.operations.first { $0.name == expected.key }?.stance?.rawValue != expected.value.text
    }
    let shortfalls = Set(design.score.shortfalls.filter { $0.size > 0 }.map(\.requirement))
    return absent.map { "\($0) is not in \(made): \(parameters)" }
      + stances.map { "\($0.key) has another stance" }
      + shortfalls.subtracting(list("misses")).map { "the approach misses \($0)" }
  }

  /// Breaks the target, and returns a complaint unless the analysis notices.
  private func undetected(_ variant: YAMLValue, in proposal: Proposal) throws -> [String] {
    let edits = try #require(variant["set"])
    var spec = proposal.spec
    for edit in edits.entries {
      spec = try spec.setting(edit.key.components(separatedBy: ".")[...], to: edit.value) ?? [:]
    }
    let analysis = try analyze(YAMLText.flow(spec))
    let known = Set(proposal.target.analysis.findings.map(\.fingerprint))
    let found = analysis.findings.filter { !known.contains($0.fingerprint) }
    let isWorse = proposal.target.score.isBetter(than: Score(analysis))
    let isNoticed = variant["finds"].map { rule in found.contains { $0.rule.id == rule.text } }
    if isNoticed ?? isWorse { return [] }
    let names = found.map { "\($0.shortName) (\($0.rule.severity))" }
    return ["\(YAMLText.flow(variant)) adds \(names) and scores \(isWorse ? "worse" : "no worse")"]
  }
}

struct DesignCaseTests {
  @Test(arguments: try DesignCase.all(in: "approach"))
  func `a textbook problem gets the textbook approach`(_ example: DesignCase) throws {
    try example.check()
  }

  @Test(arguments: try DesignCase.all(in: "protocols"))
  func `a protocol is the one in the spec, or an outline`(_ example: DesignCase) throws {
    try example.check()
  }

  @Test(arguments: try DesignCase.all(in: "data-paths"))
  func `a load or a query gets its data path`(_ example: DesignCase) throws { try example.check() }

  @Test(arguments: try DesignCase.all(in: "kinds"))
  func `an item is placed by its own needs`(_ example: DesignCase) throws { try example.check() }

  @Test(arguments: try DesignCase.all(in: "restraint"))
  func `a mechanism is chosen only for a need`(_ example: DesignCase) throws { try example.check() }

  @Test(arguments: try DesignCase.all(in: "defaults"))
  func `the design leaves the default only for a reason`(_ example: DesignCase) throws {
    try example.check()
  }

  @Test(arguments: try DesignCase.all(in: "steering"))
  func `the design obeys the constraints and the declared stores`(_ example: DesignCase) throws {
    try example.check()
  }

  @Test(arguments: try DesignCase.all(in: "deployability"))
  func `the design stays within what its products offer`(_ example: DesignCase) throws {
    try example.check()
  }
}
