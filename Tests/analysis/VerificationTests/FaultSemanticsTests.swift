import Foundation
import Testing

@testable import Verification

/// Compares the compiler with the table in `Tests/Fixtures/fault-semantics.md`.
struct FaultSemanticsTests {
  @Test func `each fault has the effect that the table specifies`() throws {
    let file = URL(fileURLWithPath: #filePath)
      .appending(path: "../../../Fixtures/fault-semantics.md").standardized
    let rows = try String(contentsOf: file, encoding: .utf8).split(separator: "\n")
      .filter { $0.hasPrefix("|") }.dropFirst(2)
    #expect(!rows.isEmpty)
    for row in rows {
      let cells = row.split(separator: "|").map { $0.trimmingCharacters(in: ["`", " "]) }
      let actual = try effects(operation: cells[0], step: cells[1], handling: cells[2])
      #expect(actual == Array(cells[3...]), "\(row)")
    }
  }

  private func effects(operation: String, step: String, handling failure: String) throws -> [String]
  {
    let handler = failure.isEmpty ? "" : "{do: record, writes: [failures], when: \(failure)}"
    let text = spec(
      """
      stores: {db: {product: postgresql}, bus: {product: kafka}}
      services: {provider: {external: true, idempotency_keys: true}}
      data: {orders: {store: db}, failures: {store: db}}
      operations:
        pay: {steps: [{do: save, writes: [orders]}, {do: charge, calls: [provider], \(step)}, \(handler)], \(operation)}
        place: {publishes: {Placed: {to: bus}}}
      """)
    let plan = Compiler.compile(0, in: try verify(text).checker.design, assuming: .allAbsent)
    let call = try #require(plan.actions.first { $0.instruction.opcode == .call }).instruction
    let errors = [
      call.mayError ? call.afterIgnoredError == Instruction.absent ? "raised" : "skipped" : nil,
      call.mayFail ? "permanent" : nil, call.mayBeRefused ? "refused" : nil,
    ].compactMap { $0 }
    return [
      "\(plan.delivery.afterCrash)", "\(call.onRepeat)", "\(call.onTimeout)",
      errors.isEmpty ? "–" : errors.joined(separator: ", "),
    ]
  }
}
