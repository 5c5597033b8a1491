import Algorithms
import Diagnostics
import Expressions

/// A design question, with the options by which a spec with stores can answer it.
///
/// A topic recognizes and describes the option in use. The adviser's tables choose for a new system.
package final class ApproachTopic: Sendable {
  /// What a topic settles, for the parts of a report that need that one topic.
  package enum DecidedAspect: String, Sendable, CaseIterable {
    case consistency, replication, atomicity
    /// Its option IDs are ``CAPChoice`` values.
    case partition
  }

  /// A description of the current design, without a final period, for when no option's title fits.
  package struct Practice: Sendable {
    package let when: Program
    package let text: TextTemplate
  }

  package let id: String
  package let title: String
  package let decides: DecidedAspect?
  package let subject: SubjectKind
  /// The condition under which the topic applies; `nil` if it always does.
  package let when: Program?
  package let asks: TextTemplate?
  /// A string expression for the option that the spec uses.
  package let current: Program?
  /// The first entry whose condition holds is used.
  package let today: [Practice]
  /// The options, the simplest first.
  package let options: [ApproachOption]

  init(
    id: String, title: String, decides: DecidedAspect?, subject: SubjectKind, when: Program?,
    asks: TextTemplate?, current: Program?, today: [Practice], options: [ApproachOption]
  ) {
    (self.id, self.title, self.decides, self.subject) = (id, title, decides, subject)
    (self.when, self.asks, self.current) = (when, asks, current)
    (self.today, self.options) = (today, options)
  }

  package var sources: [Source] { Array(options.flatMap(\.sources).uniqued()) }
}

/// The behavior of an operation during a network partition, in terms of the CAP theorem.
package enum CAPChoice: String, Sendable, CaseIterable {
  /// The operation rejects requests and stays consistent.
  case refuses = "cp"
  /// The operation stays available, and the data is reconciled afterward.
  case goesOn = "ap"
}
