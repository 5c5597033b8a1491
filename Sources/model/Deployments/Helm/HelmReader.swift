import Diagnostics
import YAMLDocument

/// Renders the chart in a folder with the given values, which are YAML.
package typealias ChartRenderer = (_ folder: String, _ values: String) throws(FileTree.Unreadable)
  -> [UInt8]

/// Finds the chart releases of a scan, and replaces each release of a local chart with the releases
/// of its dependencies and its rendered templates.
struct HelmReader {
  /// The documents that Helm rendered, each with the path of its template relative to the chart.
  private typealias Output = [(template: String, text: String)]

  private static let maximumDepth = 8
  private static let maximumReleases = 10_000

  private let tree: FileTree
  private let render: ChartRenderer?
  /// The folders of the charts that have templates.
  private var templated: Set<String> = []
  /// The folders of the charts that have a template whose path suggests a backup job.
  private var withBackupJob: Set<String> = []
  /// The additional values files, keyed by chart folder.
  private var valuesFiles: [String: [String]] = [:]
  /// The chart folders and archives in the `charts` directory of each chart.
  private var bundled: [String: [String]] = [:]
  private var charts: [String: LocalChart] = [:]
  private var installed: Set<String> = []
  private var releases = 0
  private var inventory = Inventory()

  private init(tree: FileTree, render: ChartRenderer?) {
    self.tree = tree
    self.render = render
    for path in tree.paths where !tree.charts.isEmpty {
      let name = FileTree.name(of: path)
      if let chart = tree.chart(ofTemplate: path) {
        guard !name.hasPrefix("_"), name != "NOTES.txt" else { continue }
        templated.insert(chart)
        let template = path.dropFirst(chart.count).lowercased()
        if template.has("backup") || template.has("dump") { withBackupJob.insert(chart) }
      } else if name == "Chart.yaml" || name.hasSuffix(".tgz") {
        let subchart = name == "Chart.yaml" ? FileTree.folder(of: path) : path
        let directory = FileTree.folder(of: subchart)
        let parent = FileTree.folder(of: directory)
        guard FileTree.name(of: directory) == "charts", tree.charts.contains(parent) else {
          continue
        }
        installed.insert(subchart)
        let isIgnored = ["_", "."].contains(where: FileTree.name(of: subchart).hasPrefix)
        if !isIgnored { bundled[parent, default: []].append(subchart) }
      } else if name.hasSuffix(".yaml") || name.hasSuffix(".yml"), name.has("values"),
        name != "values.yaml"
      {
        valuesFiles[FileTree.folder(of: path), default: []].append(path)
      }
    }
  }

  /// Adds the releases to the inventory of the other readers.
  static func complete(
    _ found: inout Inventory, tree: FileTree, documents: [Document], render: ChartRenderer?
  ) {
    var reader = HelmReader(tree: tree, render: render)
    var releases = Inventory()
    let applications = found.resources.filter { GitOpsReleases.kinds.contains($0.kind) }
    if !applications.isEmpty {
      let gitOps = GitOpsReleases(found.resources, tree: tree)
      for application in applications { releases.append(gitOps.releases(of: application)) }
    }
    for resource in found.resources {
      if resource.kind == ChartRelease.kind { releases.resources.append(resource) }
      if resource.kind == "helm_release" {
        releases.resources.append(ChartRelease.terraform(resource))
      }
    }
    for document in documents where document.root["releases"]?.items?.first?["chart"] != nil {
      releases.resources += ChartRelease.helmfile(document, tree: tree)
      releases.read.append((document.file.path, "Helm"))
    }
    for release in releases.resources { reader.install(release, depth: 0) }
    // A parent is usually shorter than the charts that it depends on, so it installs them first.
    for folder in tree.charts.sorted(by: { ($0.count, $0) < ($1.count, $1) })
    where !reader.installed.contains(folder) {
      reader.installAlone(folder)
    }
    found.resources.removeAll { $0.kind == ChartRelease.kind }
    releases.resources = []
    found.append(releases)
    found.append(reader.inventory)
  }

  /// Installs a chart that nothing refers to, once for each of its values files.
  private mutating func installAlone(_ folder: String) {
    let path = FileTree.resolve("Chart.yaml", in: folder)
    let name = ChartValues.file(.of(path), in: "", tree: tree)["name"]
    guard var origin = ChartRelease.origin(name, in: path) else {
      return inventory.skipped.append(Inventory.Skipped(path, "a chart file that cannot be read"))
    }
    let files = valuesFiles[folder] ?? []
    let hasProduction = files.contains {
      DeploymentPurpose(path: FileTree.name(of: $0)) == .production
    }
    for file in (hasProduction ? [] : [path]) + files {
      origin.scope = file
      let values = file == path ? [] : [ChartValues.file(.of(file), in: "", tree: tree)]
      install(
        ChartRelease.resource(
          named: "", like: origin, chart: name, repository: .null, version: .null, values: values,
          folder: folder), depth: 0)
    }
  }

  private mutating func chart(in folder: String) -> LocalChart {
    let chart = charts[folder] ?? LocalChart(in: folder, bundled: bundled[folder] ?? [], tree: tree)
    charts[folder] = chart
    return chart
  }

