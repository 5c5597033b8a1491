import Analysis
import Budgets
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Computes the line items of a design's bill, and the effort of operating each one.
struct Pricing {
  private let facts: FactBase
  private let knowledge: KnowledgeBase
  private let tables: [OutlineTable]
  let prices: PriceList
  private var products: Set<String> = []

  /// The fraction of its planning capacity up to which a server runs on a burstable machine.
  private static let burstableLoad = 0.4
  /// The multipliers for the cost of operating a product.
  private static let effort = (selfHosted: 3.0, withoutOperators: 6.0, unfamiliar: 2.0, second: 0.5)

  private var spec: SystemDescription { facts.graph.description }

  init(_ facts: FactBase, _ knowledge: KnowledgeBase) {
    (self.facts, self.knowledge) = (facts, knowledge)
    tables = OutlineTable.all(in: facts, knowledge)
    prices = PriceList(knowledge)
  }

  /// The bill's line for the servers and load balancers of the new services.
  func serverLine() -> CostEstimate.Line? {
    let services = facts.graph.services.filter { service in
      !service.isExternal && (!service.operations.isEmpty || service.value.instanceRange != nil)
        && service.value.existing?.value != true
        && !service.places.contains { spec.topology?.value.regions[$0.region]?.value.kind != nil }
    }
    let cloud = services.lazy.flatMap(\.places).compactMap { [spec] in spec.provider(of: $0.region)
    }.first
    var (steady, idle, micro) = (0, 0, 0)
    var peak = (instances: 0, months: 0.0)
    for service in services {
      let rate = service.operations.reduce(0) { $0 + Servers.requests(of: $1, facts.budgets) }
      let range = service.value.instanceRange
      let needed = Servers.instances(for: rate)
      // An autoscaled service runs what its load needs, and not its maximum.
      let count =
        range?.isAutoscaled == false
        ? range?.max ?? needed : min(max(needed, range?.min ?? 1), range?.max ?? .max)
      let isIdle =
        rate / Double(count) <= Self.burstableLoad * Servers.instanceRate
        && !service.operations.contains { $0.value.pushes != nil }
      let duty = Servers.peakShare(of: service.operations, facts)
      let usual = min(count, Servers.instances(for: rate * duty))
      if !isIdle {
        steady += usual
        peak = (peak.instances + count - usual, peak.months + duty * Double(count - usual))
      } else if rate > 0, rate <= StoreBill.micro.rate {
        micro += count
      } else {
        idle += count
      }
    }
    guard !services.isEmpty else { return nil }
    func charge(_ count: Int, _ unit: ListPrice.Unit, _ size: String, share: Double = 1) -> Charge?
    {
      count == 0
        ? nil
        : prices.plain(unit, in: cloud).charge(
          Double(count) * StoreBill.smallestCores,
          "\(English.count(count, "instance")) × 2 \(size)",
          factor: share)
    }
    var charges = [
      charge(steady, .vcpu, "vCPUs")?.following(.instanceRate),
      charge(idle, .burstableVCPU, "burstable vCPUs"),
      charge(micro, .burstableVCPU, "burstable vCPUs with 1 GB", share: StoreBill.micro.price),
      charge(
        peak.instances, .vcpu, "vCPUs at peak times",
        share: peak.months / Double(max(peak.instances, 1)))?.following(.instanceRate),
    ].compactMap(\.self)
    let requests = services.flatMap(\.operations).filter { $0.isRequest && !$0.isLookup }
    let regions = Set(requests.flatMap { $0.service?.places.map(\.region) ?? [] }).count
    if cloud != nil, regions > 0, steady + idle + micro > 1 {
      let millions =
        requests.reduce(0) { $0 + facts.averageRate(of: $1) } * StoreBill.month / 1e6
      charges += [
        prices.plain(.balancer, in: cloud).charge(
          Double(regions), English.count(regions, "load balancer")),
        prices.plain(.millionBalanced, in: cloud).charge(
          millions, "\(countText(rounded(millions))) million requests"
        ).following(.averageLoad),
      ]
    }
    return .init(name: "", charges: charges, isProxy: cloud == nil, parts: 0)
  }

