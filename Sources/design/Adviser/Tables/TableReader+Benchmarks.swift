import Expressions
import Knowledge
import YAMLDocument

extension TableReader {
  func setup(_ entry: YAMLNode) -> Stage? {
    let keys = ["subject", "setup"]
    let fields = reader.fields(entry, of: "a setup", known: keys, required: keys)
    return reader.word(fields["subject"], "subject", as: SubjectType.self).map {
      .setup($0, figures(fields["setup"], in: scopes[$0]!))
    }
  }

  /// Reads one benchmark, or a list of them with conditions.
  func benchmarks(_ node: YAMLNode?, in scope: Environment) -> [Option.Benchmark] {
    (node?.items ?? [node].compactMap(\.self)).map { node in
      let keys = node.pairs?.value(named: "none") == nil ? ["fault", "rival", "option"] : ["none"]
      let fields = reader.fields(
        node, of: "a benchmark", known: keys + ["if"] + (keys.count > 1 ? ["also", "with"] : []),
        required: keys)
      let condition = reader.condition(fields["if"], in: scope)
      guard let fault = reader.word(fields["fault"], "fault", as: BenchmarkFault.self) else {
        return Option.Benchmark(
          condition: condition, reason: reader.text(fields["none"], "a reason"))
      }
      let rows =
        [fields["rival"], fields["option"]].compactMap(\.self)
        + reader.texts(fields["also"], "'also'")
      return Option.Benchmark(
        condition: condition, fault: fault, rows: rows.compactMap { row($0, of: fault) },
        figures: figures(fields["with"], in: scope))
    }
  }

  private func row(_ node: YAMLNode, of fault: BenchmarkFault) -> BenchmarkOption? {
    guard let name = reader.text(node, "an option") else { return nil }
    if let option = fault.options.first(where: { $0.rawValue == name }) { return option }
    reader.fail(
      "'\(fault.rawValue)' has no option '\(name)'", at: node,
      help: "one of " + fault.options.map(\.rawValue).joined(separator: ", "))
    return nil
  }

  private func figures(_ node: YAMLNode?, in scope: Environment) -> [BenchmarkFigure: Program] {
    (node.map { reader.named($0, "figures") } ?? []).reduce(into: [:]) { figures, entry in
      let (_, key, value) = entry
      guard let figure = reader.word(key, "figure", as: BenchmarkFigure.self) else { return }
      figures[figure] = expression(value, .double, in: scope)
    }
  }
}
