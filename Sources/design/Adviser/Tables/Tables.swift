import Diagnostics
import Expressions
import Knowledge
import YAMLDocument

/// The adviser's knowledge: traits, tables and notes, in the order in which they are evaluated.
package struct Tables: Sendable {
  let types: [SubjectType: RecordType]
  let stages: [Stage]

  /// Reads the built-in tables, and then the user's.
  package init(_ knowledge: KnowledgeBase) throws(DiagnosticError) {
    let files = knowledge.adviserFiles.map { file, root, isTrusted in
      let reader = EntryReader(file: file, schema: .empty, isTrusted: isTrusted)
      return (reader: reader, entries: reader.list(root, "a file of tables"))
    }
    var schema = TraitSchema()
    for (reader, entries) in files {
      for entry in entries { schema.declare(entry, by: reader) }
    }
    types = schema.types
    let base = Environment(
      records: Array(types.values),
      variables: [("subject", .string), ("system", SubjectType.system.valueType)],
      functions: TableFunctions.all)
    let scopes = Dictionary(
      uniqueKeysWithValues: SubjectType.allCases.map {
        ($0, base.adding(variables: [($0.rawValue, $0.valueType)]))
      })
    stages = files.flatMap {
      $0.entries.flatMap(TableReader(reader: $0.reader, scopes: scopes).stages)
    }
    let problems = files.flatMap(\.reader.diagnostics)
    if problems.contains(where: { $0.severity == .error }) { throw DiagnosticError(problems) }
  }

  package var tables: [Table] {
    stages.compactMap { if case .table(let table) = $0 { table } else { nil } }
  }
}

extension FactSchema {
  /// Tables read traits, and none of the facts of the analysis.
  fileprivate static let empty = FactSchema { _, _ in Environment(records: [], variables: []) }
}