  /// Returns `nil` for a store on devices or at sites, whose hardware is not part of the bill.
  mutating func line(for store: StoreNode) -> CostEstimate.Line? {
    let profile = StoreProfile(
      store, in: facts, knowledge: knowledge, tables: tables)
    guard !profile.isOnClients else { return nil }
    var line = CostEstimate.Line(
      name: store.name, product: (store.product?.id ?? "") + (profile.offering?.skill ?? ""),
      engineers: profile.engineers)
    line.needsOperator = !profile.isManaged && !store.isInProcess && store.product != nil
    // A coordinator adds no operating cost, because the store that needs it already includes that.
    line.operating = store.role == .coordination && !store.neededBy.isEmpty ? 0 : operating(profile)
    guard !store.isInProcess else {
      line.charges = [Charge(text: "in the application's memory", dollars: 0)]
      line.parts = 0
      return line
    }
    // A CDN runs where the clients are, and is billed by the cloud of its origin.
    let regions = profile.regions + (store.isCache ? spec.topology?.value.regions.names ?? [] : [])
    let cloud = store.product?.platform ?? regions.lazy.compactMap(spec.provider).first
    let bill = StoreBill(profile, in: cloud, prices)
    line.charges =
      profile.isAtSites
      ? [Charge(text: "on the hardware of each site, which is not priced", dollars: 0)]
      : bill.charges
    line.isProxy = !bill.isListed && !profile.isAtSites && (profile.isManaged || cloud == nil)
    let isNewToTeam = isUnfamiliar(profile) && profile.archetype?.role == nil
    let addsVendor =
      profile.isManaged && store.product?.platform == nil && profile.archetype?.isGeneral == true
    // Penalize a non-default SQL engine, so that it cannot win by saving a few dollars.
    let isOtherEngine =
      spec.isNew && spec.team?.value.skills.isEmpty != false
      && profile.archetype?.kind == .sql
      && profile.offering?.skill != profile.archetype?.products[0].skill
    line.addsTechnology = isNewToTeam || addsVendor || isOtherEngine
    let name = profile.offering?.title ?? store.product?.name ?? ""
    line.burdens = [
      isUnfamiliar(profile) ? "uses \(name), which is new to your team" : nil,
      isOtherEngine ? "leaves the default engine for \(name)" : nil,
      lacksSQL(profile) ? "keeps business records without SQL" : nil,
      line.needsOperator && cloud != nil ? "needs \(name) to be self-hosted" : nil,
      profile.isShardedByApplication ? "makes the application route to shards" : nil,
    ].compactMap(\.self).filter { _ in !name.isEmpty }
    // A CDN has no servers to look after.
    if profile.archetype?.kind == .cdn { line.parts = 0 }
    line.parts += profile.parts.count { $0.nodes > 0 } + (profile.isShardedByApplication ? 1 : 0)
    return line
  }

  private func allowance(_ subject: String) -> Double? {
    prices.has(subject)
      ? prices.entry(.operating, of: subject)?.tiers[.operating]?.cost(of: 1) ?? 0 : nil
  }

  private func isUnfamiliar(_ profile: StoreProfile) -> Bool {
    spec.team?.value.skills.isEmpty == false && [nil, .unskilled].contains(profile.skill)
  }

  /// Whether business records are in a non-SQL database that the team does not know. Such records
  /// usually need SQL later, for reports and constraints that the spec omits.
  private func lacksSQL(_ profile: StoreProfile) -> Bool {
    profile.archetype?.isGeneral == true && [nil, .unskilled].contains(profile.skill)
      && profile.archetype?.id.hasSuffix("sql") == false
      && profile.store.data.contains(where: \.isBusinessRecord)
  }

  private mutating func operating(_ profile: StoreProfile) -> Double {
    let team = spec.team?.value
    let kind = profile.isShardedByApplication ? "sharded-sql" : profile.archetype?.id
    var amount =
      allowance("kind/\(kind ?? "")") ?? allowance("kind/other") ?? 0
    if !profile.isManaged, !profile.store.isInProcess {
      amount *= team?.operators?.value == 0 ? Self.effort.withoutOperators : Self.effort.selfHosted
    }
    if isUnfamiliar(profile) { amount *= Self.effort.unfamiliar }
    if lacksSQL(profile) {
      amount += allowance("kind/records-without-sql") ?? 0
    }
    return products.insert(profile.store.product?.id ?? "").inserted
      ? amount : amount * Self.effort.second
  }
}
