/// A `terragrunt.hcl` that deploys a module from the scanned files.
///
/// The unit's `inputs` and `locals` and the outputs of sibling units are evaluated. Calls to
/// Terragrunt's built-in functions evaluate to unknown.
struct TerragruntUnit {
  let configuration: TerraformFiles.File
  let module: TerraformModule

  var folder: String { FileTree.folder(of: configuration.file.path) }

  static func isConfiguration(_ path: String) -> Bool {
    FileTree.name(of: path) == "terragrunt.hcl"
  }

  /// The units, grouped by the folder that contains them.
  static func environments(in files: TerraformFiles) -> [(folder: String, units: [TerragruntUnit])]
  {
    let units = files.terragruntFiles.compactMap { file -> TerragruntUnit? in
      guard isConfiguration(file.file.path) else { return nil }
      let source = file.syntax.blocks.first { $0.type == "terraform" }?.body["source"]
      let folder = FileTree.folder(of: file.file.path)
      let modules = literals(in: source ?? .string(".")).compactMap {
        files.modules[FileTree.resolve($0, in: folder)]
      }
      return modules.count == 1 ? TerragruntUnit(configuration: file, module: modules[0]) : nil
    }
    return Dictionary(grouping: units) { FileTree.folder(of: $0.folder) }
      .sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
  }

  /// The string literals that a `source` can evaluate to. It is often a conditional that chooses
  /// between a released version and a local copy of the same module.
  private static func literals(in source: HCLExpression) -> [String] {
    switch source {
    case .string(let text): return [text]
    case .conditional(_, let first, let second): return literals(in: first) + literals(in: second)
    case .template(let parts):
      guard parts.count == 1, case .interpolation(let only) = parts[0] else { return [] }
      return literals(in: only)
    default: return []
    }
  }

  private static func address(ofUnitIn folder: String) -> String { "unit \(folder)" }

  /// Instantiates the unit's module. Its resources have names of the form `UNIT/ADDRESS`.
  func instance(run: TerraformRun, inputs: TerraformInputs) -> ModuleInstance {
    let dependencies = configuration.syntax.blocks.compactMap { block -> Attribute.Entry? in
      guard block.type == "dependency", let name = block.labels.first else { return nil }
      guard case .string(let path) = block.body["config_path"] else { return (name, .unknown) }
      let unit = Self.address(ofUnitIn: FileTree.resolve(path, in: folder))
      return (name, Attribute(.map([("outputs", Attribute(.reference(unit)))])))
    }
    let own = ModuleInstance(
      TerraformModule(folder: folder, files: [configuration]), run: run, prefix: ""
    ) {
      _ in .unknown
    }
    let expression = configuration.syntax["inputs"] ?? .object([])
    let memo = ValueCache()
    let prefix = folder.isEmpty ? "" : FileTree.name(of: folder) + "/"
    let instance = inputs.instance(
      of: module, with: inputs.file(of: self), unit: folder, run: run, prefix: prefix
    ) { name in
      let scope = own.evaluator.binding("dependency", to: Attribute(sorting: dependencies))
      let value = memo.value("inputs") { scope.value(expression) }[name]
      return value.isNull ? nil : value
    }
    run.objects[Self.address(ofUnitIn: folder)] = instance
    return instance
  }
}
