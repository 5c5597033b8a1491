import Diagnostics
import Expressions
import SystemGraph
import SystemModel
import YAMLDocument

/// Reads the `path: value; path: value` templates of the knowledge base.
enum EditTemplate {
  /// Delimits a placeholder for a string from the spec, so that the string is not parsed as a path
  /// or as YAML.
  private static let mark: Character = "\u{E002}"

  /// Parses a template into edits. Returns `nil` if a value is unknown or an edit is malformed.
  static func edits(_ text: BoundText) -> [SpecEdit]? {
    lines(text).flatMap { $0.allSatisfy(\.hasValue) ? $0.map(\.edit) : nil }
  }

  /// Parses a template into lines. A path that contains a list, or a list of lists, expands to one
  /// line per distinct element.
  static func lines(_ text: BoundText) -> [Resolution.Line]? {
    let subject = text.subject
    var strings: [String] = []
    var isKnown = true
    func format(_ value: Value?) -> String {
      switch value {
      case .string(let text): strings.append(text)
      case .list(let items): return items.map(format).filter { !$0.isEmpty }.joined(separator: ", ")
      case .record(let record): return format(record["name"])
      case .int(let number): return "\(number)"
      case .duration(let time):
        return ValueText.plain(.duration(time)).filter { !" ,".contains($0) }
      default: isKnown = false
      }
      return "\(mark)\(strings.count - 1)\(mark)"
    }
    func restore(_ text: some StringProtocol) -> String {
      text.split(separator: mark, omittingEmptySubsequences: false).enumerated().map {
        place, part in
        let index = place.isMultiple(of: 2) ? -1 : Int(part) ?? -1
        return strings.indices.contains(index) ? strings[index] : String(part)
      }.joined()
    }
    func restore(_ value: YAMLValue) -> YAMLValue {
      switch value {
      case .text(let text): .text(restore(text))
      case .list(let items): .list(items.map { restore($0) })
      case .map(let entries): .map(entries.map { .init(restore($0.key), restore($0.value)) })
      }
    }
    let own = [String(subject.record.path.prefix { $0 != "." }), subject.name]
    var lines: [Resolution.Line] = []
    for line in text.text(format: format).split(separator: ";" as Character) {
      let halves = line.drop { $0 == " " }.split(separator: ": ", maxSplits: 1)
      let node = halves.dropFirst().first.flatMap {
        YAMLComposer.compose(SourceFile(name: "", text: String($0))).root
      }
      guard isKnown, halves.count == (node == nil ? 1 : 2) else { return nil }
      let parts = halves[0].trimmingPrefix(".").split(
        separator: ".", omittingEmptySubsequences: false)
      let paths = parts.reduce([halves[0].hasPrefix(".") ? own : []]) { paths, part in
        paths.flatMap { path in
          part.split(separator: "," as Character).map { path + [restore($0.drop { $0 == " " })] }
        }
      }
      for var keys in unique(paths) {
        // Rejoin a setting name that was split at its periods, such as `min.insync.replicas`.
        if keys.count > 4, keys[2] == "settings" {
          keys[3...] = [keys[3...].joined(separator: ".")]
        }
        lines.append(
          (
            SpecEdit(keys, to: node.flatMap { $0.isNull ? nil : restore(YAMLValue($0)) }),
            node != nil
          ))
      }
    }
    return lines
  }
}
