import Diagnostics

/// Converts a merged Compose service to the attributes of a container.
struct ComposeService {
  let tree: FileTree
  /// The project folder, to which paths are relative.
  let folder: String
  let name: String
  let service: Attribute

  /// - Parameter configs: The project's top-level `configs`.
  func attributes(configs: Attribute) -> Attribute {
    let deploy = service["deploy"]
    let limit = deploy[path: "resources.limits.memory"].or(service["mem_limit"])
    let restart = service["restart"].or(deploy[path: "restart_policy.condition"])
    let restarts = restart.text.map { !["no", "false", "none"].contains($0) } ?? false
    let hosts = [.of(name), service["hostname"], service["container_name"]].filter {
      $0.text != nil
    }
    let isSwarm = !deploy["placement"].isNull || !deploy["mode"].isNull
    let dependencies = service["depends_on"]
    return Container.attributes(
      image: service["image"].or(builtImage),
      command: words(service["entrypoint"]) + words(service["command"]),
      env: environment,
      own: .fields([
        "platform": .of("single-host"), "controller": .of("Compose"), "hosts": .of(hosts),
        "replicas": deploy["replicas"].or(service["scale"]).or(.of(1)),
        "memory_limit": limit.text.map { text in
          let bytes = Configuration.bytes(text, isDecimal: false)
          return Attribute(bytes.map { .number($0) } ?? .unknown, at: limit.span)
        } ?? limit,
        "mounts": .of(mounts + service["configs"].elements.map { config($0, among: configs) }),
        "restarts": restart.isUnknown || isSwarm ? .unknown : .of(restarts, at: restart.span),
        "stable_hostname": .of(!service["hostname"].isNull),
        "custom_image": .of(!service["build"].isNull),
        "depends_on": dependencies.entries.map { .of($0.map { .of($0.key) }) } ?? dependencies,
      ]))
  }

  /// The image on which the service's Dockerfile is based.
  private var builtImage: Attribute {
    let build = service["build"]
    guard let context = build.text ?? build["context"].or(.of(".")).text,
      let name = build["dockerfile"].or(.of("Dockerfile")).text,
      let file = tree.open(FileTree.resolve(name, in: FileTree.resolve(context, in: folder)))
    else { return .unknown }
    let lines = (file.contents.text ?? "").split(whereSeparator: \.isNewline)
    let stage = lines.last { $0.uppercased().hasPrefix("FROM ") }
    let image = stage?.split(separator: " ").dropFirst().first { !$0.hasPrefix("--") }
    return image.map { .of(String($0), at: build.span) } ?? .unknown
  }

  private func words(_ command: Attribute) -> [Attribute] {
    command.text.map { Configuration.words(in: $0).map { .of($0, at: command.span) } }
      ?? command.elements
  }

  private var environment: Attribute {
    let files = service["env_file"].elements.flatMap { item -> [Attribute.Entry] in
      let path = item.text ?? item["path"].text
      return path.flatMap { tree.open(FileTree.resolve($0, in: folder)) }?.variables
        ?? [Attribute.otherKeys]
    }
    let own = service["environment"]
    return .merging(files + (own.isUnknown ? [Attribute.otherKeys] : own.entries ?? []))
  }

  private var mounts: [Attribute] {
    let temporary = service["tmpfs"].elements.map { item in
      let path = item.text.map { Attribute.of($0.split(atFirst: ":")?.before ?? $0) }
      return Container.mount(at: path ?? .unknown, storage: .of("ephemeral", at: item.span))
    }
    let inherited = service["volumes_from"].elements.map { _ in
      Container.mount(at: .unknown, storage: .unknown)
    }
    return temporary + service["volumes"].elements.map(volume) + inherited
  }

  private func volume(_ item: Attribute) -> Attribute {
    var (source, target) = (item["source"], item["target"])
    if let parts = item.text?.split(separator: ":").map({ Attribute.of(String($0)) }),
      let first = parts.first
    {
      (source, target) = parts.count == 1 ? (.null, first) : (first, parts[1])
    }
    if item.isUnknown || source.isNull && target.text?.has("$") != false {
      return Container.mount(at: .unknown, storage: .unknown)
    }
    if let path = target.text, Self.isConfiguration(path) {
      return Container.mount(
        at: target, storage: .of("configuration"), files: [(path, contents(of: source))])
    }
    let storage =
      item["type"].text == "tmpfs" ? "ephemeral" : source.isNull ? "anonymous" : "persistent"
    guard let path = target.text, path.has("/etc") || path.has("conf"),
      source.text?.has("/") != false
    else {
      return Container.mount(at: target, storage: .of(storage, at: item.span), isShared: true)
    }
    // Treat the mount as a directory of configuration files whose names are unknown.
    return Container.mount(
      at: target, storage: .of("configuration"), files: [(path + "/*", .unknown)])
  }

  private static func isConfiguration(_ path: String) -> Bool {
    [".conf", ".cnf", ".cfg", ".properties", ".yml", ".yaml"].contains { path.hasSuffix($0) }
  }

  private func config(_ item: Attribute, among configs: Attribute) -> Attribute {
    let name = item.text ?? item["source"].text ?? ""
    let target = item["target"].text ?? "/\(name)"
    let text = configs[name]["content"].or(contents(of: configs[name]["file"]))
    return Container.mount(at: .of(target), storage: .of("configuration"), files: [(target, text)])
  }

  private func contents(of path: Attribute) -> Attribute {
    path.text.flatMap { tree.open(FileTree.resolve($0, in: folder)) }?.contents ?? .unknown
  }
}
