import Diagnostics
import YAMLDocument

/// Reads Kubernetes objects, and derives a `container` resource from each container of a workload.
enum KubernetesReader {
  static func read(_ tree: FileTree, documents: [Document], variables: Variables) -> Inventory {
    var inventory = Inventory()
    let charts = Set(
      tree.paths.filter { FileTree.name(of: $0) == "Chart.yaml" }.map(FileTree.folder))
    var objects: [String: [Resource]] = [:]
    var paths: [String] = []
    for document in documents
    where document.root["kind"] != nil && document.root["apiVersion"] != nil {
      let path = document.file.path
      if isTemplate(path, of: charts), document.file.source.bytes.contains(text: "{{") {
        inventory.skipped.append(Inventory.Skipped(path, Document.templateReason))
        continue
      }
      if objects[path] == nil { paths.append(path) }
      // Skip custom resource definitions, because they are large and no mapping reads them.
      let isSchema = document.root["kind"]?.scalarText == "CustomResourceDefinition"
      objects[path, default: []] +=
        isSchema ? [] : resources(in: Attribute(document.root), path: path, variables.values)
    }
    inventory.read = paths.map { ($0, "Kubernetes") }
    var kustomize = Kustomize(tree: tree, objects: objects)
    let resources = kustomize.resources(of: paths)
    inventory.skipped += kustomize.skipped
    for resource in resources where resource.kind.hasSuffix("/HelmRelease") {
      inventory.skipped.append(Inventory.Skipped(resource.scope, helmReason))
    }
    let workloads = Workloads(resources)
    inventory.resources = resources + resources.indices.flatMap(workloads.containers)
    return inventory
  }

  static let helmReason =
    "installs a Helm chart; render it and pipe the output to 'dsdesign scan -'"

  private static func isTemplate(_ path: String, of charts: Set<String>) -> Bool {
    guard !charts.isEmpty, let range = ("/" + path).ranges(of: "/templates/").last else {
      return false
    }
    return charts.contains(String(("/" + path)[..<range.lowerBound].dropFirst()))
  }

  /// Returns the resource for an object, or the resources in a `List` or an OpenShift `Template`.
  static func resources(in object: Attribute, path: String, _ values: [String: String] = [:])
    -> [Resource]
  {
    guard let kind = object["kind"].text else { return [] }
    if kind.hasSuffix("List"), let items = object["items"].items {
      return items.flatMap { resources(in: $0, path: path) }
    }
    if kind == "Template", object["objects"].items != nil {
      var values = values
      for parameter in object["parameters"].elements {
        guard let name = parameter["name"].text else { continue }
        values[name] = values[name] ?? parameter["value"].text
      }
      let items = object["objects"].mappingTexts { text, span in
        // Keep an unset parameter as `$NAME`, so that names containing the parameter stay readable.
        text.has("${")
          ? Substitution.expand(text, at: span) { values[$0] ?? "$\($0)" } : .of(text, at: span)
      }
      return items.elements.flatMap { resources(in: $0, path: path) }
    }
    let name = object[path: "metadata.name"]
    guard let text = name.text, let span = name.span else { return [] }
    let group = object["apiVersion"].text?.split(atFirst: "/")?.before
    var resource = Resource(
      kind: group.map { "\($0)/\(kind)" } ?? kind, name: text, scope: path, span: span,
      attributes: object)
    resource.namespace = object[path: "metadata.namespace"].text ?? ""
    return [resource]
  }
}

extension Resource {
  /// The Kubernetes kind without its API group.
  var shortKind: String { FileTree.name(of: kind) }

  /// The number of leading path components that the scopes share.
  func closeness(to other: Resource) -> Int {
    var count = 0
    for (own, others) in zip(scope.utf8, other.scope.utf8) {
      guard own == others else { return count }
      if own == UInt8(ascii: "/") { count += 1 }
    }
    return scope == other.scope ? count + 1 : count
  }

  func mayShareNamespace(with other: Resource) -> Bool {
    namespace == other.namespace || namespace == "" || other.namespace == ""
  }

  /// The candidates that belong to this object. A repository often has one copy of each object per
  /// environment, so only the copies in the closest folders are matched.
  ///
  /// - Parameter twins: The objects with the same kind and name as this one.
  func related(among candidates: [Int], twins: [Int], in all: [Resource]) -> [Int] {
    let ranked = candidates.filter { mayShareNamespace(with: all[$0]) }.map {
      ($0, closeness(to: all[$0]))
    }
    let nearest = Dictionary(ranked.map { (all[$0.0].name, $0.1) }, uniquingKeysWith: max)
    return ranked.filter { index, closeness in
      let candidate = all[index]
      return closeness == nearest[candidate.name]
        && !twins.contains {
          all[$0].closeness(to: candidate) > closeness && all[$0].mayShareNamespace(with: candidate)
        }
    }.map(\.0)
  }
}
