import Analysis
import Design
import Grouping
import ReportModel
import TextFormatting

extension ProposalPresenter {
  /// The conflicts that the design has settled, then the open ones, and then those that it resolves
  /// although no finding reports them.
  var conflicts: [ReportedConflict] {
    let (prose, settled, open) = (builder.prose, design.resolutions, design.openConflicts)
    var all = ReportedConflict.all(settled.map(\.findings) + open, prose: prose, namesKeys: false)
    let subjects = Set(analysis.choices.joined().map(\.subject.name))
    let clashes = analysis.clashes.filter { !subjects.contains($0.subject) }.groups { clash in
      clash.requirements + [prose.plain(clash.because)]
        + clash.relaxations.map { prose.plain($0.text) }
    }
    all += zip(ReportedConflict.letters.dropFirst(all.count), clashes).map {
      ReportedConflict($0, $1, prose: prose)
    }
    for index in all.indices {
      all[index].step = index + 1
      all[index].treatment = index < settled.count ? .taken : open.isEmpty ? .followed : .open
      if index < settled.count {
        all[index].options[0].change = ResolutionText.list(settled[index].edits)
      }
    }
    return all
  }
}

extension ReportedConflict {
  /// The step of a proposal in which the user chooses an option.
  var decision: ReportedStep {
    var step = ReportedStep(
      title: "Conflict: \(English.lowercasingFirst(title))",
      actions: options.prefix(1).map { .init(instruction: $0.action) })
    (step.choice, step.problem, step.subjects) = (letter, reason, subjects)
    return step
  }
}
