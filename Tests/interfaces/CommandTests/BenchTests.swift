import Foundation
import TestScale
import Testing

/// End-to-end tests of `bench`. They use the minimum number of rounds, because timings from a debug
/// build are meaningless.
@Suite struct BenchTests {
  private func bench(_ arguments: String...) throws -> Tool.Outcome {
    try Tool.run(["bench", "--rounds", "1", "--sample-time", "10us"] + arguments)
  }

  @Test func `--list prints both kinds of benchmark and runs nothing`() throws {
    let outcome = try bench("--list")
    #expect(outcome.code == 0 && outcome.errors.isEmpty)
    let lines = outcome.output.split(separator: "\n")
    #expect(lines.first == "Operation benchmarks (wall clock on this machine)")
    #expect(lines.contains("Protocol benchmarks (virtual time on a topology)"))
    #expect(lines.contains { $0.hasPrefix("  vector-clock ") })
    #expect(lines.allSatisfy { $0.count <= 100 })
  }

  @Test(arguments: [
    ("vectorclock", "did you mean 'vector-clock'?"), ("raf", "did you mean 'raft'?"),
    ("two-phase-comit", "did you mean 'two-phase-commit'?"), ("zzz", "bench --list"),
  ])
  func `an unknown name exits with 2 and suggests the closest match`(_ name: String, help: String)
    throws
  {
    let outcome = try bench(name)
    #expect(outcome.code == 2 && outcome.output.isEmpty)
    #expect(outcome.errors.contains(help), "\(outcome.errors)")
  }

  @Test(arguments: [
    ["--rounds", "0"], ["--rounds", "100"], ["--sample-time", "1us"], ["--sample-time", "soon"],
    ["--only", "both"], ["--only", "protocols"], ["--format", "xml"],
    ["--baseline", "README.md"], ["--baseline", "no-such-file"], ["--save", "no-such-folder/run"],
  ])
  func `invalid options exit with 2 before any benchmark runs`(_ arguments: [String]) throws {
    let outcome = try Tool.run(["bench", "lamport-clock"] + arguments)
    #expect(outcome.code == 2 && outcome.output.isEmpty, "\(outcome.output)")
    #expect(!outcome.errors.isEmpty)
  }

  @Test func `results can be saved and used as a baseline`() throws {
    let folder = try TemporaryFolder()
    let kept = folder.url.appending(path: "run.json").path
    let first = try bench("lamport-clock", "--save", kept)
    #expect(first.code == 0, "\(first.errors)")
    #expect(first.output.hasPrefix("Operation benchmarks (wall clock on this machine)\n"))
    let isOptimised = first.output.contains("release build")
    #expect(first.output.contains("Warning: this build is not optimized") != isOptimised)
    #expect(!first.output.contains("Protocol benchmarks"))
    let second = try bench("lamport-clock", "--baseline", kept)
    #expect(second.output.contains("Too few rounds to detect a change"))
    #expect(second.errors.isEmpty)
  }

