import Analysis
import Expressions
import Knowledge
import ReportModel
import StoreSchemas
import SystemGraph
import SystemModel
import YAMLDocument

/// Finds the product configuration, SQL statements or API calls that apply a spec change to the
/// real system.
struct ProductSnippets {
  let analysis: Analysis

  /// The maximum number of items for which one change shows SQL.
  private static let itemLimit = 2

  func snippets(for changes: [SpecEdit], of subject: Subject) -> [ReportedStep.Snippet] {
    typealias Entry = (snippet: ProductSnippet, store: String, sql: SafeguardSQL)
    var found: [(entry: Entry, changes: [(key: String, value: String)])] = []
    var generated: [String] = []
    for change in changes {
      guard let value = change.scalar, let store = store(for: change, among: changes, of: subject),
        let node = analysis.facts.graph.store(store.name)
      else { continue }
      let safeguards = safeguards(for: change, among: changes, of: subject, in: node)
      let comparesVersion =
        change.key == "guard" && [.compareAndSet, .version].contains(GuardKind(rawValue: value))
      if comparesVersion, !safeguards.contains(where: \.updatesExistingRow) { continue }
      // Prefer the product's own snippet to generated SQL, because it covers product-specific
      // details.
      guard let (snippet, key) = snippet(for: change, value, in: store) else {
        generated += safeguards.compactMap { $0.text(setting: change.keys, to: value) }
          .prefix(Self.itemLimit)
        continue
      }
      guard snippet.enforces.map({ invariants(protectedBy: change) == [$0] }) ?? true else {
        continue
      }
      let same = found.firstIndex {
        $0.entry.store == store.name && $0.entry.snippet.applies(to: change.key, value)
      }
      if let same {
        found[same].changes.append((key, value))
      } else {
        found.append(((snippet, store.name, safeguards[0]), [(key, value)]))
      }
    }
    let own = found.map { entry, changes in
      let (code, language) = (entry.snippet.text(for: changes), entry.snippet.language)
      return ReportedStep.Snippet(
        language: language,
        text: entry.snippet.isForSettings ? code : entry.sql.naming(code))
    }
    return unique(generated).map { .init(language: "sql", text: $0) } + own
  }

  /// Returns a SQL generator for each data item that a change protects. The array is never empty.
  private func safeguards(
    for change: SpecEdit, among changes: [SpecEdit], of subject: Subject, in store: StoreNode
  )
    -> [SafeguardSQL]
  {
    let (graph, keys) = (analysis.facts.graph, change.keys)
    let operation =
      keys.count > 2 && keys[0] == "operations"
      ? graph.operation(keys[1])
      : keys.count > 1 && keys[0] == "coordination"
        ? graph.operations.first { $0.plan.lock.value?.name == keys[1] } : nil
    let steps = operation.map { $0.plan.steps + $0.plan.errorSteps } ?? []
    let edited = steps.filter { keys.count > 4 && $0.listed?.name.value == keys[3] }
    // Skip a data item if another edit sets the same spec key on the write of that item, because
    // that more specific edit overrides this one.
    let overridden = changes.filter {
      $0 != change && $0.key == change.key && $0.keys.starts(with: keys.dropLast())
    }.map { $0.keys[$0.keys.count - 2] }
    let written = unique((edited.isEmpty ? steps : edited).flatMap(\.writes).map(\.item))
      .filter { $0.stores.contains(identical: store) && !overridden.contains($0.name) }
    let name = keys.dropLast(2).last == "writes" ? keys[keys.count - 2] : subject.name
    let candidates: [[DataNode]] = [
      written.filter { $0.name == name },
      written.filter { operation?.reads.contains(identical: $0) == true }, written,
      Array(store.data.prefix(1)),
    ]
    let items: [DataNode?] = candidates.first { !$0.isEmpty } ?? [nil]
    return items.map { SafeguardSQL(in: store, operation: operation, item: $0) }
  }

