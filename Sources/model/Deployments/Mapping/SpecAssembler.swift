import Diagnostics
import Knowledge
import SystemModel
import YAMLDocument

/// Merges the fragments from all mappings into one spec, and records which facts are unknown.
struct SpecAssembler {
  private(set) var sections: [(name: String, entries: [Attribute.Entry])] = []
  /// The unknown facts, keyed by the path of their store, service or operation. Findings must not
  /// depend on these facts.
  private(set) var unknownFacts: [String: Set<String>] = [:]
  /// The keys and settings with unresolved values, by the name of their store or service.
  private(set) var unresolved: [(name: String, keys: [String])] = []
  private(set) var fixes: [String: [Attribute.Entry]] = [:]
  /// The environment of each entry, keyed by its path.
  private(set) var environments: [String: DeploymentPurpose] = [:]
  private var places: [String: Int] = [:]

  private static let order = ["topology", "services", "stores", "data", "operations"]

  init(_ fragments: [Mapper.Fragment], knowledge: KnowledgeBase) {
    sections = Self.order.map { ($0, []) }
    for fragment in fragments {
      for (section, entries) in fragment.spec.entries ?? [] {
        for (name, entry) in entries.entries ?? [] where name != "*" {
          add(name, entry.placed(at: entry.span ?? fragment.resource.span), to: section)
          let (path, environment) = ("\(section).\(name)", fragment.resource.environment)
          fixes[path, default: []] += fragment.fixes
          environments[path] = min(environments[path] ?? environment, environment)
        }
      }
    }
    addRegion()
    var products: [String: Product?] = [:]
    for section in sections.indices {
      for position in sections[section].entries.indices {
        let (name, entry) = sections[section].entries[position]
        let id = entry["product"].text ?? ""
        if products[id] == nil {
          products[id] = .some(id.isEmpty ? nil : knowledge.reference(to: id)?.product)
        }
        sections[section].entries[position].value = withKnownSettings(
          entry, name, sections[section].name, products[id] ?? nil)
      }
    }
    addData()
  }

  private mutating func add(_ name: String, _ entry: Attribute, to section: String) {
    if !sections.contains(where: { $0.name == section }) { sections.append((section, [])) }
    guard let index = sections.firstIndex(where: { $0.name == section }) else { return }
    if let position = places["\(section).\(name)"] {
      sections[index].entries[position].value = Self.merge(
        sections[index].entries[position].value, entry)
    } else {
      places["\(section).\(name)"] = sections[index].entries.count
      sections[index].entries.append((name, entry))
    }
  }

  private static func merge(_ old: Attribute, _ new: Attribute) -> Attribute {
    guard let entries = old.entries, let more = new.entries else { return new.or(old) }
    return .merging(entries + more.map { ($0.key, merge(old[$0.key], $0.value)) }, at: old.span)
  }

  private mutating func withKnownSettings(
    _ entry: Attribute, _ name: String, _ section: String, _ product: Product?
  ) -> Attribute {
    var entry = entry
    var keys: [String] = []
    var facts: Set<String> = []
    if section == "stores" {
      let settings = entry["settings"]
      let filter = product.map { SettingFilter(settings, of: $0) }
      let known = filter?.known ?? []
      entry = entry.setting("settings", to: known.isEmpty ? .null : Attribute(.map(known)))
      facts = filter?.unknownFacts ?? []
      if let product, entry["replicas"].isUnknown {
        facts.formUnion(
          SettingFilter.facts(of: product.profiles.filter { $0.when?.source.has(".nodes") == true })
        )
      }
      // Published defects depend on the operations, which deployment files rarely show. Zone facts
      // are unknown for replicas without a zone, which the analysis would treat as co-located.
      facts.insert("reported")
      if entry["replicas"].elements.contains(where: { $0.text == "main" }) {
        facts.formUnion(["zone_count", "zone_loss_stops", "zone_loss_loses_all"])
      }
      keys = settings.isUnknown || settings.isIncomplete ? ["settings"] : filter?.unknown ?? []
    }
    // Record unknown keys explicitly. Otherwise a format or product default could apply to them.
    for (key, value) in entry.entries ?? [] where value.isUnknown || value["mode"].isUnknown {
      facts.formUnion(key == "failover" ? [key, "automatic_failover"] : [key])
      if key != "version" { keys.append(key) }
    }
    if !facts.isEmpty { unknownFacts["\(section).\(name)"] = facts }
    if !keys.isEmpty, section == "stores" { unresolved.append((name, keys)) }
    return Self.known(entry) ?? Attribute(.map([]), at: entry.span)
  }

  /// Removes null and unknown values. A list that contains an unknown item is removed entirely.
  private static func known(_ value: Attribute) -> Attribute? {
    switch value.content {
    case .null, .unknown, .reference: return nil
    case .list(let items):
      let kept = items.compactMap { known($0) }
      return kept.count < items.count ? nil : .of(kept, at: value.span)
    case .map(let entries):
      let kept = entries.compactMap { key, value in known(value).map { (key: key, value: $0) } }
      return kept.isEmpty && !entries.isEmpty ? nil : Attribute(.map(kept), at: value.span)
    default: return value.isPlaceholder ? nil : value
    }
  }

  /// Declares the region in which `nodes()` puts replicas, with the zones that are in use.
  private mutating func addRegion() {
    let places = (entries(of: "stores") + entries(of: "services")).flatMap { _, entry in
      (entry["replicas"].elements + entry["runs_in"].elements).compactMap {
        $0.text ?? $0["place"].text
      }
    }
    let zones = Set(places.filter { $0.hasPrefix("main/") }).sorted().map {
      Attribute.of(String($0.dropFirst(5)))
    }
    let region = zones.isEmpty ? Attribute.fields([:]) : .fields(["zones": .of(zones)])
    add("regions", .fields(["main": region]), to: "topology")
  }

  /// Adds a data item to each system of record that has no data items, so that the backup rules
  /// apply to it.
  private mutating func addData() {
    let used = Set(
      entries(of: "data").flatMap { $0.value["store"].or($0.value["stores"]).elements }.compactMap(
        \.text))
    for (name, store) in entries(of: "stores") where !used.contains(name) {
      guard ["source-of-truth", "blob"].contains(store["role"].text ?? "source-of-truth") else {
        continue
      }
      environments["data.\(name) data"] = environments["stores.\(name)"]
      add("\(name) data", Attribute.fields(["store": .of(name)]).placed(at: store.span), to: "data")
    }
  }

  func entries(of section: String) -> [Attribute.Entry] {
    sections.first { $0.name == section }?.entries ?? []
  }

  /// The whole spec.
  func spec(named name: String) -> Attribute {
    let head: [Attribute.Entry] = [("dsdesign", .of(1)), ("system", .fields(["name": .of(name)]))]
    let body = sections.filter { !$0.entries.isEmpty }.map {
      (key: $0.name, value: Attribute(.map($0.entries)))
    }
    return Attribute(.map(head + body))
  }
}
