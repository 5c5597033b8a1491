import Diagnostics

/// A resource declared in a deployment file.
package struct Resource: Sendable {
  /// The resource type, which determines the mappings that apply. Examples are `aws_sqs_queue`,
  /// `AWS::SQS::Queue` and `kafka.strimzi.io/Kafka`.
  package var kind: String
  /// The Terraform address, CloudFormation logical id, or Kubernetes or Compose name.
  package var name: String
  /// The root module, template, project or namespace. Resources are related only within a scope.
  package var scope: String
  /// The span of the resource's name. A finding points here unless a specific attribute causes it.
  package var span: SourceSpan
  package var attributes: Attribute
  /// The namespace of a Kubernetes object, or `nil` for any other resource. It is empty if the file
  /// does not specify a namespace. A Kubernetes object is matched with the nearest objects in its
  /// namespace, regardless of scope.
  var namespace: String?
  /// The kustomizations that include the object, innermost first.
  var overlays: [String] = []
  /// The names that kustomizations have given to the object.
  var laterNames: [String] = []
  var environment = DeploymentPurpose.unspecified
  /// For a chart dependency, the keys under which the outermost chart holds its values.
  var valuesPath: [String] = []
  /// The folder of the Terraform root module, if the scope is one of its variables files.
  var rootModule: String?

  /// All names of the object, ending with the one under which it is deployed.
  var names: [String] { [name] + laterNames }

  package init(kind: String, name: String, scope: String, span: SourceSpan, attributes: Attribute) {
    self.kind = kind
    self.name = name
    self.scope = scope
    self.span = span
    self.attributes = attributes
  }
}

/// The result of reading the files of one format.
package struct Inventory: Sendable {
  /// A file, or a part of one, that was not read.
  package struct Skipped: Sendable, Hashable {
    package let path: String
    /// A short explanation, such as "invalid YAML on line 3". It never quotes the file, which may
    /// contain secrets.
    package let reason: String
    /// The part of the file, such as a resource; `nil` for the whole file.
    package let item: String?
    package private(set) var line = 1
    /// Whether it may hold a production store, which makes the scan incomplete.
    package var isGap: Bool
    /// Whether its path or name suggests a store.
    var isLikelyStore = false
    /// The environment, if the path alone does not determine it.
    private(set) var environment: DeploymentPurpose?

    package init(_ path: String, _ reason: String, item: String? = nil, isGap: Bool = true) {
      self.path = path
      self.reason = reason
      self.item = item
      self.isGap = isGap
    }

    init(_ resource: Resource, in tree: FileTree, _ reason: String) {
      let file = tree.file(containing: resource.span)
      self.init(file?.path ?? resource.scope, reason, item: resource.name)
      line = file.map { $0.source.position(of: Int(resource.span.start) - $0.offset).line } ?? 1
      environment = resource.environment == .unspecified ? nil : resource.environment
    }

    package var label: String { item.map { "\(path): \($0)" } ?? path }
  }

  package var resources: [Resource] = []
  /// The files that were read, with the name of their format, such as `Terraform`.
  package var read: [(path: String, format: String)] = []
  package var skipped: [Skipped] = []
  /// The variables files that were applied although the user did not name them.
  var applied: [String] = []

  package init() {}

  package mutating func append(_ other: Inventory) {
    resources += other.resources
    read += other.read
    skipped += other.skipped
    applied += other.applied
  }
}

/// Values for the variables in deployment files.
package struct Variables: Sendable {
  /// The values passed with `--var NAME=VALUE`.
  package var values: [String: String]
  /// The `FileTree` paths of the files passed with `--var-file`. Later files take precedence.
  package var files: [String]

  package init(values: [String: String] = [:], files: [String] = []) {
    self.values = values
    self.files = files
  }
}
