import Foundation
import Testing
import TestScale

/// Analysis time grows linearly with the size of the spec, and anything skipped because of a limit
/// is reported.
@Suite struct LargeSystemTests {
  private static let head = "dsdesign: 1\nsystem: Large\nrequirements: {availability: 99.9%}\n"

  /// The report for one operation that writes `count` stores, each with asynchronous replication.
  private func report(stores count: Int) throws -> String {
    let stores = (0..<count).map {
      "  s\($0): {product: postgresql, replicas: [r/a, r/b, q/a], failover: {mode: automatic}}\n"
    }
    let text = """
      dsdesign: 1
      system: Large
      requirements: {data_loss: none}
      topology: {regions: {r: [a, b], q: [a]}}
      stores:
      \(stores.joined())
      data: {\((0..<count).map { "d\($0): {store: s\($0), class: order}" }.joined(separator: ", "))}
      operations: {a: {writes: \((0..<count).map { "d\($0)" })}}
      """
    return try Tool.run(["analyze", "-", "--evidence", "none"], input: Data(text.utf8)).output
  }

  @Test(.enabled(if: runsFullTests, "runs in make test-all"))
  func `the context counts every store`() throws {
    #expect(try report(stores: 110).contains("`s3` (PostgreSQL) and 106 more."))
  }

  @Test(.enabled(if: runsFullTests, "runs in make test-all"))
  func `a large search that the patches leave alone does not shorten the plan`() throws {
    #expect(try report(stores: 66).contains("failover: {mode: automatic, fencing: stonith}"))
  }

  /// CPU time to analyze `count` operations that all modify one item.
  private func seconds(operations count: Int) throws -> Double {
    let text =
      Self.head + """
        topology: {regions: {r: [a, b]}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b]}}
        data: {x: {store: db, class: money}}
        operations:

        """ + (0..<count).map { "  o\($0): {reads: [x], writes: [x], from: [r]}\n" }.joined()
    let folder = try TemporaryFolder()
    let (process, pipe) = (Process(), Pipe())
    process.executableURL = URL(filePath: "/bin/sh")
    process.arguments = [
      "-c", #""$0" analyze "$1" --evidence none >/dev/null && times"#, Tool.executable.path,
      try folder.file("system.yaml", text),
    ]
    process.standardOutput = pipe
    try process.run()
    let output = String(decoding: pipe.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
    withExtendedLifetime(folder) { process.waitUntilExit() }
    // `times` prints minutes and seconds of user and system time, first for the shell and then for
    // its children.
    let times = output.split { "ms \n".contains($0) }.compactMap {
      Double($0.replacing(",", with: "."))
    }
    try #require(times.count == 8, "\(output)")
    return 60 * (times[4] + times[6]) + times[5] + times[7]
  }

  @Test(.enabled(if: runsFullTests, "runs in make test-all"))
  func `ten times as many operations take less than twenty times as long`() throws {
    #expect(try seconds(operations: 10_000) < 20 * seconds(operations: 1_000))
  }

  @Test(
    .enabled(if: runsFullTests, "runs in make test-all"),
    arguments: [
      (["--detail", "full"], "| not verified | Too many of its components"),
      ([], "| not verified | Too many of its components"),
      (["--format", "json"], #""left_out":["availability"]"#),
    ])
  func `an availability estimate that is too complex is reported as skipped`(
    options: [String], said: String
  )
    throws
  {
    let zones = (0..<40).map { "z\($0)" }
    let shared = zones.indices.map { index in
      "{of: p\(index), places: \([index, index * 7 + 3, index * 11 + 5].map { "r/z\($0 % 40)" })}"
    }
    let text =
      Self.head + """
        topology: {regions: {r: \(zones)}, shared_fate: [\(shared.joined(separator: ", "))]}
        stores: {db: {product: etcd, replicas: \(zones.map { "r/\($0)" })}}
        data: {x: {store: db}}
        operations: {a: {writes: [x], from: [r]}}
        """
    #expect(try Tool.run(["analyze", "-"] + options, input: Data(text.utf8)).output.contains(said))
  }
}
