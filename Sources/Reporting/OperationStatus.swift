import Analysis
import Expressions
import Knowledge
import Markup

/// The status column of the operations table. It never shows a requirement as met if a finding
/// undermines it.
struct OperationStatus {
  /// The highest severity of the open findings on each subject.
  private var stated: [SubjectKind: [String: Severity]] = [:]
  private var presumed: [SubjectKind: [String: Severity]] = [:]
  /// The names of the locks that have a stated finding. Each lock is keyed by the operation that is
  /// the only writer of a store that the lock protects.
  private var locks: [String: [String]] = [:]

  /// For each operation, the highest severity among the stated findings whose fix changes that
  /// operation.
  private var causes: [String: Severity] = [:]

  private let analysis: Analysis

  private typealias Risk = (name: String, severity: Severity)

  init(_ analysis: Analysis) {
    self.analysis = analysis
    for finding in analysis.findings where !finding.isAccepted {
      let (kind, name) = (finding.subject.kind, finding.subject.name)
      if finding.isPresumed {
        let known = presumed[kind]?[name] ?? .note
        presumed[kind, default: [:]][name] = max(known, finding.rule.severity)
      } else {
        let known = stated[kind]?[name] ?? .note
        stated[kind, default: [:]][name] = max(known, finding.rule.severity)
        // A lost update harms every writer of the data, whichever operation causes it.
        if let violation = finding.violation, violation.property == "no-lost-update" {
          let known = stated[.data]?[violation.subject] ?? .note
          stated[.data, default: [:]][violation.subject] = max(known, finding.rule.severity)
        }
        for edit in (finding.violation?.fix?.lines ?? []).compactMap(SpecChange.init(line:))
        where edit.path.count > 2 && edit.path[0] == "operations" {
          causes[edit.path[1]] = max(causes[edit.path[1]] ?? .note, finding.rule.severity)
        }
      }
    }
    for lock in analysis.facts.all(.coordination) where stated[.coordination]?[lock.name] != nil {
      guard case .list(let stores)? = lock.record["protected_stores"] else { continue }
      for case .record(let store) in stores {
        guard case .list(let writers)? = store["writers"], writers.count == 1 else { continue }
        locks[ValueText.plain(writers[0]), default: []].append(lock.name)
      }
    }
  }

  /// The highest severity of the stated findings on the operation itself.
  func worst(_ operation: OperationAnalysis) -> Severity {
    stated[.operation]?[operation.subject.name] ?? .note
  }

  /// Returns the status of the operation at an index of `analysis.operations`.
  func text(at index: Int) -> String {
    let operation = analysis.operations[index]
    let text = statedText(operation, at: index)
    let unverified =
      [presumed[.operation]?[operation.subject.name]]
      + operation.subject.names(of: "written_stores").map { presumed[.store]?[$0] }
    let isUnverified = unverified.contains { ($0 ?? .note) >= .medium }
    return isUnverified && !text.hasPrefix("**") ? "**to verify**" : text
  }

