import Analysis
import Design
import TextFormatting
import Markup
import ReportModel
import SystemGraph
import SystemModel

extension OptionComparison {
  package var reported: ReportedOptions {
    var options = ReportedOptions(options: names.indices.map(option))
    options.rows = criteria.map { ($0.title, $0.values.map(\.cell)) }
    (options.preferred, options.verdict) = (
      winner?.index, verdict.joined(separator: " ").replacing(" \n", with: "\n")
    )
    (options.drivers, options.consequences, options.caveats) = (drivers, consequences, caveats)
    options.sharedProblems = sharedProblems.map { findings in
      let subjects = source.names(unique(findings.map(\.subject.name)))
      return (
        "*\(MarkdownText.fragment(findings[0].rule.title))* in \(subjects)",
        findings.map(\.fingerprint)
      )
    }
    return options
  }

  private func option(_ index: Int) -> ReportedOptions.Option {
    let spec = source.designs[index].source ?? source.analyses[index]
    var option = ReportedOptions.Option(name: names[index], file: spec.facts.file.name)
    option.summary = ContextParagraph(analysis: spec).purpose
    option.rationale = AuthorStatement(spec.description).rationale
    let other = reference(for: index)
    option.reference = names[other]
    option.advantages = criteria.filter { $0.gain != nil && $0.isBetter(index, than: other) }
      .compactMap(\.values[index].sentence)
    option.disadvantages = disadvantages(of: index, against: [other])
    return option
  }

  /// The design with which both the advantages and the disadvantages of a design are compared: the
  /// first design, and for that one its strongest rival.
  private func reference(for index: Int) -> Int {
    guard index == 0 else { return 0 }
    func lead(_ rival: Int) -> Int { criteria.count { $0.favors(rival, over: 0) } }
    return winner.flatMap { $0.index == 0 ? nil : $0.index } ?? names.indices.dropFirst().max {
      lead($0) < lead($1)
    } ?? 0
  }

  private func disadvantages(of index: Int, against others: [Int]) -> [String] {
    let worse = criteria.filter { criterion in
      others.contains { criterion.isWorse(index, than: $0) }
    }
    let own = decisions.filter { decision in
      others.contains { decision.uses[$0]?.title != decision.uses[index]?.title }
    }
    return unique(
      worse.compactMap(\.values[index].sentence) + own.flatMap { $0.uses[index]?.costs ?? [] })
  }

  /// Lists the advantages of a design over the others; `nil` if it has none.
  private func lead(of one: Int, over others: [Int]) -> String? {
    func gains(_ one: Int, _ other: Int) -> [String] {
      criteria.filter { $0.isWorse(other, than: one) }.compactMap(\.gain)
    }
    // Omit an advantage that each design has over the other. For example, each can have less
    // downtime in a different kind of failure.
    let all = others.flatMap { other in
      let opposed = Set(gains(other, one))
      return gains(one, other).filter { !opposed.contains($0) }
    }
    return all.isEmpty ? nil : Phrasing.subjects(unique(all), limit: 8) { $0 }
  }

  private func subject(_ index: Int) -> String { English.capitalized(names[index]) }

  // MARK: Verdict

  private var verdict: [String] {
    guard let (best, reason) = winner else { return tradeOff }
    let rest = names.indices.filter { $0 != best }
    let gains = lead(of: best, over: rest) ?? "fewer findings"
    let main =
      switch reason {
      case .dominance:
        "**\(subject(best)) is better.** It has \(gains), and is worse in nothing that dsdesign compares."
      case .requirements: "**\(subject(best)) meets the requirements better.** It has \(gains)."
      case .priority(let goal):
        "**The priority `\(goal.rawValue)` favors \(names[best]).** It has \(gains)."
      }
    return [main] + leads(of: rest, over: best)
  }

  /// Describes the advantages of `designs` over `other`. Designs with the same advantages share a
  /// sentence.
  private func leads(of designs: [Int], over other: Int) -> [String] {
    designs.groups { lead(of: $0, over: [other]) }.compactMap { alike in
      lead(of: alike[0], over: [other]).map {
        "\(English.capitalized(Phrasing.joined(alike.map { names[$0] }))) \(alike.count == 1 ? "has" : "have") \($0)."
      }
    }
  }

