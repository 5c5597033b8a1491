import Diagnostics
import SystemModel
import YAMLDocument

/// One use of a blueprint, with valid answers.
package final class BlueprintInstance: Expansion {
  struct Event: Sendable {
    /// The name of the use, a dot and the event's own name.
    let name: String
    let publisher: String
    let peak: Double
    let daily: Double
    let currentQuery: String?
  }

  package let name: String
  package let blueprint: Blueprint
  package let entries: YAMLValue
  package let additions: YAMLValue
  package let trigger: Trigger
  /// The questions that got their default, with its notation.
  package let defaults: [(name: String, value: String)]
  /// The operations that a client waits for.
  package let requests: [String]
  let events: [Event]
  /// The procedure that the operations under `after` run in their transactions.
  private let entryProcedure: String?
  private let inputs: [String: Figure]

  /// An operation with one of these keys is not a client's request.
  private static let backgroundKeys = ["fires_on", "every", "called_by", "consumes"]

  init(
    _ use: Named<BlueprintUse>, inputs: [String: Figure], sheet: FigureSheet,
    defaults: [(name: String, value: String)], trigger: Trigger, in spec: SystemDescription
  ) throws(DiagnosticError) {
    name = use.name
    blueprint = sheet.blueprint
    self.inputs = inputs
    self.defaults = defaults
    self.trigger = trigger
    var load = try Self.load(sheet)
    entryProcedure = sheet["entry"]?.text
    var additions = load.take("adds") ?? [:]
    if let entry = load.take("entry") {
      for operation in trigger.operations { additions["operations", operation] = entry }
    }
    events = try Self.events(of: use.name, sheet, operations: load["operations"]?.keys ?? [])
    let consumed = Set(spec.operations.flatMap(\.consumes.names))
    for event in events where consumed.contains(event.name) {
      load["operations", event.publisher, "publishes", event.name] = [:]
    }
    requests = (load["operations"]?.entries ?? []).filter { operation in
      Self.backgroundKeys.allSatisfy { operation.value[$0] == nil }
    }.map(\.key)
    // Where the use's main item must stay, all of its data must.
    if let main = spec.data[use.name]?.value, main.resident?.value == true {
      let regions = main.writtenIn.values.map(\.region)
      for item in load["data"]?.keys ?? [] {
        load["data", item]?.fill([
          "resident": "true", "home": main.home.map { _ in "per-item" },
          "written_in": regions.isEmpty ? nil : .list(regions.map(YAMLValue.text)),
        ])
      }
    }
    entries = Self.applying(use.common, to: load, requests: requests)
    self.additions = additions
  }

  /// The procedure that makes the write of one of the user's operations to an item of this use.
  package func procedure(for operation: String, writing item: String) -> String? {
    guard additions["operations", operation, "writes", item] != nil else { return nil }
    return entryProcedure.map { "\(name).\($0)" }
  }

  /// The name of the PostgreSQL schema that holds the tables of a use.
  package static func schemaName(of use: String) -> String {
    use.lowercased().replacing("-", with: "_")
  }

  static func sheet(_ blueprint: Blueprint, _ inputs: [String: Figure], on store: StoreFigures)
    -> FigureSheet
  {
    FigureSheet(
      blueprint, inputs: inputs.merging(["store": store.figure, "joint": .flag(false)]) { $1 })
  }

  func sheet(on store: StoreFigures) -> FigureSheet { Self.sheet(blueprint, inputs, on: store) }

  /// The services that the answers name.
  static func services(of blueprint: Blueprint, in inputs: [String: Figure]) -> [String] {
    func names(_ figure: Figure) -> [String] {
      guard case .map(let entries) = figure else { return figure.items.flatMap(names) }
      let own = entries["timeout"] == nil ? nil : entries["name"]?.text
      return [own].compactMap(\.self)
        + entries.keys.sorted().flatMap { names(entries[$0] ?? .absent) }
    }
    return blueprint.parameters.flatMap { names(inputs[$0.name] ?? .absent) }
  }

  private static func load(_ sheet: FigureSheet) throws(DiagnosticError) -> YAMLValue {
    let renderer = FigureRenderer(sheet, to: .spec)
    var sections = Sections()
    // The blueprint's own entries come first.
    for layer in try sheet.layers().reversed() {
      sections.add(yaml: try renderer.render("load", of: layer))
    }
    let file = SourceFile(name: "\(sheet.blueprint.name)/load.yaml", text: sections.yaml())
    let (root, problems) = YAMLComposer.compose(file)
    guard let root, problems.isEmpty else { throw DiagnosticError(problems) }
    return YAMLValue(root)
  }

  private static func events(of use: String, _ sheet: FigureSheet, operations: [String])
    throws(DiagnosticError) -> [Event]
  {
    var events: [Event] = []
    for event in sheet.blueprint.events {
      if let condition = event.condition, try !sheet.holds(condition) { continue }
      guard
        let publisher = event.publishers.map({ "\(use).\($0)" }).first(where: operations.contains)
      else { continue }
      let share = event.share.flatMap { sheet.value(of: $0).number } ?? 1
      events.append(
        Event(
          name: "\(use).\(event.name)", publisher: publisher,
          peak: share * (sheet["peak"]?.number ?? 0),
          daily: share * (sheet["daily"]?.number ?? 0), currentQuery: event.currentQuery))
    }
    return events
  }

  /// Gives the entries the store, the service, the clients and the requirements of their use.
  private static func applying(_ common: YAMLValue, to load: YAMLValue, requests: [String])
    -> YAMLValue
  {
    var load = load
    for item in load["data"]?.entries ?? [] where item.value["class"] != "blob" {
      load["data", item.key]?.fill(["store": common["store"]])
    }
    for name in load["coordination"]?.keys ?? [] {
      load["coordination", name]?.fill(["store": common["store"]])
    }
    for name in load["operations"]?.keys ?? [] {
      load["operations", name]?.fill(["service": common["service"]])
      guard requests.contains(name) else { continue }
      load["operations", name]?.fill([
        "from": common["from"], "requirements": common["requirements"],
      ])
    }
    return load
  }
}
