import Algorithms
import Analysis
import Design
import Markup
import ReportModel
import SystemModel
import TextFormatting

extension ReportedConflict {
  static let letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ".map(String.init)

  static func all(_ choices: [[Finding]], prose: Prose, namesKeys: Bool) -> [ReportedConflict] {
    zip(letters, choices).compactMap { letter, findings in
      findings[0].choice.map {
        ReportedConflict(letter, $0, findings, prose: prose, namesKeys: namesKeys)
      }
    }
  }

  static func all(in report: Report, prose: Prose) -> [ReportedConflict] {
    let choices = report.analysis.choices
    var all = all(choices, prose: prose, namesKeys: true)
    guard !all.isEmpty else { return [] }
    let numbers = FindingSummary(report: report, prose: prose).stepNumbers
    for index in all.indices {
      all[index].step = numbers[choices[index][0].fingerprint]
      all[index].treatment = treatment(at: index, in: report)
    }
    return all
  }

  private static func treatment(at index: Int, in report: Report) -> Treatment {
    guard let finding = report.analysis.choices.dropFirst(index).first?[0],
      report.steps.major.count > 1
    else {
      return .followed
    }
    let needs = finding.resolution.needs
    return needs.contains { $0.pattern != nil || finding.choice?.store != nil }
      || report.plan().rejected[finding.fingerprint]?.failure?.isSideEffect == true
      ? .followedWithNewFlow : .followed
  }

  /// Returns the letter that identifies the requirement conflict that a finding reports, if any.
  static func letter(of finding: Finding, in conflicts: [[Finding]]) -> String? {
    zip(letters, conflicts).first { $1.contains { $0 === finding } }?.0
  }

  init(_ letter: String, _ clashes: [FeasibilityConflict], prose: Prose) {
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
    justification = Self.justification(clash.settledBy.flatMap(Priority.init)?.rawValue)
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

    self.init(letter: letter, title: title, reason: reason, subjects: subjects, keys: keys)
    justification = Self.justification(choice.reason)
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

  private static func justification(_ reason: String?) -> String? {
    reason.map { reason in
      switch RequirementChoice.Reason(rawValue: reason) {
      case .keepsRequirements:
        "The first option changes no requirement, but check its cost against them."
      case .onlyOption: "dsdesign knows no other option."
      case nil where Priority(rawValue: reason) != nil:
        "The recommendation follows your `priorities` (\(reason))."
      case .dataClass: "The class of the data rules out the others."
      case nil: "The first option follows from what the data needs in a partition."
      }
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
