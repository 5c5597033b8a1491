import Expressions

/// Typed accessors, which return `nil` or `[]` if a field is absent, unknown or of another type.
extension Record {
  package func string(_ field: String) -> String? {
    if case .string(let text)? = self[field] { text } else { nil }
  }

  package func bool(_ field: String) -> Bool? {
    if case .bool(let flag)? = self[field] { flag } else { nil }
  }

  package func record(_ field: String) -> Record? {
    if case .record(let record)? = self[field] { record } else { nil }
  }

  package func list(_ field: String) -> [Value] {
    if case .list(let items)? = self[field] { items } else { [] }
  }

  package func records(_ field: String) -> [Record] {
    list(field).compactMap { if case .record(let record) = $0 { record } else { nil } }
  }
}
