import Knowledge
import Analysis
import ArgumentParser
import Benchmarks
import Calculators
import DSDesignKit
import Diagnostics
import Evidence
import ReportBuilder
import SystemIO
import SystemModel

struct Bench: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "bench",
    abstract: "Benchmarks the reference algorithms on this machine and on a simulated topology.",
    discussion: """
      Without arguments, bench prints a table for each design question, which compares its options \
      on a sample system. --full adds the tables of every algorithm, which takes several minutes.

      There are two independent kinds of benchmark. Operation benchmarks measure an algorithm's \
      computation in wall-clock time on this machine, without network or disk I/O. They run in \
      rounds spread over the whole run, so the report can say how repeatable the results are. \
      Protocol benchmarks simulate complete protocols in virtual time on a topology. They measure \
      message counts, latency from each location, the effect of a leader failure or network \
      partition, and the load at saturation. Their results depend only on the seed.

      A name selects every benchmark that starts with it: 'bench raft', 'bench vector-clock \
      or-set', 'bench primary-backup'. Without names, --save, --baseline and --format json \
      cover every algorithm, and each protocol at its smallest size.

      With --system and no names, bench runs every comparison that applies to that spec, \
      including those in its report. Text \
      adds the CPU time of their algorithms on this machine, and JSON the results under faults. \
      If none applies, bench says so.

      --save writes the results to a file. --baseline compares against saved results and reports \
      changes that exceed the noise.

      Exit codes: 0 success · 2 could not run.

      Examples: dsdesign bench vector-clock --save before.json
      dsdesign bench --system system.yaml
      dsdesign bench raft multi-leader --system system.yaml
      """)

  enum Format: String, CaseIterable, ExpressibleByArgument { case text, markdown, json }

  @Argument(help: ArgumentHelp("The benchmarks to run.", valueName: "algorithm"))
  var algorithms: [String] = []

  @Flag(help: "List the available benchmarks and exit.")
  var list = false

  @Option(help: "Run only one kind of benchmark: operations or protocols.")
  var only: BenchKind?

  @Flag(help: "Add the tables of every algorithm, at all sizes.")
  var full = false

  @Option(
    help: ArgumentHelp(
      "Compare the options of this spec's decisions, or run the named protocols on its placement; '-' reads standard input.",
      valueName: "file"))
  var system: String?

  @Option(help: "How long the comparisons of --system run: quick or full.")
  var evidence = EvidenceDepth.quick

  @OptionGroup var timings: TimingsOption

  @Option(help: "Output format: text, markdown or json.")
  var format: Format = .text

  @Option(
    help: ArgumentHelp(
      "Compare against results saved with --save or --format json.", valueName: "file"))
  var baseline: String?

  @Option(help: ArgumentHelp("Save the results to a file as JSON.", valueName: "file"))
  var save: String?

  @Option(help: ArgumentHelp("Number of rounds over all operations, from 1 to 99.", valueName: "n"))
  var rounds = 9

  @Option(help: ArgumentHelp("Duration of each sample of an operation.", valueName: "time"))
  var sampleTime = "1ms"

  @Option(help: "Random seed for the protocols and for the order of operations.")
  var seed: UInt64 = 1

  @OptionGroup var common: CommonOptions

  func run() throws {
    common.apply()
    var chosen = try BenchSelection(algorithms)
    // The topology does not affect operation benchmarks.
    if let kind = only ?? (system == nil ? nil : .protocols) { try chosen.restrict(to: kind) }
    if list { return Terminal.printText(chosen.listing(width: Terminal.width(default: 98))) }
    let settings = try settings()
    let spec = try system.map { try common.analyze($0, options: .init(seed: seed)) }
      .map { EvidenceSource($0.presented) }
    var output = BenchOutput(earlier: try baseline.map { try BenchFile($0) })
    if let save { try Files.checkWritable(save) }
    var printer = BenchPrinter(format: format, earlier: output.earlier)
    if let spec, selectsAll {
      output.comparisons = try compare(spec, settings)
    } else {
      let plan = try plan(for: spec?.design)
      if format != .json { Terminal.stream(outlivingReader: save != nil) }
      if selectsAll, format != .json {
        showSample(&printer)
        guard full || save != nil || baseline != nil else { return }
      }
      if !chosen.operations.isEmpty {
        let operations = measure(chosen.operations, settings)
        printer.show(operations)
        output.operations = operations
      }
      if !chosen.protocols.isEmpty { output.protocols = simulate(chosen.protocols, plan, &printer) }
    }
    if let save { try EditableFiles.writeGenerated([output.json(withComparison: false)], to: save) }
    if let comparisons = output.comparisons { printer.show(comparisons) }
    if format == .json { Terminal.print(output.json(withComparison: true)) }
  }

  private var selectsAll: Bool { algorithms.isEmpty && only == nil }

  /// Starts a progress line. A run of all benchmarks is long, so it also logs each step if standard
  /// error is not a terminal.
  private func progress(_ label: String) -> ProgressLine {
    if algorithms.isEmpty, !Terminal.isTTY(2) { Terminal.printError("bench: \(label)\n") }
    return ProgressLine(label)
  }

  private func settings() throws(DiagnosticError) -> OperationHarness.Settings {
    guard (1...99).contains(rounds) else {
      throw DiagnosticError(
        "the number of rounds must be from 1 to 99, not \(rounds)", file: "--rounds")
    }
    let option = OptionText("--sample-time", sampleTime)
    let time: Duration = try option.quantity(option.whole)
    guard time >= .microseconds(10), time <= .seconds(1) else {
      throw option.failure(
        "the sample time must be from 10us to 1s", at: option.whole,
        help: "1ms is enough: reading the clock takes less than a ten-thousandth of that")
    }
    let (seconds, attoseconds) = time.components
    return .init(
      rounds: rounds, sampleTime: seconds * 1_000_000_000 + attoseconds / 1_000_000_000, seed: seed)
  }

  private func measure(
    _ chosen: [AlgorithmBenchmarks], _ settings: OperationHarness.Settings
  ) -> OperationReport {
    let machine = BenchMachine.read(version: Session.version)
    let harness = OperationHarness(
      settings: settings, clock: BenchMachine.nanoseconds, heapBytes: BenchMachine.heapBytes)
    let before = BenchMachine.reading()
    let progress = progress("measuring operations")
    let results = harness.run([OperationBenchmarks.harness] + chosen) { progress.show($0) }
    progress.clear()
    let after = BenchMachine.reading()
    let measured = Array(results.dropFirst())
    return OperationReport(
      machine: machine, settings: settings,
      emptyLoop: results.first?.sizes.first?.operations.first?.median, results: measured,
      repeatability: Repeatability(measured, on: machine, before: before, after: after))
  }

  /// Runs the benchmark comparisons that apply to a spec.
  private func compare(_ source: EvidenceSource, _ settings: OperationHarness.Settings)
    throws(DiagnosticError) -> BenchComparisons
  {
    let saved = try timings.read()
    let writesJSON = format == .json || save != nil
    var report = source.comparisons(
      depth: evidence, withDetails: writesJSON || baseline != nil, all: true)
    let names = report.comparisons.flatMap(\.rows).compactMap(\.work?.benchmark)
    // JSON output must be reproducible, so do not measure CPU times for it. CPU times loaded from a
    // file are still used.
    let algorithms = OperationBenchmarks.all.filter { names.contains($0.id) && !writesJSON }
    report = report.adding(saved ?? (algorithms.isEmpty ? nil : measure(algorithms, settings)))
    let file = source.analysis.facts.file.name
    return BenchComparisons(report: report, file: file, knowledge: source.analysis.knowledge)
  }

  private func showSample(_ printer: inout BenchPrinter) {
    printer.begin(
      "Design questions on a sample system",
      [
        "The figures are from reference algorithms in virtual time, and ± is the 95% confidence interval. For your own system, add --system FILE."
      ])
    for (index, fault) in BenchmarkFault.allCases.enumerated() {
      let line = ProgressLine("simulating \(fault.rawValue)")
      line.show(Double(index) / Double(BenchmarkFault.allCases.count))
      let comparison = Experiment.sample(fault, depth: evidence, seed: seed)
      line.clear()
      printer.show(comparison)
    }
  }

  private func plan(for design: Analysis?) throws(DiagnosticError) -> ProtocolBenchmarks.Plan {
    var plan = ProtocolBenchmarks.Plan.threeZones
    if let analysis = design {
      let source = analysis.facts.file
      let topology = TopologyLatencies(analysis.description, knowledge: analysis.knowledge)
      guard !topology.places.isEmpty else {
        throw DiagnosticError(
          "the spec has no topology to run on", file: source.name,
          help: "add 'topology' with regions and their zones")
      }
      plan = .init(topology, named: Text.escapedForTerminal(source.name))
      plan.described = RunBuilder(analysis).described
    }
    plan.seed = seed
    plan.runsEverySize = full || !selectsAll
    return plan
  }

  private func simulate(
    _ kinds: [ProtocolKind], _ plan: ProtocolBenchmarks.Plan, _ printer: inout BenchPrinter
  ) -> ProtocolReport {
    printer.begin(BenchKind.protocols.heading, plan.preamble(for: kinds))
    var done = 0
    func announceNext() {
      guard done < kinds.count else { return ProgressLine("").clear() }
      progress("simulating \(kinds[done].rawValue)").show(Double(done) / Double(kinds.count))
    }
    announceNext()
    let results = ProtocolBenchmarks(plan).run(kinds) { result in
      printer.show(ProtocolReport.tables(of: result))
      done += 1
      announceNext()
    }
    let report = ProtocolReport(plan: plan, results: results)
    printer.end(report)
    return report
  }
}

extension BenchKind: ExpressibleByArgument {}
extension EvidenceDepth: ExpressibleByArgument {}
