import Consistency
import Knowledge
import Markup
import ReportBuilder

/// Reference pages: consistency models, anomalies, terms, learning topics and checklist items.
extension Handbook {
  func referencePage(_ id: String) -> String? {
    if let model = ConsistencyModel(id) { return page(model) }
    if let anomaly = Anomaly(rawValue: id) { return page(anomaly) }
    if let term = knowledge.terms.first(where: { $0.id == id }) { return page(term) }
    if let topic = knowledge.learning.first(where: { $0.id == id }) { return page(topic) }
    if let item = knowledge.checklist.first(where: { $0.id == id }) { return page(item) }
    return nil
  }

  private func page(_ model: ConsistencyModel) -> String {
    let title = Phrasing.capitalized(model.name)
    var text =
      "# \(title)\n\n`\(model.id)` · \(model.family.rawValue) model · \(availability(model))\n\n"
    text += "\(Phrasing.capitalized(model.definition)).\n"
    if let caveat = model.caveat { text += "\n**Caveat.** \(Phrasing.capitalized(caveat)).\n" }
    text += list("Implies", ConsistencyModel.all.filter { $0 != model && model.implies($0) })
    text += list("Implied by", ConsistencyModel.all.filter { $0 != model && $0.implies(model) })
    let others = ConsistencyModel.all.filter {
      $0.family == model.family && model.comparison(to: $0) == .incomparable
    }
    text += list("No known ordering relative to", others)
    let prevented = Anomaly.allCases.filter(model.prevents)
    if !prevented.isEmpty {
      text += "\n## Anomalies it prevents\n\n"
      text += prevented.map { "- \(line($0))\n" }.joined()
    }
    let rules = knowledge.requirements.filter { rule in
      rule.requires.contains { need in
        switch need {
        case .consistency(let wanted, _), .session(let wanted): wanted == model
        default: false
        }
      }
    }
    if !rules.isEmpty {
      text += "\n## Rules that require it\n\n" + rules.map { "- `\($0.id)`\n" }.joined()
    }
    text += "\n## Sources\n\n- \(model.source)\n"
    return text + seeAlso(topics(deciding: .consistency, .partition))
  }

  private func availability(_ model: ConsistencyModel) -> String {
    switch model.availability {
    case .total: "totally available: any replica can provide it, even during a network partition"
    case .sticky:
      "sticky available: a replica can provide it without coordination to clients that stay on that replica"
    case .unavailable: "during a network partition, some replicas must reject requests or block"
    }
  }

  private func list(_ title: String, _ models: [ConsistencyModel]) -> String {
    models.isEmpty
      ? "" : "\n**\(title)** \(Phrasing.joined(models.map { "`\($0.id)`" })).\n"
  }

  private func line(_ anomaly: Anomaly) -> String {
    "`\(anomaly.id)` (\(anomaly.code)): \(anomaly.example(for: "`profile`"))"
  }

  /// Returns the description of an anomaly. The description also appears on the page of the finding
  /// category with the same name.
  package func body(_ anomaly: Anomaly) -> String {
    let prevented = ConsistencyModel.all.filter { $0.prevents(anomaly) }
    // List only the weakest models that prevent the anomaly, since the stronger models imply them.
    let weakest = prevented.filter { model in
      !prevented.contains { $0 != model && model.implies($0) }
    }
    var text = "\(Phrasing.capitalized(anomaly.example(for: "`profile`")))\n"
    text += "\n**In the literature.** \(anomaly.code): \(anomaly.pattern).\n"
    if !weakest.isEmpty {
      text +=
        "\n**Prevented by** \(Phrasing.joined(weakest.map { "`\($0.id)`" })) and every model that implies one of them.\n"
    }
    return text
  }

  private func page(_ anomaly: Anomaly) -> String {
    "# \(Phrasing.capitalized(anomaly.id.split(separator: "-").joined(separator: " ")))\n\n`\(anomaly.id)` · a client-visible anomaly\n\n"
      + body(anomaly) + seeAlso(topics(deciding: .consistency))
  }

  package func page(_ term: Term) -> String {
    "# \(Phrasing.capitalized(term.id.split(separator: "-").joined(separator: " ")))\n\n\(term.meaning)\n"
      + sources(term.sources) + seeAlso(term.see)
  }

  private func page(_ item: ChecklistItem) -> String {
    var text =
      "# \(item.title)\n\n`\(item.id)` · an item in the failure-resilience checklist\n\n\(item.asks)\n"
    let questions = item.claims.map {
      "- `\($0.id)`, for \(article($0.subject))\($0.isDrill ? ", a drill" : ""): \(HandbookText.readable($0.text))\n"
    }
    if !questions.isEmpty { text += "\n## Questions\n\n" + questions.joined() }
    text +=
      "\nRun `dsdesign checklist FILE --list --details --item \(item.id)` for the questions about your system, each with its expected behavior and a game day.\n"
    return text + sources(item.sources) + seeAlso(Array(item.rules.prefix(8)))
  }

  private func page(_ topic: LearningTopic) -> String {
    let options = knowledge.approaches.flatMap { decision in
      decision.options.filter { $0.texts.learn.contains(topic.id) }.map {
        "\(decision.id)/\($0.id)"
      }
    }
    let lines = topic.resources.map { resource -> String in
      let citation = knowledge.citations[resource.source.cite]
      let place = resource.source.at.map { ", \($0)" } ?? ""
      let terms = [resource.takes, resource.isFree ? "free" : "paid"].compactMap(\.self)
      return
        "- \(citation?.text ?? resource.source.cite)\(place) (\(terms.joined(separator: ", "))): \(resource.gain)\(citation?.url.map { " <\($0)>" } ?? "")\n"
    }
    return "# Learn: \(topic.title)\n\n" + lines.joined() + seeAlso(options)
  }

  private func topics(deciding matters: ApproachTopic.DecidedAspect...) -> [String] {
    matters.compactMap { knowledge.topic(deciding: $0)?.id }
  }
}
