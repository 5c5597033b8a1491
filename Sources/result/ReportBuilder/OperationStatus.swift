import TextFormatting
import SystemGraph
import Analysis
import Design
import Expressions
import Knowledge
import Markup

/// The status column of the operations table. It summarizes the operation's results and the
/// findings that concern it.
struct OperationStatus {
  /// The highest severity of each subject's open findings. `stated` covers the confirmed findings,
  /// and `presumed` covers those that assume that a safeguard is missing.
  private var stated: [SubjectKind: [String: Severity]] = [:]
  private var presumed: [SubjectKind: [String: Severity]] = [:]
  /// For each operation, the highest severity of the confirmed findings whose fix edits it.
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
        // Attribute a lost update to the data item too, so that every writer of the item shows the
        // risk.
        if let violation = finding.violation, violation.property == "no-lost-update" {
          let known = stated[.data]?[violation.subject] ?? .note
          stated[.data, default: [:]][violation.subject] = max(known, finding.rule.severity)
        }
        for edit in finding.violation?.fix?.edits ?? []
        where edit.keys.count > 2 && edit.keys[0] == "operations" {
          causes[edit.keys[1]] = max(causes[edit.keys[1]] ?? .note, finding.rule.severity)
        }
      }
    }
  }

  /// The highest severity of the confirmed findings on the operation itself.
  func worst(_ operation: OperationAnalysis) -> Severity {
    stated[.operation]?[operation.subject.name] ?? .note
  }

  /// Returns the status of the operation at an index of `analysis.operations`.
  func text(at index: Int) -> String {
    let operation = analysis.operations[index]
    let (text, isSerious) = statedText(operation, at: index)
    let unverified =
      [presumed[.operation]?[operation.subject.name]]
      + operation.subject.names(of: "written_stores").map { presumed[.store]?[$0] }
    let isUnverified = unverified.contains { ($0 ?? .note) >= .medium }
    return isUnverified && !isSerious ? "**to verify**" : text
  }

  private func statedText(_ operation: OperationAnalysis, at index: Int) -> (
    String, isSerious: Bool
  ) {
    let node = analysis.facts.graph.operations[index]
    let results = analysis.requirements[node].filter {
      $0.conclusion.caveat != .unchecked && ($0.isStated || $0.kind == .consistency)
    }
    let worst = results.map(\.conclusion.status).max()
    let worstResults = results.filter { $0.conclusion.status == worst }
    // Omit an inferred requirement if the spec states a requirement of the same kind.
    let deciding = worstResults.filter { result in
      result.isStated || !worstResults.contains { $0.isStated && $0.kind == result.kind }
    }
    let names = unique(
      deciding.map {
        $0.isStated ? MarkdownText.tableCode($0.kind.rawValue) : inferredName(operation)
      })
    let summary = deciding.first.map {
      let label = $0.conclusion.status.label
      return "\(worst == .notMet ? "**\(label)**" : label): \(names.joined(separator: ", "))"
    }
    // Count findings about the operation's brokers as risks to it, like those about the stores that
    // it writes.
    let stores =
      (node.writtenStores + node.publishes.compactMap(\.store) + node.consumes.compactMap(\.store))
      .map(\.name)
    let others =
      risks(.data, node.writes.map(\.name))
      + risks(.coordination, [node.plan.lock.value?.name].compactMap(\.self))
      + (risks(.store, stores) + risks(.service, [node.service?.name].compactMap(\.self))).filter {
        $0.severity >= .high || operation.needs.durability && stores.contains($0.name)
      }
    let risk = Self.worst(
      [("", self.worst(operation))] + others + [("", causes[node.name] ?? .note)]
    ).flatMap { $0.severity >= .medium ? $0 : nil }
    // If there is a risk to show, omit the requirement results unless a requirement is not met.
    let parts = [worst == .notMet || risk == nil ? summary : nil, risk.map(Self.text)].compactMap(
      \.self)
    return (
      parts.isEmpty ? "no requirement stated" : parts.joined(separator: "; "),
      worst == .notMet || risk?.severity ?? .note >= .high
    )
  }

  private func inferredName(_ operation: OperationAnalysis) -> String {
    let models = operation.missing.map(OperationRows.words).joined(separator: ", ")
    return models.isEmpty
      ? "consistency\(operation.omitsReads ? " of its writes" : "")"
      : "\(models) (inferred from its data)"
  }

  // MARK: Findings

  private func risks(_ kind: SubjectKind, _ names: [String]) -> [Risk] {
    names.compactMap { name in stated[kind]?[name].map { (name, $0) } }
  }

  private static func worst(_ risks: [Risk]) -> Risk? { risks.max { $0.severity < $1.severity } }

  private static func text(_ risk: Risk) -> String {
    let severity = risk.severity.rawValue
    return (risk.severity >= .high ? "**\(severity)**" : severity)
      + (risk.name.isEmpty ? " risk" : " risk in \(MarkdownText.tableCode(risk.name))")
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

  /// Whether the guarantees in `provided` cover only the stores that the operation writes, although
  /// the operation also reads other stores.
  var omitsReads: Bool {
    let written = subject.names(of: "written_stores")
    return needs.appliesOnlyToWrites && !written.isEmpty
      && !subject.names(of: "read_stores").allSatisfy(written.contains)
  }
}
