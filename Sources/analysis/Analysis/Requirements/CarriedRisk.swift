import Knowledge
import SystemGraph
import SystemModel

/// A risk that the spec accepts, tolerates or ignores. A report that approves the design must list
/// it.
package struct CarriedRisk: Sendable {
  /// The name under which `accepted_risks` accepts a tolerated duplicate or loss of money.
  package static let moneyID = "money-error-tolerated"

  /// The `rule` of its entry in `accepted_risks`.
  package let id: String
  package let title: String
  package let subject: String
  package let severity: Severity
  /// The risk's entry in `accepted_risks`; `nil` if the risk is only tolerated or ignored.
  package let acceptance: AcceptedRisk?

  package var lacksOwner: Bool {
    severity >= .medium
      && (acceptance?.isExpired != false || acceptance?.owner?.allSatisfy(\.isWhitespace) != false)
  }
}

extension Analysis {
  /// All risks that the spec carries: accepted findings and results, ignored serious findings, and
  /// tolerated duplicates or losses of money. A guarantee also counts as a risk if it does not hold
  /// for writes that are lost in a failover, as `data_loss` permits.
  package var carriedRisks: [CarriedRisk] {
    let ignored = suppressed.filter { finding in
      finding.rule.severity >= .high || finding.broken != nil
    }
    let ofFindings = (findings.filter { $0.accepted != nil } + ignored).map {
      CarriedRisk(
        id: $0.rule.id, title: $0.rule.title, subject: $0.subject.name, severity: $0.rule.severity,
        acceptance: $0.accepted)
    }
    let ofResults = requirements.all.filter { $0.isStated && $0.acceptance != nil }.map {
      CarriedRisk(
        id: $0.kind.riskID, title: "`\($0.kind.rawValue)` is not verified",
        subject: $0.subject.name,
        severity: .medium, acceptance: $0.acceptance)
    }
    let exceptions = requirements.stated.filter { $0.conclusion.caveat == .acceptedLoss }.map {
      CarriedRisk(
        id: RequirementKind.dataLoss.rawValue,
        title: "`\($0.name)` does not hold for the writes that a failover loses",
        subject: $0.owner ?? $0.results[0].subject.name, severity: .low, acceptance: nil)
    }
    let ofKeys = (description.acceptedRisks.isEmpty ? [] : keyResults).filter {
      $0.acceptance != nil
    }.map {
      CarriedRisk(
        id: $0.riskID, title: "`\($0.key)` is not verified",
        subject: $0.owner ?? description.system.value.name.value, severity: .medium,
        acceptance: $0.acceptance)
    }
    return ofFindings + ofResults + ofKeys + toleratedMoneyErrors + exceptions
  }

  /// A risk for each operation whose `tolerates` or `data_loss` allows a write of money to be
  /// duplicated or lost.
  var toleratedMoneyErrors: [CarriedRisk] {
    let risks = AcceptedRisks(description, today: options.today)
    return graph.operations.compactMap { operation in
      let money = operation.writes.filter { $0.value.dataClass?.value == .money }
      guard !money.isEmpty,
        description.blueprints.owner(of: operation.name, in: "operations") == nil
      else { return nil }
      let tolerated = operation.plan.steps.filter {
        $0.writes.contains { money.contains(identical: $0.item) }
      }.flatMap(\.tolerates)
      let mayLose = money.contains {
        ($0.value.dataLoss?.value.limit ?? operation.plan.requirements.dataLoss?.value)?.duration
          ?? .zero > .zero
      }
      let errors =
        (tolerated.contains(.duplicate) ? ["duplicate"] : [])
        + (tolerated.contains(.loss) || mayLose ? ["loss"] : [])
      guard !errors.isEmpty else { return nil }
      return CarriedRisk(
        id: CarriedRisk.moneyID,
        title:
          "The spec allows \(errors.map { $0 == "loss" ? "lost" : $0 }.joined(separator: " or ")) writes to financial records",
        subject: operation.name, severity: .high,
        acceptance: risks.acceptance(of: [CarriedRisk.moneyID], subject: operation.name))
    }
  }
}
