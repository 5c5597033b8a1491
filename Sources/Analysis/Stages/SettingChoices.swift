import Knowledge
import SystemGraph

/// New values for a few of a store's settings, and their effect.
final class SettingChoice {
  let values: [(setting: ProductSetting, value: String)]
  /// The new values by setting name.
  let changes: [String: String]
  let guarantees: Guarantees
  /// The store with the new values, and the facts that they change. `DesignVariants` builds it on
  /// first use, and keeps it because the same choice is tried for many findings.
  var effect: (store: DesignVariants.ChangedStore, facts: Set<String>)?

  /// What the product provides. Choices with the same result share one instance.
  final class Guarantees {
    let id: Int
    /// An upper bound on the strength of the changed store, or `nil` if the spec declares
    /// guarantees that override the product's.
    let bestCase: GuaranteeStrength?

    init(id: Int, bestCase: GuaranteeStrength?) { (self.id, self.bestCase) = (id, bestCase) }
  }

  init(
    values: [(setting: ProductSetting, value: String)], changes: [String: String],
    guarantees: Guarantees
  ) {
    (self.values, self.changes, self.guarantees) = (values, changes, guarantees)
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
  /// For each candidate, the indices of its setting and of the conditions that read the setting.
  private let readers: [(setting: Int, conditions: Set<Int>)]
  private let configuration: ProductConfiguration?
  private let store: StoreNode
  private var guarantees: [ProvidedFacts: SettingChoice.Guarantees] = [:]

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
      (candidates, readers) = ([], [])
      return
    }
    // Collect the settings that each profile or product remark reads. A profile's condition and its
    // texts are treated as a single condition.
    let conditions = product.readers.ofProfiles + product.readers.ofRemarks
    var candidates: [Candidate] = []
    var readers: [(setting: Int, conditions: Set<Int>)] = []
    for (position, setting) in product.settings.enumerated() {
      let readIn = conditions.indices.filter { conditions[$0].contains(position) }
      guard !readIn.isEmpty else { continue }
      let current = store.settings.first { $0.name == setting.names[0] }?.value ?? ""
      for value in setting.candidates
      where value != current && setting.canonical(value) != setting.canonical(current) {
        candidates.append((setting, value))
        readers.append((position, Set(readIn)))
      }
    }
    (self.candidates, self.readers) = (candidates, readers)
  }

  private lazy var linkedPairs = candidates.indices.flatMap { first in
    candidates.indices.dropFirst(first + 1).filter { areLinked(first, $0) }.map { (first, $0) }
  }

  private func areLinked(_ first: Int, _ second: Int) -> Bool {
    isOther(first, second)
      && !readers[first].conditions.isDisjoint(with: readers[second].conditions)
  }

  private func isOther(_ first: Int, _ second: Int) -> Bool {
    readers[first].setting != readers[second].setting
  }

  private func choice(of indices: [Int]) -> SettingChoice? {
    let values = indices.map { candidates[$0] }
    let changes = Dictionary(values.map { ($0.setting.names[0], $0.value) }) { first, _ in first }
    guard let facts = configuration?.settle(changing: changes).outcome.facts else { return nil }
    if let known = guarantees[facts] {
      return SettingChoice(values: values, changes: changes, guarantees: known)
    }
    let new = SettingChoice.Guarantees(
      id: guarantees.count,
      bestCase: store.value.guarantees == nil
        ? GuaranteeStrength(facts, copies: store.copies ?? 0) : nil)
    guarantees[facts] = new
    return SettingChoice(values: values, changes: changes, guarantees: new)
  }
}
