import Diagnostics
import YAMLDocument

/// Merges blueprint-generated entries into a spec's YAML. Each generated entry gets the source span
/// of the `uses` entry that produced it.
///
/// If the user declares an entry with the same name, its keys extend or override the generated
/// ones.
struct UseMerger {
  /// The keys that a spec is allowed to set on a blueprint-generated entry, by section. With any
  /// other key, the entry would no longer describe the blueprint's protocol.
  private static let refinements: [String: [String]] = [
    "operations": [
      "requirements", "from", "service", "follows", "reads", "writes", "publishes", "reads_from",
      "session_by", "settings", "load_shedding",
    ],
    "data": [
      "store", "stores", "size", "items", "item_size", "compression", "data_loss", "home",
      "written_in", "resident", "escrow", "largest_tenant", "hottest_key",
    ],
  ]
  /// The operation keys for which the user's list and the blueprint's list are combined.
  private static let accesses: Set = ["reads", "writes", "publishes"]

  private(set) var root: YAMLNode
  private(set) var blueprints = SystemDescription.Blueprints()
  /// The names of the `uses` entries that failed to expand.
  private(set) var failed: [String] = []

  init(_ root: YAMLNode, _ reading: UseReading, reportingTo reader: inout DescriptionReader) {
    self.root = root
    if case .expanding(let expander) = reading { blueprints.expander = expander }
    guard root[anyCase: "uses"] != nil else { return }
    // Discard the errors of this pass. They are reported when the caller reads the merged spec.
    var silent = reader.fresh()
    guard let written = SystemDescription.readFields(root, by: &silent) else { return }
    switch reading {
    case .none:
      for use in written.uses {
        reader.report(
          "no blueprints are loaded", at: use.nameSpan,
          help: "read a spec that has `uses` through a `Session`")
      }
    case .expanding(let expander):
      blueprints.expansions = expander.expand(written, reportingTo: &reader)
    case .keeping(let others): blueprints = others
    }
    let uses = root[anyCase: "uses"]?.named?.compactMap(\.key.scalarText) ?? []
    failed = uses.filter { name in !blueprints.expansions.contains { $0.name == name } }
    if case .expanding = reading { check(written, reportingTo: &reader) }
    for part in [\(any Expansion).entries, \(any Expansion).additions] {
      for expansion in blueprints.expansions {
        let span = written.uses[expansion.name]?.nameSpan ?? root.span
        self.root = Self.merge(expansion[keyPath: part], into: self.root, at: span, depth: 0)
      }
    }
    // Add a placeholder, so that a failed expansion does not also cause an error about missing
    // operations.
    if let name = failed.first {
      self.root = Self.merge(
        ["operations": .map([.init(name, [:])])], into: self.root, at: root.span, depth: 0)
    }
  }

  /// Whether a name could refer to an entry of a blueprint that failed to expand.
  func isFailed(_ name: String) -> Bool {
    failed.contains { name == $0 || name.hasPrefix($0 + ".") }
  }

  // MARK: Checks

  private func check(_ written: SystemDescription, reportingTo reader: inout DescriptionReader) {
    checkRefinements(of: Operation.self, in: "operations", reportingTo: &reader)
    checkRefinements(of: DataItem.self, in: "data", reportingTo: &reader)
    for operation in written.operations {
      let own = blueprints.owner(of: operation.name, in: "operations")?.name
      let writes = operation.writes.items + operation.steps.flatMap(\.value.writes.items)
      for item in writes {
        guard let use = blueprints.owner(of: item.value.text, in: "data")?.name, use != own
        else { continue }
        reader.report(
          "only the operations of '\(use)' may write '\(clipped(item.value.text))'", at: item.span,
          label: "this would bypass its protocol",
          help:
            "add your other writes to one of its operations (\(names(of: use, in: "operations"))), "
            + "or, if its blueprint has `after`, list '\(clipped(operation.name))' there")
      }
    }
  }

