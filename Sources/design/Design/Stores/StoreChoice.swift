import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Assigns each group of data to a store, and records the alternatives for the search.
struct StoreChoice {
  private let workload: Workload
  private let groups: [DataGroup]
  /// The service that exclusively owns each group, if any.
  private let owners: [String?]
  /// The placements that can hold each group, in the order in which to try them.
  private var eligible: [[Placement]] = []

  /// The topic that says which kinds of store suit an item. Its options are named after archetypes.
  static let topic = "store-kind"
  /// The number of products of one kind and layout that the search tries.
  private static let productsTried = 2

  static let rewrite: Rewrite = { _, sketch, workload in
    StoreChoice(workload, sketch.tree).place(in: &sketch)
    let input = workload.input
    let isAssumed = input.regions.allSatisfy { input.provider(of: $0) == nil }
    let isManaged = sketch.placements.contains {
      input.isRented($1) || input.knowledge.product(id: $1.offering.id)?.platform != nil
    }
    let alone = sketch.placements.filter { name, placement in
      placement.layout.isSingleNode
        && workload.graph.operations.contains { operation in
          operation.plan.requirements.dataLoss == nil
            && operation.writes.contains { sketch.data[$0.name]["store"] == .text(name) }
        }
    }
    return [
      "alone": codes(alone.map(\.name)),
      "cloud": isAssumed && isManaged ? input.cloud.map(code) : nil,
      "hosted": input.cloud == nil && !input.isVendorFree
        && !input.regions.allSatisfy(input.spec.isOwnHardware) ? "" : nil,
    ]
  }

  /// The declared stores for whose product the catalog has no deployment layout that suits the
  /// store's data and cloud.
  static func storesWithoutLayout(in tree: SpecTree, _ workload: Workload) -> [StoreNode] {
    let choice = StoreChoice(workload, tree)
    return zip(choice.groups, choice.eligible).filter { $1.isEmpty }.compactMap(\.0.store).filter {
      $0.value.vendorProduct != nil
    }
  }

  private var input: DesignInput { workload.input }

  private init(_ workload: Workload, _ tree: SpecTree) {
    self.workload = workload
    groups = DataGroup.all(in: workload)
    owners = groups.map { $0.owner(workload) }
    var known: [String: [Placement]] = [:]
    guard input.isVendorFree else {
      eligible = groups.map { products(for: $0, remembering: &known) }
      return
    }
    let schemes = SchemeChoice(groups, in: tree, workload)
    eligible = groups.enumerated().map { index, group in
      let isNamed = group.store?.value.vendorProduct != nil
      let named =
        isNamed || !input.constraints.required.isEmpty
        ? products(for: group, remembering: &known).filter {
          isNamed || $0.archetype.isGeneral && input.isRequired($0.offering)
        } : []
      return preferringLocalWrites(
        schemes.placements(for: index, kinds: kinds(for: group), named: named), for: group)
    }
  }

  /// The products that can hold a group, and that implement its replication scheme if it has one.
  ///
  /// - Parameter known: A cache of results, because many groups of a large spec are alike.
  private func products(for group: DataGroup, remembering known: inout [String: [Placement]])
    -> [Placement]
  {
    let (kinds, needs, layouts) = (
      kinds(for: group), group.needs(workload), group.layouts(workload)
    )
    let product = group.store.flatMap { $0.kind == nil ? $0 : nil }.flatMap {
      // Keep the product name as the user wrote it, since a name like `rds-mysql` selects the
      // engine.
      $0.hasOnlyImpliedSettings
        ? input.tree["stores"][$0.name]["product"]?.text
        : workload.graph.description.stores[$0.name]?.value.product?.value
    }
    let isTables = group.holdsTables(workload)
    let scheme = group.items.lazy.compactMap { input.schemes[$0.name] }.first
    let key =
      "\(kinds.map(\.id)) \(needs) \(layouts.map(\.id)) \(product ?? "") \(group.isDivisible) \(isTables) \(scheme?.option.id ?? "") \(scheme?.layout.id ?? "")"
    func all(_ scheme: Scheme?) -> [Placement] {
      placements(
        kinds, needs, layouts, product, scheme, isDivisible: group.isDivisible,
        prefersPostgreSQL: isTables)
    }
    if known[key] == nil {
      let implementing = all(scheme)
      // Also try products other than the required one. They never win, but show the constraint's
      // cost.
      let isConstrained =
        scheme != nil
        && implementing.contains { $0.archetype.isGeneral && input.isRequired($0.offering) }
      let others = (isConstrained ? all(nil) : []).filter { other in
        other.archetype.isGeneral && !input.isRequired(other.offering)
          && !implementing.contains { $0.id == other.id }
      }
      known[key] = implementing + others
    }
    return preferringLocalWrites(known[key] ?? [], for: group)
  }

