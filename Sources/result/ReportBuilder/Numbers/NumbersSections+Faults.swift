import Analysis
import Markup
import ReportModel
import SystemGraph
import SystemModel
import TextFormatting

/// The fault matrix: the effect of each store or service going down, hanging or losing its leader.
extension NumbersSections {
  private struct FaultRow {
    var faults: [ComponentFault]
    let effects: [(operation: OperationNode, effect: FaultEffect)]

    var component: String { faults[0].component.name }
    var heading: String {
      MarkdownText.tableCode(component) + " " + faults.map(\.kind.text).joined(separator: " or ")
    }
  }

  /// The maximum numbers of faults to propagate and of table rows to show.
  private static let faultLimits = (faults: 150, rows: 30)

  /// Returns a row for each fault that affects an operation. Faults that the design amplifies come
  /// first.
  private func rows(of faults: some Sequence<ComponentFault>) -> [FaultRow] {
    var rows: [FaultRow] = []
    for fault in faults {
      let effects = analysis.faultMatrix.effects(of: fault)
      guard !effects.isEmpty else { continue }
      if let last = rows.last, last.component == fault.component.name,
        last.effects.elementsEqual(effects, by: { $0.0 === $1.0 && $0.1 == $1.1 })
      {
        rows[rows.count - 1].faults.append(fault)
      } else {
        rows.append(FaultRow(faults: [fault], effects: effects))
      }
    }
    let isSevere = rows.map { $0.effects.contains { $0.effect.isAmplified } }
    return rows.indices.filter { isSevere[$0] }.map { rows[$0] }
      + rows.indices.filter { !isSevere[$0] }.map { rows[$0] }
  }

  /// The rows of the full report, and the total number of faults if some are omitted.
  var faults: (rows: [ReportedFigures.Fault], count: Int?) {
    let all = analysis.faultMatrix.faults
    let rows = rows(of: all.prefix(Self.faultLimits.faults))
    let shown = rows.prefix(Self.faultLimits.rows).map { row in
      ReportedFigures.Fault(
        title: row.heading, effects: row.effects.map { ($0.operation.name, $0.effect.reported) })
    }
    return (
      shown, rows.count > shown.count || all.count > Self.faultLimits.faults ? all.count : nil
    )
  }

  /// The faults that block an operation indefinitely, or that spread to operations that could have
  /// continued.
  var amplifiedFaults: [ReportedFailure] {
    let amplified = rows(of: analysis.faultMatrix.amplifiedFaults.prefix(8))
    return amplified.compactMap { row -> ReportedFailure? in
      let effects = row.effects.filter { $0.effect.isAmplified }
      guard !effects.isEmpty else { return nil }
      let texts = effects.groups(by: \.effect.text).map { effects in
        let names = effects.map(\.operation.name)
        let path = effects[0].effect.pathText(MarkdownText.code)
        return
          "\(Phrasing.subjects(names, limit: 3, style: MarkdownText.code)): \(effects[0].effect.text), through \(path)"
      }
      var failure = ReportedFailure(failure: row.heading, effects: texts)
      failure.coversLoss = false
      return failure
    }.prefix(3).map(\.self)
  }
}

extension ComponentFault.Kind {
  package var text: String {
    switch self {
    case .down: "is down"
    case .hangs: "hangs"
    case .leaderIsolated: "has an isolated leader"
    }
  }
}

extension FaultEffect {
  /// Whether the design amplifies the fault beyond the unavoidable effect of losing a dependency.
  fileprivate var isAmplified: Bool {
    state == .blocked || state >= .paused && (amplifier == .workers || amplifier == .healthCheck)
  }

  package var text: String {
    let time = wait.map { NumberText.milliseconds($0.inMilliseconds) }
    let after = time.map { " after \($0)" } ?? ""
    let state =
      switch state {
      case .uncertain: "possibly affected"
      case .degraded: "degraded" + after
      case .stale: "serving stale reads"
      case .paused: time.map { "down for \($0)" } ?? "paused"
      case .down: "down" + after
      case .waits: "waiting for an unspecified time"
      case .blocked: "blocked indefinitely"
      }
    let cause =
      switch amplifier {
      case .workers?: " (no free workers)"
      case .healthCheck?: " (health check)"
      case .lease?: " (lease lost)"
      case nil: ""
      }
    return state + cause
  }

  fileprivate var reported: ReportedFigures.Fault.Effect {
    let heat: HeatCell =
      switch state {
      case .uncertain, .waits: .unknown
      case .degraded: .partly
      case .stale: .aged
      case .paused: .paused
      case .down, .blocked: .stopped
      }
    return .init(text: text, heat: heat, rank: State.allCases.count { $0 < state }, path: path)
  }

  fileprivate func pathText(_ style: (String) -> String) -> String {
    path.map(style).joined(separator: " → ")
  }
}
