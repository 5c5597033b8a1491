import Algorithms
import Analysis
import ReferenceAlgorithms

/// A summary of a short simulation run that contains only the relevant events.
///
/// Names from the spec are delimited by `ValueText.nameMarks` in descriptive text, but not in lane
/// labels.
package struct SimulatedTrace: Sendable, Hashable {
  /// An event in one lane. A lane is a column of the trace that shows one or more nodes or clients.
  package struct Event: Sendable, Hashable {
    package enum Tone: String, Sendable { case plain, fault, harm, safe }

    /// The time of the event, relative to the first event.
    package var time: Nanoseconds
    /// The node or client at which the event occurs.
    package var lane: String
    /// A description of the event, as a verb phrase that follows the name of the node or client.
    package var text: String
    package var tone: Tone
  }

  /// The reference algorithm or the model that was run.
  package var model: String
  /// A description of the injected fault, as a clause that can follow the word "when".
  package var fault = ""
  /// The events in chronological order.
  package var events: [Event] = []
  /// The number of violations in the final state.
  package var violations = 0
  /// A clause that describes the result of the run.
  package var outcome = ""
  /// The number of client operations.
  package var operations = 1

  /// Whether the times of the events matter, as opposed to only their order.
  package var isTimed = true

  /// The lanes to show first, regardless of when their events occur.
  var firstLanes: [String] = []

  /// The label of each event, which is its time or, in an untimed trace, its step number.
  package var marks: [String] {
    events.enumerated().map { place, event in
      guard isTimed else { return "\(place + 1)" }
      return event.time < 10_000_000 ? "0 s" : SimulatedTrace.span(event.time)
    }
  }

  /// The lanes, in the order of their first events.
  package var lanes: [String] {
    let acting = events.map(\.lane)
    return Array((firstLanes.filter(acting.contains) + acting).uniqued())
  }

  mutating func record(
    _ lane: String, _ text: String, at time: Nanoseconds, _ tone: Event.Tone = .plain
  ) {
    let place = events.firstIndex { $0.time > time } ?? events.count
    events.insert(Event(time: time, lane: lane, text: text, tone: tone), at: place)
  }

  static func span(_ span: Nanoseconds) -> String {
    span < 3_600_000_000_000
      ? MetricValue.time(Double(span) / 1e6) : BuiltRun.text(Double(span) / 1e6)
  }

  /// Describes how many writes occur in `span` at the store's specified write rate. Returns an
  /// empty string if that number is at most `shown`, the number of writes in the simulated run.
  static func atRate(of store: StoreInputs, for span: Nanoseconds, shown: Int, _ more: String = "")
    -> String
  {
    let count = ((store.writesPerSecond ?? 0) * Double(span) / 1e9).rounded()
    guard count > Double(shown) else { return "" }
    return " (\(shown) in this run, up to \(ValueText.decimal(count)) at the specified rate\(more))"
  }

  /// Formats write numbers, such as `write 3` or `writes 1–10`.
  static func writes(_ numbers: [Int]) -> String {
    guard let first = numbers.min(), let last = numbers.max() else { return "no write" }
    if first == last { return "write \(first)" }
    return last - first + 1 == numbers.count
      ? "writes \(first)–\(last)" : "writes \(ValueText.joined(numbers.sorted().map(String.init)))"
  }
}

extension String {
  /// This string wrapped in markers that let reports format it as a name from the spec.
  var named: String {
    "\(ValueText.nameMarks.start)\(ValueText.unmarked(self))\(ValueText.nameMarks.end)"
  }
}
