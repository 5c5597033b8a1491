import Analysis
import Benchmarks
import JSONDocument
import Knowledge

/// Encodes evidence for the JSON report, which `--verify` reads back.
package struct EvidenceJSON {
  private let file: String

  /// Creates an encoder for the spec at the path `file`.
  package init(file: String) { self.file = file }

  /// Encodes a comparison. Each result includes its run and the command that reproduces it.
  package func comparison(
    _ comparison: Comparison, in evidence: EvidenceReport, of knowledge: KnowledgeBase
  )
    -> JSONValue
  {
    let runs = comparison.topic.decisions.flatMap(knowledge.scenarioRuns)
    let topic = knowledge.approaches.first { $0.id == comparison.topic.rawValue }
    let options = runs.isEmpty ? topic?.options.map(\.id) ?? [] : []
    let rows = comparison.rows.map { row -> JSONValue in
      let option =
        runs.first { $0.protocolName == row.algorithm }?.option
        ?? options.first { $0 == row.algorithm }
      return [
        "title": .string(row.title), "option": option.map { .string($0) } ?? .null,
        "protocol": .string(row.algorithm), "chosen": .bool(row.isChosen),
        "in_use": .bool(row.isInUse), "added_nodes": .array(row.added.map { .string($0) }),
        "figures": .array(row.allFigures.map { figure($0, of: row, in: evidence) }),
      ]
    }
    return [
      "topic": .string(comparison.topic.rawValue), "subject": .string(comparison.subject),
      "scenario": .string(comparison.scenario(in: knowledge)),
      "decision": .string(comparison.decision), "cut": .string(comparison.partition),
      "verdict": .string(comparison.verdict),
      "replay": comparison.replayCommand(file).map { .string($0) } ?? .null,
      "parameters": .array(comparison.parameters.map(Self.parameter)), "rows": .array(rows),
    ]
  }

  package static func parameter(_ parameter: ParameterInUse) -> JSONValue {
    [
      "name": .string(parameter.name), "value": .string(parameter.value),
      "field": .string(parameter.field),
      "assumed_by": parameter.assumption.map { .string($0) } ?? .null,
    ]
  }

  private func figure(
    _ figure: Comparison.MeasuredValue, of row: Comparison.Row, in evidence: EvidenceReport
  ) -> JSONValue {
    var object: JSONObject = [:]
    object["id"] = .string(figure.id)
    object["value"] = figure.finiteValue.map { .double($0) } ?? .null
    object["unit"] = .string(figure.unit)
    if let margin = figure.margin { object["margin"] = .double(margin) }

    if let total = figure.total { object["of"] = JSONValue(total) }
    let direct: JSONValue = [
      "protocol": .string(row.algorithm), "set": .array([]), "faults": .array([]),
      "first_seed": JSONValue(evidence.seed), "seeds": 1,
    ]
    object["run"] = figure.trial.map(Self.run) ?? direct
    object["command"] = .string(evidence.command(file))
    return .object(object)
  }

  private static func run(_ trial: Trial) -> JSONValue {
    var object: JSONObject = [:]
    switch trial.target.subject {
    case .store(let store, let operation):
      object["store"] = .string(store)
      if let operation { object["operation"] = .string(operation) }
    case .steps(let operation), .event(let operation): object["operation"] = .string(operation)
    case .coordination(let name): object["coordination"] = .string(name)
    case .detection(let name): object["failure_detection"] = .string(name)
    }
    object["protocol"] = trial.target.kind.map { .string($0.rawValue) } ?? .null
    object["set"] = .array(trial.target.changes.map { .string($0.text) })
    object["faults"] = .array(trial.faults.map { .string($0.rawValue) })
    object["first_seed"] = JSONValue(trial.seed)
    object["seeds"] = JSONValue(trial.seeds)
    return .object(object)
  }

  /// Decodes a `run` object. Returns `nil` if it is not in the expected format.
  static func trial(_ run: JSONValue) -> Trial? {
    guard let kind = run["protocol"]?.text.flatMap({ ProtocolKind(rawValue: $0) }) else {
      return nil
    }
    let subject: RunSubject
    let operation = run["operation"]?.text
    if let store = run["store"]?.text {
      subject = .store(store, operation: operation)
    } else if let name = run["coordination"]?.text {
      subject = .coordination(name)
    } else if let name = run["failure_detection"]?.text {
      subject = .detection(name)
    } else if let operation {
      subject =
        kind.family == .publication ? .event(operation: operation) : .steps(operation: operation)
    } else {
      return nil
    }
    guard case .array(let set)? = run["set"], case .array(let faults)? = run["faults"],
      let seed = run["first_seed"]?.whole.flatMap({ UInt64(exactly: $0) }),
      let seeds = run["seeds"]?.whole, (1...10_000).contains(seeds)
    else { return nil }
    return Trial(
      RunTarget(subject, kind, changes: set.compactMap { $0.text.flatMap { ParameterChange($0) } }),
      faults.compactMap { $0.text.flatMap { FaultKind(rawValue: $0) } }, seed: seed,
      seeds: Int(seeds))
  }

  package func counterexample(_ example: Counterexample) -> JSONValue {
    [
      "id": .string(example.id.text), "scenario": .string(example.scenario),
      "protocol": .string(example.specified.model), "harm": .string(example.kind.rawValue),
      "operations": JSONValue(example.specified.operations),
      "story": .array(example.trace.map { .string($0) }),
      "command": .string(example.command(file)), "fault": Self.plain(example.specified.fault),
      "described": Self.trace(example.specified), "remedy": Self.plain(example.remedy),
      "with_remedy": Self.trace(example.fixed),
    ]
  }

  private static func plain(_ text: String) -> JSONValue { .string(ValueText.unmarked(text)) }

  private static func trace(_ trace: SimulatedTrace) -> JSONValue {
    let events = trace.events.map { event -> JSONValue in
      [
        "ms": .double(Double(event.time / 1000) / 1000), "lane": .string(event.lane),
        "text": plain(event.text), "tone": .string(event.tone.rawValue),
      ]
    }
    return [
      "harm_count": JSONValue(trace.violations), "outcome": plain(trace.outcome),
      "moments": .array(events),
    ]
  }
}

extension Comparison {
  /// The ID of the scenario that covers the comparison's topic, or else the topic's ID.
  package func scenario(in knowledge: KnowledgeBase) -> String {
    knowledge.scenarioRuns(topic: topic.rawValue).first?.scenario ?? topic.rawValue
  }
}

extension JSONValue {
  var whole: Int64? {
    switch self {
    case .int(let value): value
    case .uint(let value): Int64(exactly: value)
    default: nil
    }
  }
}
