import Adviser
import Analysis
import Checklist
import CommandReports
import Design
import Diagnostics
import Knowledge
import ReportBuilder
import Testing

@testable import DSDesignKit

/// The ID of a checklist question depends on no wording and no position.
@Suite struct QuestionIDLaws {
  private static let seats = """
    dsdesign: 1
    system: {name: Seats}
    services: {psp: {external: true, idempotency_keys: true}}
    data: {seat: {class: inventory}}
    operations:
      hold: {rate: 10/s, reads: [seat], writes: [seat]}
      pay: {rate: 1/s, writes: [seat], calls: [psp]}

    """

  /// The built-in knowledge with other titles, questions and tests.
  private static let reworded = KnowledgeBase.load(
    BuiltIn.knowledge().map { source in
      let lines = String(decoding: source.file.bytes, as: UTF8.self).split(
        separator: "\n", omittingEmptySubsequences: false)
      let edited = lines.map { line in
        let text = line.drop { $0 == " " }
        guard let key = ["title: ", "ask: ", "drill: ", "test: "].first(where: text.hasPrefix),
          text.dropFirst(key.count).first?.isLetter == true
        else { return String(line) }
        return String(line).replacing(key, with: key + "Reworded ", maxReplacements: 1)
      }
      return KnowledgeSource(
        path: source.path,
        file: SourceFile(name: source.file.name, text: edited.joined(separator: "\n")))
    }, schema: FactTypes.schema)

  private func questions(_ report: Report) -> [ChecklistQuestion] {
    let checklist = SystemChecklist(report.analysis, plan: ChecklistPlan(report), today: nil)
    return checklist.state(with: [:]).all.map(\.question)
  }

  private func report(_ spec: String) throws -> Report {
    try Session().analyze([SourceFile(name: "system.yaml", text: spec)], options: .init()).presented
  }

  @Test(arguments: [
    seats, BuiltIn.template("systems/requirements.yaml"),
    BuiltIn.template("systems/order-platform.yaml"),
  ])
  func `rewording the knowledge changes no ID`(spec: String) throws {
    let (knowledge, problems) = Self.reworded
    try #require(problems.map(\.message) == [])
    let report = try report(spec)
    let other = Analyzer(knowledge: knowledge).analyze(
      report.analysis.description, in: report.analysis.facts.file)
    let proposal = try report.proposal.map { _ in try Proposal(for: other, by: Tables(knowledge)) }
    let before = questions(report)
    let after = questions(Report(proposal?.spec ?? other, proposal: proposal))
    #expect(after.map(\.id).sorted() == before.map(\.id).sorted())
    #expect(Set(after.map(\.text)) != Set(before.map(\.text)))
    #expect(after.map(\.title) != before.map(\.title))
  }

  @Test func `another decision adds questions to those of the advice, and changes no ID`() throws {
    let few = try questions(report(Self.seats.replacing(", calls: [psp]", with: "")))
    let more = try questions(report(Self.seats.replacing(", idempotency_keys: true", with: "")))
    #expect(Set(few.map(\.id)).isStrictSubset(of: more.map(\.id)))
  }
}