  private func statedText(_ operation: OperationAnalysis, at index: Int) -> String {
    if !operation.missing.isEmpty { return unmet(operation) }
    let (subject, own) = (operation.subject, worst(operation))
    let brokers = OperationRows.brokers(operation)
    // Publishing counts as writing.
    let stores = subject.names(of: "written_stores") + brokers.map { ValueText.plain(.record($0)) }
    let data = risks(.data, subject.names(of: "writes"))
    if let risk = Self.worst(data + risks(.store, stores)), risk.severity >= .high,
      risk.severity > own
    {
      let isCut = operation.needs.isPartitionStated && isUnavailableWhenCut(operation)
      return Self.text(risk) + (isCut ? "; unavailable in a network partition" : "")
    }
    if own >= .high { return "**\(own.rawValue)** risk" }
    if let bound = exceededStaleness(operation) { return "**not met**: \(bound)" }
    let guards = risks(.coordination, heldLocks(subject))
    if let risk = Self.worst(guards), risk.severity >= .high { return Self.text(risk) }
    if let severity = causes[subject.name], severity >= .high {
      return "**\(severity.rawValue)** risk"
    }
    if let caveat = caveat(operation) { return own >= .medium ? "\(caveat), medium risk" : caveat }
    let lossy = operation.needs.durability ? risks(.store, stores) : []
    if let risk = Self.worst(data + guards + lossy), risk.severity >= .medium {
      return Self.text(risk)
    }
    var gaps = [durabilityGap(operation), exactlyOnceGap(operation)].compactMap(\.self)
    if missesSLO(at: index) {
      let isAssumed = !analysis.numbers.operations[index].assumed.isEmpty
      gaps.append(isAssumed ? "SLO at risk" : "SLO missed")
    }
    var text = gaps.joined(separator: "; ")
    if gaps.isEmpty {
      text = operation.provided == nil ? withoutModels(operation, brokers) : met(operation)
    }
    guard own >= .medium else { return text }
    return text == Self.noSeriousFinding ? "medium risk" : "\(text), medium risk"
  }

  private static let noSeriousFinding = "no serious finding"
  private static let noRequirement = "no consistency requirement stated"

  // MARK: Findings

  private func risks(_ kind: SubjectKind, _ names: [String]) -> [Risk] {
    names.compactMap { name in stated[kind]?[name].map { (name, $0) } }
  }

  private static func worst(_ risks: [Risk]) -> Risk? { risks.max { $0.severity < $1.severity } }

  private static func text(_ risk: Risk) -> String {
    let severity = risk.severity.rawValue
    return (risk.severity >= .high ? "**\(severity)**" : severity)
      + " risk in \(MarkdownText.tableCode(risk.name))"
  }

  /// Returns the lock that the operation holds, and the locks that protect a store that only this
  /// operation writes.
  private func heldLocks(_ operation: Subject) -> [String] {
    var names = locks[operation.name] ?? []
    if case .string(let name)? = operation.record["holds"] { names.append(name) }
    return names
  }

  // MARK: Requirements

  private func unmet(_ operation: OperationAnalysis) -> String {
    let needs = operation.needs
    let spansStores = needs.atomicity && operation.subject.names(of: "stores").count > 1
    let why =
      spansStores
      ? " (no transaction spans its stores)"
      : needs.appliesOnlyToWrites ? " (inferred from its data)" : ""
    let models = operation.missing.map(OperationRows.words).joined(separator: ", ")
    return "**not met**: \(models)\(why)" + (exceededStaleness(operation).map { ", \($0)" } ?? "")
  }

  /// Describes the operation's staleness bound if its reads are usually much older than the bound
  /// allows.
  private func exceededStaleness(_ operation: OperationAnalysis) -> String? {
    let record = operation.subject.record
    guard case .bool(false)? = record["age_bounded"], let age = operation.needs.age,
      case .duration(let usual)? = record["fresh_after"], usual > age * 10
    else { return nil }
    return "staleness ≤ \(ValueText.time(age))"
  }

  /// Returns a caveat if one of the operation's requirements is met only while nothing fails.
  private func caveat(_ operation: OperationAnalysis) -> String? {
    let (record, needs) = (operation.subject.record, operation.needs)
    if isUnavailableWhenCut(operation) {
      let text = "unavailable in a network partition"
      return needs.isPartitionStated && worst(operation) >= .medium ? "**\(text)**" : text
    }
    if case .bool(false)? = record["age_bounded"] { return "staleness bound not enforced" }
    return nil
  }

  /// Whether the operation must stay available during a partition, but does not.
  private func isUnavailableWhenCut(_ operation: OperationAnalysis) -> Bool {
    guard case .list(let cuts)? = operation.subject.record["refused_when_cut"] else { return false }
    return operation.needs.partition == .continue && !cuts.isEmpty
  }

