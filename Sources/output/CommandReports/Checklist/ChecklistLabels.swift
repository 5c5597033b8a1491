import Analysis
import Checklist
import Diagnostics
import Knowledge
import Markup
import ReportBuilder

/// Descriptions of checklist answers. All output formats use the same descriptions.
enum ChecklistLabels {
  /// The label for an answer. A proposal's labels say "planned", because nothing is built yet.
  static func answer(_ answer: ChecklistAnswer?, _ plan: ChecklistPlan?) -> String {
    guard plan != nil else { return answer?.rawValue ?? "unknown" }
    return switch answer {
    case .yes: "planned"
    case .partly: "partly planned"
    case .no: "not covered"
    case .notApplicable: "not applicable"
    case nil: "to decide"
    }
  }

  /// Returns the label for the answer that the spec, or the proposed design, gives to an item.
  static func shown(_ item: PreparedItem, _ plan: ChecklistPlan?) -> String {
    let hasSteps = plan?.lines(for: item).contains { !$0.isCaveat } == true
    return answer(item.answer ?? (hasSteps ? .partly : nil), plan)
  }

  static func heading(_ item: PreparedItem, _ plan: ChecklistPlan?) -> String {
    "\(plan == nil ? "The spec shows" : "In the proposal"): \(shown(item, plan))"
  }

  /// Returns the location of a piece of evidence in the user's files.
  static func location(of evidence: PreparedEvidence, _ plan: ChecklistPlan?) -> SourceLocation? {
    guard let plan else { return evidence.location }
    return evidence.location.flatMap(plan.location)
  }

  /// Describes a changed fact, as in "`stores.db.failover.fencing` changed from none to token".
  static func change(_ change: FactChange, name: (String) -> String, value: (String) -> String)
    -> String
  {
    guard let path = change.path else {
      return "the underlying facts have changed (too many to track individually)"
    }
    switch (change.before, change.now) {
    case (let before?, let now?):
      return "\(name(path)) changed from \(value(before)) to \(value(now))"
    case (let before?, nil): return "\(name(path)) no longer applies (was \(value(before)))"
    case (nil, let now?): return "\(name(path)) now applies (\(value(now)))"
    case (nil, nil): return name(path)
    }
  }

  /// The maximum number of changes to list.
  static let changeLimit = 4

  static func changes(
    _ changes: [FactChange], name: (String) -> String, value: (String) -> String
  ) -> String {
    let told = changes.prefix(changeLimit).map { change($0, name: name, value: value) }
    let more = changes.count - told.count
    return told.joined(separator: "; ") + (more > 0 ? "; and \(more) more" : "")
  }

  /// Returns a summary such as `23 items: 9 yes, 3 partly, 1 no, 2 not applicable, 8 unanswered; 1
  /// stale, 1 overdue.`
  static func summary(_ state: ChecklistState) -> String {
    var parts: [String] = []
    func add(_ count: Int, _ word: String) { if count > 0 { parts.append("\(count) \(word)") } }
    add(state.count { $0.answer == .yes }, "yes")
    add(state.count { $0.answer == .partly }, "partly")
    add(state.count { $0.answer == .no }, "no")
    add(
      state.count { $0.answer == .notApplicable || $0.isImplicitlyNotApplicable }, "not applicable")
    add(state.count(\.isAnsweredBySpec), "answered by the spec")
    add(state.count { $0.answer == nil && $0.isOpen }, "unanswered")
    var text = "\(Phrasing.count(state.entries.count, "item")): \(parts.joined(separator: ", "))"
    let marks = [
      (state.count(\.isStale), "stale"), (state.count(state.isOverdue), "overdue"),
      (state.count(\.isContradicted), "contradicted by the spec"),
    ].filter { $0.0 > 0 }
    if !marks.isEmpty { text += "; " + marks.map { "\($0.0) \($0.1)" }.joined(separator: ", ") }
    return text + "."
  }

  /// Returns a summary such as `10 questions: 6 yes, 1 no, 3 unanswered.`
  static func questionSummary(_ state: ChecklistState) -> String {
    let asked = state.questions.filter(\.isRequired)
    let counts =
      ChecklistAnswer.allCases.map { answer in
        (asked.count { $0.answer == answer }, answer.rawValue)
      }
      + [
        (asked.count { $0.answer == nil }, "unanswered"), (asked.count(where: \.isStale), "stale"),
      ]
    let parts = counts.filter { $0.0 > 0 }.map { "\($0.0) \($0.1)" }
    return "\(Phrasing.count(asked.count, "question")): \(parts.joined(separator: ", "))."
  }

  /// The warnings for an entry: stale, overdue, contradicted or without an owner.
  static func marks(_ entry: any ChecklistEntry, in state: ChecklistState) -> [String] {
    var marks: [String] = []
    if entry.isStale { marks.append("stale") }
    if state.isOverdue(entry) { marks.append("overdue") }
    if entry.isContradicted { marks.append("spec shows no") }
    if entry.isNegative, entry.given?.owner == nil { marks.append("no owner") }
    return marks
  }
}
