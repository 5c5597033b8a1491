import JSONDocument
import Testing

@testable import Benchmarks

/// Builds results from given round medians.
enum Sample {
  static let machine = Machine(
    processor: "Test 1", cores: 2, system: "Linux 6 x86_64", build: "release build",
    isOptimised: true)

  static let quiet = (
    before: MachineReading(
      seconds: 0, loadAverage: 0.2, busySeconds: 5, stolenSeconds: 0, ownSeconds: 0,
      interruptions: 3),
    after: MachineReading(
      seconds: 10, loadAverage: 0.9, busySeconds: 15, stolenSeconds: 0, ownSeconds: 10,
      interruptions: 12)
  )

  static let steady = [100.0, 101, 99, 100.5, 99.5, 100.2, 99.8, 100.1, 99.9]

  static func result(_ medians: [Double], size: Int = 3, name: String = "merge", bytes: Int = 24)
    -> AlgorithmResult
  {
    AlgorithmResult(
      id: "vector-clock", summary: "Merges.", parameter: "nodes",
      sizes: [
        SizeResult(
          size: size, metadataBytes: bytes, memoryBytes: 100,
          operations: [OperationResult(name: name, rounds: medians.map { [$0] })])
      ])
  }

  static func report(_ results: [AlgorithmResult]) -> OperationReport {
    OperationReport(
      machine: machine, settings: .init(), emptyLoop: 1.25, results: results,
      repeatability: Repeatability(
        results, on: machine, before: quiet.before, after: quiet.after))
  }
}

@Suite struct RepeatabilityTests {
  private func judge(
    _ medians: [Double], machine: Machine = Sample.machine,
    after: (inout MachineReading) -> Void = { _ in }
  ) -> Repeatability {
    var reading = Sample.quiet.after
    after(&reading)
    return Repeatability(
      [Sample.result(medians)], on: machine, before: Sample.quiet.before, after: reading)
  }

  @Test func `consistent rounds are repeatable and report no cause`() {
    let judged = judge(Sample.steady) { $0.loadAverage = 9 }
    #expect(judged.holds && !judged.isNoisy && judged.causes.isEmpty && judged.measured == 1)
  }

  @Test(arguments: [1, 4])
  func `repeatability is unknown with too few rounds`(rounds: Int) {
    let medians = Array(Sample.steady.prefix(rounds))
    let judged = judge(medians)
    #expect(!judged.isKnown && !judged.holds && !judged.isNoisy)
    var report = Sample.report([Sample.result(medians)])
    report.settings.rounds = rounds
    #expect(report.verdict.count == 1 && report.verdict[0].hasPrefix("Repeatability is unknown"))
    #expect(!report.preamble.joined().contains("confidence"))
    #expect(!report.tables[0].text(width: 100).contains("%"))
  }

  @Test func `a median is uncertain only if its interval exceeds 5 percent`() {
    // The interval runs from the second smallest value to the second largest.
    let near = judge([100, 100, 104.9, 100, 100, 100, 95.2, 104.9, 95.2])
    let far = judge([100, 100, 105.2, 100, 100, 100, 95.2, 105.2, 95.2])
    #expect(near.doubtful.isEmpty)
    #expect(far.doubtful.map(\.name) == ["vector-clock merge at 3 nodes"])
  }

  @Test func `drift between the halves of a run is reported even if each median is precise`() {
    let medians = [100.0, 100, 100, 100, 103.9, 104, 104, 104, 104]
    let judged = judge(medians)
    #expect(judged.doubtful.isEmpty && !judged.holds && judged.isNoisy)
    #expect(judged.causes.joined().contains("became slower"))
  }

  private static let noisy = [100.0, 120, 100, 121, 100, 122, 100, 120, 100]

  @Test func `the likely cause comes from the system counters`() {
    #expect(judge(Self.noisy).causes.isEmpty)
    #expect(
      judge(Self.noisy) { $0.busySeconds = 25 }.causes
        == ["other processes kept 1.00 of 2 cores busy"])
    #expect(
      judge(Self.noisy) { $0.stolenSeconds = 1 }.causes
        == ["the hypervisor gave 10% of a core's time to other machines"])
    #expect(
      judge(Self.noisy) { $0.interruptions = 1_003 }.causes
        == ["the process was preempted 100 times per second"])
    // The load average reflects earlier activity. Only CPU use during the run counts.
    #expect(judge(Self.noisy) { $0.loadAverage = 2.5 }.causes.isEmpty)
    #expect(
      judge(Self.noisy) { ($0.loadAverage, $0.busySeconds) = (2.5, nil) }.causes
        == ["the load average was 2.50 on 2 cores"])
    var machine = Sample.machine
    machine.frequencyGovernor = "powersave"
    #expect(
      judge(Self.noisy, machine: machine).causes
        == ["the CPU frequency varies (governor 'powersave')"])
    machine.frequencyGovernor = "performance"
    #expect(judge(Self.noisy, machine: machine).causes.isEmpty)
  }

  @Test func `unavailable counters produce no cause`() {
    let judged = judge(Self.noisy) {
      $0 = MachineReading(seconds: 10)
    }
    #expect(!judged.holds && judged.causes.isEmpty)
  }

  @Test func `the report warns about noise and names the affected benchmarks`() {
    var report = Sample.report([Sample.result(Self.noisy)])
    #expect(report.verdict.first?.hasPrefix("Warning: this run was noisy. 0 of 1 medians") == true)
    #expect(
      report.verdict.last?.hasPrefix("May not be repeatable: vector-clock merge at 3 nodes") == true
    )
    report = Sample.report([Sample.result(Sample.steady)])
    #expect(
      report.verdict.count == 1 && report.verdict[0].hasPrefix("All 1 medians are repeatable"))
    report.machine.isOptimised = false
    #expect(report.verdict[0].hasPrefix("Warning: this build is not optimized"))
  }
}

