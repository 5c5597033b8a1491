import Knowledge

/// The inputs of an analysis other than the spec and the knowledge base.
public struct AnalysisOptions: Sendable {
  /// The current date as `YYYY-MM-DD`. An accepted risk has expired if its expiry date is earlier
  /// than this date. If the value is `nil`, accepted risks never expire.
  public var today: String?
  public var seed: UInt64
  /// The options that select which findings are reported. Ignore comments in the source files
  /// always apply.
  public var rules = RuleControl()
  /// The names of the subjects whose findings get a search for corrective settings even after the
  /// `remediesPerRule` limit is reached.
  package var subjectsToFix: Set<String> = []
  /// The number of findings per rule for which the analyzer searches for settings that fix them.
  /// `RemedyStage.worthTrying` selects some further findings beyond this limit.
  package var remediesPerRule = 3
  /// A function that drops or rewrites each finding of a scan before `rules` is applied.
  package var scanFilter: (@Sendable (Finding) -> Finding?)?
  package var depth = Depth.full
  /// Whether the findings of a built system get their layouts and options.
  package var withAdvice = true
  /// Checks the design's price against the spec's `budget`. If `nil`, that result is `.notShown`.
  package var budgetCheck: BudgetCheck?

  /// How much of an analysis a caller needs. Each case adds to the one before it.
  package enum Depth: Comparable, Sendable {
    /// The results and findings that need neither the decisions nor the model checker.
    case estimates
    /// All results and findings.
    case findings
    /// All results and findings, plus the remedies, decisions, questions and assumptions.
    case full
  }

  public init(today: String? = nil, seed: UInt64 = 1) {
    self.today = today
    self.seed = seed
  }
}
