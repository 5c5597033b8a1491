import Consistency
import Expressions
import Knowledge
import SystemModel
import SystemGraph

extension SettingSearch {
  /// Returns replacement products for a finding that no configuration of the current product
  /// resolves.
  ///
  /// No products are returned if the spec declares the store's guarantees, because declared
  /// guarantees override the settings.
  func replacement(of target: RemedyTarget, budget: inout Int) -> Remedy? {
    guard finding.rule.severity >= .high, budget > 0,
      target.store.product == nil || target.store.value.guarantees == nil,
      dependsOnGuarantees, !isCausedByUsage(of: target.store, by: target.operations)
    else { return nil }
    let products = ProductSearch(
      knowledge: knowledge, description: facts.graph.description, search: self
    ).products(insteadOf: target, budget: &budget)
    return products.isEmpty ? nil : Remedy(products: products)
  }
}

/// Searches the catalog for products that resolve a finding when the current product's settings
/// cannot resolve it.
struct ProductSearch {
  let knowledge: KnowledgeBase
  let description: SystemDescription
  let search: SettingSearch

  /// A product that could replace the current product.
  private struct Candidate {
    let product: Product
    let distance: Int
    let skill: Int
    /// The product's index in the catalog, used to break ties.
    let catalogIndex: Int

    /// Returns the candidate's rank, where a lower rank is better. The ranking favors products in
    /// the same family, products that the team knows, and products that need fewer setting changes.
    func rank(changing settings: Int) -> Int {
      distance * 100 - skill * 30 + settings * 10 + (product.managed == .none ? 5 : 0)
    }
  }

  /// Returns up to three products, best first.
  ///
  /// Candidates are tried in order of their best possible rank, until no remaining one can reach
  /// the top three.
  func products(insteadOf target: SettingSearch.RemedyTarget, budget: inout Int)
    -> [ProductRecommendation]
  {
    guard let present = target.store.product else { return [] }
    let users = users(of: target)
    let subjects =
      [search.finding.subject] + [search.storeSubject(target.store)].compactMap(\.self)
    let before = search.regressionRules.baseline(of: subjects)
    var found: [(advice: ProductRecommendation, rank: (Int, Int))] = []
    for candidate in candidates(insteadOf: present, target.store) {
      if found.count == 3, found[2].rank < (candidate.rank(changing: 0), candidate.catalogIndex) {
        break
      }
      guard
        let settings = settings(
          candidate.product, target, users, &budget,
          // A replacement for a lock store takes over only the lock, on new nodes, so skip the
          // rules about the current store in that case.
          {
            search.regressionRules.triggered(of: subjectsToCheck(subjects), supposing: $0)
              .isSubset(of: before)
          })
      else { continue }
      let rank = (candidate.rank(changing: settings.count), candidate.catalogIndex)
      found.append((advice(candidate, settings, present), rank))
      found.sort { $0.rank < $1.rank }
      found = Array(found.prefix(3))
    }
    return found.map(\.advice)
  }

  private func candidates(insteadOf present: Product, _ store: StoreNode) -> [Candidate] {
    let platforms = platforms
    return knowledge.catalogue.enumerated().compactMap { index, product -> Candidate? in
      guard product.id != present.id, product.isRecommended, isAllowed(product),
        product.platform.map(platforms.contains) ?? true,
        let distance = distance(store, present, product, platforms)
      else { return nil }
      return Candidate(
        product: product, distance: distance, skill: skill(product), catalogIndex: index)
    }.sorted { ($0.rank(changing: 0), $0.catalogIndex) < ($1.rank(changing: 0), $1.catalogIndex) }
  }

