import Blueprints
import Markup
import SystemModel

extension Blueprint {
  /// The handbook page, as Markdown.
  package var page: String {
    func list(_ title: String, _ items: [String]) -> String? {
      items.isEmpty ? nil : "## \(title)\n\n" + items.map { "- \($0)" }.joined(separator: "\n")
    }
    let keys = parameters.flatMap { parameter in
      [parameter.line] + parameter.fields.map { "In each entry of `\(parameter.name)`, " + $0.line }
    }
    let common = BlueprintUse.fields.dropFirst().map { "`\($0.key)`" }.joined(separator: ", ")
    let blocks = [
      "# Blueprint: \(name)", purpose, list("It fits", fits), list("It does not fit", doesNotFit),
      instead.map { "## When not to build it\n\n\($0)" }, list("Questions", keys),
      "Any use can also have \(common). `dsdesign init \(name)` writes a first spec.",
      entryNames.isEmpty
        ? nil
        : "## Data and operations\n\nDepending on its answers, a use has \(entryNames.map { "`USE\($0)`" }.joined(separator: ", ")).",
      list("Events", events.map { "`USE.\($0.name)`: \($0.meaning)" }),
    ]
    return blocks.compactMap(\.self).joined(separator: "\n\n") + "\n"
  }
}

extension Blueprint.Parameter {
  /// The key, its question and how to answer it, as Markdown.
  fileprivate var line: String {
    let conditions = self.conditions.map {
      "\($0.hasPrefix("!") ? "without" : "with") `\($0.drop { $0 == "!" }.replacing("=", with: ": "))`"
    }
    let status =
      [isRequired ? "required" : conditions.isEmpty ? nil : "only"].compactMap(\.self) + conditions
    let value =
      defaultValue.map { "The default is \(MarkdownText.code($0))." }
      ?? example.map { "For example, \(MarkdownText.code($0))." }
    let head = "`\(name)`" + (status.isEmpty ? ":" : " (\(status.joined(separator: " "))):")
    return [head, question, value].compactMap(\.self).joined(separator: " ")
  }
}
