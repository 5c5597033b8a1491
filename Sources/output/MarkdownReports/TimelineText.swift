import ReportModel
import TextFormatting

extension ReportedEvidence.Benchmark {
  private static let blocks = Array("▁▂▃▄▅▆▇█")
  /// The intervals of a timeline that one character covers.
  private static let stride = 2

  /// Each option's successful requests against time, as a line of block characters; `nil` if the
  /// benchmark has no timelines.
  package var timelineText: String? {
    let timelines = options.compactMap(\.timeline.value)
    guard let first = timelines.first else { return nil }
    let step = Int64(Self.stride) * first.interval
    let lines = timelines.map(Self.line)
    let seconds = NumberText.rounded(Double(step) / 1e9, scale: step < 1_000_000_000 ? 100 : 10)
    let legend = lines.contains { $0.contains("x") } ? "; x: a write is lost" : ""
    return "Successful requests, \(seconds) s per character\(legend)\n"
      + zip(lines, options).map { "\($0)  \($1.title)\n" }.joined()
      + String(repeating: " ", count: Int(first.fault.lowerBound / step)) + "^ fault\n"
  }

  private static func line(_ timeline: ReportedEvidence.Timeline) -> String {
    let step = Int64(stride) * timeline.interval
    var share = 1.0
    return String(
      (0..<timeline.answered.count / stride).map { index in
        let known = timeline.answered[index * stride..<(index + 1) * stride].compactMap(\.self)
        if !known.isEmpty { share = known.reduce(0, +) / Double(known.count) }
        let middle = Int64(index) * step + step / 2
        // A loss throughout the fault lowers the line, and a brief one is marked where it starts.
        if timeline.lostShare == 1, timeline.lostSpan.map({ Int($0.lowerBound / step) }) == index {
          return "x"
        }
        let lost =
          timeline.lostShare < 1 && timeline.lostSpan?.contains(middle) == true
          ? timeline.lostShare : 0
        return blocks[Int((max(0, share - lost) * Double(blocks.count - 1)).rounded())]
      })
  }
}
