import Analysis
import Expressions
import Knowledge
import Markup
import SystemModel

/// The recommended CAP stance and consistency model of one replicated operation.
///
/// The advice follows the operation's requirements and the decisions derived from them. If they
/// leave a choice open, the advice depends on the class of the operation's data.
struct ConsistencyAdvice: Sendable, Hashable {
  enum Stance: String {
    case consistent = "CP"
    case available = "AP"
  }

  let stance: Stance
  /// The ID of an option of the decision topic on consistency.
  let model: String
  private(set) var reason: String
  /// The part of the operation that the model applies to; `nil` if it applies to all of it.
  private(set) var extent: String?

  private static let stalenessCaveat = "The staleness bound must be enforced separately."

  /// Returns the advice for each operation. An entry is `nil` if no replicated store determines the
  /// operation's behavior.
  static func all(in analysis: Analysis) -> [ConsistencyAdvice?] {
    var stances: [String: Stance] = [:]
    var models: [String: String] = [:]
    var sagas: Set<String> = []
    for decision in analysis.decisions {
      if decision.option.plan == .saga { sagas.insert(decision.subject.name) }
      if let stance = decision.stance {
        stances[decision.subject.name] = stance == .refuses ? .consistent : .available
      } else if decision.topic.decides == .consistency {
        models[decision.subject.name] = decision.option.id
      }
    }
    let staleReaders = Set(
      analysis.findings.lazy.filter {
        !$0.isPresumed && $0.violation?.property == "read-your-writes"
      }
      .map(\.subject.name))
    let protected = soleWritersOfProtectedStores(in: analysis)
    return analysis.operations.map { operation in
      let name = operation.subject.name
      var advice = ConsistencyAdvice(operation, stance: stances[name], model: models[name])
      advice?.limitToTransactions(of: operation, isSaga: sagas.contains(name))
      guard advice?.model == "eventual", stances[name] == nil,
        operation.needs.partition != .continue
      else { return advice }
      if staleReaders.contains(name) {
        return ConsistencyAdvice(
          stance: .consistent, model: "linearizable",
          reason:
            "The operation must see the preceding write, so it cannot read from a lagging replica.")
      }
      guard models[name] == nil, hasGuardedWrites(operation.subject) || protected.contains(name)
      else {
        return advice
      }
      return ConsistencyAdvice(
        stance: .consistent, model: "linearizable",
        reason: "A lock or condition guards its writes, and must be checked against current state.")
    }
  }

  /// Whether the operation writes under a condition or a lock.
  private static func hasGuardedWrites(_ operation: Subject) -> Bool {
    guard !operation.names(of: "writes").isEmpty else { return false }
    if case .string(let kind)? = operation.record["guard"],
      ["compare-and-set", "row-lock"].contains(kind)
    {
      return true
    }
    guard case .string(let lock)? = operation.record["holds"] else { return false }
    return !lock.isEmpty
  }

  /// The operations that are the only writer of a store that a lock protects.
  private static func soleWritersOfProtectedStores(in analysis: Analysis) -> Set<String> {
    let stores = analysis.facts.all(.coordination).flatMap {
      records($0.record["protected_stores"])
    }
    return Set(
      stores.compactMap { store in
        guard case .list(let writers)? = store["writers"], writers.count == 1 else { return nil }
        return ValueText.plain(writers[0])
      })
  }

  /// Qualifies an isolation level, which holds only within each transaction of the operation.
  private mutating func limitToTransactions(of operation: OperationAnalysis, isSaga: Bool) {
    guard model.contains("serializable") || model == "snapshot-isolation" else { return }
    if isSaga {
      extent = "per saga step"
      reason =
        "The saga as a whole is not isolated, so it gives up the required model: relax the requirement, or have the steps place pending holds."
    } else if !operation.subject.names(of: "external_calls").isEmpty {
      extent = "not across calls"
    }
  }

  private init(stance: Stance, model: String, reason: String) {
    (self.stance, self.model, self.reason) = (stance, model, reason)
  }

