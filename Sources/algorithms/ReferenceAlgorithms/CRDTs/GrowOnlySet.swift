/// A G-Set. Elements cannot be removed, so it needs no metadata.
///
/// - Source: Shapiro et al., A Comprehensive Study of CRDTs, INRIA RR-7506, 2011, §3.3.1.
package struct GrowOnlySet<Element: Hashable & Sendable>: Hashable, Sendable {
  package private(set) var elements: Set<Element> = []

  package init() {}

  /// Adds an element and returns the delta to send to other replicas.
  @discardableResult
  package mutating func add(_ element: Element) -> GrowOnlySet {
    elements.insert(element)
    var delta = GrowOnlySet()
    delta.elements = [element]
    return delta
  }

  package func contains(_ element: Element) -> Bool { elements.contains(element) }
}

extension GrowOnlySet: ConvergentState {
  package mutating func merge(_ other: GrowOnlySet) { elements.formUnion(other.elements) }

  package func isAtMost(_ other: GrowOnlySet) -> Bool { elements.isSubset(of: other.elements) }
}
