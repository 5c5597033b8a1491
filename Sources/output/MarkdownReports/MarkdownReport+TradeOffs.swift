import TextFormatting
import Markup
import ReportModel

/// Trade-offs and Considerations: what each recommendation gives up, its evidence, and the failures.
extension MarkdownReport {
  func addTradeOffs(to view: inout TemplateParts) {
    var lines = costsOfSteps + costsOfDecisions
    if !isForReview { lines += acceptedRisks }
    let (comparisons, failures) = (benchmarks, failures)
    (view["comparisons"], view["failures"]) = (comparisons, failures)
    if lines.isEmpty, comparisons == nil, failures == nil {
      lines = [
        result.system.hasStores
          ? "To see the trade-offs of replication and the effect of each failure, add `replicas` to the stores."
          : "The spec has no data, so there is no trade-off to report."
      ]
    }
    view["risks"] = TemplateParts.list(lines)
    if hasDetails { (view["faults"], view["margins"]) = (faults, margins) }
    if isFolded, view["faults"] != nil || view["margins"] != nil {
      view["faultFold"] = PageAnchor.fold("Dependency faults and timing margins")
    }
  }

  private var costsOfSteps: [String] {
    // Skip steps that resolve a requirement conflict, because their options table shows the costs.
    steps.filter { $0.cost != nil && $0.choice == nil }.groups(by: \.cost).map { alike in
      let cost = Sentences.split(alike[0].cost ?? "").prefix(limit(2)).joined(separator: " ")
      let numbers = Phrasing.steps(alike.map { $0.number - 1 })
      return "\(Phrasing.capitalized(numbers)): \(English.lowercasingFirst(cost))"
    }
  }

  /// What each decision gives up, and when to revisit it.
  private var costsOfDecisions: [String] {
    let recommendation = result.recommendation.value
    let kept = recommendation.explainsDecisions || isForReview ? recommendation.kept : []
    let mechanisms = kept.filter { $0.aspect != .consistency && $0.option != "local-transaction" }
    let shown = (mechanisms.isEmpty || isFull ? kept : mechanisms).prefix(limit(4))
    return shown.filter { !$0.costs.isEmpty }.map { decision in
      let revisit = decision.revisit.prefix(isFull ? .max : 0).map {
        "Revisit this if \(English.lowercasingFirst($0))"
      }
      let costs = decision.costs.prefix(isFull ? .max : 2)
      return (["**\(decision.title).**"] + costs + revisit).joined(separator: " ")
    }
  }

  var acceptedRisks: [String] {
    let risks = result.risks.value.filter { !$0.isReopened }
    let groups = risks.groups {
      [$0.id, $0.title, $0.severity.rawValue, $0.acceptance == nil ? "" : $0.subject]
    }
    let lines = groups.prefix(limit(5)).map { alike in
      let risk = alike[0]
      let start =
        "\(risk.severity.rawValue) · `\(risk.id)` for \(names(alike.map(\.subject), limit: 6))"
      guard let entry = risk.acceptance, !entry.isExpired else {
        return
          "**\(MarkdownText.fragment(risk.title))** · \(start)."
          + (risk.lacksOwner
            ? " To accept this risk, list it under `accepted_risks` with an `owner`." : "")
      }
      let parts = [(" by ", entry.owner), (" until ", entry.until), (": ", entry.because)]
        .compactMap { link, text in text.map { link + MarkdownText.inline($0) } }
      return "**Accepted risk** · \(start), accepted\(parts.joined())"
    }
    let more = groups.dropFirst(lines.count).joined().count
    return more > 0
      ? lines + ["`dsdesign review` lists \(Phrasing.count(more, "more risk"))."] : lines
  }

  // MARK: Failures

  /// The values of the `failures` partial; `nil` if no failure has an effect.
  private var failures: TemplateParts? {
    let all = result.failures.value
    guard !all.rows.isEmpty else { return nil }
    let merged =
      isFull
      ? all.rows
      : all.rows.groups { $0.effects + ["|"] + $0.losses }.map { alike in
        let names = alike.enumerated().map {
          $0 == 0 ? $1.failure : English.lowercasingFirst($1.failure)
        }
        var row = ReportedFailure(
          failure: names.joined(separator: "; "), effects: alike[0].effects, losses: alike[0].losses
        )
        row.coversLoss = alike.allSatisfy(\.coversLoss)
        return row
      }
    let shown = merged.prefix(limit(10))
    // A failure can span several rows, with at most one effect and one data loss in each. Name the
    // failure only in its first row.
    let rows = shown.flatMap { row in
      let losses = row.losses.isEmpty ? [row.coversLoss ? "none" : "–"] : row.losses
      return (0..<max(row.effects.count, losses.count)).map { index -> TemplateParts in
        let cells = [[row.failure], row.effects, losses].map {
          MarkdownText.cell(Phrasing.capitalized($0.dropFirst(index).first ?? ""))
        }
        return ["failure": cells[0], "down": cells[1], "losing": cells[2]]
      }
    }
    var view: TemplateParts = ["rows": rows]
    let notes = [omission(merged.count - shown.count, "failure")].compactMap(\.self) + all.notes
    if !notes.isEmpty { view["more"] = notes.joined(separator: " ") }
    return view
  }

  private var faults: TemplateParts? {
    let figures = result.figures.value
    guard !figures.faults.isEmpty else { return nil }
    let table = FaultTable(rows: figures.faults, operations: figures.operations)
    var view: TemplateParts = ["lines": table.lines(isForPage: isForPage)]
    if let count = figures.faultCount {
      view["more"] = "The table shows \(figures.faults.count) of \(Phrasing.count(count, "fault"))."
    }
    return view
  }

  private var margins: TemplateParts? {
    let rows = result.figures.value.margins.map { "| \($0.joined(separator: " | ")) |" }
    return rows.isEmpty ? nil : ["rows": rows]
  }
}
