import Algorithms
import Expressions
import Parallel

/// One option of an approach topic, or one outline.
package final class ApproachOption: Sendable {
  /// A fact that rules the option out.
  package struct Objection: Sendable {
    package let when: Program
    package let why: TextTemplate
    package let sources: [Source]
  }

  /// A text in which `$name` stands for a figure. It applies only if the named figures are known.
  package struct Line: Sendable {
    package let conditions: [String]
    package let text: String
  }

  package struct Texts: Sendable {
    package let title: String
    /// The option's name within a sentence, such as `a work queue`.
    package let phrase: String?
    package let summary: TextTemplate
    package let costs: [TextTemplate]
    /// When to revisit the decision.
    package let revisit: [TextTemplate]
    /// How the option is configured on the spec's topology.
    package let parameters: [Line]
    /// A comparison with the main alternative, and an acceptance test. The first line that applies is used.
    package let alternative: [Line]
    package let test: [Line]
    /// What the simpler option would break, if the named figures are known. It selects the benchmark.
    package let avoids: [(conditions: [String], harm: AvoidedHarm)]
    /// The IDs of the next simpler option, of the handbook page and of the learning topics.
    package let simpler: String?
    package let page: String?
    package let learn: [String]
    /// The rules of the findings that the option addresses. An outline can also name categories.
    package let covers: [String]
    /// The requirements that an outline provides once it is implemented.
    package let provides: [String]
    /// Whether an outline keeps a row for each request.
    package let hasTable: Bool
  }

  package let id: String
  package let objections: [Objection]
  /// Whether the option is an antipattern.
  package let isFlaw: Bool
  private let lazyTexts: Once<Texts>

  init(id: String, objections: [Objection], isFlaw: Bool, texts: Once<Texts>) {
    (self.id, self.objections, self.isFlaw, lazyTexts) = (id, objections, isFlaw, texts)
  }

  package var texts: Texts { lazyTexts.value }
  package var title: String { texts.title }
  package var sources: [Source] { Array(objections.flatMap(\.sources).uniqued()) }
}

/// What a simpler option would break. The cases are ordered from the worst consequence to the least.
package enum AvoidedHarm: String, Sendable, CaseIterable {
  /// An invariant or a rule: work is half done, repeated or undone, or data leaves its region.
  case violation
  /// The data of a region that is lost.
  case regionLoss = "region-loss"
  /// Requests fail in a network partition.
  case partition
  /// The system cannot take its load.
  case overload
  case latency
  /// The latest writes or events, in a crash or a failover.
  case lostWrites = "lost-writes"
  case downtime
}
