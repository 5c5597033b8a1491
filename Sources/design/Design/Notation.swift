import Budgets
import TextFormatting
import YAMLDocument

/// Rounds up to an integer of at least 1, capped so that extreme loads cannot overflow.
func whole(_ value: Double) -> Int { max(1, Int(min(value * (1 - 1e-9), 1e12).rounded(.up))) }

/// Expresses a duration as a whole number of the largest possible unit, with the unit's symbols for
/// specs and for prose.
private func timeUnit(_ seconds: Double) -> (count: Int, spec: String, prose: String) {
  let units: [(Double, String, String)] = [
    (86400, "d", "d"), (3600, "h", "h"), (60, "m", "min"), (1, "s", "s"),
  ]
  let (size, spec, prose) =
    units.first { seconds >= $0.0 && seconds.truncatingRemainder(dividingBy: $0.0) == 0 }
    ?? (seconds < 10 ? (0.001, "ms", "ms") : units[3])
  return (whole(seconds / size), spec, prose)
}

package func timeText(_ seconds: Double) -> String {
  let (count, _, unit) = timeUnit(seconds)
  return count < 100 || unit == "ms" && count < 1000 || unit == "d"
    ? "\(countText(Double(count))) \(unit)" : Unit.seconds.text(seconds)
}

/// An estimated latency, rounded up so that a value above its target never prints as the target.
package func latencyText(_ seconds: Double) -> String { Unit.seconds.text(rounded(seconds, .up)) }

func rateText(_ rate: Double) -> String { Unit.perSecond.text(rate) }
package func countText(_ count: Double) -> String { Unit.count.text(count) }
package func sizeText(_ bytes: Double) -> String { Unit.bytes.text(bytes + 0.001) }

/// An amount in US dollars, to two significant digits.
package func dollarText(_ dollars: Double) -> String {
  "$" + countText(max(1, rounded(dollars).rounded()))
}
