import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

extension Analysis {
  /// The share of a staleness bound that TTLs and other delays may use. The rest is left for the
  /// time to fill a cache.
  private static let usableShare = 0.8

  /// Fixes a stale read by shortening the TTLs of its caches instead of bypassing them.
  func expiryFixes(for finding: Finding) -> [SpecFix] {
    guard finding.subject.kind == .operation, finding.rule.category == "stale-read",
      let operation = graph.operation(finding.subject.name),
      let bound = operation.plan.requirements.staleness?.value.duration.inSeconds,
      case let waits = operation.readAge.waits, waits.seconds > bound
    else { return [] }
    let expiries = waits.filter { $0.key == "cache.ttl" && graph.store($0.owner) != nil }
    let room = Self.usableShare * bound - (waits.seconds - expiries.seconds)
    let changes = expiries.map { wait in
      let seconds = Int(max(0, room) * wait.time.value.inSeconds / max(expiries.seconds, 1e-9))
      return (store: wait.owner, ttl: Duration.seconds(seconds < 120 ? seconds : seconds / 60 * 60))
    }
    guard !changes.isEmpty, changes.allSatisfy({ $0.ttl > .zero }) else { return [] }
    let phrases = changes.groups(by: \.ttl).map {
      "of \(English.list($0.map { code($0.store) })) to \(durationText($0[0].ttl.inSeconds))"
    }
    return [
      finding.fix(
        .catalog,
        changes.map { SpecEdit(["stores", $0.store, "cache", "ttl"], to: .text($0.ttl.notation)) },
        "Shorten the TTL \(English.list(phrases)).")
    ]
  }
}