  private var tradeOff: [String] {
    guard criteria.contains(where: \.separates) || !decisions.isEmpty else {
      return ["**Nothing that dsdesign compares separates the designs.**"]
    }
    let lacking = names.indices.filter { index in
      names.indices.contains { meetsMore($0, than: index) }
    }
    let viable = names.indices.filter { !lacking.contains($0) }
    var sentences = ["**The choice is a trade-off.**"]
    if !lacking.isEmpty {
      let (better, worse) = (viable.map { names[$0] }, lacking.map { names[$0] })
      sentences.append(
        "\(Phrasing.joined(worse)) \(worse.count == 1 ? "fails" : "fail") a requirement that another option meets, which leaves \(Phrasing.joined(better))."
      )
    }
    for rival in viable.dropFirst() {
      let parts = [merit(of: viable[0], over: rival), merit(of: rival, over: viable[0])].compactMap(
        \.self)
      sentences +=
        viable.count > 2 && !parts.isEmpty ? ["\n- Against \(names[rival]):"] + parts : parts
    }
    return sentences
  }

  /// A sentence on what one design does better than another, or else on a cost that only the other has.
  private func merit(of one: Int, over other: Int) -> String? {
    if let gains = lead(of: one, over: [other]) { return "\(subject(one)) has \(gains)." }
    let costs =
      decisions.filter { $0.uses[one]?.option !== $0.uses[other]?.option }.compactMap {
        $0.uses[other]?.costs.first
      }
      + criteria.filter { $0.isWorse(other, than: one) }.compactMap(\.values[other].sentence)
    return costs.first.map {
      "With \(names[other]), \(English.lowercasingFirst(Sentences.first($0)))"
    }
  }

  // MARK: Drivers, consequences and caveats

  private var drivers: [String] {
    func list(_ criteria: [Criterion]) -> String? {
      criteria.isEmpty ? nil : Phrasing.subjects(criteria.map(\.title), limit: 6) { $0 }
    }
    let equal = requirements.filter { !$0.separates }
    let met = equal.filter { $0.values[0].harm?.isEmpty == true }
    let unmet = equal.filter { $0.values[0].harm?.isEmpty == false }
    let defects = problems.filter {
      $0.gain != nil && $0.values.contains { $0.isDecisive && $0.harm != [:] }
    }
    let unmeasured = priorities.filter(Self.unmeasured.contains).map(\.rawValue)
    return [
      list(requirements.filter(\.separates)).map {
        "The options differ in whether they meet \($0)."
      }
        ?? "No stated requirement separates the options.",
      defects.isEmpty
        ? nil
        : "Only some options have \(Phrasing.subjects(defects.map(\.title), limit: 3) { "*\($0)*" }).",
      list(met).map { "No option fails \($0)." },
      list(unmet).map { "No option is verified to meet \($0)." },
      priorities.isEmpty
        ? nil
        : "The priorities are \(priorities.map { "`\($0.rawValue)`" }.joined(separator: ", then "))."
          + (unmeasured.isEmpty ? "" : " dsdesign cannot measure \(source.names(unmeasured))."),
    ].compactMap(\.self)
  }

  private var consequences: [String] {
    let revisit = decisions.compactMap { $0.uses[0]?.revisit.first }.map {
      "Revisit the choice if \(English.lowercasingFirst($0))"
    }
    return disadvantages(of: 0, against: Array(names.indices.dropFirst())) + unique(revisit)
  }

  private var caveats: [String] {
    let designs = source.designs
    let keys = unique(designs.dropFirst().flatMap(designs[0].differingDemands))
    return [
      keys.isEmpty
        ? nil
        : "The specs differ in \(Phrasing.subjects(keys, limit: 5, style: MarkdownText.code)), so each design is analyzed with its own requirements and load.",
      source.operations.isEmpty
        ? "The specs have no operation name in common, so failures and latencies are not compared."
        : nil,
      source.lacksLocations
        ? "Node, zone and region failures are compared only for stores that declare their `replicas`."
        : nil,
      hasConflictingPriorities ? "The `priorities` differ, so they decide nothing." : nil,
      source.hasUnequalServers && source.designs.allSatisfy(\.isPriced)
        ? "The prices leave out the application's servers. To include them, declare the `services` in every spec."
        : nil,
      source.comparesOutages
        ? nil
        : "Outages are not compared, because a design has more than \(Criteria.componentLimit) components.",
    ].compactMap(\.self)
  }
}

extension AuthorStatement {
  init(_ spec: SystemDescription) {
    let system = spec.system.value
    func items(_ texts: [String]) -> [String] {
      texts.map {
        MarkdownText.authored($0).replacing("\n", with: "\n  ").replacing("\n  \n", with: "\n\n")
      }
      .filter { !$0.isEmpty }
    }
    let problem = MarkdownText.authored(system.problem?.value ?? "")
    self.init(
      problem: problem.isEmpty ? nil : problem, nonGoals: items(system.nonGoals.values),
      rationale: items(system.rationale.values))
  }
}