  /// Names a store that can lose the input or the writes of an operation that needs RPO 0.
  private func durabilityGap(_ operation: OperationAnalysis) -> String? {
    guard operation.needs.durability, operation.touchesData else { return nil }
    let subject = operation.subject
    // An operation can ask a store for more acknowledgments than its default.
    var stores = ConsistencyAdvice.records(subject.record["written_stores"]).filter { store in
      ConsistencyAdvice.records(store["default_writers"]).contains { $0 === subject.record }
    }
    for source in ConsistencyAdvice.records(subject.record["consumes"]) {
      if case .record(let broker)? = source["from"] { stores.append(broker) }
    }
    for store in stores {
      guard case .string(let loss)? = store["loses_acknowledged"], loss != "no",
        case .string(let name)? = store["name"]
      else { continue }
      let failure = loss.replacing("-", with: " ")
      return "\(MarkdownText.tableCode(name)) can lose data on \(failure)"
    }
    return nil
  }

  /// Names the external services that must deduplicate calls for an exactly-once effect.
  private func exactlyOnceGap(_ operation: OperationAnalysis) -> String? {
    let callees = operation.subject.names(of: "external_calls")
    guard operation.needs.exactlyOnce, !callees.isEmpty else { return nil }
    let names = Phrasing.subjects(callees, limit: 2, style: MarkdownText.tableCode)
    return "exactly-once effect depends on \(names)"
  }

  private func missesSLO(at index: Int) -> Bool {
    analysis.numbers.operations.indices.contains(index)
      && !NumbersSections(analysis: analysis).missedSLOs(index).isEmpty
  }

  /// Returns the status of an operation that has a known consistency model and no known gap.
  private func met(_ operation: OperationAnalysis) -> String {
    let needs = operation.needs
    let hasModel = !needs.consistency.isEmpty || !needs.session.isEmpty || needs.age != nil
    guard hasModel || needs.convergence else {
      return needs.hasMoreThanConsistency || needs.partition != .either
        ? Self.noSeriousFinding : Self.noRequirement
    }
    return operation.omitsReads ? "consistency met for writes only" : "consistency met"
  }

  /// Returns the status of an operation that has no known consistency model. An operation that
  /// accesses no data cannot violate consistency, but it can still lose the events that it
  /// publishes.
  private func withoutModels(_ operation: OperationAnalysis, _ brokers: [Expressions.Record])
    -> String
  {
    let needs = operation.needs
    guard !operation.touchesData else {
      return needs.hasMoreThanConsistency || !needs.consistency.isEmpty || !needs.session.isEmpty
        ? "unknown" : Self.noRequirement
    }
    guard needs.durability, !brokers.isEmpty else {
      return needs.hasMoreThanConsistency ? Self.noSeriousFinding : Self.noRequirement
    }
    let losses = brokers.map { broker -> String? in
      if case .string(let loss)? = broker["loses_acknowledged"] { loss } else { nil }
    }
    if losses.contains(nil) { return "unknown" }
    let events = losses.compactMap(\.self).filter { $0 != "no" }
    return events.first.map { "events are durable except on \($0.replacing("-", with: " "))" }
      ?? "events are durable"
  }
}

extension Needs {
  fileprivate var hasMoreThanConsistency: Bool {
    atomicity || durability || exactlyOnce || convergence || ordering != "none"
  }
}

extension OperationAnalysis {
  /// Whether the operation writes, publishes or consumes anything. Only then does an RPO apply.
  package var canLoseData: Bool {
    ["writes", "publishes", "consumes"].contains { subject.record[$0] != .list([]) }
  }

  var touchesData: Bool {
    !subject.names(of: "reads").isEmpty || !subject.names(of: "writes").isEmpty
  }

  /// Whether the operation reads a store whose guarantees are not included in `provided`.
  var omitsReads: Bool {
    let written = subject.names(of: "written_stores")
    return needs.appliesOnlyToWrites && !written.isEmpty
      && !subject.names(of: "read_stores").allSatisfy(written.contains)
  }
}
