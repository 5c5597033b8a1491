/// A position in the spec format: a record type, and the path of fields that leads to it.
struct RecordPlace: Sendable {
  var path: [FieldDescriptor] = []
  let record: any Record.Type

  /// Every position at which a spec can contain a record, outermost first.
  static let all = Array(
    sequence(first: [RecordPlace(record: SystemDescription.self)]) {
      $0.isEmpty ? nil : $0.flatMap(\.children)
    }.joined())

  var children: [RecordPlace] {
    record.fields.filter { !$0.isDerived }.flatMap { field in
      field.syntax.records.prefix(1).map { RecordPlace(path: path + [field], record: $0) }
    }
  }
}

/// A field of the record at a given position in the spec format.
struct FieldPlace {
  let place: RecordPlace
  let index: Int

  init?(_ key: String, in place: RecordPlace) {
    guard let index = place.record.index(sameAs: key) else { return nil }
    (self.place, self.index) = (place, index)
  }

  var field: FieldDescriptor { place.record.fields[index] }

  /// The path for a message, such as `operations.NAME.steps[].undo`.
  var text: String {
    let outer = place.path.map { field in
      switch field.syntax.ofRecords {
      case .list: "\(field.key)[]"
      case .map: "\(field.key).NAME"
      default: field.key
      }
    }
    return (outer + [field.key]).joined(separator: ".")
  }

  /// A YAML snippet that sets the field to `value`, nested under the keys of its path.
  func snippet(_ value: String) -> String {
    place.path.reversed().reduce("\(field.key): \(value)") { inner, field in
      switch field.syntax.ofRecords {
      case .list: "\(field.key): [{\(inner)}]"
      case .map: "\(field.key): {NAME: {\(inner)}}"
      default: "\(field.key): {\(inner)}"
      }
    }
  }
}

extension Syntax {
  var choices: [Syntax] {
    if case .either(let choices) = self { choices.flatMap(\.choices) } else { [self] }
  }

  /// The first of this syntax's alternatives that can contain a record; `self` if none can.
  fileprivate var ofRecords: Syntax { choices.first { !$0.records.isEmpty } ?? self }
}
