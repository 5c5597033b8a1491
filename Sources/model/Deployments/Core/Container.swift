import Diagnostics

/// The attributes that Kubernetes containers and Compose services share, so that each image needs
/// only one mapping. docs/reference/scan.md lists them.
enum Container {
  /// - Parameters:
  ///   - command: The entry point and its arguments.
  ///   - own: The attributes that depend on the platform.
  static func attributes(
    image: Attribute, command: [Attribute], env: Attribute, own: Attribute
  ) -> Attribute {
    let words = words(of: command)
    let uses = (env.entries ?? []).flatMap { key, value in
      hosts(in: value, named: key).map { host in
        Attribute.fields(["variable": .of(key, at: value.span), "host": .of(host)])
      }
    }
    let options = Configuration.options(in: words)
    let primary = primary(words: words, options: options, mounts: own["mounts"])
    let mentioned = words.flatMap { hosts(in: $0, named: "") } + (primary.map { [$0] } ?? [])
    let line = words.map { $0.text ?? "$" }.joined(separator: " ")
    let (repository, tag) = parts(ofImage: image)
    let shared = Attribute.fields([
      "image": repository, "tag": tag, "env": env, "command": .of(words),
      "command_line": .of(line, at: command.first?.span),
      "options": options, "uses": .of(uses), "replica_of": primary.map { .of($0) } ?? .null,
      "connects_to": .of(uses.map { $0["host"] } + mentioned.map { .of($0) }),
      "configured_hosts": .of(hosts(inFilesOf: own["mounts"]).map { .of($0) }),
    ])
    return .merging((shared.entries ?? []) + (own.entries ?? []))
  }

  /// The host that `replicaof` names, in the command or in a file that the command names.
  private static func primary(words: [Attribute], options: Attribute, mounts: Attribute) -> String?
  {
    let files = mounts.elements.flatMap { $0["files"].elements }.filter { file in
      words.contains { $0.text != nil && $0.text == file["path"].text }
    }
    let settings = files.compactMap { $0["text"].text }.map { text in
      Configuration.settings(in: text) { _ in nil }
    }
    let values = ([options] + settings).flatMap { [$0["replicaof"], $0["slaveof"]] }
    return values.flatMap { hosts(in: $0, named: "HOST") }.first
  }

  /// Returns the words of a command. For `sh -c`, the script is split into words.
  private static func words(of command: [Attribute]) -> [Attribute] {
    guard command.count >= 3, command[0].text?.hasSuffix("sh") == true,
      let flag = command.firstIndex(where: {
        $0.text?.hasPrefix("-") == true && $0.text?.last == "c"
      })
    else { return command }
    return command[(flag + 1)...].flatMap { part in
      part.text.map { Configuration.words(in: $0).map { .of($0, at: part.span) } } ?? [part]
    }
  }

  /// The image's repository in lowercase, and its tag.
  private static func parts(ofImage image: Attribute) -> (repository: Attribute, tag: Attribute) {
    guard let text = image.text?.lowercased() else { return (image, image) }
    let name = text.split(atFirst: "@")?.before ?? text
    guard let (_, tag) = FileTree.name(of: name).split(atFirst: ":") else {
      return (.of(name, at: image.span), .null)
    }
    return (.of(String(name.dropLast(tag.count + 1)), at: image.span), .of(tag, at: image.span))
  }

  private static let addressWords = [
    "HOST", "URL", "URI", "ADDR", "DSN", "SERVER", "BROKER", "CONNECT", "ENDPOINT", "NODES", "SEED",
    "MASTER", "REDIS", "QUEUE", "CACHE", "VOTERS",
  ]

  /// The first label of each host name in a URL, or in a variable whose name suggests an address.
  private static func hosts(in value: Attribute, named name: String) -> [String] {
    guard let text = value.text, text.utf8.count < 2000 else { return [] }
    let name = Array(name.uppercased().utf8)
    guard text.has("://") || addressWords.contains(where: name.contains(text:)) else { return [] }
    return text.split { ",; ".contains($0) }.compactMap { address in
      var rest = address
      if let scheme = rest.firstRange(of: "://") { rest = rest[scheme.upperBound...] }
      if let user = rest.lastIndex(of: "@") { rest = rest[user...].dropFirst() }
      let host = rest.prefix { $0.isLetter || $0.isNumber || $0 == "-" || $0 == "_" }
      return host.isEmpty ? nil : String(host)
    }
  }

  /// The first label of each URL or `HOST:PORT` in a container's configuration files.
  private static func hosts(inFilesOf mounts: Attribute) -> [String] {
    let texts = mounts.elements.flatMap { $0["files"].elements }.compactMap { $0["text"].text }
    return texts.flatMap { text in
      text.utf8.split { $0 <= 0x20 || "\"'=,".utf8.contains($0) }.filter { word in
        zip(word, word.dropFirst()).contains {
          $0 == UInt8(ascii: ":") && (0x2F...0x39).contains($1)
        }
      }.flatMap { hosts(in: .of(String(decoding: $0, as: UTF8.self)), named: "HOST") }
    }
  }

  /// A volume in a container.
  ///
  /// - Parameters:
  ///   - storage: `persistent`, `anonymous`, `ephemeral` or `configuration`.
  ///   - files: The contents of each configuration file, keyed by its path in the container.
  static func mount(
    at path: Attribute, storage: Attribute, isShared: Bool = false, files: [Attribute.Entry] = []
  ) -> Attribute {
    let directory = path.text.map { Attribute.of($0.hasSuffix("/") ? $0 : $0 + "/") }
    return .fields([
      "path": directory ?? .unknown, "storage": storage, "shared": .of(isShared),
      "files": .of(files.map { .fields(["path": .of($0.key), "text": $0.value]) }),
    ])
  }
}

extension FileTree.File {
  /// The file's text, with a span that covers the whole file.
  var contents: Attribute {
    .of(String(decoding: source.bytes, as: UTF8.self), at: span(0, source.bytes.count))
  }
}
