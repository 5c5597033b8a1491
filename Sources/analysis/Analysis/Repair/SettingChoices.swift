import Knowledge
import SystemGraph

/// New values for a few of a store's settings, and their effect.
final class SettingChoice {
  /// The store's candidate values, and the indices of the ones that this choice applies.
  private let candidates: [(setting: ProductSetting, value: String)]
  private let indices: [Int]
  let guarantees: Guarantees
  /// `DesignVariants` builds the effect on first use, and keeps it because the same choice is tried
  /// for many findings.
  var effect: DesignVariants.Effect?

  /// The product's guarantees under a choice of settings. Equivalent choices share one instance.
  final class Guarantees {
    let id: Int
    /// An upper bound on the strength of the changed store, or `nil` if the spec declares
    /// guarantees that override the product's.
    let bestCase: GuaranteeStrength?

    init(id: Int, bestCase: GuaranteeStrength?) { (self.id, self.bestCase) = (id, bestCase) }
  }

  init(
    _ indices: [Int], among candidates: [(setting: ProductSetting, value: String)],
    guarantees: Guarantees
  ) {
    (self.candidates, self.indices, self.guarantees) = (candidates, indices, guarantees)
  }

  var values: [(setting: ProductSetting, value: String)] { indices.map { candidates[$0] } }

  /// The number of settings that change.
  var count: Int { indices.count }

  /// The new values by setting name.
  var changes: [String: String] {
    Dictionary(values.map { ($0.setting.names[0], $0.value) }) { first, _ in first }
  }

  /// The number of values that are not the product's default. Restoring a default is the simplest
  /// fix.
  var nonDefaultCount: Int { values.count { $0.value != $0.setting.defaultValue(in: nil) } }

  /// The number of settings with no documented cost. Such settings are rarely tuned.
  var unknownCostCount: Int { values.filter { $0.setting.cost == nil }.count }
}

/// The setting changes worth trying on one store, computed lazily.
final class SettingChoices {
  private typealias Candidate = (setting: ProductSetting, value: String)

  /// The maximum number of three-setting combinations that the search tries.
  private static let tripleLimit = 400

  private let candidates: [Candidate]
  /// The change that each candidate makes.
  private let changes: [ProductConfiguration.Change]
  /// For each pair of distinct settings, whether one condition reads both, so that they can
  /// interact.
  private let links: [[Bool]]
  private let configuration: ProductConfiguration?
  private let store: StoreNode
  /// The guarantees for each `ProductConfiguration.Outcome.id` that has occurred.
  private var guarantees: [SettingChoice.Guarantees?] = []

  /// The size of an array that is indexed by the `Guarantees.id` of the choices computed so far.
  var outcomeCount: Int { guarantees.count }

  /// The candidate changes to a single setting.
  private(set) lazy var singles = candidates.indices.compactMap { choice(of: [$0]) }

  /// The candidate changes to two settings. Two settings can have a combined effect only if the
  /// same condition reads both.
  private(set) lazy var pairs = linkedPairs.compactMap { choice(of: [$0, $1]) }

  /// The candidate changes to three related settings. They are tried before another product is
  /// recommended.
  private(set) lazy var triples: [SettingChoice] = Array(
    linkedPairs.flatMap { first, second in
      candidates.indices.dropFirst(second + 1).filter {
        areLinked(first, $0) && isOther($0, second) || areLinked(second, $0) && isOther($0, first)
      }.map { [first, second, $0] }
    }.prefix(Self.tripleLimit)
  ).compactMap { choice(of: $0) }

  init(_ store: StoreNode, configuration: ProductConfiguration?) {
    self.store = store
    self.configuration = configuration
    guard let product = store.product else {
      (candidates, changes, links) = ([], [], [])
      return
    }
    // Collect the settings that each profile, rejected configuration or published defect reads. A
    // profile's condition and the values that it sets count as a single condition.
    let conditions = product.readers.ofProfiles + product.readers.ofRemarks
    var candidates: [Candidate] = []
    var changes: [ProductConfiguration.Change] = []
    let count = product.settings.count
    var links = Array(repeating: Array(repeating: false, count: count), count: count)
    for read in conditions {
      for first in read { for second in read where first != second { links[first][second] = true } }
    }
    for (position, setting) in product.settings.enumerated()
    where conditions.contains(where: { $0.contains(position) }) {
      let current = store.settings.first { $0.name == setting.names[0] }?.value ?? ""
      for value in setting.candidates
      where value != current && setting.canonical(value) != setting.canonical(current) {
        candidates.append((setting, value))
        changes.append((position, setting.canonical(value)))
      }
    }
    (self.candidates, self.changes, self.links) = (candidates, changes, links)
  }

  private lazy var linkedPairs = candidates.indices.flatMap { first in
    candidates.indices.dropFirst(first + 1).filter { areLinked(first, $0) }.map { (first, $0) }
  }

  private func areLinked(_ first: Int, _ second: Int) -> Bool {
    links[changes[first].setting][changes[second].setting]
  }

  private func isOther(_ first: Int, _ second: Int) -> Bool {
    changes[first].setting != changes[second].setting
  }

  private func choice(of indices: [Int]) -> SettingChoice? {
    guard let outcome = configuration?.outcome(after: indices.map { changes[$0] }) else {
      return nil
    }
    while guarantees.count <= outcome.id { guarantees.append(nil) }
    let provided =
      guarantees[outcome.id]
      ?? SettingChoice.Guarantees(
        id: outcome.id,
        bestCase: store.value.guarantees == nil
          ? GuaranteeStrength(outcome.facts, copies: store.copies ?? 0) : nil)
    guarantees[outcome.id] = provided
    return SettingChoice(indices, among: candidates, guarantees: provided)
  }
}
