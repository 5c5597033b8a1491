import Diagnostics
import Markup
import ProtocolModel
import ProtocolTesting
import TextFormatting

/// A trace as a sequence diagram.
struct TraceDiagram {
  private let events: [TraceEvent]

  /// The minimum width of the text beside the lifelines. With less room, the text goes below them.
  private static let narrowestText = 30

  /// The number of events above which a trace is abridged.
  private static let longestTrace = 30

  /// Whether some database statements are hidden to shorten a long trace.
  let isAbridged: Bool

  /// Creates a diagram. In a long trace, it hides the database statements of runs that finish
  /// without interleaving, except for the last two runs.
  init(_ trace: [TraceEvent], databases: [String]) {
    var hidden: Set<Int> = []
    let starts = trace.indices.filter { trace[$0].kind == .start }
    for start in starts.dropLast(2) where trace.count > Self.longestTrace {
      let steps = trace[(start + 1)...].prefix { $0.run == trace[start].run && $0.kind == .step }
      guard trace[steps.endIndex...].first?.kind == .end else { continue }
      hidden.formUnion(steps.indices.filter { databases.contains(trace[$0].target ?? "") })
    }
    events = trace.indices.filter { !hidden.contains($0) }.map { trace[$0] }
    isAbridged = !hidden.isEmpty
  }

  /// Draws the diagram as text, with a lifeline for each active run and an arrow to each step's
  /// target.
  func lines(width: Int) -> [String] {
    var lanes: [RunName?] = []
    let rows = events.map { event -> (event: TraceEvent, lanes: [RunName?]) in
      if event.kind == .start {
        if !lanes.contains(nil) { lanes.append(nil) }
        lanes[lanes.firstIndex(of: nil) ?? 0] = event.run
      }
      defer { if event.kind == .end { lanes = lanes.map { $0 == event.run ? nil : $0 } } }
      return (event, lanes)
    }
    let nameWidth = events.map { Text.width($0.run?.description ?? "") }.max() ?? 0
    var time = 0
    return rows.flatMap { event, current -> [String] in
      let padded = current + Array(repeating: nil, count: lanes.count - current.count)
      func margin(hidingOwn: Bool) -> String {
        "".padded(to: nameWidth + 1)
          + padded.map { $0 == nil || hidingOwn && $0 == event.run ? "  " : "│ " }.joined() + "  "
      }
      let clock =
        event.time == time
        ? [] : [margin(hidingOwn: event.kind == .start) + "── at \(Self.clock(event.time)) ──"]
      time = event.time
      let head =
        (event.run?.description ?? "").padded(to: nameWidth + 1) + Self.lifelines(padded, at: event)
      let text = (event.target.map { "\($0): " } ?? "") + Self.text(of: event)
      guard width - Text.width(head) >= Self.narrowestText else {
        return clock + [head] + Text.wrapped(text, width: width, first: "    ", rest: "    ")
      }
      return clock
        + Text.wrapped(
          text, width: width, first: head, rest: margin(hidingOwn: event.kind == .end) + "  ")
    }
  }

  private static func text(of event: TraceEvent) -> String {
    (event.kind == .fault ? "FAULT: " : "") + event.text
  }

  private static func lifelines(_ lanes: [RunName?], at event: TraceEvent) -> String {
    let own = event.run.flatMap { lanes.firstIndex(of: $0) }
    let hasArrow = event.target != nil
    let cells = lanes.enumerated().map { index, run -> String in
      let isCrossed = hasArrow && index >= own ?? 0
      let mark: String =
        switch event.kind {
        case _ where index != own: run == nil ? isCrossed ? "─" : " " : isCrossed ? "┼" : "│"
        case .start: "┬"
        case .end: "┴"
        case .fault: "×"
        case .step, .time: "├"
        }
      return mark + (isCrossed ? "─" : " ")
    }
    return cells.joined() + (hasArrow ? "> " : "  ")
  }

  /// The time since the start, such as `1d 1h 10s`.
  private static func clock(_ milliseconds: Int) -> String {
    let units = [
      (86_400_000, Int.max, "d"), (3_600_000, 24, "h"), (60_000, 60, "m"), (1000, 60, "s"),
      (1, 1000, "ms"),
    ]
    return units.map { (milliseconds / $0.0 % $0.1, $0.2) }.filter { $0.0 > 0 }.map {
      "\($0.0)\($0.1)"
    }.joined(separator: " ")
  }

  var mermaid: String {
    var names: [String] = []
    for name in events.compactMap(\.run?.description) + events.compactMap(\.target)
    where !names.contains(name) { names.append(name) }
    func id(_ name: String?) -> String { "p\(name.flatMap(names.firstIndex) ?? 0)" }
    let everyone = names.count > 1 ? "p0,p\(names.count - 1)" : "p0"
    let messages = events.map { event in
      let text = MermaidText.label(Self.text(of: event))
      guard let run = event.run?.description else { return "  Note over \(everyone): \(text)" }
      return event.target == nil
        ? "  Note over \(id(run)): \(text)"
        : "  \(id(run))\(event.kind == .fault ? "-x" : "->>")\(id(event.target)): \(text)"
    }
    return
      (["sequenceDiagram"] + names.map { "  participant \(id($0)) as \(MermaidText.label($0))" }
      + messages).joined(separator: "\n")
  }
}
