import SystemModel
import Expressions
import Knowledge
import Parallel

/// Evaluates the rules as if the spec stated its inferred requirements. The resulting findings are
/// marked as needing verification.
extension FindingStage {
  /// Returns the findings that each operation would have if it stated its inferred requirements.
  ///
  /// - Parameter known: The fingerprints of the findings so far.
  func inferred(for operations: [OperationAnalysis], besides known: Set<String>)
    -> FindingFilter.Found
  {
    let indices = rules.indices.filter { rules[$0].subject == .operation && !rules[$0].isSearched }
    let selection = selection(indices[...])
    return Chunks.map(operations) { part in
      part.flatMap { inferred(for: $0, by: selection) }.filter {
        !known.contains($0.finding.fingerprint)
      }
    }.flatMap(\.self)
  }

  private func inferred(for operation: OperationAnalysis, by selection: Selection)
    -> FindingFilter.Found
  {
    let presumptions = Self.unstatedRequirements(of: operation)
    guard !presumptions.isEmpty else { return [] }
    let bindings = facts.bindings(operation.subject)
    var found: FindingFilter.Found = []
    let all = Supposition(unknown: presumptions.map(\.fact))
    selection.conditions.forEachHolding(bindings, supposing: all) { position, outcome in
      let index = selection.ruleIndices[selection.ruleIndices.startIndex + position]
      let rule = rules[index]
      guard case .holds = outcome, rule.severity >= .medium, !rule.when.evaluate(bindings).isTrue,
        // Skip rules that report conflicting or excessive requirements. Those rules apply only to
        // requirements that the spec states.
        let category = category(rule), category.harm != .noFailure,
        let presumption = presumptions.map(\.presumption).first(where: {
          rule.when.evaluate(bindings, supposing: $0.supposition).isTrue
        })
      else { return }
      found.append(
        (index, finding(rule.variant(severity: .medium), operation.subject, presumption)))
    }
    return found
  }

  /// The requirements that were inferred for the operation but are not in the spec. Consistency
  /// models and session guarantees are excluded, because they apply to only some of the operation's
  /// data and separate rules check them.
  private static func unstatedRequirements(of operation: OperationAnalysis)
    -> [(fact: (field: FieldReference, value: Value), presumption: Presumption)]
  {
    guard let stated = operation.subject.record.record("requirements") else { return [] }
    let needs = operation.needs
    let candidates: [(RequirementKind, isNeeded: Bool, Value, text: String, waiver: String)] = [
      (.ordering, needs.ordering != "none", .string(needs.ordering), needs.ordering, "none"),
      (.dataLoss, needs.durability, .duration(.zero), "none", "1m"),
      (.atomicity, needs.atomicity, .string("all-or-nothing"), "all-or-nothing", "none"),
      (.exactlyOnce, needs.exactlyOnce, .bool(true), "true", "false"),
    ]
    return candidates.compactMap { kind, isNeeded, value, text, waiver in
      guard isNeeded, let place = stated.type.index(of: kind.rawValue),
        !stated.values[place].isKnown
      else { return nil }
      let field = FieldReference(stated.type, place)
      return (
        (field, value),
        Presumption(inferring: kind, as: text, waiver: waiver, field: field, value: value)
      )
    }
  }
}