  /// - Parameters:
  ///   - tags: The `tags` of the parent charts.
  ///   - inherited: This chart's part of the output for the outermost chart. If Helm could not
  ///     render that chart, for example because a dependency is not downloaded, each subchart is
  ///     rendered separately.
  private mutating func install(
    _ release: Resource, depth: Int, tags: Attribute = .null, inherited: Output? = nil
  ) {
    guard let folder = release.attributes["folder"].text, tree.charts.contains(folder) else {
      return inventory.resources.append(release)
    }
    installed.insert(folder)
    let path = FileTree.resolve("Chart.yaml", in: folder)
    releases += 1
    guard depth < Self.maximumDepth, releases <= Self.maximumReleases else {
      return inventory.skipped.append(
        Inventory.Skipped(path, "charts are nested too deeply or are too many"))
    }
    let chart = chart(in: folder)
    if !chart.dependencies.isEmpty { inventory.read.append((path, "Helm")) }
    let hasTemplates = templated.contains(folder) && !chart.isLibrary
    let hasSubcharts = chart.dependencies.contains { $0.folder != nil && !$0.isPublished }
    var output = inherited
    if hasTemplates || depth == 0 && hasSubcharts {
      do throws(FileTree.Unreadable) {
        let documents = try self.output(of: release, chart, in: folder, inherited: inherited)
        if depth == 0 { output = documents }
        inventory.read.append((path, "Helm"))
        let objects = documents.filter { $0.template.hasPrefix("templates/") }.flatMap {
          self.objects(in: $0.text, from: $0.template, of: release, folder: folder)
        }
        let workloads = Workloads(objects)
        inventory.resources += objects + objects.indices.flatMap(workloads.containers)
      } catch {
        if hasTemplates { inventory.skipped.append(Inventory.Skipped(path, error.reason)) }
      }
    }

    let values = ChartValues.merging([chart.defaults, release.attributes["values"]])
    // A condition can also read the defaults of a subchart.
    let nested = chart.dependencies.compactMap { dependency in
      dependency.folder.map { (key: dependency.key, value: self.chart(in: $0).defaults) }
    }
    let switches = ChartValues.merging([.merging(nested), values])
    let tags = ChartValues.merging([(depth == 0 ? values : chart.defaults)["tags"], tags])
    for dependency in chart.dependencies {
      if let local = dependency.folder { installed.insert(local) }
      let prefix = "charts/\(dependency.key)/"
      let part: Output? = output?.filter { $0.template.hasPrefix(prefix) }.map {
        (String($0.template.dropFirst(prefix.count)), $0.text)
      }
      let isEnabled = dependency.isEnabled(values: switches, tags: tags)
      guard isEnabled != false || part?.isEmpty == false,
        var child = self.release(of: dependency, in: release, folder: folder, values: values)
      else { continue }
      if isEnabled == nil { child.attributes = .unknown }
      install(child, depth: depth + 1, tags: tags, inherited: part)
    }
  }

  private func release(
    of dependency: LocalChart.Dependency, in parent: Resource, folder: String, values: Attribute
  ) -> Resource? {
    let (entry, key) = (dependency.entry, dependency.key)
    guard entry["name"].text != nil, let span = entry["name"].span else { return nil }
    var origin = parent
    origin.span = span
    origin.valuesPath.append(key)
    let hasGlobals = !values[key].isUnknown && !values["global"].isNull
    return ChartRelease.resource(
      named: parent.name.isEmpty ? key : "\(parent.name)-\(key)", like: origin,
      chart: entry["name"], repository: entry["repository"], version: entry["version"],
      values: [values[key], hasGlobals ? .fields(["global": values["global"]]) : .null],
      // A copy of a published chart is read from its values, like the original.
      folder: dependency.isPublished ? nil : dependency.folder,
      mayHaveBackupJob: withBackupJob.contains(folder))
  }

  // MARK: Templates

  private func output(
    of release: Resource, _ chart: LocalChart, in folder: String, inherited: Output?
  ) throws(FileTree.Unreadable) -> Output {
    guard let render else {
      throw FileTree.Unreadable(
        "the templates of a Helm chart; pass --render, or pipe the output of 'helm template' to 'dsdesign scan -'"
      )
    }
    let values = release.attributes["values"]
    guard !values.isUnknown, !ChartValues.hasUnknownBranch(values, defaults: chart.defaults) else {
      throw FileTree.Unreadable(
        "a chart whose values are not all in the files; pipe the output of 'helm template' to 'dsdesign scan -'"
      )
    }
    if let inherited { return inherited }
    let bytes = try render(folder, ChartValues.yaml(values))
    return Document.ranges(bytes).compactMap { range in
      let text = String(decoding: bytes[range], as: UTF8.self)
      let source = text.split(separator: "\n", maxSplits: 3).first { $0.hasPrefix("# Source: ") }
      return source?.split(atFirst: "/").map { ($0.after, text) }
    }
  }

  /// The objects in one rendered document, located at their template.
  private func objects(in text: String, from name: String, of release: Resource, folder: String)
    -> [Resource]
  {
    func open(_ name: String) -> FileTree.File? { tree.open(FileTree.resolve(name, in: folder)) }
    guard let template = open(name) ?? open("Chart.yaml") else { return [] }
    let object = Attribute(parsing: text, at: nil)
    let kind = "kind: \(object["kind"].text ?? "")"
    let start = template.source.bytes.firstRange(of: kind.utf8)?.lowerBound ?? 0
    let located = object.located(at: template.span(start, start))
    return KubernetesReader.resources(in: located, path: release.scope).map { resource in
      var resource = resource
      (resource.overlays, resource.environment) = (release.overlays, release.environment)
      return resource
    }
  }
}
