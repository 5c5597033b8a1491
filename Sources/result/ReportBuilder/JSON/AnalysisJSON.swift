import Analysis
import Design
import Diagnostics
import Evidence
import Expressions
import JSONDocument
import Knowledge
import Markup
import Parallel
import ReportModel
import Verification

/// The facts, estimates and derivations of an analysis, as members of the JSON report.
final class AnalysisJSON: Sendable {
  private let report: Report
  private let analysis: Analysis
  private let numbers: NumbersJSON
  private let evidence: EvidenceReport
  private let verification: VerificationReport
  private let fixes: FixJSON?
  private let target: TargetSections?
  /// The number of steps in the plan before those that fix findings.
  private let earlierSteps: Int

  init(_ report: Report, withFixes: Bool, earlierSteps: Int = 0) {
    self.earlierSteps = earlierSteps
    fixes = withFixes ? FixJSON(report) : nil
    target = withFixes ? TargetSections(report) : nil
    (self.report, analysis) = (report, report.analysis)
    numbers = NumbersJSON(analysis: analysis)
    evidence = report.evidence
    verification = report.verification
  }

  private var evidenceJSON: EvidenceJSON { EvidenceJSON(file: report.sourceName) }

  var members: [String: JSONSection] {
    var sections: [String: JSONSection] = [:]
    func add(_ key: String, _ value: JSONValue) { sections[key] = .value(value) }
    func addAll<Item: Sendable>(
      _ key: String, _ items: [Item], _ convert: @escaping @Sendable (Item) -> JSONValue
    ) {
      sections[key] = JSONSection(items, convert)
    }
    // Group the findings first, so that later sections can reuse the memory that grouping frees.
    let isAdvised = report.proposal != nil
    let estimates = Background { isAdvised ? nil : self.numbers.system }
    let open = Background {
      _ = isAdvised ? nil : (self.analysis.assumptions, self.analysis.questions)
    }
    let summary = FindingSummary(report: report, prose: Prose(analysis))
    let (toldWith, stepNumbers) = (summary.groupedWith, summary.stepNumbers)
    add("system", system)
    open.take()
    if let target { add("target", target.json) }
    addAll("findings", analysis.findings) {
      self.finding(
        $0, toldWith: toldWith[$0.fingerprint],
        step: stepNumbers[$0.fingerprint].map { $0 + self.earlierSteps })
    }
    addAll("evidence", evidence.comparisons) {
      self.evidenceJSON.comparison($0, in: self.evidence, of: self.analysis.knowledge)
    }
    add("evidence_left_out", texts(evidence.leftOut))
    // The other members describe a design, and a new system's spec has none.
    guard !isAdvised else { return sections }
    addAll("assumptions", analysis.assumptions) { self.assumption($0) }
    addAll("operations", Array(analysis.operations.indices)) {
      self.operation($0, self.analysis.operations[$0])
    }
    addAll("stores", analysis.facts.all(.store)) { Self.store($0) }
    sections["labels"] = SpecLabels.json(analysis)
    addAll("products", analysis.productNotes()) { self.product($0) }

    addAll("questions", analysis.questions) { self.question($0) }
    let clashes = analysis.clashes.map(numbers.clash)
    addAll("conflicts", clashes + analysis.ruleConflicts.map(conflict)) { $0 }
    sections["numbers"] = estimates.take()
    let budgets = BudgetsJSON(analysis: analysis)
    addAll("budgets", analysis.budgets.budgets) { budgets.budget($0) }
    addAll("budgets_not_checked", budgets.unchecked) { $0 }
    add("first_bottleneck", budgets.firstBottleneck)
    add("verification", VerificationJSON.totals(verification))
    return sections
  }

  private var system: JSONValue {
    [
      "name": .string(analysis.description.system.value.name.value),
      "file": .string(analysis.facts.file.name),
      "stage": text(analysis.description.system.value.stage?.value.rawValue),
      "seed": .int(Int64(clamping: analysis.options.seed)),
    ]
  }

  private func text(_ text: String?) -> JSONValue { text.map { .string($0) } ?? .null }

  private func texts(_ texts: [String]) -> JSONValue { .array(texts.map { .string($0) }) }

  private static func store(_ store: Subject) -> JSONValue {
    func json(_ value: Value?) -> JSONValue {
      switch value {
      case .string(let text)?: .string(text)
      case .int(let number)?: .int(number)
      case .list(let items)?: .array(items.map { json($0) })
      case .record(let record)?: json(record["name"])
      default: .null
      }
    }
    let facts =
      ["name", "product", "role", "copies", "writers"] + ProvidedFact.durability.map(\.rawValue)
    return .object(JSONObject(facts.map { (key: $0, value: json(store.record[$0])) }))
  }

