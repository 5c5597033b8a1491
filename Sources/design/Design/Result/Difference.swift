import Knowledge
import TextFormatting

/// What one candidate does differently from another.
struct Difference {
  /// The choices that differ from the other candidate's, in topics whose options the search
  /// compares.
  let choices: [TargetDesign.Choice]
  /// The stores that the other candidate lacks.
  let stores: [TargetDesign.NewStore]
  /// Whether the candidate keeps the other's patterns and stores, and has further products.
  let isAddition: Bool
  private let otherStores: [TargetDesign.NewStore]

  init(_ candidate: Candidate, from other: Candidate, _ input: DesignInput) {
    let compared = Set(input.knowledge.topics.filter { $0.use?.compares == true }.map(\.id))
    let before = TargetDesign.NewStore.all(of: other, input)
    let choices = candidate.sketch.choices.filter { choice in
      let old = other.sketch.choices.first { ($0.topic, $0.path) == (choice.topic, choice.path) }
      return compared.contains(choice.topic)
        && old.map { $0.title != choice.title } ?? (choice.page != nil && choice.path.count == 2)
    }
    let after = TargetDesign.NewStore.all(of: candidate, input)
    stores = after.filter { store in
      // Different patterns can imply different items, so in that case compare only store titles.
      !before.contains {
        $0.title == store.title && (!choices.isEmpty || Set(store.items).isSubset(of: $0.items))
      }
    }
    isAddition =
      choices.isEmpty && Set(before.map(\.title)).isSubset(of: after.map(\.title))
      && Set(before.map(\.product)).isDisjoint(with: stores.map(\.product))
    self.choices = choices
    otherStores = before
  }

  var size: Int { max(choices.count, stores.count) }

  /// A key that groups differences which a reader would see as the same alternative.
  var kind: String {
    choices.first.map { "\($0.topic) \($0.id)" } ?? stores.first.map {
      "\($0.archetype) \($0.layout)"
    } ?? ""
  }

  /// Whether the only change is that some items move to an ordinary store of their own.
  var isSplit: Bool {
    choices.isEmpty
      && stores.contains { store in
        !store.items.isEmpty && store.kind != .columns
          && otherStores.contains { Set($0.items).isStrictSuperset(of: store.items) }
      }
  }

  /// The other candidate's store that is replaced.
  var replaced: String? {
    otherStores.first { old in
      stores.contains { !Set($0.items).isDisjoint(with: old.items) || $0.purpose == old.purpose }
    }?.name
  }

  /// The difference, as a noun phrase.
  var text: String {
    let options = choices.map {
      English.lowercasingFirst($0.title)
        + ($0.path.count == 2 ? " for \(code($0.subject))" : "")
    }
    // Prefer to mention only the stores whose titles are new. The others differ only in the items
    // that a pattern adds or renames.
    let new = stores.filter { store in !otherStores.contains { $0.title == store.title } }
    let products = (new.isEmpty ? stores : new).map { store in
      let isWhole = otherStores.filter { !$0.items.isEmpty }.map(\.items) == [store.items]
      return isWhole || store.items.isEmpty ? store.title : "\(store.title) \(store.purpose)"
    }
    // A store that only serves a pattern, such as a cache, matters less than the pattern.
    let parts = stores.allSatisfy(\.items.isEmpty) ? [options, products] : [products, options]
    return parts.filter { !$0.isEmpty }.map { English.list($0) }.joined(
      separator: ", with ")
  }
}
