import Blueprints
import Diagnostics
import HandbookPages

extension Session {
  /// The page for `blueprint:NAME`, or the list for `blueprints`; `nil` for any other topic.
  package func blueprintPage(_ topic: String) throws(DiagnosticError) -> String? {
    let words = topic.lowercased().split { $0 == ":" || $0 == " " }.map(String.init)
    guard ["blueprint", "blueprints"].contains(words.first) else { return nil }
    guard let name = words.dropFirst().first else {
      return "# Blueprints\n\nName one under `uses`. `blueprint:NAME` lists its questions.\n\n"
        + (try blueprints.all()).map { "- `\($0.name)`: \($0.purpose ?? "")\n" }.joined()
    }
    guard let blueprint = try blueprints.blueprint(named: name) else {
      throw DiagnosticError(
        "no blueprint is named '\(name)'", file: "explain", help: blueprints.help(for: name))
    }
    return blueprint.page
  }
}
