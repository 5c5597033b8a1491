import Knowledge
import Quantities

/// The results common to all failure detectors.
struct DetectorOutput {
  /// The worst-case and mean time from a crash until the node is suspected, in milliseconds.
  let worst, mean: Double
  /// The number of false positives per month for each healthy node.
  let falsePerMonth: Double
  /// The mean duration of a false positive; `nil` if the suspicion is never cleared.
  let mistake: Double?

  var calculation: Calculation {
    var calculation = Calculation()
    let accuracy = mistake.map {
      max(0, 1 - $0 * falsePerMonth / (Downtime.minutesPerMonth * 60_000))
    }
    calculation.rows = [
      .init(
        "detection, worst", "detection_worst", .milliseconds(worst), "from crash to suspicion"),
      .init("detection, mean", "detection_mean", .milliseconds(mean)),
      .init(
        "false positives", "false_suspicions", .perMonth(falsePerMonth), "per healthy node"),
      .init(
        "  mean time between", "mistake_recurrence",
        .milliseconds(
          falsePerMonth > 0 ? Downtime.minutesPerMonth * 60_000 / falsePerMonth : nil)),
      .init("  mean duration", "mistake_duration", .milliseconds(mistake)),
      .init(
        "accuracy", "query_accuracy", .fraction(accuracy),
        "of the time, a healthy node is not suspected"),
    ]
    return calculation
  }

  static let burstNote =
    "Real message loss is bursty. An outage as long as the detection time causes a false positive "
    + "regardless of the average loss rate."

  static let formulas: [Calculation.Formula] = [
    .init(
      "accuracy = 1 - mean duration of a false positive / mean time between false positives",
      Source(cite: "chent02"))
  ]
}

/// An RTO together with a limit on false positives.
package struct RecoveryGoal {
  let recoveryMilliseconds: Double
  let takeoverMilliseconds: Double
  let falsePerMonth: Double

  /// The time that remains for failure detection. It is zero or negative if no time remains.
  var detectionMilliseconds: Double { recoveryMilliseconds - takeoverMilliseconds }

  private func verdict(_ total: Double, _ perMonth: Double) -> String {
    var unmetGoals: [String] = []
    if total > recoveryMilliseconds { unmetGoals.append("too slow") }
    if perMonth > falsePerMonth { unmetGoals.append("too many false positives") }
    return unmetGoals.isEmpty ? "meets the goal" : unmetGoals.joined(separator: ", ")
  }

  /// Adds rows that report whether the given parameters meet the goal, and which parameters would
  /// meet it.
  func add(
    _ reaching: [Calculation.Row]?, takes worst: Double, _ perMonth: Double,
    to calculation: inout Calculation
  ) {
    let total = worst + takeoverMilliseconds
    calculation.rows.append(
      .init(
        "time to recover, worst", "recovery_worst", .milliseconds(total),
        verdict(total, perMonth)))
    calculation.rows.append(
      .init("goal is achievable", "goal_reachable", .flag(reaching != nil)))
    calculation.rows += reaching ?? []
    if reaching == nil {
      calculation.notes.append(
        detectionMilliseconds <= 0
          ? "The takeover alone leaves no time for detection within the RTO. Shorten it first."
          : "At this loss rate, no parameters meet both the RTO and the limit on spurious failovers. "
            + "Relax either limit, or improve the network.")
    }
  }
}
