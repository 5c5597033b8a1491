import Analysis
import Design
import Diagnostics
import Markup
import ReportBuilder
import ReportDiff

/// Two designs side by side, and the better one if there is one.
public struct DesignComparison: Sendable {
  /// One of the two designs.
  public enum Side: String, Sendable { case old, new }

  /// The figures of one design. Its texts are plain text.
  public struct Summary: Sendable {
    let design: ComparedDesign

    /// The analysis of the spec, or of the design proposed for it if it has no architecture.
    package var analysis: Analysis { design.analysis }
    /// The open findings of high severity.
    public var problems: [String] { design.problems.map(MarkdownText.plain) }
    /// The requirements that the design misses, each with its reason.
    public var missed: [String] { design.missed.map(MarkdownText.plain) }
    /// The estimated p99 latency of each request, by the name of its operation.
    public var p99Milliseconds: [String: Double] {
      Dictionary(design.latencies.map { ($0.operation, $0.milliseconds) }) { $1 }
        .compactMapValues(\.self)
    }
    /// The estimated cost at list prices; `0...0` if the spec declares no products.
    public var dollarsPerMonth: ClosedRange<Double> {
      guard design.isPriced else { return 0...0 }
      let (low, high) = CostEstimate.range(design.cost.total)
      return low...high
    }
    /// The number of kinds of server to run, including routers and coordinators.
    public var parts: Int { design.cost.parts }
  }

  package let pair: DesignPair

  /// The first design.
  public var old: Summary { Summary(design: pair.old) }
  /// The second design.
  public var new: Summary { Summary(design: pair.new) }
  /// The better design, or `nil` if the choice is a trade-off.
  public var preferred: Side? { pair.reported.preferred.flatMap(Side.init) }
  /// The preference and its reason, as plain text.
  public var verdict: String { MarkdownText.plain(pair.reported.options.verdict) }
  /// Plain-text caveats about the comparison, for example that the designs' requirements differ.
  public var caveats: [String] { pair.reported.options.caveats.map(MarkdownText.plain) }
  /// The verdict, the table and the caveats, as `dsdesign diff` prints them.
  public var markdown: String { pair.reported.markdown() }
}

extension AnalysisResult {
  /// Compares this design with `new`. This design is the `old` side of the result. If a spec has no
  /// architecture yet, the design proposed for it is compared instead.
  ///
  /// - Throws: If a spec has no architecture, and none can be proposed.
  /// - Complexity: Runs several analyses for each proposal.
  public func compare(with new: AnalysisResult) throws(DiagnosticError) -> DesignComparison {
    DesignComparison(pair: DesignPair(from: try compared(), to: try new.compared()))
  }

  /// The design to compare: the spec itself, or a proposed design if the spec has no architecture.
  ///
  /// - Throws: If the spec has no architecture, and none can be proposed.
  func compared() throws(DiagnosticError) -> ComparedDesign {
    guard presented.proposal != nil else { return ComparedDesign(analysis) }
    return ComparedDesign(try targetSections().target)
  }
}
