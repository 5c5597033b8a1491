import Analysis
import TextFormatting
import Markup
import ReportModel
import SystemGraph

/// Each requirement with its result and reason.
struct RequirementTable {
  /// One requirement. Its texts are built on demand, because there can be tens of thousands of
  /// rows.
  indirect enum Row: Sendable {
    case stated(StatedRequirement)
    case key(KeyResult)

    var stated: StatedRequirement? { if case .stated(let stated) = self { stated } else { nil } }

    var conclusion: Conclusion {
      switch self {
      case .stated(let stated): stated.conclusion
      case .key(let result): result.conclusion
      }
    }

    var path: [String] {
      switch self {
      case .stated(let stated): stated.path
      case .key(let result): result.path
      }
    }

    /// Its key, or the name of an invariant.
    var name: String {
      switch self {
      case .stated(let stated): stated.name
      case .key(let result): result.key
      }
    }

    /// The requirement, as a code span.
    var text: String {
      switch self {
      case .stated(let stated): MarkdownText.code(stated.text)
      case .key(let result): MarkdownText.code(result.text)
      }
    }
  }

  /// The rows, worst result first.
  let rows: [Row]

  /// - Parameter relaxed: The requirements that were given up to obtain the analyzed spec.
  init(_ analysis: Analysis, relaxed: [KeyResult] = []) {
    let blueprints = analysis.description.blueprints
    // A blueprint instance has its own rows, so omit the met requirements of its generated entries.
    let own = analysis.requirements.stated.filter { stated in
      stated.owner.flatMap { blueprints.owner(of: $0, in: stated.path[0]) } == nil
        || !stated.conclusion.holds
        || stated.kind == .invariants
    }
    let all = relaxed.map(Row.key) + own.map(Row.stated) + analysis.keyResults.map(Row.key)
    let byStatus = Dictionary(grouping: all, by: \.conclusion.status)
    rows = Conclusion.Status.allCases.reversed().flatMap { byStatus[$0] ?? [] }
  }

  var reported: [ReportedRequirement] { rows.map(\.reported) }
}

extension RequirementTable.Row {
  var reported: ReportedRequirement {
    let reasons = stated?.reasons ?? [conclusion.sentence]
    var row = ReportedRequirement(
      path: path, text: text, reason: reasons[0], status: conclusion.status)
    row.otherReasons = Array(reasons.dropFirst().prefix(ReportResult.rowLimit))
    switch self {
    case .stated(let stated):
      row.isAccepted = stated.isAccepted
      row.support = .init(
        basis: stated.conclusion.basis.rawValue,
        subjects: unique(stated.deciding.map(\.subject.name)),
        finding: stated.finding?.fingerprint)
    case .key(let result): row.isAccepted = result.isAccepted
    }
    return row
  }
}

extension StatedRequirement {
  /// The reason for the result, and then those of other subjects that fall short in the same way. A
  /// reason names its subjects unless it applies to all.
  fileprivate var reasons: [String] {
    let acceptance =
      results.lazy.compactMap(\.acceptance).first.map { risk in
        risk.isExpired
          ? " Its acceptance ended on \(risk.until ?? "")."
          : risk.because.map { " Accepted: \(code($0))." } ?? ""
      } ?? ""
    let main = conclusion.sentence
    guard results.count > 1, case let alike = results.groups(by: \.conclusion.sentence),
      alike.count > 1
    else { return [main + acceptance] }
    func addressed(_ group: [RequirementResult]) -> String {
      let (reason, names) = (
        group[0].conclusion.sentence, codes(unique(group.map(\.subject.name))) ?? ""
      )
      return reason.contains(names) ? reason : "For \(names), \(English.lowercasingFirst(reason))"
    }
    let first = alike.first { $0[0].conclusion.sentence == main }.map(addressed) ?? main
    guard status != .met else {
      let isWorst = conclusion.ratio > 0
      return [(isWorst ? "At worst, \(English.lowercasingFirst(first))" : first) + acceptance]
    }
    return [first + acceptance]

      + alike.filter { $0[0].conclusion.status == status && $0[0].conclusion.sentence != main }.map(
        addressed)
  }
}

extension Conclusion {
  /// The reason, as a sentence.
  var sentence: String {
    (clause.hasPrefix("dsdesign") ? clause : English.capitalized(clause)) + "."
  }
}