  private func preferringLocalWrites(_ all: [Placement], for group: DataGroup) -> [Placement] {
    guard group.isWrittenEverywhere(input) else { return all }
    // Prefer layouts in which each region writes locally, and fall back to a cross-region quorum.
    let local = all.filter { $0.layout.has(.localWrites) }
    return [local, all.filter { $0.layout.id == "quorum" }].first { !$0.isEmpty } ?? all
  }

  /// The kinds of store that suit every item of a group, best first.
  private func kinds(for group: DataGroup) -> [Archetype] {
    guard let topic = input.knowledge.topics.first(where: { $0.id == Self.topic }) else {
      return []
    }
    let subjects = workload.facts.all(.data)
    let rankings = group.items.map { item in
      workload.facts.options(
        of: topic, for: subjects[workload.graph.description.data.position(of: item.name)!])
    }
    let isNamed = group.store?.value.product != nil
    let isTables = group.holdsTables(workload)
    // Put a copy that the designer added for search in a search store. In the source's database,
    // the copy would amount to an index.
    if group.items.allSatisfy({ $0.isOf(.search) && input.spec.data[$0.name] == nil }) {
      return [input.catalog.archetype(.search)].compactMap(\.self)
    }
    return topic.options.compactMap { option -> (Archetype, Int)? in
      let scores = rankings.compactMap { $0.first { $0.option === option }?.score }
      guard scores.count == rankings.count, let archetype = input.catalog.archetype(option.id),
        group.store?.kind.map(archetype.isOf) != false,
        scores.contains(where: { $0 > 0 }) || isNamed || isTables && option.id == "sql"
          || archetype.role == nil && archetype.products.contains(where: input.isRequired)
            && option.id != "memory"
      else { return nil }
      return (archetype, scores.max()!)
    }.sorted { $0.1 > $1.1 }.map(\.0)
  }

  private func placements(
    _ kinds: [Archetype], _ needs: [String], _ layouts: [StoreLayout], _ product: String?,
    _ scheme: Scheme?, isDivisible: Bool, prefersPostgreSQL: Bool
  ) -> [Placement] {
    let all = kinds.flatMap { kind in
      layouts.flatMap { layout in
        var capable = input.withProducts.placements(of: kind, in: layout, named: product).filter {
          needs.allSatisfy($0.offers) && scheme?.isImplemented(by: $0) != false
        }
        if input.prefersPointInTime, kind.isGeneral, capable.contains(where: \.restoresToAnyTime) {
          capable.removeAll { !$0.restoresToAnyTime }
        }
        let suited = capable.filter { prefersPostgreSQL && $0.hasRowLocks }
        let preferred =
          suited.first { input.isNamed($0.offering, in: ["postgresql"]) } ?? suited.first
        return ([preferred].compactMap(\.self) + capable.filter { $0.id != preferred?.id })
          .prefix(Self.productsTried)
      }
    }
    // If the named product lacks a capability, use it anyway, so that the analysis reports the gap.
    if all.isEmpty, product != nil, !needs.isEmpty {
      return placements(
        kinds, [], layouts, product, scheme, isDivisible: isDivisible,
        prefersPostgreSQL: prefersPostgreSQL)
    }
    let sharded = all.filter { isDivisible && $0.hasSinglePrimary && $0.layout.id == "one-region" }
      .map { placement in
        var placement = placement
        placement.isSharded = true
        return placement
      }
    return (all + sharded).map { placement in
      var placement = placement
      let isImplementing =
        placement.archetype.replication == nil
        || placement.archetype.replication == scheme?.option.id
      placement.scheme = isImplementing ? scheme : nil
      return placement
    }
  }

  /// The required products that could hold the group in place of this placement. It is empty for a
  /// specialized store, which does not compete with them.
  private func displaced(by placement: Placement, _ index: Int) -> [String] {
    guard placement.archetype.isGeneral, !input.isVendorFree, !input.isRequired(placement.offering)
    else { return [] }
    return input.constraints.required.values.filter { name in
      eligible[index].contains { $0.archetype.isGeneral && input.isNamed($0.offering, in: [name]) }
    }
  }

