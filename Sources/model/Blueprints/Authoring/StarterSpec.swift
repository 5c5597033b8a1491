import SystemModel
import TextFormatting
import YAMLDocument

/// A first spec for some blueprints, with each question as a comment.
package struct StarterSpec {
  package struct Question: Sendable {
    /// The keys that lead to the answer.
    package let path: [String]
    package let text: String
    /// A value in the notation of a spec.
    package let example: String
  }

  private static let width = 118
  private static let general = [
    Question(path: ["system", "name"], text: "What is the system called?", example: "My system"),
    Question(path: ["team", "engineers"], text: "How many engineers build it?", example: "5"),
    Question(
      path: ["team", "operators"], text: "How many people can run database servers?", example: "0"),
    Question(
      path: ["requirements", "availability"], text: "Which share of the requests must succeed?",
      example: "99.9%"),
    Question(
      path: ["requirements", "survive"],
      text: "What is the largest failure that it must survive: a node, a zone or a region?",
      example: "zone"),
    Question(
      path: ["requirements", "data_loss"],
      text: "How much acknowledged data may that failure lose: none, or a time such as 1m?",
      example: "none"),
  ]
  private static let exampleRegions = ["aws:us-east-1", "aws:eu-west-1", "aws:ap-southeast-2"]

  private let uses: [(name: String, blueprint: Blueprint)]
  /// What the user has answered, by path. An empty answer leaves the key out.
  package var answers: [[String]: String] = [:]

  package init(_ blueprints: [Blueprint]) {
    uses = blueprints.enumerated().map { index, blueprint in
      let earlier = blueprints[..<index].count { $0.useName == blueprint.useName }
      return (blueprint.useName + (earlier == 0 ? "" : "-\(earlier + 1)"), blueprint)
    }
  }

  /// The questions about the whole system.
  private var common: [Question] {
    let regions = Self.exampleRegions.prefix(uses.map(\.blueprint.exampleRegions).max() ?? 1)
    return Self.general + [
      Question(
        path: ["topology", "regions"],
        text: "In which cloud regions may it run? For your own hardware, write `own`.",
        example: regions.joined(separator: ", "))
    ]
  }

  /// The questions whose answers the spec has. An answer can add or remove later ones.
  package var questions: [Question] {
    common + uses.indices.flatMap { entries(ofUse: $0).filter(\.isActive).map(\.question) }
  }

  /// Whether the user can leave a question without an answer.
  package func isOptional(_ question: Question) -> Bool {
    uses.indices.flatMap(entries).contains {
      $0.question.path == question.path && !$0.parameter.isRequired
    }
  }

  private func value(of question: Question) -> String { answers[question.path] ?? question.example }

  private func entries(ofUse index: Int) -> [(
    parameter: Blueprint.Parameter, question: Question, isActive: Bool
  )] {
    let (name, blueprint) = uses[index]
    let event = uses[..<index].last { !$0.blueprint.events.isEmpty }.map {
      "\($0.name).\($0.blueprint.events[0].name)"
    }
    var stated: [String: String] = [:]
    return blueprint.parameters.map { parameter in
      let isJoint = parameter.kind == .triggers && event != nil
      let question = Question(
        path: ["uses", name, parameter.name], text: parameter.question,
        example: (isJoint ? event : parameter.example) ?? "")
      let unmet = parameter.unmetCondition { name in
        stated[name] ?? blueprint.parameters.first { $0.name == name }?.defaultValue
      }
      // The source of the events gives the load.
      let isDerived =
        ["rate", "per_day"].contains(parameter.name) && !parameter.isRequired && event != nil
        && blueprint.parameters.contains { $0.kind == .triggers }
        && answers[["uses", name, "after"]] != ""
      let isActive =
        (parameter.isInStarter && !isDerived || isJoint) && unmet == nil
        && !value(of: question).isEmpty
      if isActive { stated[parameter.name] = value(of: question) }
      return (parameter, question, isActive)
    }
  }

  // MARK: Text

  package var text: String {
    let names = English.list(uses.map { "`\($0.blueprint.name)`" })
    var lines = Self.comment(
      "A new system with \(names). Replace the example values, and uncomment the lines that apply. "
        + "`dsdesign analyze` then prints the design, and `dsdesign test` runs its protocol.",
      indent: 0)
    lines.append("dsdesign: 1")
    for (index, question) in common.enumerated() {
      if index == 0 || common[index - 1].path[0] != question.path[0] {
        lines.append("\(question.path[0]):")
      }
      lines += Self.comment(question.text, indent: 2)
      switch question.path[1] {
      case "regions": lines += ["  regions:"] + Self.regions(value(of: question))
      case "name":
        lines += ["  name: \(YAMLText.scalar(value(of: question)))", "  stage: greenfield"]
      default: lines.append("  \(question.path[1]): \(value(of: question))")
      }
    }
    lines += declarations + ["", "uses:"] + uses.indices.flatMap(self.lines(ofUse:)) + unconfirmed
    return lines.map { $0 + "\n" }.joined()
  }

  private func lines(ofUse index: Int) -> [String] {
    let (name, blueprint) = uses[index]
    let head =
      Self.comment(blueprint.purpose ?? "", indent: 2) + [
        "  \(name):", "    blueprint: \(blueprint.name)",
      ]
    let all = entries(ofUse: index)
    return (index == 0 ? [] : [""]) + head
      + (all.filter(\.isActive) + all.filter { !$0.isActive }).flatMap {
        parameter, question, isActive in
        let line = "\(parameter.name): \(isActive ? value(of: question) : question.example)"
        return Self.comment(question.text, indent: 4) + ["    \(isActive ? "" : "# ")\(line)"]
      }
  }

  /// The services and data that the answers name.
  private var declarations: [String] {
    var declared: YAMLValue = [:]
    for entry in uses.indices.flatMap(entries) where entry.isActive {
      let answer = StarterSpec.parse(value(of: entry.question))
      let lists = entry.parameter.fields.flatMap { field in
        answer.items.compactMap { $0[field.name] }.map { (field, $0) }
      }
      for (parameter, value) in [(entry.parameter, answer)] + lists {
        guard let keys = parameter.declaration else { continue }
        for name in (value.items + [value]).compactMap(\.text) {
          declared[parameter.kind == .data ? "data" : "services", name] = StarterSpec.parse(keys)
        }
      }
    }
    let advice = [
      "services":
        "Correct these from each service's documentation, and add its `rate_limit` and `availability`.",
      "data": "Your own data. Add the operations that use it under `operations`.",
    ]
    return declared.entries.flatMap { section in
      [""] + Self.comment(advice[section.key] ?? "", indent: 0) + ["\(section.key):"]
        + section.value.entries.map { "  \(YAMLText.scalar($0.key)): \(YAMLText.flow($0.value))" }
    }
  }

  private var unconfirmed: [String] {
    let examples = questions.filter { answers[$0.path] == nil && $0.path[0] != "system" }
    let declared =
      StarterSpec.parse(declarations.joined(separator: "\n"))["services"]?.entries ?? []
    let values =
      examples.flatMap { question -> [([String], String)] in
        guard question.path[1] == "regions" else { return [(question.path, question.example)] }
        return Self.providers(question.example).map {
          (question.path + [Self.regionName($0), "provider"], $0)
        }
      } + declared.map { (["services", $0.key], YAMLText.flow($0.value)) }
    guard !values.isEmpty else { return [] }
    return [""]
      + Self.comment(
        "The report lists each of these example values as an assumption, until you change it above or delete it here.",
        indent: 0) + ["unconfirmed:"]
      + values.map { "  \(YAMLText.scalar($0.joined(separator: "."))): \(YAMLText.scalar($1))" }
  }

  private static func providers(_ answer: String) -> [String] {
    answer.split { ", []".contains($0) }.map(String.init)
  }

  private static func regions(_ answer: String) -> [String] {
    providers(answer).map { provider in
      let cloud =
        provider.contains(":") || provider == "own"
        ? ", provider: \(YAMLText.scalar(provider))" : ""
      return "    \(YAMLText.scalar(regionName(provider))): {zones: [a, b, c]\(cloud)}"
    }
  }

  private static func regionName(_ provider: String) -> String {
    String(provider.split(separator: ":").last ?? "")
  }

  private static func comment(_ text: String, indent: Int) -> [String] {
    text.wrapped(to: width - indent - 2).map { String(repeating: " ", count: indent) + "# " + $0 }
  }

  private static func parse(_ text: String) -> YAMLValue {
    YAMLComposer.compose(.init(name: "", text: text)).root.map(YAMLValue.init) ?? [:]
  }
}

extension SystemDescription {
  /// The example values under `unconfirmed` that the spec still has, each with its path.
  package func unconfirmedValues(in tree: SpecTree) -> [(path: [String], value: String)] {
    unconfirmed.compactMap { entry in
      let path = entry.name.split(separator: ".").map(String.init)
      guard path.count > 1 else { return nil }
      let start = tree.rest[path[0], path[1]] ?? tree[path[0]][path[1]]
      let value = path.dropFirst(2).reduce(Optional(start)) { $0?[$1] }
      let text = value.map { $0.text ?? YAMLText.flow($0) }
      return text == entry.value ? (path, entry.value) : nil
    }
  }
}
