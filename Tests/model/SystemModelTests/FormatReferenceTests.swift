import Foundation
import SystemModel
import Testing

/// Checks the specs in the guides to the format.
struct FormatReferenceTests {
  @Test(arguments: ["reference/format.md", "guide/new-system.md"])
  func `every whole spec in a guide is valid`(name: String) throws {
    let file = URL(fileURLWithPath: #filePath).appending(path: "../../../../docs/" + name)
    let page = try String(contentsOf: file.standardized, encoding: .utf8)
    let blocks = page.matches(of: /```yaml\n([^`]+)```/).map { String($0.output.1) }
    let specs = blocks.filter { $0.hasPrefix("dsdesign:") }
    #expect(!specs.isEmpty)
    for spec in specs { #expect(problems(spec) == [], "\(spec)") }
  }
}
