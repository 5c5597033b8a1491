import DSDesignKit
import Design
import Diagnostics
import Evidence
import HandbookPages
import JSONDocument
import Knowledge
import ReportBuilder
import ReportDiff
import SystemIO

/// The tools that analyze a spec.
extension AgentTool {
  static let analyze = AgentTool(
    name: "analyze",
    purpose: """
      Analyzes a spec. Returns the verdict, the requirements that are not plainly met, and the first \
      findings with their fixes; `details` has the rest. For a spec without stores, returns the advice.
      """,
    parameters: Parameter.specInput
  ) { arguments, workspace in
    let input = try workspace.input(arguments)
    let result = try workspace.analyze(input)
    let digest = ReportDigest(report: result.json)
    var data: JSONObject = [
      "verdict": .string(result.verdict.replacing("**", with: "")),
      "warnings": .string(result.warnings.text),
    ]
    for member in digest.summaryPage.members { data[member.key] = member.value }
    if result.presented.proposal != nil {
      // A result truncates long strings, so each line is its own string.
      let report = try result.report(options: .init(evidence: .none))
      data["advice"] = .texts(report.split(separator: "\n").dropFirst(2).map(String.init))
    }

    let next = NextCall(
      "details", input.with(), to: "see the rest; add `finding` or `subject` for one of them")
    return ToolResult(guide: digest.caution, data: data, next: [next])
  }

  static let details = AgentTool(
    name: "details",
    purpose: """
      Shows one finding in full: the reasoning, the facts behind it with their line numbers, and \
      every fix with its cost. Alternatively, shows one operation, store, lock or data item: its \
      requirements, estimates and their assumptions, the effect of each failure, and the \
      options that it uses. With neither, shows every requirement, finding, assumption and question, and \
      each store's defaults and pitfalls.
      """,
    parameters: Parameter.specInput + [
      Parameter("finding", "The finding's number in the analyze summary, or its rule id."),
      Parameter("subject", "The name of an entry in the spec, instead of a finding."),
    ]
  ) { arguments, workspace in
    let input = try workspace.input(arguments)
    let digest = ReportDigest(report: try workspace.analyze(input).json)
    guard let name = arguments.argument("finding") else {
      guard let subject = arguments.argument("subject") else {
        return ToolResult(guide: digest.caution, data: digest.overview)
      }
      return ToolResult(guide: digest.caution, data: try digest.all(about: subject))
    }
    let (number, finding) = try digest.finding(name, about: arguments.argument("subject"))
    var next = [
      NextCall("explain", ["id": finding.at("rule")], to: "read the rule and its sources")
    ]
    if workspace.scenario(of: finding) != nil {
      next.insert(
        NextCall(
          "simulate", input.with(["finding": "\(number)"]), to: "reproduce it in a simulation"),
        at: 0)
    }
    var data = digest.details(finding)
    data["traps_of_fixes"] = workspace.fixPitfalls(
      of: [finding.at("presumption", "settled_by"), finding.at("instead")].compactMap(\.string))
    return ToolResult(guide: digest.caution, data: data, next: next)
  }

  static let diff = AgentTool(
    name: "diff",
    purpose: """
      Shows how a change to the spec affects guarantees, findings and estimates. Use it \
      to check whether a fix resolves a finding, what it costs, and which other findings it \
      exposes. It also shows how the designs differ in failures, load, operating work and price, and \
      names the better one or the trade-off. A spec with only requirements stands for its target, so you \
      can rank your own design against it.
      """,
    parameters: [
      Parameter("old_file", "The path of the old spec."),
      Parameter("old_text", "The text of the old spec, instead of a file."),
      Parameter("new_file", "The path of the new spec."),
      Parameter("new_text", "The text of the new spec, instead of a file."),
    ]
  ) { arguments, workspace in
    let old = try workspace.input(arguments, file: "old_file", text: "old_text")
    let new = try workspace.input(arguments, file: "new_file", text: "new_text")
    let (diff, warnings) = try workspace.call(on: old, new) {
      try workspace.session.diff(
        from: $0[0], to: $0[1], today: ReportDate.today(),
        rules: workspace.options(for: new.path).rules)
    }
    return ToolResult(
      data: [
        "weaker": .bool(diff.isWeaker), "warnings": .string(warnings.text),
        "preferred": .text(diff.comparison?.preferred),
        "changes": .string(DiffMarkdown(diff).text(withTables: true)),
      ], next: [NextCall("analyze", new.with(), to: "see the remaining findings")])
  }

