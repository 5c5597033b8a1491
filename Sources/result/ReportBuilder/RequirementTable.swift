import Analysis
import Design
import Knowledge
import Markup
import ReportModel
import SystemGraph
import TextFormatting

/// Each stated requirement with its result and reason, for an existing system or a proposal.
struct RequirementTable {
  /// One requirement. Its texts are built on demand, because there can be tens of thousands of
  /// rows.
  indirect enum Row: Sendable {
    case analyzed(StatedRequirement)
    case designed(ProposalVerdict.Row)

    var stated: StatedRequirement? { if case .analyzed(let stated) = self { stated } else { nil } }
    var isImplied: Bool { if case .designed(let row) = self { row.isImplied } else { false } }
    var status: Answer.Status { stated.map { Answer.Status($0.status) } ?? answer.status }

    var path: [String] {
      switch self {
      case .analyzed(let stated): stated.path
      case .designed(let row): row.need.path
      }
    }

    /// The requirement, as a code span.
    var text: String {
      switch self {
      case .analyzed(let stated): MarkdownText.code(stated.text)
      case .designed(let row): row.need.text
      }
    }

    var answer: Answer {
      switch self {
      case .designed(let row): return row.answer
      case .analyzed(let stated):
        var answer = Answer(stated.conclusion)
        if stated.results.count > 1 {
          answer = answer.naming(
            among: stated.results.map { ($0.subject.name, Answer($0.conclusion)) })
        }
        if let risk = stated.results.lazy.compactMap(\.acceptance).first {
          answer.how +=
            risk.isExpired
            ? " Its acceptance ended on \(risk.until ?? "")."
            : risk.because.map { " Accepted: \(code($0))." } ?? ""
        }
        return answer
      }
    }
  }

  /// The rows, worst result first.
  let rows: [Row]

  init(_ rows: [Row]) {
    self.rows = Answer.Status.allCases.reversed().flatMap { status in
      rows.filter { $0.status == status }
    }
  }

  init(_ report: Report) {
    if report.isProposal {
      self.init((report.target?.verdict?.rows ?? []).map(Row.designed))
    } else {
      self.init(report.analysis, blueprintNeeds: report.blueprintNeeds)
    }
  }

  /// Builds the table from the analysis of a spec, without using a proposal's verdict.
  init(_ analysis: Analysis, blueprintNeeds: [ProposalVerdict.Row]) {
    let blueprints = analysis.description.blueprints
    // A blueprint instance has its own rows, so omit the met requirements of its generated entries.
    let own = analysis.requirements.stated.filter { stated in
      stated.owner.flatMap { blueprints.owner(of: $0, in: stated.path[0]) } == nil
        || !stated.conclusion.holds
        || stated.kind == .invariants
    }
    self.init(own.map(Row.analyzed) + blueprintNeeds.map(Row.designed))
  }

  var reported: [ReportedRequirement] { rows.map(\.reported) }
}

extension RequirementTable.Row {
  var reported: ReportedRequirement {
    let answer = answer
    var row = ReportedRequirement(path: path, text: text, reason: answer.how, status: .init(status))
    row.otherReasons = Array(answer.others.prefix(ReportResult.rowLimit))
    (row.isAccepted, row.isImplied) = (stated?.isAccepted == true, isImplied)
    row.support = stated.map {
      .init(
        basis: $0.conclusion.basis.rawValue, subjects: unique($0.deciding.map(\.subject.name)),
        finding: $0.finding?.fingerprint)
    }
    return row
  }
}

extension ReportedRequirement.Status {
  init(_ status: Answer.Status) {
    self =
      switch status {
      case .met: .met
      case .metIf: .metIf
      case .yoursToBuild: .toImplement
      case .notDesigned: .notShown
      case .missed: .notMet
      }
  }
}

extension Answer.Status {
  var label: String { ReportedRequirement.Status(self).label }
}
