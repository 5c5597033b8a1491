/// Boxes and the edges between them, which Mermaid and the HTML page both draw.
package struct FlowDiagram: Sendable {
  package struct Box: Sendable {
    package enum Shape: Sendable { case clients, handlers, workers, store, external, lock, state }

    package let shape: Shape
    package let title: String
    /// The lines below the title.
    package var details: [String]
    /// The numbers of the plan steps of medium or higher severity that concern this box.
    package var steps: [Int] = []

    package init(shape: Shape, title: String, details: [String]) {
      (self.shape, self.title, self.details) = (shape, title, details)
    }
  }

  /// An edge between two different boxes, which are given by their indices.
  package struct Edge: Sendable {
    package let from: Int
    package let to: Int
    package let label: String?
    package let isBidirectional: Bool
    package let isDashed: Bool

    package init(from: Int, to: Int, label: String?, isBidirectional: Bool, isDashed: Bool) {
      (self.from, self.to, self.label, self.isBidirectional) = (from, to, label, isBidirectional)
      self.isDashed = isDashed
    }
  }

  /// The unabridged description of the traffic in one direction of an edge.
  package struct Flow: Sendable {
    package let from: Int
    package let to: Int
    package let text: String

    package init(from: Int, to: Int, text: String) {
      (self.from, self.to, self.text) = (from, to, text)
    }
  }

  /// The boxes, in the order in which they are drawn from top to bottom.
  package let boxes: [Box]
  package let edges: [Edge]
  package let flows: [Flow]
  /// The number of boxes that were left out to keep the diagram readable.
  package let omitted: Int

  package init(boxes: [Box], edges: [Edge], flows: [Flow], omitted: Int) {
    (self.boxes, self.edges, self.flows, self.omitted) = (boxes, edges, flows, omitted)
  }
}
