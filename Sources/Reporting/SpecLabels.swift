import Analysis
import Expressions
import JSONDocument

/// The labels of a spec: keys that change which rules apply but not how the system behaves.
enum SpecLabels {
  /// Lists each label with the subjects whose findings the label can affect. A value of `null`
  /// means all subjects.
  static func json(_ analysis: Analysis) -> [JSONValue] {
    func label(_ fact: String, _ value: String?, _ subjects: [String]?) -> JSONValue {
      [
        "fact": .string(fact), "value": value.map { .string($0) } ?? .null,
        "subjects": subjects.map { .array($0.map { .string($0) }) } ?? .null,
      ]
    }
    func label(_ key: String, of subject: Subject, related: [String]) -> JSONValue {
      var value: String?
      if case .string(let text)? = subject.record[key] { value = text }
      var seen: Set<String> = []
      let names = ([subject.name] + related.flatMap(subject.names)).filter {
        seen.insert($0).inserted
      }
      return label("\(subject.record.path).\(key)", value, names)
    }
    let stage = analysis.description.system.value.stage?.value.rawValue
    return [label("system.stage", stage, nil)]
      + analysis.facts.all(.store).map { label("role", of: $0, related: ["data", "operations"]) }
      + analysis.facts.all(.data).map {
        label("class", of: $0, related: ["stores", "readers", "writers"])
      }
  }
}
