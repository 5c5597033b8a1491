import Benchmarks
import JSONDocument

/// Benchmark results as JSON, compared against a baseline if there is one.
struct BenchOutput {
  var operations: OperationReport?
  var protocols: ProtocolReport?
  var comparisons: BenchComparisons?
  var earlier: BenchFile?

  /// JSON with a trailing newline.
  func json(withComparison: Bool) -> String {
    var root: JSONObject = ["dsdesign_bench": 1]
    if let operations {
      var value = OperationJSON.value(operations)
      if withComparison, let before = earlier?.operations, case .object(var object) = value {
        let comparison = OperationComparison(operations.results, against: before.results)
        object["comparison"] = OperationJSON.value(comparison)
        value = .object(object)
      }
      root["operations"] = value
    }
    if let protocols {
      var value = ProtocolJSON.value(protocols)
      if withComparison, let before = earlier?.protocols, case .object(var object) = value {
        let lines = ProtocolJSON.differences(now: value, before: before)
        object["comparison"] = .array(lines.map { .string($0) })
        value = .object(object)
      }
      root["protocols"] = value
    }
    if let comparisons {
      root["comparisons"] = comparisons.json
      if withComparison, let earlier {
        root["comparison"] = .array(comparisons.differences(from: earlier).map { .string($0) })
      }
    }
    return JSONWriter.text(.object(root), pretty: true) + "\n"
  }
}
