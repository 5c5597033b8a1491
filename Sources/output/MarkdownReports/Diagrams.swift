import Markup
import ReportModel
import TextFormatting

extension FlowDiagram {
  /// Returns a copy in which each box lists the plan steps that concern it, such as `step 2` or
  /// `F2`.
  package func marked(with prefix: String) -> FlowDiagram {
    let boxes = boxes.map { box in
      let labels = box.steps.map { "\(prefix)\($0)" }.joined(separator: ", ")
      return Box(
        shape: box.shape, title: box.title,
        details: box.details + (labels.isEmpty ? [] : ["see \(labels)"]))
    }
    return FlowDiagram(boxes: boxes, edges: edges, flows: flows, omitted: omitted)
  }

  /// How to read a data flow diagram.
  package var dataFlowLegend: String {
    let dashed = "Dashed arrows are events, replication and coordination."
    return [
      "Arrows follow the data or the call, and each is named after its main flow.",
      edges.contains(where: \.isDashed) ? dashed : nil,
      omitted > 0 ? "\(Phrasing.count(omitted, "more component")) omitted." : nil,
    ].compactMap(\.self).joined(separator: " ")
  }

  /// The width at which edge labels wrap. Mermaid moves labels after layout, so wide ones would
  /// overlap.
  static let labelColumns = 16

  /// Mermaid source, without the code fence.
  package var mermaid: String {
    let shapes = boxes.enumerated().map { index, box in
      let (open, close) =
        switch box.shape {
        case .clients, .state: ("([", "])")
        case .handlers: ("[", "]")
        case .workers: ("[[", "]]")
        case .store: ("[(", ")]")
        case .external: ("{{", "}}")
        case .lock: ("[/", "/]")
        }
      return "  n\(index)\(open)\(MermaidText.quoted([box.title] + box.details))\(close)"
    }
    let arrows = edges.map { edge in
      let arrow = (edge.isBidirectional ? "<" : "") + (edge.isDashed ? "-.->" : "-->")
      let label =
        edge.label.map { "|\(MermaidText.quoted($0.wrapped(to: Self.labelColumns)))|" } ?? ""
      return "  n\(edge.from) \(arrow)\(label) n\(edge.to)"
    }
    // Between rows of tall boxes, the default spacing leaves too little room for slanted edges.
    let isTall = boxes.contains { $0.details.joined().count > 64 }
    let spacing = isTall ? [#"  %%{init: {"flowchart": {"rankSpacing": 110}}}%%"#] : []
    return (["flowchart TD"] + spacing + shapes + arrows).joined(separator: "\n")
  }

  /// The fenced diagram, or `nil` if it has no edges or is incomplete.
  package var markdown: String? {
    edges.isEmpty || omitted > 0
      ? nil : MarkdownText.fenced(mermaid, language: "mermaid")
  }
}

extension LifecycleDiagram {
  package static let legend =
    "Each arrow is a declared transition, with the operations that make it. The system must leave a transient state by itself."

  /// The lifecycle as boxes and edges. A self-transition is shown as text inside its state's box.
  package var diagram: FlowDiagram {
    let boxes = states.enumerated().map { index, state in
      let loops = transitions.filter { $0.from == index && $0.to == index }
      return FlowDiagram.Box(
        shape: .state, title: state.name,
        details: (state.isTransient ? ["transient"] : []) + loops.map { "repeats: \($0.label)" })
    }
    return FlowDiagram(
      boxes: boxes,
      edges: transitions.filter { $0.from != $0.to }.map {
        .init(
          from: $0.from, to: $0.to, label: $0.label, isBidirectional: false,
          isDashed: $0.operations.isEmpty)
      }, flows: transitions.map { .init(from: $0.from, to: $0.to, text: $0.label) },
      omitted: 0)
  }

  package var mermaid: String {
    let boxes = states.enumerated().map { index, state in
      "  state \"\(MermaidText.label(state.name + (state.isTransient ? " (transient)" : "")))\" as s\(index)"
    }
    let arrows = transitions.map { transition in
      let lines = transition.label.wrapped(to: FlowDiagram.labelColumns).map(MermaidText.label)
      return "  s\(transition.from) --> s\(transition.to): \(lines.joined(separator: "<br/>"))"
    }
    let start = ["stateDiagram-v2", "  direction LR"]
    return (start + boxes + ["  [*] --> s0"] + arrows).joined(separator: "\n")
  }
}
