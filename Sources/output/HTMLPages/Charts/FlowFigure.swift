import MarkdownReports
import Markup
import ReportModel
import SystemModel
import TextFormatting

/// Draws a `FlowDiagram` for wide and for narrow screens, with a table of its flows.
struct FlowFigure {
  let diagram: FlowDiagram
  let id: String
  let title: String

  /// The widths that a figure has on a laptop and on a phone, in pixels.
  private static let (wide, narrow) = (900.0, 344.0)
  private static let lineHeight = 15.0
  private static let margin = 2.0

  /// The wrapped text of a box or label.
  private struct Text {
    var title: [String] = []
    let details: [String]

    func size(padding: (x: Double, y: Double)) -> LayeredLayout.Size {
      let widths =
        title.map { ChartText.width(of: $0, size: 13, isBold: true) }
        + details.map { ChartText.width(of: $0, size: 12) }
      return .init(
        width: (widths.max() ?? 0) + 2 * padding.x,
        height: Double(widths.count) * lineHeight + 2 * padding.y)
    }
  }

  /// The figure, or `nil` if there are no edges to draw.
  func figure(caption: String, flow: String) -> PageFigure? {
    guard !diagram.edges.isEmpty else { return nil }
    let rows = diagram.flows.map { [name($0.from), name($0.to), $0.text] }
    return PageFigure(
      id: id, title: title, caption: caption,
      svg: svg(id, width: Self.wide, columns: 30)
        + svg("\(id)-narrow", width: Self.narrow, columns: 19),
      isWide: true, tables: [PageTable(caption: title, header: ["from", "to", flow], rows: rows)],
      style: "chart diagram")
  }

  /// Returns a box's title, adding its first detail line if another box has the same title.
  private func name(_ index: Int) -> String {
    let box = diagram.boxes[index]
    guard diagram.boxes.count(where: { $0.title == box.title }) > 1, let first = box.details.first
    else { return box.title }
    return "\(box.title) (\(first))"
  }

  private func svg(_ id: String, width: Double, columns: Int) -> String {
    let texts = diagram.boxes.map { box in
      Text(
        title: ChartText.lines(of: box.title, columns: columns),
        details: box.details.flatMap { ChartText.lines(of: $0, columns: columns) })
    }
    let labels = diagram.edges.map { edge in
      edge.label.map { Text(details: ChartText.lines(of: $0, columns: columns - 3)) }
    }
    let layout = LayeredLayout(
      boxes: zip(diagram.boxes, texts).map { box, text in
        let size = text.size(
          padding: (box.shape == .handlers ? 9 : 14, box.shape == .store ? 12 : 8))
        return .init(width: max(size.width, 72), height: size.height)
      },
      links: zip(diagram.edges, labels).map { edge, label in
        .init(
          upper: min(edge.from, edge.to), lower: max(edge.from, edge.to),
          label: label?.size(padding: (2, 1)))
      }, width: width)
    let (across, down) = (
      ChartText.number(layout.size.width + 2 * Self.margin),
      ChartText.number(layout.size.height + 2 * Self.margin)
    )
    var markup = HTMLBuilder()
    markup.drawing(
      id: id, title: title,
      summary: diagram.flows.prefix(40).map { "\(name($0.from)) to \(name($0.to)): \($0.text)." }
        .joined(separator: " "),
      size: [
        // Scale the drawing to fit, unless it is over 25% too wide, in which case it scrolls.
        "class": layout.size.width > 1.25 * width ? nil : "fitted", "width": across, "height": down,
        "viewBox": "\(-Self.margin) \(-Self.margin) \(across) \(down)",
      ]
    ) { markup in
      for (index, edge) in diagram.edges.enumerated() { draw(edge, layout.route(index), &markup) }
      for (index, label) in labels.enumerated() {
        guard let label, let cell = layout.labels[index].map({ layout.cells[$0] }) else { continue }
        draw(label, in: cell, outline: Outline(cell).rounded(0), style: "plate", &markup)
      }
      for (index, box) in diagram.boxes.enumerated() {
        let (outline, style) = Outline(layout.cells[index]).path(for: box.shape)
        draw(texts[index], in: layout.cells[index], outline: outline, style: style, &markup)
      }
    }
    return markup.text
  }

  private func draw(
    _ text: Text, in cell: LayeredLayout.Cell, outline: String, style: String,
    _ markup: inout HTMLBuilder
  ) {
    let lines = text.title.map { ($0, "label") } + text.details.map { ($0, "item") }
    // Move a store's text down, to clear the top ellipse of its cylinder.
    let top = cell.y - Double(lines.count) * Self.lineHeight / 2 + (style == "store" ? 4 : 0)
    markup.element("g", ["class": "node"]) { markup in
      markup.element("path", ["class": style, "d": outline], "")
      for (row, line) in lines.enumerated() {
        markup.label(
          line.0, x: ChartText.number(cell.x), y: top + Double(row) * Self.lineHeight + 11.5,
          class: line.1)
      }
    }
  }

