import Benchmarks
import Evidence
import JSONDocument
import Knowledge
import ReportBuilder
import ReportModel

/// The output of `bench --system`: benchmarks that compare the options of a spec's design
/// decisions.
struct BenchComparisons {
  static let heading =
    "Benchmarks of the spec's decisions (virtual time on the spec's topology)"

  let report: EvidenceReport
  let file: String
  let knowledge: KnowledgeBase

  var preamble: [String] {
    [
      "A * marks the recommended option. The figures are from reference algorithms, not products, "
        + "with seed \(report.seed). The ± is the 95% confidence interval, if that exceeds 5%."
        + (report.machine.map { " CPU times are from \($0)." } ?? "")
    ]
  }

  var markdown: String { ReportedEvidence(report, file: file).markdown() ?? "" }

  /// The comparisons, in the format of `evidence` in the JSON report.
  var json: JSONValue {
    let encoder = EvidenceJSON(file: file)
    return .array(report.comparisons.map { encoder.comparison($0, in: report, of: knowledge) })
  }

  func differences(from baseline: BenchFile) -> [String] {
    guard let before = baseline.comparisons else { return ["The baseline has no comparisons."] }
    return ProtocolJSON.differences(now: Self.figures(json), before: Self.figures(before))
  }

  /// Every simulated figure's value, named by its comparison, option, faults and metric.
  private static func figures(_ comparisons: JSONValue) -> JSONValue {
    func items(_ value: JSONValue?) -> [JSONValue] {
      if case .array(let items)? = value { items } else { [] }
    }
    var values: JSONObject = [:]
    for comparison in items(comparisons) {
      let rows = items(comparison["rows"])
      for (index, row) in rows.enumerated() {
        // A title is wording, which another release may change, unless only it tells two rows apart.
        let isFirst = !rows[..<index].contains { $0["protocol"] == row["protocol"] }
        let name = isFirst && row["protocol"]?.text != nil ? row["protocol"] : row["title"]
        for figure in items(row["figures"]) where figure["id"]?.text != "cpu" {
          let path =
            [comparison["topic"], comparison["subject"], name].compactMap(\.self)
            + items(figure["run"]?["faults"]) + [figure["id"] ?? .null]
          values[path.compactMap(\.text).joined(separator: ", ")] = figure["value"]
        }
      }
    }
    return ["protocols": .object(values)]
  }
}
