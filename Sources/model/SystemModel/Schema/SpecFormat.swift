import Diagnostics
import YAMLDocument

/// Looks up the valid keys and values at a spec path, such as `["operations", "buy", "rate"]`.
package enum SpecFormat {
  /// The kind of record at a path; `nil` if no record is there.
  private static func record(at path: some Sequence<String>) -> (any Record.Type)? {
    var (record, awaitsName): (any Record.Type, Bool) = (SystemDescription.self, false)
    for key in path {
      if awaitsName {
        awaitsName = false
        continue
      }
      guard let syntax = record.index(sameAs: key).map({ record.fields[$0].syntax }),
        let inner = syntax.records.first
      else { return nil }
      record = inner
      awaitsName = syntax.choices.contains { if case .map = $0 { true } else { false } }
    }
    return awaitsName ? nil : record
  }

  /// The name of the kind of record at a path, such as `retry-policy`.
  package static func recordName(at path: [String]) -> String? { record(at: path)?.recordName }

  private static func syntax(at path: [String]) -> Syntax? {
    record(at: path.dropLast()).flatMap { record in
      path.last.flatMap(record.index(sameAs:)).map { record.fields[$0].syntax }
    }
  }

  package static func isList(at path: [String]) -> Bool { syntax(at: path)?.isList == true }

  /// A valid value for a path, as YAML with placeholders in capitals.
  package static func sample(at path: [String]) -> String? { syntax(at: path)?.sample }

  package static func keys(under path: [String]) -> [String] {
    record(at: path)?.fields.filter { !$0.isDerived }.map(\.key) ?? []
  }

  /// The canonical spelling of a key or alias, or `nil` if the record at `path` has no such field.
  package static func key(_ written: String, under path: [String]) -> String? {
    record(at: path).flatMap { record in record.index(sameAs: written).map { record.fields[$0].key }
    }
  }

  /// The element of `keys` that matches `written`, ignoring case and the style of separators.
  package static func key(_ written: String, among keys: [String]) -> String? {
    keys.first { $0 == written }
      ?? keys.first { Aliases.kebabCased($0) == Aliases.kebabCased(written) }
  }

  /// Whether `value` can be read at `path` without an error or a warning. Does not check that the
  /// names it refers to are declared.
  package static func accepts(_ value: YAMLValue, at path: [String]) -> Bool {
    let file = SourceFile(name: "", text: YAMLText.flow(["key": value]))
    guard let record = record(at: path.dropLast()),
      let index = path.last.flatMap(record.index(sameAs:)),
      let pair = YAMLComposer.compose(file).root?.pairs?.first
    else { return false }
    var reader = DescriptionReader(of: file)
    record.check(pair, as: index, by: &reader)
    return reader.diagnostics.isEmpty
  }
}
