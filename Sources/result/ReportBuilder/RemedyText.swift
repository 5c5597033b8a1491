import Analysis
import Markup
import TextFormatting

/// Formats the change that would fix a finding as Markdown.
package enum RemedyText {
  /// Up to three distinct fixes for a group of findings.
  package static func text(_ findings: [Finding]) -> String? {
    var seen: Set<String> = []
    // Skip findings about locks. Changing the lock's store would not fix them, because no store can
    // stop a client from acting on an expired lock.
    let texts = findings.filter { $0.subject.kind != .coordination }.compactMap {
      $0.remedy.flatMap(text)
    }.filter { seen.insert($0).inserted }
    return texts.isEmpty ? nil : texts.prefix(3).joined(separator: " ")
  }

  private static func text(_ remedy: Remedy) -> String? {
    guard remedy.changes.isEmpty else {
      let or = remedy.alternatives.map { alternative in "or \(changes(alternative))" }
      let costs = remedy.changes.compactMap(\.cost).map { " Cost: \(MarkdownText.fragment($0))." }
      return "\(Phrasing.capitalized(changes(remedy.changes)))"
        + or.map { ", \($0)" }.joined() + "." + costs.joined() + remainingFindings(remedy)
    }
    guard !remedy.products.isEmpty else { return nil }
    let products = remedy.products.map { advice in
      "\(MarkdownText.inline(advice.name)) (\(MarkdownText.inline(advice.reasons.joined(separator: "; "))))"
    }
    return
      "No setting of the current product fixes this. These products would fix it (best fit first): "
      + products.joined(separator: " · ") + "."
  }

  private static func remainingFindings(_ remedy: Remedy) -> String {
    guard !remedy.uncovers.isEmpty else { return "" }
    let rules = remedy.uncovers.map {
      "*\(English.lowercasingFirst(MarkdownText.fragment($0.title)))* (`\($0.id)`, \($0.severity.rawValue))"
    }
    return " This change alone still leaves these less severe findings: \(Phrasing.joined(rules))."
  }

  /// Returns the changes as a clause, such as ``set `a` to `b` on `db` (currently `c`) and …``,
  /// with no initial capital or final period. If the product has no setting of that name, the
  /// clause describes the manual action instead.
  ///
  /// - Parameter isBrief: Whether to omit what a patch shows: the current values and the spec's line.
  package static func changes(_ changes: [SettingChange], isBrief: Bool = false) -> String {
    Phrasing.joined(
      changes.enumerated().map { index, change in
        let store = MarkdownText.code(change.store)
        let namesStore = index == 0 || changes[index - 1].store != change.store
        if let how = change.how {
          let line = MarkdownText.code("\(change.setting): \(change.to.isEmpty ? "''" : change.to)")
          return (namesStore ? "for \(store), " : "") + MarkdownText.fragment(how)
            + (isBrief ? "" : " (in the spec: \(line))")
        }
        let from =
          change.from.isEmpty
          ? "unset" : MarkdownText.code(change.from) + (change.isDefault ? ", the default" : "")
        let to = change.to.isEmpty ? "an empty value" : MarkdownText.code(change.to)
        let assignment = "\(MarkdownText.code(change.setting)) to \(to)"
        let verb = namesStore ? "on \(store), set " : changes[index - 1].how == nil ? "" : "set "
        return verb + assignment
          + (isBrief ? "" : " (currently \(from))")
      })
  }
}
