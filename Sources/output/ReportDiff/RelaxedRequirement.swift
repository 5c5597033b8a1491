import JSONDocument
import Knowledge
import Markup
import ReportModel

/// A stated requirement that demands less in the new design.
struct RelaxedRequirement {
  let path: String
  let before: String
  /// The new value, or `nil` if the new design does not state the requirement anywhere.
  let after: String?

  static func all(from old: [ComparedResult], to new: [ComparedResult]) -> [RelaxedRequirement] {
    func values(_ results: [ComparedResult]) -> [(path: String, key: Substring, value: String)] {
      results.compactMap { result in
        guard case let parts = result.statement.split(separator: ": ", maxSplits: 1),
          parts.count == 2,
          result.path.hasSuffix("requirements.\(parts[0])")
        else { return nil }
        return (result.path, parts[0].prefix { $0 != "." }, String(parts[1]))
      }
    }
    let after = values(new)
    let keys = Set(after.map(\.key))
    let byPath = Dictionary(after.map { ($0.path, $0.value) }) { first, _ in first }
    return values(old).compactMap { path, key, before in
      guard let value = byPath[path] else {
        let isDropped = path.hasPrefix("requirements.") && !keys.contains(key)
        return isDropped ? .init(path: path, before: before, after: nil) : nil
      }
      guard let was = demand(before), let now = demand(value), now < was else { return nil }
      return .init(path: path, before: before, after: value)
    }
  }

  /// A number that is higher for a stricter value of the same requirement; `nil` if values have no order.
  private static func demand(_ value: String) -> Double? {
    if value == "none" { return 0 }
    if let level = ["node", "zone", "region"].firstIndex(of: value) { return Double(level + 1) }
    if value.hasSuffix("%") { return Double(value.dropLast()) }
    return Double(value) ?? SettingType.duration(value).map { -($0 / .seconds(1)) }
  }

  var clause: String {
    let name = MarkdownText.code(String(path.trimmingPrefix("requirements.")))
    let old = MarkdownText.code(before)
    return after.map { "\(name) was relaxed from \(old) to \(MarkdownText.code($0))" }
      ?? "\(name) is no longer required"
  }

  var json: JSONValue {
    ["path": .string(path), "before": .string(before), "after": after.map { .string($0) } ?? .null]
  }
}