  @Test func `JSON and Markdown have the same figures`() throws {
    let json = try bench("hlc", "--format", "json")
    let root = try #require(
      try JSONSerialization.jsonObject(with: Data(json.output.utf8)) as? [String: Any])
    #expect(root["dsdesign_bench"] as? Int == 1 && root["protocols"] == nil)
    let operations = try #require(root["operations"] as? [String: Any])
    let algorithms = try #require(operations["algorithms"] as? [[String: Any]])
    #expect(algorithms.map { $0["algorithm"] as? String } == ["hybrid-clock"])
    let sizes = try #require(algorithms[0]["sizes"] as? [[String: Any]])
    #expect(sizes.map { $0["metadata_bytes"] as? Int } == Array(repeating: 8, count: 6))
    let markdown = try bench("hlc", "--format", "markdown").output
    #expect(markdown.hasPrefix("# Operation benchmarks"))
    #expect(markdown.contains("| nodes | metadata B |"))
  }

  @Test func `protocols run on the topology of a spec`() throws {
    let outcome = try bench("swim", "--system", "templates/systems/order-platform.yaml")
    #expect(outcome.code == 0, "\(outcome.errors)")
    #expect(outcome.output.hasPrefix("Protocol benchmarks (virtual time on a topology)"))
    let text = outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(text.contains("us-east to eu-west 76 ms"), "\(text)")
    #expect(text.contains("clients in us-east/a, eu-west/a"))
  }

  @Test func `a spec without a topology, or a name without a protocol benchmark, exits with 2`()
    throws
  {
    let bare = try Tool.run(
      ["bench", "swim", "--system", "-"],
      input: Data(
        "dsdesign: 1\nsystem: {name: Bare, stage: production}\noperations: {look: {}}\n".utf8))
    #expect(bare.code == 2 && bare.errors.contains("no topology to run on"), "\(bare.errors)")
    let clock = try bench("vector-clock", "--system", "templates/systems/order-platform.yaml")
    #expect(clock.code == 2 && clock.errors.contains("operation benchmarks only"))
  }

  private static let regional = """
    dsdesign: 1
    system: {name: Stock}
    requirements: {survive: region, data_loss: none}
    topology:
      regions: {east: {zones: [a, b, c]}, mid: {zones: [a]}, west: {zones: [a]}}
      links:
        - {between: [east, mid], rtt: 20ms}
        - {between: [east, west], rtt: 60ms}
        - {between: [mid, west], rtt: 50ms}
    stores: {db: {product: replicated-state-machine, replicas: [east/a, mid/a, west/a]}}
    data: {stock: {store: db, class: inventory}}
    operations: {take: {writes: [stock], from: [east]}}
    """

  @Test func `bench reproduces the table of a report, and adds CPU times`() throws {
    func rows(_ arguments: [String]) throws -> [[String]] {
      let lines = try Tool.run(arguments, input: Data(Self.regional.utf8)).output
        .split(separator: "\n").drop { !$0.hasPrefix("| Replication |") }
        .prefix { $0.hasPrefix("|") }
      return lines.map { $0.split(separator: "|").map(String.init) }
    }
    let report = try rows(["analyze", "-", "--seed", "2", "--evidence", "quick"])
    let bench = try rows([
      "bench", "--system", "-", "--seed", "2", "--format", "markdown", "--rounds", "1",
    ])
    try #require(report.count == 4 && bench.count == 4)
    #expect(report == bench.map { Array($0.dropLast()) })
    #expect(bench[0].last == " CPU time " && bench[3].last?.contains(" ns") == true)
    let latency = try #require(
      Double(report[3][report[3].count - 1].dropFirst().prefix { $0 != " " }))
    #expect((20.0...27).contains(latency), "a commit must wait for another region")
  }

  @Test func `the JSON of a spec's benchmarks is reproducible, and has the results under faults`()
    throws
  {
    let outputs = try (0..<2).map { _ in
      try Tool.run(["bench", "--system", "-", "--format", "json"], input: Data(Self.regional.utf8))
        .output
    }
    #expect(outputs[0] == outputs[1] && !outputs[0].contains(#""cpu""#))
    let root = try JSONSerialization.jsonObject(with: Data(outputs[0].utf8)) as? [String: Any]
    let comparison = try #require(
      (root?["comparisons"] as? [[String: Any]])?.first { $0["topic"] as? String == "replication" })
    func figures(_ id: String, _ faults: String...) -> [[String: Any]] {
      (comparison["rows"] as? [[String: Any]] ?? []).flatMap {
        $0["figures"] as? [[String: Any]] ?? []
      }
      .filter {
        $0["id"] as? String == id && ($0["run"] as? [String: Any])?["faults"] as? [String] == faults
      }
    }
    #expect((comparison["cut"] as? String)?.hasPrefix("east and ") == true)
    // Only the voters in three regions elect a new leader.
    #expect(
      figures("unavailable_median", "region-loss").map { $0["value"] is NSNull } == [true, false])
    let lost = figures("harm:lost-writes", "leader-loss")
    #expect(lost.map { $0["value"] as? Double } == [0, 0] && lost.allSatisfy { $0["of"] != nil })
    #expect(figures("answered@*", "partition").count == 2 && figures("bytes").count == 2)
  }

  @Test func `verify accepts the figures of a proposal under their own seed`() throws {
    let spec = "templates/systems/requirements.yaml"
    let analyze = ["analyze", spec, "--evidence", "quick"]
    let folder = try TemporaryFolder()
    let saved = folder.url.appending(path: "report.json")
    let json = try Tool.run(analyze + ["--seed", "2", "--format", "json"]).output
    try json.write(to: saved, atomically: true, encoding: .utf8)
    #expect(try Tool.run(["analyze", spec, "--verify", saved.path]).code == 0)
    try json.replacing("\"first_seed\":2", with: "\"first_seed\":3")
      .write(to: saved, atomically: true, encoding: .utf8)
    #expect(try Tool.run(["analyze", spec, "--verify", saved.path]).code == 1)
  }

  @Test func `the review shows the comparison, with charts in HTML`() throws {
    let outcome = try Tool.run(
      ["review", "-", "--evidence", "quick", "--format", "html"], input: Data(Self.regional.utf8))
    #expect(outcome.output.contains("figure-evidence-0-0-0"), "\(outcome.errors)")
    #expect(outcome.output.contains("dsdesign bench --system -"))
  }

  @Test func `a file without CPU times is rejected as the source of timings`() throws {
    let outcome = try Tool.run(
      ["bench", "--system", "-", "--timings", "README.md"], input: Data(Self.regional.utf8))
    #expect(outcome.code == 2 && outcome.output.isEmpty)
  }

  @Test func `protocol results are deterministic and match their baseline`() throws {
    let folder = try TemporaryFolder()
    let kept = folder.url.appending(path: "run.json").path
    let first = try bench("heartbeat", "--save", kept)
    #expect(first.code == 0 && first.output.contains("heartbeat: member crash"), "\(first.errors)")
    let second = try bench("heartbeat", "--baseline", kept)
    #expect(second.output.contains("results match the baseline."))
  }

  @Test func `results are saved even if the reader stops early`() throws {
    let folder = try TemporaryFolder()
    let kept = folder.url.appending(path: "run.json").path
    let pipeline = Process()
    pipeline.executableURL = URL(fileURLWithPath: "/bin/sh")
    pipeline.arguments = [
      "-c", #""$0" bench heartbeat --save "$1" | true"#, Tool.executable.path, kept,
    ]
    try pipeline.run()
    pipeline.waitUntilExit()
    #expect(try String(contentsOfFile: kept, encoding: .utf8).contains(#""heartbeat""#))
  }

  @Test func `without arguments, bench prints only the tables of the questions`() throws {
    let outcome = try Tool.run(["bench"])
    #expect(outcome.code == 0 && outcome.errors.isEmpty)
    #expect(
      outcome.output.matches(of: /Wins if/).count > 10
        && !outcome.output.contains("wall clock on this"))
    #expect(
      ["2PC without a log", "2PC with a log", "Orchestrated saga"].allSatisfy(
        outcome.output.contains))
  }

  @Test func `a spec without a decision to benchmark gets one line`() throws {
    let spec = "dsdesign: 1\nsystem: {name: Bare, stage: production}\noperations: {look: {}}\n"
    let outcome = try Tool.run(["bench", "--system", "-"], input: Data(spec.utf8))
    #expect(
      outcome.code == 0 && outcome.errors.isEmpty
        && outcome.output.split(separator: "\n").count == 1)
  }

  @Test(.enabled(if: runsFullTests, "runs in make test-all"))
  func `a saved run has a table for every algorithm, and shows its progress`() throws {
    let folder = try TemporaryFolder()
    let outcome = try bench("--save", folder.url.appending(path: "run.json").path)
    let names = try bench("--list").output.matches(of: /\n  (\S+)/).map(\.1)
    try #require(outcome.code == 0 && names.count > 40)
    #expect(names.filter { !outcome.output.contains("\n\($0)") } == [])
    #expect(
      outcome.errors.contains("bench: measuring operations\nbench: simulating raft\n"))
  }
}