  private func first(for index: Int) -> StoreAssignment? {
    let group = groups[index]
    let permitted = eligible[index].filter { displaced(by: $0, index).isEmpty }
    let mustSpread = group.users.contains { $0.plan.requirements.survive?.value == .region }
    // Skip this for vendor-free stores, whose ranking already accounts for writes in a partition.
    let mustStayUp =
      !input.isVendorFree
      && group.writers.contains { $0.plan.requirements.onPartition?.value == .continue }
    // Start with a layout that the requirements evidently need, to save analyses.
    let placement =
      (input.isVendorFree ? simplestLayout(of: permitted, for: group) : nil)
      ?? permitted.first { mustStayUp && $0.layout.has(.localWrites) }
      ?? permitted.first { mustSpread && $0.layout.failoverSeconds != nil } ?? permitted.first
    if let existing = existingStores(for: index).first { return .existing(store: existing.name) }
    return placement.map { placement in
      let shared = StoreAssignment.new(placement.id, scope(of: index))
      return fits(index, shared)
        ? shared : .new(placement.id, .confined(regions: group.permittedRegions(workload)))
    }
  }

  /// The first layout of the best scheme that reaches every region in which the group is needed.
  private func simplestLayout(of placements: [Placement], for group: DataGroup) -> Placement? {
    let isRemote = Set(group.users.flatMap(input.entries)).count > 1
    let readsLocally =
      isRemote && group.users.contains { $0.plan.requirements.onPartition?.value == .continue }
    let spreading = group.users.filter { $0.plan.requirements.survive?.value == .region }
    // A promotion that loses writes can also break an invariant, unless the spec accepts that loss.
    let commitsRemotely = spreading.contains {
      !$0.writes.isEmpty && workload.needs(of: $0).durability
        || $0.writes.contains { !$0.invariants.isEmpty && group.items.contains(identical: $0) }
          && $0.plan.requirements.dataLoss == nil
    }
    let best = placements.prefix { $0.variant == placements[0].variant }
    return best.first {
      (!readsLocally || $0.layout.has(.localReads))
        && (spreading.isEmpty || $0.layout.failoverSeconds != nil)
        && (!commitsRemotely || $0.layout.has(.remoteCommit))
    }
  }

  /// The scope that the group's store must have, if it is declared or owned by a service.
  private func scope(of index: Int) -> StoreAssignment.Scope {
    groups[index].store.map { .declared(store: $0.name) } ?? owners[index].map {
      .owned(service: $0)
    } ?? .shared
  }

  /// Moves each group into another group's vendor-free store if that has stronger replication,
  /// because one store is simpler than two.
  private func consolidated(_ values: [StoreAssignment]) -> [StoreAssignment] {
    func strength(_ value: StoreAssignment, _ index: Int) -> [Int]? {
      guard let placement = placement(value, for: index), let scheme = placement.scheme,
        placement.archetype.replication == nil, !placement.writesEverywhere, !scheme.merges,
        fits(index, value),
        let options = input.knowledge.topics.first(where: { $0.id == Scheme.topic })?.options
      else { return nil }
      return [scheme.layout.fewestRegions, options.firstIndex { $0 === scheme.option } ?? 0]
    }
    let distinct = unique(values)
    return values.enumerated().map { index, own in
      guard strength(own, index) != nil else { return own }
      let hosts = ([own] + distinct).compactMap { value in
        strength(value, index).map { (value, $0) }
      }
      return hosts.max { $0.1.lexicographicallyPrecedes($1.1) }?.0 ?? own
    }
  }

  /// The stores of the system that could also hold a group.
  private func existingStores(for index: Int) -> [StoreNode] {
    guard groups[index].store == nil, owners[index] == nil else { return [] }
    return workload.graph.stores.filter { store in
      let kind = store.product.flatMap { input.catalog.archetype(of: $0.id) }
      return store.isSourceOfTruth && store.value.legacy?.value != true && !store.isLocal
        && input.spec.stores[store.name] != nil && !input.openStores.contains(store.name)
        && eligible[index].contains { $0.archetype.id == kind?.id }
    }
  }

