import YAMLDocument

/// An entry of `uses`, which instantiates a blueprint. Keys that are not fields of this record are
/// the blueprint's parameters, and are kept in `answers`.
package struct BlueprintUse: Record {
  package var blueprint: Stated<String> = .missing("")
  package var store: Stated<StoreName>?
  package var service: Stated<ServiceName>?
  package var from: StatedList<Place> = .init()
  package var requirements: Stated<Requirements>?
  /// The YAML of the keys that every blueprint accepts, such as `store` and `service`.
  package private(set) var common: YAMLValue = [:]
  package private(set) var answers: [YAMLPair] = []

  package init() {}

  package static let schema = RecordSchema<BlueprintUse>("a use of a blueprint", name: "use") {
    Field(
      "blueprint", \.blueprint,
      "Name of the blueprint; `dsdesign explain blueprint:NAME` lists its other keys.", affects: [])
    Field(
      "store", \.store, "Database that holds the blueprint's tables; a design chooses one.",
      affects: [
        .consistency, .staleness, .survive, .latency, .availability, .onPartition, .dataLoss,
        .session, .tolerateFaults, .budget,
      ])
    Field(
      "service", \.service, "Service that runs the blueprint's operations.",
      affects: [.latency, .availability, .budget])
    Field(
      "from", \.from, "Regions of the clients of the blueprint's requests.",
      affects: [.latency, .availability, .onPartition])
    Field("requirements", \.requirements, "Requirements for the blueprint's requests.", affects: [])
  }

  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> BlueprintUse? {
    guard let pairs = node.pairs else { return readFields(node, by: &reader) }
    let common = YAMLNode(content: .mapping(pairs.filter(isCommon)), span: node.span)
    var use = readFields(common, by: &reader)
    use?.common = .map(YAMLValue(common).entries.map { .init($0.key.lowercased(), $0.value) })
    use?.answers = pairs.filter {
      !isCommon($0) && !isExtensionKey($0.key.scalarText ?? "", isTopLevel: false)
    }
    return use
  }

  static func isCommon(_ pair: YAMLPair) -> Bool {
    schema.index(of: pair.key.scalarText?.lowercased() ?? "") != nil
  }
}
