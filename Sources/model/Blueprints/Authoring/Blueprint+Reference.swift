import JSONDocument
import SystemModel

extension Blueprint {
  /// The entries that the load templates can declare, without the name of the use.
  package var entryNames: [String] {
    let texts = ([self] + parts.map(\.part)).compactMap { $0.templates["load"] }.map {
      String(decoding: $0.bytes, as: UTF8.self)
    }
    let names = texts.flatMap { $0.matches(of: /\n  \{\{name\}\}([.\w-]*):/) }.map { String($0.1) }
    return Set(names).sorted()
  }

  /// A JSON Schema that describes the answers of a use, if it names this blueprint.
  package var jsonSchema: JSONValue {
    let common = BlueprintUse.fields.map { (key: $0.key, value: JSONValue.bool(true)) }
    return [
      "if": ["required": ["blueprint"], "properties": ["blueprint": ["const": .string(name)]]],
      "then": Self.jsonSchema(of: parameters, with: common),
    ]
  }

  private static func jsonSchema(
    of parameters: [Parameter], with others: [(key: String, value: JSONValue)] = []
  )
    -> JSONValue
  {
    let own = parameters.map { parameter -> (key: String, value: JSONValue) in
      var schema: JSONObject = ["description": .string(parameter.question)]
      let offered =
        parameter.kind == .flag ? [true, false] : parameter.values.map(JSONValue.string)
      if !offered.isEmpty { schema["examples"] = .array(offered) }
      if parameter.kind == .list { schema["items"] = jsonSchema(of: parameter.fields) }
      return (parameter.name, .object(schema))
    }
    // Keys in capitals or with hyphens are valid too, and only dsdesign can check those.
    return [
      "properties": .object(JSONObject(others + own)), "patternProperties": ["[A-Z$-]": true],
      "additionalProperties": false,
    ]
  }
}
