/// The limits on evaluating one Terraform configuration or CloudFormation stack.
final class EvaluationBudget {
  /// The maximum number of steps. Evaluating an expression or visiting a value counts as one step.
  static let maximumSteps = 5_000_000
  /// The maximum number of nodes in one value. Every 16 bytes of text count as one node.
  static let maximumValueSize = 100_000
  static let maximumValueDepth = 64
  /// The maximum number of instances of one resource or module call.
  static let maximumInstances = 1000
  /// The maximum nesting depth of modules or stacks.
  static let maximumModuleDepth = 16
  /// The maximum nesting depth of expressions, including expressions reached through references.
  static let maximumDepth = 200
  static let exhaustedReason = "evaluation exceeds the limit of \(maximumSteps) steps"

  private var steps = 0
  private var depth = 0

  var isExhausted: Bool { steps > Self.maximumSteps }

  /// Charges `count` steps to the budget. Returns `false` once the step limit is exceeded.
  func spend(_ count: Int) -> Bool {
    steps += count
    return !isExhausted
  }

  /// Runs one nested step; `nil` if that would exceed a limit.
  func descend<Failure>(_ step: () throws(Failure) -> Attribute) throws(Failure) -> Attribute? {
    guard spend(1), depth < Self.maximumDepth else { return nil }
    depth += 1
    defer { depth -= 1 }
    return try step()
  }

  /// Returns the value, or unknown if it is too large or too deeply nested. Values can share nested
  /// values, so a short file can describe a value of exponential size.
  func bounded(_ value: Attribute) -> Attribute {
    guard !isExhausted else { return .unknown }
    var size = 0
    func fits(_ value: Attribute, depth: Int) -> Bool {
      size += 1
      guard size <= Self.maximumValueSize, depth <= Self.maximumValueDepth else { return false }
      switch value.content {
      case .text(let text): size += text.utf8.count / 16
      case .list(let items): return items.allSatisfy { fits($0, depth: depth + 1) }
      case .map(let entries):
        return entries.allSatisfy {
          size += $0.key.utf8.count / 16
          return fits($0.value, depth: depth + 1)
        }
      default: break
      }
      return size <= Self.maximumValueSize
    }
    let isSmall = fits(value, depth: 0)
    return spend(size) && isSmall ? value : .unknown
  }
}

/// Values that are computed once, on first use.
final class ValueCache {
  private var values: [String: Attribute] = [:]

  /// Returns the cached value for `key`, computing it if necessary. A value that depends on itself
  /// is unknown.
  func value(_ key: String, _ compute: () -> Attribute) -> Attribute {
    if let value = values[key] { return value }
    values[key] = .unknown
    let value = compute()
    values[key] = value
    return value
  }
}

extension Inventory.Skipped {
  static func unsetVariables(_ names: Set<String>, in path: String) -> [Self] {
    let more = names.count > 3 ? " and \(names.count - 3) more" : ""
    let list = names.sorted().prefix(3).joined(separator: ", ") + more
    let reason = "variables without a value; pass --var or --var-file"
    return names.isEmpty ? [] : [Self(path, reason, item: list, isGap: false)]
  }
}
