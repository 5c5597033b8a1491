import Expressions
import Knowledge

/// Builds the implementation plan, ordered by milestone and then by descending severity.
struct PlanStage {
  let facts: FactBase
  let knowledge: KnowledgeBase

  /// The source of a step: a finding rule, or one step of a decision option.
  private struct Key: Hashable {
    let rule: String
    var option = 0
    var step = 0
    /// The indices of the chosen text variants. Steps with different wording are separate steps.
    var wording: [Int] = []
  }

  /// A finding whose fix is already part of a decision's steps.
  private struct Covered: Hashable {
    let rule: String
    let subject: ObjectIdentifier
  }

  private struct Entry {
    let words: BoundText
    var because: [String] = []
    var subjects: [String] = []
    var seen: Set<String> = []
    var severity: Severity?
    var changes: [SettingChange] = []
    var precedes: String?
    let milestone: Int
    let order: Int

    /// Marks this entry as also fixing `rule`, and raises its severity to match.
    mutating func answer(_ rule: FindingRule) {
      if !because.contains(rule.id) { because.append(rule.id) }
      severity = max(severity ?? rule.severity, rule.severity)
    }

    /// Merges another entry into this one.
    mutating func join(_ other: Entry) {
      because += other.because.filter { !because.contains($0) }
      subjects += other.subjects.filter { !subjects.contains($0) }
      severity = [severity, other.severity].compactMap(\.self).max()
    }
  }

  private static func count(_ value: Value) -> Int? {
    if case .int(let count) = value { Int(count) } else { nil }
  }

  /// Returns the settings change that prevents a finding's data loss, if the change is safe to make
  /// immediately.
  ///
  /// - Parameter unprepared: The stores that still have a pending prerequisite step.
  private func immediateRemedy(_ finding: Finding, unprepared: Set<String>) -> Remedy? {
    guard knowledge.category(of: finding.rule)?.harm == .lostWrites,
      let remedy = finding.remedy, !remedy.changes.isEmpty,
      !remedy.changes.contains(where: { unprepared.contains($0.store) })
    else { return nil }
    return remedy
  }

  /// The stores with only two nodes. If commits wait for the second node, its failure blocks every
  /// commit, so a third node must be added first.
  private var twoNodeStores: [String] {
    facts.all(.store).filter { $0.record["nodes"].flatMap(Self.count) == 2 }.map(\.name)
  }

  /// The next milestone after `step` in which the option has a step.
  private func milestone(after step: StepText, in option: DecisionOption) -> String? {
    let later = knowledge.milestones.map(\.id).drop { $0 != step.milestone }.dropFirst()
    return later.first(where: option.steps.map(\.milestone).contains)
  }

  /// Merges the entries that call for the same settings.
  private func merged(_ entries: [Entry]) -> [Entry] {
    var merged: [Entry] = []
    for entry in entries {
      guard !entry.changes.isEmpty,
        let position = merged.firstIndex(where: { other in
          other.milestone == entry.milestone && entry.changes.allSatisfy(other.changes.contains)
        })
      else {
        merged.append(entry)
        continue
      }
      merged[position].join(entry)
    }
    return merged
  }

  /// Returns the records whose findings can be fixed by the steps of a decision about `subject`.
  /// These are the subject, its service, and the data that it writes (or, for a data item, the
  /// operations that write it).
  private static func settled(by subject: Subject) -> [ObjectIdentifier] {
    let service = subject.record.record("service").map { [$0] } ?? []
    let others = subject.record.records(subject.kind == .data ? "writers" : "writes")
    return ([subject.record] + service + others).map { ObjectIdentifier($0) }
  }

  /// Whether `milestone` is no later than `other`.
  private func isInTime(_ milestone: Int, _ other: String) -> Bool {
    knowledge.milestones.firstIndex { $0.id == other }.map { milestone <= $0 } ?? false
  }

  func steps(findings: [Finding], decisions: [Decision]) -> [PlannedStep] {
    var entries: [Entry] = []
    var index: [Key: Int] = [:]
    /// The index of the entry that already covers each finding.
    var covered: [Covered: Int] = [:]
    @discardableResult func add(
      _ key: Key, _ words: BoundText, _ milestone: String, _ because: String,
      _ subject: String, _ severity: Severity?, _ changes: [SettingChange] = []
    ) -> Int? {
      var key = key
      key.wording = words.wording
      if let position = index[key] {
        entries[position].changes += changes.filter { !entries[position].changes.contains($0) }
        if entries[position].seen.insert(subject).inserted {
          entries[position].subjects.append(subject)
        }
        if !entries[position].because.contains(because) {
          entries[position].because.append(because)
        }
        return position
      }
      guard let stage = knowledge.milestones.firstIndex(where: { $0.id == milestone }) else {
        return nil
      }
      index[key] = entries.count
      entries.append(
        Entry(
          words: words, because: [because], subjects: [subject], severity: severity,
          changes: changes, milestone: stage, order: entries.count))
      return entries.count - 1
    }
    for decision in decisions where !decision.isKept {
      let bindings = facts.bindings(decision.subject)
      for (position, step) in decision.option.steps.enumerated() {
        if let when = step.when {
          guard case .bool(true) = when.evaluate(bindings) else { continue }
        }
        let key = Key(rule: decision.topic.id, option: decision.choice + 1, step: position)
        let entry = add(
          key, facts.bind(step.text, decision.subject), step.milestone, decision.topic.id,
          decision.subject.name, nil)
        if step.isPrerequisite, let entry {
          entries[entry].precedes = milestone(after: step, in: decision.option)
        }
        for rule in step.covers {
          for record in Self.settled(by: decision.subject) {
            let finding = Covered(rule: rule, subject: record)
            if covered[finding] == nil { covered[finding] = entry }
          }
        }
      }
    }
    let unprepared = Set(
      entries.filter { $0.precedes != nil }.flatMap(\.subjects) + twoNodeStores)
    for finding in findings where !finding.isAccepted {
      guard let milestone = finding.rule.milestone, finding.rule.severity >= .low else { continue }
      // Fixes that only need a settings change come first.
      if let remedy = immediateRemedy(finding, unprepared: unprepared),
        let first = knowledge.milestones.first
      {
        add(
          Key(rule: finding.rule.id, option: -1), finding.instead, first.id,
          finding.rule.id, finding.subject.name, finding.rule.severity, remedy.changes)
        // If the settings change triggers a less severe rule, also add this finding's regular step.
        if remedy.uncovers.isEmpty { continue }
      }
      let subject = ObjectIdentifier(finding.subject.record)
      if let position = covered[Covered(rule: finding.rule.id, subject: subject)],
        isInTime(entries[position].milestone, milestone)
      {
        entries[position].answer(finding.rule)
        continue
      }
      add(
        Key(rule: finding.rule.id), finding.instead, milestone, finding.rule.id,
        finding.subject.name, finding.rule.severity)
    }
    return merged(entries).sorted { left, right in
      if left.milestone != right.milestone { return left.milestone < right.milestone }
      if left.severity != right.severity {
        return (left.severity ?? .note) > (right.severity ?? .note)
      }
      return left.order < right.order
    }.map {
      PlannedStep(
        milestone: knowledge.milestones[$0.milestone], words: $0.words, because: $0.because,
        subjects: $0.subjects, severity: $0.severity, changes: $0.changes, precedes: $0.precedes)
    }
  }
}
