import Diagnostics
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// A requirement, invariant or constraint as the spec states it, with the worst result among the
/// subjects that it applies to.
package struct StatedRequirement: Sendable {
  /// The requirement's key path in the spec. An invariant's path ends with the invariant's name.
  package let path: [String]
  package let kind: RequirementKind
  /// The key with its value, such as `survive: zone`.
  package let text: String
  package let span: SourceSpan
  /// The results of all operations that it applies to.
  package internal(set) var results: [RequirementResult] = [] {
    didSet { worst = results.max { $0.conclusion.isBetter(than: $1.conclusion) } }
  }
  var worst: RequirementResult?
  /// Whether the requirement applies to no subject, and `accepted_risks` accepts it as unproven.
  var isWaived = false

  package var conclusion: Conclusion {
    worst?.conclusion
      ?? .notShown(
        inapplicability)
  }

  private var inapplicability: String {
    switch kind {
    case .latency: "no request inherits it, and background work takes a `deadline`"
    case .ordering: "it is checked where data is written or events are handled, so state it there"
    case .consistency, .session, .staleness:
      "it is checked where data is read, so state it on the readers"
    case .dataLoss where path[0] == "data": "no operation writes it; add one with it under `writes`"
    default: "it applies to none of the operations"
    }
  }

  package var status: Conclusion.Status { conclusion.status }
  /// Its key, or the name of an invariant.
  package var name: String {
    Int(path[path.count - 1]) == nil ? path[path.count - 1] : kind.rawValue
  }
  package var reason: String { conclusion.reason }
  /// The operation or item that states it; `nil` for the whole system.
  package var owner: String? { path.count > 2 ? path[1] : nil }
  /// The results whose status equals the requirement's overall status.
  package var deciding: [RequirementResult] { results.filter { $0.conclusion.status == status } }
  package var finding: Finding? { deciding.lazy.compactMap(\.finding).first }
  /// Whether the team has accepted or ignored every shortfall of this requirement.
  package var isAccepted: Bool {
    isWaived
      || !conclusion.holds && !results.isEmpty
        && results.allSatisfy { $0.conclusion.holds || $0.isAccepted }
  }

  static func all(in graph: Graph) -> [StatedRequirement] {
    func all(_ requirements: Stated<Requirements>?, at prefix: [String]) -> [StatedRequirement] {
      guard let requirements = requirements?.value else { return [] }
      return RequirementKind.allCases.flatMap { kind -> [StatedRequirement] in
        let tiers = requirements.tiers(of: kind).compactMap { tier in
          notation(of: tier.limit.value, zero: kind == .dataLoss ? "none" : "0s").map {
            (key: tier.key(of: kind), value: $0, span: tier.limit.span)
          }
        }
        let single =
          requirements.statement(of: kind).map {
            [(key: kind.rawValue, value: $0.value, span: $0.span)]
          } ?? []
        return (tiers.isEmpty ? single : tiers).map { key, value, span in
          .init(
            path: prefix + ["requirements", key], kind: kind,
            text: value == "true" ? key : "\(key): \(value)", span: span)
        }
      }
    }
    return all(graph.description.requirements, at: []) + ofSystem(graph.description)
      + graph.operations.flatMap { all($0.value.requirements, at: ["operations", $0.name]) }
      + graph.data.flatMap(ofItem)
  }

  static func ofSystem(_ spec: SystemDescription) -> [StatedRequirement] {
    guard let stated = spec.constraints?.value else { return [] }
    func entry(_ key: String, _ values: [String], at span: SourceSpan?) -> StatedRequirement? {
      guard let span, !values.isEmpty else { return nil }
      return .init(
        path: ["constraints", key], kind: RequirementKind(rawValue: key) ?? .constraints,
        text: "\(key): \(notation(of: values))", span: span)
    }
    let keys = [
      entry("residency", stated.residency.values.map(\.text), at: stated.residency.span),
      entry(
        "budget", [NumberText.fixed(stated.budget?.value.dollars ?? 0, places: 0)],
        at: stated.budget?.span),
      entry(
        "managed_only", stated.managedOnly?.value == true ? ["true"] : [],
        at: stated.managedOnly?.span),
      entry("required", stated.required.values, at: stated.required.span),
      entry("forbidden", stated.forbidden.values, at: stated.forbidden.span),
    ]
    return keys.compactMap(\.self)
      + stated.texts.items.enumerated().map {
        .init(path: ["constraints", "\($0)"], kind: .constraints, text: $1.value, span: $1.span)
      }
  }

  static func ofItem(_ item: DataNode) -> [StatedRequirement] {
    let path = ["data", item.name]
    var all = item.value.invariants.items.groups(by: \.value).map {
      StatedRequirement(
        path: path + ["invariants", $0[0].value.rawValue], kind: .invariants,
        text: $0[0].value.rawValue,
        span: $0[0].span)
    }
    if let stated = item.value.resident, stated.value {
      all.append(
        .init(path: path + ["resident"], kind: .residency, text: "resident", span: stated.span))
    }
    if let stated = item.value.keepFor {
      let text = "keep_for: \(notation(of: stated.value.duration) ?? "forever")"
      all.append(.init(path: path + ["keep_for"], kind: .keepFor, text: text, span: stated.span))
    }
    if let stated = item.value.dataLoss,
      let bound = notation(of: stated.value.limit.duration, zero: "none")
    {
      all.append(
        .init(
          path: path + ["data_loss"], kind: .dataLoss, text: "data_loss: \(bound)",
          span: stated.span))
    }
    return all
  }
}

