import Diagnostics
import SystemModel
import YAMLDocument

/// Reads the answers of a use into figures, and reports those that are missing or invalid.
struct AnswerReader {
  let spec: SystemDescription
  var reader: DescriptionReader
  /// The questions that got their default, with its notation.
  private(set) var defaults: [(name: String, value: String)] = []

  /// The most entries of a list, which bounds the size of a protocol.
  private static let listLimit = 20

  init(spec: SystemDescription, reader: DescriptionReader) {
    self.spec = spec
    self.reader = reader
  }

  /// - Parameters:
  ///   - owner: What has the questions, for messages.
  ///   - span: Where a missing answer is reported.
  mutating func figures(
    _ pairs: [YAMLPair], for parameters: [Blueprint.Parameter], of owner: String,
    at span: SourceSpan
  ) -> [String: Figure] {
    let stated = index(pairs, for: parameters, of: owner)
    var figures: [String: Figure] = [:]
    for parameter in parameters {
      let unmet = parameter.unmetCondition { name in
        stated[name].map { $0.value.scalarText?.lowercased() ?? "" }
          ?? parameters.first { $0.name == name }?.defaultValue
      }
      figures[parameter.name] = parameter.unanswered
      if let pair = stated[parameter.name] {
        if let unmet {
          reader.report(
            "`\(parameter.name)` applies only \(unmet)", at: pair.key.span,
            help: "use the blueprint \(unmet), or turn this key into a comment")
        }
        reader.enter(parameter.name, at: pair.key.span)
        figures[parameter.name] = figure(pair.value, for: parameter) ?? parameter.unanswered
      } else if unmet == nil, let text = parameter.defaultValue {
        defaults.append((parameter.name, text))
        figures[parameter.name] = figure(
          YAMLNode(content: .scalar(text, .plain), span: span), for: parameter)
      } else if unmet == nil, parameter.isRequired {
        let example = parameter.example.map { " For example, `\(parameter.name): \($0)`." } ?? ""
        reader.report(
          "\(owner) needs `\(parameter.name)`", at: span, help: parameter.question + example)
      }
    }
    return figures
  }

  private mutating func index(
    _ pairs: [YAMLPair], for parameters: [Blueprint.Parameter], of owner: String
  ) -> [String: YAMLPair] {
    let names = parameters.map(\.name)
    var stated: [String: YAMLPair] = [:]
    for pair in pairs where !pair.value.isNull {
      let name = Blueprint.Parameter.name(written: pair.key.scalarText ?? "")
      if !names.contains(name) {
        let nearest = Spelling.nearest(to: name, among: names).flatMap { near in
          parameters.first { $0.name == near }
        }
        reader.report(
          "unknown key `\(name.prefix(60))` in \(owner)", at: pair.key.span,
          help: nearest.map { "did you mean `\($0.name)`? \($0.question)" }
            ?? "it accepts \(names.joined(separator: ", "))")
      } else if stated.updateValue(pair, forKey: name) != nil {
        reader.report("`\(name)` is specified twice", at: pair.key.span, help: "keep one of them")
      }
    }
    return stated
  }

  private mutating func figure(_ node: YAMLNode, for parameter: Blueprint.Parameter) -> Figure? {
    let word = node.scalarText?.lowercased().replacing("_", with: "-").replacing(" ", with: "-")
    if let word, parameter.values.contains(word) { return .choice(word, among: parameter.values) }
    switch parameter.kind {
    case .time:
      return Duration.read(node, by: &reader).flatMap {
        quantity($0.inSeconds, .time, node, parameter)
      }
    case .rate:
      return Rate.read(node, by: &reader).flatMap { quantity($0.perSecond, .rate, node, parameter) }
    case .count:
      return Int.read(node, by: &reader).flatMap { quantity(Double($0), .number, node, parameter) }
    case .number:
      return Double.read(node, by: &reader).flatMap { quantity($0, .number, node, parameter) }
    case .size:
      return ByteCount.read(node, by: &reader).flatMap {
        quantity(Double($0.bytes), .bytes, node, parameter)
      }
    case .percent: return Percentage.read(node, by: &reader).map { .number($0.fraction, .percent) }
    case .flag: return Bool.read(node, by: &reader).map(Figure.flag)
    case .text: return String.read(node, by: &reader).map(Figure.text)
    case .choice:
      reader.report(
        "`\(parameter.name)` must be one of \(parameter.values.joined(separator: ", "))",
        at: node.span,
        help: parameter.question)
      return nil
    case .service:
      return ServiceName.read(node, by: &reader).map { SpecFigures(spec: spec).service($0.text) }
    case .data:
      return .list(
        items(of: node).compactMap { DataName.read($0, by: &reader) }.map { .text($0.text) })
    case .triggers:
      return .list(items(of: node).compactMap { String.read($0, by: &reader) }.map(Figure.text))
    case .list:
      let entries = items(of: node).enumerated().compactMap { index, item -> Figure? in
        let owner = "an entry of `\(parameter.name)`"
        guard let pairs = item.pairs else {
          reader.report(
            "\(owner) must be a map", at: item.span,
            help: parameter.example.map { "for example, \($0)" })
          return nil
        }
        let known = defaults
        defer { defaults = known }
        let fields = figures(pairs, for: parameter.fields, of: owner, at: item.span)
        return .map(fields.merging(["position": .number(Double(index + 1), .number)]) { $1 })
      }
      return .list(entries)
    }
  }

  private mutating func quantity(
    _ value: Double, _ unit: Figure.Unit, _ node: YAMLNode, _ parameter: Blueprint.Parameter
  ) -> Figure? {
    if value >= (unit == .time ? 0.001 : 1e-9) || value == 0 && parameter.acceptsZero {
      return .number(value, unit)
    }
    reader.report(
      "`\(parameter.name)` must be more than zero", at: node.span,
      help: parameter.isRequired ? parameter.question : "omit it if it does not apply")
    return nil
  }

  private mutating func items(of node: YAMLNode) -> [YAMLNode] {
    let items = node.items ?? [node]
    guard (1...Self.listLimit).contains(items.count) else {
      reader.report("this list must have 1 to \(Self.listLimit) entries", at: node.span)
      return []
    }
    return items
  }
}

extension Blueprint.Parameter {
  /// The name that a key stands for, in any letter case and with either separator.
  package static func name(written key: String) -> String {
    key.lowercased().replacing("-", with: "_")
  }

  /// The figure if there is no answer.
  fileprivate var unanswered: Figure {
    switch kind {
    case .flag: .flag(false)
    case .choice: .choice("", among: values)
    case .data, .triggers, .list: .list([])
    default: .absent
    }
  }

  /// The first condition that does not hold, as a phrase that follows "only".
  ///
  /// - Parameter answer: The text of the answer to another question, if it has one.
  package func unmetCondition(_ answer: (String) -> String?) -> String? {
    conditions.compactMap { condition -> String? in
      let parts = condition.drop { $0 == "!" }.split(separator: "=").map(String.init)
      let text = answer(parts[0]).flatMap { ["false", "no", "off"].contains($0) ? nil : $0 }
      let holds = parts.count > 1 ? text?.replacing("_", with: "-") == parts[1] : text != nil
      let isNegated = condition.hasPrefix("!")
      return holds != isNegated
        ? nil : "\(isNegated ? "without" : "with") `\(parts.joined(separator: ": "))`"
    }.first
  }
}
