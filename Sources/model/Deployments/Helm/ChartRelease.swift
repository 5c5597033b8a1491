import Diagnostics

/// Converts each way of installing a Helm chart to a `chart` resource. docs/reference/scan.md lists
/// its attributes.
enum ChartRelease {
  static let kind = "chart"

  /// - Parameters:
  ///   - folder: The folder of the chart, if it may be in the same repository.
  ///   - mayHaveBackupJob: Whether a template of the parent chart appears to take backups.
  static func resource(
    named name: String, like origin: Resource, chart: Attribute, repository: Attribute,
    version: Attribute, values: [Attribute], folder: String? = nil,
    mayHaveBackupJob: Bool = false
  ) -> Resource {
    let path = chart.text.flatMap { $0.has("{{") || $0.has("${") ? nil : $0.lowercased() }
    let publisher = [repository.text ?? "", FileTree.folder(of: path ?? "")].filter { !$0.isEmpty }
    var release = origin
    (release.kind, release.name, release.namespace) = (kind, name, origin.namespace ?? "")
    release.attributes = .fields([
      "chart": path.map { .of(FileTree.name(of: $0), at: chart.span) } ?? .unknown,
      "repository": .of(publisher.joined(separator: "/").lowercased()), "version": version,
      "values": ChartValues.withoutExpressions(ChartValues.merging(values)),
      "folder": folder.map { .of($0) } ?? .null, "may_have_backup_job": .of(mayHaveBackupJob),
    ])
    return release
  }

  /// A resource that gives a release its location.
  static func origin(_ name: Attribute, in path: String) -> Resource? {
    name.span.map { Resource(kind: kind, name: "", scope: path, span: $0, attributes: .null) }
  }

  static func kustomize(_ entry: Attribute, in path: String, tree: FileTree) -> Resource? {
    guard let name = entry["name"].text, let origin = origin(entry["name"], in: path) else {
      return nil
    }
    let folder = FileTree.folder(of: path)
    func files(_ key: String) -> [Attribute] {
      entry[key].elements.map { ChartValues.file($0, in: folder, tree: tree) }
    }
    var values = files("valuesFile") + [entry["valuesInline"]]
    if entry["valuesMerge"].text == "merge" { values.reverse() }
    if entry["valuesMerge"].text == "replace" { values = [entry["valuesInline"]] }
    return resource(
      named: entry["releaseName"].text ?? name, like: origin, chart: entry["name"],
      repository: entry["repo"], version: entry["version"],
      values: values + files("additionalValuesFiles"),
      folder: entry["repo"].isNull ? FileTree.resolve("charts/" + name, in: folder) : nil)
  }

  static func helmfile(_ document: Document, tree: FileTree) -> [Resource] {
    let (root, path) = (Attribute(document.root), document.file.path)
    let folder = FileTree.folder(of: path)
    return root["releases"].elements.compactMap { entry in
      guard entry["installed"].bool != false, let name = entry["name"].text,
        let origin = origin(entry["name"], in: path)
      else { return nil }
      let chart = entry["chart"].text ?? ""
      let alias = root["repositories"].elements.first {
        $0["name"].text == FileTree.folder(of: chart)
      }
      let listed = entry["values"].elements.map {
        $0.entries == nil ? ChartValues.file($0, in: folder, tree: tree) : $0
      }
      let isOpen = !entry["secrets"].elements.isEmpty || !entry["inherit"].isNull
      let assigned = entry["set"].elements.map {
        ChartValues.assignment($0["name"], $0["value"].or(.unknown))
      }
      return resource(
        named: name, like: origin, chart: entry["chart"], repository: alias?["url"] ?? .null,
        version: entry["version"], values: (isOpen ? [.unknown] : []) + listed + assigned,
        folder: alias == nil ? FileTree.resolve(chart, in: folder) : nil)
    }
  }

  static func terraform(_ release: Resource) -> Resource {
    let block = release.attributes
    let assigned =
      (block["set"].elements + block["set_list"].elements).map {
        // A `literal` bypasses Helm's parser.
        let type = $0["type"].or(.of("auto")).text
        let isParsed = ["auto", "", "string"].contains(type)
        return ChartValues.assignment(
          $0["name"], isParsed ? $0["value"] : .unknown, isText: type == "string")
      } + block["set_sensitive"].elements.map { ChartValues.assignment($0["name"], .unknown) }
    return resource(
      named: release.name, like: release, chart: block["chart"], repository: block["repository"],
      version: block["version"],
      values: block["values"].elements.map(ChartValues.inline) + assigned,
      folder: block["repository"].isNull
        ? block["chart"].text.map { FileTree.resolve($0, in: release.rootModule ?? release.scope) }
        : nil)
  }
}
