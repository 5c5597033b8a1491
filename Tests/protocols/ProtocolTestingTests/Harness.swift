import Diagnostics
import Foundation
import ProtocolModel
import SystemIO
import Testing

@testable import ProtocolTesting

let programs = try? PostgresInstallation.programs(chosen: nil)
/// CI installs PostgreSQL, so there a missing one fails the tests.
let hasPostgres = programs != nil || ProcessInfo.processInfo.environment["CI"] == "true"

func test(_ text: String, schedules: Int = 0, _ change: (inout TestSettings) -> Void = { _ in })
  throws -> TestReport
{
  var settings = TestSettings(programs: try #require(programs))
  settings.schedules = schedules
  change(&settings)
  return try ProtocolTester.test(
    ProtocolFile(SourceFile(name: "protocol.yaml", text: text)), settings)
}

func example() throws -> String {
  try String(
    contentsOf: URL(fileURLWithPath: #filePath + "/../../../../templates/protocols/example.yaml")
      .standardized, encoding: .utf8)
}

extension TestReport {
  /// The violations and notes of the scripted schedules.
  var problems: [String] {
    scripts.flatMap { script in
      ((script.counterexample.map { [$0.violation.name] } ?? []) + script.notes.map(\.text)).map {
        "\(script.schedule.name): \($0)"
      }
    }
  }
}
