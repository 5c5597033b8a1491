import Diagnostics
import Expressions
import SystemModel

/// Converts the fields of a spec to facts, using the spec model's field declarations.
///
/// A nested record becomes a separate fact record. Its path extends its parent's path, so that
/// every fact can be located in the spec or added to it.
struct StatedFacts {
  private(set) var types: [String: RecordType] = [:]
  private var layouts: [String: StatedLayout] = [:]

  /// Creates a converter, given every record type that can be nested in a subject.
  init(nested records: [any SystemModel.Record.Type]) {
    for record in records {
      types[record.recordName] = Self.type(of: record)
      layouts[record.recordName] = StatedLayout(record.fields)
    }
  }

  static func type(of record: any SystemModel.Record.Type) -> RecordType {
    RecordType(name: record.recordName, fields: record.fields.map(recordField))
  }

  static func recordField(_ field: FieldDescriptor) -> RecordField {
    RecordField(
      name: field.key, type: valueType(field.type), unit: unit(field.type), meaning: field.doc,
      words: words(field.type))
  }

  /// The allowed values of an enumerated field. A rule that compares the field with any other value
  /// is invalid.
  private static func words(_ type: FieldType) -> [String] {
    switch type {
    case .vocabulary(let words): words
    case .list(let element): words(element)
    default: []
    }
  }

  private static func unit(_ type: FieldType) -> String? {
    switch type {
    case .rate: "per second"
    case .bytes: "bytes"
    case .ratio: "fraction"
    default: nil
    }
  }

  static func valueType(_ type: FieldType) -> ValueType {
    switch type {
    case .bool: .bool
    case .integer: .int
    case .number, .rate, .bytes, .ratio: .double
    case .text, .vocabulary, .name: .string
    case .duration: .duration
    case .list(let element): .list(valueType(element))
    case .map(let element): .map(key: .string, value: valueType(element))
    case .record(let name): .record(name)
    case .any: .dyn
    }
  }

  /// Fills the leading fields of `record` from `view`, whose fields must match `layout`.
  func fill(_ record: Expressions.Record, from view: RecordView, _ layout: StatedLayout) {
    var origins = record.origins ?? Array(repeating: .computed, count: record.values.count)
    for field in layout.fields {
      guard let factIndex = field.factIndex else { continue }
      if let fallback = field.fallback {
        record.values[factIndex] = value(fallback, path: record.path, key: field.key)
      }
      origins[factIndex] = field.origin
    }
    for stated in view.statedFields {
      let field = layout.fields[stated.index]
      if let factIndex = field.factIndex {
        record.values[factIndex] = value(stated.value.value, path: record.path, key: field.key)
        origins[factIndex] = .stated(stated.value.span)
      } else if let fact = field.replacedBy {
        origins[fact] = .stated(stated.value.span)
      }
    }
    record.origins = origins
  }

  /// Converts a nested record, including the records inside it.
  func record(_ view: RecordView, path: String) -> Expressions.Record {
    guard let type = types[view.name], let layout = layouts[view.name] else {
      preconditionFailure("the record type '\(view.name)' is not registered")
    }
    let record = Expressions.Record(type: type, path: path)
    fill(record, from: view, layout)
    return record
  }

  /// Converts a spec value to a fact value. `path` and `key` form the path of any nested record.
  func value(_ value: FieldValue, path: String, key: @autoclosure () -> String) -> Value {
    switch value {
    case .bool(let flag): .bool(flag)
    case .integer(let number): .int(number)
    case .number(let number), .rate(let number), .bytes(let number), .ratio(let number):
      .double(number)
    case .text(let text), .name(let text): .string(text)
    case .duration(let duration): .duration(duration)
    case .list(let items):
      .list(
        items.enumerated().map { index, item in
          self.value(item.value, path: path, key: "\(key())[\(index)]")
        })
    case .map(let entries):
      .textMap(
        entries.map { entry in
          (
            entry.name,
            self.value(entry.value.value, path: path, key: "\(key()).\(entry.name)")
          )
        })
    case .record(let view): .record(record(view, path: Self.join(path, key())))
    }
  }

  static func join(_ path: String, _ key: String) -> String {
    path.isEmpty ? key : "\(path).\(key)"
  }
}

/// Maps the fields of a spec record to fact indices and default values. It is built once, because
/// descriptors are large and there is a record for every operation and data item.
struct StatedLayout: Sendable {
  struct Field: Sendable {
    let key: String
    /// The fact's index, or `nil` if another fact of the same name replaces the field.
    var factIndex: Int?
    /// The index of the computed fact that replaces this field and inherits its source location.
    var replacedBy: Int?
    let fallback: FieldValue?
    /// The origin to record if the field is not specified.
    let origin: FactOrigin
  }

  private(set) var fields: [Field]

  /// Creates a layout that keeps the fields in declaration order.
  init(_ descriptors: [FieldDescriptor]) {
    fields = descriptors.enumerated().map { index, field in
      let origin: FactOrigin =
        switch field.default {
        case nil: .unknown
        case .list(let items)? where items.isEmpty: .computed
        case .map(let entries)? where entries.isEmpty: .computed
        default: .assumed
        }
      return Field(key: field.key, factIndex: index, fallback: field.default, origin: origin)
    }
  }

  /// Creates a layout in which other facts replace some fields. `places` holds each field's fact
  /// index, or `nil` for a replaced field, and `replacedBy` holds the index of each replacement.
  init(_ descriptors: [FieldDescriptor], places: [Int?], replacedBy: [Int?]) {
    self.init(descriptors)
    for index in fields.indices {
      fields[index].factIndex = places[index]
      fields[index].replacedBy = replacedBy[index]
    }
  }
}
