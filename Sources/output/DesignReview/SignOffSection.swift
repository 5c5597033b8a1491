import TextFormatting
import ReportModel

/// The sign-off table. Its roles depend on the steps and the risks in the review.
struct SignOffSection {
  let result: ReportResult
  let risks: [Review.AcceptedRisk]

  var rows: [Review.SignOff] {
    var rows = [
      Review.SignOff(role: "Decision maker", agrees: "The decision and its conditions are adopted.")
    ]
    let subjects = result.plan.value.steps.flatMap(\.places).map(\.subject).uniqued(on: \.self)
    if !subjects.isEmpty {
      rows.append(
        .init(
          role: "Owners of \(Review.names(subjects))",
          agrees: "The steps are correct, and in the right order."))
    }
    if result.system.isProposal {
      rows.append(.init(role: "Operations", agrees: "The team can build and run this approach."))
    }
    rows += risks.indices.groups { risks[$0].owner }.map {
      .init(
        role: "Risk owner: \(risks[$0[0]].owner)",
        agrees: "\(ShortID.list("R", $0)) \($0.count == 1 ? "is" : "are") accepted.")
    }
    return rows + [
      .init(
        role: "Design author",
        agrees: "The spec accurately describes the system as built or planned.")
    ]
  }
}
