import TextFormatting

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
  static func input(_ file: String) -> String { file == "<stdin>" ? "-" : Shell.quoted(file) }
}
