import JSONDocument

extension Schema {
  /// The format as a JSON Schema (draft 2020-12), for editors and validators.
  ///
  /// The schema accepts every valid spec, in every notation. It cannot detect undeclared names,
  /// duplicate names or settings, cycles of steps, invalid dates or every misspelled unit.
  package static func jsonSchema() -> String {
    JSONWriter.text(.object(jsonSchemaObject()), pretty: true) + "\n"
  }

  /// The schema as a JSON value.
  package static func jsonSchemaObject() -> JSONObject {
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
    let keys = stated.map(\.key)
    let required = stated.filter(\.isRequired).map(\.key)
    let isRoot = Self.self == SystemDescription.self
    // If the record has no required fields, its value may be left empty, which YAML parses as null.
    var object: JSONObject = [
      "type": required.isEmpty ? ["object", "null"] : "object",
      "additionalProperties": .bool(Self.self == BlueprintUse.self),
    ]
    var others = JSONObject()
    others.append("^([xX]-.*|\\$schema\(isRoot ? "|\\..*" : ""))$", .object(JSONObject()))
    let comments = Aliases.commentKeys.filter { index(sameAs: $0) == nil }
    others.append(
      "^\(NotationPattern.anySpelling(of: comments))$",
      ["type": ["string", "number", "boolean", "null"]])
    var conditions: [JSONValue] = []
    for key in keys {
      let spellings = NotationPattern.anySpelling(
        of: [key] + Aliases.aliases(ofKey: key, among: keys))
      let pattern = "^(?!\(key)$)\(spellings)$"
      let owner = isRoot ? "#" : "#/$defs/\(recordName)"
      others.append(pattern, ["$ref": .string("\(owner)/properties/\(key)")])
      guard required.contains(key) else { continue }
      // `operations` is optional if the spec has `uses`, because blueprints supply operations.
      let excuse =
        isRoot && key == "operations" ? "|^\(NotationPattern.anySpelling(of: ["uses"]))$" : ""
      conditions.append([
        "if": ["propertyNames": ["not": ["pattern": .string(pattern + excuse)]]],
        "then": ["required": [.string(key)]],
      ])
    }
    object.append("patternProperties", .object(others))
    if !conditions.isEmpty { object.append("allOf", .array(conditions)) }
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
    case .boolean:
      let words = NotationPattern.anySpelling(of: ["yes", "no", "on", "off", "none"])
      return ["anyOf": [["type": "boolean"], Self.strings(matching: words)]]
    case .integer:
      var most = Limits.count
      if case .count(let bound) = bounds { most = bound }
      return [
        "type": ["integer", "string"], "minimum": JSONValue(bounds.least ?? 0),
        "maximum": JSONValue(most), "pattern": .string("^\(NotationPattern.count)$"),
      ]
    case .number: return bounds.numberSchema
    case .text:
      var object: JSONObject = ["type": Self.textTypes]
      if let least = bounds.least { object.append("minLength", JSONValue(least)) }
      return object
    case .name: return ["type": Self.textTypes]
    case .words(let words):
      let aliases = Aliases.aliases(ofWords: words)
      let singular = (words + aliases).map { $0.hasSuffix("s") ? String($0.dropLast()) : $0 }
      let forms: [JSONValue] = [
        ["enum": .array(words.map { .string($0) })],
        Self.strings(matching: NotationPattern.anySpelling(of: singular) + "[sS]?"),
      ]
      return ["anyOf": .array(forms + (aliases.contains("false") ? [["const": false]] : []))]
    case .quantity(let kind, let positive):
      let isPositive = positive || bounds == .positive
      var object: JSONObject = [
        "type": "string", "pattern": .string(NotationPattern.quantity(kind, positive: isPositive)),
        "examples": [.string(kind.example)],
      ]
      // A percentage can be a plain number, and a duration of zero needs no unit.
      if kind == .percentage || kind == .duration && !isPositive {
        object["type"] = ["string", "number"]
        object.append(isPositive ? "exclusiveMinimum" : "minimum", 0)
        object.append("maximum", kind == .percentage ? 100 : 0)
      }
      return object
    case .date: return ["type": "string", "pattern": "^[0-9]{4}-[0-9]{2}-[0-9]{2}$"]
    case .list(let element, let count):
      var object: JSONObject = ["type": "array", "items": element.schema]
      if let least = count ?? bounds.least { object.append("minItems", JSONValue(least)) }
      if let count { object.append("maxItems", JSONValue(count)) }
      guard count == nil else { return object }
      switch element {
      case .name, .text: return ["anyOf": [.object(object), ["type": ["string", "boolean"]]]]
      default: return ["anyOf": [.object(object), element.schema]]
      }
    case .map(let element):
      let entry: JSONValue =
        element.isList ? ["anyOf": [element.schema, ["type": "null"]]] : element.schema
      var object: JSONObject = [
        "type": bounds.least == nil ? ["object", "null"] : "object",
        "propertyNames": ["minLength": 1], "additionalProperties": entry,
      ]
      if let least = bounds.least { object.append("minProperties", JSONValue(least)) }
      guard case .record = element else { return object }
      // Records can also be listed, as names or as maps that contain the name.
      let listed: JSONValue = [
        "type": "array", "minItems": 1,
        "items": ["type": ["string", "number", "boolean", "object"]],
      ]
      return ["anyOf": [.object(object), listed]]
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

  private static func strings(matching pattern: String) -> JSONValue {
    ["type": "string", "pattern": .string("^\(pattern)$")]
  }

  /// String fields also accept scalars that YAML parses as numbers or booleans.
  private static let textTypes: JSONValue = ["string", "number", "boolean"]

  private static let percentilePattern =
    "^[pP](?=[0-9.]*[1-9])0*(100(\\.0+)?|[0-9]{1,2}(\\.[0-9]+)?)$"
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

extension JSONObject {
  /// Appends members whose keys are known not to exist yet.
  fileprivate mutating func append(_ other: JSONObject) {
    for member in other.members { append(member.key, member.value) }
  }
}
