import Blueprints
import Diagnostics
import JSONDocument
import Knowledge
import SystemModel
import YAMLDocument
import DSDesignKit

/// The spec's JSON Schema plus editor hints: a description of each enum value, the known products
/// and their settings, the parameters of each blueprint, and snippets. Only the blueprint
/// parameters add validation constraints.
///
/// `markdownDescription`, `enumDescriptions` and `defaultSnippets` are YAML language server
/// keywords, which validators ignore.
struct EditorSchema {
  let products: [Product]
  let blueprints: [Blueprint]
  private let hints = YAMLComposer.compose(
    SourceFile(name: "editor.yaml", text: BuiltIn.template("schema/editor.yaml"))
  ).root

  init(products: [Product], blueprints: [Blueprint]) {
    self.products = products
    self.blueprints = blueprints
  }

  var text: String {
    var schema = annotated(SystemModel.Schema.jsonSchemaObject(), of: SystemDescription.recordName)
    schema.change("$defs") { definitions in
      for member in definitions.members {
        definitions.change(member.key) { $0 = annotated($0, of: member.key) }
      }
      definitions.change(BlueprintUse.recordName) { use in
        let conditions = if case .array(let known)? = use["allOf"] { known } else { [JSONValue]() }
        use["allOf"] = .array(conditions + blueprints.map(\.jsonSchema))
        use.change("properties") {
          $0.change("blueprint") { $0["examples"] = .array(blueprints.map { .string($0.name) }) }
        }
      }
      definitions.change(Store.recordName) { store in
        store["allOf"] = .array(products.filter { !$0.settings.isEmpty }.map(settings))
        store.change("properties") { $0.change("product", suggestProducts) }
      }
    }
    return JSONWriter.text(.object(schema), pretty: true) + "\n"
  }

  private func annotated(_ schema: JSONObject, of record: String) -> JSONObject {
    var schema = schema
    schema.change("properties") { fields in
      for key in fields.members.map(\.key) {
        let words = self.enumValues(of: key, in: record)
        fields.change(key) { field in
          guard case .string(let doc)? = field["description"] else { return }
          let list = words.map { "\n- `\($0.word)`: \($0.meaning)" }.joined()
          field["markdownDescription"] = .string(list.isEmpty ? doc : doc + "\n" + list)
          if !words.isEmpty {
            field.addEnumDescriptions { word in words.first { $0.word == word }?.meaning }
          }
        }
      }
    }
    schema["defaultSnippets"] = (hints?["snippets"]?[record]).map { JSONValue($0) }
    return schema
  }

  /// Returns the allowed values of a field and their descriptions. If the field accepts a scalar as
  /// shorthand for a record, the values are those of the record's main field.
  private func enumValues(of key: String, in record: String) -> [(word: String, meaning: String)] {
    let field = SystemModel.Schema.record(named: record)?.fields.first { $0.key == key }
    let syntax =
      if case .either(let choices)? = field?.syntax { choices.first } else { field?.syntax }
    if case .record(let inner)? = syntax, let main = inner.mainField {
      return enumValues(of: main.key, in: inner.recordName)
    }
    return (hints?["words"]?["\(record).\(key)"]?.pairs ?? []).map {
      ($0.key.scalarText ?? "", $0.value.scalarText ?? "")
    }
  }

  /// Suggests the known products but still accepts any string.
  private func suggestProducts(_ field: inout JSONObject) {
    let known: JSONValue = [
      "enum": .array(
        (products.map(\.id) + StoreKind.allCases.map(\.rawValue) + ["custom"]).map(JSONValue.string)
      ),
      "enumDescriptions": .array(
        products.map { .string("\($0.name): \($0.kind)") }
          + StoreKind.allCases.map { .string($0.summary) } + [
            "Any other product. Declare its guarantees in the spec."
          ]),
    ]
    field["anyOf"] = [known, ["type": field["type"] ?? "string"]]
  }

  /// A conditional schema for the settings of a store that uses this product.
  private func settings(of product: Product) -> JSONValue {
    let names = JSONValue.array(([product.id] + product.otherNames).map { .string($0) })
    let settings = product.settings.map { setting in
      let standard = setting.defaultValue(in: nil)
      var schema: JSONObject = [
        "description": .string(setting.meaning + (standard.isEmpty ? "" : " Default: \(standard)."))
      ]
      let values =
        setting.values + setting.examples + (setting.type == .flag ? ["true", "false"] : [])
      let offered = values.filter { !$0.isEmpty }.map(JSONValue.init(plain:))
      if !offered.isEmpty { schema["examples"] = .array(offered) }
      return (key: setting.names[0], value: JSONValue.object(schema))
    }
    return [
      "if": ["required": ["product"], "properties": ["product": ["enum": names]]],
      "then": ["properties": ["settings": ["properties": .object(JSONObject(settings))]]],
    ]
  }
}

extension JSONObject {
  /// Modifies the member `key` if it is an object.
  fileprivate mutating func change(_ key: String, _ change: (inout JSONObject) -> Void) {
    guard case .object(var object)? = self[key] else { return }
    change(&object)
    self[key] = .object(object)
  }

  /// Adds `enumDescriptions` to each `enum`, including those nested in arrays and alternatives.
  fileprivate mutating func addEnumDescriptions(_ meaning: (String) -> String?) {
    if case .array(let words)? = self["enum"] {
      self["enumDescriptions"] = .array(
        words.map { word in
          guard case .string(let text) = word else { return "" }
          return .string(meaning(text) ?? "")
        })
    }
    for key in ["items", "additionalProperties"] { change(key) { $0.addEnumDescriptions(meaning) } }
    guard case .array(let choices)? = self["anyOf"] else { return }
    self["anyOf"] = .array(
      choices.map { choice in
        guard case .object(var object) = choice else { return choice }
        object.addEnumDescriptions(meaning)
        return .object(object)
      })
  }
}

extension JSONValue {
  /// Interprets `text` as a plain (unquoted) YAML scalar.
  fileprivate init(plain text: String) {
    self = Bool(text).map(JSONValue.bool) ?? Int64(text).map(JSONValue.int) ?? .string(text)
  }

  fileprivate init(_ node: YAMLNode) {
    switch node.content {
    case .scalar(let text, _): self.init(plain: text)
    case .sequence(let items): self = .array(items.map { JSONValue($0) })
    case .mapping(let pairs):
      self = .object(
        JSONObject(pairs.map { (key: $0.key.scalarText ?? "", value: JSONValue($0.value)) }))
    }
  }
}
