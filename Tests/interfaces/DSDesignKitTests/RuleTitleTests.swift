import DSDesignKit
import Testing

/// The title of a user's rule stays text in every sentence of a report that quotes it.
struct RuleTitleTests {
  private static let advised = """
    dsdesign: 1
    system: {name: Shop}
    topology: {regions: {us: {zones: [a, b, c]}}}
    requirements: {survive: zone, data_loss: none}
    data: {order: {class: order}}
    operations: {buy: {rate: 10/s, writes: [order], idempotent: true}}
    """
  private static let built =
    advised.replacing("class: order", with: "class: order, store: db")
    + "\nstores: {db: {product: postgresql, replicas: [us/a, us/b, us/c]}}"

  @Test(
    arguments: [
      ("store", "store.nodes > 2", built), ("operation", "operation.is_write", built),
      ("operation", "operation.is_write", advised),
    ], ["spof", "ack-write-loss"])
  func `a tag in a title is not rendered`(subject: (String, String, spec: String), category: String)
    throws
  {
    let rules = """
      - id: needs-approval
        title: Needs <b>approval</b>
        category: \(category)
        severity: high
        for: \(subject.0)
        when: \(subject.1)
        message: It is not approved.
        why: The policy requires it.
        instead: Ask for it.
        sources: [{cite: klep17}]
        examples: {caught: [{}], allowed: [{}]}
      """
    let source = KnowledgeSource(
      path: "findings/own.yaml", file: SourceFile(name: "own.yaml", text: rules))
    let report = try Session(knowledge: [source])
      .analyze([SourceFile(name: "spec", text: subject.spec)])
      .report(.markdown, options: .init(detail: .full, evidence: .none))
    #expect(report.contains("approval"))
    for line in report.split(separator: "\n") {
      #expect(!line.replacing(/`[^`]*`/, with: "").contains("<b>"), "\(line)")
    }
  }
}