  /// The invariants of the data that the edited operation or step writes.
  private func invariants(protectedBy change: SpecEdit) -> Set<String> {
    let (spec, keys) = (analysis.description, change.keys)
    guard keys.count > 2, let operation = spec.operations[keys[1]]?.value else { return [] }
    let step = operation.steps.values.first { keys.count > 4 && $0.name.value == keys[3] }
    let items = (step?.writes.items ?? operation.allWrites).filter {
      keys.dropLast(2).last != "writes" || $0.value.text == keys[keys.count - 2]
    }.compactMap {
      spec.data[$0.value.text]?.value
    }
    let stated = Set(items.flatMap(\.invariants.values).map(\.rawValue))
    return items.contains { $0.dataClass?.value == .uniqueness } ? stated.union(["unique"]) : stated
  }

  /// The store in which the change is made.
  private func store(for change: SpecEdit, among changes: [SpecEdit], of subject: Subject)
    -> Subject?
  {
    let destination = Array(change.keys.dropLast()) + ["to"]
    var names: [String]
    if change.keys.first == "stores" {
      names = Array(change.keys.dropFirst().prefix(1))
    } else if change.keys.first == "coordination", ["scope", "mechanism"].contains(change.key) {
      // Use the store that grants the lock, or the new store if the fix moves the lock.
      let lock = analysis.description.coordination.entries.first { $0.name == change.keys[1] }
      let moved = changes.first { $0.keys == ["coordination", change.keys[1], "store"] }
      let name: String? = moved?.value ?? lock?.value.store?.value.text
      names = name.map { [$0] } ?? []
    } else if change.key == "via", changes.contains(where: { $0.keys == destination }) {
      // Show no relay snippet, because the fix moves the event to a table that consumers read
      // directly.
      names = []
    } else if change.keys.contains("consumes") {
      names = subject.record.records("consumes").compactMap { $0["from"] }.map(
        ValueText.plain)
    } else {
      // A fix can also edit an operation that the finding's subject calls.
      let edited = analysis.facts.all(.operation).first {
        change.keys.starts(with: ["operations", $0.name])
      }
      let owner = subject.kind == .operation ? edited ?? subject : subject
      names =
        writtenStores(for: change, of: subject)
        + ["written_stores", "protected_stores", "stores"].flatMap(owner.names(of:))
      // Show no SQL for an idempotency key that is passed to another service instead of being
      // stored.
      if change.key == "idempotency_key", !(edited ?? subject).names(of: "external_calls").isEmpty {
        names = []
      }
    }
    return analysis.facts.all(.store).first { $0.name == names.first }
  }

  /// Returns the stores that an operation edit may affect. First come those that hold the item
  /// named by the edit or the finding, and then those that the edited step writes.
  private func writtenStores(for change: SpecEdit, of subject: Subject) -> [String] {
    let keys = change.keys
    guard keys.count > 2, keys[0] == "operations",
      let operation = analysis.facts.graph.operation(keys[1])
    else { return [] }
    let item = keys.dropLast(2).last == "writes" ? keys[keys.count - 2] : subject.name
    let step = operation.plan.steps.first { keys.count > 4 && $0.listed?.name.value == keys[3] }
    return (operation.plan.writes.filter { $0.item.name == item } + (step?.writes ?? []))
      .flatMap(\.stores).map(\.name)
  }

  /// Returns the snippet that applies a change, and the name of the setting in the store's version
  /// of the product.
  private func snippet(for change: SpecEdit, _ value: String, in store: Subject)
    -> (ProductSnippet, String)?
  {
    guard let id = store.record.string("product"),
      let product = analysis.knowledge.product(named: id)
    else { return nil }
    var engine: String?
    var version: String?
    if case .map(let settings)? = store.record["settings"] {
      engine = settings.entries.first { ValueText.plain($0.key) == "engine" }
        .map { ValueText.plain($0.value) }
    }
    if let text = store.record.string("version") { version = text }
    let bindings = analysis.facts.bindings(store)
    let snippet = analysis.knowledge.snippets(of: product, engine: engine).first { snippet in
      guard snippet.isForSettings == change.isSetting, snippet.applies(to: change.key, value)
      else { return false }
      guard let when = snippet.when else { return true }
      return if case .bool(true) = when.evaluate(bindings) { true } else { false }
    }
    return snippet.map { ($0, product.naming(change.key, asIn: version)) }
  }
}

extension SpecEdit {
  /// The new value in its short form: a scalar, or the `name` of a map.
  fileprivate var scalar: String? {
    guard case .set(.map(let entries)) = change else { return value }
    guard case .text(let name)? = entries.first(where: { $0.key == "name" })?.value else {
      return value
    }
    return name
  }
}