  private func product(_ notes: ProductNotes) -> JSONValue {
    [
      "name": .string(notes.store), "product": .string(notes.product.id),
      "version": text(notes.version), "support_ends": text(notes.supportEnds),
      "pitfalls": texts(notes.pitfalls.map(\.text)),
      "defaults": .array(
        notes.defaults.map { ["setting": .string($0.setting), "value": .string($0.value)] }),
    ]
  }

  private func assumption(_ assumption: Assumption) -> JSONValue {
    [
      "facts": texts(assumption.facts), "value": .string(assumption.value),
      "meaning": .string(assumption.meaning), "used_by": texts(assumption.usedBy),
    ]
  }

  private func operation(_ index: Int, _ operation: OperationAnalysis) -> JSONValue {
    let needs = operation.needs
    var consistency: JSONObject = [:]
    consistency["required"] = texts((needs.consistency + needs.sessionBesideModels).map(\.id))
    if let stated = needs.because.first(where: { $0.rule == nil && $0.isConsistency }) {
      consistency["stated"] = text(stated.derivation.premises.first?.valueText)
    }
    consistency["scope"] = text(needs.scope?.rawValue)
    consistency["provided"] = operation.provided.map(texts) ?? .null
    // Also check the consistency requirement's result, because an operation's steps can violate a
    // consistency model that its stores provide.
    let isMissed = analysis.requirements[path: operation.subject.path].contains {
      $0.kind == .consistency && $0.isStated && $0.checked.status == .notMet
    }
    consistency["satisfied"] =
      operation.provided == nil ? .null : .bool(operation.missing.isEmpty && !isMissed)
    consistency["missing"] = texts(operation.missing)
    if let violation = operation.violation {
      consistency["violation"] = [
        "anomaly": .string(violation.anomaly), "code": .string(violation.code),
        "history": texts(violation.history.map(ValueText.unmarked)),
      ]
    }
    consistency["excess"] = .array(
      operation.excess.map { ["model": .string($0.model), "cost": .string($0.cost)] })
    consistency["because"] = .array(needs.because.map(because))
    var latency: JSONObject = [:]
    latency["floor_ms"] = operation.floor.map { .double($0 / .milliseconds(1)) } ?? .null
    if let budget = operation.budget { latency["budget_ms"] = .double(budget / .milliseconds(1)) }
    numbers.addLatency(
      index, operation.budget.map { $0 / .milliseconds(1) }, to: &latency)
    var object: JSONObject = [:]
    object["name"] = .string(operation.subject.name)
    object["cap"] = .string(cap(needs))
    object["pacelc"] = .string(pacelc(operation))
    object["consistency"] = .object(consistency)
    object["needs"] = [
      "atomicity": .bool(needs.atomicity), "durability": .bool(needs.durability),
      "ordering": .string(needs.ordering), "exactly_once": .bool(needs.exactlyOnce),
      "convergence": .bool(needs.convergence),
    ]
    object["latency"] = .object(latency)
    numbers.add(index, to: &object)
    object["location"] = location(
      SourceLocation(file: analysis.facts.file, span: operation.subject.span))
    return .object(object)
  }

  private func cap(_ needs: Needs) -> String {
    switch needs.partition {
    case .refuse: "CP"
    case .continue: "AP"
    case .either: "either"
    }
  }

  /// Returns the operation's PACELC class. The partition requirement determines PC or PA. The
  /// second part is EC if a required consistency model needs coordination even when there is no
  /// partition.
  private func pacelc(_ operation: OperationAnalysis) -> String {
    let partition =
      operation.needs.partition == .continue
      ? "PA" : operation.needs.partition == .refuse ? "PC" : "P-"
    return "\(partition)/\(operation.needs.needsCoordination ? "EC" : "EL")"
  }

  private func because(_ requirement: Requirement) -> JSONValue {
    [
      "rule": .string(requirement.rule?.id ?? "stated"),
      "text": text(requirement.why?.text),
      "premises": premises(requirement.derivation),
      "sources": sources(requirement.rule?.sources ?? []),
    ]
  }

  private func premises(_ derivation: Derivation) -> JSONValue {
    .array(
      derivation.premises.map { premise in
        var object: JSONObject = [:]
        object["fact"] = .string(premise.path)
        object["value"] = .string(premise.valueText)
        switch premise.origin {
        case .stated(let span):
          object["origin"] = "stated"
          object["location"] = location(SourceLocation(file: analysis.facts.file, span: span))
        case .assumed: object["origin"] = "assumed"
        case .computed: object["origin"] = "computed"
        case .unknown: object["origin"] = "unknown"
        case .presumed: object["origin"] = "presumed"
        }
        return .object(object)
      })
  }

  private func sources(_ sources: [Source]) -> JSONValue {
    .array(sources.map { ["cite": .string($0.cite), "at": text($0.at)] })
  }

