import Diagnostics
import Foundation
import Testing
import YAMLDocument

/// A minimal spec for one fault that a report once had, and what its default report says and omits.
struct ReportCase: Sendable, CustomTestStringConvertible {
  let testDescription: String
  let entry: YAMLValue

  static func all() throws -> [ReportCase] {
    let url = URL(fileURLWithPath: #filePath + "/../../../Fixtures/report-cases.yaml").standardized
    let file = SourceFile(name: "cases", text: try String(contentsOf: url, encoding: .utf8))
    return YAMLValue(try #require(YAMLComposer.compose(file).0)).entries.map {
      ReportCase(testDescription: $0.key, entry: $0.value)
    }
  }

  /// The spec, in one region with three zones unless it has a topology.
  var spec: String {
    let text = entry["spec"]?.text ?? ""
    let topology =
      text.contains("topology:") ? "" : "topology: {regions: {eu: {zones: [a, b, c]}}}\n"
    return "dsdesign: 1\nsystem: {name: Test}\n" + topology + text
  }

  func phrases(_ key: String) -> [String] { entry[key]?.items.compactMap(\.text) ?? [] }
}

@Suite struct ReportCaseTests {
  @Test(arguments: try ReportCase.all())
  func theReportHasNoKnownFault(_ example: ReportCase) throws {
    let text = try markdown(on: example.spec)
    #expect(!(example.phrases("says") + example.phrases("omits")).isEmpty)
    for phrase in example.phrases("says") { #expect(text.contains(phrase), "missing: \(phrase)") }
    for phrase in example.phrases("omits") { #expect(!text.contains(phrase), "found: \(phrase)") }
  }
}
