import Analysis
import DSDesignKit
import Design
import Diagnostics
import Foundation
import ReportBuilder
import ReportModel
import SystemModel
import Testing

/// The parts of a `ReportResult` agree, on generated specs, the starters and the fixtures.
@Suite struct ResultLaws {
  enum Law: CaseIterable {
    case stepsBreakOnlyWhatDoesNotHold, conflictsHaveAnUnmetSide, failuresContradictNoResult
    case largerFailuresLoseMore, latencyHasOneFigure, targetHasTheEditsOfItsSteps
  }

  private static let root = URL(fileURLWithPath: #filePath).appending(path: "../../../..")
    .standardized

  private static let files = ["templates/systems", "Tests/Fixtures/systems"].flatMap { folder in
    let names = try? FileManager.default.contentsOfDirectory(
      atPath: root.appending(path: folder).path)
    return (names ?? []).filter { $0.hasSuffix(".yaml") }.sorted().map { "\(folder)/\($0)" }
  }

  private static func sample(_ path: String) throws -> Sample {
    try Sample(try String(contentsOf: root.appending(path: path), encoding: .utf8))
  }

  @Test(arguments: Law.allCases)
  func `on generated specs`(law: Law) throws {
    try checkLaw(inAtLeast: 5) { sample, cases in
      check(law, sample.result.presented, &cases)
    }
  }

  @Test(arguments: files)
  func `on a starter or fixture`(path: String) throws {
    let report = try Self.sample(path).result.presented
    var cases = Cases()
    for law in Law.allCases { check(law, report, &cases) }
    #expect(cases.violations.map(\.text) == [])
  }

  @Test(arguments: files.filter { $0.hasPrefix("templates") })
  func `no benchmark of today's system loses writes that a result keeps`(path: String) throws {
    var report = try Self.sample(path).result.presented
    let isAdvised = report.proposal != nil
    report.evidence = EvidenceSource(report).comparisons(depth: .quick)
    let losing = report.evidence.comparisons.filter { comparison in
      comparison.topic == .replication
        && comparison.rows.contains { row in
          (isAdvised ? row.isChosen : row.isInUse)
            && row.figures.contains { $0?.id == "lost_per_fault" && $0?.value ?? 0 > 0 }
        }
    }.map(\.subject)
    let design = report.proposal?.written?.analysis ?? report.analysis
    let graph = design.facts.graph
    let kept = design.requirements.all.filter { result in
      let operation = graph.operation(result.subject.name)
      return result.kind == .dataLoss && result.conclusion.holds
        && operation?.plan.requirements.dataLoss?.value == .nothing
        && operation?.writtenStores.contains { losing.contains($0.name) } == true
    }
    #expect(kept.map(\.subject.name) == [])
  }

  private func check(_ law: Law, _ report: Report, _ cases: inout Cases) {
    let result = report.result()
    let requirements = result.requirements.value
    func requirement(_ path: [String]) -> ReportedRequirement? {
      requirements.first { $0.path == path }
    }
    switch law {
    case .stepsBreakOnlyWhatDoesNotHold:
      for path in result.plan.value.steps.flatMap(\.requirements) {
        cases.expect(requirement(path)?.status.holds != true, "\(path) holds, but has a step")
      }
    case .conflictsHaveAnUnmetSide:
      for conflict in result.conflicts.value where conflict.treatment != .taken {
        let sides = requirements.filter { side in
          conflict.keys.contains { side.path.contains($0) }
            && side.owner.map(conflict.subjects.contains) != false
        }
        guard !sides.isEmpty else { continue }
        cases.expect(
          sides.count < conflict.keys.count || sides.contains { !$0.status.holds },
          "\(conflict.title), but \(sides.map(\.path)) hold")
      }
    case .failuresContradictNoResult:
      for row in report.result(.full).failures.value.rows {
        for stated in row.requirements.compactMap(requirement) {
          // An RPO above zero allows a loss. An operator may move a region, or end an outage within an RTO.
          let isAllowed =
            switch stated.path.last {
            case "data_loss": stated.text != "`data_loss: none`" || !stated.status.holds
            case "survive": stated.status != .met || row.scope == .site
            default: !stated.status.holds || row.effect.contains("until an operator")
            }
          cases.expect(isAllowed, "\(stated.path) is \(stated.status), but \(row)")
        }
      }
    case .largerFailuresLoseMore:
      for (operation, numbers) in zip(
        report.analysis.operations, report.analysis.numbers.operations)
      {
        for zone in numbers.losses where zone.loss.kind == .zone && zone.outcome.loses != nil {
          let region = numbers.losses.first {
            $0.loss.kind == .region && zone.loss.name.hasPrefix("\($0.loss.name)/")
          }
          guard let region else { continue }
          cases.expect(
            region.outcome.loses != nil || region.outcome.isLossUnknown,
            "\(operation.subject.name) loses writes in \(zone.loss.name), but not in its region")
        }
      }
    case .latencyHasOneFigure:
      let table = result.figures.value.estimates?.rows ?? []
      for latency in result.charts.value.latencies {
        let row = table.first { $0["operation"]?.hasPrefix("`\(latency.operations[0])`") == true }
        cases.expect(row?["p99"] == latency.p99Text, "\(latency.operations): \(row ?? [:])")
        for name in latency.operations {
          guard let own = requirement(["operations", name, "requirements", "latency"]),
            own.support != nil, let isMet = latency.isMet
          else { continue }
          cases.expect(isMet == own.status.holds, "the chart and the table differ for \(name)")
        }
      }
    case .targetHasTheEditsOfItsSteps:
      guard report.proposal == nil, let target = report.target else { return }
      let open = Set(target.analysis.findings.map(\.fingerprint))
      for step in result.plan.value.steps
      where step.severity >= .medium && step.choice == nil && step.needs.isEmpty
        && !step.edits.isEmpty
      {
        cases.expect(
          !open.contains(step.findings[0].fingerprint), "the target lacks \(step.edits)")
      }
    }
  }
}
