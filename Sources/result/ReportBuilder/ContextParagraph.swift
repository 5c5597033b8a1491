import Analysis
import Expressions
import SystemGraph
import SystemModel
import Markup

/// A paragraph that summarizes the system from the facts in its spec.
package struct ContextParagraph {
  package let analysis: Analysis

  package init(analysis: Analysis) {
    self.analysis = analysis
  }

  package var text: String { [purpose, details].compactMap(\.self).joined(separator: " ") }

  /// A shorter paragraph, limited to the purpose, the stores and the regions.
  var short: String {
    let unused = analysis.facts.graph.unusedStores
    let stores = analysis.facts.graph.stores.filter {
      !$0.isInProcess && !unused.contains(identical: $0)
    }.map { store in
      MarkdownText.code(store.name)
        + (store.product.map { " (\(MarkdownText.inline($0.name)))" } ?? "")
    }
    let uses = "The operations use \(Phrasing.subjects(stores, limit: 4) { $0 })."
    return [purpose, stores.isEmpty ? nil : uses, unusedStores, place, countedReplicas].compactMap(
      \.self
    ).joined(separator: " ")
  }

  /// The paragraph without the sentence about the system's purpose.
  package var details: String {
    [place, countedReplicas, unusedStores, load, team, priorities].compactMap(\.self).joined(
      separator: " ")
  }

  private var description: SystemDescription { analysis.description }

  /// The spec's `summary`.
  package var purpose: String? {
    let summary = description.system.value.summary.map {
      MarkdownText.sentence(MarkdownText.inline($0.value))
    }
    return summary
  }

  private var place: String? {
    let regions = description.topology?.regions.entries ?? []
    let stage = description.system.value.stage.map { "\($0.value.rawValue) " } ?? ""
    guard !regions.isEmpty else {
      return
        "The spec lists no regions, so distances and the effect of a zone outage are unknown."
    }
    let places = regions.map { region in
      let zones = region.value.zoneNames.count
      return "\(MarkdownText.code(region.name))"
        + (zones > 0 ? " (\(Phrasing.count(zones, "zone")))" : "")
    }
    let names = places.count > 6 ? Phrasing.count(places.count, "region") : Phrasing.joined(places)
    return "The \(stage)system runs in \(names)\(distance)."
  }

  private var unusedStores: String? {
    let names = analysis.facts.graph.unusedStores.map(\.name)
    return names.isEmpty
      ? nil : "No data item uses \(Phrasing.subjects(names, limit: 4, style: MarkdownText.code))."
  }

  /// Where the replicas are assumed to be, if the spec only counts them.
  private var countedReplicas: String? {
    let clauses = description.stores.filter { $0.value.replicaCount != nil }.map { store in
      let places = store.value.replicas.values.map { replica in
        MarkdownText.code(replica.place.value.description)
          + (replica.count.map { " (\($0.value))" } ?? "")
      }
      return (name: store.name, places: Phrasing.subjects(places, limit: 7) { $0 })
    }
    let sentences = clauses.groups(by: \.places).map { alike in
      let names = Phrasing.subjects(alike.map(\.name), limit: 4, style: MarkdownText.code)
      return "This report places the replicas of \(names) in \(alike[0].places)."
    }
    let hasOrder = description.stores.contains {
      $0.value.replicaCount != nil && $0.value.replicas.values.count > 1
    }
    return sentences.isEmpty
      ? nil : (sentences + (hasOrder ? ["A leader comes first."] : [])).joined(separator: " ")
  }

  private var distance: String {
    guard case .duration(let time)? = analysis.systemFact("largest_rtt"), time > .zero else {
      return ""
    }
    let farthest = (description.topology?.regions.entries.count ?? 0) > 2 ? "up to " : ""
    let isStated = analysis.numbers.distances.allSatisfy { $0.origin == "stated" }
    return
      ", with \(isStated ? "a" : "an estimated") round-trip time of \(farthest)\(ValueText.time(time)) between regions"
  }

  private var load: String? {
    let scale = description.system.value.scale?.value
    let parts = [
      scale?.users.map { "has \(Phrasing.count(Int(clamping: $0.value), "user"))" },
      scale?.peakRate.map { "handles a peak request rate of \($0.value)" },
      scale?.dataSize.map { "stores \($0.value)" },
      scale?.growth.map {
        "grows by a factor of \($0.value.factor.groupedText) per \($0.value.period.rawValue)"
      },
    ].compactMap(\.self)
    return parts.isEmpty ? nil : "The system \(Phrasing.joined(parts))."
  }

  private var team: String? {
    let team = description.team?.value
    let people = [
      team?.engineers.map { Phrasing.count(Int($0.value), "engineer") },
      team?.operators.map { Phrasing.count(Int($0.value), "operator") },
    ].compactMap(\.self)
    guard !people.isEmpty else { return nil }
    return "The team that runs the system has \(Phrasing.joined(people))."
  }

  private var priorities: String? {
    let priorities = description.priorities.values.map(\.rawValue)
    return priorities.isEmpty
      ? nil
      : "If requirements conflict, the order of priority is \(priorities.joined(separator: ", then "))."
  }
}

extension Analysis {
  /// Looks up a system-level fact.
  func systemFact(_ name: String) -> Value? {
    guard let subject = facts.all(.system).first, let index = subject.record.type.index(of: name)
    else { return nil }
    return subject.record.values[index]
  }
}
