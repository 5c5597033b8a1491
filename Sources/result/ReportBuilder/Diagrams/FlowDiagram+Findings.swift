import Algorithms
import Analysis
import Knowledge
import ReportModel
import SystemModel

extension FlowDiagram {
  /// Returns the data flow diagram, with each box labeled by the numbers of the related plan steps.
  static func dataFlow(of analysis: Analysis, marking steps: [FindingSummary.Entry]) -> FlowDiagram
  {
    var ids: [SubjectKind: [String: [Int]]] = [:]
    for (number, step) in zip(1...ReportResult.rowLimit, steps) {
      for subject in step.groups.flatMap(\.findings).map(\.subject).uniqued(on: \.path) {
        // Data items have no boxes, so an item's findings are shown on its store.
        let data = subject.kind == .data ? analysis.description.data[subject.name] : nil
        let store = data?.value.allStores.first?.value.text
        let (kind, name) = (store == nil ? subject.kind : .store, store ?? subject.name)
        ids[kind, default: [:]][name, default: []].append(number)
      }
    }
    return dataFlow(of: analysis) { [ids] in ids[$0]?[$1] ?? [] }
  }
}
