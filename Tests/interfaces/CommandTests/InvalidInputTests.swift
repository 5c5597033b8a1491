import Foundation
import Testing

/// Invalid input never crashes the tool: it exits with 2 and says how to fix the problem.
@Suite struct InvalidInputTests {
  private func expectRejected(
    _ content: Data, mentioning words: String...,
    sourceLocation: Testing.SourceLocation = #_sourceLocation
  ) throws {
    let folder = try TemporaryFolder()
    let outcome = try Tool.run("analyze", try folder.file("system.yaml", content))
    #expect(outcome.code == 2, sourceLocation: sourceLocation)
    #expect(outcome.output.isEmpty, sourceLocation: sourceLocation)
    for word in words {
      #expect(
        outcome.errors.contains(word), "\(outcome.errors.prefix(600))",
        sourceLocation: sourceLocation)
    }
  }

  private func expectRejected(
    _ text: String, mentioning words: String...,
    sourceLocation: Testing.SourceLocation = #_sourceLocation
  ) throws {
    let folder = try TemporaryFolder()
    let outcome = try Tool.run("analyze", try folder.file("system.yaml", text))
    #expect(outcome.code == 2, sourceLocation: sourceLocation)
    for word in words {
      #expect(
        outcome.errors.contains(word), "\(outcome.errors.prefix(600))",
        sourceLocation: sourceLocation)
    }
  }

  @Test func `an empty file is rejected`() throws {
    try expectRejected(Data(), mentioning: "empty")
  }

  @Test func `a binary file is rejected`() throws {
    try expectRejected(
      Data((0..<4096).map { UInt8(truncatingIfNeeded: $0 &* 37) }), mentioning: "error:")
  }

  @Test func `a missing file is reported`() throws {
    let outcome = try Tool.run("analyze", "/no/such/file.yaml")
    #expect(outcome.code == 2)
    #expect(outcome.errors.contains("/no/such/file.yaml: error:"))
  }

  @Test func `a file over 64 MiB is rejected`() throws {
    var big = Data("dsdesign: 1\nsystem: {name: x}\n# ".utf8)
    big.append(Data(repeating: 0x61, count: 70 << 20))
    try expectRejected(big, mentioning: "64 MiB")
  }

  @Test func `an alias bomb is rejected`() throws {
    var bomb = "a: &a [x, x, x, x, x, x, x, x, x]\n"
    for (name, previous) in zip("bcdefghij", "abcdefghi") {
      let aliases = Array(repeating: "*\(previous)", count: 9).joined(separator: ", ")
      bomb += "\(name): &\(name) [\(aliases)]\n"
    }
    try expectRejected(bomb, mentioning: "1000000 nodes")
  }

  @Test func `excessive nesting is rejected`() throws {
    try expectRejected(String(repeating: "[", count: 10_000), mentioning: "64")
    try expectRejected(String(repeating: "{a: ", count: 10_000), mentioning: "64")
  }

  static let invalidValues: [(line: String, expected: String)] = [
    ("operations: {a: {timeout: 80}}", "80ms"), ("operations: {a: {timeout: 80 apples}}", "ms"),
    ("operations: {a: {timeout: -80ms}}", "error"), ("operations: {a: {rate: 90}}", "/s"),
    ("operations: {a: {requirements: {availability: 101%}}}", "100"),
    ("operations: {a: {requirements: {availability: 999}}}", "%"),
    ("operations: {a: {gaurd: none}}", "guard"), ("operations: {a: {guard: nonne}}", "none"),
    ("operations: {a: {writes: [stok]}}\ndata: {stock: {}}", "stock"),
    ("operations: {a: {service: x}}", "service"), ("operations: {a: {}, a: {}}", "a"),
    ("stores: {d: {product: redis, replicas: [nowhere/a]}}\noperations: {a: {}}", "nowhere"),
    ("sytsem: {}\noperations: {a: {}}", "system"), ("operations: {}", "operation"),
    ("operations: [a, a]", "map"),
    ("stores: {d: {product: redis, replicas: 0}}\noperations: {a: {}}", "from 1 to 1000"),
  ]

  @Test(arguments: invalidValues)
  func `an invalid value or key is reported with its location`(_ line: String, _ expected: String)
    throws
  {
    let folder = try TemporaryFolder()
    let path = try folder.file("system.yaml", "dsdesign: 1\nsystem: {name: x}\n\(line)\n")
    let outcome = try Tool.run("validate", path)
    #expect(outcome.code == 2)
    #expect(outcome.errors.contains("system.yaml:"))
    #expect(outcome.errors.contains(": error: "))
    #expect(outcome.errors.contains(expected), "\(outcome.errors)")
  }

  @Test(arguments: [("Bougth", true), ("Bought", false), ("Refunded", false)])
  func `a consumed event with no publisher gets a spelling suggestion`(event: String, isNoted: Bool)
    throws
  {
    let outcome = try Tool.run(
      "validate", "-",
      input: """
        dsdesign: 1
        system: {name: x}
        stores: {q: {product: kafka}}
        operations:
          buy: {publishes: {Bought: {to: q}}}
          mail: {consumes: {\(event): {from: q}}}
        """)
    #expect(outcome.code == 0)
    #expect(outcome.errors.contains("did you mean 'Bought'?") == isNoted, "\(outcome.errors)")
  }

  @Test func `all errors in a file are reported in one run, in source order`() throws {
    let outcome = try Tool.run(
      "validate", "-",
      input: """
        dsdesign: 2
        system: {nmae: x}
        operations:
          a: {timeout: 5, writes: [nothing], rate: fast}
        """)
    #expect(outcome.code == 2)
    let places = outcome.errors.split(separator: "\n").compactMap { line -> Int? in
      guard line.hasPrefix("<stdin>:"), line.contains(": error: ") else { return nil }
      return Int(line.split(separator: ":")[1])
    }
    #expect(places.count == 5)
    #expect(places == places.sorted())
  }

  @Test func `control characters in the input do not reach the terminal`() throws {
    let folder = try TemporaryFolder()
    let path = try folder.file(
      "system.yaml",
      "dsdesign: 1\nsystem: {name: \"a\\e[31mred\\u202E\"}\noperations: {\"b\\ec\": {guard: \"\\e[2J\"}}\n"
    )
    for arguments in [["validate", path], ["analyze", path]] {
      let outcome = try Tool.run(arguments)
      for text in [outcome.output, outcome.errors] {
        #expect(!text.unicodeScalars.contains { $0.value == 0x1B || $0.value == 0x202E })
      }
    }
  }

  @Test func `control characters in names do not reach the terminal in a simulation`() throws {
    let outcome = try Tool.run(
      "simulate", "-", "--operation", "a", "--seeds", "1..1",
      input: """
        dsdesign: 1
        system: x
        topology: {regions: {r: [a, b]}}
        stores: {"d\\e[2J": {product: postgresql, replicas: [r/a, r/b]}}
        data: {x: {store: "d\\e[2J"}}
        operations: {a: {writes: x, from: r}}
        """)
    #expect(outcome.output.contains("d\\u{1B}[2J"), "\(outcome.errors)")
    #expect(!outcome.output.utf8.contains(0x1B))
  }

  @Test func `an unknown command gets a suggestion`() throws {
    #expect(try Tool.run("analyse", "a.yaml").errors.contains("did you mean 'dsdesign analyze'?"))
    #expect(try Tool.run("a.yaml").errors.contains("'dsdesign analyze a.yaml'"))
  }

  @Test func `usage errors exit with 2`() throws {
    for arguments in [
      ["analyze"], ["analyze", "-", "--format", "pdf"], ["nonsense"],
      ["analyze", "-", "--fail-on", "bad"],
    ] {
      #expect(try Tool.run(arguments).code == 2)
    }
    #expect(try Tool.run("--help").code == 0)
    #expect(try Tool.run("--version").code == 0)
  }
}
