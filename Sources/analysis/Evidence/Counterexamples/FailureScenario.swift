import Benchmarks
import Simulation
import Analysis
import Knowledge
import ReferenceAlgorithms
import SystemModel

/// A scenario that injects one fault into one part of a spec. The scenario can be simulated with
/// any set of protections.
protocol FailureScenario {
  /// The protections that the spec declares.
  var specified: Set<Protection> { get }
  /// The parameters that `--set` can change.
  var parameters: [Parameter] { get }
  /// Simulates the scenario with the given protections. Returns `nil` if the fault does not apply
  /// to this part of the spec.
  func run(with protections: Set<Protection>) -> SimulatedTrace?
  /// Returns a description of a protection in this scenario, as a phrase that can follow the word
  /// "with".
  func words(for protection: Protection) -> String
}

extension FailureScenario {
  var parameters: [Parameter] { [] }
  func words(for protection: Protection) -> String { protection.words }
}

/// The inputs of a scenario.
struct ScenarioContext {
  /// The design to simulate.
  var inputs: SimulationInputs
  /// The consistency models that the store provides to the subject, if the subject is an operation.
  var provided: [String]
  /// The design as specified. Faults are derived from this design, so that a fixed design is tested
  /// against the same faults.
  private let original: SimulationInputs
  /// The name of the component that the finding is about.
  let subject: String
  let fault: InjectedFault
  let kind: SimulatedViolation
  let seed: UInt64
  let changes: [ParameterChange]

  static let second: Nanoseconds = 1_000_000_000

  init(
    _ analysis: Analysis, subject: String, fault: InjectedFault, kind: SimulatedViolation,
    seed: UInt64,
    changes: [ParameterChange]
  ) {
    (inputs, original) = (analysis.simulationInputs, analysis.simulationInputs)
    provided = analysis.operations.first { $0.subject.name == subject }?.provided ?? []
    (self.subject, self.fault, self.kind) = (subject, fault, kind)
    (self.seed, self.changes) = (seed, changes)
  }

  /// The store as specified, without the fix.
  func unchanged(_ store: StoreInputs) -> StoreInputs { original.store(store.name) ?? store }

  /// Returns the duration that the command line sets for a parameter, if any.
  func set(_ parameter: Parameter) -> Nanoseconds? {
    changes.last { $0.parameter == parameter }.map { max(1_000_000, nanoseconds($0.value)) }
  }

  /// A run of a protocol with one node in each place, as the benchmarks build it.
  func run(_ kind: ProtocolKind, on places: [Place], _ settings: ProtocolSettings) -> ProtocolRun {
    var sites = SiteBuilder(inputs)
    for place in places { sites.addNode(place) }
    return ProtocolRun(kind, on: sites.site, settings: settings, seed: seed)
  }

  /// The run of a leaderless store with the given write quorum.
  func quorums(
    on places: [Place], write: Int, keepsSiblings: Bool = false, faults: [FaultSchedule.Entry]
  ) -> ScriptedRun<LeaderlessQuorum>? {
    var settings = ProtocolSettings()
    (settings.readQuorum, settings.writeQuorum, settings.keepsSiblings) = (1, write, keepsSiblings)
    return ScriptedRun(run(.leaderlessQuorum, on: places, settings), faults: faults)
  }

  /// The store to simulate: the subject itself, the store that it monitors if it is a failure
  /// detector, or the first store that it uses if it is an operation.
  var store: StoreInputs? {
    let name = inputs.detection(subject)?.watched ?? subject
    return inputs.store(name) ?? inputs.operation(name)?.stores.first.flatMap(inputs.store)
  }

  /// Returns the scenario for a part of the spec, or `nil` if the spec has no such part or the
  /// model checker handles it.
  func scenario(_ part: CounterexampleRun.Part) -> (any FailureScenario)? {
    switch part {
    case .store where kind == .unavailableWrites: return OutageScenario(self)
    case .store where kind == .divergence: return EquivocationScenario(self)
    case .store where kind == .lostUpdates: return ConflictScenario(self)
    case .store where fault == .onlyStaleReplicaUp: return ElectionScenario(self)
    case .store:
      let cuts: [InjectedFault] = [
        .leaderPartition, .linkFailure, .regionPartition, .transientPartition, .partition,
      ]
      if cuts.contains(fault) { return PartitionScenario(self) }
      return DataLossScenario(self)
    case .data: return ConflictScenario(self)
    case .reads: return StaleReadScenario(self)
    case .cache, .steps, .event, .coordination, .repeats, .race: return nil
    }
  }
}

/// Builds the trace of a scenario in which only the order of events matters.
struct TraceBuilder {
  var trace: SimulatedTrace

  init(model: String) { trace = SimulatedTrace(model: model, isTimed: false) }

  mutating func record(_ lane: String, _ text: String, _ tone: SimulatedTrace.Event.Tone = .plain) {
    trace.record(lane, text, at: 0, tone)
  }

  /// Returns the finished trace. Its outcome is `harmful` if there are violations, and `safe`
  /// otherwise.
  func ended(violations: Int, _ harmful: String, else safe: String) -> SimulatedTrace {
    var trace = trace
    (trace.violations, trace.outcome) = (violations, violations > 0 ? harmful : safe)
    return trace
  }
}
