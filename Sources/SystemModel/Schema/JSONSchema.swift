import JSONDocument

extension Schema {
  /// The format as a JSON Schema (draft 2020-12), for editors and validators.
  ///
  /// The schema covers the canonical notation and the most common alternatives. It cannot detect
  /// undeclared names, duplicate names or settings, cycles of steps, or invalid dates.
  public static func jsonSchema() -> String {
    JSONWriter.text(.object(jsonSchemaObject()), pretty: true) + "\n"
  }

  /// The schema as a JSON value.
  public static func jsonSchemaObject() -> JSONObject {
    var definitions = JSONObject()
    for record in records.dropFirst() {
      definitions.append(record.recordName, .object(record.schemaObject))
    }
    definitions.append(settingName, settingSchema)
    var root: JSONObject = [
      "$schema": "https://json-schema.org/draft/2020-12/schema",
      "title": "dsdesign system spec, format version 1",
    ]
    root.append(SystemDescription.schemaObject)
    root.append("$defs", .object(definitions))
    return root
  }

  fileprivate static let settingName = "setting"

  /// The value of a setting: a scalar, or lists and maps of scalars nested to any depth.
  private static let settingSchema: JSONValue = [
    "type": ["string", "number", "boolean", "array", "object"],
    "items": reference(to: settingName),
    "propertyNames": ["minLength": 1],
    "additionalProperties": reference(to: settingName),
  ]

  fileprivate static func reference(to name: String) -> JSONValue {
    ["$ref": .string("#/$defs/\(name)")]
  }
}

extension Record {
  fileprivate static var schemaObject: JSONObject {
    let stated = fields.filter { !$0.isDerived }
    let required = stated.filter(\.isRequired).map { JSONValue.string($0.key) }
    // If the record has no required fields, its value may be left empty, which YAML parses as null.
    var object: JSONObject = [
      "type": required.isEmpty ? ["object", "null"] : "object", "additionalProperties": false,
    ]
    object.append("patternProperties", ["^(x-|\\$schema$)": .object(JSONObject())])
    if !required.isEmpty { object.append("required", .array(required)) }
    let properties = stated.map { (key: $0.key, value: JSONValue.object($0.schemaObject)) }
    object.append("properties", .object(JSONObject(properties)))
    return object
  }
}

extension FieldDescriptor {
  fileprivate var schemaObject: JSONObject {
    var object: JSONObject = ["description": .string(doc)]
    if let value = `default`?.json { object.append("default", value) }
    object.append(syntax.schemaObject(within: bounds))
    return object
  }
}

extension FieldValue {
  /// A default as shown in the schema; `nil` for an empty list or map, which is not worth showing.
  fileprivate var json: JSONValue? {
    switch self {
    case .bool(let value): .bool(value)
    case .integer(let value): .int(value)
    case .text(let value), .name(let value): .string(value)
    case .number, .duration, .rate, .bytes, .ratio, .list, .map, .record: nil
    }
  }
}

extension Syntax {
  /// The schema of a nested value, without bounds.
  private var schema: JSONValue { .object(schemaObject(within: .any)) }

