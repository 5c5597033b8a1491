import Knowledge
import Testing

@testable import Analysis

/// How a topic recognizes the option that a built system uses.
@Suite struct ApproachChoiceTests {
  private func choices(_ keys: String, when: String = "true") throws -> [ApproachChoice] {
    let topic = """
      topic: way
      for: operation
      when: "\(when)"
      current: operation.guard
      options:
        none: {title: Nothing, summary: Nothing., flaw: true}
        compare-and-set:
          title: Condition
          summary: A condition.
          excluded: [{if: operation.idempotent, why: It is repeated.}]
        row-lock: {title: Lock, summary: A lock., simpler: compare-and-set}
      """
    let spec = """
      stores: {db: {}}
      data: {doc: {store: db}}
      operations: {save: {writes: [doc], \(keys)}}
      """
    return try analyze(spec, with: minimalKnowledge(["approaches/a.yaml": topic])).approachChoices
  }

  @Test(
    arguments: [
      ("guard: row-lock", "row-lock", true), ("guard: compare-and-set", "compare-and-set", true),
      ("guard: compare-and-set, idempotent: true", "compare-and-set", false),
      ("guard: none", "none", false), ("guard: constraint", nil, false),
    ] as [(String, String?, Bool)])
  func `the option in use is sound unless it is a flaw or a known fact rules it out`(
    keys: String, current: String?, isSound: Bool
  ) throws {
    let choice = try #require(try choices(keys).first)
    #expect(choice.current?.id == current)
    #expect(choice.soundOption?.id == (isSound ? current : nil))
  }

  @Test(arguments: [(true, "row-lock"), (false, "compare-and-set")])
  func `an option has a reason only if the simpler one is ruled out`(
    isIdempotent: Bool, simplest: String
  ) throws {
    let choice = try #require(try choices("guard: row-lock, idempotent: \(isIdempotent)").first)
    let current = try #require(choice.current)
    #expect(choice.simplest?.id == simplest)
    #expect((choice.reason(for: current) != nil) == isIdempotent)
  }

  @Test(arguments: [("idempotent: true", 1), ("idempotent: false", 0), ("", 0)])
  func `a topic applies only if its condition is known to hold`(keys: String, count: Int) throws {
    #expect(try choices(keys, when: "operation.idempotent").count == count)
  }
}
