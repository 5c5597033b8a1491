import Diagnostics
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// A protocol that a spec names under `outline`, instead of giving its steps.
package struct DeclaredOutline: Sendable {
  package let topic: ApproachTopic
  package let option: ApproachOption
  package let subject: Subject

  package init(topic: ApproachTopic, option: ApproachOption, subject: Subject) {
    (self.topic, self.option, self.subject) = (topic, option, subject)
  }

  /// Whether it describes all steps of its operation, rather than only their recovery.
  package var isWhole: Bool { option.texts.covers.contains("dual-write") }

  /// Whether it decides how the operation's effects commit and recover.
  var decidesEffects: Bool { isWhole || option.texts.hasTable }

  fileprivate func provides(_ kind: RequirementKind) -> Bool {
    option.texts.provides.contains(kind.rawValue)
  }
}

extension KnowledgeBase {
  /// Whether any of the named outlines provides a requirement.
  func isProvided(_ kind: RequirementKind, byOutlines names: [String]) -> Bool {
    !names.isEmpty
      && outlines.lazy.flatMap(\.options).contains {
        names.contains($0.id) && $0.texts.provides.contains(kind.rawValue)
      }
  }
}

/// The outlines of a spec. Each replaces the findings that its protocol addresses, and turns the
/// results that depend on the protocol into "to implement".
///
/// A system in operation has code to check, so its outlines have no effect.
package struct Outlines: Sendable {
  package private(set) var all: [DeclaredOutline] = []
  /// A warning for each entry of an `outline` that has no effect.
  package private(set) var warnings: [Diagnostic] = []

  private let facts: FactBase
  private var byPath: [String: [DeclaredOutline]] = [:]

  package init(_ facts: FactBase, _ knowledge: KnowledgeBase) {
    self.facts = facts
    for kind in [SubjectKind.operation, .data, .service] {
      for (subject, names) in zip(facts.all(kind), facts.graph.outlineKeys(of: kind)) {
        for name in names.items {
          add(name, of: subject, among: knowledge.outlines.filter { $0.subject == kind })
        }
      }
    }
  }

  private mutating func add(
    _ name: Stated<String>, of subject: Subject, among topics: [ApproachTopic]
  ) {
    func warn(_ message: String, help: String?) {
      let location = SourceLocation(file: facts.file, span: name.span)
      warnings.append(Diagnostic(.warning, message, at: location, help: help))
    }
    let known = topics.flatMap { topic in
      topic.options.map { DeclaredOutline(topic: topic, option: $0, subject: subject) }
    }
    guard let outline = known.first(where: { $0.option.id == name.value }) else {
      let ids = known.map(\.option.id)
      return warn(
        "there is no outline '\(name.value)'",
        help: Spelling.nearest(to: name.value, among: ids).map { "did you mean '\($0)'?" }
          ?? "use one of \(ids.joined(separator: ", "))")
    }
    let spec = facts.graph.description
    guard spec.isNew else {
      // A spec with neither a stage nor stores gets advice, which has its own protocols.
      if spec.system.value.stage == nil, spec.stores.isEmpty { return }
      return warn(
        "an outline has no effect on an existing system",
        help: "describe what the code does, or set `stage: greenfield` if it is not built yet")
    }
    let hasSteps =
      outline.isWhole && facts.graph.operation(subject.name)?.value.steps.isEmpty == false
    guard !hasSteps, !self[subject.path].contains(where: { $0.topic === outline.topic }),
      ApproachChoice(outline.topic, for: subject, in: facts)?.allows(outline.option) == true
    else {
      return warn(
        "the outline '\(name.value)' does not apply to '\(subject.name)'",
        help: hasSteps ? "remove it, because the `steps` are checked instead" : "remove it")
    }
    all.append(outline)
    byPath[subject.path, default: []].append(outline)
  }

  /// The outlines of the subject at a path, such as `operations.pay`.
  package subscript(path: String) -> [DeclaredOutline] { byPath[path] ?? [] }

  /// The operations whose steps are only outlined.
  package var wholeOperations: [String] { unique(all.filter(\.isWhole).map(\.subject.name)) }

  /// The outline that provides a requirement of an operation.
  package func providing(_ kind: RequirementKind, for operation: OperationNode) -> DeclaredOutline?
  {
    self[operation.record.path].first { $0.provides(kind) }
  }

  /// Whether a finding describes a hazard that one of the outlines addresses.
  package func cover(_ finding: Finding) -> Bool {
    all.contains { $0.covers(finding, in: facts.graph) }
  }

  /// Changes the results that depend on an outline to "to implement". A failure that one of the
  /// remaining findings explains stays a failure.
  func applied(to results: [RequirementResult], given threats: ThreatIndex) -> [RequirementResult] {
    results.map { result in
      guard result.checked.caveat != .unchecked, let conclusion = conclusion(of: result, threats)
      else { return result }
      return RequirementResult(result.kind, of: result.subject, result.origin, conclusion)
    }
  }

  private func conclusion(of result: RequirementResult, _ threats: ThreatIndex) -> Conclusion? {
    let (kind, checked, graph) = (result.kind, result.checked, facts.graph)
    if kind == .invariants, let item = graph.item(result.subject.name) {
      let outline =
        item.writers.flatMap { self[$0.record.path] }.first(where: \.isWhole)
        ?? self[item.record.path].first { checked.status != .notMet && $0.decidesConflicts }
      return checked.status == .notMet && threats.explanation(of: result) != nil
        ? nil : outline?.conclusion
    }
    guard result.subject.kind == .operation, let node = graph.operation(result.subject.name)
    else { return nil }
    if !checked.holds, let outline = providing(kind, for: node) {
      let summary = BoundText(outline.option.texts.summary, about: outline.subject, in: facts).text
      let clause = English.lowercasingFirst(String(summary.trimmingSuffix(".")))
      return .toImplement("\(outline.conclusion.reason), in which \(clause)")
    }
    let own = ([node] + node.awaitedOperations).flatMap { self[$0.record.path] }
    guard let outline = own.first(where: \.decidesEffects) else { return nil }
    let required = node.plan.requirements
    let dependsOnIt =
      switch kind {
      // No protocol gives exactly-once calls without a key or a lookup, or isolation across
      // separate commits.
      case .exactlyOnce:
        own.compactMap { graph.operation($0.subject.name) }.flatMap(\.plan.calls).allSatisfy {
          !$0.mayHaveSideEffect || $0.service.takesKeys
            || $0.service.value.statusLookup?.value == true
        }
      case .atomicity: required.atomicity?.value != .allOrNothing || outline.provides(kind)
      case .consistency: result.isStated && outline.isWhole && checked.holds
      default: false
      }
    return dependsOnIt && (checked.status != .notMet || threats.explanation(of: result) == nil)
      ? outline.conclusion : nil
  }
}

