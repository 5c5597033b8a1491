import Analysis
import Budgets
import Design
import Markup
import SystemGraph
import TextFormatting

/// Describes the estimated effect of fixes on latency, load and availability, as Markdown.
enum ImpactText {
  /// Describes the largest latency increase, the added read load on a store or its leader, and the
  /// operations that become unavailable during a network partition.
  static func sentences(_ impacts: [FixImpact]) -> String? {
    var slowest: (added: Double, text: String)?
    var loads: [String] = []
    var stopped: [(operation: String, regions: [String])] = []
    for impact in impacts {
      let name = MarkdownText.code(impact.operation)
      switch impact.kind {
      case .latency(let before, let after, let region) where after - before > slowest?.added ?? 0:
        let clients = region.map { " for clients in \(MarkdownText.code($0))" } ?? ""
        slowest = (
          after - before,
          "The estimated p99 of \(name) rises from \(durationText(before)) to \(durationText(after))\(clients)."
        )
      case .latency: break
      case .originLoad(let store, let before, let after, let assumesHitRatio):
        let basis =
          assumesHitRatio
          ? " The first figure is an estimate, because the spec omits `hit_ratio`." : ""
        loads.append(
          "The reads that \(name) sends to \(MarkdownText.code(store)) rise from about \(rate(before)) to at most \(rate(after)).\(basis)"
        )
      case .leaderLoad(let store, let moved):
        loads.append(
          "The reads of \(name) (\(rate(moved))) move to the \(MarkdownText.code(store)) leader.")
      case .partition(let regions): stopped.append((impact.operation, regions))
      }
    }
    let outages = stopped.groups(by: \.regions).map { alike in
      let (operations, regions) = (unique(alike.map(\.operation)), alike[0].regions)
      return "During a network partition, \(names(operations)) will fail"
        + (regions.isEmpty ? "." : " for clients in \(names(regions)).")
    }
    let all = [slowest?.text].compactMap(\.self) + unique(loads).prefix(2) + outages.prefix(2)
    return all.isEmpty ? nil : all.joined(separator: " ")
  }

  private static func rate(_ perSecond: Double) -> String {
    Unit.perSecond.text(rounded(perSecond))
  }

  private static func names(_ names: [String]) -> String {
    Phrasing.subjects(names, limit: 4, style: MarkdownText.code)
  }
}
