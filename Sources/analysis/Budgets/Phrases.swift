import SystemGraph
import SystemModel
import TextFormatting

// Helper functions that format the phrases shared by the calculations and fixes of several budgets.

/// Formats a rate multiplied by a time, such as "40/s × 1.52 s (`print-label`)".
func littlesLaw(_ rate: Estimate, _ time: Estimate, _ operation: OperationNode) -> String {
  "\(Unit.perSecond.text(rate.low)) × \(Unit.seconds.text(time.low)) (\(code(operation.name)))"
}

/// Formats the size of a service, such as "3 instances" or "3 instances × 4 processes".
func fleet(_ instances: Double, of service: ServiceNode) -> String {
  let processes = service.value.processes?.value ?? 1
  return counted(instances, "instance")
    + (processes > 1 ? " × \(Unit.number(Double(processes))) processes" : "")
}

/// Formats a limit with its source, such as "1,597 (`max_connections` 1600 less 3 reserved)".
func described(_ limit: LoadModel.Limit, _ unit: Unit) -> String {
  (limit.value.isExact ? "" : "at most ") + unit.text(limit.value.high)
    + (limit.note.isEmpty ? "" : " (\(limit.note))")
}

/// Formats a required amount, such as "at least 16 (19 for 20% headroom)".
func withHeadroom(_ needed: Double) -> String {
  let (least, ample) = (roundedUp(needed), roundedDown(needed / Budget.tightFrom) + 1)
  let headroom = Unit.fraction.text(1 - Budget.tightFrom)
  return "at least \(Unit.number(least))"
    + (ample > least ? " (\(Unit.number(ample)) for \(headroom) headroom)" : "")
}

/// Joins alternative fixes into one imperative sentence.
func sentence(_ options: [String]) -> String {
  let text = alternatives(options)
  return text.isEmpty ? "" : English.capitalized(text) + "."
}

/// Formats a factor, such as " × 15%" or " × 40". A factor of 1 is omitted.
func times(_ factor: Estimate) -> String {
  factor.low == 1 ? "" : " × \((factor.low < 1 ? Unit.fraction : .count).text(factor.low))"
}
