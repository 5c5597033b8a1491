import Diagnostics
import YAMLDocument

/// Adds descriptions of the allowed values to errors about keys that take an enumerated value.
/// Editors show the same descriptions.
enum ChoiceMeanings {
  /// Adds the meaning of the suggested value to each diagnostic that suggests one. Otherwise adds
  /// the meanings of all allowed values, unless an earlier diagnostic already lists them.
  static func added(to diagnostics: [Diagnostic]) -> [Diagnostic] {
    guard diagnostics.contains(where: { $0.choices != nil }) else { return diagnostics }
    let hints = SourceFile(name: "editor.yaml", text: BuiltIn.template("schema/editor.yaml"))
    let tables = YAMLComposer.compose(hints).root?["words"]?.pairs ?? []
    var explained: Set<[String]> = []
    return diagnostics.map { diagnostic in
      guard let choices = diagnostic.choices else { return diagnostic }
      let fitting = tables.filter { table in
        Set((table.value.pairs ?? []).compactMap(\.key.scalarText)) == Set(choices.values)
      }
      let named = fitting.first { $0.key.scalarText?.hasSuffix(".\(choices.key)") == true }
      guard let table = (named ?? fitting.first)?.value else { return diagnostic }
      let values =
        choices.nearest.map { [$0] }
        ?? (explained.insert(choices.values).inserted ? choices.values : [])
      var diagnostic = diagnostic
      for value in values {
        guard let meaning = table[value]?.scalarText else { continue }
        diagnostic.notes.append(Diagnostic.Note("`\(value)`: \(meaning)"))
      }
      return diagnostic
    }
  }
}
