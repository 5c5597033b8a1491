import Analysis
import Design
import JSONDocument
import Markup

extension TargetSections {
  /// The `target` member of the JSON report.
  package var json: JSONValue {
    func text(_ markdown: String) -> JSONValue { .string(MarkdownText.plain(markdown)) }
    func names(_ names: [String]) -> JSONValue { .array(names.map { .string($0) }) }
    let analysis = target.analysis
    var object: JSONObject = [:]
    object["kind"] = target.isProposal ? "proposal" : target.isChanged ? "changed" : "unchanged"
    object["summary"] = text(summary)
    object["files"] = .array(
      (target.isChanged ? target.files : []).map {
        ["name": .string($0.name), "text": .string(String(decoding: $0.bytes, as: UTF8.self))]
      })
    object["stores"] = .array(
      target.products.flatMap { product in
        product.stores.map { name in
          [
            "name": .string(name), "product": product.title.map(JSONValue.string) ?? .null,
            "data": names(analysis.facts.graph.store(name)?.data.map(\.name) ?? []),
            "obstacle": product.obstacle.map(text) ?? .null,
          ]
        }
      })
    object["operations"] = .array(
      analysis.operations.indices.map { index in
        let design = OperationDesign(analysis, at: index)
        return ["name": .string(design.name), "mechanisms": names(design.mechanisms)]
      })
    object["choices"] = .array(
      choices.map {
        [
          "id": .string($0.id), "subject": .string($0.subject), "do": text($0.text),
          "conditional": .bool($0.isConditional),
        ]
      })
    if !analysis.blueprints.isEmpty {
      object["blueprints"] = .array(
        analysis.blueprints.map { design in
          let isBuilt = design.fit != .outline
          return [
            "name": .string(design.name), "blueprint": .string(design.instance.blueprint.name),
            "store": .string(design.store), "fit": .string("\(design.fit)"),
            "operations": names(design.instance.entries["operations"]?.keys ?? []),
            "promises": .array(isBuilt ? design.tested.promises.map(text) : []),
            "assumptions": .array(isBuilt ? design.text.assumptions.map(text) : []),
            "steps": .array(
              (isBuilt ? design.text.steps : [("Outline", design.text.outline)]).map {
                ["title": text($0.0), "markdown": .string($0.1)]
              }),
          ]
        })
    }
    object["assumptions"] = .array(texts(.assumption).map(text))
    object["migration"] = .array(target.migration.phases.map(text))
    object["open"] = names(target.openFindings.map(\.fingerprint))
    return .object(object)
  }
}

extension CostEstimate {
  package var json: JSONValue {
    func amount(_ dollars: Double) -> JSONValue {
      let (low, high) = CostEstimate.range(dollars)
      return ["low": .double(low), "estimate": .double(dollars.rounded()), "high": .double(high)]
    }
    return [
      "parts": .double(Double(parts)), "usd_per_month": amount(total),
      "prices_from": date.map { .string($0) } ?? .null,
      "costs": .array(
        lines.map {
          [
            "store": $0.name.isEmpty ? .null : .string($0.name), "sizing": .string($0.sizing),
            "usd_per_month": amount($0.dollars), "proxy_price": .bool($0.isProxy),
          ]
        }),
    ]
  }
}
