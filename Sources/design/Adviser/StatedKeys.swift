import SystemModel

/// Finds the keys of a spec that the adviser does not read.
enum StatedKeys {
  /// The keys that describe the spec rather than the system, those that `RequirementCoverage`
  /// reports, and the stores, which are kept and checked.
  private static let reportedElsewhere = [
    "dsdesign", "system.name", "system.summary", "system.problem", "system.non_goals",
    "system.rationale", "accepted_risks", "unconfirmed", "requirements",
    "operations.*.requirements", "constraints", "stores",
  ]

  /// A pattern covers all keys below it, unless it ends with a dot.
  private static let patterns = Set(
    SubjectType.allCases.flatMap(\.lowered).flatMap(\.keys) + reportedElsewhere)

  /// The paths of the stated keys that no pattern covers, in the order of the format.
  static func unaddressed(in spec: SystemDescription) -> [[String]] {
    var found: [[String]] = []
    func visit(_ value: FieldValue, _ path: [String], _ pattern: String) {
      let isGenerated = path.count == 2 && spec.blueprints.owner(of: path[1], in: path[0]) != nil
      guard !patterns.contains(pattern), !isGenerated else { return }
      guard pattern.isEmpty || patterns.contains(where: { $0.hasPrefix(pattern + ".") }) else {
        return found.append(path)
      }
      for (key, part, child) in children(of: value) {
        // A step's keys mean the same as its operation's.
        let isStep = pattern == "operations.*" && key == "steps"
        guard isStep, case .list(let steps) = child else {
          visit(child, path + [key], pattern.isEmpty ? part : "\(pattern).\(part)")
          continue
        }
        for (index, step) in steps.enumerated() {
          visit(step.value, path + [key, "\(index)"], pattern)
        }
      }
    }
    visit(spec.reflected, [], "")
    return found
  }

  /// The paths of all stated values, each also with `*` for its names and positions.
  static func paths(in spec: SystemDescription) -> [(path: [String], pattern: [String])] {
    func paths(_ value: FieldValue, _ path: [String], _ pattern: [String]) -> [([String], [String])]
    {
      [(path, pattern)]
        + children(of: value).flatMap { paths($2, path + [$0], pattern + [$1]) }
    }
    return paths(spec.reflected, [], [])
  }

  private static func children(of value: FieldValue) -> [(String, part: String, FieldValue)] {
    switch value {
    case .list(let items): items.enumerated().map { ("\($0)", "*", $1.value) }
    case .map(let entries): entries.map { ($0.name, "*", $0.value.value) }
    case .record(let view):
      view.statedFields.filter { !view.fields[$0.index].isDerived }.map {
        let key = view.fields[$0.index].key
        return (key, key, details(under: key, of: view.record) ?? $0.value.value)
      }
    default: []
    }
  }

  /// The details of reads and writes, which a record reflects as a list of names.
  private static func details(under key: String, of record: any Record) -> FieldValue? {
    func map<Details: Record>(_ accesses: Accesses<Details>?) -> FieldValue? {
      accesses.map { .map($0.details.map { ($0.name, Stated($0.value.reflected, at: $0.span)) }) }
    }
    return switch key {
    case "reads": map((record as? Operation)?.readAccesses ?? (record as? Step)?.readAccesses)
    case "writes": map((record as? Operation)?.writeAccesses ?? (record as? Step)?.writeAccesses)
    default: nil
    }
  }
}
