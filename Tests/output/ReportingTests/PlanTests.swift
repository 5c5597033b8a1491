import Foundation
import Testing

@testable import Reporting

/// Checks that the approach, steps and migrations do not repeat advice, and that they give advice
/// only for the subjects that it applies to.
@Suite struct PlanTests {
  private static func count(_ part: String, in text: String) -> Int {
    text.components(separatedBy: part).count - 1
  }

  @Test func `a migration lists only the subjects that its steps apply to`() throws {
    let text = try ReviewTests.document(
      Sample.report(
        """
        dsdesign: 1
        system: {name: Shop}
        topology: {regions: {r: {zones: [a, b, c]}}}
        stores:
          one: {product: postgresql, replicas: [r/a, r/b, r/c], failover: {mode: automatic}}
          two: {product: postgresql, replicas: [r/a, r/b, r/c], failover: {mode: automatic}}
          log: {product: kafka, replicas: [r/a, r/b, r/c], settings: {acks: 1, replication.factor: 3}}
        data: {x: {store: one, class: order}, y: {store: two, class: order}}
        operations:
          put: {writes: [x], publishes: {Put: {to: log, via: outbox}}, requirements: {data_loss: none}}
          set: {writes: [y], requirements: {data_loss: none}}
        """))
    let way = "### From *asynchronous replication* to "
    #expect(Self.count(way, in: text) == 2)
    #expect(text.contains("\(way)*synchronous replication*: `one` and `two`"))
    #expect(text.contains("\(way)*in-sync replica (ISR) replication*: `log`"))
    #expect(Self.count("for one database role first", in: text) == 1)
  }

  @Test func `options with the same title appear once in the approach`() throws {
    let report = try Sample.report(
      """
      dsdesign: 1
      system: {name: Sums}
      topology: {regions: {r: {zones: [a, b, c]}}}
      stores: {log: {product: kafka, replicas: [r/a, r/b, r/c]}}
      operations:
        aggregate:
          consumes: {Raw: {from: log, delivery: exactly-once}}
          publishes: {Sum: {to: log, via: transaction}}
      """)
    let used = report.decisionGroups.filter {
      $0.option.title == "Broker transaction" && $0.current == $0.choice
    }
    #expect(used.count == 2)
  }

  @Test(arguments: Sample.starters)
  func `unknown values do not run into the preceding word`(_ starter: String) throws {
    let text = try Rendered.markdown(starter)
    #expect(text.firstMatch(of: /[a-z]not stated/) == nil)
    #expect(!text.contains("\\`"))
  }
}
