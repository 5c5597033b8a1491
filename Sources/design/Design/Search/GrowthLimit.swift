import TextFormatting
import Analysis
import SystemGraph
import SystemModel
import YAMLDocument

/// How far a design scales. It is found by designing again with larger rates and sizes.
package struct GrowthLimit: Sendable {
  /// The largest load multiple at which the same design, with more nodes, scores no worse.
  package private(set) var holdsAt = 1.0
  /// The smallest load multiple at which the design must change; `nil` if all those tried hold.
  package private(set) var breaksAt: Double?
  /// What fails at the load multiple `breaksAt`, as a sentence; `nil` if nothing fails and the
  /// design changes only because a better pattern becomes applicable.
  package private(set) var reason: String?
  /// The change to make at `breaksAt`, as a verb phrase; `nil` if no candidate scores as well as
  /// the current design.
  package private(set) var successor: String?

  private static let factors = [2.0, 3, 5, 10, 20, 50, 100]
  /// The limit on the analyses that look for a successor.
  private static let analysisLimit = 16

  /// Tries the load multiples up to `most`, and searches for a successor only if that is infinite.
  /// Returns `nil` if the spec states no load.
  init?(of winner: Candidate, _ input: DesignInput, upTo most: Double) {
    guard input.scaled(by: 2) != SpecTree(input.analysis.facts.file) else { return nil }
    var broken: (input: DesignInput, candidate: Candidate)?
    let quota = Workload(winner.sketch.tree, input).flatMap(Self.tightestQuota)
    let factors = Self.factors.prefix { $0 <= most }
    var open = factors.prefix { $0 <= quota?.headroom ?? .infinity }
    let beyondQuota = factors.dropFirst(open.count).first
    while !open.isEmpty {
      let middle = open.startIndex + open.count / 2
      guard
        let larger = input.scaled(by: open[middle]).flatMap(input.quickAnalysis).flatMap(
          input.rebased),
        let candidate = Search(larger, from: winner.sketch.selection, limit: 1).candidates.first
      else { return nil }
      if winner.score.isBetter(than: candidate.score)
        || Difference(candidate, from: winner, input).size > 0
      {
        breaksAt = open[middle]
        broken = (larger, candidate)
        open = open[..<middle]
      } else {
        holdsAt = open[middle]
        open = open[(middle + 1)...]
      }
    }
    guard let (larger, first) = broken else {
      if let quota, let beyondQuota {
        breaksAt = beyondQuota
        reason =
          "The calls to \(code(quota.service)) can exceed its quota of \(rateText(quota.limit))."
      }
      return
    }
    var best = first
    if winner.score.isBetter(than: best.score) {
      reason = best.score.rejectionReason(preferring: winner.score)
      guard most == .infinity else { return }
      // Drop the chosen replication schemes, because a higher load may need different ones.
      var larger = larger
      larger.schemes = [:]
      let search = Search(larger, from: winner.sketch.selection, limit: Self.analysisLimit)
      best = search.candidates[search.ranking[0]]
    }
    let difference = Difference(best, from: winner, larger)
    if difference.size > 0, !winner.score.isBetter(than: best.score) {
      successor = (difference.isAddition ? "add " : "switch to ") + difference.text
    }
  }

  /// The callee whose quota is reached first, and the multiple of today's load that reaches it. More
  /// nodes cannot raise a quota.
  private static func tightestQuota(_ workload: Workload) -> (
    service: String, limit: Double, headroom: Double
  )? {
    workload.graph.services.compactMap { service in
      let rate = unique(service.callers).reduce(0) {
        $0 + workload.facts.budgets.callRate(of: $1, to: service)
      }
      guard service.value.destinations == nil, rate > 0,
        let limit = service.value.rateLimit?.value.magnitude
      else { return nil }
      return (service: service.name, limit: limit, headroom: limit / rate)
    }.min { $0.headroom < $1.headroom }
  }
}

extension DesignInput {
  /// The user's spec with every rate, burst and size multiplied. A budget grows with them.
  fileprivate func scaled(by factor: Double) -> SpecTree? {
    guard var tree = SpecTree(analysis.facts.file) else { return nil }
    func rate(_ stated: Stated<Rate>?) -> YAMLValue? {
      stated.flatMap { .rate($0.value.perSecond * factor) }
    }
    func size(_ stated: Stated<ByteCount>?) -> YAMLValue? {
      stated.map { .size(Double($0.value.bytes) * factor) }
    }
    for operation in spec.operations.entries {
      if let rate = rate(operation.value.rate) { tree["operations"][operation.name]["rate"] = rate }
      if let burst = operation.value.burst?.value {
        tree["operations"][operation.name]["burst"] = .number(whole(Double(burst) * factor))
      }
    }
    for item in spec.data.entries {
      if let size = size(item.value.size) { tree["data"][item.name]["size"] = size }
      if let count = item.value.items?.value {
        tree["data"][item.name]["items"] = .number(whole(Double(count) * factor))
      }
    }
    let scale = spec.system.value.scale?.value
    if let rate = rate(scale?.peakRate) { tree.rest["system", "scale", "peak_rate"] = rate }
    if let size = size(scale?.dataSize) { tree.rest["system", "scale", "data_size"] = size }
    if let budget = constraints.budget?.value.dollars {
      tree.rest["constraints", "budget"] = "$\(whole(budget * factor))/month"
    }
    return tree
  }
}