  /// Returns the schema of a value that is constrained to the given bounds.
  fileprivate func schemaObject(within bounds: Bounds) -> JSONObject {
    switch self {
    case .boolean: return ["type": "boolean"]
    case .integer:
      var most = Limits.count
      if case .count(let bound) = bounds { most = bound }
      return [
        "type": "integer", "minimum": JSONValue(bounds.least ?? 0), "maximum": JSONValue(most),
      ]
    case .number: return bounds.numberSchema
    case .text:
      var object: JSONObject = ["type": Self.textTypes]
      if let least = bounds.least { object.append("minLength", JSONValue(least)) }
      return object
    case .name: return ["type": Self.textTypes]
    case .words(let words): return ["enum": .array(words.map { .string($0) })]
    case .quantity(let kind, let positive):
      let pattern = kind.pattern(positive: positive || bounds == .positive)
      return [
        "type": "string", "pattern": .string(pattern), "examples": [.string(kind.example)],
      ]
    case .date: return ["type": "string", "pattern": "^[0-9]{4}-[0-9]{2}-[0-9]{2}$"]
    case .list(let element, let count):
      var object: JSONObject = ["type": "array", "items": element.schema]
      if let least = count ?? bounds.least { object.append("minItems", JSONValue(least)) }
      if let count { object.append("maxItems", JSONValue(count)) }
      guard count == nil else { return object }
      switch element {
      case .name, .text: return ["anyOf": [.object(object), ["type": "string"]]]
      case .words: return ["anyOf": [.object(object), element.schema]]
      default: return object
      }
    case .map(let element):
      var object: JSONObject = [
        "type": bounds.least == nil ? ["object", "null"] : "object",
        "propertyNames": ["minLength": 1], "additionalProperties": element.schema,
      ]
      if let least = bounds.least { object.append("minProperties", JSONValue(least)) }
      return object
    case .percentiles(let element):
      let patterns = JSONObject([(key: Self.percentilePattern, value: element.schema)])
      return [
        "type": "object", "patternProperties": .object(patterns), "additionalProperties": false,
      ]
    case .record(let record):
      let whole: JSONObject = ["$ref": .string("#/$defs/\(record.recordName)")]
      guard let main = record.mainField else { return whole }
      return ["anyOf": [.object(whole), .object(main.syntax.schemaObject(within: main.bounds))]]
    case .settings:
      return [
        "type": ["object", "null"], "propertyNames": ["minLength": 1],
        "additionalProperties": Schema.reference(to: Schema.settingName),
      ]
    case .constant(let number): return ["const": JSONValue(number)]
    case .either(let choices):
      return ["anyOf": .array(choices.map { .object($0.schemaObject(within: bounds)) })]
    }
  }

  /// String fields also accept scalars that YAML parses as numbers or booleans.
  private static let textTypes: JSONValue = ["string", "number", "boolean"]

  private static let percentilePattern =
    "^p(?=[0-9.]*[1-9])0*(100(\\.0+)?|[0-9]{1,2}(\\.[0-9]+)?)$"
}

extension Bounds {
  fileprivate var least: Int? {
    switch self {
    case .atLeast(let least): least
    case .count: 1
    default: nil
    }
  }

  fileprivate var numberSchema: JSONObject {
    switch self {
    case .any: ["type": "number", "minimum": 0]
    case .positive: ["type": "number", "exclusiveMinimum": 0]
    case .atLeast(let least): ["type": "number", "minimum": JSONValue(least)]
    case .count(let most): ["type": "number", "minimum": 1, "maximum": JSONValue(most)]
    case .between(let low, let high):
      ["type": "number", "minimum": .double(low), "maximum": .double(high)]
    }
  }
}

extension QuantityKind {
  /// A regular expression for this kind, in the syntax common to ECMAScript and Python.
  fileprivate func pattern(positive: Bool) -> String {
    let number = "[0-9]+(\\.[0-9]+)?"
    // The lookahead requires a nonzero digit.
    let guarded = positive ? "(?=[0-9.]*[1-9])" : ""
    return switch self {
    case .duration:
      "^\(guarded)(\(number) ?(ns|us|\u{B5}s|\u{3BC}s|\(Self.times)|w|weeks?) ?)+$"
        + "|^\(positive ? "(?=.*[1-9])" : "")[0-9]+(:[0-5][0-9]){2}$"
    case .rate: "^\(guarded)\(number) ?[kKM]? ?([rqt]ps|([a-z]{3,})?(/| ?per )(\(Self.times)))$"
    case .size: "^\(guarded)\(number) ?(\(Self.sizes)|[KMGTP]i?|([kmgtp][a-z]{3})?bytes?)$"
    case .percentage: "^\(guarded)0*(100(\\.0+)?|[0-9]{1,2}(\\.[0-9]+)?) ?%$"
    case .growth: "^\(guarded)\(number) ?x/(day|week|month|year)$"
    case .drift: "^\(guarded)\(number) ?ppm$"
    case .bandwidth: "^\(guarded)\(number) ?\(Self.sizes)/s$"
    }
  }

  private static let times = "ms|s|secs?|seconds?|m|mins?|minutes?|h|hours?|d|days?"
  private static let sizes = "(\(ByteCount.units.map(\.symbol).joined(separator: "|")))"
}

extension JSONObject {
  /// Appends members whose keys are known not to exist yet.
  fileprivate mutating func append(_ other: JSONObject) {
    for member in other.members { append(member.key, member.value) }
  }
}
