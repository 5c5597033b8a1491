import YAMLDocument

/// When the designer decides a topic, and whether it compares the options.
package struct DesignUse: Sendable {
  /// The topics of one stage see the design as the earlier stages left it.
  package enum Stage: String, Sendable, CaseIterable {
    case workload, lifecycles
    case dataPaths = "data-paths"
    case retention
    case sideEffects = "side-effects"
    case protocols, recovery, workers, stores, copies, events, reads, servers, sizing, safeguards
    /// The topics of this stage describe a protocol in words, and change nothing in the spec.
    case outlines
  }

  package let stage: Stage
  /// Whether the score chooses among the supported options. Otherwise the best supported one is used.
  package let compares: Bool
}

/// How the designer builds an option, and what it says about it.
///
/// In the texts, `$name` stands for a figure.
package struct Recipe: Sendable {
  /// A text, and the figures that must be known for it to apply.
  package struct Line: Sendable {
    package let conditions: [String]
    package let text: String
    /// The IDs of the checklist items that it answers.
    package var checklist: [String] = []
  }

  /// Keys to set on the subject, unless the spec has them. The key `*` stands for every entry.
  package var edits: YAMLValue?
  /// The name of the code that rewrites the spec.
  package var rewrite: String?
  /// The ID of the handbook page.
  package var page: String?
  /// The pattern's name within a sentence, such as `a work queue`.
  package var phrase: String?
  /// The difficulty that the option addresses, if it can be the hard part of a system. The first line
  /// that applies is used.
  package var problem: [Line] = []
  /// What to build, with the sums behind each timeout and size.
  package var build: [Line] = []
  /// What the option cannot guarantee.
  package var caveats: [Line] = []
  /// Facts that the option assumes, and that would change the design if they were false.
  package var confirm: [Line] = []
  /// The IDs of the rules whose findings the edits may close in an operation that is built already.
  package var fixes: [String] = []
  /// What to change in such an operation.
  package var change: [Line] = []
  /// For an outline: what it takes for granted, the rules that hold for all of its steps, and what the
  /// user must decide.
  package var premise: [Line] = []
  package var rules: [Line] = []
  package var decide: [Line] = []
  /// The suffix of the name of the outline's own table, if it has one.
  package var table: String?
  /// The categories of the findings that describe the hazard which the outline addresses.
  package var covers: [String] = []
  /// The keys of the requirements that an outline provides once it is implemented.
  package var provides: [String] = []
  /// For a decision of the approach: its configuration on the spec's topology, and how it compares with
  /// the main alternative.
  package var parameters: [Line] = []
  package var alternative: [Line] = []
  /// The condition that shows that it has been built, as a clause. The first line that applies is used.
  package var test: [Line] = []
  /// The vendor-free store of a replication scheme.
  package var reference: Archetype.Offering?
  /// The IDs of the archetypes whose products use that scheme, or of the outlines that describe a pattern.
  package var implementedBy: [String] = []

  package var lines: [Line] {
    problem + build + caveats + confirm + change + premise + rules + decide + parameters
      + alternative + test
  }
}
