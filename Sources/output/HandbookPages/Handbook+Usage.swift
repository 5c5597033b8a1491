import HTMLPages
import Knowledge
import Markup
import ReportBuilder
import SystemModel
import TextFormatting

/// Pages about using dsdesign: the keys of a spec, and how to suppress a finding.
extension Handbook {
  private static let suppressionNames = [
    "ignore", "ignore comment", "select", "suppress", "suppression", "suppressed", "disable",
    "rule control", "severity", "false positive", "noqa", ".dsdesign.yaml", "accepted risks",
    "accept",
  ]

  /// The fallback page for a query that matches no topic or knowledge base entry.
  func usagePage(_ words: String) -> String? {
    let key = HandbookTokenizer.key(words)
    guard Self.suppressionNames.contains(where: { HandbookTokenizer.key($0) == key }) else {
      return keyPage(words)
    }
    return """
      # Accepting and suppressing findings

      \(suppression(of: "RULE"))
      An accepted risk is still reported, but does not fail a run until its date has passed. A review approves it only if it has an `owner`. A \
      suppressed finding is only counted. `RULE` can also be a category, except in \
      `accepted_risks`. `--select RULE` reports only that rule. An unknown name in an option or in \
      `.dsdesign.yaml` is an error, and a comment that suppresses nothing is a warning.

      """
  }

  func suppression(of rule: String) -> String {
    """
    - To accept one finding, add `{rule: \(rule), subject: NAME, because: REASON, owner: WHO, until: YYYY-MM-DD}` \
    to `accepted_risks` in the spec.
    - To suppress one finding, put `# dsdesign: ignore \(rule)` on its line or on the line above.
    - To turn the rule off, pass `--ignore \(rule)` or write `ignore: [\(rule)]` in `.dsdesign.yaml`.
    - To change its severity, write `severity: {\(rule): low}` in `.dsdesign.yaml`.

    """
  }

  /// A page that lists each path at which this key can appear in a spec, with its child keys.
  private func keyPage(_ words: String) -> String? {
    func keys(_ path: String) -> [Substring] {
      path.replacing("[]", with: "").split(separator: ".").filter { $0 != "NAME" }
    }
    let asked = keys(words).map {
      $0.lowercased().replacing(" ", with: "_").replacing("-", with: "_")
    }
    guard let name = asked.last else { return nil }
    let rows = SystemModel.Schema.fieldTable()
    let sections = rows.filter { keys($0.path).suffix(asked.count).map(String.init) == asked }
      .map { row -> String in
        let children = rows.filter { keys($0.path).dropLast() == keys(row.path)[...] }.map {
          "- `\(keys($0.path).last ?? "")`: \($0.meaning)\n"
        }
        let results =
          row.affects.isEmpty
          ? ""
          : " It can change the result of \(English.list(row.affects.map { code($0.rawValue) }))."
        let standard = row.default.map { " Default: `\($0)`." } ?? ""
        return "\n## `\(row.path)`\n\n\(row.meaning)\n\nValue: \(row.type).\(standard)\(results)\n"
          + (children.isEmpty ? "" : "\n" + children.joined())
      }
    return sections.isEmpty
      ? nil : "# The spec key \(MarkdownText.code(name))\n" + sections.joined()
  }
}
