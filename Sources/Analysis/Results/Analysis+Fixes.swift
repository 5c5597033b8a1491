import Diagnostics
import SystemModel

extension Analysis {
  /// Returns a test of whether `fix` resolves a finding, which analyzes the edited spec once.
  ///
  /// Only the rules run again, so a finding with a model checker violation never counts as
  /// resolved.
  package func resolves(with fix: Fix) -> (Finding) -> Bool {
    let files = facts.file.files.map(fix.applied(to:))
    let file = files.count == 1 ? files[0] : SourceFile(joining: files)
    guard let description = SystemDescription.read(file).0 else { return { _ in false } }
    var options = options
    options.screen = { $0 }
    let after = Analyzer(knowledge: knowledge).analyze(description, in: file, options: options)
    let remaining: [Finding] = after.findings + after.suppressed
    return { finding in
      guard finding.violation == nil else { return false }
      return !remaining.contains {
        $0.rule.id == finding.rule.id && $0.subject.record.path == finding.subject.record.path
      }
    }
  }
}