  /// - Parameters:
  ///   - decidedStance: The result of the decision on partitions, if there is one.
  ///   - decidedModel: The result of the decision on consistency, if there is one.
  private init?(
    _ operation: OperationAnalysis, stance decidedStance: Stance?, model decidedModel: String?
  ) {
    let (record, needs) = (operation.subject.record, operation.needs)
    guard Self.usesReplicas(operation) else { return nil }
    // If a poller writes the same data that it polls, it is only copying that data to other stores.
    var writes = Self.records(record["writes"])
    if case .record(let polls)? = record["polls"] {
      writes.removeAll { $0["name"] == polls["data"] }
    }
    let data = (writes.isEmpty ? Self.records(record["reads"]) : writes).map(DataDefault.init)
    guard let usual = data.max(by: { $0.level < $1.level }) else { return nil }

    // If an operation's only effect is a call, the called service determines what the operation can
    // do during a partition.
    let onlyCalls = writes.isEmpty && !operation.subject.names(of: "external_calls").isEmpty
    if onlyCalls, decidedStance == nil, decidedModel == nil, needs.partition == .either {
      return nil
    }

    // A writing operation with a staleness bound gets the same advice as a reading operation,
    // unless a decision covers it.
    let hasOnlyBound = needs.age != nil && decidedModel == nil && !needs.convergence
    let isWrite = !writes.isEmpty && (needs.durability || !hasOnlyBound)
    let required = Self.requiredStance(needs, isWrite: isWrite)
    var acceptsLag = decidedModel != nil
    if case .string(let source)? = record["reads_from"] {
      acceptsLag = acceptsLag || ["follower", "nearest", "cache"].contains(source)
    }
    let isLaggingRead = writes.isEmpty && acceptsLag
    stance =
      decidedStance ?? required?.stance
      ?? (usual.level >= .unclassified && !isLaggingRead && !needs.convergence
        ? .consistent : .available)

    var reasons: [String] = []
    if let required, required.stance == stance { reasons.append(required.reason) }
    if needs.partition == .continue, needs.needsCoordination {
      model = stance == .consistent ? decidedModel ?? "linearizable" : "causal-plus"
      reasons = [
        stance == .consistent
          ? "The consistency model needs coordination, so the operation cannot also stay available during a partition."
          : "The operation must stay available during a partition, which rules out models that need coordination."
      ]
    } else if usual.level >= .unclassified, stance == .available {
      model = decidedModel ?? "eventual-with-session"
      if reasons.isEmpty {
        reasons = [
          isLaggingRead
            ? "The operation only reads, and the spec allows stale reads."
            : "Concurrent writes are merged, so each replica can accept them."
        ]
      }
      if usual.level == .strong {
        reasons.append("Do not base a write on a value that may be stale.")
      }
    } else {
      let isBounded = needs.age != nil && (usual.level == .eventual || isLaggingRead)
      // Session guarantees do not show other sessions' writes, so they cannot meet a CP stance
      // that only the class of the data calls for.
      let isTooWeak =
        decidedModel == "eventual-with-session" && usual.level == .strong && reasons.isEmpty
      let fallback = isBounded ? "bounded-staleness" : usual.model
      model = isTooWeak ? usual.model : decidedModel ?? fallback
      // Mention the data class as a reason only if the class and the requirements lead to the same
      // advice.
      let agrees = needs.needsCoordination == (usual.level >= .unclassified)
      let explains = decidedModel == nil || agrees && usual.level != .unclassified
      if explains, needs.age == nil || decidedModel == nil && !isBounded {
        reasons.append(usual.reason)
      }
    }
    if decidedModel == model, !needs.needsCoordination, stance == .available {
      reasons.append("The requirements can be met without coordination.")
    }
    if needs.age != nil, model == "eventual" {
      reasons.append(Self.stalenessCaveat)
    }
    if reasons.isEmpty {
      // This model does not guarantee fresh reads, so the class of the data cannot justify it.
      reasons = [model == "read-committed" ? "Reads must see only committed data." : usual.reason]
    }
    if stance == .available, !writes.isEmpty {
      let sources = Self.records(record["written_stores"]).filter {
        $0["role"] == .string(StoreRole.sourceOfTruth.rawValue)
      }
      let start = reasons[0].trimmingSuffix(".")
      if needs.durability, needs.partition == .continue, needs.isPartitionStated {
        reasons[0] = "\(start), so RPO 0 cannot always be met."
      } else if required == nil, sources.contains(where: { $0["multi_writer"] == .bool(false) }) {
        reasons[0] =
          "\(start), so AP would be sufficient, although writes currently go through the leader."
      }
    }
    reason = reasons.joined(separator: " ")
    if model == "bounded-staleness", decidedModel == nil,
      !operation.subject.names(of: "writes").isEmpty
    {
      extent = "for its inputs"
    }
  }

  /// Whether the operation uses a store with several nodes, or reads a cache under a staleness
  /// bound. A cache is a copy even if it has only one node.
  private static func usesReplicas(_ operation: OperationAnalysis) -> Bool {
    records(operation.subject.record["stores"]).contains { store in
      guard case .int(1)? = store["nodes"] else { return true }
      return operation.needs.age != nil && store["role"] == .string("cache")
    }
  }

  private static func requiredStance(_ needs: Needs, isWrite: Bool)
    -> (stance: Stance, reason: String)?
  {
    if needs.partition == .continue {
      return (
        .available,
        needs.isPartitionStated
          ? "The spec requires availability during a partition."
          : "Rejecting a request does more harm than serving stale or merged data."
      )
    }
    if needs.needsCoordination {
      return (.consistent, "The consistency model requires coordination between replicas.")
    }
    if needs.partition == .refuse {
      return (.consistent, "The spec says that requests must be rejected during a partition.")
    }
    if isWrite, needs.durability {
      return (.consistent, "An isolated replica cannot make a write durable (RPO 0).")
    }
    if !isWrite, needs.age != nil {
      return (
        .consistent, "An isolated replica must reject reads once it exceeds the staleness bound."
      )
    }
    return nil
  }

