/// A template together with its parameter values. Its contents are evaluated lazily.
final class Stack {
  /// The state that a stack shares with its nested stacks.
  final class Run {
    let templates: [String: Template]
    let budget = EvaluationBudget()
    /// Parameters of the root stack that were read but have no value.
    var unsetParameters: Set<String> = []

    init(templates: [String: Template]) { self.templates = templates }
  }

  let template: Template
  let run: Run
  /// The prefix for the logical IDs of a nested stack, such as `Database.`.
  let prefix: String
  private let depth: Int
  private let input: (String) -> Attribute?
  private let memo = ValueCache()
  private var children: [String: Stack] = [:]

  init(
    _ template: Template, run: Run, prefix: String, depth: Int,
    input: @escaping (String) -> Attribute?
  ) {
    self.template = template
    self.run = run
    self.prefix = prefix
    self.depth = depth
    self.input = input
  }

  /// Returns the stack's resources. If a resource's condition is unknown, all of its attributes are
  /// unknown too.
  func resources(scope: String, isCertain: Bool = true) -> [Resource] {
    template.resources.flatMap { name, resource -> [Resource] in
      let isOpen = resource.entries?.contains { $0.key.hasPrefix("${") } == true
      let exists =
        isOpen ? nil : resource["Condition"].isNull ? true : condition(resource["Condition"])
      guard exists != false, let kind = resource["Type"].text, run.budget.spend(10),
        let span = resource.span
      else { return [] }
      if let child = child(name) {
        return child.resources(scope: scope, isCertain: isCertain && exists == true)
      }
      var declared = Resource(
        kind: kind, name: prefix + name, scope: scope, span: span, attributes: .unknown)
      guard isCertain, exists == true else {
        return ServerlessApplicationModel.expand(declared, globals: .null)
      }
      let properties = value(resource["Properties"])
      if !properties.isUnknown {
        let policy = ("DeletionPolicy", value(resource["DeletionPolicy"]))
        let entries = (properties.entries ?? []).filter { $0.key != policy.0 } + [policy]
        declared.attributes = Attribute(.map(entries), at: span)
      }
      return ServerlessApplicationModel.expand(
        declared, globals: memo.value("Globals") { value(template.globals) })
    }
  }

  /// The nested stack with this logical ID, if its template is among the scanned files.
  func child(_ name: String) -> Stack? {
    if let child = children[name] { return child }
    guard let resource = template["Resources", name], depth < EvaluationBudget.maximumModuleDepth,
      let nested = template.nestedPath(of: resource).flatMap({ run.templates[$0] }),
      run.budget.spend(50)
    else { return nil }
    children[name] = Stack(nested, run: run, prefix: "\(prefix)\(name).", depth: depth + 1) {
      [unowned self] parameter in
      let given = value(resource["Properties"]["Parameters"][parameter])
      return given.isNull ? nil : given
    }
    return children[name]
  }

  /// Returns the value of a parameter. A `NoEcho` parameter is treated as unknown, so that its
  /// value cannot appear in any output.
  func parameter(_ name: String) -> Attribute? {
    guard let declaration = template["Parameters", name] else { return nil }
    return memo.value("parameter " + name) {
      let type = declaration["Type"].text ?? ""
      guard declaration["NoEcho"].bool != true, !type.hasPrefix("AWS::SSM::") else {
        return .unknown
      }
      var value = input(name) ?? declaration["Default"]
      if value.isNull, let allowed = declaration["AllowedValues"].items, allowed.count == 1 {
        value = allowed[0]
      }
      if value.isNull, depth == 0 { run.unsetParameters.insert(name) }
      guard !value.isNull, !self.value(value).isUnknown else { return .unknown }
      guard type.contains("List"), let text = value.text else { return value }
      return .of(
        text.split(separator: ",").map { Attribute.of(String($0.drop { $0 == " " })) })
    }
  }

  func condition(_ name: Attribute) -> Bool? {
    guard let name = name.text, let definition = template["Conditions", name] else { return nil }
    return memo.value("condition " + name) { value(definition) }.bool
  }

  func output(_ name: String) -> Attribute {
    memo.value("output " + name) {
      template["Outputs", name].map { value($0["Value"]) } ?? .unknown
    }
  }
}