  private func location(_ analyzed: SourceLocation) -> JSONValue {
    let location = analyzed
    let start = location.start
    let end = location.end
    return [
      "file": .string(location.file.name), "line": .int(Int64(start.line)),
      "column": .int(Int64(start.column)), "end_line": .int(Int64(end.line)),
      "end_column": .int(Int64(end.column)),
    ]
  }

  private func answer(_ answer: Question.Answer) -> JSONValue {
    [
      "values": texts(answer.values), "reveals": texts(answer.reveals.map(\.id)),
      "leaves_open": texts(answer.leavesOpen.map(\.id)),
    ]
  }

  private func finding(_ finding: Finding, toldWith: String?, step: Int?) -> JSONValue {
    var object: JSONObject = [:]
    object["rule"] = .string(finding.rule.id)
    object["fingerprint"] = .string(finding.fingerprint)
    object["category"] = .string(finding.rule.category)
    object["basis"] = finding.isPresumed ? "presumed" : "stated"
    object["severity"] = .string(finding.rule.severity.rawValue)
    object["subject"] = .string(finding.subject.name)
    object["kind"] = .string(finding.subject.kind.rawValue)
    // If the finding states no impact, use its first sentence, as the Markdown summary does.
    object["harm"] = .string(
      finding.harm?.text ?? Sentences.first(finding.message.withoutPreface.text))
    object["message"] = .string(finding.message.text)
    object["why"] = .string(finding.why.text)
    object["instead"] = .string(finding.instead.text)
    let bindings = analysis.facts.bindings(finding.subject)
    if let caution = finding.rule.caution?.render(bindings, format: ValueText.plain),
      !caution.isEmpty
    {
      object["caution"] = .string(caution)
    }
    let cause = analysis.diagnosis(of: finding)
    object["cause"] = [
      "component": text(cause.component), "setting": text(cause.setting), "item": text(cause.item),
      "requirement": text(cause.requirement?.rawValue),
    ]
    if let toldWith { object["told_with"] = .string(toldWith) }
    object["step"] = step.map { JSONValue($0) }
    object["caused_by"] = report.cause(of: finding).map { .string($0.fingerprint) }
    if let presumption = finding.presumption {
      object["presumption"] = [
        "practice": .string(presumption.id), "does": .string(presumption.does),
        "settled_by": .string(presumption.settledBy),
      ]
    }
    if let remedy = finding.remedy { object["remedy"] = self.remedy(remedy) }
    object["location"] = location(finding.location)
    object["premises"] = premises(finding.derivation)
    object["sources"] = sources(finding.rule.sources)
    if let example = evidence.counterexample(
      rule: finding.rule.id, subject: finding.subject.name)
    {
      object["counterexample"] = evidenceJSON.counterexample(example)
    }
    object["violation"] = finding.violation.map(VerificationJSON.value)
    fixes?.add(to: &object, for: finding)
    if let accepted = finding.accepted {
      object["accepted"] = [
        "because": text(accepted.because), "until": text(accepted.until),
        "owner": text(accepted.owner),
        "expired": .bool(accepted.isExpired),
      ]
    }
    return .object(object)
  }

  private func remedy(_ remedy: Remedy) -> JSONValue {
    func changes(_ changes: [SettingChange]) -> JSONValue {
      .array(
        changes.map { change in
          [
            "store": .string(change.store), "setting": .string(change.setting),
            "from": .string(change.from), "is_default": .bool(change.isDefault),
            "to": .string(change.to), "how": text(change.how), "cost": text(change.cost),
            "sources": sources(change.sources),
          ]
        })
    }
    return [
      "changes": changes(remedy.changes),
      "alternatives": .array(remedy.alternatives.map(changes)),
      "uncovers": texts(remedy.uncovers.map(\.id)),
      "products": .array(
        remedy.products.map { advice in
          [
            "product": .string(advice.id), "name": .string(advice.name),
            "settings": .array(
              advice.settings.map { ["setting": .string($0.name), "value": .string($0.value)] }),
            "because": texts(advice.reasons),
          ]
        }),
    ]
  }

  private func question(_ question: Question) -> JSONValue {
    [
      "asks": .string(question.asks), "facts": texts(question.facts),
      "could_reveal": .array(
        question.couldReveal.map {
          ["rule": .string($0.id), "severity": .string($0.severity.rawValue)]
        }),

      "answers": .array(question.answers.map(answer)),
    ]
  }

  private func conflict(_ conflict: Conflict) -> JSONValue {
    [
      "subject": .string(analysis.findings[conflict.finding].subject.name),
      "requirements": texts(conflict.requirements), "because": .string(conflict.because.text),
      "relaxations": .array(
        conflict.relaxations.map { ["to": .string($0.text.text), "favours": .string($0.favours)] }),
      "settled": conflict.settled.map { .int(Int64($0)) } ?? .null,
      "settled_by": text(conflict.settledBy),
    ]
  }
}

extension Requirement {
  var isConsistency: Bool { if case .consistency = need { true } else { false } }
}
