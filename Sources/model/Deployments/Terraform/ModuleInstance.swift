/// A module together with its variable values. Its contents are evaluated lazily.
final class ModuleInstance: TerraformObject {
  unowned let run: TerraformRun
  let module: TerraformModule
  /// The address prefix of the module's resources, such as `module.db[0].`.
  let prefix: String
  /// The folder of the root module, against which relative file names are resolved.
  let rootFolder: String
  /// False if the module may not exist because its `count` or `for_each` is unresolved.
  private(set) var isCertain = true
  private let depth: Int
  private let input: (String) -> Attribute?
  private let memo = ValueCache()
  /// The full addresses of the instances of each block that has been expanded.
  private var instances: [String: [String]] = [:]

  init(
    _ module: TerraformModule, run: TerraformRun, prefix: String, parent: ModuleInstance? = nil,
    input: @escaping (String) -> Attribute?
  ) {
    self.module = module
    self.run = run
    self.prefix = prefix
    self.input = input
    rootFolder = parent?.rootFolder ?? module.folder
    depth = parent.map { $0.depth + 1 } ?? 0
  }

  var evaluator: TerraformEvaluator { TerraformEvaluator(module: self) }

  /// Returns the value of a variable. A sensitive variable is treated as unknown, so that its value
  /// cannot appear in any output.
  func variable(_ name: String) -> Attribute {
    memo.value("var." + name) {
      let declaration = module.variables[name]?.syntax.body ?? HCLBody()
      if case .bool(true) = declaration["sensitive"] { return .unknown }
      var given = input(name)
      if given?.isNull == true, case .bool(false) = declaration["nullable"] { given = nil }
      guard let value = given ?? declaration["default"].map(evaluator.value) else {
        if depth == 0 { run.unsetVariables.insert(name) }
        return .unknown
      }
      return declaration["type"].map { run.budget.bounded(evaluator.convert(value, to: $0)) }
        ?? value
    }
  }

  func local(_ name: String) -> Attribute {
    memo.value("local." + name) {
      module.locals[name].map { evaluator.value($0.syntax) } ?? .unknown
    }
  }

  func member(_ name: String) -> Attribute {
    memo.value("output." + name) {
      module.outputs[name]?.syntax.body["value"].map(evaluator.value) ?? .unknown
    }
  }

  func resources(scope: String) -> [Resource] {
    module.addresses.flatMap { address in
      _ = expand(address)
      return (instances[address] ?? []).flatMap { run.objects[$0]?.resources(scope: scope) ?? [] }
    }
  }

  /// The instances of a resource or module call: one reference, or a list or map of references.
  func expand(_ address: String) -> Attribute {
    memo.value("block." + address) {
      guard let block = module.blocks[address], run.budget.spend(10) else { return .unknown }
      func instance(_ suffix: String, _ bindings: [Attribute.Entry]) -> Attribute {
        let scope = TerraformEvaluator(module: self, bindings: bindings)
        return add(block, at: address, suffix: suffix, scope)
      }
      if let count = block.syntax.body["count"] {
        let value = evaluator.value(count)
        if let count = value.integer ?? value.bool.map({ $0 ? 1 : 0 }),
          (0...EvaluationBudget.maximumInstances).contains(count)
        {
          return .of(
            (0..<count).map {
              instance("[\($0)]", [("count", Attribute(.map([("index", Attribute.of($0))])))])
            })
        }
      } else if let collection = block.syntax.body["for_each"] {
        if let entries = keyed(evaluator.value(collection)),
          entries.count <= EvaluationBudget.maximumInstances
        {
          return Attribute(
            sorting: entries.enumerated().map { index, entry in
              let each = Attribute(
                .map([("key", Attribute.of(entry.key)), ("value", entry.value)]))
              return (entry.key, instance(Self.suffix(entry.key, index: index), [("each", each)]))
            })
        }
      } else {
        return instance("", [])
      }
      let unresolved = TerraformEvaluator(module: self, isCertain: false)
      _ = add(block, at: address, suffix: "", unresolved)
      return .unknown
    }
  }

  /// Returns the address suffix for a `for_each` key. A key that could be a connection string or a
  /// token is replaced with its index.
  static func suffix(_ key: String, index: Int) -> String {
    let isPlain = key.utf8.count <= 64 && !key.contains { "@=\"".contains($0) || $0 < " " }
    return isPlain ? "[\"\(key)\"]" : "[\(index)]"
  }

  private func keyed(_ collection: Attribute) -> [Attribute.Entry]? {
    guard let items = collection.items else { return collection.entries }
    let entries = items.compactMap { item in run.concrete(item).text.map { (key: $0, value: item) }
    }
    return entries.count == items.count ? Attribute(sorting: entries).entries : nil
  }

  private func add(
    _ block: TerraformModule.Declared<HCLBlock>, at address: String, suffix: String,
    _ scope: TerraformEvaluator
  ) -> Attribute {
    guard run.budget.spend(50) else { return .unknown }
    let name = prefix + address + suffix
    instances[address, default: []].append(name)
    if let called = module.localFolder(of: block.syntax).flatMap(run.module),
      depth < EvaluationBudget.maximumModuleDepth
    {
      let child = ModuleInstance(called, run: run, prefix: name + ".", parent: self) {
        block.syntax.body[$0].map(scope.value)
      }
      child.isCertain = isCertain && scope.isCertain
      run.objects[name] = child
    } else {
      run.objects[name] = ResourceInstance(block, address: name, scope: scope)
    }
    return Attribute(.reference(name))
  }
}
