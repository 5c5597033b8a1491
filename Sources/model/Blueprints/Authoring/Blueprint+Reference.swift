import JSONDocument
import Markup
import SystemModel

extension Blueprint {
  /// The handbook page, as Markdown.
  package var page: String {
    func list(_ title: String, _ items: [String]) -> String? {
      items.isEmpty ? nil : "## \(title)\n\n" + items.map { "- \($0)" }.joined(separator: "\n")
    }
    let keys = parameters.flatMap { parameter in
      [parameter.line] + parameter.fields.map { "In each entry of `\(parameter.name)`, " + $0.line }
    }
    let common = BlueprintUse.fields.dropFirst().map { "`\($0.key)`" }.joined(separator: ", ")
    let blocks = [
      "# Blueprint: \(name)", purpose, list("It fits", fits), list("It does not fit", doesNotFit),
      instead.map { "## When not to build it\n\n\($0)" }, list("Questions", keys),
      "Any use can also have \(common). `dsdesign init \(name)` writes a first spec.",
      entryNames.isEmpty
        ? nil
        : "## Data and operations\n\nDepending on its answers, a use has \(entryNames.map { "`USE\($0)`" }.joined(separator: ", ")).",
      list("Events", events.map { "`USE.\($0.name)`: \($0.meaning)" }),
    ]
    return blocks.compactMap(\.self).joined(separator: "\n\n") + "\n"
  }

  /// The entries that the load templates can declare, without the name of the use.
  private var entryNames: [String] {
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

extension Blueprint.Parameter {
  /// The key, its question and how to answer it, as Markdown.
  package var line: String {
    let conditions = self.conditions.map {
      "\($0.hasPrefix("!") ? "without" : "with") `\($0.drop { $0 == "!" }.replacing("=", with: ": "))`"
    }
    let status =
      [isRequired ? "required" : conditions.isEmpty ? nil : "only"].compactMap(\.self) + conditions
    let value =
      defaultValue.map { "The default is \(MarkdownText.code($0))." }
      ?? example.map { "For example, \(MarkdownText.code($0))." }
    let head = "`\(name)`" + (status.isEmpty ? ":" : " (\(status.joined(separator: " "))):")
    return [head, question, value].compactMap(\.self).joined(separator: " ")
  }
}
