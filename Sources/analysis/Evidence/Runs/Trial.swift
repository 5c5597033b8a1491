/// A simulation target and its faults, run once for each seed in a range.
package struct Trial: Sendable, Hashable {
  package var target: RunTarget
  /// The faults to inject. The list is empty for a fault-free run.
  package var faults: [FaultKind]
  /// The first seed.
  package var seed: UInt64
  /// The number of consecutive seeds.
  package var seeds: Int

  package init(_ target: RunTarget, _ faults: [FaultKind] = [], seed: UInt64, seeds: Int = 1) {
    self.target = target
    self.faults = faults
    self.seed = seed
    self.seeds = max(1, seeds)
  }

  /// The command that reproduces the trial.
  package func command(_ file: String) -> String {
    var parts = ["dsdesign simulate \(Self.input(file)) \(target.arguments)"]
    parts += faults.map { "--fault \($0.rawValue)" }
    parts.append("--seeds \(seed)..\(seed &+ UInt64(seeds - 1))")
    return parts.joined(separator: " ")
  }

  /// The command-line argument for a spec file.
  static func input(_ file: String) -> String { file == "<stdin>" ? "-" : quoted(file) }

  /// Quotes a word for the shell, if necessary.
  package static func quoted(_ word: String) -> String {
    let isPlain = word.utf8.allSatisfy { byte in
      switch byte {
      case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
        UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "-"), UInt8(ascii: "_"),
        UInt8(ascii: "."), UInt8(ascii: "/"):
        true
      default: false
      }
    }
    if isPlain && !word.isEmpty { return word }
    return "'"
      + word.split(separator: "'", omittingEmptySubsequences: false)
      .joined(separator: "'\\''") + "'"
  }
}
