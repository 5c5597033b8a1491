import Diagnostics
import Parallel
import YAMLDocument

/// Applies mappings to resources to produce spec fragments.
struct Mapper {
  /// The output of one mapping for one resource.
  struct Fragment {
    let resource: Resource
    /// A partial spec.
    var spec: Attribute
    /// Fixes in the deployment file's own syntax, by rule id.
    let fixes: [Attribute.Entry]
    /// Each pair of a service and a store that it connects to.
    var links: [(service: String, store: String)] = []
  }

  private static let uncertain =
    "may not exist, depending on a value that is not known; pass --var or --var-file"
  private static let undecided =
    "may be a store, depending on a value that is not known; pass --var or --var-file"

  static func fragments(
    of resources: [Resource], in tree: FileTree, mappings: [Mapping], unchecked: UncheckedItems,
    findsLinks: Bool
  ) throws(DiagnosticError) -> (fragments: [Fragment], skipped: [Inventory.Skipped]) {
    var skipped: [Inventory.Skipped] = []
    var byKind: [String: [Mapping]] = [:]
    for mapping in mappings {
      for kind in mapping.kinds { byKind[kind, default: []].append(mapping) }
    }
    let index = ResourceIndex(resources, tree: tree)
    var all: [Evaluator] = []
    // The resources for which a mapping to a store has an unknown condition.
    var open: Set<Int> = []
    func matches(translating: Bool) -> [Evaluator] {
      let candidates = index.all.indices.flatMap { place in
        (byKind[index.all[place].kind] ?? []).filter { ($0.node["becomes"] != nil) == translating }
          .map { Evaluator($0, for: place, in: index) }
      }
      let conditions = Chunks.map(candidates) {
        $0.map { $0.isCertain ? $0.condition : .of(translating) }
      }
      return zip(candidates, conditions.joined()).compactMap { evaluator, condition in
        if !evaluator.isCertain, !translating {
          var item = Inventory.Skipped(index.all[evaluator.origin], in: tree, uncertain)
          item.isGap = evaluator.mapping.node["store"] != nil
          skipped.append(item)
        }
        if condition.isUnknown, translating || evaluator.mapping.node["store"] != nil {
          open.insert(evaluator.origin)
        }
        let applies = condition.bool == true
        if applies || !evaluator.problems.isEmpty { all.append(evaluator) }
        return applies ? evaluator : nil
      }
    }

    var translated = resources
    let translations = matches(translating: true)
    for evaluator in translations {
      let original = resources[evaluator.origin]
      let results = evaluator.mapping.node["becomes"].map(evaluator.render)?.elements ?? []
      for (position, result) in results.enumerated() {
        var resource = original
        resource.kind = result["kind"].text ?? ""
        if !original.attributes.isUnknown { resource.attributes = result["attributes"] }
        resource.name += result["name"].text ?? ""
        if position == 0 {
          translated[evaluator.origin] = resource
        } else {
          translated.append(resource)
        }
      }
    }
    if !translations.isEmpty { index.replace(with: translated) }
    open.subtract(translations.map(\.origin))

    let evaluators = matches(translating: false)
    let (names, copies) = ResourceNames.assign(evaluators, in: index)
    // A mapping that does not apply to a resource of its kind has found that it is no store, except
    // for the kinds that can run anything.
    let stores = Set(
      evaluators.filter {
        $0.mapping.node["store"] != nil || $0.mapping.node["spec"]?["stores"] != nil
      }.map(\.origin))
    var candidates: [Int] = []
    for (position, resource) in index.all.enumerated() where !stores.contains(position) {
      if byKind[resource.kind] == nil || ["container", ChartRelease.kind].contains(resource.kind) {
        candidates.append(position)
      } else if open.contains(position) {
        skipped.append(Inventory.Skipped(resource, in: tree, undecided))
      }
    }
    for evaluator in try unchecked.resources(among: candidates, in: index) {
      all.append(evaluator)
      let reason = evaluator.mapping.node["reason"]?.scalarText ?? ""
      var item = Inventory.Skipped(index.all[evaluator.origin], in: tree, reason)
      item.isGap = evaluator.mapping.node["incomplete"]?.plainBool ?? true
      skipped.append(item)
    }
    index.names = names
    let fragments = Chunks.map(evaluators.filter { !copies.contains($0.origin) }) {
      $0.map { fragment($0, findsLinks: findsLinks) }
    }
    for evaluator in all { try evaluator.throwFirstProblem() }
    return (Array(fragments.joined()), skipped)
  }

  private static func fragment(_ evaluator: Evaluator, findsLinks: Bool) -> Fragment {
    let (node, resource) = (evaluator.mapping.node, evaluator.index.all[evaluator.origin])
    var spec = node["spec"].map(evaluator.render) ?? .null
    for (key, section) in [("store", "stores"), ("service", "services")] {
      guard let body = node[key].map(evaluator.render),
        let name = evaluator.index.names[evaluator.origin]
      else { continue }
      spec = spec.setting(
        section, to: spec[section].setting(name, to: body.placed(at: resource.span)))
    }
    var fixes = node["fixes"].map(evaluator.render) ?? .null
    if !resource.valuesPath.isEmpty {
      let note = " Prefix this chart's keys with `\(resource.valuesPath.joined(separator: ".")).`."
      fixes = fixes.mappingTexts { text, span in .of(text.has("`") ? text + note : text, at: span) }
    }
    var fragment = Fragment(resource: resource, spec: spec, fixes: fixes.entries ?? [])
    if findsLinks, node["store"] != nil, let store = evaluator.index.names[evaluator.origin] {
      fragment.links = evaluator.evaluate("linked_services").elements.compactMap(\.text).map {
        (service: $0, store: store)
      }
    }
    return fragment
  }
}
