/// Samples a `DelayModel` quickly, with one lookup per sample in a table of the quantile function.
///
/// The table is log-spaced in the tail probability (128 cells per octave, 40 octaves) and linearly
/// interpolated. It is accurate to 0.01% from the minimum to the 10⁻¹² tail.
package struct DelaySampler: Sendable {
  private static let cellsPerDoubling = 128
  private static let doublings = 40
  private static let cellBits: UInt64 = 52 - 7

  /// A mixture component, with the upper end of its cumulative probability range and the offset of
  /// its lookup table.
  private struct Part: Sendable {
    var end: Double
    var share: Double
    var shift: Double
    var table: Int
    /// The number of samples, if the table holds empirical samples instead of quantiles.
    var samples: Int
  }

  private var parts: [Part] = []
  private var values: [Double] = []

  /// - Parameter model: Must be valid (see `DelayModel.validate`).
  package init(_ model: DelayModel) {
    append(model, share: 1, shift: 0)
    var end = 0.0
    for index in parts.indices {
      end += parts[index].share
      parts[index].end = end
    }
  }

  /// A mixture component and a tail probability within it.
  struct TailDraw {
    var part: Int
    /// The tail probability, which is greater than 0 and at most 1.
    var tail: Double
  }

  /// `smallestLateTail` is the smallest tail probability used for importance sampling, and
  /// `lateSpan` is its negative logarithm.
  private static let lateSpan = 9.210340371976182
  private static let smallestLateTail = 1e-4

  /// Draws from the true distribution or, if `late`, from an importance sampling distribution that
  /// is uniform over the components and over the logarithm of the tail probability.
  @inline(__always)
  func draw(late: Bool, _ random: inout SeededGenerator) -> TailDraw {
    if late {
      let part = min(parts.count - 1, Int(random.nextUnit() * Double(parts.count)))
      return TailDraw(part: part, tail: Elementary.exp(-Self.lateSpan * random.nextUnit()))
    }
    return tailDraw(at: random.nextUnit())
  }

  /// Converts a cumulative probability of the mixture to a component and a tail probability.
  @inline(__always)
  private func tailDraw(at unit: Double) -> TailDraw {
    var index = 0
    while index < parts.count - 1, unit >= parts[index].end { index += 1 }
    let start = parts[index].end - parts[index].share
    return TailDraw(part: index, tail: 1 - (unit - start) / parts[index].share)
  }

  /// The density of a draw under importance sampling, relative to its true density.
  @inline(__always)
  func lateDensity(at tailDraw: TailDraw) -> Double {
    guard tailDraw.tail >= Self.smallestLateTail else { return 0 }
    return 1 / (tailDraw.tail * Self.lateSpan * parts[tailDraw.part].share * Double(parts.count))
  }

  /// Samples a delay in milliseconds from the true distribution.
  @inline(__always)
  package func next(_ random: inout SeededGenerator) -> Double {
    milliseconds(at: draw(late: false, &random))
  }

  /// The delay in milliseconds at a cumulative probability. For a mixture, the components occupy
  /// consecutive ranges of probability.
  ///
  /// - Parameter share: A cumulative probability in [0, 1).
  package func milliseconds(atShare share: Double) -> Double {
    milliseconds(at: tailDraw(at: share))
  }

  private mutating func append(_ model: DelayModel, share: Double, shift: Double) {
    switch model {
    case .shifted(let by, let inner): append(inner, share: share, shift: shift + by)
    case .mixture(let mixed):
      let total = mixed.reduce(0) { $0 + $1.weight }
      for part in mixed where part.weight > 0 {
        append(part.model, share: share * part.weight / total, shift: shift)
      }
    case .empirical(let samples):
      addPart(share, shift, samples: samples.count)
      values += samples.sorted(by: >)
    default:
      addPart(share, shift, samples: 0)
      values += Self.table(of: model)
    }
  }

  private mutating func addPart(_ share: Double, _ shift: Double, samples: Int) {
    parts.append(
      Part(end: 0, share: share, shift: shift, table: values.count, samples: samples))
  }

  /// Each cell's lowest tail probability, in ascending order. The last one is 1.
  private static let tails: [Double] = {
    let first = (Double(sign: .plus, exponent: -doublings, significand: 1)).bitPattern >> cellBits
    return (0...doublings * cellsPerDoubling).map {
      Double(bitPattern: (first + UInt64($0)) << cellBits)
    }
  }()

  /// The z-scores of `tails`, which take longer to compute than a short simulation takes to run.
  private static let scores: [Double] = tails.map { DelayModel.normalQuantile(1 - $0, tail: $0) }

  /// Returns the quantile at each of `tails`.
  private static func table(of model: DelayModel) -> [Double] {
    model.valueAtScore.map { scores.map($0) }
      ?? tails.map { model.quantileMilliseconds(1 - $0, tail: $0) ?? 0 }
  }

  /// Returns the delay in milliseconds for a sampled component and tail probability.
  @inline(__always)
  func milliseconds(at tailDraw: TailDraw) -> Double {
    let part = parts[tailDraw.part]
    let smallest = 0x1p-40
    let within = min(1, max(smallest, tailDraw.tail))
    if part.samples > 0 {
      let position = min(part.samples - 1, Int(within * Double(part.samples)))
      return part.shift + values[part.table + position]
    }
    let bits = within.bitPattern >> Self.cellBits
    let cell = Int(truncatingIfNeeded: bits &- (smallest.bitPattern >> Self.cellBits))
    if cell == Self.doublings * Self.cellsPerDoubling {
      return part.shift + values[part.table + cell]
    }
    let low = Double(bitPattern: bits << Self.cellBits)
    let high = Double(bitPattern: (bits &+ 1) << Self.cellBits)
    let (a, b) = (values[part.table + cell], values[part.table + cell + 1])
    return part.shift + a + (b - a) * (within - low) / (high - low)
  }
}
