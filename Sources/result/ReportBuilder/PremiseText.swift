import Analysis
import Diagnostics
import Expressions
import Markup

/// Formats the facts that led to a conclusion. Facts that the spec states are quoted from the spec.
package struct PremiseText {
  package let analysis: Analysis

  package init(analysis: Analysis) {
    self.analysis = analysis
  }
  /// The maximum length of quoted source text. Longer text is replaced by the parsed value.
  private static let limit = 40

  /// The value as written in the spec, or the formatted value if it cannot be quoted.
  package func value(_ premise: FactPremise) -> String {
    guard case .stated(let span) = premise.origin else { return premise.valueText }
    let source = analysis.facts.file.text(of: span)
    let isShort = !source.isEmpty && source.unicodeScalars.count <= Self.limit
    return isShort && !source.utf8.contains(0x0A) && !source.utf8.contains(0x0D)
      ? source : premise.valueText
  }

  /// The spec line that states the fact.
  package func line(_ origin: FactOrigin) -> Int? {
    guard case .stated(let span) = origin else { return nil }
    return location(of: span)?.start.line
  }

  private func location(of span: SourceSpan) -> SourceLocation? {
    SourceLocation(file: analysis.facts.file, span: span)
  }

  /// Returns the sort rank of a fact. Stated facts come first, then assumed facts, then computed
  /// facts.
  package func rank(_ premise: FactPremise) -> Int {
    switch premise.origin {
    case .stated: 0
    case .assumed: 1
    case .unknown, .presumed: 2
    case .computed: 3
    }
  }

  /// Up to six distinct facts that triggered a rule. Stated facts come first, because the user can
  /// change them. Whole records and names are omitted as uninformative.
  package func keyPremises(_ finding: Finding) -> [FactPremise] {
    var seen: Set<String> = []
    let premises = finding.derivation.premises
    let ordered = (0...3).flatMap { rank in premises.filter { self.rank($0) == rank } }
    return Array(
      ordered.filter { premise in
        guard seen.insert(premise.path).inserted else { return false }
        if case .record = premise.value { return false }
        if premise.path.hasSuffix(".name") { return false }
        if case .list(let items) = premise.value, case .record? = items.first { return false }
        return true
      }.prefix(6))
  }

  /// Returns the words that follow the fact's name in a sentence, such as `is 4 (line 12)` or `is
  /// not specified`.
  ///
  /// - Parameter style: Formats the value.
  package func predicate(_ premise: FactPremise, _ style: (String) -> String) -> String {
    if premise.origin == .unknown || premise.origin == .presumed { return "is not specified" }
    return "is \(style(value(premise))) (\(origin(premise)))"
  }

  /// Returns where a fact comes from: a line such as `line 12`, or `assumed`, `computed` or `not
  /// specified`.
  package func origin(_ premise: FactPremise) -> String {
    switch premise.origin {
    case .stated(let span):
      location(of: span).map { LocationText.line($0, in: analysis.facts.file) } ?? "proposed"
    case .assumed: "assumed"
    case .computed: "computed"
    case .unknown, .presumed: "not specified"
    }
  }
}
