import Quantities
import SystemModel

/// A latency distribution that is log-normal between the specified percentiles.
struct TimeCurve {
  /// The points of the curve, in ascending order of both the standard normal score and the time in
  /// seconds. The array is never empty.
  private let points: [(score: Double, seconds: Double)]
  private let source: Estimate
  private let path: String

  /// The lowest plausible ratio of the mean to a high percentile. It is used if the spec gives only
  /// that percentile.
  private static let lowestMeanShare = 0.15

  /// Creates the curve from the percentiles at `path`, such as `services.api.latency`.
  init?(_ percentiles: Percentiles?, path: @autoclosure () -> String) {
    guard let entries = percentiles?.entries, let first = entries.first else { return nil }
    var points: [(score: Double, seconds: Double)] = []
    for entry in entries {
      // The maximum (p100) has no finite z-score, so treat it as p99.999.
      let score = StandardNormal.quantile(min(entry.percent.fraction, 0.99999))
      let seconds = max(entry.duration.value.inSeconds, points.last?.seconds ?? 0)
      if points.last?.score == score { points.removeLast() }
      points.append((score, seconds))
    }
    self.points = points
    self.path = path()
    let key = self.path.hasSuffix(".duration") ? "duration" : "latency"
    source = Estimate(0, key, at: first.duration.span)
  }

  /// Returns the mean and the p99 of the slowest of `count` parallel calls.
  ///
  /// The tail beyond the highest specified percentile is unknown, so the curve is cut off there.
  /// Only the p99 of several calls, which lies in that tail, is extrapolated.
  func time(slowestOf count: Double = 1) -> Time {
    let top = points[points.count - 1]
    let slowest = seconds(atScore: Self.score(0.99, slowestOf: count))
    let tail = count > 1 ? slowest : min(top.seconds, slowest)
    var mean = Estimate(top.seconds)
    if points.count == 1, top.score > 0 {
      let subject = "the mean of \(code(path))"
      mean = Estimate(
        best: top.seconds * Self.lowestMeanShare, worst: top.seconds, .seconds, subject, path: path)
    } else if points[0].seconds < top.seconds {
      mean = Estimate(count == 1 ? exactMean : sampledMean(slowestOf: count))
    }
    return Time(mean: mean.citing(source), tail: Estimate(tail).citing(source))
  }

  /// Returns a quantile of the time that the slowest of `count` calls takes, extrapolating the
  /// curve if necessary.
  func quantile(_ quantile: Double, slowestOf count: Double) -> Estimate {
    let score = Self.score(quantile, slowestOf: count)
    let top = points[points.count - 1]
    if points.count == 1, score < top.score { return time().mean }
    let value = Estimate(seconds(atScore: score)).citing(source)
    guard points.count > 1, score > top.score + 0.01 else { return value }
    return value.assuming("\(code(path)) is log-normal beyond its highest percentile")
  }

  private static func score(_ quantile: Double, slowestOf count: Double) -> Double {
    StandardNormal.quantile(min(Elementary.pow(quantile, 1 / count), 1 - 1e-12))
  }

  private func seconds(atScore score: Double) -> Double {
    guard points.count > 1 else { return points[0].seconds }
    let index = points.indices.dropFirst().first { points[$0].score >= score } ?? points.count - 1
    let (from, to) = (points[index - 1], points[index])
    let position = (score - from.score) / (to.score - from.score)
    return from.seconds * Elementary.pow(to.seconds / from.seconds, position)
  }

  /// The mean, computed by integrating each log-normal piece in closed form.
  private var exactMean: Double {
    let top = points[points.count - 1]
    var mean = top.seconds * StandardNormal.upperTail(top.score)
    for index in points.indices.dropFirst() {
      let (from, to) = (points[index - 1], points[index])
      let sigma = Elementary.log(to.seconds / from.seconds) / (to.score - from.score)
      let below = index == 1 ? 0 : StandardNormal.cumulative(from.score - sigma)
      let share = StandardNormal.cumulative(to.score - sigma) - below
      mean += from.seconds * Elementary.exp(sigma * (sigma / 2 - from.score)) * share
    }
    // The closed form overflows for a nearly vertical segment of the curve, so fall back to
    // sampling.
    return mean.isFinite ? mean : sampledMean(slowestOf: 1)
  }

  private func sampledMean(slowestOf count: Double) -> Double {
    let samples = 200
    let top = points[points.count - 1].seconds
    let total = (0..<samples).reduce(0.0) { total, index in
      let quantile = (Double(index) + 0.5) / Double(samples)
      return total + min(top, seconds(atScore: Self.score(quantile, slowestOf: count)))
    }
    return total / Double(samples)
  }
}

/// The mean and the p99 of a duration, in seconds. Both are zero if the duration is unknown.
struct Time {
  var mean = Estimate.zero
  var tail = Estimate.zero

  var isKnown: Bool { !tail.isZero }

  /// The time of several independent runs in sequence.
  func repeated(_ count: Double) -> Time {
    count == 1
      ? self
      : Time(
        mean: mean * count, tail: tail * count.squareRoot() + mean * (count - count.squareRoot()))
  }

  /// Returns the time of two independent parts in sequence. The distances from the mean to the p99
  /// add like standard deviations.
  static func + (left: Time, right: Time) -> Time {
    let mean = left.mean + right.mean
    func tail(_ bound: (Estimate) -> Double) -> Double {
      let (a, b) = (bound(left.tail) - bound(left.mean), bound(right.tail) - bound(right.mean))
      guard a > 0, b > 0 else {
        return max(bound(left.tail) + bound(right.mean), bound(left.mean) + bound(right.tail))
      }
      return bound(mean) + (a * a + b * b).squareRoot()
    }
    return Time(mean: mean, tail: mean.with(low: tail(\.low), high: tail(\.high)))
  }
}
