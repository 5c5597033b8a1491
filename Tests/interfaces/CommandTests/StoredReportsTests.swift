import Diagnostics
import Foundation
import JSONDocument
import Testing

/// The operations, findings and decisions in the JSON reports of released commits keep their fields.
@Suite struct StoredReportsTests {
  struct StoredReport: CustomTestStringConvertible {
    let spec: String
    let report: String
    /// Optional fields that the comparison must reach, so that it cannot pass vacuously.
    let covers: Set<String>
    /// The findings whose fixes have been withdrawn, as `rule subject`.
    var withdrawnFixes: Set<String> = []

    var testDescription: String { report }
  }

  private static let stored = Tool.root.appending(path: "Tests/Fixtures/stored")
  private static let (recommended, harm, trace, reason) = (
    "operations.recommended.cap: string", "findings.harm: string",
    "findings.violation.property: string", "decisions.because[].text: string"
  )

  static let reports = [
    StoredReport(spec: "library.yaml", report: "baseline.json", covers: [reason]),
    StoredReport(
      spec: "a42f787c/collaborative-editor.yaml", report: "a42f787c/report.json",
      covers: [harm, reason]),
    StoredReport(
      spec: "4963f449/iot-telemetry.yaml", report: "4963f449/report.json",
      covers: [recommended, harm, trace, reason]),
    StoredReport(
      spec: "project/system.yaml", report: "project/baseline.json",
      covers: [recommended, harm, trace, reason],
      withdrawnFixes: [
        "lease-shorter-than-a-pause shipping-scheduler", "lock-without-fencing shipping-scheduler",
      ]),
    StoredReport(
      spec: "ee7e495f/system.yaml", report: "ee7e495f/baseline.json",
      covers: [recommended, harm, trace, reason],
      withdrawnFixes: [
        "uniqueness-does-not-merge handle", "invariant-needs-one-decision claim-handle",

      ]),
    StoredReport(
      spec: "4594b5ab/system.yaml", report: "4594b5ab/baseline.json", covers: [harm, reason]),
    StoredReport(
      spec: "8207c9f4/system.yaml", report: "8207c9f4/baseline.json", covers: [harm, trace]),
    StoredReport(
      spec: "9d5fcc58/system.yaml", report: "9d5fcc58/baseline.json",
      covers: [recommended, harm, trace, reason, "findings.fix: object"]),
    StoredReport(
      spec: "9c934eae/system.yaml", report: "9c934eae/baseline.json",
      covers: [recommended, harm, trace, reason, "findings.fix: object"]),
    StoredReport(
      spec: "9c934eae/requirements.yaml", report: "9c934eae/proposal.json", covers: [recommended]),
    StoredReport(
      spec: "69ce49d1/requirements.yaml", report: "69ce49d1/proposal.json", covers: [recommended]),
  ]

  @Test(arguments: reports)
  func `each entry of a stored report keeps its fields and their types`(stored: StoredReport) throws
  {
    let file = Self.stored.appending(path: stored.report)
    let before = try json(String(contentsOf: file, encoding: .utf8))
    let outcome = try Tool.run(
      ["analyze", stored.spec, "--no-config", "--format", "json", "--today", "2026-01-01"],
      in: Self.stored)
    let after = try json(outcome.output)
    var compared: Set<String> = []
    var withdrawn: Set<String> = []
    for (section, keys) in [
      ("operations", ["name"]), ("findings", ["rule", "subject"]),
      ("decisions", ["topic", "subject"]),
    ] {
      let (old, new) = (items(before[section]), items(after[section]))
      let pairs = old.compactMap { entry in
        new.first { other in keys.allSatisfy { other[$0] == entry[$0] } }.map { (entry, $0) }
      }
      // A release can withdraw a wrong finding, or a decision that the target does not implement.
      let least = ["operations": old.count, "findings": old.count * 3 / 4][section] ?? 1
      #expect(pairs.count >= max(1, least), "\(section)")
      for (old, new) in pairs {
        let name = keys.map { JSONWriter.text(old[$0] ?? .null) }.joined(separator: " ")
        var lost = lostFields(of: old, in: new, at: section)
        for fix in ["findings.fix", "findings.violation.fix"] where lost.contains("\(fix): object")
        {
          withdrawn.insert(name.replacing("\"", with: ""))
          lost.removeAll { $0.hasPrefix(fix) }
        }
        #expect(lost == [], "\(name)")
        compared.formUnion(fields(of: old, at: section))
      }
    }
    #expect(withdrawn == stored.withdrawnFixes)
    #expect(stored.covers.subtracting(compared) == [])
  }

  @Test(arguments: [
    (#"{"a": 1}"#, #"{"a": 1.5, "b": 2}"#, []),
    (#"{"a": null}"#, #"{"a": "x"}"#, []),
    (#"{"a": null}"#, #"{}"#, [".a"]),
    (#"{"a": 1}"#, #"{"a": "1"}"#, [".a: number"]),
    (#"{"a": true}"#, #"{"a": null}"#, [".a: boolean"]),
    (#"{"a": {"b": 1}}"#, #"{"a": {}}"#, [".a.b", ".a.b: number"]),
    (#"{"a": ["x"]}"#, #"{"a": []}"#, [".a[]", ".a[]: string"]),
  ])
  func `the comparison detects a missing field, a changed type and an emptied list`(
    old: String, new: String, lost: [String]
  ) throws {
    #expect(lostFields(of: try json(old), in: try json(new), at: "") == lost)
  }

  private func lostFields(of old: JSONValue, in new: JSONValue, at path: String) -> [String] {
    // These fields exist only under a condition that a correct analysis can change.
    var conditional = ["findings.told_with", "findings.premises[].location"]
    if new["violation"] != nil { conditional += ["findings.premises[]", "findings.remedy"] }
    if old["choice"] != new["choice"] || old["current"] != new["current"] {
      let ofOption = [
        "migration:", "migration.", "saga:", "saga.", "because[].sources[]",
        "rejected[].because[].sources[]",
      ]
      conditional += ofOption.map { "decisions.\($0)" }
    }
    return fields(of: old, at: path).subtracting(fields(of: new, at: path))
      .filter { !conditional.contains(where: $0.hasPrefix) }.sorted()
  }

  /// The path of every value, both alone and with its type. The items of a list share a path, and
  /// `null` has no type.
  private func fields(of value: JSONValue, at path: String) -> Set<String> {
    func typed(_ type: String, _ nested: [String] = []) -> Set<String> {
      Set([path, "\(path): \(type)"] + nested)
    }
    return switch value {
    case .null: [path]
    case .bool: typed("boolean")
    case .int, .uint, .double: typed("number")
    case .string: typed("string")
    case .array(let items): typed("array", items.flatMap { fields(of: $0, at: "\(path)[]") })
    case .object(let object):
      typed("object", object.members.flatMap { fields(of: $0.value, at: "\(path).\($0.key)") })
    }
  }

  private func items(_ value: JSONValue?) -> [JSONValue] {
    if case .array(let items)? = value { items } else { [] }
  }

  private func json(_ text: String) throws -> JSONValue {
    try #require(JSONReader.read(SourceFile(name: "report.json", text: text)).0)
  }
}
