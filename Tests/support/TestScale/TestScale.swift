import Foundation

/// Whether randomized tests run at full size. `make test-all` sets `FULL_TESTS=1`.
package let runsFullTests = ProcessInfo.processInfo.environment["FULL_TESTS"] == "1"

/// The number of seeds or samples to test: `full` in a full run, otherwise `quick`, which defaults
/// to a tenth of `full`, rounded up.
package func scaled<Count: BinaryInteger>(_ full: Count, quick: Count? = nil) -> Count {
  runsFullTests ? full : quick ?? (full + 9) / 10
}

extension Sequence {
  /// Every element in a full run, and otherwise every `step`th one, starting with the first.
  package func sampled(every step: Int) -> [Element] {
    enumerated().filter { runsFullTests || $0.offset.isMultiple(of: step) }.map(\.element)
  }
}
