import Markup
import SystemGraph
import Verification

/// What the model checker has shown, by property and subject, and what its model leaves out.
package struct Claims {
  private var passed: [Check] = []
  /// The operations that took part in the passed checks.
  private var operations: [String] = []

  package static let limits = "The model has one row of each item, and no amounts or branches."

  /// Collects the checks that passed. `excluded` names the operations that have no steps to check.
  init(_ checks: [Check], of report: VerificationReport, without excluded: Set<String> = []) {
    for check in checks {
      let names = report.operations(passing: check, without: excluded)
      guard !names.isEmpty else { continue }
      passed.append(check)
      operations += names
    }
  }

  /// Sentences that name the properties that hold. There is one sentence for each search bound,
  /// which is a number of concurrent runs and a number of faults.
  var sentences: [String] {
    passed.groups { $0.bound.text }.map { checks in
      let clauses = checks.groups(by: \.property).map { alike in
        let names = Phrasing.subjects(alike.map(\.subject), limit: 3, style: MarkdownText.code)
        return alike[0].property.claim(about: names)
      }
      let (runs, faults) = (checks[0].bound.requests, checks[0].bound.faults)
      return "With \(runs == 1 ? "one run" : "\(runs) concurrent runs") and "
        + "\(faults == 0 ? "no faults" : Phrasing.count(faults, "fault")), \(clauses.joined(separator: "; "))."
    }
  }
}
