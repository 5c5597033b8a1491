import Analysis
import JSONDocument

/// Recomputes the results in an earlier report against the current spec.
package struct ReportRecheck: Sendable {
  /// A single result, with both its reported value and its recomputed value.
  package struct Entry: Sendable {
    /// The topic, subject and option that locate the result in the report.
    package var place: String
    /// The metric's ID.
    package var id: String
    package var reported: Double?
    package var now: Double?
    /// The command that reproduces the result.
    package var command: String

    /// Whether the result is unchanged.
    package var holds: Bool { reported == now }
  }

  /// Every result, in report order.
  package var entries: [Entry] = []

  /// Reruns the simulations of a JSON report.
  ///
  /// - Parameter design: The analysis of the recommended design. Comparisons without a `decision`
  ///   key in the JSON were measured on that design, so they are rerun on it.
  package init(
    _ report: JSONValue, of recommendations: Recommendations, design: Analysis, file: String
  ) {
    func items(_ value: JSONValue?) -> [JSONValue] {
      if case .array(let items)? = value { items } else { [] }
    }
    var reruns: [String: EvidenceReport] = [:]
    func rerun(_ figure: JSONValue) -> EvidenceReport {
      let isFull = figure["command"]?.text?.contains(" --evidence full") == true
      var planner = ComparisonPlanner(recommendations, depth: isFull ? .full : .quick)
      let seed = figure["run"]?["first_seed"]?.whole.flatMap { UInt64(exactly: $0) }
      (planner.measuresDetails, planner.runsAll) = (true, true)
      planner.seed = seed ?? planner.seed
      let key = "\(isFull) \(planner.seed)"
      let evidence = reruns[key] ?? planner.run()
      reruns[key] = evidence
      return evidence
    }
    var trials: [(entry: Int, metric: Metric, trial: Trial)] = []
    for comparison in items(report["evidence"]) {
      let (topic, subject) = (comparison["topic"]?.text ?? "", comparison["subject"]?.text ?? "")
      for row in items(comparison["rows"]) {
        let title = row["title"]?.text ?? ""
        for figure in items(row["figures"]) {
          guard let id = figure["id"]?.text, id != "cpu" else { continue }
          var entry = Entry(
            place: "\(topic) for \(subject), \(title)", id: id, reported: figure["value"]?.number,
            command: "")
          if comparison["decision"] == nil, let metric = Metric(id: id),
            let trial = figure["run"].flatMap(EvidenceJSON.trial)
          {
            trials.append((entries.count, metric, trial))
            entry.command = trial.command(file)
          } else {
            let evidence = rerun(figure)
            let now = evidence.comparisons.filter {
              $0.topic.decisions.contains(topic) && $0.subject == subject
            }.flatMap(\.rows).first { $0.title == title }
            let faults = items(figure["run"]?["faults"]).compactMap(\.text)
            entry.now =
              now?.allFigures.first {
                $0.id == id && $0.trial?.faults.map(\.rawValue) ?? [] == faults
              }?.finiteValue
            entry.command = evidence.command(file)
          }
          entries.append(entry)
        }
      }
    }
    let results = TrialRunner(RunBuilder(design)).run(trials.map(\.trial))
    for (entry, metric, trial) in trials {
      entries[entry].now = MetricValue(metric, trial, results).value
    }
  }

  /// The number of unchanged results, followed by a list of the changed ones.
  package var text: String {
    guard !entries.isEmpty else { return "The report has no evidence.\n" }
    let wrong = entries.filter { !$0.holds }
    var text = "\(entries.count - wrong.count) of \(entries.count) results are unchanged.\n"
    for entry in wrong {
      func shown(_ value: Double?) -> String { value.map { ValueText.decimal($0) } ?? "no value" }
      text +=
        "  \(entry.place): \(entry.id) changed from \(shown(entry.reported)) to \(shown(entry.now))\n"
        + "    \(entry.command)\n"
    }
    return text
  }

  /// Whether the report has results and all of them are unchanged.
  package var holds: Bool { !entries.isEmpty && entries.allSatisfy(\.holds) }
}
