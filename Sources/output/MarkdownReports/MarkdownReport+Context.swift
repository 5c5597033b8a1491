import TextFormatting
import Markup
import ReportModel

/// Context Assessment: the facts that decide the design, the requirements and their conflicts.
extension MarkdownReport {
  /// The maximum number of requirements in the default report.
  private static let requirementLimit = 15

  func addContext(to view: inout TemplateParts) {
    let (context, table) = (result.context.value, requirements)

    let assumed = "The analysis assumes these values, which the spec omits:\n\n"
    let others: [String?] = [
      context.cautiousAssumptions.isEmpty
        ? nil : assumed + MarkdownText.bullets(context.cautiousAssumptions),
      context.clients, isForReview ? nil : table,
    ]
    view["context"] =
      context.summary + others.compactMap(\.self) + conflicts + context.interpretation
    view["needs"] = table
    guard hasDetails else { return }
    view["guarantees"] = guarantees
    (view["numbers"], view["capacity"]) = (estimates, capacity)
    view["assumed"] = TemplateParts.list(result.figures.value.assumptions)
  }

  /// The table of requirements; `nil` if there are none. The default report hides the met
  /// requirements of a blueprint, except those under the spec keys `requirements`,
  /// `constraints`, `invariants` and `resident`.
  package var requirements: String? {
    if let advice = result.advice?.value {
      return Self.table(["Requirement", "Result", "Mechanism"], advice.requirements)
    }
    let rows = result.requirements.value
    let shown = rows.filter { row in
      isFull || row.support != nil || !row.status.holds
        || row.path.contains {
          ["requirements", "constraints", "invariants", "resident"].contains($0)
        }
    }
    let outcomes = result.plan.value.outcomes?.value
    func cells(_ row: ReportedRequirement) -> [String] {
      let label = row.status == .notMet ? "**\(row.status.label)**" : row.status.label
      return [label + (row.isAccepted ? " (accepted)" : ""), row.reason]
        + (outcomes.map { [$0[row.path] ?? "–"] } ?? [])
    }
    let lines = shown.groups { cells($0).prefix(2) + $0.otherReasons }
    // A key that is not met or was relaxed does not displace a requirement.
    let extra = lines.prefix(ReportResult.rowLimit).count {
      $0[0].status == .notMet && $0[0].support == nil
    }
    let limit = isFull ? 5 * ReportResult.rowLimit : Self.requirementLimit + extra
    let rest = lines.dropFirst(limit).flatMap(\.self).groups(by: \.status).map {
      "\($0.count) \($0[0].status.label)"
    }
    let note =
      rest.isEmpty
      ? ""
      : "\n\n`\(isFull ? "--format json" : "--detail full")` lists the remaining requirements (\(Phrasing.joined(rest)))."
    return MarkdownText.table(
      ["requirement", "result", "reason"] + (outcomes == nil ? [] : ["after the plan"]),
      lines.prefix(limit).flatMap { $0.groups(by: cells) }.flatMap { alike in
        // If a requirement's result has several reasons, give each reason its own table row.
        ([alike[0].reason] + alike[0].otherReasons.prefix(self.limit(2))
          + [omission(alike[0].otherReasons.count - self.limit(2), "reason")].compactMap(\.self))
          .map { reason in
            var cells = cells(alike[0])
            // The label "met if" already introduces a condition.
            cells[1] =
              alike[0].status == .metIf
              ? Phrasing.capitalized(String(reason.trimmingPrefix("It holds if "))) : reason
            return ([alike.names] + cells).map(MarkdownText.cell)
          }
      }
    ).map { $0 + note }
  }

  /// Describes the requirement conflicts that are not explained in the plan, because they have no
  /// step or their step is shortened to one line.
  private var conflicts: [String] {
    result.conflicts.value.filter { $0.step.map { $0 > laidOutSteps.count } ?? true }.flatMap {
      ["**\($0.title).** \($0.reason)"] + $0.optionBlocks(hasFix: false)
    }
  }

  // MARK: Figures

  /// The template values for the guarantees table. Operations that differ only in name share a row.
  private var guarantees: TemplateParts? {
    let figures = result.figures.value
    let rows = figures.guarantees.groups { [$0.needs, $0.because, $0.gets, $0.verdict] }.map {
      alike -> TemplateParts in
      let row = alike[0]
      return [
        "operation": Phrasing.subjects(alike.map(\.name), limit: 6, style: MarkdownText.tableCode),
        "needs": row.needs, "because": row.because, "gets": row.gets, "verdict": row.verdict,
      ]
    }
    guard !rows.isEmpty else { return nil }
    var view: TemplateParts = ["rows": rows]
    view["more"] = omission(figures.omittedGuarantees, "operation")
    return view
  }

  private var estimates: TemplateParts? {
    result.figures.value.estimates.map { table in
      var view: TemplateParts = ["rows": table.rows.map { TemplateParts($0) }]
      if table.omitted > 0 {
        view["more"] = "\(table.omitted) more groups of operations are in the JSON report."
      }
      view["note"] = table.note
      return view
    }
  }

  private var capacity: TemplateParts? {
    result.figures.value.budgets.map { table in
      var view: TemplateParts = [:]
      (view["bottleneck"], view["unchecked"]) = (result.figures.value.bottleneck, table.note)
      if !table.rows.isEmpty {
        view["table"] = ["rows": table.rows.map { TemplateParts($0) }] as TemplateParts
      }
      view["hidden"] = omission(table.omitted, "budget")
      return view
    }
  }
}
