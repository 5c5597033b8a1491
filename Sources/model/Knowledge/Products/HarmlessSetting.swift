/// A setting that does not affect the analysis as long as it has one of the listed values.
struct HarmlessSetting: Sendable {
  let name: String
  /// Literal values, inclusive ranges such as `1..60`, `1s..5min` or `1..`, and `persistent-path`.
  let values: [String]

  /// The directories that an operating system can empty when it restarts.
  private static let temporaryDirectories = ["/tmp/", "/dev/shm/", "/run/", "/var/run/"]

  func allows(_ value: String) -> Bool {
    values.contains { pattern in
      if pattern == "persistent-path" { return Self.isPersistent(paths: value) }
      return Self.isEqual(value, to: pattern) || Self.isWithin(value, range: pattern)
    }
  }

  /// Compares two values, ignoring case, separators and the spelling of a boolean.
  static func isEqual(_ value: String, to other: String) -> Bool {
    ProductSetting.folded(other) == ProductSetting.folded(value)
      && other.hasPrefix("-") == value.hasPrefix("-")
      || SettingType.truth(other).map { $0 == SettingType.truth(value) } == true
  }

  /// Whether a value is in a range such as `1..60` or `1s..5min`. Plain numbers are never compared
  /// with durations, because their unit varies by setting.
  private static func isWithin(_ value: String, range: String) -> Bool {
    let bounds = range.split(separator: "..", omittingEmptySubsequences: false).map(String.init)
    guard bounds.count == 2 else { return false }
    func contains<Amount: Comparable>(_ parse: (String) -> Amount?) -> Bool {
      guard let amount = parse(value), let lowest = parse(bounds[0]), lowest <= amount else {
        return false
      }
      return bounds[1].isEmpty || parse(bounds[1]).map { amount <= $0 } == true
    }
    return contains { Double($0) } || contains(SettingType.duration)
  }

  private static func isPersistent(paths: String) -> Bool {
    paths.split { $0 == "," || $0 == " " || $0 == "'" || $0 == "\"" }.allSatisfy { path in
      !temporaryDirectories.contains(where: "\(path)/".hasPrefix)
    }
  }
}