  static func records(_ value: Value?) -> [Expressions.Record] {
    guard case .list(let items)? = value else { return [] }
    return items.compactMap { if case .record(let record) = $0 { record } else { nil } }
  }

  /// The table of recommendations, in which operations with the same advice share a row.
  static func table(_ analysis: Analysis, limit: Int, isBrief: Bool = false) -> TemplateParts? {
    var order: [ConsistencyAdvice] = []
    var names: [ConsistencyAdvice: [String]] = [:]
    var omitted: [String] = []
    for (operation, advice) in zip(analysis.operations, all(in: analysis)) {
      guard var advice else {
        let calls = operation.subject.names(of: "external_calls")
        if operation.touchesData, usesReplicas(operation), !calls.isEmpty {
          omitted.append(operation.subject.name)
        }
        continue
      }
      if isBrief {
        // Without the caveat, the model would appear to meet the staleness bound.
        let first = Sentences.first(advice.reason)
        let dropsCaveat = advice.reason.hasSuffix(stalenessCaveat) && first != stalenessCaveat
        advice.reason = dropsCaveat ? "\(first) \(stalenessCaveat)" : first
      }
      if names[advice] == nil { order.append(advice) }
      names[advice, default: []].append(operation.subject.name)
    }
    guard !order.isEmpty else { return nil }
    let options = analysis.knowledge.topic(deciding: .consistency)?.options ?? []
    let rows = order.prefix(limit).map { advice -> TemplateParts in
      let title = options.first { $0.id == advice.model }?.title ?? advice.model
      let losesBound = advice.stance == .available && advice.model == "bounded-staleness"
      let extent = losesBound ? "while connected" : advice.extent
      let model = MarkdownText.inline(title) + (extent.map { ", \($0)" } ?? "")
      return [
        "operation": Phrasing.subjects(
          names[advice] ?? [], limit: 6, style: MarkdownText.tableCode),
        "stance": advice.stance.rawValue, "why": advice.reason,
        "model": model,
      ]
    }
    var table: TemplateParts = ["rows": rows]
    var notes: [String] = []
    if order.count > limit { notes.append("`--format json` lists the remaining operations.") }
    if !omitted.isEmpty {
      let subjects = Phrasing.subjects(omitted, limit: 4, style: MarkdownText.code)
      notes.append(
        "There is no row for \(subjects), whose behavior in a partition depends on external services."
      )
    }
    if !notes.isEmpty { table["more"] = notes.joined(separator: " ") }
    return table
  }
}

/// The default consistency level for a class of data. An operation's requirements override it.
private struct DataDefault {
  enum Level: Comparable { case eventual, causal, unclassified, strong }

  let level: Level
  let reason: String

  var model: String {
    switch level {
    case .eventual: "eventual"
    case .causal: "causal-plus"
    case .unclassified, .strong: "linearizable"
    }
  }

  init(_ item: Expressions.Record) {
    var dataClass = DataClass.other
    if case .string(let name)? = item["class"] { dataClass = DataClass(rawValue: name) ?? .other }
    (level, reason) = Self.usual(dataClass)
  }

  private static func usual(_ dataClass: DataClass) -> (Level, String) {
    switch dataClass {
    case .money: (.strong, "Financial decisions must be based on current data.")
    case .inventory: (.strong, "A stale count leads to overselling.")
    case .booking: (.strong, "All replicas must agree on the state of a booking.")
    case .order: (.strong, "All replicas must agree on the state of an order.")
    case .uniqueness: (.strong, "A unique value must be granted only once.")
    case .coordination: (.strong, "There must be exactly one leader or lock holder.")
    case .identity: (.strong, "A revoked permission must stop working immediately.")
    case .auditLog: (.strong, "An audit trail must be complete and ordered.")
    case .messages: (.causal, "Only related messages need to stay in order.")
    case .comments: (.causal, "A reply must appear after its parent.")
    case .collaborativeDocument: (.causal, "Edits must apply in causal order, and can be merged.")
    case .feed: (.eventual, "A short delay in a feed is harmless.")
    case .analytics, .telemetry, .counter:
      (.eventual, "Counts, metrics and telemetry can be briefly out of date.")
    case .content, .blob, .search: (.eventual, "Readers of this data can tolerate a short delay.")
    case .preferences, .session, .cart:
      (.eventual, "Conflicts can occur only between sessions of the same user.")
    case .configuration:
      (.eventual, "Using the last known configuration is better than having none.")
    case .other:
      (
        .unclassified,
        "This recommendation is the safe default, because the data has no specific `class`."
      )
    }
  }
}
