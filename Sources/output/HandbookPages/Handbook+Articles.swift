import ReportModel
import MarkdownReports
import Evidence
import Benchmarks
import Knowledge
import Markup
import ReportBuilder

/// Pages for the handwritten articles on distributed-systems topics.
extension Handbook {
  /// The spec that the articles' example commands use.
  static let playground = "playground.yaml"

  /// Renders an article, preceded by the definition of the term that the user looked up, if any.
  package func page(_ article: Article, askedAs term: Term? = nil) -> String {
    var text = "# \(article.title)\n\n"
    if let term { text += "> `\(term.id)`: \(term.meaning)\n\n" }
    text += "\(article.summary)\n\n## How it works\n\n"
    text += article.steps.enumerated().map { "\($0.offset + 1). \($0.element)\n" }.joined()
    if let drawing = article.drawing { text += "\n```text\n\(drawing.trimmingSuffix("\n"))\n```\n" }
    text += section("When to use it", article.take)
    text += section("When to avoid it", article.avoid)
    text += section("Pitfalls", article.traps)
    text += "\n## Costs\n\n\(article.costs)\n"
    text += article.measured.map { "\n\(benchmarks[$0]!.value)\n" }.joined()
    text += "\n## Where it is used\n\n\(article.users)\n"
    text += commands(article)
    return text + sources(article.sources) + seeAlso(article.see)
  }

  /// Renders the correct example specs for an article, each with a list of its safeguards.
  func specs(of article: Article) -> String {
    knowledge.patternSpecs.filter { $0.pages.contains(article.id) }.map { spec in
      "\n## Spec: \(spec.title)\n\n```yaml\n\(spec.text.trimmingSuffix("\n"))\n```\n\n"
        + "This spec is approved, and has a finding if you remove a safeguard:\n\n"
        + spec.safeguards.map(listItem).joined()
    }.joined()
  }

  private func listItem(_ safeguard: PatternSpec.Safeguard) -> String {
    let edits = safeguard.edits.map { edit in
      switch edit {
      case .replace(let old, let new): "change `\(old)` to `\(new)`"
      case .delete(let part): "delete the entry `\(part)`"
      }
    }
    let rules = Phrasing.joined(safeguard.rules.map { "`\($0)`" })
    return "- \(safeguard.summary) To see \(rules), \(Phrasing.joined(edits)).\n"
  }

  private func section(_ title: String, _ items: [String]) -> String {
    items.isEmpty ? "" : "\n## \(title)\n\n" + items.map { "- \($0)\n" }.joined()
  }

  static func table(_ fault: BenchmarkFault, _ timings: OperationReport?) -> String {
    var report = EvidenceReport()
    report.comparisons = [Experiment.sample(fault)]
    // The CPU time of a whole protocol is negligible beside its round trips.
    let isLocal = [.clock, .conflicts, .detection].contains(report.comparisons[0].topic)
    report = report.adding(isLocal ? timings : nil)
    let evidence = ReportedEvidence(
      benchmarks: report.comparisons.map { .init($0, file: "") }, command: "dsdesign bench",
      machine: report.machine)
    return evidence.markdown() ?? ""
  }

  private func commands(_ article: Article) -> String {
    var lines = article.runs.map { "# \($0.shows)\n\($0.command)\n" }
    if lines.contains(where: { $0.contains(Self.playground) }) {
      lines.insert("dsdesign explain --playground -o \(Self.playground)\n", at: 0)
    }
    return "\n## Try it\n\n```sh\n\(lines.joined())```\n"
  }
}