  private func place(in sketch: inout Sketch) {
    var values: [StoreAssignment] = []
    for (index, group) in groups.enumerated() {
      // Data without a store joins a declared store of the same kind.
      let own = first(for: index)
      let declared = groups.indices.lazy.filter { groups[$0].store != nil && group.store == nil }
        .compactMap(first).first {
          own?.placement?.archetype == $0.placement?.archetype && fits(index, $0)
        }
      guard let value = declared ?? own else {
        sketch.obstacles.append(obstacle(for: group))
        continue
      }
      values.append(value)
    }
    guard sketch.obstacles.isEmpty else { return }
    if input.isVendorFree { values = consolidated(values) }
    for (index, group) in groups.enumerated() {
      if case .store(let selected)? = sketch.selection[.store(group: group.name)],
        fits(index, selected)
      {
        values[index] = selected
      }
    }
    let members = Dictionary(grouping: groups.indices) { values[$0] }
    for value in unique(values) {
      let store = addStore(value, for: members[value]!, to: &sketch)
      // If the spec declares a store but assigns it no data, the user meant it for these groups, so
      // try no alternatives to it.
      if value == .existing(store: store),
        input.analysis.facts.graph.store(store)?.data.isEmpty == true
      {
        continue
      }
      offerMoves(from: value, members[value]!, store: store, others: unique(values), to: &sketch)
      offerMerges(of: members[value]!, store: store, to: &sketch)
    }
  }

  private func placement(_ value: StoreAssignment, for index: Int) -> Placement? {
    eligible[index].first { $0.id == value.placement }
  }

  private func fits(_ index: Int, _ value: StoreAssignment) -> Bool {
    // A group without a declared store or an owner can join any store but a service's own.
    switch (scope(of: index), value.scope) {
    case (.shared, .owned): return false
    case (let required, let offered): if required != .shared, required != offered { return false }
    }
    // Isolate data with residency limits in its own store, since other data may replicate anywhere.
    if case let permitted = groups[index].permittedRegions(workload), !permitted.isEmpty,
      value.scope == .shared,
      groups.contains(where: { $0.permittedRegions(workload) != permitted }),
      value.placement?.layout != "home-regions"
    {
      return false
    }
    return placement(value, for: index) != nil
      || existingStores(for: index).contains { value == .existing(store: $0.name) }
  }

  private func addStore(_ value: StoreAssignment, for members: [Int], to sketch: inout Sketch)
    -> String
  {
    let group = DataGroup(
      items: members.flatMap { groups[$0].items },
      store: members.lazy.compactMap { groups[$0].store }.first)
    var name = ""
    if case .existing(let store) = value { name = store }
    if var placement = placement(value, for: members[0]).map({ group.locating($0, workload) }) {
      placement.demand = (kinds(for: group), group.needs(workload))
      let isCopy =
        placement.archetype.kind == .memory
        && group.items.allSatisfy { !$0.value.derivedFrom.isEmpty }
      name = sketch.addStore(
        placement, named: group.store?.name, ownedBy: owners[members[0]],
        role: isCopy ? "derived" : nil, workload)
      sketch.owners[name] = owners[members[0]]
      sketch.permittedRegions[name] =
        group.staysHome(workload) ? group.homes(workload) : group.permittedRegions(workload)
      for item in group.items { assignWriters(of: item, placement, &sketch) }
      for product in unique(members.flatMap { displaced(by: placement, $0) }) {
        sketch.broken.append("It does not use \(code(product)), which is required.")
      }
    }
    for item in group.items where sketch.data[item.name]["stores"] == nil {
      sketch.data[item.name].fill(["store": .text(name)])
    }
    return name
  }

  /// Sets the item's `written_in` regions from its placement, unless the spec already does.
  private func assignWriters(of item: DataNode, _ placement: Placement, _ sketch: inout Sketch) {
    let regions = placement.regions
    if placement.layout.has(.homed) {
      let isShared = item.isBounded && item.value.home == nil && input.spec.data[item.name] != nil
      sketch.data[item.name].fill([
        "home": "per-item", "escrow": isShared ? "true" : nil, "written_in": .texts(regions),
      ])
    } else if placement.layout.has(.merges)
      || placement.layout.has(.separate) && item.value.derivedFrom.isEmpty
    {
      let origins = item.writers.flatMap(input.entries)
      let writing = regions.filter { origins.isEmpty || origins.contains($0) }
      sketch.data[item.name].fill(["written_in": .texts(writing.isEmpty ? regions : writing)])
    } else if placement.layout.id == "remote-replicas" {
      sketch.data[item.name].fill(["written_in": .texts([regions[0]])])
    }
  }