extension DeclaredOutline {
  /// The result of a requirement that depends on this outline.
  var conclusion: Conclusion { .toImplement("it depends on the outline for \(code(subject.name))") }

  var decidesConflicts: Bool { option.texts.covers.contains("conflict-unresolved") }

  /// Whether a finding describes a hazard that this outline addresses.
  package func covers(_ finding: Finding, in graph: Graph) -> Bool {
    let covered = option.texts.covers
    guard covered.contains(finding.rule.category) || covered.contains(finding.rule.id) else {
      return false
    }
    guard subject.kind == .operation, let operation = graph.operation(subject.name) else {
      return finding.subject.path == subject.path
    }
    let lock: [Node] = [operation.plan.lock.stated?.value].compactMap(\.self)
    let jobs: [Node] = option.id == "claimed-job" ? operation.writes : []
    let buckets: [Node] =
      provides(.dataLoss) ? operation.writtenStores.filter { $0.role == .blob } : []
    if ([operation] + lock + jobs + buckets).contains(where: {
      $0.record.path == finding.subject.path
    }) {
      return true
    }
    // Also match by the trace's operations, because a race can be reported on the other
    // operation, and a stuck row on its item.
    return (finding.rule.category == "check-then-act-race" || finding.subject.kind == .data)
      && finding.violation?.operations.contains(subject.name) == true
  }
}

extension Graph {
  /// The `outline` of each subject of a kind, in the order of the spec.
  package func outlineKeys(of kind: SubjectKind) -> [StatedList<String>] {
    switch kind {
    case .operation: operations.map(\.value.outline)
    case .data: data.map(\.value.outline)
    case .service: services.map(\.value.outline)
    default: []
    }
  }
}

extension ServiceNode {
  /// Whether calls can carry an idempotency key. A team can add keys to its own services.
  package var takesKeys: Bool { value.idempotencyKeys?.value ?? !isExternal }
}
