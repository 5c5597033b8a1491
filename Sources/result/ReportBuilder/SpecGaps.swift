import Analysis
import Design
import Markup
import SystemGraph
import SystemModel

/// What a spec does not say, as Markdown.
struct SpecGaps {
  let analysis: Analysis

  private static let listLimit = 20

  private var spec: SystemDescription { analysis.description }

  /// What the user must do before the verdict is meaningful; `nil` if the spec is finished.
  var instruction: String? {
    if !spec.openQuestions.isEmpty {
      let (count, names) = (spec.openQuestions.count, spec.openQuestions.map(\.name))
      return
        "The spec has \(Phrasing.count(count, "open question")), and the answers can change this whole report. "
        + "Answer or delete \(Phrasing.subjects(names, limit: 8, style: MarkdownText.inline)) under `questions`."
    }
    guard spec.describesNothing else { return nil }
    let example = MarkdownText.code("\(spec.operations.names.last ?? "put"): {writes: [items]}")
    return
      "No operation reads or writes anything. Declare your data, as in `data: {items: {}}`, and give each "
      + "operation its `reads` or `writes`, as in \(example)."
  }

  /// A paragraph on the keys that were read as others, and one on the facts that were left out.
  var interpretation: [String] {
    let readings = unique(
      spec.spellings.map {
        "\(MarkdownText.code($0.written)) as \(Phrasing.joined($0.standard.map(MarkdownText.code)))"
      })
    let leftOut = spec.leftOut.values.map(MarkdownText.code)
    func list(_ entries: [String]) -> String {
      let more = entries.count - Self.listLimit
      return MarkdownText.bullets(
        entries.prefix(Self.listLimit) + (more > 0 ? ["and \(more) more"] : []))
    }
    return [
      readings.isEmpty
        ? nil
        : "dsdesign read these keys as follows, and `dsdesign fix` writes them that way:\n\n"
          + list(readings),
      leftOut.isEmpty
        ? nil
        : "**The analysis leaves out these facts.** Express or delete each entry of `left_out`:\n\n"
          + list(leftOut),
    ].compactMap(\.self)
  }

  /// A sentence on the assumed client locations; `nil` if they affect no result.
  var clients: String? {
    let remote = spec.assumedRemoteClients
    let operations = analysis.facts.graph.operations.filter {
      remote.contains($0.name)
        || $0.isRequest && $0.plan.requirements.latency != nil && !$0.clientRegions.isEmpty
          && (spec.assumedClients.contains($0.name)
            || $0.value.from.isEmpty && $0.service?.callers.isEmpty != false)
    }
    guard let first = operations.first else { return nil }
    let isShared = operations.allSatisfy { $0.clientRegions == first.clientRegions }
    let place =
      !remote.isEmpty
      ? "in every region"
      : isShared
        ? "in \(Phrasing.subjects(first.clientRegions, limit: 3, style: MarkdownText.code))"
        : "where their services run"
    let names = Phrasing.subjects(operations.map(\.name), limit: 3, style: MarkdownText.code)
    return
      "Without `from`, the clients of \(names) are assumed to be \(place)."
  }
}
