import Diagnostics

/// A kind of input, with its generator and the properties to check.
struct FuzzTarget: Sendable {
  let name: String
  /// Inputs of this kind per 10,000. Slow kinds get fewer.
  let share: Int
  /// Whether the code under test uses several cores.
  var isParallel = false
  let make: @Sendable (inout FuzzRandom) -> Input
  let check: @Sendable (Input, inout FuzzRandom, inout FuzzCheck) -> Void

  static let all: [FuzzTarget] = [
    .spec, .analysis, .evidence, .yaml, .json, .history, .expression, .markdown, .answers,
    .schedule, .rules, .hcl, .scan, .protocolFile, .blueprintSpec, .draft, .draftWords,
  ]
}

struct Input {
  var bytes: [UInt8]
  /// Whether the input was generated to be valid and has not been mutated.
  var isExpectedValid = true
  /// The syntax tree, if the input is a spec.
  var tree: Tree?

  init(_ text: String) { bytes = Array(text.utf8) }

  init(_ tree: Tree) {
    self.init(tree.document)
    self.tree = tree
  }

  var file: SourceFile { SourceFile(name: "input", bytes: bytes) }
  var text: String { String(decoding: bytes, as: UTF8.self) }

  /// With probability 1/`odds`, replaces, deletes, repeats or inserts a few bytes or tokens, or
  /// truncates the input.
  func mutated(oneIn odds: Int, _ dice: inout FuzzRandom) -> Input {
    guard dice.oneIn(odds) else { return self }
    var input = self
    input.isExpectedValid = false
    for _ in 0...dice.below(4) {
      let start = dice.below(input.bytes.count + 1)
      let range = start..<min(input.bytes.count, start + dice.below(dice.pick([2, 8, 80])))
      let piece: [UInt8] =
        switch dice.below(8) {
        case 0: []
        case 1: [UInt8(dice.below(256))]
        case 2: Array(input.bytes[range]) + Array(input.bytes[range])
        case 3: Array(bytes.dropFirst(dice.below(bytes.count + 1)).prefix(dice.below(60)))
        case 4:
          Array(String(repeating: dice.pick(Self.pieces), count: dice.pick([9, 300, 5000])).utf8)
        default: Array(dice.pick(Self.pieces).utf8)
        }
      // Truncate sometimes, because parser lookahead tends to fail at the end of the file.
      input.bytes.replaceSubrange(dice.oneIn(6) ? start..<input.bytes.count : range, with: piece)
    }
    return input
  }

  private static let pieces =
    "[]{}()\"'\\:,#&*!|>-?%@`_~<.=\n\t\r \u{0}\u{1B}\u{85}\u{A0}\u{2028}\u{FEFF}\u{301}😀"
    .unicodeScalars
    .map { String($0) } + [
      ": ", "- ", "\n  ", "---\n", "&a ", "*a", "<<: ", "!!int ", "\\u", "\\ud800", "#_", "#{",
      "[^", "](",
      "**", "```", "null", "nil", "-1", "0", "1e999", ".nan", "9223372036854775807",
      "-9223372036854775808", "18446744073709551616",
    ]
}

/// The observations for one input.
struct FuzzCheck {
  var isValid = false
  private(set) var firstError = ""
  private(set) var problems: [String] = []
  /// CPU time of the longest step that a single command would perform.
  private(set) var longestSeconds = 0.0
  /// The limit on `longestSeconds`, as a multiple of the order platform's time.
  var timeLimit = 50.0
  /// The limit on the peak memory of the process.
  var mebibyteLimit = 400
  /// An FNV-1a hash of all outputs.
  private(set) var digest: UInt64 = 0xcbf2_9ce4_8422_2325

  mutating func expect(_ holds: Bool, _ problem: @autoclosure () -> String) {
    if !holds { problems.append(Text.escapedForTerminal(String(problem().prefix(400)))) }
  }

  mutating func timed<Value>(_ work: () -> Value) -> Value {
    let start = Usage.now.seconds
    defer { longestSeconds = max(longestSeconds, Usage.now.seconds - start) }
    return work()
  }

  /// Runs a parser and checks that it returns a value or an error, and that every location is
  /// within the file.
  mutating func read<Value>(_ reader: () -> (Value?, [Diagnostic])) -> Value? {
    let (value, diagnostics) = timed(reader)
    let errors = diagnostics.filter { $0.severity == .error }
    isValid = value != nil && errors.isEmpty
    firstError = errors.first?.message ?? ""
    expect(value != nil || !errors.isEmpty, "is rejected without an error")
    for location in diagnostics.flatMap({ [$0.location] + $0.notes.map(\.location) }) {
      if let location { expectInFile(location) }
    }
    output("diagnostics", DiagnosticRenderer(color: false).render(Array(diagnostics.prefix(20))))
    return isValid ? value : nil
  }

  mutating func expectInFile(_ location: SourceLocation) {
    expect(Int(location.span.end) <= location.file.bytes.count, "a location is outside the file")
  }

  /// Records output and checks that it contains no terminal control characters.
  mutating func output(_ name: String, _ text: String) {
    for byte in text.utf8 { digest = (digest ^ UInt64(byte)) &* 0x0000_0100_0000_01b3 }
    let steering = text.unicodeScalars.first {
      $0.value == 0x1B || $0.value == 0x07 || $0.value == 0x9B || $0.value == 0x202E
    }
    expect(steering == nil, "\(name) contains an unescaped \(String(steering ?? " "))")
  }
}

/// A seeded SplitMix64 random generator.
struct FuzzRandom {
  private var state: UInt64

  init(_ seed: Int) { state = UInt64(truncatingIfNeeded: seed) &* 0x2545_F491_4F6C_DD1D }

  mutating func below(_ bound: Int) -> Int {
    state &+= 0x9E37_79B9_7F4A_7C15
    var mixed = (state ^ state >> 30) &* 0xBF58_476D_1CE4_E5B9
    mixed = (mixed ^ mixed >> 27) &* 0x94D0_49BB_1331_11EB
    return Int((mixed ^ mixed >> 31) % UInt64(bound))
  }

  mutating func oneIn(_ odds: Int) -> Bool { below(odds) == 0 }

  mutating func pick<Item>(_ items: [Item]) -> Item { items[below(items.count)] }

  mutating func shuffled<Item>(_ items: [Item]) -> [Item] {
    var items = items
    for index in items.indices.dropFirst() { items.swapAt(index, below(index + 1)) }
    return items
  }
}
