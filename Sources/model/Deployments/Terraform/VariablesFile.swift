/// A `.tfvars` file that Terraform reads only if `-var-file` names it, and the module that it
/// belongs to.
struct VariablesFile {
  let path: String
  let assignments: [String: HCLExpression]
  let environment: DeploymentPurpose
  /// The module that the file clearly belongs to.
  private(set) var owner: TerraformModule?
  /// Whether the file's path indicates the owner, rather than only its variables.
  private var isPlaced = false

  /// The owner must declare most of the file's variables. It is the module in the same folder, or
  /// else the only root module that the path names, or else the enclosing module, or else the only
  /// root module that declares all the variables.
  ///
  /// - Parameters:
  ///   - modules: The modules that have resources, keyed by folder.
  ///   - roots: Those of them that no other module calls.
  init(
    path: String, body: HCLBody, modules: [String: TerraformModule], roots: [TerraformModule],
    tree: FileTree
  ) {
    let assignments = Dictionary(body.attributes.map { ($0.name, $0.value) }) { $1 }
    let environment = tree.environment(of: path)
    (self.path, self.assignments, self.environment) = (path, assignments, environment)
    func declared(by module: TerraformModule) -> Int {
      assignments.keys.count { module.variables[$0] != nil }
    }
    func fits(_ module: TerraformModule) -> Bool { 2 * declared(by: module) > assignments.count }
    func only(_ modules: [TerraformModule]) -> TerraformModule? {
      modules.count == 1 ? modules[0] : nil
    }
    let candidates = roots.filter {
      fits($0) && environment.mayBe(tree.environment(of: $0.folder))
    }
    var folder = FileTree.folder(of: path)
    let beside = modules[folder].flatMap { fits($0) ? $0 : nil }
    while modules[folder] == nil, !folder.isEmpty, folder != "/" {
      folder = FileTree.folder(of: folder)
    }
    let enclosing = modules[folder].flatMap { fits($0) ? $0 : nil }
    // A folder that contains the file does not count as a name.
    let named = candidates.filter {
      !path.hasPrefix($0.folder + "/") && Self.names(path, $0.folder)
    }
    // The files in one stack's folder can be named after other stacks, or after environments.
    let near = named.filter { module in
      enclosing.map { $0.folder.isEmpty || module.folder.hasPrefix($0.folder + "/") } ?? true
    }
    owner = beside ?? only(near) ?? enclosing
    // Several modules can share a file that is named only after an environment.
    isPlaced =
      owner.map {
        $0.folder == folder || DeploymentPurpose(path: FileTree.name(of: $0.folder)) == .unspecified
      } ?? false
    owner = owner ?? only(candidates).flatMap { declared(by: $0) == assignments.count ? $0 : nil }
  }

  /// Whether the path has the name of the folder as whole words, after their common parent.
  private static func names(_ path: String, _ folder: String) -> Bool {
    func words(_ text: String) -> String {
      " " + text.lowercased().split { !$0.isLetter && !$0.isNumber }.joined(separator: " ") + " "
    }
    let parts = path.split(separator: "/")
    let common = zip(parts, folder.split(separator: "/")).prefix { $0 == $1 }.count
    return !folder.isEmpty
      && words(parts.dropFirst(common).joined(separator: "/")).has(
        words(FileTree.name(of: folder)))
  }

  /// Whether a deployment of the module might read this file.
  func mayApply(to module: TerraformModule) -> Bool {
    guard assignments.keys.contains(where: { module.variables[$0] != nil }) else { return false }
    guard let owner, isPlaced, owner.folder != module.folder else { return true }
    // The owner may share the file with the modules below it, with a module that the path names,
    // and with one that declares a variable that the owner lacks.
    let prefix = owner.folder.isEmpty ? "" : owner.folder + "/"
    return path.hasPrefix(prefix) && module.folder.hasPrefix(prefix)
      || Self.names(path, module.folder)
      || assignments.keys.contains { owner.variables[$0] == nil && module.variables[$0] != nil }
  }
}

extension DeploymentPurpose {
  /// Whether the two can be the same environment.
  func mayBe(_ other: DeploymentPurpose) -> Bool {
    self == other || self == .unspecified || other == .unspecified
  }
}
