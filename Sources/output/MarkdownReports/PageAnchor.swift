import Markup

/// The place in a Markdown report where the HTML page inserts a chart or control.
package struct PageAnchor: Hashable {
  package let text: String

  /// The marker to embed in the Markdown.
  package var mark: String { PageMarker.text(text) }

  package static let topology = PageAnchor(text: "topology")
  package static let dataFlow = PageAnchor(text: "dataFlow")
  package static let latency = PageAnchor(text: "latency")
  package static let staleness = PageAnchor(text: "staleness")
  package static let findingsFilter = PageAnchor(text: "findingsFilter")

  /// Marks the label paragraph of a collapsed section, which extends to `foldEnd`.
  package static let foldStart = PageAnchor(text: "foldStart")
  package static let foldEnd = PageAnchor(text: "foldEnd")

  static func fold(_ label: String) -> String { label + foldStart.mark }

  package static func finding(_ index: Int) -> PageAnchor { PageAnchor(text: "finding-\(index)") }
  package static func lifecycle(_ index: Int) -> PageAnchor {
    PageAnchor(text: "lifecycle-\(index)")
  }
  package static func trace(_ index: Int) -> PageAnchor { PageAnchor(text: "trace-\(index)") }
  package static func evidence(_ index: Int) -> PageAnchor { PageAnchor(text: "evidence-\(index)") }

  /// Markers by template variable name. A marker on its own line is replaced by a chart or control.
  package static let figures = Dictionary(
    uniqueKeysWithValues: [
      topology, dataFlow, latency, staleness, findingsFilter,
    ]
    .map {
      ($0.text, $0.mark)
    })
}
