import Algorithms
import Analysis
import Design
import Knowledge
import Markup
import ReportModel
import SystemGraph
import TextFormatting

/// The steps of a report, and the verdict at its top.
package struct FindingSummary: Sendable {
  /// One step of a report. It covers one cause, or several similar causes on different subjects.
  package struct Entry: Sendable {
    /// The root finding of each cause. All come from the same rule.
    package let group: FindingGroup
    /// The findings that disappear once the root findings are fixed.
    package var consequences: [Finding] = []
    /// Other findings in this step that might need their own fix. Each has the same cause as the
    /// step's root findings, or assumes that the same safeguard is missing.
    package var related: [Finding] = []
    /// The severity of the worst consequence.
    package let severity: Severity

    package var first: Finding { group.findings[0] }
    package var groups: [FindingGroup] {
      [group] + FindingGroup.groups(related) + FindingGroup.groups(consequences)
    }

    /// The findings that this step must fix directly. Their consequences disappear with them.
    var rootCauses: [Finding] { group.findings + FindingGroup.groups(related).flatMap(\.findings) }

    var step: RepairPlan.Step { RepairPlan.Step(rootCauses, consequences: consequences) }

    /// The entry's position by importance, before the plan moves requirement conflicts forward.
    fileprivate(set) var importance = 0

    /// The path of the operation, if the entry is a counterexample to the protocol of only that one.
    fileprivate var protocolOwner: String? {
      group.findings.count == 1 && first.violation != nil && first.choice == nil
        && first.subject.kind == .operation ? first.subject.path : nil
    }

    fileprivate init(_ causes: [Cause]) {
      group = FindingGroup(rule: causes[0].root.rule, findings: causes.map(\.root))
      (consequences, related) = (causes.flatMap(\.consequences), causes.flatMap(\.related))
      severity = causes[0].severity
    }
  }

  package let report: Report
  package let prose: Prose
  /// The entries of medium severity or higher, most important first.
  package let entries: [Entry]
  private let minor: [Entry]

  package init(report: Report, prose: Prose) {
    self.report = report
    self.prose = prose
    (entries, minor) = report.steps
  }

  /// Groups causes into the entries of medium or higher severity, and the others.
  static func entries(of causes: [Cause]) -> (major: [Entry], minor: [Entry]) {
    let all = Dictionary(grouping: causes.indices) { causes[$0].stepKey }.values
      .sorted { $0[0] < $1[0] }.map { Entry($0.map { causes[$0] }) }
    let minor = all.filter { $0.severity < .medium }.sorted { $0.severity > $1.severity }
    var entries: [Entry] = []
    // The entries that presume one safeguard share a step, as do the faults in one protocol.
    var bySafeguard: [String: Int] = [:]
    for entry in all where entry.severity >= .medium {
      let safeguard = entry.first.presumption?.id ?? entry.protocolOwner
      if let index = safeguard.flatMap({ bySafeguard[$0] }),
        entries[index].severity >= entry.severity
      {
        entries[index].related += entry.group.findings + entry.related
        entries[index].consequences += entry.consequences
      } else {
        if let safeguard { bySafeguard[safeguard] = entries.count }
        entries.append(entry)
      }
    }
    func rank(_ entry: Entry) -> (Int, Severity) {
      (entry.group.rule.isAnalysisGap ? 0 : 1, min(entry.severity, .high))
    }
    // The sort is stable, so serious entries keep their order of importance.
    entries.sort { rank($0) > rank($1) }
    // Move each critical finding earlier, but not ahead of another critical finding or of a finding
    // whose failure can occur without a rare event (`isPressing`).
    for index in entries.indices where entries[index].severity == .critical {
      let earlier = entries[..<index].lastIndex {
        $0.first.isPressing || $0.severity == .critical
      }
      let entry = entries.remove(at: index)
      entries.insert(entry, at: earlier.map { $0 + 1 } ?? 0)
    }
    for index in entries.indices { entries[index].importance = index }
    // Resolving a conflict can change the other steps, so conflicts come first within each rank.
    let ordered = entries.groups { "\(rank($0))" }.flatMap { peers in
      peers.filter { $0.first.choice != nil } + peers.filter { $0.first.choice == nil }
    }
    return (ordered, minor)
  }

  /// The entries, followed by one for each group of findings below medium severity.
  package var allEntries: [Entry] { entries + minor }

  /// Maps the fingerprint of each grouped finding to that of the first finding in its entry.
  var groupedWith: [String: String] {
    let pairs = entries.flatMap { entry in
      entry.groups.flatMap(\.findings).dropFirst().map {
        ($0.fingerprint, entry.first.fingerprint)
      }
    }
    return Dictionary(pairs, uniquingKeysWith: { first, _ in first })
  }

  /// The number of the step of each open finding, by its fingerprint.
  var stepNumbers: [String: Int] {
    let pairs = allEntries.enumerated().flatMap { index, entry in
      entry.groups.flatMap(\.findings).map { ($0.fingerprint, index + 1) }
    }
    return Dictionary(pairs) { first, _ in first }
  }

  static func headline(of report: Report) -> Headline {
    FindingSummary(report: report, prose: Prose(report.analysis)).headline
  }

  package var headline: Headline {
    let (name, verdict) = (report.analysis.description.system.value.name.value, report.verdict)
    if let instruction = SpecGaps(analysis: report.analysis).instruction {
      return Headline(system: name, conclusion: verdict.headline, reasons: [instruction])
    }
    let unknown = entries.filter(\.group.rule.isAnalysisGap).map {
      let settings = $0.first.subject.record.list("settings_without_effect").map(ValueText.plain)
      return settings.isEmpty
        ? "Not analyzed because the product is unknown: \($0.group.subjectNames)."
        : "The effect of these settings of \(MarkdownText.code($0.first.subject.name)) is unknown: \(Phrasing.subjects(settings, limit: 5, style: MarkdownText.code))."
    }
    let undeclared = Phrasing.subjects(
      verdict.unknownGuarantees, limit: 3, style: MarkdownText.code)
    let gaps =
      !unknown.isEmpty || verdict.unknownGuarantees.isEmpty || verdict.status != .incomplete
      ? unknown
      : [
        "The spec does not say which guarantees the stores give \(undeclared), so they could not be checked."
      ]
    let limits = verdict.needsScope ? ["This covers the spec, and not its implementation."] : []
    let problems = problems
    let sentences =
      (problems.isEmpty ? [broken] : problems) + gaps + verdict.reasons
      + limits + [excludedFindingsNote]
    return Headline(
      system: name, conclusion: verdict.headline, reasons: sentences.compactMap(\.self))
  }

  /// The stated requirements that are not met.
  private var broken: String? {
    guard report.verdict.status == .notReady else { return nil }
    let kinds = report.analysis.requirements.stated.filter {
      $0.status == .notMet && !$0.isAccepted
    }
    let names = kinds.map(\.name).uniqued().map(MarkdownText.code)
    return names.isEmpty
      ? nil
      : "It does not meet your \(Phrasing.joined(names)) \(names.count == 1 ? "requirement" : "requirements")."
  }

  /// The headline's sentences on the impact of the top problems and on the first requirement
  /// conflict.
  private var problems: [String?] {
    let ranked = entries.sorted { $0.importance < $1.importance }.prefix {
      !$0.group.rule.isAnalysisGap
    }
    let conflict = ranked.lazy.compactMap { entry in
      entry.first.choice.map {
        (title: $0.heading(for: entry.first, prose: prose), finding: entry.first)
      }
    }.first
    let defects = ranked.filter { $0.first.choice == nil }
    let serious = defects.prefix { $0.severity >= .high }
    let others = serious.dropFirst().sorted { $0.severity > $1.severity }
    let shown = serious.isEmpty && conflict != nil ? [] : defects.prefix(1) + others
    let harms = shown.prefix(conflict == nil ? 2 : 1).map { entry in
      let text = prose.consequence(of: entry.first)
      // Mention the missing safeguard only if `verdict.reasons` does not already do so.
      let isUnexplained = report.verdict.status == .notReady || report.verdict.unverified.isEmpty
      return entry.first.isPresumed && isUnexplained
        ? "\(text) The spec mentions no safeguard against this." : text
    }
    let choice = conflict.map { title, finding in
      let number = entries.prefix { $0.first !== finding }.count + 1
      return
        "\(harms.isEmpty ? title : "Also, \(English.lowercasingFirst(title))"). Step \(number) lists your options."
    }
    return unique(harms) + [choice].compactMap(\.self)
  }

  /// A sentence that counts the minor, accepted and suppressed findings, which the verdict ignores.
  private var excludedFindingsNote: String? {
    let parts = [
      (entries.isEmpty ? minor.count : 0, "minor finding"),
      (report.counts.accepted, "accepted risk"), (report.counts.suppressed, "suppressed finding"),
    ].filter { $0.0 > 0 }
    return parts.isEmpty ? nil : "It has \(Phrasing.joined(parts.map(Phrasing.count)))."
  }
}

