import JSONDocument

/// Two designs side by side.
package struct ReportedComparison: Sendable {
  package struct Design: Sendable {
    /// The heading of the design's column.
    package let title: String
    package let isProposal: Bool
    /// Each store and its product, as plain text.
    package let stores: [(name: String, product: String)]
    /// The result of each requirement. `subject` is empty for a system-wide requirement.
    package let requirements: [(subject: String, key: String, status: ReportedRequirement.Status)]
    package let problems: [String]
    /// The p99 latency of each request; `nil` if the spec lacks the inputs for an estimate.
    package let latencies: [(operation: String, milliseconds: Double?)]
    /// The monthly cost and the parts to run.
    package let cost: JSONValue

    package init(
      title: String, isProposal: Bool, stores: [(name: String, product: String)],
      requirements: [(subject: String, key: String, status: ReportedRequirement.Status)],
      problems: [String],
      latencies: [(operation: String, milliseconds: Double?)],
      cost: JSONValue
    ) {
      (self.title, self.isProposal, self.stores) = (title, isProposal, stores)
      (self.requirements, self.problems, self.latencies) = (requirements, problems, latencies)
      self.cost = cost
    }
  }

  package let old: Design
  package let new: Design
  /// The differences and the verdict. The old design is the first option.
  package let options: ReportedOptions

  /// The better design, `old` or `new`; `nil` if neither is better.
  package var preferred: String? { options.preferred.map { ["old", "new"][$0] } }

  package init(old: Design, new: Design, options: ReportedOptions) {
    (self.old, self.new, self.options) = (old, new, options)
  }
}