  private func offerMoves(
    from value: StoreAssignment, _ members: [Int], store: String, others: [StoreAssignment],
    to sketch: inout Sketch
  ) {
    func offer(_ indices: [Int], _ target: StoreAssignment, remedies: [String]?) {
      let moving = indices.filter { fits($0, target) }
      guard target != value, !moving.isEmpty else { return }
      sketch.moves.append(move(moving, to: target, remedies: remedies))
    }
    let current = placement(value, for: members[0])
    let declared = members.lazy.map(scope).first { $0 != .shared } ?? .shared
    let all = subjects(of: members, in: store)
    // Offer to move all of the store's groups to another store, product or layout.
    for other in others { offer(members, other, remedies: nil) }
    var ids: Set<Placement.ID> = []
    var kinds: Set<[String]> = []
    for index in members {
      for placement in eligible[index] where ids.insert(placement.id).inserted {
        // If the design has no problems, one alternative per archetype and layout is enough.
        let isFirst = kinds.insert([placement.archetype.id, placement.layout.id]).inserted
        // Try each consensus-based product even in a sound design, because their prices vary
        // widely.
        let isPlain =
          !input.isVendorFree && (isFirst || placement.scheme?.option.id == "consensus")
          && !placement.isSharded && displaced(by: placement, index).isEmpty
          && placement.layout.fewestRegions <= current?.layout.fewestRegions ?? 1
        offer(members, .new(placement.id, declared), remedies: isPlain ? nil : all)
      }
    }
    // Offer to move a single group out of the shared store.
    for index in members where members.count > 1 && scope(of: index) == .shared {
      let own = subjects(of: [index], in: store)
      for other in others { offer([index], other, remedies: own) }
      var kinds: Set<String> = []
      for placement in eligible[index]
      where kinds.insert("\(placement.archetype.id) \(placement.layout.id) \(placement.isSharded)")
        .inserted || input.isVendorFree
      {
        offer([index], .new(placement.id, .separate(group: groups[index].name)), remedies: own)
      }
    }
  }

  /// Adds a search move for each general-purpose store that could hold both the groups in `members`
  /// and other groups that the same operations use.
  private func offerMerges(of members: [Int], store: String, to sketch: inout Sketch) {
    let users = members.flatMap { groups[$0].users }
    let related = groups.indices.filter { index in
      !members.contains(index) && groups[index].users.contains(where: users.contains(identical:))
    }
    for placement in eligible[members[0]] where placement.archetype.isGeneral {
      let shared = StoreAssignment.new(placement.id, .shared)
      let joining = related.filter { fits($0, shared) }
      guard !joining.isEmpty, members.allSatisfy({ fits($0, shared) }) else { continue }
      sketch.merges.append(
        move(members + joining, to: shared, remedies: subjects(of: members, in: store)))
    }
  }

  private func move(_ indices: [Int], to target: StoreAssignment, remedies: [String]?) -> Variation
  {
    let changes = indices.map {
      (DesignQuestion.store(group: groups[$0].name), DesignAnswer.store(target))
    }
    return Variation(changes: Dictionary(uniqueKeysWithValues: changes), remedies: remedies)
  }

  /// The subjects whose problems could be solved by moving the groups to another store.
  private func subjects(of indices: [Int], in store: String) -> [String] {
    [store, ""] + indices.flatMap { groups[$0].items.map(\.name) + groups[$0].users.map(\.name) }
  }

  private func obstacle(for group: DataGroup) -> String {
    let isByzantine = kinds(for: group).contains { $0.offers.contains("byzantine") }
    let needs =
      (isByzantine ? ["Byzantine fault tolerance"] : [])
      + group.needs(workload).compactMap { DataGroup.phrases[$0] }
    let limits = [
      input.constraints.managedOnly?.value == true ? "`managed_only`" : nil,
      input.constraints.forbidden.isEmpty ? nil : "`forbidden`",
    ].compactMap(\.self)
    let items = codes(group.items.map(\.name)) ?? ""
    if let product = group.store?.value.vendorProduct?.value {
      return "The catalog has no layout of \(code(product)) that can hold \(items)"
        + (limits.isEmpty ? "." : " within \(English.list(limits)).")
    }
    return "No product provides \(needs.isEmpty ? "storage" : English.list(needs)) for \(items)"
      + (limits.isEmpty ? "." : " within \(English.list(limits)).")
  }
}

extension DataGroup {
  /// Whether every transaction stays within one value of the items' key.
  fileprivate var isDivisible: Bool {
    items.contains { $0.value.key != nil }
      && items.allSatisfy { $0.invariants.isDisjoint(with: [.sumPreserved, .sequentialID]) }
      && !writers.contains { $0.plan.requirements.ordering?.value == .total }
  }
}

extension Archetype {
  fileprivate func isOf(_ kind: StoreKind) -> Bool {
    isGeneral
      ? kind == (isSQL ? .sql : .keyValue) : kind == storeKind && (role == nil || kind != .keyValue)
  }

  /// Whether the kind of store holds ordinary records.
  var isGeneral: Bool {
    ["sql", "unsharded", "sharded-sql", "distributed-sql", "documents", "key-value"].contains(id)
  }
}
