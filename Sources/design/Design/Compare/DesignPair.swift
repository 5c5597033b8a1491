import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Two designs to compare.
package struct DesignPair: Sendable {
  package let old: ComparedDesign
  package let new: ComparedDesign
  /// The noun phrases for the designs, such as `the old design`.
  package let titles: (old: String, new: String)
  /// Whether both designs were generated from the same spec, and so share its requirements.
  package let isSameSpec: Bool

  package init(
    from old: ComparedDesign, to new: ComparedDesign,
    titles: (old: String, new: String) = ("the old design", "the new design"),
    isSameSpec: Bool = false
  ) {
    self.old = old
    self.new = new
    self.titles = titles
    self.isSameSpec = isSameSpec
  }
}

extension ComparedDesign {
  /// The key paths of the requirements and loads that differ between the two specs. A design with
  /// looser requirements or a smaller load can seem better without being so.
  package func differingDemands(from new: ComparedDesign) -> [String] {
    let old = self
    // Accept a value from either the user's spec or the design proposed for it, so that a saved
    // copy of the proposal does not count as having different requirements.
    let before = old.demands
    let after = new.demands
    let oldNames = old.operationNames
    let newNames = new.operationNames
    let unshared = Set(oldNames).symmetricDifference(newNames)
    // The operations that `one` has and `other` lacks. If `one` is hand-written and `other` is a
    // proposal, none count, because they can be mechanisms such as an outbox relay.
    func missing(_ one: ComparedDesign, _ other: ComparedDesign) -> [String] {
      guard let source = one.source, one.isProposal || !other.isProposal else { return [] }
      // Ignore an operation with no rate or requirements, because it is an implementation detail.
      return source.facts.graph.operations.filter {
        unshared.contains($0.name) && ($0.value.rate != nil || $0.value.requirements != nil)
      }.map(\.name)
    }
    let keys = Set(before[0].keys).union(after[0].keys).filter { path in
      !(path[0] == "operations" && unshared.contains(path[1]))
        && !before.contains { one in after.contains { $0[path] == one[path] } }
    }
    return keys.map { $0.joined(separator: ".") }.sorted()
      + (missing(old, new) + missing(new, old)).map { "operations.\($0)" }
  }

  private var operationNames: [String] { analysis.facts.graph.operations.map(\.name) }

  /// The requirements and loads by path, for the user's spec and for its proposal if it has one.
  private var demands: [[[String]: YAMLValue]] {
    [source, isProposal ? analysis : nil].compactMap(\.self).map { analysis in
      guard let tree = SpecTree(analysis.facts.file) else { return [:] }
      var values: [[String]: YAMLValue] = [:]
      func add(_ value: YAMLValue?, at path: [String]) {
        guard case .map(let entries)? = value else { return values[path] = value }
        for entry in entries { add(entry.value, at: path + [entry.key]) }
      }
      for key in ["requirements", "constraints", "team"] {
        add(tree.rest[key], at: [key])
      }
      add(tree.rest["system", "scale"], at: ["system", "scale"])
      for name in tree["operations"].names {
        for key in ["requirements", "rate"] {
          add(tree["operations"][name][key], at: ["operations", name, key])
        }
      }
      return values
    }
  }
}
