import Analysis
import Benchmarks
import Knowledge

/// Builds the comparison rows for a decision's options, before any simulation runs.
struct CandidateRows {
  let decision: Decision
  let runs: [ScenarioRun]
  let subject: RunSubject
  let builder: RunBuilder
  /// Parameter overrides that apply to every run.
  let load: [ParameterChange]

  private func run(_ option: Int) -> ScenarioRun? {
    runs.first { $0.option == decision.topic.options[option].id }
  }

  func row(_ option: Int) -> Comparison.Row? {
    guard let run = run(option) else { return nil }
    let changes = run.changes.compactMap { ParameterChange($0) }
    return row(
      decision.topic.options[option].title, run.option, ProtocolKind(rawValue: run.protocolName),
      changes)
  }

  private func row(
    _ title: String, _ option: String?, _ kind: ProtocolKind?, _ changes: [ParameterChange] = []
  ) -> Comparison.Row? {
    guard let built = try? builder.run(RunTarget(subject, kind, changes: changes + load))
    else { return nil }
    return Comparison.Row(
      title: title, option: option, kind: built.run.kind,
      target: RunTarget(subject, built.run.kind, changes: changes + load), added: built.added)
  }

  /// Returns the row for the current design. If the spec does not state the current approach, the
  /// row assumes that there is no protection.
  ///
  /// - Returns: `nil` if the current design cannot be simulated.
  func inUse(_ family: ProtocolKind.Family) -> Comparison.Row? {
    let current = decision.current
    if let current, run(current) == nil, family != .replication { return nil }
    if let bare = unprotected {
      let what = bare == .dualWrite ? "Dual write" : "Sequential steps"
      return row("\(what) (assumed: the current approach is not specified)", nil, bare)
    }
    guard var row = row("As specified", nil, nil) else { return nil }
    row.isInUse = true
    // Use the option's title only if the specified configuration behaves like the option's
    // protocol.
    if let current, run(current).map({ $0.protocolName == row.kind.rawValue }) ?? true {
      let option = decision.topic.options[current]
      (row.title, row.option) = (option.title, option.id)
    }
    return row
  }

  private var unprotected: ProtocolKind? {
    switch subject {
    case .event(let name):
      builder.inputs.operation(name)?.publication?.pattern == nil ? .dualWrite : nil
    case .steps(let name):
      builder.inputs.operation(name).flatMap {
        $0.coordination == nil && $0.progress == nil ? ProtocolKind.stepAfterStep : nil
      }
    default: nil
    }
  }

  /// The rows for the options that are not ruled out and are not design flaws, with the highest
  /// score first.
  var alternatives: [Comparison.Row] {
    let verdicts = decision.verdicts
    return verdicts.indices.filter {
      $0 != decision.choice && $0 != decision.current && !decision.topic.options[$0].isFlaw
        && verdicts[$0].excluded.isEmpty
    }.sorted { (verdicts[$1].score, $0) < (verdicts[$0].score, $1) }.compactMap { row($0) }.filter(
      isDistinctAlternative)
  }

  /// Returns whether the row is a meaningful alternative. Such a row is not equivalent to a
  /// majority quorum, and does not add nodes in regions that the store does not use.
  private func isDistinctAlternative(_ row: Comparison.Row) -> Bool {
    guard let site = try? builder.run(row.target).run.deployment else { return false }
    // With three voters, the smallest Flexible Paxos quorum is a majority.
    if row.kind == .flexiblePaxos, site.nodes.count <= 3 { return false }
    // Two voters tolerate no failures.
    if row.kind == .raft, site.nodes.count < 3 { return false }
    let regions = site.nodes.map { site.places[$0].region }
    let own = regions.dropLast(row.added.count)
    return regions.suffix(row.added.count).allSatisfy(own.contains)
  }
}

extension RunSubject {
  /// Maps a decision's subject to the component that a protocol family simulates.
  init?(_ subject: Subject, _ family: ProtocolKind.Family, _ inputs: SimulationInputs) {
    switch (subject.kind, family) {
    case (.store, .replication):
      self = .store(subject.name, operation: inputs.store(subject.name)?.users.first)
    case (.operation, .transaction): self = .steps(operation: subject.name)
    case (.operation, .publication): self = .event(operation: subject.name)
    case (.operation, .replication):
      guard let store = inputs.operation(subject.name)?.stores.first else { return nil }
      self = .store(store, operation: subject.name)
    case (.coordination, .lock): self = .coordination(subject.name)
    case (.failureDetection, .detection): self = .detection(subject.name)
    default: return nil
    }
  }
}
