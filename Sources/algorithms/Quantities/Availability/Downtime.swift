/// Converts between availability and downtime.
package enum Downtime {
  /// The number of minutes in a year of 365.25 days.
  package static let minutesPerYear = 525_960.0
  /// The number of minutes in a twelfth of a year.
  package static let minutesPerMonth = minutesPerYear / 12

  /// The monthly downtime that an availability allows.
  package static func minutesPerMonth(availability: Double) -> Double {
    (1 - availability) * minutesPerMonth
  }

  /// The fraction of time lost to recurring events such as failovers, restarts and planned
  /// maintenance: frequency times duration, capped at 1.
  package static func unavailability(eventsPerYear: Double, minutesEach: Double) -> Double {
    min(1, max(0, eventsPerYear * minutesEach / minutesPerYear))
  }

  /// The steady-state unavailability of a repairable component: MTTR / (MTBF + MTTR).
  package static func unavailability(
    meanTimeBetweenFailuresHours mtbf: Double, meanTimeToRepairHours mttr: Double
  ) throws(QuantityError) -> Double {
    try requirePositive(mtbf, "mean time between failures")
    try requireNonNegative(mttr, "mean time to repair")
    return mttr / (mtbf + mttr)
  }
}
