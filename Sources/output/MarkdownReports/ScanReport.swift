import Deployments
import Knowledge
import Markup
import ReportModel
import SystemModel

/// The Markdown report of a scan, which lists the findings and then describes the scan's coverage.
package struct ScanReport {
  /// The analysis result, without the findings in `aside` and `stagingRedundancy`.
  private let result: ReportResult
  private let model: DeploymentModel
  private let aside: [ReportedFinding]
  private let stagingRedundancy: [ReportedFinding]
  private let isFull: Bool
  /// Whether headings include the marks that the HTML page uses to turn findings into cards.
  private let hasAnchors: Bool

  package init(_ scan: ReportedScan, _ model: DeploymentModel, hasAnchors: Bool = false) {
    (result, aside, stagingRedundancy) = (scan.result, scan.aside, scan.stagingRedundancy)
    (self.model, isFull, self.hasAnchors) = (model, scan.result.isFull, hasAnchors)
  }

  package var markdown: String {
    let name = MarkdownText.inline(result.system.name)
    let all = Array(result.problems.value.enumerated())
    let detailed = all.filter { isFull || $0.element.severity >= .medium }.sorted {
      max(environment(of: $0.element), .unspecified)
        < max(environment(of: $1.element), .unspecified)
    }
    let brief = all.map(\.element).filter { !isFull && $0.severity < .medium }
    var blocks = ["# Scan of \(name)", verdict]
    if !summary.isComplete { blocks += ["## Not Checked", bullets(omissions(summary.gaps, ""))] }
    if !detailed.isEmpty { blocks.append("## Findings") }
    for (number, (index, finding)) in zip(1..., detailed) {
      let label = environment(of: finding) == .staging ? " (staging)" : ""
      blocks += [
        "### \(number). \(finding.title)\(label)\(hasAnchors ? PageAnchor.finding(index).mark : "")",
        finding.markdown(),
      ]
      if finding.places.count > 4 {
        blocks.append("Also affected: \(places(finding.places.dropFirst(3))).")
      }
    }
    let others = [minor(brief), staging, development].compactMap(\.self)
    if !others.isEmpty { blocks += ["## Other Findings", bullets(others)] }
    blocks += ["## Coverage", bullets(coverage), nextStep]
    return blocks.joined(separator: "\n\n") + "\n"
  }

  private var summary: ScanSummary { model.summary }

  private func environment(of finding: ReportedStep) -> DeploymentPurpose {
    model.environment(of: finding.findings[0].subject)
  }

  /// Returns the subjects of one kind, production first, excluding those used only in development.
  private func deployed(_ kind: SubjectKind) -> [ReportedSubject] {
    result.subjects.value.filter { $0.kind == kind }.map { ($0, model.environment(of: $0.path)) }
      .filter { $0.1 != .development }.sorted { $0.1 < $1.1 }.map(\.0)
  }

  private var verdict: String {
    let stores = deployed(.store).count
    let services = deployed(.service).count
    let checked =
      counted(stores, "store") + (services == 0 ? "" : " and \(counted(services, "service"))")
    let hasNoDetails = result.verdict.value.status == .nothingFound
    let isClean = hasNoDetails && stagingRedundancy.isEmpty
    let counts = hasNoDetails ? "Staging is not highly available." : result.counts.markdown
    guard summary.isComplete else {
      let gaps = counted(summary.gaps.count, "item")
      let clean = stores == 0 ? "No store was checked." : "No findings in \(checked)."
      return "**Incomplete: \(gaps) not checked.** "
        + (isClean ? clean : "Checked \(checked). \(counts)")
    }
    guard isClean else { return "**Checked \(checked).** \(counts)" }
    guard stores > 0 else {
      return
        "**No store found.** \(services == 0 ? "" : "Checked \(counted(services, "service")). ")"
        + "If the stores are deployed from other files, scan those too."
    }
    let unknown =
      summary.unresolved.isEmpty ? "" : " Some of their values are not known; see Coverage."
    return
      "**No problem found** in \(checked).\(unknown) A scan sees only the deployment, not what the code does."
  }

  private func minor(_ findings: [ReportedStep]) -> String? {
    let rules = findings.map { "\(MarkdownText.code($0.rules[0])) (\($0.findings.count))" }
    return rules.isEmpty ? nil : "Low severity: \(list(rules))."
  }

  private var staging: String? {
    guard !stagingRedundancy.isEmpty else { return nil }
    let names = Set(stagingRedundancy.map(\.subject.name)).sorted().map(MarkdownText.code)
    return "Staging has \(counted(stagingRedundancy.count, "finding")) about high availability, "
      + "which `--fail-on` counts: \(list(names))."
  }

  private var development: String? {
    guard !aside.isEmpty else { return nil }
    // Suggest excluding a development file from the scan only if no other environment has findings
    // in it.
    let all = Set(aside.map(\.location.file.name))
    let own = all.subtracting(
      (result.findings.value + stagingRedundancy).map(\.location.file.name))
    let files = (own.isEmpty ? all : own).sorted().map(MarkdownText.code)
    return "Development, test and example files have \(counted(aside.count, "finding")), "
      + "which `--fail-on` counts: \(list(files)). Name a file or directory to see its findings, "
      + "or leave it out with `--exclude`."
  }

  private func omissions(_ items: [Inventory.Skipped], _ verb: String) -> [String] {
    ScanSummary.grouped(items).map {
      "\(verb)\(list($0.paths.map(MarkdownText.code))): \(MarkdownText.inline($0.reason))."
    }
  }

  private func bullets(_ lines: [String]) -> String {
    lines.map { "- \($0)" }.joined(separator: "\n")
  }

  private var coverage: [String] {
    var lines = [
      "Read "
        + summary.read.map { counted($0.paths.count, "\($0.format) file") }.joined(separator: ", ")
        + "."
    ]
    if !summary.applied.isEmpty {
      lines.append("Applied the variables in \(list(summary.applied.map(MarkdownText.code))).")
    }
    let stores = deployed(.store)
    if !stores.isEmpty {
      let described = stores.map { store in

        "\(MarkdownText.code(store.name)) (\(MarkdownText.inline(store.traits.joined(separator: ", "))))"
      }
      lines.append("Stores, with their inferred roles: \(list(described)).")
    }
    lines += omissions(summary.omissions.filter { !$0.isGap }, "Skipped ")
    if !summary.unresolved.isEmpty {
      let stores = summary.unresolved.map {
        "\(MarkdownText.code($0.name)) (\(MarkdownText.inline($0.keys.joined(separator: ", "))))"
      }
      lines.append("Values that are not known, and cause no finding: \(list(stores)).")
    }
    return lines
  }

  private var nextStep: String {
    "To check operations such as retries and transactions too, run `dsdesign init --from PATH -o system.yaml`."
      + (isFull ? "" : " For every detail, use `--detail full`.")
  }

  private func places(_ places: ArraySlice<ReportedStep.Place>) -> String {
    list(places.map { "\(MarkdownText.code($0.subject)) (\(MarkdownText.code($0.position)))" })
  }

  private func list(_ items: [String]) -> String {
    let shown = isFull || items.count <= 8 ? items.count : 6
    return items.prefix(shown).joined(separator: ", ")
      + (items.count > shown ? " and \(items.count - shown) more" : "")
  }

  private func counted(_ count: Int, _ noun: String) -> String { Phrasing.count(count, noun) }
}
