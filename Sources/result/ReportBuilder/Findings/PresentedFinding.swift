import Analysis
import Knowledge
import Markup
import ModelChecking
import ReportModel
import StoreSchemas
import SystemGraph
import SystemModel
import Verification

/// A step, with the findings and the checked fixes that it was made from.
@dynamicMemberLookup
package struct PresentedFinding: Sendable {
  /// One change that the user must make to fix the finding.
  package struct Change: Sendable {
    package var action: ReportedStep.Action
    package var cost: String?
    /// The number of states in which the model checker found no violation after the change.
    package var verifiedStates: Int?
    /// The checked fixes that make the change in the spec; empty if the change is only advice.
    package var fixes: [CheckedFix] = []
    package var advice: String { action.text }
    /// The change to the spec as plain lines, such as `operations.pay.guard: row-lock`.
    package var edits: [String] { fixes.map(\.fix).edits.map(\.text) }
    /// The configuration, SQL or API call for the product in use.
    package var snippets: [ReportedStep.Snippet] = []
  }

  /// The groups of findings that are presented together. The first group determines the title.
  package let groups: [FindingGroup]
  /// The changes that fix the finding, all of which are required. The array is never empty.
  package let changes: [Change]
  /// The findings that must be fixed directly, excluding those that another fix removes.
  let rootCauses: [Finding]
  package var step: ReportedStep

  package subscript<Value>(dynamicMember path: KeyPath<ReportedStep, Value>) -> Value {
    step[keyPath: path]
  }

  package var first: Finding { groups[0].findings[0] }
  package var findings: [Finding] { groups.flatMap(\.findings) }
  /// The spec edits in the step's patch.
  var edits: [SpecEdit] { changes.flatMap(\.fixes).flatMap(\.fix.edits) }
  /// The subjects at fault.
  var subjectsAtFault: [String] {
    unique(groups[0].findings.prefix(200).flatMap(\.subjectsAtFault))
  }
}

extension ReportedStep {
  /// Creates a step with only its title and fix. The caller adds the description of the problem.
  init(title: String, changes: [PresentedFinding.Change]) {
    // Omit sentences that repeat an earlier change, but keep the one that describes this change's
    // patch.
    var said: Set<String> = []
    func new(_ text: String, keepsFirst: Bool = false) -> String? {
      let sentences = Sentences.split(text).enumerated().filter {
        !said.contains($1) || $0 == 0 && keepsFirst
      }
      said.formUnion(sentences.map(\.element))
      return sentences.isEmpty ? nil : sentences.map(\.element).joined(separator: " ")
    }
    let actions = changes.compactMap { change -> Action? in
      let own = change.action
      guard !own.instruction.isEmpty,
        let instruction = new(own.instruction, keepsFirst: !change.fixes.isEmpty)
      else { return nil }
      var action = Action(instruction: instruction)
      action.remainingProblem = own.remainingProblem
      action.precondition = own.precondition.flatMap { new($0) }
      action.alternatives = own.alternatives.flatMap { new($0) }
      return action
    }
    self.init(title: title, actions: actions)
    let verified = changes.count { $0.verifiedStates != nil }
    check =
      verified == changes.count
      ? .modelChecked
      : verified > 0
        ? .partlyModelChecked : changes.contains { !$0.fixes.isEmpty } ? .analyzed : .none
    let costs = unique(changes.compactMap(\.cost))
    cost = costs.isEmpty ? nil : costs.joined(separator: " ")
    (edits, snippets) = (changes.flatMap(\.edits), unique(changes.flatMap(\.snippets)))
  }
}