extension Cause {
  /// Causes with the same key share a step, which lists their subjects.
  fileprivate var stepKey: [String] {
    [
      root.rule.id, root.rule.title, root.choice == nil ? severity.rawValue : "",
      root.isPresumed ? "presumed" : "stated",
      root.rule.reports.isEmpty || !root.instead.isLiteral ? "" : root.instead.text,
      root.choice.map { "\($0.title?.text ?? "") \($0.recommended)" } ?? "",
    ]
  }
}

extension FindingLabel {
  /// The problem and its subject as a Markdown phrase, such as "*Lost update* in `pay`".
  package var phrase: String {
    "*\(MarkdownText.fragment(Phrasing.capitalized(problem)))*"
      + (subject.map { " in \(MarkdownText.code($0))" } ?? "")
  }
}

extension [FindingLabel] {
  /// Lists the first few problems as a Markdown phrase, naming each problem once.
  package func phrase(limit: Int = 3) -> String {
    let problems = groups(by: \.problem).map { alike in
      let others = [String](alike.compactMap(\.subject).uniqued().dropFirst())
      let names = Phrasing.subjects(others, limit: 2, style: MarkdownText.code)
      return alike[0].phrase + (others.isEmpty ? "" : " (also in \(names))")
    }
    return Phrasing.subjects(problems, limit: limit, style: { $0 })
  }
}
