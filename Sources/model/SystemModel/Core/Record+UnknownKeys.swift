import Diagnostics
import YAMLDocument

extension Record {
  /// Reports an unknown key. Also validates its value against the suggested key, so that the user
  /// sees both problems in one run.
  ///
  /// - Returns: The index of the field that was probably intended.
  @_semantics("optimize.sil.specialize.generic.never")
  static func reportUnknown(
    _ key: String, _ pair: YAMLPair, in node: YAMLNode, by reader: inout DescriptionReader
  ) -> Int? {
    guard reader.shouldReport(key, at: pair.key.span) else { return nil }
    let hints = KeyHints(
      key: key, pair: pair, record: Self.self, node: node, reader: reader.fresh())
    let (hint, note) = (
      hints.best, hints.mayMatter ? "" : "to keep it as a note, start it with `x-`; "
    )
    reader.report(
      "unknown key `\(clipped(key))` in \(title)", at: pair.key.span,
      label: "not a key of \(title)",
      help: hint?.help
        ?? "the format has no such key; \(note)\(overview)",
      strayKey: .init(
        key: key, value: pair.value.scalarText,
        product: Self.self == Store.self ? node[anyCase: "product"]?.scalarText : nil,
        isPlaced: hint != nil))
    guard let meant = hint?.meant else { return nil }
    meant.place.record.check(pair, as: meant.index, by: &reader)
    return meant.place.path.isEmpty ? meant.index : nil
  }

  /// Lists the valid keys for a message, or says where to find them if there are many.
  static var overview: String {
    guard schema.keys.count > 10 else { return "\(title) accepts \(commaSeparated(schema.keys))" }
    let path = RecordPlace.all.first { $0.record == Self.self }?.path.map(\.key) ?? []
    let command =
      path.isEmpty ? "man dsdesign-system" : "dsdesign explain \(path.joined(separator: "."))"
    return "'\(command)' lists the keys of \(title)"
  }

  /// The index of the field with that key or alias, in any letter case.
  static func index(sameAs key: String) -> Int? {
    schema.index(of: key.lowercased())
      ?? Aliases.key(sameAs: key, among: schema.keys).flatMap(schema.index)
  }

  /// Validates a value against the field at `index`.
  static func check(_ pair: YAMLPair, as index: Int, by reader: inout DescriptionReader) {
    var record = Self()
    reader.enter(fields[index].key, at: pair.key.span)
    schema.access.with(index) { $0.decode(pair, &record, &reader) }
  }
}

/// Whether a key is meant for other tools: `$schema` for editors, or a holder of YAML anchors. Such
/// a holder starts with `x-`, or with a dot at the top level.
package func isExtensionKey(_ key: String, isTopLevel: Bool = true) -> Bool {
  key == "$schema" || key.hasPrefix("x-") || key.hasPrefix("X-") || isTopLevel && key.hasPrefix(".")
}

extension Syntax {
  /// A valid value, with placeholders in capitals.
  var sample: String {
    switch self {
    case .boolean: "true"
    case .integer, .number: "3"
    case .text: "TEXT"
    case .words(let words): words[0]
    case .quantity(.duration, _): "30s"
    case .quantity(.percentage, _): "90%"
    case .quantity(let kind, _): kind.example
    case .name(.component), .name(.watched): "NAME"
    case .name(let target): target.rawValue.uppercased()
    case .date: "2026-12-31"
    case .list(let element, let count):
      "[\(commaSeparated(Array(repeating: element.sample, count: count ?? 1)))]"
    case .map(let element): "{NAME: \(element.sample)}"
    case .percentiles: "{p99: 40ms}"
    case .record(let record): Self.sample(of: record.fields.filter { !$0.isDerived })
    case .settings: "{NAME: VALUE}"
    case .constant(let number): "\(number)"
    case .either(let choices): choices[0].sample
    }
  }

  /// Returns a sample YAML map with the required fields, or with the first field if none is
  /// required.
  private static func sample(of fields: [FieldDescriptor]) -> String {
    let required = fields.filter(\.isRequired)
    let shown = required.isEmpty ? Array(fields.prefix(1)) : required
    return "{\(commaSeparated(shown.map { "\($0.key): \($0.syntax.sample)" }))}"
  }
}
