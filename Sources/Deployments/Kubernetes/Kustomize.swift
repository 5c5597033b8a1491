import Diagnostics
import YAMLDocument

/// Applies local kustomizations, so that a patch is not mistaken for a complete object and a base
/// is analyzed with the values from its overlays.
struct Kustomize {
  /// An object and the kustomizations that changed it.
  private struct Built {
    var resource: Resource
    var changedBy: [String] = []
  }

  private static let maximumDepth = 16
  private static let maximumObjects = 200_000
  private static let names = ["kustomization.yaml", "kustomization.yml"]

  private let tree: FileTree
  private let objects: [String: [Resource]]
  private var used: Set<String> = []
  private var active: [String] = []
  private var budget = Self.maximumObjects
  private(set) var skipped: [Inventory.Skipped] = []

  /// - Parameter objects: The objects in each file.
  init(tree: FileTree, objects: [String: [Resource]]) {
    self.tree = tree
    self.objects = objects
  }

  /// Returns the output of each top-level kustomization, followed by the objects that no
  /// kustomization uses.
  mutating func resources(of paths: [String]) -> [Resource] {
    let files = tree.paths.filter { Self.names.contains(FileTree.name(of: $0)) }
    let outputs = files.map { ($0, build($0, onto: [])) }
    var seen: Set<String> = []
    let built = outputs.filter { !used.contains($0.0) }.flatMap(\.1).filter { object in
      seen.insert("\(object.resource.span.start) \(object.changedBy)").inserted
    }
    let plain = paths.filter { !used.contains($0) }.flatMap { objects[$0] ?? [] }
    return built.map(\.resource) + plain
  }

  private func documents(at path: String) -> [Attribute] {
    tree.open(path).map { Document.parse($0).documents.map { Attribute($0.root) } } ?? []
  }

  private mutating func build(_ path: String, onto input: [Built]) -> [Built] {
    guard let file = documents(at: path).first, !active.contains(path) else { return input }
    guard active.count < Self.maximumDepth, budget > 0 else {
      skipped.append(
        Inventory.Skipped(path, "kustomizations are nested too deeply or are too large"))
      return input
    }
    active.append(path)
    defer { active.removeLast() }
    let folder = FileTree.folder(of: path)
    var built = input
    for key in ["bases", "resources", "components"] {
      for entry in file[key].elements.compactMap(\.text) {
        let target = FileTree.resolve(entry, in: folder)
        if let found = objects[target] {
          used.insert(target)
          built += found.map { Built(resource: $0) }
        } else if let nested = Self.names.map({ FileTree.resolve($0, in: target) }).first(where: {
          tree.open($0) != nil
        }) {
          used.insert(nested)
          built = key == "components" ? build(nested, onto: built) : built + build(nested, onto: [])
        }
      }
    }
    budget -= built.count + 1
    if !file["helmCharts"].isNull {
      skipped.append(Inventory.Skipped(path, KubernetesReader.helmReason))
    }
    for generator in file["configMapGenerator"].elements { generate(generator, path, &built) }
    for key in ["patchesStrategicMerge", "patches", "patchesJson6902"] {
      for entry in file[key].elements { patch(entry, path, &built) }
    }
    for entry in file["replicas"].elements {
      change(
        &built, by: path,
        where: { $0.name == entry["name"].text && $0.attributes["spec"]["template"].entries != nil }
      ) {
        $0.setting("spec", to: $0["spec"].setting("replicas", to: entry["count"]))
      }
    }
    return built
  }

  private func change(
    _ built: inout [Built], by path: String, where matches: (Resource) -> Bool,
    _ transform: (Attribute) -> Attribute
  ) {
    for index in built.indices where matches(built[index].resource) {
      built[index].resource.attributes = transform(built[index].resource.attributes)
      built[index].resource.scope = path
      built[index].changedBy.append(path)
    }
    built.removeAll { $0.resource.attributes.isNull }
  }

  private func generate(_ generator: Attribute, _ path: String, _ built: inout [Built]) {
    guard let name = generator["name"].text, let span = generator["name"].span else { return }
    func open(_ name: String) -> FileTree.File? {
      tree.open(FileTree.resolve(name, in: FileTree.folder(of: path)))
    }
    let old = built.last { $0.resource.kind == "ConfigMap" && $0.resource.name == name }
    var data =
      generator["behavior"].text == "merge" ? old?.resource.attributes["data"].entries ?? [] : []
    for file in generator["envs"].elements.compactMap(\.text) {
      data += open(file)?.variables ?? [Attribute.otherKeys]
    }
    for literal in generator["literals"].elements {
      guard let (key, value) = literal.text?.split(atFirst: "=") else { continue }
      data.append((key, .of(value.unquoted, at: literal.span)))
    }
    for file in generator["files"].elements.compactMap(\.text) {
      let (key, source) = file.split(atFirst: "=") ?? (FileTree.name(of: file), file)
      data.append((key, open(source)?.contents ?? .unknown))
    }
    var map = Resource(
      kind: "ConfigMap", name: name, scope: path, span: span,
      attributes: .fields(["data": .merging(data)]))
    map.namespace = ""
    built.removeAll { $0.resource.kind == "ConfigMap" && $0.resource.name == name }
    built.append(Built(resource: map))
  }