@Suite struct ComparisonTests {
  private func compare(_ now: [Double], _ before: [Double]) -> OperationComparison {
    OperationComparison([Sample.result(now)], against: [Sample.result(before)])
  }

  private func scaled(_ factor: Double) -> [Double] { Sample.steady.map { $0 * factor } }

  @Test(arguments: [
    (1.0, OperationComparison.Verdict.unchanged), (1.04, .unchanged), (0.97, .unchanged),
    (1.06, .slower), (1.5, .slower), (0.9, .faster),
  ])
  func `a consistent shift above 5 percent is a change`(
    factor: Double, verdict: OperationComparison.Verdict
  ) {
    let comparison = compare(scaled(factor), Sample.steady)
    #expect(comparison.rows.map(\.verdict) == [verdict])
    #expect(comparison.canDetectChanges)
  }

  @Test func `a shift within the noise is not a change`() {
    let noisy = [90.0, 115, 95, 110, 100, 105, 92, 112, 101]
    #expect(compare(noisy.map { $0 * 1.12 }, noisy).changed.isEmpty)
    #expect(compare(noisy.map { $0 * 2 }, noisy).changed.count == 1)
  }

  @Test func `too few rounds cannot detect a change, and the report says so`() {
    let comparison = compare([200, 201, 202], [100, 101, 102])
    #expect(comparison.changed.isEmpty && !comparison.canDetectChanges)
    let report = Sample.report([Sample.result([200, 201, 202])])
    let remarks = comparison.remarks(now: report, before: report)
    #expect(remarks.contains { $0.hasPrefix("Too few rounds") })
  }

  @Test func `a different byte count is a change regardless of timings`() {
    let comparison = OperationComparison(
      [Sample.result(Sample.steady, bytes: 32)], against: [Sample.result(Sample.steady)])
    #expect(
      comparison.bytes
        == [.init(name: "vector-clock at 3 nodes: metadata", before: 24, now: 32)])
  }

  @Test func `operations in only one of the runs are listed`() {
    let comparison = OperationComparison(
      [Sample.result(Sample.steady, name: "tick")], against: [Sample.result(Sample.steady)])
    #expect(comparison.added == ["vector-clock tick at 3 nodes"])
    #expect(comparison.missing == ["vector-clock merge at 3 nodes"])
    #expect(comparison.rows.isEmpty)
  }

  @Test func `a baseline from another machine produces a warning`() {
    let now = Sample.report([Sample.result(Sample.steady)])
    var before = now
    before.machine.processor = "Test 2"
    let remarks = compare(Sample.steady, Sample.steady).remarks(now: now, before: before)
    #expect(remarks[0].hasPrefix("Warning: the baseline is from another machine (Test 2"))
  }
}

@Suite struct BenchmarkFormTests {
  @Test(arguments: [
    (0.0, "0.00"), (1.234, "1.23"), (9.994, "9.99"), (9.996, "10.0"), (99.94, "99.9"),
    (99.96, "100"), (1234.5, "1,235"), (-3.21, "-3.21"), (.nan, "-"), (.infinity, "-"),
  ])
  func `numbers have three significant digits and thousands separators`(
    _ value: Double, text: String
  ) {
    #expect(BenchmarkNumber.decimal(value) == text)
  }

  @Test(arguments: [(0.0, ""), (0.001, "▏"), (0.5, "█▌"), (1, "███"), (2, "███"), (.nan, "")])
  func `a bar's length is proportional to its value`(_ share: Double, bar: String) {
    #expect(BenchmarkNumber.bar(share, columns: 3) == bar)
  }

  private static let table = BenchmarkTable(
    "clock", remark: "What it costs.",
    columns: [.init("nodes"), .init("merge ns"), .init("", isNumber: false, isOptional: true)],
    rows: [["3", "12.5", "▏"], ["1,000", "4,100", "██████"]], notes: ["Growth: n^1."])

  @Test func `a table aligns its columns and drops its bars if it is too wide`() {
    #expect(
      Self.table.text(width: 80) == """
        clock
        What it costs.
          nodes  merge ns
              3      12.5  ▏
          1,000     4,100  ██████
          Growth: n^1.

        """)
    #expect(!Self.table.text(width: 20).contains("█"))
  }

  @Test func `a report survives a JSON round trip`() throws {
    let report = Sample.report([Sample.result(Sample.steady)])
    let read = try #require(OperationJSON.report(OperationJSON.value(report)))
    #expect(
      read.results == [
        AlgorithmResult(
          id: "vector-clock", summary: "Merges.", parameter: "nodes",
          sizes: report.results[0].sizes)
      ])
    #expect(read.machine == report.machine && read.emptyLoop == 1.25)
  }

  @Test func `JSON with a missing or mistyped field is rejected`() throws {
    let value = OperationJSON.value(Sample.report([Sample.result(Sample.steady)]))
    for key in ["machine", "settings", "algorithms"] {
      guard case .object(var object) = value else { return }
      object[key] = nil
      #expect(OperationJSON.report(.object(object)) == nil, "\(key)")
      object[key] = "text"
      #expect(OperationJSON.report(.object(object)) == nil, "\(key)")
    }
    #expect(OperationJSON.report([]) == nil)
  }
}
