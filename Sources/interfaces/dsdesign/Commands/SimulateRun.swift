import Analysis
import ArgumentParser
import Benchmarks
import Diagnostics
import Evidence
import JSONDocument
import Simulation
import SystemIO
import DSDesignKit

struct SimulateRun: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "run", abstract: "Runs a simulation (the same as 'simulate FILE').")

  enum Trace: String, CaseIterable, ExpressibleByArgument { case text, json }
  enum Format: String, CaseIterable, ExpressibleByArgument { case text, json }

  @Argument(help: .spec(), completion: .specs)
  var path: String?

  var file: String { common.name(ofSpec: path) }

  @Option(
    help: ArgumentHelp("The operation whose protocol to simulate.", valueName: "name"),
    completion: .operations)
  var operation: String?

  @Option(
    help: ArgumentHelp("The store to simulate, if the operation uses several.", valueName: "name"),
    completion: .stores)
  var store: String?

  @Option(
    help: ArgumentHelp(
      "Simulate this lock, lease or election instead of an operation.", valueName: "name"),
    completion: .coordination)
  var coordination: String?

  @Option(
    help: ArgumentHelp(
      "Simulate this failure detector instead of an operation.", valueName: "name"),
    completion: .failureDetection)
  var failureDetection: String?

  @Option(
    name: .customLong("protocol"),
    help: ArgumentHelp(
      "The protocol to use instead of the one in the spec: \(ProtocolKind.allCases.map(\.rawValue).joined(separator: ", ")).",
      valueName: "protocol"), completion: .list(ProtocolKind.allCases.map(\.rawValue)))
  var kind: String?

  @Option(
    help: ArgumentHelp(
      "A fault to inject (can be repeated): \(FaultKind.allCases.map(\.rawValue).joined(separator: ", ")).",
      valueName: "kind"), completion: .list(FaultKind.allCases.map(\.rawValue)))
  var fault: [String] = []

  @Option(
    help: ArgumentHelp(
      "A YAML file that lists the faults to inject and their timing.", valueName: "file"))
  var schedule: String?

  @Option(
    name: .customLong("set"),
    help: ArgumentHelp(
      "Set a model parameter (can be repeated): \(Parameter.allCases.map(\.rawValue).joined(separator: ", ")).",
      valueName: "name=value"))
  var set: [String] = []

  @Option(help: ArgumentHelp("The seeds to run (default: 1..5).", valueName: "a..b"))
  var seeds: String?

  @Option(help: ArgumentHelp("Run only every n-th seed, starting with the i-th.", valueName: "i/n"))
  var shard: String?

  @Option(
    help: ArgumentHelp(
      "Replay a finding's counterexample. Can be combined with --set and --format.", valueName: "id"
    ))
  var replay: String?

  @Option(help: "Print every event in the first seed's run: text, or json for JSON lines.")
  var trace: Trace?

  @Option(help: "Output format: text or json.")
  var format: Format = .text

  @OptionGroup var common: CommonOptions

  func run() throws {
    common.apply()
    let analysis = try EvidenceSource(common.analyze(path).analysis).simulated
    if let replay { return try self.replay(replay, analysis) }
    let target = try target(analysis)
    let builder = RunBuilder(analysis)
    let built: BuiltRun
    do throws(RunError) { built = try builder.run(target) } catch {
      throw DiagnosticError(error.message, file: file)
    }
    let faults = try faults(built)
    let seeds = try SeedRange(seeds ?? "1..5", shard: shard)
    func run(_ seed: UInt64) -> ProtocolRun {
      switch faults {
      case .kinds(let kinds): built.injecting(kinds, seed: seed)
      case .schedule(let faults): built.injecting(faults, seed: seed)
      }
    }
    if let trace { return show(run(seeds.all[0]), as: trace) }
    let report = SimulationReport(
      title: "\(target.subject.name) as \(built.run.kind.rawValue)",
      nodes: built.run.nodeNames, faults: faults.summary(built), parameters: built.parameters,
      required: RequiredChecks.kinds(of: target.subject, in: analysis),
      command: command(target), kind: built.run.kind, costs: built.run.costs(),
      figures: SeedRuns.run(seeds.all, run))
    print(json: report.json, text: report.text)
    Terminal.exit(report.violation == nil ? 0 : 1)
  }

  private func print(json: JSONValue, text: String) {
    switch format {
    case .json: Terminal.print(JSONWriter.text(json, pretty: true) + "\n")
    case .text: Terminal.printText(Terminal.sanitized(text))
    }
  }

  /// The command that reproduces this simulation, without the seeds.
  private func command(_ target: RunTarget) -> String {
    var text = Trial(target, seed: 1).command(file)
    if let end = text.ranges(of: " --seeds ").first { text = String(text[..<end.lowerBound]) }
    text += fault.map { " --fault \($0)" }.joined()
    if let schedule { text += " --schedule \(schedule)" }
    return text
  }

  /// Prints the events that follow the warm-up, with times relative to the end of the warm-up. Text
  /// output starts with a legend of node names.
  private func show(_ run: ProtocolRun, as trace: Trace) {
    if trace == .text {
      for (node, name) in run.nodeNames.enumerated() {
        Terminal.print(Terminal.sanitized("n\(node)  \(name)\n"))
      }
    }
    for var event in run.trace() where event.time >= run.load.warmUp {
      event.time -= run.load.warmUp
      switch trace {
      case .json: Terminal.print(event.jsonLine + "\n")
      case .text: Terminal.printText(event.timelineLine + "\n")
      }
    }
  }

  private func replay(_ text: String, _ analysis: Analysis) throws {
    guard let id = CounterexampleID(text) else {
      throw DiagnosticError(
        "'\(text)' is not a counterexample id",
        help: "use an id such as 'async-failover:orders-db:1'")
    }
    let others: KeyValuePairs<String, Bool> = [
      "--operation": operation != nil, "--store": store != nil,
      "--coordination": coordination != nil, "--failure-detection": failureDetection != nil,
      "--protocol": kind != nil, "--fault": !fault.isEmpty, "--schedule": schedule != nil,
      "--seeds": seeds != nil, "--shard": shard != nil, "--trace": trace != nil,
    ]
    let refused = others.filter { $0.value }.map { $0.key }
    guard refused.isEmpty else {
      throw DiagnosticError(
        "--replay cannot be combined with \(ValueText.joined(refused))",
        help:
          "the id already determines the component, fault and seed; only --set and --format apply")
    }
    let changes = try changes()
    let found: Counterexample
    do throws(RunError) {
      found = try CounterexampleSearch(analysis).replay(id, changes: changes)
    } catch {
      throw DiagnosticError(error.message, file: file)
    }
    let json = EvidenceJSON(file: file).counterexample(found)
    print(json: json, text: found.text)
    Terminal.exit(found.specified.violations > 0 ? 1 : 0)
  }
}