  // MARK: Patches

  private mutating func patch(_ entry: Attribute, _ path: String, _ built: inout [Built]) {
    var patches: [Attribute] = []
    let inline = entry.text?.has("\n") == true ? entry : entry["patch"]
    if let text = inline.text {
      patches = [Attribute(parsing: text, at: inline.span)]
    } else if let name = entry.text ?? entry["path"].text {
      let file = FileTree.resolve(name, in: FileTree.folder(of: path))
      used.insert(file)
      patches = documents(at: file)
    }
    let target = entry["target"]
    for patch in patches {
      let kind = target.isNull ? patch["kind"].text : target["kind"].text
      let name = target.isNull ? patch[path: "metadata.name"].text : target["name"].text
      // A selector or name pattern may or may not match, so the patched fields become unknown.
      let isPattern = name?.contains { "*(|[".contains($0) } == true
      let isCertain =
        !isPattern && target["labelSelector"].isNull && target["annotationSelector"].isNull
      func matches(_ resource: Resource) -> Bool {
        (kind == nil || kind == resource.shortKind)
          && (name == nil || isPattern || name == resource.name)
      }
      change(&built, by: path, where: matches) { object in
        guard let operations = patch.items else {
          let body = patch.setting("metadata", to: patch["metadata"].setting("name", to: .null))
          return Self.merge(object, body, isCertain: isCertain)
        }
        return operations.prefix(1000).reduce(object) { object, operation in
          let steps = (operation["path"].text ?? "").split(separator: "/").prefix(64)
          let value = isCertain && operation["from"].isNull ? operation["value"] : .unknown
          let name = operation["op"].text
          return name == "test"
            ? object : Self.set(object, steps, to: value, inserts: name == "add")
        }
      }
    }
  }

  /// Applies a strategic merge patch. Lists of named items are merged, and other lists are
  /// replaced.
  private static func merge(_ base: Attribute, _ patch: Attribute, isCertain: Bool) -> Attribute {
    if let entries = patch.entries {
      if patch["$patch"].text == "delete" { return isCertain ? .null : base }
      return entries.reduce(patch["$patch"].isNull ? base : .null) { result, entry in
        result.setting(entry.key, to: merge(result[entry.key], entry.value, isCertain: isCertain))
      }
    }
    guard var items = base.items, let changes = patch.items, !changes.isEmpty,
      changes.allSatisfy({ $0["name"].text != nil })
    else { return isCertain || base.text != nil && base.text == patch.text ? patch : .unknown }
    for change in changes {
      if let index = items.firstIndex(where: { $0["name"].text == change["name"].text }) {
        items[index] = merge(items[index], change, isCertain: isCertain)
      } else {
        items.append(change)
      }
    }
    return .of(items.filter { !$0.isNull }, at: base.span)
  }

  /// Applies one JSON Patch operation. A null value removes the element at the path.
  private static func set(
    _ base: Attribute, _ steps: ArraySlice<Substring>, to value: Attribute, inserts: Bool
  ) -> Attribute {
    guard let step = steps.first else { return value }
    let rest = steps.dropFirst()
    guard var items = base.items else {
      let key = String(step).replacing("~1", with: "/")
      if key == "-" { return .of([value]) }
      return base.setting(key, to: set(base[key], rest, to: value, inserts: inserts))
    }
    let index = min(max(Int(step) ?? items.count, 0), items.count)
    if index == items.count || inserts && rest.isEmpty {
      items.insert(set(.null, rest, to: value, inserts: inserts), at: index)
    } else {
      items[index] = set(items[index], rest, to: value, inserts: inserts)
    }
    return .of(items.filter { !$0.isNull }, at: base.span)
  }
}

extension Attribute {
  /// Parses YAML or JSON that is embedded in a string. All values get the span of the string.
  init(parsing text: String, at span: SourceSpan?) {
    func placed(_ value: Attribute) -> Attribute {
      switch value.content {
      case .list(let items): .of(items.map(placed), at: span)
      case .map(let entries): Attribute(.map(entries.map { ($0.key, placed($0.value)) }), at: span)
      default: Attribute(value.content, at: span)
      }
    }
    let file = SourceFile(name: "", text: text)
    let root = YAMLComposer.compose(file, limits: Document.limits(for: file)).root
    self = placed(root.map { Attribute($0) } ?? .unknown)
  }
}