extension Requirements {
  /// The value of a requirement as a spec would write it; `nil` if it demands nothing.
  package func statement(of kind: RequirementKind) -> Stated<String>? {
    func text<Value>(_ stated: Stated<Value>?, _ words: (Value) -> String?) -> Stated<String>? {
      stated.flatMap { stated in words(stated.value).map { Stated($0, at: stated.span) } }
    }
    return switch kind {
    case .consistency: text(consistency, \.rawValue)
    case .session: text(session.items.first) { _ in notation(of: session.values.map(\.rawValue)) }
    case .staleness: text(staleness) { notation(of: $0.duration) }
    case .ordering: text(ordering) { $0 == .unordered ? nil : $0.rawValue }
    case .atomicity: text(atomicity) { $0 == .notRequired ? nil : $0.rawValue }
    case .exactlyOnce: text(exactlyOnce) { $0 ? "true" : nil }
    case .onPartition: text(onPartition, \.rawValue)
    case .survive: text(survive, \.rawValue)
    case .dataLoss: text(dataLoss) { notation(of: $0.duration, zero: "none") }
    case .recoveryTime: text(recoveryTime) { notation(of: $0) }
    case .tolerateFaults: text(tolerateFaults) { $0 > 0 ? "\($0)" : nil }
    case .byzantine: text(byzantine) { $0 ? "true" : nil }
    case .availability: text(availability) { NumberText.percent($0.fraction) }
    case .deadline: text(deadline) { notation(of: $0) }
    case .latency:
      text(latency) {
        "{\($0.entries.map { "\($0.key): \(notation(of: $0.duration.value) ?? "")" }.joined(separator: ", "))}"
      }
    case .invariants, .residency, .budget, .keepFor, .constraints: nil
    }
  }
}

extension RecoveryTier {
  /// Its key within the requirements, such as `data_loss.zone`.
  func key(of kind: RequirementKind) -> String { "\(kind.rawValue).\(failure.rawValue)" }
}

func notation(of duration: Duration, zero: String = "0s") -> String? {
  guard duration < .endless else { return nil }
  let text = NumberText.time(duration).filter { $0 != " " }
  return duration == .zero ? zero : text.hasSuffix("min") ? String(text.dropLast(2)) : text
}

private func notation(of values: [String]) -> String {
  values.count == 1 ? values[0] : "[\(values.joined(separator: ", "))]"
}
