import Diagnostics
import YAMLDocument

/// Suggests how to fix an unknown key in a spec, for example by renaming or moving it.
struct KeyHints {
  struct Hint {
    let help: String
    /// The intended field, if it is unambiguous. The value is validated against it.
    var meant: FieldPlace?
  }

  let key: String
  let pair: YAMLPair
  /// The record type and the YAML map that contain the unknown key.
  let record: any Record.Type
  let node: YAMLNode
  /// An empty reader, which is copied to test the value against candidate fields.
  let reader: DescriptionReader

  private var here: RecordPlace { RecordPlace(record: record) }

  var best: Hint? {
    if let hint = advice(for: "\(record.recordName).\(key)") ?? budget ?? percentile ?? nested {
      return hint
    }
    let synonyms = Aliases.synonyms(of: key).compactMap { FieldPlace($0, in: here) }
    if let hint = renamed(synonyms.filter(fits)) ?? advice(for: key) { return hint }
    // Anywhere else, a requirement would become a guarantee that the analysis trusts.
    let places = RecordPlace.all.filter {
      record != Requirements.self || $0.record == Constraints.self || $0.record == DataItem.self
    }
    let elsewhere = places.compactMap { FieldPlace(key, in: $0) }
    return moved(elsewhere.filter(accepts)) ?? renamed(similar) ?? renamed(synonyms)
  }

  private func advice(for key: String) -> Hint? { Aliases.advice(for: key).map { Hint(help: $0) } }

  /// Suggests `constraints.budget` for a `budget` key, unless a percentage shows it is a retry
  /// budget.
  private var budget: Hint? {
    guard key.lowercased() == "budget", pair.value.scalarText?.hasSuffix("%") != true else {
      return nil
    }
    return Hint(help: "to limit the monthly cost, move it to `constraints.budget`")
  }

  private var percentile: Hint? {
    guard Percentiles.percentile(key) != nil else { return nil }
    let homes = ([here] + here.children).lazy.flatMap { place in
      ["latency", "rtt", "read"].compactMap { FieldPlace($0, in: place) }
    }.filter {
      $0.field.syntax.choices.contains { if case .percentiles = $0 { true } else { false } }
    }
    guard let home = homes.first else { return Hint(help: "move it to `requirements.latency`") }
    return Hint(
      help: "move it to `\(home.text)`"
        + (snippet(home, value.map { "{\(key): \($0)}" }).map { ": \($0)" } ?? ""))
  }

  private var nested: Hint? {
    // Do not suggest `idempotency_key.name` for an unknown `name` key.
    let all = here.children.filter { key != "name" || $0.path[0].key != "idempotency_key" }
      .compactMap { FieldPlace(key, in: $0) }
    guard (1...2).contains(all.count) else { return nil }
    let homes = all.filter(fits)
    guard !homes.isEmpty else { return nil }
    let forms = homes.map { snippet($0, value) ?? "`\($0.text)`" }
    return Hint(
      help: "move it one level deeper: \(forms.joined(separator: " or "))",
      meant: homes.count == 1 ? homes[0] : nil)
  }

  private var similar: [FieldPlace] {
    let free = record.fields.filter { !$0.isDerived && node[$0.key] == nil }.map(\.key)
    let match = Aliases.closestMatch(by: key, among: free).flatMap { FieldPlace($0, in: here) }
    return [match].compactMap(\.self).filter(fits)
  }

  private func renamed(_ homes: [FieldPlace]) -> Hint? {
    guard let home = homes.first(where: { node[$0.field.key] == nil }) else {
      return homes.first.map {
        Hint(help: "the format calls this `\($0.field.key)`; combine the two there")
      }
    }
    return Hint(help: "did you mean `\(home.field.key)`? \(home.field.doc)", meant: home)
  }

  /// Suggests moving the unknown key to one of the places where it is valid (`homes`), preferring
  /// those in the same section of the spec.
  private func moved(_ homes: [FieldPlace]) -> Hint? {
    let section = RecordPlace.all.first { $0.record == record }?.path.first?.key
    let near = homes.filter { $0.place.path.first?.key == section }
    // Suggest `uses` only as a last resort: few specs have it, and its entries need other keys too.
    let usual = homes.filter { $0.place.path.first?.key != "uses" }
    let paths = ([near, usual].first { !$0.isEmpty } ?? homes).prefix(3).map {
      $0.place.path.isEmpty ? "the top level" : "`\($0.text)`"
    }
    return paths.isEmpty ? nil : Hint(help: "move it to \(paths.joined(separator: " or "))")
  }

  // MARK: Values

  /// The value as YAML, if it is short and has no keys of its own.
  private var value: String? {
    guard !pair.value.isNull,
      (pair.value.items ?? [pair.value]).allSatisfy({ $0.scalarText != nil })
    else { return nil }
    let text = YAMLText.flow(YAMLValue(pair.value))
    return clipped(text) == text && !text.contains("`") ? text : nil
  }

  /// A YAML snippet that sets the field to `value`, or `nil` if the snippet would be invalid.
  private func snippet(_ home: FieldPlace, _ value: String?) -> String? {
    guard let text = value.map(home.snippet) else { return nil }
    let file = SourceFile(name: "", text: text)
    guard let pair = YAMLComposer.compose(file).root?.pairs?.first,
      let index = pair.key.scalarText.flatMap({ record.index(sameAs: $0) })
    else { return nil }
    var trial = DescriptionReader(of: file)
    record.check(pair, as: index, by: &trial)
    return trial.diagnostics.isEmpty ? "`\(text)`" : nil
  }

  /// Whether the unknown key's value is valid for the field without changes.
  private func accepts(_ home: FieldPlace) -> Bool {
    var trial = reader
    home.place.record.check(pair, as: home.index, by: &trial)
    return fits(home) && !trial.diagnostics.contains { $0.severity == .error }
  }

  /// Whether the unknown key might describe a requirement or a component. If so, the help does not
  /// suggest an `x-` prefix, which would hide the key from the analysis.
  var mayMatter: Bool {
    let isAboutDesign =
      record == Requirements.self || record == Topology.self || record == Constraints.self
    let text = pair.value.scalarText?.lowercased()
    return isAboutDesign || text == nil || text?.contains(where: \.isNumber) == true
      || ["true", "false"].contains(text)
  }

  /// Whether the value is plausible for the field, allowing for a missing unit, a typo or nested
  /// errors.
  private func fits(_ home: FieldPlace) -> Bool {
    let isNumber = pair.value.scalarText.flatMap { Double($0) } != nil
    let hasShape = home.field.syntax.choices.contains { syntax in
      switch syntax {
      case .list, .map: pair.value.scalarText == nil
      case .record, .percentiles, .settings: pair.value.pairs != nil
      case .quantity: isNumber
      default: false
      }
    }
    guard !hasShape, pair.value.scalarText != nil else { return hasShape }
    var trial = reader
    home.place.record.check(pair, as: home.index, by: &trial)
    // Reject a number where the field expects a name. It would be valid, but is unlikely to be
    // intended.
    return trial.diagnostics.allSatisfy { $0.severity != .error || $0.choices?.nearest != nil }
      && !(isNumber && !trial.references.isEmpty)
  }
}
