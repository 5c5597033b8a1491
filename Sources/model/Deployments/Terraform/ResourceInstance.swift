import Diagnostics

/// One instance of a resource, or of a call to a module that is not among the scanned files.
final class ResourceInstance: TerraformObject {
  /// The arguments that other resources use to refer to this resource.
  static let identifiers: Set = [
    "name", "function_name", "identifier", "cluster_identifier", "cluster_id", "cluster_name",
    "replication_group_id", "bucket", "domain_name",
  ]
  private static let ignored: Set = [
    "count", "for_each", "depends_on", "provider", "providers", "provisioner", "connection", "tags",
  ]

  private let block: TerraformModule.Declared<HCLBlock>
  private let address: String
  private let scope: TerraformEvaluator
  private let memo = ValueCache()

  init(_ block: TerraformModule.Declared<HCLBlock>, address: String, scope: TerraformEvaluator) {
    self.block = block
    self.address = address
    self.scope = scope
  }

  private var isModuleCall: Bool { block.syntax.type == "module" }

  /// The configured value of an argument; `nil` if the block does not have it.
  func argument(_ name: String) -> Attribute? {
    block.syntax.body[name].map { expression in memo.value(name) { scope.value(expression) } }
  }

  func member(_ name: String) -> Attribute {
    let configured = isModuleCall ? .null : argument(name) ?? .null
    if configured.referent != nil { return configured }
    // A module's dead-letter queue output does not refer to the module's main resource.
    if isModuleCall, name.contains("dead_letter") || name.contains("dlq") { return .unknown }
    let isComputedLink = configured.isNull && Self.isLink(name)
    if isComputedLink || Self.identifiers.contains(name) {
      return TerraformRun.reference(to: address, attribute: isModuleCall ? "id" : name)
    }
    return configured.isNull ? .unknown : configured
  }

  /// Whether an attribute's name suggests that it identifies its resource.
  static func isLink(_ name: String) -> Bool {
    let last = name.split(separator: "_").last ?? ""
    return ["id", "arn", "url", "name", "identifier", "link"].contains(last)
  }

  /// Returns this instance as a resource. If it may not exist, all of its attributes are unknown.
  func resources(scope name: String) -> [Resource] {
    let kind = isModuleCall ? Self.moduleKind(block.syntax) : block.syntax.labels[0]
    let isCertain = scope.isCertain && scope.module.isCertain
    let attributes = isCertain ? scope.run.exported(configuration()) : .unknown
    let span = located(block.syntax.span)
    return [Resource(kind: kind, name: address, scope: name, span: span, attributes: attributes)]
  }

  /// Returns the resource kind of a module call: `module:NAMESPACE/NAME/PROVIDER`, followed by
  /// `//PATH` for a submodule. A Git source is treated as the registry module published from that
  /// repository.
  private static func moduleKind(_ call: HCLBlock) -> String {
    let source = (TerraformModule.source(of: call) ?? "").prefix { $0 != "?" }.lowercased()
    let halves = source.replacing("://", with: ":").split(separator: "//", maxSplits: 1)
    var path = (halves.first ?? "").split { $0 == "/" || $0 == ":" }.map(String.init)
    let words = (path.last ?? "").replacing(".git", with: "").split(separator: "-", maxSplits: 2)
    if words.count == 3, words[0] == "terraform" {
      path = path.dropLast() + [String(words[2]), String(words[1])]
    }
    let submodule = halves.dropFirst().map {
      "//" + $0.split(separator: "/").joined(separator: "/")
    }
    return "module:" + path.suffix(3).joined(separator: "/") + submodule.joined()
  }

  private func located(_ span: SourceSpan) -> SourceSpan { span.shifted(by: block.file.offset) }

  /// Returns the configured arguments. An argument listed in `ignore_changes` is unknown, because
  /// its value is managed outside this configuration.
  private func configuration() -> Attribute {
    var body = block.syntax.body
    body.attributes.removeAll { Self.ignored.contains($0.name) }
    body.blocks.removeAll { Self.ignored.contains($0.type) }
    var entries = entries(of: body, scope)
    if case .tuple(let names) = body.blocks.first(where: { $0.type == "lifecycle" })?
      .body["ignore_changes"]
    {
      for name in names {
        switch name {
        case .variable(let key), .string(let key):
          guard !Self.isLink(key), scope.run.budget.spend(entries.count) else { continue }
          entries = entries.filter { $0.key != key } + [(key, .unknown)]
        default: continue
        }
      }
    }
    return Attribute(.map(entries), at: located(block.syntax.span))
  }

  /// Evaluates a block body. Nested blocks become lists of maps, as in Terraform's JSON output.
  private func entries(of body: HCLBody, _ scope: TerraformEvaluator) -> [Attribute.Entry] {
    guard scope.run.budget.spend(1 + body.blocks.count) else { return [] }
    var entries: [Attribute.Entry] = body.attributes.map {
      ($0.name, scope.value($0.value).located(at: located($0.span)))
    }
    var seen = Set(entries.map(\.key))
    let groups = Dictionary(grouping: body.blocks, by: \.effectiveType)
    for first in body.blocks where seen.insert(first.effectiveType).inserted {
      let expanded = (groups[first.effectiveType] ?? []).map { instances(of: $0, scope) }
      let isKnown = expanded.allSatisfy { $0 != nil }
      let items = expanded.flatMap { $0 ?? [] }
      if isKnown, items.isEmpty { continue }
      entries.append(
        (first.effectiveType, Attribute(isKnown ? .list(items) : .unknown, at: located(first.span)))
      )
    }
    return entries
  }

  private func instances(of nested: HCLBlock, _ scope: TerraformEvaluator) -> [Attribute]? {
    let span = located(nested.span)
    guard nested.type == "dynamic" else {
      return [Attribute(.map(entries(of: nested.body, scope)), at: span)]
    }
    guard let content = nested.body.blocks.first(where: { $0.type == "content" }),
      let collection = nested.body["for_each"],
      let elements = TerraformEvaluator.elements(of: scope.value(collection))
    else { return nil }
    var iterator = nested.effectiveType
    switch nested.body["iterator"] {
    case .variable(let name), .string(let name): iterator = name
    default: break
    }
    return elements.map { key, value in
      let inner = scope.binding(iterator, to: Attribute(.map([("key", key), ("value", value)])))
      return Attribute(.map(entries(of: content.body, inner)), at: span)
    }
  }
}
