import Knowledge

/// A fix for a finding, found by changing settings and evaluating the rule again.
public struct Remedy: Sendable {
  /// The smallest set of setting changes that resolves the finding. All of the changes are
  /// required. The array is empty if no setting helps.
  public let changes: [SettingChange]
  /// Other sets of the same size, each of which also resolves the finding.
  public let alternatives: [[SettingChange]]
  /// The products that would resolve the finding if no configuration of the current product does,
  /// ordered with the best fit first.
  public let products: [ProductRecommendation]
  /// The less severe rules that trigger after the changes are made.
  public let uncovers: [FindingRule]

  init(
    changes: [SettingChange] = [], alternatives: [[SettingChange]] = [],
    products: [ProductRecommendation] = [], uncovers: [FindingRule] = []
  ) {
    self.changes = changes
    self.alternatives = alternatives
    self.products = products
    self.uncovers = uncovers
  }
}

public struct SettingChange: Sendable, Equatable {
  public let store: String
  /// The setting's documented name.
  public let setting: String
  /// The current effective value.
  public let from: String
  /// Whether the current value is the product's default.
  public let isDefault: Bool
  public let to: String
  /// Markdown instructions for making the change, if the product has no literal setting with this
  /// name.
  public let how: String?
  /// The trade-off, or `nil` if the catalog lists none.
  public let cost: String?
  /// The setting's documentation.
  public let sources: [Source]
}

/// A product that would resolve a finding that cannot be resolved with the current product.
public struct ProductRecommendation: Sendable {
  /// The name used in specs.
  public let id: String
  /// The display name.
  public let name: String
  /// The settings required to resolve the finding; empty if the defaults are enough.
  public let settings: [(name: String, value: String)]
  /// The reasons for the product's rank.
  public let reasons: [String]
}
