import Analysis
import Knowledge

/// Produces counterexamples for findings by running the design both as specified and with the fix.
package struct CounterexampleSearch: Sendable {
  private let analysis: Analysis

  package init(_ analysis: Analysis) { self.analysis = analysis }

  /// Returns counterexamples for the given findings. A simulated counterexample is included only if
  /// the violation disappears when the fix is applied.
  ///
  /// Findings with the same run and the same fix share a counterexample.
  func all(for findings: some Sequence<Finding>) -> [Counterexample] {
    var found: [Counterexample] = []
    for finding in findings {
      guard let scenario = finding.rule.counterexample else { continue }
      let place = Counterexample.Place(rule: finding.rule.id, subject: finding.subject.name)
      var id = CounterexampleID(
        scenario: scenario, subject: place.subject, seed: analysis.options.seed)
      if self.finding(of: id) !== finding { id.scenario = place.rule }
      guard var example = counterexample(for: finding, id: id) else { continue }
      let known = found.firstIndex { $0.isRun(of: example) && $0.remedy == example.remedy }
      if let known {
        found[known].rules.append(place)
      } else {
        example.rules = [place]
        found.append(example)
      }
    }
    return found
  }

  private func counterexample(for finding: Finding, id: CounterexampleID) -> Counterexample? {
    guard let (name, run) = try? scenario(of: id) else { return nil }
    guard run.checkedProperties.isEmpty else {
      return finding.violation.flatMap { Counterexample(id, scenario: name, run, violation: $0) }
    }
    guard let example = try? replay(id), example.specified.violations > 0,
      example.fixed.violations == 0
    else { return nil }
    return example
  }

  /// Returns the finding that a counterexample demonstrates, which supplies the fix to simulate.
  /// Returns `nil` if the spec has already been fixed.
  private func finding(of id: CounterexampleID) -> Finding? {
    analysis.findings.first {
      $0.subject.name == id.subject && [$0.rule.counterexample, $0.rule.id].contains(id.scenario)
    }
  }

  private func scenario(of id: CounterexampleID) throws(RunError) -> (String, CounterexampleRun) {
    let scenarios = analysis.knowledge.scenarios.filter { $0.counterexample != nil }
    let isScenario = scenarios.contains { $0.id == id.scenario }
    let name =
      isScenario
      ? id.scenario : analysis.knowledge.findings.first { $0.id == id.scenario }?.counterexample
    guard let name, let run = scenarios.first(where: { $0.id == name })?.counterexample else {
      throw RunError(
        "there is no counterexample for '\(id.scenario)'; the scenarios are "
          + ValueText.joined(scenarios.map(\.id)))
    }
    return (name, run)
  }

  /// Replays a counterexample against the current spec, whether or not the spec still has the
  /// violation.
  ///
  /// - Parameter changes: Parameters that override the spec.
  package func replay(_ id: CounterexampleID, changes: [ParameterChange] = []) throws(RunError)
    -> Counterexample
  {
    let (name, run) = try scenario(of: id)
    let finding = finding(of: id)
    guard run.checkedProperties.isEmpty else {
      try reject(changes, except: run.part == .coordination ? [.term, .pause] : [], in: id)
      return try modelChecked(
        id, scenario: name, run, finding: finding, changes: changes, in: analysis)
    }
    guard let fault = InjectedFault(rawValue: run.fault),
      let kind = SimulatedViolation(rawValue: run.harm),
      let remedy = (finding?.instead.remedy ?? run.remedy).map(Protection.init(rawValue:))
        ?? kind.defaultProtection
    else {
      throw RunError("'\(id.scenario)' names a fault, harm or remedy that no simulation supports")
    }
    let context = ScenarioContext(
      analysis, subject: id.subject, fault: fault, kind: kind, seed: id.seed,
      changes: changes)
    guard let scenario = context.scenario(run.part),
      let specified = scenario.run(with: scenario.specified),
      let (words, fixed) = withSettings(of: finding, context, run.part, fault: specified.fault)
        ?? scenario.run(with: scenario.specified.union([remedy])).map({
          (scenario.words(for: remedy), $0)
        })
    else {
      throw RunError(
        "'\(id.scenario)' does not apply to '\(id.subject)' in this spec")
    }
    try reject(changes, except: scenario.parameters, in: id)
    return Counterexample(
      id: id, scenario: name, rules: [], kind: kind, specified: specified, remedy: words,
      fixed: fixed)
  }

  private func reject(
    _ changes: [ParameterChange], except accepted: [Parameter], in id: CounterexampleID
  ) throws(RunError) {
    guard let idle = changes.first(where: { !accepted.contains($0.parameter) }) else { return }
    let known = accepted.isEmpty ? "no parameters" : ValueText.joined(accepted.map(\.rawValue))
    throw RunError("'--set \(idle.text)' has no effect on '\(id.scenario)'; it accepts \(known)")
  }

  /// Reruns the scenario with the settings that a finding recommends, and returns that run if it
  /// has no violation.
  private func withSettings(
    of finding: Finding?, _ context: ScenarioContext, _ part: CounterexampleRun.Part, fault: String
  ) -> (String, SimulatedTrace)? {
    guard let settings = finding?.remedy?.changes, !settings.isEmpty
    else { return nil }
    let had = context.scenario(part)?.specified ?? []
    return analysis.changed(by: settings, keeping: context.subject) { inputs, provided in
      var changed = context
      (changed.inputs, changed.provided) = (inputs, provided)
      guard let scenario = changed.scenario(part),
        let trace = scenario.run(with: scenario.specified),
        trace.violations == 0, trace.fault == fault
      else { return nil }
      let names = settings.map { "\($0.setting): \($0.to.isEmpty ? "''" : $0.to)".named }
      let gained = scenario.specified.subtracting(had).min { $0.rawValue < $1.rawValue }
      let means = gained.map { ", which means \(scenario.words(for: $0))" } ?? ""
      return (ValueText.joined(names) + means, trace)
    }
  }
}

extension Counterexample {
  /// Returns whether two counterexamples show the same violating run, regardless of their fixes.
  package func isRun(of other: Counterexample) -> Bool {
    id.subject == other.id.subject && specified == other.specified
  }
}
