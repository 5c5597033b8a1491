import Algorithms
import Analysis
import Design
import Markup
import ReportModel
import TextFormatting

extension ReportedConflict {
  private static let letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ".map(String.init)

  static func all(in report: Report, prose: Prose) -> [ReportedConflict] {
    let analysis = report.analysis
    let choices =
      (report.isProposal ? report.target?.choicesOfRequirements : nil) ?? analysis.choices
    var stated = zip(letters, choices).compactMap { letter, findings in
      findings[0].choice.map {
        ReportedConflict(letter, $0, findings, prose: prose, namesKeys: !report.isProposal)
      }
    }
    for (index, resolved) in (report.isProposal ? report.target?.settled?.resolutions ?? [] : [])
      .enumerated()
    where !resolved.edits.isEmpty {
      stated[index].options[0].change = ResolutionText.list(resolved.edits)
    }
    if !report.isProposal, !stated.isEmpty {
      let numbers = FindingSummary(report: report, prose: prose).stepNumbers
      for index in stated.indices { stated[index].step = numbers[choices[index][0].fingerprint] }
    }
    // Add the conflicts that a proposal resolves but that no finding reports.
    let subjects = Set(analysis.choices.joined().map(\.subject.name))
    let clashes = analysis.clashes.filter { report.isProposal && !subjects.contains($0.subject) }
    let alike = clashes.groups { clash in
      clash.requirements + [prose.plain(clash.because)]
        + clash.relaxations.map { prose.plain($0.text) }
    }
    var all =
      stated
      + zip(letters.dropFirst(stated.count), alike).map { ReportedConflict($0, $1, prose: prose) }
    for index in all.indices {
      all[index].treatment = treatment(at: index, in: report)
      // Conflicts are a proposal's first steps, because the design depends on how they are
      // resolved.
      if report.isProposal { all[index].step = index + 1 }
    }
    return all
  }

  private static func treatment(at index: Int, in report: Report) -> Treatment {
    let choices = report.analysis.choices
    if report.isProposal, index < report.target?.settled?.resolutions.count ?? 0 { return .taken }
    if report.isProposal, !choices.isEmpty { return .open }
    guard let finding = choices.dropFirst(index).first?[0], report.steps.major.count > 1 else {
      return .followed
    }
    let needs = finding.resolution.needs
    return needs.contains { $0.pattern != nil || finding.choice?.store != nil }
      ? .followedWithNewFlow : .followed
  }

  /// Returns the letter that identifies the requirement conflict that a finding reports, if any.
  static func letter(of finding: Finding, in conflicts: [[Finding]]) -> String? {
    zip(letters, conflicts).first { $1.contains { $0 === finding } }?.0
  }

  private init(_ letter: String, _ clashes: [FeasibilityConflict], prose: Prose) {
    let clash = clashes[0]
    let names = Phrasing.subjects(clashes.map(\.subject), limit: 4, style: MarkdownText.code)
    let title = Self.title(keys: clash.requirements, of: names)
    let reason = Phrasing.capitalized(prose.plain(clash.because)) + "."
    var texts = clash.relaxations.map {
      Option(
        action: Phrasing.capitalized(prose.plain($0.text)) + ".",
        cost: Self.cost(relaxing: $0.gives))
    }
    if let first = clash.settled { texts.insert(texts.remove(at: first), at: 0) }
    self.init(
      letter: letter, title: title, reason: reason, subjects: clashes.map(\.subject),
      keys: clash.requirements)
    options = texts
  }

  private init(
    _ letter: String, _ choice: RequirementChoice, _ findings: [Finding], prose: Prose,
    namesKeys: Bool
  ) {
    let keys = choice.keys.map { String($0.split(separator: ".").last ?? "") }
    let title = choice.heading(for: findings[0], prose: prose)
    let subjects = Array(findings.map(\.subject.name).uniqued())
    let reason =
      prose.full(choice.because.withoutPreface)
      + (subjects.count > 1
        ? " This affects \(Phrasing.subjects(subjects, limit: 4, style: MarkdownText.code))." : "")
      + (findings[0].assumesClients
        ? " It arises only if there are clients in every region." : "")
    let isByPriority = choice.options.contains { $0.favours == choice.reason }
    self.init(letter: letter, title: title, reason: reason, subjects: subjects, keys: keys)
    priority = isByPriority ? choice.recommendedOption.favours : nil
    let others = choice.options.indices.filter { $0 != choice.recommended }
    options = ([choice.recommended] + others).map { index in
      let option = choice.options[index]
      return Option(
        action: prose.full(option.summary),
        cost: Self.cost(relaxing: choice.store == nil ? [] : option.gives.map(\.rawValue))
          ?? option.advice.cost.map(prose.full)
          ?? Self.cost(relaxing: option.gives.map(\.rawValue)),
        change: namesKeys && index != choice.recommended
          ? ResolutionText.change(for: findings[0].resolution(of: option)) : nil)
    }
  }

  fileprivate static func title(keys: [String], of subjects: String) -> String {
    let list = Phrasing.joined(keys.map(MarkdownText.code))
    return
      "\(subjects) cannot meet \(keys.count == 2 ? "both " : "")\(list)\(keys.count > 2 ? " together" : "")"
  }

  private static func cost(relaxing keys: [String]) -> String? {
    let names = keys.map { $0 == "clients" ? "latency" : $0 }.map(MarkdownText.code)
    return names.isEmpty
      ? nil
      : "You relax your \(Phrasing.joined(names)) \(names.count == 1 ? "requirement" : "requirements")."
  }
}

extension RequirementChoice {
  /// The conflict, as a sentence without its period.
  func heading(for finding: Finding, prose: Prose) -> String {
    title.map(prose.part)
      ?? ReportedConflict.title(
        keys: keys.map { String($0.split(separator: ".").last ?? "") },
        of: MarkdownText.code(finding.subject.name))
  }
}
