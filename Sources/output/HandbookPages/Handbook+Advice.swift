import Adviser
import Expressions
import Knowledge
import Markup
import ReportBuilder

/// A page for each of the adviser's tables.
extension Handbook {
  /// The tables that choose among options for one of the eight questions, and the user's own.
  var adviceTables: [Table] {
    tables.value?.tables.filter { !$0.isNote && ($0.question != nil || $0.isCustom) } ?? []
  }

  func page(_ table: Table) -> String {
    let question = table.question.map { " · \($0.question)" } ?? ""
    let used = Set(table.options.flatMap(\.benchmarks).map(\.fault))
    let faults = BenchmarkFault.allCases.filter(used.contains)
    let rule =
      "For a spec without stores, `dsdesign analyze` advises the first option that applies and that no fact rules out."
    return "# Advice: \(table.title)\n\n`\(table.publicID)`\(question)\n\n\(rule)\n"
      + table.options.map { "\n## \($0.title) (`\($0.id)`)\n" + body($0, of: table) }.joined()
      + (faults.isEmpty ? "" : "\n## Benchmarks\n")
      + faults.map { "\n\(benchmarks[$0]!.value)\n" }.joined()
  }

  private func body(_ option: Option, of table: Table) -> String {
    // A text with a figure or another name needs a spec.
    func general(_ template: TextTemplate?) -> String? {
      guard let template, template.cases.allSatisfy({ $0.when == nil }) else { return nil }
      let text = (template.cases.first?.text ?? template).source.replacing(
        "{subject}", with: table.subjectPhrase)
      return text.contains("{") || text.isEmpty ? nil : text
    }
    func code(_ condition: Program) -> String {
      MarkdownText.code(Self.onOneLine(condition.source))
    }
    let blocks = [
      general(option.paragraphs[.why]),
      option.condition.map { "**Applies if** \(code($0))." },
      option.objections.isEmpty
        ? nil
        : "**Ruled out if**\n\n"
          + MarkdownText.bullets(option.objections.map { code($0.condition) }),
      general(option.paragraphs[.cost]).map { "**Cost.** \($0)" },
      general(option.paragraphs[.gap]).map { "**Not covered.** \($0)" },
      option.benchmarks.last?.reason.map {
        "**No benchmark\(option.benchmarks.count > 1 ? " in some cases" : "").** \($0)"
      },
    ]
    return blocks.compactMap(\.self).map { "\n\($0)\n" }.joined()
      + sources(option.sources, heading: "**Sources.**")
  }
}
