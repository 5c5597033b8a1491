import YAMLDocument

@testable import SystemModel

/// The declaration of a key, at the first path that leads to it.
struct SpecKey {
  let path: String
  let field: FieldDescriptor

  static let all: [SpecKey] = {
    var keys: [SpecKey] = []
    var seen: Set<String> = []
    func collect(_ syntax: Syntax, at path: String) {
      switch syntax {
      case .list(let item, _): collect(item, at: path + "[]")
      case .map(let item): collect(item, at: path + ".NAME")
      case .either(let forms): for form in forms { collect(form, at: path) }
      case .record(let record):
        for field in record.fields where !field.isDerived && seen.insert(field.id).inserted {
          let path = path.isEmpty ? field.key : "\(path).\(field.key)"
          keys.append(SpecKey(path: path, field: field))
          collect(field.syntax, at: path)
        }
      default: break
      }
    }
    collect(SystemDescription.syntax, at: "")
    return keys
  }()

  /// The spec without this key, and with each extreme value of it.
  func variants(of spec: YAMLNode) -> [YAMLNode] {
    ([nil] + field.syntax.extremes).map { text in
      spec.editingKeys { other, value in
        other.key != field.key || other.doc != field.doc
          ? value : text.map { YAMLNode(content: .scalar($0, .plain), span: value.span) }
      }
    }
  }
}

extension Syntax {
  fileprivate var extremes: [String] {
    switch self {
    case .boolean: ["true", "false"]
    case .integer, .number: ["1", "900"]
    case .words(let words): words
    case .quantity(.duration, _): ["1ms", "30d"]
    case .quantity(.rate, _): ["1/h", "900k/s"]
    case .quantity(.size, _): ["1B", "90TB"]
    case .quantity(.percentage, _): ["1%", "99%"]
    case .text: ["memcached"]
    case .list(let item, _): item.extremes
    case .either(let forms): forms.flatMap(\.extremes)
    default: []
    }
  }
}

extension YAMLNode {
  /// Replaces or removes the value of each key. The remaining nodes keep their locations.
  func editingKeys(
    as syntax: Syntax = SystemDescription.syntax, _ edit: (FieldDescriptor, YAMLNode) -> YAMLNode?
  ) -> YAMLNode {
    let edited: Content
    switch (syntax, content) {
    case (.either(let forms), _): return forms.reduce(self) { $0.editingKeys(as: $1, edit) }
    case (.list(let item, _), .sequence(let items)):
      edited = .sequence(items.map { $0.editingKeys(as: item, edit) })
    case (.map(let item), .mapping(let pairs)):
      edited = .mapping(
        pairs.map { YAMLPair(key: $0.key, value: $0.value.editingKeys(as: item, edit)) })
    case (.record(let record), .mapping(let pairs)):
      edited = .mapping(
        pairs.compactMap { pair in
          guard let field = record.fields.first(where: { pair.isNamed($0.key) }) else {
            return pair
          }
          return edit(field, pair.value).map {
            YAMLPair(key: pair.key, value: $0.editingKeys(as: field.syntax, edit))
          }
        })
    default: return self
    }
    return YAMLNode(content: edited, span: span)
  }

  /// Adds the sections of another spec that this one lacks.
  func merging(_ other: YAMLNode) -> YAMLNode {
    let added = (other.pairs ?? []).filter { pair in
      if case .scalar(let key, _) = pair.key.content { self[key] == nil } else { false }
    }
    return YAMLNode(content: .mapping((pairs ?? []) + added), span: span)
  }
}

extension FieldDescriptor {
  /// Identifies the declaration, which several records can share.
  var id: String { "\(key) \(doc)" }
}
