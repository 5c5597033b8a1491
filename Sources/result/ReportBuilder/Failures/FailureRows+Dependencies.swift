import Analysis
import Design
import Markup
import ReportModel
import SystemGraph
import SystemModel
import TextFormatting

/// The failures of called services, caches and workers.
extension FailureRows {
  /// The table rows for dependency failures. A system that is still to be built has a row for each
  /// dependency, which says how to handle it. In an existing one, only cascading failures get a row.
  var dependencies: [ReportedFailure] {
    let isNew = graph.description.isNew
    return
      (isNew
      ? graph.services.filter { !$0.callers.isEmpty }.prefix(ReportResult.rowLimit).map(row)
        + caches + blueprintParts : [])
      + preparedLocks + (isNew ? [] : coldCaches)
      + NumbersSections(analysis: analysis).amplifiedFaults
  }

  /// The rows whose texts come from blueprints alone.
  var ofBlueprints: [ReportedFailure] {
    let callees = graph.services.filter { service in
      !service.callers.isEmpty
        && service.callers.allSatisfy { caller in
          analysis.blueprints.owning(caller.name).flatMap {
            $0.fit == .outline ? nil : $0.entry(in: $0.text.outages, for: caller.name)
          } != nil
        }
    }
    return callees.prefix(ReportResult.rowLimit).map(row) + blueprintParts
  }

  private var caches: [ReportedFailure] {
    graph.stores.filter { $0.isCache && !$0.isInProcess }.prefix(ReportResult.rowLimit).map {
      cache in
      let isCDN =
        cache.product.flatMap { analysis.knowledge.archetypes.archetype(of: $0.id) }?.kind == .cdn
      return ReportedFailure(
        failure: "\(MarkdownText.code(cache.name)) is down",
        effect: names(
          cache.readers.filter {
            $0.plan.reads.contains { $0.cache.value === cache }
              || cache.data.allSatisfy(\.isOnlyCached)
          }.map(\.name))
          + (isCDN
            ? ": fails, unless clients can use a second CDN"
            : ": every read goes to the source, so shed the load that it is not sized for"))
    }
  }

  private var blueprintParts: [ReportedFailure] {
    analysis.blueprints.filter { $0.fit != .outline }.flatMap { design in
      design.text.failures.map { (name: design.name, failure: $0) }
    }.groups { [$0.failure.part, $0.failure.effect, $0.failure.loss] }.map { alike in
      let failure = alike[0].failure
      let owners = English.list(alike.map { MarkdownText.code($0.name) }, lastSeparator: " or ")
      return ReportedFailure(
        failure: failure.part.replacing("%", with: owners, maxReplacements: 1),
        effect: failure.effect,
        loss: failure.loss)
    }
  }

  /// The rows for two-phase commit coordinators whose failure blocks writers on prepared rows.
  private var preparedLocks: [ReportedFailure] {
    graph.coordinators.prefix(ReportResult.rowLimit).filter { !$0.blockedWriters.isEmpty }.map {
      coordinator in
      let outage = graph.outage(among: coordinator.committingRegions).map {
        ", for up to \(durationText($0.seconds)) in a partition"
      }
      return ReportedFailure(
        failure: "\(coordinator.label) crashes or is cut off after its prepare phase",
        effect:
          "\(names(coordinator.blockedWriters.map(\.name))): blocked on the prepared rows until it returns\(outage ?? "")"
      )
    }
  }

  /// The caches whose loss can overload their source.
  private var coldCaches: [ReportedFailure] {
    let names = analysis.findings.filter {
      $0.rule.category == "cold-cache-overload" && $0.rule.severity >= .medium
    }.map(\.subject.name)
    return unique(names).compactMap(graph.store).filter(\.isCache).map { cache in
      ReportedFailure(
        failure: "\(MarkdownText.code(cache.name)) is empty or down",
        effect:
          "\(self.names(cache.readers.map(\.name))): every read goes to the source, and can overload it"
      )
    }
  }

  private func row(for service: ServiceNode) -> ReportedFailure {
    let callers = unique(service.callers)
    let effects = callers.groups { reaction(of: $0, to: service) }.map {
      "\(names($0.map(\.name))): \(reaction(of: $0[0], to: service))"
    }
    let losses = callers.compactMap { caller in
      analysis.blueprints.owning(caller.name).flatMap {
        $0.entry(in: $0.text.losses, for: caller.name)
      }
    }
    return ReportedFailure(
      failure: "\(MarkdownText.code(service.name)) hangs or is down",
      effects: effects, losses: unique(losses))
  }

  private func reaction(
    of operation: OperationNode, to service: ServiceNode
  )
    -> String
  {
    if let design = analysis.blueprints.owning(operation.name),
      let reaction = design.entry(in: design.text.outages, for: operation.name)
    {
      return reaction
    }
    let outline = analysis.outlines[operation.record.path].first { $0.topic.id == "remote-calls" }
    return switch outline?.option.id {
    case "saga" where !service.takesKeys:
      "the outcome stays open until a lookup or a person settles it"
    case "intent-then-call", "saga": "the outcome stays open, and a job repeats the call"
    case "send-after-commit": "stays available, and its calls wait"
    case "at-most-once-send": "a call that timed out has an unknown outcome, and is not repeated"
    case "keyed-call": "its events wait"
    case "direct-call": "responds that the outcome is unknown"
    default:
      operation.value.optionalDependencies.values.contains { $0.text == service.name }
        || operation.ignoredComponents.contains { $0 === service }
        ? "continues without it"
        : operation.plan.errorSteps.contains {
          [.error, .timeout, .exhausted].contains($0.listed?.when?.value)
        }
          ? "runs its error steps" : "fails"
    }
  }
}
