import Knowledge
import Markup
import Reporting

/// The steps of the report, in the same order, divided where the severity drops.
struct PlanPhases {
  let builder: ReviewBuilder

  private var findings: [PresentedFinding] { builder.brief }

  var phases: [Review.Plan.Phase] {
    let steps = findings.indices.filter { findings[$0].severity >= .low }
    let serious = steps.prefix { findings[$0].severity >= .high }
    let decisions = builder.numbering.proposals.isEmpty ? [] : [decisions(after: steps.count)]
    let parts = [
      ("Serious findings", Array(serious), []),
      ("Hardening", Array(steps.dropFirst(serious.count)), decisions),
    ].filter { !$0.1.isEmpty || !$0.2.isEmpty }
    return parts.enumerated().map { place, part in
      let (title, own, more) = part
      return .init(
        number: place + 1, title: title,
        steps: own.map { .init(number: $0 + 1, text: text(of: $0)) } + more,
        exit: own.isEmpty
          ? nil : "\(Numbering.list("F", own)) \(own.count == 1 ? "is" : "are") closed.")
    }
  }

  /// The fix, followed by the finding's ID and by any subjects that the fix does not mention.
  private func text(of index: Int) -> String {
    let finding = findings[index]
    let system = builder.analysis.description.system.value.name.value
    let subjects = finding.places.map(\.subject).filter { $0 != system }
    let missing = subjects.filter { !finding.mainChange.contains(MarkdownText.code($0)) }
    let also = missing.count < subjects.count ? "also for" : "affects"
    let notes =
      [Numbering.findingID(index)] + (missing.isEmpty ? [] : ["\(also) \(builder.names(missing))"])
    let condition =
      finding.isPresumed ? " Skip this step if the system already has this safeguard." : ""
    return "\(finding.mainChange)\(condition) (\(notes.joined(separator: ", ")))"
  }

  private func decisions(after count: Int) -> Review.Plan.Step {
    let ids = Numbering.list(
      "D", Array(0..<min(builder.numbering.proposals.count, ReviewBuilder.rowLimit)))
    return .init(
      number: count + 1,
      text:
        "Implement \(count > 0 ? "the remaining parts of " : "")\(ids), as adopted in this review.")
  }
}
