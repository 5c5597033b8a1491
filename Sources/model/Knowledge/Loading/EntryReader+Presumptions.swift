import Expressions
import Parallel
import YAMLDocument

extension EntryReader {
  /// Reads the impact statements, by category and kind of subject.
  func harms(_ node: YAMLNode) -> [String: [SubjectKind: Once<TextTemplate>]] {
    var harms: [String: [SubjectKind: Once<TextTemplate>]] = [:]
    for (category, key, value) in named(node, "the list of impacts") {
      categoriesUsed.append((category, key))
      for (_, key, text) in named(value, "a category's entry") {
        guard let kind = word(key, "subject", as: SubjectKind.self) else { continue }
        harms[category, default: [:]][kind] = parseLazily {
          $0.template(text, in: $0.scope(.findings, kind))
        }
      }
    }
    return harms
  }

  func weights(_ node: YAMLNode) -> FindingWeights {
    let fields = fields(
      node, of: "the weights file",
      known: ["harm", "rule", "severity", "stake", "pressing", "conceded", "less", "asked_of_all"],
      required: ["harm"])
    func numbers(_ key: String) -> [String: Int] {
      let pairs = fields[key].map { named($0, "a list of weights") } ?? []
      return Dictionary(
        pairs.compactMap { name, _, value in
          text(value, "a weight").flatMap { Int($0) }.map { (name, $0) }
        }, uniquingKeysWith: { $1 })
    }
    categoriesUsed += fields["harm"].map { named($0, "harm").map { ($0.name, $0.key) } } ?? []
    var weights = FindingWeights()
    weights.harm = numbers("harm")
    weights.rule = numbers("rule")
    weights.askedOfAll = texts(fields["asked_of_all"], "asked_of_all").compactMap(\.scalarText)
    weights.severity = numbers("severity")
    weights.stake = numbers("stake")
    weights.pressing = text(fields["pressing"], "a weight").flatMap { Int($0) } ?? 0
    weights.conceded = text(fields["conceded"], "a weight").flatMap { Int($0) } ?? 0
    weights.less = numbers("less")
    return weights
  }

  func presumptions(_ node: YAMLNode) -> [Presumption] {
    named(node, "the list of presumptions").compactMap { id, _, value in
      let known = ["does", "without", "settled_by", "missing"]
      let fields = fields(value, of: "a presumption", known: known + ["ask"], required: known)
      guard let without = fields["without"], let does = text(fields["does"], "does"),
        let settledBy = text(fields["settled_by"], "settled_by"),
        let likelihood = word(fields["missing"], "likelihood", as: Presumption.Likelihood.self)
      else { return nil }
      return Presumption(
        id: id, fields: named(without, "'without'").compactMap(presumed),
        does: does, settledBy: settledBy,
        question: text(fields["ask"], "ask") ?? "Already handled?",
        likelihood: likelihood)
    }
  }

  /// Reads the value to assume for a field if a protection is missing, such as `operation.guard:
  /// none`.
  private func presumed(
    _ path: String, _ key: YAMLNode, _ value: YAMLNode
  ) -> (field: FieldReference, value: Value)? {
    let kind = SubjectKind(rawValue: String(path.prefix { $0 != "." })) ?? .system
    guard
      let field = field(at: path, node: key, in: scope(.findings, kind), throughLists: true),
      let text = text(value, "a value")
    else { return nil }
    switch field.type.fields[field.place].type {
    case .bool: return (field, .bool(text == "true"))
    case .int: return Int64(text).map { (field, .int($0)) }
    case .duration: return SettingType.duration(text).map { (field, .duration($0)) }
    default: return (field, .string(text))
    }
  }
}
