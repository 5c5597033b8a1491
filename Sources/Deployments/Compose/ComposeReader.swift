import Diagnostics
import YAMLDocument

/// Reads Compose projects: a base file with its override file, `.env`, `include` and `extends`.
struct ComposeReader {
  private let tree: FileTree
  private let variables: Variables
  private let roots: [String: YAMLNode]
  private static let maximumDepth = 8

  static func read(_ tree: FileTree, documents: [Document], variables: Variables) -> Inventory {
    let documents = documents.filter(isCompose)
    let roots = Dictionary(documents.map { ($0.file.path, $0.root) }) { first, _ in first }
    let reader = ComposeReader(tree: tree, variables: variables, roots: roots)
    let paths = roots.keys.sorted()
    var parts = Set(paths.flatMap(reader.dependencies))
    parts.formUnion(paths.compactMap(reader.override))
    var inventory = Inventory()
    inventory.read = paths.map { ($0, "Compose") }
    let projects = paths.filter { !parts.contains($0) }
    let folders = Dictionary(grouping: projects, by: FileTree.folder)
    for path in projects {
      let siblings = folders[FileTree.folder(of: path)] ?? []
      inventory.resources += reader.containers(of: path, base: siblings.first(where: isDefault))
    }
    return inventory
  }

  private static func isCompose(_ document: Document) -> Bool {
    let root = document.root
    guard root["dsdesign"] == nil, root["apiVersion"] == nil else { return false }
    let services = root["services"]?.pairs ?? []
    return services.contains { $0.value["image"]?.scalarText != nil || $0.value["build"] != nil }
      || FileTree.name(of: document.file.path).has("compose") && !services.isEmpty
  }

  private static func isDefault(_ path: String) -> Bool {
    ["compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml"]
      .contains(FileTree.name(of: path))
  }

  // MARK: Files

  private func override(of path: String) -> String? {
    guard Self.isDefault(path), let dot = path.lastIndex(of: ".") else { return nil }
    return ["yaml", "yml"].map { "\(path[..<dot]).override.\($0)" }.first { roots[$0] != nil }
  }

  private func includes(of path: String) -> [String] {
    (roots[path]?["include"]?.items ?? []).flatMap { item in
      let paths = item["path"] ?? item
      return (paths.items ?? [paths]).compactMap(\.scalarText)
    }.map { FileTree.resolve($0, in: FileTree.folder(of: path)) }
  }

  /// Returns the files that the file at `path` includes or extends.
  private func dependencies(of path: String) -> [String] {
    let extended = (roots[path]?["services"]?.pairs ?? []).compactMap {
      $0.value["extends"]?["file"]?.scalarText
    }
    let all =
      includes(of: path) + extended.map { FileTree.resolve($0, in: FileTree.folder(of: path)) }
    return all.filter { $0 != path }
  }

  private func environment(in folder: String) -> [String: String] {
    var values: [String: String] = [:]
    let files = [FileTree.resolve(".env", in: folder)] + variables.files
    for (name, value) in files.compactMap(tree.open).flatMap(\.variables) {
      values[name] = Substitution.expand(value.text ?? "", at: nil) { values[$0] }.text
    }
    return values.merging(variables.values) { $1 }
  }

  // MARK: Services

  private func services(in path: String, _ values: [String: String]) -> [Attribute.Entry] {
    func special(_ node: YAMLNode) -> Attribute? {
      if node.tag == "!reset" { return Attribute(.list([.of("!")]), at: node.span) }
      if node.tag == "!override", let items = node.items {
        return .of([.of("!")] + items.map { Attribute($0, special: special) }, at: node.span)
      }
      guard let text = node.scalarText, text.has("$") else { return nil }
      return Substitution.expand(text, at: node.span) { values[$0] }
    }
    let services = roots[path]?["services"].map { Attribute($0, special: special) }
    return (services?.entries ?? []).map { name, service in
      (name, service.setting("environment", to: Self.variables(service["environment"])))
    }
  }

  /// Converts a list of `NAME=value` to a map. A variable without a value comes from the shell.
  private static func variables(_ environment: Attribute) -> Attribute {
    let listed = environment.items?.map { item -> Attribute.Entry in
      guard let (name, value) = item.text?.split(atFirst: "=") else {
        return item.text.map { ($0, .null) } ?? Attribute.otherKeys
      }
      return (name, .of(value, at: item.span))
    }
    guard let entries = listed ?? environment.entries else { return environment }
    return .merging(
      entries.map { name, value in
        (name, value.isNull || value.text == "${}" ? Attribute(.unknown, at: value.span) : value)
      }, at: environment.span)
  }

  private func extending(
    _ service: Attribute, in path: String, _ values: [String: String], depth: Int = 0
  )
    -> Attribute
  {
    let extends = service["extends"]
    guard let name = extends.text ?? extends["service"].text else { return service }
    let file =
      extends["file"].text.map { FileTree.resolve($0, in: FileTree.folder(of: path)) } ?? path
    guard depth < Self.maximumDepth,
      let base = services(in: file, values).first(where: { $0.key == name })
    else { return .unknown }
    return Self.merge(extending(base.value, in: file, values, depth: depth + 1), service)
  }

  /// Merges an override into a base value. Maps are merged, lists are appended, and commands are
  /// replaced. A list that starts with `!` also replaces the base value.
  private static func merge(_ base: Attribute, _ override: Attribute, key: String = "") -> Attribute
  {
    if let items = override.items, items.first?.text == "!" {
      return items.count == 1 ? .null : .of(Array(items.dropFirst()), at: override.span)
    }
    if let old = base.items, let new = override.items, key != "command", key != "entrypoint" {
      return .of(old + new, at: base.span)
    }
    if base.isUnknown, key.isEmpty { return base }
    guard let old = base.entries, let new = override.entries else { return override.or(base) }
    let merged = new.map { ($0.key, merge(base[$0.key], $0.value, key: $0.key)) }
    return .merging(
      old + merged, at: key.isEmpty && override["image"].isNull ? base.span : override.span)
  }

  /// - Parameter base: The default Compose file in the same folder. If `path` is another file that
  ///   modifies a service without defining it, it is read as an override of `base`, and only the
  ///   services that it names are returned.
  private func containers(of path: String, base: String?) -> [Resource] {
    let folder = FileTree.folder(of: path)
    let values = environment(in: folder)
    let own = services(in: path, values)
    let isFragment = own.contains { _, service in
      service["image"].isNull && service["build"].isNull && service["extends"].isNull
    }
    var files = [path]
    var seen: Set<String> = [path]
    var next = 0
    while next < files.count {
      files += includes(of: files[next]).filter { seen.insert($0).inserted }
      next += 1
    }
    files.reverse()
    if let override = override(of: path) { files.append(override) }
    let inherited = isFragment && base != path ? base : nil
    var merged: [String: Attribute] = [:]
    var names: [String] = []
    for file in (inherited.map { [$0] } ?? []) + files {
      for (name, service) in services(in: file, values) {
        if file != inherited, !names.contains(name) { names.append(name) }
        let service = extending(service, in: file, values)
        merged[name] = merged[name].map { Self.merge($0, service) } ?? service
      }
    }
    return names.compactMap { name in
      guard let service = merged[name], let span = service.span,
        !service["image"].isNull || !service["build"].isNull
      else { return nil }
      let attributes = ComposeService(tree: tree, folder: folder, name: name, service: service)
        .attributes(configs: roots[path]?["configs"].map { Attribute($0) } ?? .null)
      return Resource(
        kind: "container", name: name, scope: path, span: span, attributes: attributes)
    }
  }
}
