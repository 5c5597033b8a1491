import Analysis
import Diagnostics
import Expressions
import Knowledge
import Markup
import ReportModel
import SystemGraph
import SystemModel

/// The operations table, which shows the guarantees that each operation needs, the reasons, and the
/// guarantees that the design provides. If there are too many operations, the table shows those
/// with the worst problems.
package struct OperationRows {
  package let analysis: Analysis

  package init(analysis: Analysis) {
    self.analysis = analysis
  }

  private var premises: PremiseText { PremiseText(analysis: analysis) }

  package var rows: [OperationRow] {
    let status = OperationStatus(analysis)
    return shown.map { index in
      let operation = analysis.operations[index]
      return OperationRow(
        name: operation.subject.name, needs: needs(of: operation),
        because: because(operation), gets: gets(operation), verdict: status.text(at: index))
    }
  }

  /// The indices of the operations to show, in display order.
  package var shown: [Int] {
    guard analysis.operations.count > ReportResult.rowLimit else {
      return Array(analysis.operations.indices)
    }
    let status = OperationStatus(analysis)
    let entries = analysis.operations.enumerated().map { index, operation in
      (
        index: index, missing: operation.missing.count,
        worst: status.worst(operation)
      )
    }
    return entries.sorted { left, right in
      if left.missing != right.missing { return left.missing > right.missing }
      return left.worst != right.worst ? left.worst > right.worst : left.index < right.index
    }.prefix(ReportResult.rowLimit).map(\.index)
  }

  /// Lists the requirements that the spec states, followed by those that the analysis inferred.
  private func needs(of operation: OperationAnalysis) -> String {
    let needs = operation.needs
    let declared: [Need] = needs.because.filter { $0.rule == nil }.map(\.need)
    var stated: [String] = []
    var inferred: [String] = []
    func add(_ text: String, isStated: Bool) {
      if isStated { stated.append(text) } else { inferred.append(text) }
    }
    let declaredModels: [String] = declared.compactMap { need in
      if case .consistency(let model, _) = need { return model.id }
      return nil
    }
    let statedModels = needs.consistency.map(\.id).filter { declaredModels.contains($0) }
    let inferredModels = needs.consistency.map(\.id).filter { !declaredModels.contains($0) }
    if needs.partition != .either {
      // List CP as stated, not inferred, if the spec states a consistency model that needs
      // coordination.
      let isImplied = needs.needsCoordination && inferredModels.isEmpty
      add(needs.partition == .refuse ? "CP" : "AP", isStated: needs.isPartitionStated || isImplied)
    }
    if !statedModels.isEmpty {
      stated.append(text(models: statedModels, over: inferredModels.isEmpty ? needs.scope : nil))
    }
    if !inferredModels.isEmpty { inferred.append(text(models: inferredModels, over: needs.scope)) }
    for model in needs.sessionBesideModels {
      add(model.id, isStated: declared.contains(.session(model)))
    }
    if let age = needs.age {
      add("staleness ≤ \(ValueText.plain(.duration(age)))", isStated: declared.contains(.age(age)))
    }
    if needs.atomicity { add("atomic", isStated: declared.contains(.atomicity)) }
    if needs.durability, operation.canLoseData {
      add("RPO 0", isStated: declared.contains(.durability))
    } else if let loss = toleratedLoss(operation) {
      add("RPO \(ValueText.plain(.duration(loss)))", isStated: true)
    }
    if let limit = deadline(operation) {
      add("deadline \(ValueText.time(limit))", isStated: true)
    }
    if needs.exactlyOnce { add("exactly-once effect", isStated: declared.contains(.exactlyOnce)) }
    if needs.convergence { add("mergeable writes", isStated: declared.contains(.convergence)) }
    if needs.ordering != "none" {
      add("\(needs.ordering) order", isStated: declared.contains(.ordering(needs.ordering)))
    }
    var parts = stated.isEmpty ? [] : [stated.joined(separator: ", ")]
    if !inferred.isEmpty { parts.append("inferred: \(inferred.joined(separator: ", "))") }
    return parts.isEmpty ? "–" : parts.joined(separator: "; ")
  }

  private func deadline(_ operation: OperationAnalysis) -> Duration? {
    let stated = operation.subject.record.record("requirements")?["deadline"]
    if case .duration(let limit)? = stated { return limit }
    return nil
  }

  /// Returns the operation's RPO if the spec states one that is greater than zero.
  private func toleratedLoss(_ operation: OperationAnalysis) -> Duration? {
    guard operation.canLoseData,
      let requirements = operation.subject.record.record("requirements"),
      case .duration(let loss)? = requirements["data_loss"], loss > .zero, loss < .endless
    else { return nil }
    return loss
  }

  private func text(models ids: [String], over extent: Need.Scope?) -> String {
    let models = Phrasing.joined(ids.map { Self.words(forModel: $0) })
    guard let extent else { return models }
    // Strict serializability per item is linearizability.
    let isLinearizable = extent == .perKey && models == "strict serializable"
    return "\(isLinearizable ? "linearizable" : models) \(scope(extent))"
  }

  /// Returns the name of a consistency model in the form that is used in a sentence.
  static func words(forModel id: String) -> String {
    if id == "eventual" { return "eventually consistent" }
    return ["read-your-writes", "writes-follow-reads"].contains(id)
      ? id : id.replacing("-", with: " ")
  }

  private func scope(_ scope: Need.Scope) -> String {
    switch scope {
    case .perKey: "per item"
    case .perShard: "per shard"
    case .store: "store-wide"
    case .acrossStores: "across stores"
    }
  }

  /// Returns the first three rules from which the requirements were derived, each with the spec
  /// line of the facts that triggered it.
  private func because(_ operation: OperationAnalysis) -> String {
    var seen: Set<String> = []
    let reasons = operation.needs.because.filter {
      seen.insert($0.rule?.id ?? "stated\($0.derivation.premises.first?.path ?? "")").inserted
    }
    guard !reasons.isEmpty else {
      if toleratedLoss(operation) != nil { return "`data_loss`" }
      return deadline(operation) == nil ? "no requirement applies" : "`deadline`"
    }
    let texts = reasons.prefix(3).map { requirement -> String in
      let lines = requirement.derivation.premises.compactMap { premises.line($0.origin) }
      let place = lines.first.map { ", line \($0)" } ?? ""
      if let rule = requirement.rule { return "`\(rule.id)`\(place)" }
      let premise = requirement.derivation.premises.first
      let fields = premise?.path.utf8.split(separator: UInt8(ascii: ".")) ?? []
      let field = fields.last.map { String(Substring($0)) } ?? "stated"
      return "\(MarkdownText.tableCode("\(field): \(premise.map(premises.value) ?? "")"))\(place)"
    }
    return texts.joined(separator: "; ") + (reasons.count > 3 ? "; \(reasons.count - 3) more" : "")
  }

  private func gets(_ operation: OperationAnalysis) -> String {
    guard let provided = operation.provided else {
      return operation.touchesData ? "unknown" : "–"
    }
    let isInPart =
      operation.needs.atomicity && !operation.subject.names(of: "external_calls").isEmpty
    guard !provided.isEmpty else { return "no guarantee" }
    // If an isolation level is also listed, `linearizable` and `eventual` describe only the
    // freshness of reads, so use labels that make this narrower meaning clear.
    let isPerItem = !operation.missing.isEmpty || operation.needs.scope ?? .perKey == .perKey
    let node = analysis.facts.graph.operation(operation.subject.name)
    let lagging = provided.contains("linearizable") ? node?.laggingCopy : nil
    let recency =
      provided.count > 1
      ? [
        "linearizable": isPerItem ? "linearizable per item" : "linearizable",
        "eventual": node?.reads.isEmpty == true ? "eventually consistent" : "reads can be stale",
      ] : [:]
    let breaksOnFailover =
      provided.contains("linearizable")
      && operation.subject.canLoseWritesOnFailover
    let gaps = (isInPart ? ["calls"] : []) + (breaksOnFailover ? ["failovers"] : [])
    let limits = [
      operation.omitsReads ? "writes only" : nil,
      gaps.isEmpty ? nil : "not across \(gaps.joined(separator: " or "))",
      lagging.map { "\(MarkdownText.tableCode($0.name)) lags" },
    ].compactMap(\.self)
    return provided.map { recency[$0] ?? Self.words(forModel: $0) }.joined(separator: ", ")
      + (limits.isEmpty ? "" : " (\(limits.joined(separator: "; ")))")
  }
}
