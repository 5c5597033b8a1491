import Analysis
import Markup
import SystemModel
import TextFormatting

extension NumbersSections {
  /// A row for each lease and failure detector, with the pauses, message loss and skew it
  /// tolerates.
  var margins: [[String]] {
    func time(_ duration: Duration?) -> String {
      duration.map { NumberText.milliseconds($0.inMilliseconds) } ?? "–"
    }
    return analysis.timers.map { found in
      let timer = found.timer
      let pause = (timer.interval == nil ? "at most " : "") + time(timer.pause)
      let failing = found.margins.filter { $0.status != .holds }.map {
        $0.status == .violated ? "**\($0.kind.rawValue)**" : "\($0.kind.rawValue) (to verify)"
      }
      let passing = found.margins.isEmpty ? "–" : "ok"
      return [
        code(found.name), time(timer.window), time(timer.interval), pause,
        timer.toleratedLosses.map { $0 < 0 ? "expires without a loss" : "\($0)" } ?? "–",
        time(timer.outage),
        found.dependsOnSkew ? pause : "–",
        failing.isEmpty ? passing : "too small: " + failing.joined(separator: ", "),
      ]
    }
  }
}
