import Testing

@Suite struct HelpTests {
  @Test func `the main help describes at most 14 commands, and names the others`() throws {
    let help = try Tool.run("--help").output
    let described = help.matches(of: #/\n {2}([a-z]+) {2}/#).map(\.1)
    #expect(described.count <= 14 && described.first == "analyze" && !described.contains("calc"))
    #expect(help.contains("Other commands: bench, calc,"))
    #expect(help.split(separator: "\n").allSatisfy { $0.count <= 80 })
  }

  @Test func `only the long help describes a rare option`() throws {
    let short = try Tool.run("analyze", "--help").output
    #expect(short.contains("\n  --format") && !short.contains("\n  --timings"))
    #expect(short.contains("--timings"))
    #expect(try Tool.run("help", "analyze").output.contains("\n  --timings"))
  }
}