  static let simulate = AgentTool(
    name: "simulate",
    purpose: """
      Simulates a model of the protocol on the spec's topology, in virtual time. Given a finding, \
      it returns a short run that reproduces the problem. Given an operation and faults, it \
      reports what clients observe before, during and after the faults. It shows what the design \
      allows, not how often it happens, and it runs none of your code.
      """,
    parameters: Parameter.specInput + [
      Parameter(
        "finding", "The finding to reproduce: its number in the analyze summary, or its rule id."),
      Parameter("operation", "The operation whose protocol to simulate."),
      Parameter("store", "The store to simulate, if the operation uses several."),
      Parameter("coordination", "A lock, lease or election to simulate instead of an operation."),
      Parameter("failure_detection", "A failure detector to simulate instead of an operation."),
      Parameter(
        "fault",
        "The faults to inject: \(FaultKind.allCases.map(\.rawValue).joined(separator: ", ")).",
        .texts),
      Parameter("protocol", "A protocol to use instead of the one in the spec, such as raft."),
      Parameter("seeds", "The seeds to run; 1..3 by default."),
    ]
  ) { arguments, workspace in
    let input = try workspace.input(arguments)
    if let name = arguments.argument("finding") { return try workspace.reproduce(name, of: input) }
    let options = arguments.options(
      "operation", "store", "coordination", "failure_detection", "fault", "protocol")
    let seeds = "--seeds=\(arguments.argument("seeds") ?? "1..3")"
    let child = try workspace.run(
      ["simulate", "run", input.path, seeds] + options + workspace.knowledgeOptions,
      text: input.text)
    return ToolResult(data: ["checks_hold": .bool(child.code == 0), "run": .string(child.output)])
  }
}

extension Workspace {
  fileprivate func analyze(_ input: Input) throws(ToolError) -> AnalysisResult {
    try call(on: input) {
      try session.analyze($0, options: options(for: input.path), withChecklist: false)
    }
  }

  /// Returns the pitfalls that the handbook lists for the techniques mentioned in the
  /// recommendations.
  fileprivate func fixPitfalls(of advice: [String]) -> JSONValue {
    let articles = Handbook(knowledge).articles(in: advice.joined(separator: ". ")).prefix(4)
    return .object(JSONObject(articles.map { (key: $0.id, value: .texts($0.traps)) }))
  }

  fileprivate func scenario(of finding: JSONValue) -> String? {
    knowledge.findings.first { $0.id == finding.at("rule").string }?.counterexample
  }

  private static func caveat(for finding: JSONValue) -> String? {
    finding.at("basis").string == "presumed"
      ? "This run assumes that the protection is missing; it does not prove that it is." : nil
  }

  /// Tries a few seeds and returns the first run that reproduces the finding.
  fileprivate func reproduce(_ name: String, of input: Input) throws(ToolError) -> ToolResult {
    let result = try analyze(input)
    let finding = try ReportDigest(report: result.json).finding(name, about: nil).finding
    if case .object = finding.at("violation") {
      let run = ReportDigest.trace(of: finding.at("violation")).joined(separator: "\n")
      return ToolResult(
        guide: Self.caveat(for: finding), data: ["shown": true, "run": .string(run)])
    }
    guard let scenario = scenario(of: finding) else {
      throw ToolError(
        "there is no simulation for this kind of finding; it is based only on its rule")
    }
    let seeds = 1...4
    for seed in seeds {
      guard let id = CounterexampleID("\(scenario):\(finding.at("subject").plainText):\(seed)")
      else {
        continue
      }
      let found: Counterexample
      do { found = try CounterexampleSearch(result.analysis).replay(id) } catch {
        throw ToolError(error.message)
      }
      guard found.specified.violations > 0 else { continue }
      return ToolResult(
        guide: Self.caveat(for: finding),
        data: ["shown": true, "run": .string(found.text)])
    }
    return ToolResult(
      guide:
        "None of the \(seeds.count) runs reproduced the problem. That does not refute the finding.",
      data: ["shown": false])
  }
}
