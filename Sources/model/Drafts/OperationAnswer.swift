import SystemGraph
import YAMLDocument

/// An answer that says what an operation does, such as `updates stock, orders and calls cards`.
struct OperationAnswer {
  /// The verb for each kind of access to data.
  private static let kinds = [
    "reads": "read", "writes": "write", "updates": "read-write", "deletes": "delete",
    "appends": "append", "increments": "increment",
  ]

  private var clauses: [(verb: String, name: String)] = []

  static func verb(for kind: String) -> String { kinds.first { $0.value == kind }?.key ?? "writes" }

  /// Parses an answer, in which a verb applies to the names after it. Fails for any other words.
  ///
  /// - Parameters:
  ///   - verb: The verb for names that follow none.
  ///   - names: The names that are known, which can have several words.
  init?(_ text: String, verb: String, names: [String]) {
    let vocabulary = DraftVocabulary.shared
    let phrases = text.replacing(#/ (?:and then|and|then) /#, with: ",").listed.map {
      $0.split(separator: " ").map(String.init)
    }
    var (verbs, isOpen) = ([verb], false)
    for var words in phrases {
      if !names.contains(words.joined(separator: " ")),
        let verb = vocabulary.lookUp(words[0], in: "actions")
      {
        // In `reads and writes orders`, both verbs apply.
        verbs = (isOpen ? verbs : []) + [verb]
        words.removeFirst()
      }
      isOpen = words.isEmpty
      if isOpen { continue }
      let name =
        (words.dropLast().drop { vocabulary.isListed($0, in: "articles") } + words.suffix(1))
        .joined(separator: " ")
      guard !name.contains(" ") || names.contains(name), name != DraftQuestion.nothing else {
        return nil
      }
      clauses += verbs.map { ($0, name) }
    }
    guard !clauses.isEmpty, !isOpen else { return nil }
  }

  /// The keys of the operation, and the items and third parties that the spec does not have yet.
  ///
  /// - Parameters:
  ///   - itemKeys: The keys of a new item.
  ///   - broker: The store that carries events, if there is only one.
  func edits(for operation: String, in spec: YAMLValue, itemKeys: YAMLValue, broker: String?)
    -> [DraftEdit]
  {
    var (keys, declarations): (YAMLValue, [DraftEdit]) = ([:], [])
    func add(_ name: String, _ details: YAMLValue, to key: String) {
      let old = spec["operations", operation, key] ?? [:]
      let entries = keys[key] ?? .map(old.entries + old.names.map { .init($0, [:]) })
      keys[key] = entries.filled([name: details])
    }
    for (verb, name) in clauses {
      if let kind = Self.kinds[verb] {
        for edit in DraftReader.accesses(kind, of: [name], by: operation) {
          add(name, edit.value[name] ?? [:], to: edit.path[2])
        }
        declarations.append(DraftEdit(["data", name], itemKeys, isDeclaration: true))
      } else if verb == "calls" {
        add(name, [:], to: verb)
        declarations.append(
          DraftEdit(["services", name], ["external": "true"], isDeclaration: true))
      } else {
        let store = spec["stores"]?.keys.first { name == "\($0)-message" } ?? broker
        add(name, [verb == "publishes" ? "to" : "from": store.map(YAMLValue.text)], to: verb)
      }
    }
    return keys.entries.map { entry in
      let isList = entry.value.entries.allSatisfy(\.value.keys.isEmpty)
      return DraftEdit(
        ["operations", operation, entry.key], isList ? .texts(entry.value.keys) : entry.value)
    } + declarations.groups(by: \.path).map { $0[0] }.filter { spec[at: $0.path] == nil }
  }
}
