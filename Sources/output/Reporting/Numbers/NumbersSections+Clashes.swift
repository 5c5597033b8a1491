import Analysis
import Markup

/// Conflicting requirements and the ways to relax them.
extension NumbersSections {
  package var clashes: [ConflictSection] {
    guard !analysis.clashes.isEmpty else { return [] }
    let prose = Prose(analysis)
    return analysis.clashes.prefix(MarkdownReport.rowLimit / 2).map { clash in
      let isList = clash.relaxations.count > 1
      let ways = clash.relaxations.enumerated().map { index, way in
        (isList ? "(\(Self.letter(index))) " : "") + prose.plain(way.text)
      }
      var text = prose.plain(clash.because) + "."
      if !ways.isEmpty {
        text +=
          ways.count == 1
          ? " To resolve it, \(ways[0])."
          : " Any one of these options resolves the conflict: \(ways.joined(separator: "; "))."
      }
      // If a decision resolves the conflict, do not also resolve it by priority.
      let priorities: (way: Int, keeps: String?)? =
        clash.isDecided ? nil : clash.settled.map { ($0, clash.settledBy) }
      if let priorities {
        let keeps = priorities.keeps.map { "preserves \($0) and " } ?? ""
        text +=
          " Your priorities favor \(isList ? "option (\(Self.letter(priorities.way)))" : "this option"), which \(keeps)sacrifices a lower priority."
      }
      if let settled = clash.settled, clash.settledBy == "target" {
        text += isList ? " The design takes option (\(Self.letter(settled)))." : ""
      } else if let settled = clash.settled, clash.isDecided {
        text +=
          " The analysis recommends \(isList ? "option (\(Self.letter(settled)))" : "this option")."
      } else if priorities == nil, ways.count > 1 {
        text += " Your priorities do not favor any one option, so the team has to choose."
      }
      let fields = clash.requirements.map { MarkdownText.code($0) }
      return .init(
        title:
          fields.count == 1
          ? "Infeasible requirement for \(MarkdownText.code(clash.subject)): \(fields[0])"
          : "Conflicting requirements for \(MarkdownText.code(clash.subject)): \(Phrasing.joined(fields))",
        text: text)
    }
  }

  /// The label of an option, such as (a) or (b), so that later text can refer to it.
  private static func letter(_ index: Int) -> Character {
    Character(UnicodeScalar(UInt8(97 + index % 26)))
  }
}