  private func draw(
    _ edge: FlowDiagram.Edge, _ route: [LayeredLayout.Segment], _ markup: inout HTMLBuilder
  ) {
    let number = ChartText.number
    let (first, last) = (route[0], route[route.count - 1])
    var path = "M\(number(first.x)) \(number(first.top))"
    for (above, below) in zip(route, route.dropFirst()) {
      // Keep both ends of the curve straight, to align with the arrowheads.
      let (start, end) = (above.bottom + 4, below.top - 4)
      let (x, middle) = (number(below.x), number((start + end) / 2))
      path += "V\(number(start))C\(number(above.x)) \(middle) \(x) \(middle) \(x) \(number(end))"
    }
    markup.element(
      "path",
      ["class": edge.isDashed ? "flow message" : "flow", "d": path + "V\(number(last.bottom))"], "")
    var tips = ""
    if edge.isBidirectional || edge.from > edge.to {
      tips += "M\(number(first.x)) \(number(first.top))l-4 7h8z"
    }
    if edge.isBidirectional || edge.from < edge.to {
      tips += "M\(number(last.x)) \(number(last.bottom))l-4 -7h8z"
    }
    markup.element("path", ["class": "flow-tip", "d": tips], "")
  }
}

/// Builds the SVG path of a box's shape, sized to fill the box's cell in the layout.
private struct Outline {
  private let (left, top, width, height): (Double, Double, Double, Double)

  init(_ cell: LayeredLayout.Cell) {
    (width, height) = (cell.size.width, cell.size.height)
    (left, top) = (cell.x - width / 2, cell.y - height / 2)
  }

  private func n(_ value: Double) -> String { ChartText.number(value) }

  func rounded(_ r: Double) -> String {
    func corner(_ x: Double, _ y: Double) -> String {
      r == 0 ? "" : "a\(n(r)) \(n(r)) 0 0 1 \(n(x * r)) \(n(y * r))"
    }
    let (across, down) = (n(width - 2 * r), n(height - 2 * r))
    return "M\(n(left + r)) \(n(top))h\(across)\(corner(1, 1))v\(down)\(corner(-1, 1))"
      + "h-\(across)\(corner(-1, -1))v-\(down)\(corner(1, -1))z"
  }

  /// The path and its CSS class.
  func path(for shape: FlowDiagram.Box.Shape) -> (String, String) {
    switch shape {
    case .handlers: return (rounded(2), "service")
    case .clients, .state: return (rounded(14), "service")
    case .workers:
      let sides = [left + 6, left + width - 6].map { "M\(n($0)) \(n(top))v\(n(height))" }
      return (rounded(2) + sides.joined(), "service")
    case .store:
      let (arc, side) = ("a\(n(width / 2)) 6 0 0", n(height - 12))
      let lid = "M\(n(left + width)) \(n(top + 6))\(arc) 1 -\(n(width)) 0"
      let body =
        "M\(n(left)) \(n(top + 6))\(arc) 1 \(n(width)) 0v\(side)\(arc) 1 -\(n(width)) 0z"
      return (body + lid, "store")
    case .external:
      let (across, half) = (n(width - 20), n(height / 2))
      return (
        "M\(n(left + 10)) \(n(top))h\(across)l10 \(half)l-10 \(half)h-\(across)l-10 -\(half)z",
        "region"
      )
    case .lock:
      let across = n(width - 10)
      return ("M\(n(left + 10)) \(n(top))h\(across)l-10 \(n(height))h-\(across)z", "service")
    }
  }
}

extension FlowFigure {
  static func dataFlow(_ diagram: FlowDiagram) -> PageFigure? {
    FlowFigure(diagram: diagram, id: "figure-flow", title: "Data flow")
      .figure(caption: diagram.dataFlowLegend, flow: "flow")
  }

  static func lifecycle(_ lifecycle: LifecycleDiagram, at anchor: PageAnchor) -> PageFigure? {
    let transient = " The system must leave a transient state by itself."
    return FlowFigure(
      diagram: lifecycle.diagram, id: "figure-\(anchor.text)",
      title: "Lifecycle of \(lifecycle.item)"
    ).figure(
      caption: "The initial state is at the top."
        + (lifecycle.states.contains(where: \.isTransient) ? transient : ""), flow: "made by")
  }
}
