import Analysis
import Design
import Markup
import SystemGraph

/// Extracts the comparison criteria from each design's analysis. `OptionComparison` picks the
/// winner.
struct Criteria {
  let designs: [ComparedDesign]
  /// The names of the operations, and of the stores and services, that every design has.
  let operations: [String]
  let components: [String]

  var analyses: [Analysis] { designs.map(\.analysis) }
  var graphs: [Graph] { designs.map(\.analysis.facts.graph) }

  init(_ designs: [ComparedDesign]) {
    let graphs = designs.map(\.analysis.facts.graph)
    self.designs = designs
    operations = Self.common(graphs.map { $0.operations.map(\.name) })
    components = Self.common(graphs.map { $0.stores.map(\.name) + $0.services.map(\.name) })
  }

  /// The elements that every list has, in the order of the first.
  static func common<Element: Hashable>(_ lists: [[Element]]) -> [Element] {
    let sets = lists.map { Set($0) }
    return unique(lists[0]).filter { element in sets.allSatisfy { $0.contains(element) } }
  }

  func names(_ names: [String]) -> String {
    Phrasing.subjects(names, limit: 3, style: MarkdownText.code)
  }

  /// Evaluates `value` for the named operation in each design.
  func each<Value>(_ operation: String, _ value: (Analysis, _ index: Int) -> Value) -> [Value] {
    analyses.compactMap { analysis in
      analysis.description.operations.position(of: operation).map { value(analysis, $0) }
    }
  }
}