  private func checkRefinements<Entry: Record>(
    of type: Entry.Type, in section: String, reportingTo reader: inout DescriptionReader
  ) {
    let allowed = Self.refinements[section] ?? []
    for entry in root[anyCase: section]?.named ?? [] {
      let name = entry.key.scalarText ?? ""
      guard let use = blueprints.owner(of: name, in: section)?.name else {
        if let use = blueprints.expansions.first(where: { name.hasPrefix($0.name + ".") })?.name {
          reader.report(
            "'\(use)' has no '\(clipped(name))' under `\(section)`", at: entry.key.span,
            help: "it has \(names(of: use, in: section))")
        }
        continue
      }
      for pair in entry.value.pairs ?? [] {
        guard let index = Entry.index(sameAs: pair.key.scalarText ?? ""),
          case let key = Entry.fields[index].key, !allowed.contains(key)
        else { continue }
        reader.report(
          "`\(key)` cannot be set here, because '\(clipped(name))' belongs to the use '\(use)'",
          at: pair.key.span,
          help: "change the answers of '\(use)', or rename your own entry; "
            + "this one accepts \(commaSeparated(allowed))")
      }
    }
  }

  private func names(of use: String, in section: String) -> String {
    commaSeparated(blueprints.expansions.first { $0.name == use }?.entries[section]?.keys ?? [])
  }

  // MARK: Merging

  /// Merges `added` into `node`, whose existing values take precedence.
  ///
  /// - Parameter depth: 0 for the root, 1 for a section and 2 for an entry.
  private static func merge(
    _ added: YAMLValue, into node: YAMLNode, at span: SourceSpan, depth: Int
  )
    -> YAMLNode
  {
    guard var pairs = depth == 1 || node.isNull ? node.named : node.pairs else { return node }
    func position(of key: String) -> Int? {
      pairs.firstIndex { depth == 1 ? $0.isNamed(key) : $0.key.scalarText?.lowercased() == key }
    }
    for entry in added.entries {
      if depth == 2, entry.key == "store", position(of: "stores") != nil { continue }
      if depth == 2, entry.key == "writes", let index = position(of: "steps"),
        let steps = adding(entry.value, toLastWriteOf: pairs[index].value, at: span)
      {
        pairs[index] = YAMLPair(key: pairs[index].key, value: steps)
      } else if let index = position(of: entry.key) {
        let own = pairs[index].value
        let merged =
          depth == 2 && accesses.contains(entry.key)
          ? merge(entry.value, into: asMap(own), at: span, depth: 1)
          : merge(entry.value, into: own, at: span, depth: depth + 1)
        pairs[index] = YAMLPair(key: pairs[index].key, value: merged)
      } else {
        pairs.append(
          YAMLPair(key: made(.text(entry.key), at: span), value: made(entry.value, at: span)))
      }
    }
    return YAMLNode(content: .mapping(pairs), span: node.span)
  }

  /// Adds a blueprint's writes to the operation's last unconditional step that writes, because they
  /// run in that step's transaction. Returns `nil` if there is no such step.
  private static func adding(
    _ writes: YAMLValue, toLastWriteOf steps: YAMLNode, at span: SourceSpan
  )
    -> YAMLNode?
  {
    guard var items = steps.items,
      let last = items.lastIndex(where: {
        $0[anyCase: "writes"] != nil && $0[anyCase: "when"] == nil
      })
    else { return nil }
    items[last] = merge(["writes": writes], into: items[last], at: span, depth: 2)
    return YAMLNode(content: .sequence(items), span: steps.span)
  }

  private static func asMap(_ node: YAMLNode) -> YAMLNode {
    guard node.pairs == nil else { return node }
    let list = YAMLNode(content: .sequence(node.items ?? [node]), span: node.span)
    return YAMLNode(content: .mapping(list.named ?? []), span: node.span)
  }

  private static func made(_ value: YAMLValue, at span: SourceSpan) -> YAMLNode {
    let content: YAMLNode.Content =
      switch value {
      case .text(let text): .scalar(text, .plain)
      case .list(let items): .sequence(items.map { made($0, at: span) })
      case .map(let entries):
        .mapping(
          entries.map {
            YAMLPair(key: made(.text($0.key), at: span), value: made($0.value, at: span))
          })
      }
    return YAMLNode(content: content, span: span)
  }
}
