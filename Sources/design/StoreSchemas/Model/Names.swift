/// Turns the names in a spec into identifiers, and detects two names that get the same one.
struct Names {
  /// The maximum length of an identifier. PostgreSQL truncates longer ones.
  private static let byteLimit = 63
  /// PostgreSQL gives every table these columns.
  private static let systemColumns: Set = ["tableoid", "xmin", "xmax", "cmin", "cmax", "ctid"]

  private var originals: [[String]: String] = [:]
  private(set) var conflicts: [String] = []

  /// Converts a name to lowercase letters, digits and underscores, which are safe in every dialect.
  static func identifier(_ name: String, reserving reserved: Int = 0) -> String {
    var text = ""
    for scalar in name.lowercased().unicodeScalars {
      let next = isWordCharacter(scalar) ? String(scalar) : "_"
      guard text.utf8.count + next.utf8.count <= byteLimit - reserved else { break }
      text += next
    }
    return text.isEmpty || systemColumns.contains(text) ? text + "_" : text
  }

  /// Returns `name_suffix` as an identifier, truncating a long name to leave room for the suffix.
  static func identifier(_ name: String, _ suffix: String) -> String {
    let suffix = identifier(suffix, reserving: 20)
    return "\(identifier(name, reserving: suffix.utf8.count + 1))_\(suffix)"
  }

  /// Replaces a name's special characters with underscores, so that it is safe in a SQL comment.
  static func word(_ name: String) -> String {
    name.unicodeScalars.map { isWordCharacter($0) || $0 == "-" ? String($0) : "_" }.joined()
  }

  /// Whether an identifier may contain the character. MySQL allows only the Basic Multilingual
  /// Plane.
  static func isWordCharacter(_ scalar: Unicode.Scalar) -> Bool {
    scalar.value <= 0xFFFF && scalar.properties.isAlphabetic || ("0"..."9").contains(scalar)
      || scalar == "_"
  }

  static func unused(_ name: String, separator: String = "_", _ isTaken: (String) -> Bool) -> String
  {
    guard isTaken(name) else { return name }
    let stem = separator == "_" ? identifier(name, reserving: 5) : name
    return (2...).lazy.map { "\(stem)\(separator)\($0)" }.first { !isTaken($0) }!
  }

  /// Records a name's identifier, and a conflict if another name in `scope` has the same one.
  mutating func register(_ name: String, as identifier: String, among scope: String) {
    let first = originals[[scope, identifier], default: name]
    originals[[scope, identifier]] = first
    let conflict = "the \(scope) '\(first)' and '\(name)' both become '\(identifier)' in SQL"
    if first != name, !conflicts.contains(conflict) { conflicts.append(conflict) }
  }
}
