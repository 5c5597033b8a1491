import SystemGraph
import Knowledge
import TextFormatting
import YAMLDocument
import SystemModel

/// The edits or user input that close a finding. They are declared along with the finding's advice.
package struct Resolution: Sendable {
  /// A spec edit. If `hasValue` is false, only its path is known.
  package typealias Line = (edit: SpecEdit, hasValue: Bool)

  /// A decision, fact or test that only the user can supply.
  package struct Need: Sendable {
    package let kind: ResolutionKey
    package let text: BoundText
    /// The spec keys in which the user records the answer. The values are only examples.
    package let record: [Line]
    /// The handbook page with a tested example spec of the recommended pattern.
    package var pattern: String?
  }

  /// The edits that carry out all of the advice. The array is empty if there are none.
  package let edits: [SpecEdit]
  /// The user input that resolves the finding if no edit does.
  package let needs: [Need]

  /// The edits or, if there are none, the example values for the user's input.
  package var example: [SpecEdit] {
    edits.isEmpty ? needs.flatMap(\.record).filter(\.hasValue).map(\.edit) : edits
  }
}

extension Resolution {
  init(_ advice: BoundText) {
    let parts = advice.annotations
    let edits = parts.map { $0[ResolutionKey.edit.rawValue].flatMap(EditTemplate.edits) ?? [] }
    self.edits = edits.contains([]) ? [] : edits.flatMap(\.self)
    needs = parts.flatMap { part in
      ResolutionKey.needs.compactMap { kind in
        part[kind.rawValue].map {
          Need(
            kind: kind, text: $0,
            record: part[ResolutionKey.record.rawValue].flatMap(EditTemplate.lines) ?? [],
            pattern: part[ResolutionKey.pattern.rawValue].map(\.text).flatMap {
              $0.isEmpty ? nil : $0
            })
        }
      }
    }
  }
}

extension Finding {
  /// The edits or user input that close this finding. They come from the recommended option if
  /// requirements conflict, and otherwise from the finding's advice or its rule's advice.
  package var resolution: Resolution {
    if let choice { return resolution(of: choice.recommendedOption) }
    let all = advice.map { resolution(of: $0) }
    let candidates = [
      Resolution(edits: all.flatMap(\.edits), needs: all.flatMap(\.needs)), Resolution(ruleAdvice),
    ]
    if let stated = candidates.first(where: { !$0.edits.isEmpty || !$0.needs.isEmpty }) {
      return stated
    }
    guard rule.severity >= .medium else { return candidates[0] }
    // The rule may declare no resolution if it is a custom rule, or a minor rule whose severity was
    // raised because it breaks a requirement.
    let own = subject.path.split(separator: ".", maxSplits: 1).map(String.init)
    let paths = rule.points.map { own + $0.split(separator: ".").dropFirst().map(String.init) }
      .filter { SpecEdit($0, to: nil).hasKnownPath }
    return decision("how to apply this advice", under: paths.isEmpty ? [own] : paths)
  }

  package func resolution(of option: RequirementChoice.Option) -> Resolution {
    guard option.advice.text.isLiteral else { return Resolution(option.advice.text) }
    let owner =
      subject.kind == .operation && choice?.store == nil ? ["operations", subject.name] : []
    let relaxed = option.gives.map { owner + ["requirements", $0.rawValue] }
    guard relaxed.isEmpty else {
      return decision(
        "how far to relax \(codes(option.gives.map(\.rawValue)) ?? "")",
        placement(of: option.advice),
        under: relaxed)
    }
    if option.advice.layout != nil { return resolution(of: option.advice) }
    guard let store = option.advice.component else {
      let stores = subject.names(of: "stores").map { ["stores", $0, "replicas"] }
      return decision("where its data is placed", under: stores)
    }
    return decision("which product replaces \(code(store))", under: [["stores", store, "product"]])
  }

  private func resolution(of advice: Advice) -> Resolution {
    guard advice.text.isLiteral, let store = advice.component else {
      return Resolution(advice.text)
    }
    guard let layout = advice.layout else {
      return decision(
        "which of the provider's layouts to use",
        under: ["replicas", "failover"].map { ["stores", store, $0] })
    }
    return layout.fits
      ? Resolution(edits: placement(of: advice), needs: [])
      : decision("where the nodes of \(code(store)) run", placement(of: advice))
  }

  /// The edits of the advised layout, rewritten to set the whole `replicas` list at once.
  private func placement(of advice: Advice) -> [SpecEdit] {
    guard let layout = advice.layout else { return [] }
    return layout.sites
      + unique(
        layout.edits.map {
          $0.keys[2] == "replicas"
            ? SpecEdit(Array($0.keys.prefix(3)), to: layout.keys["replicas"]) : $0
        })
  }

  private func decision(_ topic: String, _ edits: [SpecEdit] = [], under paths: [[String]] = [])
    -> Resolution
  {
    let record = edits.map { ($0, true) } + paths.map { (SpecEdit($0, to: nil), false) }
    return Resolution(edits: [], needs: [.init(kind: .decision, text: text(topic), record: record)])
  }
}