  private func advice(
    _ candidate: Candidate, _ settings: [(name: String, value: String)], _ present: Product
  ) -> ProductRecommendation {
    let product = candidate.product
    var reasons = [
      product.family == present.family && !isForCoordination
        ? "same use case as \(present.name)" : product.kind
    ]
    if candidate.skill > 0 { reasons.append("team skill level \(candidate.skill) of 3") }
    if product.managed != .none { reasons.append("available as a managed service") }
    let phrases = settings.map { name, value in
      product.setting(named: name)?.how(to: value).map { "if you \($0.filter { $0 != "`" })" }
        ?? "with \(name)=\(value)"
    }
    reasons.append(
      "resolves the finding "
        + (phrases.isEmpty ? "with its defaults" : phrases.joined(separator: " and ")))
    return ProductRecommendation(
      id: product.id, name: product.name, settings: settings, reasons: reasons)
  }

  private func subjectsToCheck(_ subjects: [Subject]) -> [Subject] {
    isForCoordination ? subjects.filter { $0.kind != .store } : subjects
  }

  /// A sample of the operations whose guarantees the replacement must preserve.
  private func users(of target: SettingSearch.RemedyTarget) -> [OperationNode] {
    // Only the lock moves to the new product. The data stays in the current store.
    if isForCoordination { return [] }
    return unique(
      target.operations
        + Array((target.store.readers + target.store.writers).prefix(16)))
  }

  /// Returns the settings with which the product resolves the finding and meets every operation's
  /// requirements. Returns `nil` if neither the defaults nor a change to a single setting achieves
  /// this.
  private func settings(
    _ product: Product, _ target: SettingSearch.RemedyTarget, _ users: [OperationNode],
    _ budget: inout Int,
    _ raisesNothing: (Supposition) -> Bool
  ) -> [(name: String, value: String)]? {
    let cost = SettingSearch.cost(for: users)
    func serves(_ changes: [String: String]) -> Bool {
      budget -= cost
      // Check this first, because it is cheap and rejects most candidates regardless of the
      // operations' requirements.
      guard isFit(search.variants.provided(by: product, under: changes, at: target.store))
      else {
        return false
      }
      let variant = search.variants.variant(
        of: target.store, changing: changes, product: product, for: users)
      return search.evaluateRule(supposing: variant.supposition).isFalse
        && meetsAllRequirements(variant.operations, variant.store)
        && raisesNothing(variant.supposition)
    }
    guard budget > 0 else { return nil }
    if serves([:]) { return [] }
    func flush(_ changes: [String: String]) -> Int {
      GuaranteeStrength.riskRank(
        ofFlush: search.variants.provided(by: product, under: changes, at: target.store)[
          .flush])
    }
    let defaultFlush = flush([:])
    for setting in product.settings {
      for value in setting.candidates
      where budget > 0 && flush([setting.names[0]: value]) <= defaultFlush {
        if serves([setting.names[0]: value]) { return [(setting.names[0], value)] }
      }
    }
    return nil
  }

  /// Whether the product is safe enough for the store's data.
  private func isFit(_ provided: ProvidedFacts) -> Bool {
    let loss = ProvidedFact.gravity(ofLoss: provided[.losesAcknowledged])
    guard provided[.losesAcknowledged] != nil, loss <= 1, provided[.derivedOnly] != "true"
    else {
      return false
    }
    guard isForCoordination else { return true }
    // A lock or election is safe only if its writes are linearizable.
    return loss == 0 && provided.models(.writes)?.implies(.linearizable) == true
      && provided[.tokens] == "true" && provided[.grantsOverlap] != "true"
  }

  private func meetsAllRequirements(_ users: [OperationNode], _ store: StoreNode) -> Bool {
    guard !search.stops(users, store) else { return false }
    return users.allSatisfy { user in
      guard let gap = search.variants.gap(of: user) else { return true }
      return gap.provided != nil && gap.missingIDs.isEmpty
    }
  }

  private func isAllowed(_ product: Product) -> Bool {
    let constraints = description.constraints?.value
    let engine = product.setting(named: "engine")?.defaultValue(in: nil)
    let forbidden = constraints?.forbidden.values ?? []
    if forbidden.contains(where: { knowledge.name($0, covers: product, engine: engine) }) {
      return false
    }
    return constraints?.managedOnly?.value != true || product.managed != .none
  }

  private var isForCoordination: Bool {
    search.finding.subject.kind == .coordination || search.category?.givenBy == .coordination
  }

  private func skill(_ product: Product) -> Int {
    let skills = description.team?.value.skills.entries ?? []
    guard let entry = skills.first(where: { product.isCalled($0.name) }) else { return 0 }
    switch entry.value.rawValue {
    case "expert": return 3
    case "working": return 2
    case "basic": return 1
    default: return 0
    }
  }

  /// The cloud providers that are in use, according to the spec's regions and products.
  private var platforms: Set<String> {
    let regions = (description.topology?.regions.entries ?? []).compactMap { region in
      region.value.provider?.value.split(separator: ":").first.map(String.init)
    }
    return Set(regions + search.facts.graph.stores.compactMap { $0.product?.platform })
  }

  /// Returns how different a replacement product is: 0 for a product of the same family, and 1 for
  /// a similar product from a provider that is already in use. If the replacement is for
  /// coordination, the result is 0 for a coordination service and 2 for a relational database.
  /// Returns `nil` if `other` cannot replace the current product.
  private func distance(
    _ store: StoreNode, _ present: Product, _ other: Product, _ platforms: Set<String>
  ) -> Int? {
    let to = other.family
    if store.role == .coordination || isForCoordination {
      return to == .coordination ? 0 : to == .relational ? 2 : nil
    }
    let brokers: Set<ProductFamily> = [.log, .queue]
    let databases: Set<ProductFamily> = [.relational, .document, .keyValue]
    // A database that serves as a queue is replaced by a queue.
    let from = store.role == .broker && !brokers.contains(present.family) ? .queue : present.family
    let suitsClients =
      brokers.contains(from) || !present.declaresInterface
      || !present.interfaces.isDisjoint(with: other.interfaces)
    if to == from, suitsClients { return 0 }
    guard other.platform.map(platforms.contains) == true else { return nil }
    switch from {
    case .relational, .document, .keyValue, .cache, .search, .analytics:
      return databases.contains(to) ? 1 : nil
    case .log, .queue: return brokers.contains(to) ? 1 : nil
    default: return nil
    }
  }
}
