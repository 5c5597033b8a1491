/// A kind of record, and the fields that lead to it from an outer record.
struct RecordPlace: Sendable {
  var path: [FieldDescriptor] = []
  let record: any Record.Type

  /// Every place in a spec, with the outermost first.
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

/// One field of the record at a place.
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

  /// The YAML that gives the field a value, from the outer record on.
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

  /// The form in which the value has records.
  fileprivate var ofRecords: Syntax { choices.first { !$0.records.isEmpty } ?? self }
}
