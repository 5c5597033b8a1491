import Analysis
import Knowledge
import SystemGraph
import SystemModel
import Testing

/// A requirement is judged alike by every route on which an operation needs a store.
///
/// Each family enumerates small stores, and decides from theory which of them meet the requirement.
struct DependencyLaws {
  enum Route: CaseIterable {
    case direct, call, twoCalls, lock, calledLock, dependsOn, transitiveDependsOn
    case optionalCall, fallback, weakerCallee

    /// Whether the requirement applies to the store.
    var isBinding: Bool { ![.optionalCall, .fallback, .weakerCallee].contains(self) }
    var reachesData: Bool {
      ![.lock, .calledLock, .dependsOn, .transitiveDependsOn].contains(self)
    }
  }

  struct Case: CustomTestStringConvertible {
    let store: String
    let requirement: String
    /// A value of the same requirement that the store meets.
    let weaker: String
    let isSafe: Bool
    let categories: Set<String>
    var access = "writes: [item], update: overwrite"
    /// Whether the requirement is about the data, and so says nothing about a lock.
    var isAboutData = false

    var testDescription: String { "\(requirement) on \(store)" }

    func spec(by route: Route) -> String {
      let required = "requirements: {\(requirement)}"
      let entry = "entry: {service: edge, calls: [app], \(required)"
      let work = "work: {service: app, \(access)"
      let operations =
        switch route {
        case .direct: "\(work), \(required)}"
        case .call: "\(entry)}, \(work)}"
        case .twoCalls:
          "entry: {service: edge, calls: [hub], \(required)}, pass: {service: hub, calls: [app]}, \(work)}"
        case .lock: "work: {service: app, holds: turn, \(required)}"
        case .calledLock: "\(entry)}, work: {service: app, holds: turn}"
        case .dependsOn: "work: {service: app, \(required)}"
        case .transitiveDependsOn: "work: {service: edge, \(required)}"
        case .optionalCall: "\(entry), optional: [app]}, \(work)}"
        case .fallback: "\(entry), fallback: true}, \(work)}"
        case .weakerCallee: "\(entry)}, \(work), requirements: {\(weaker)}}"
        }
      let places = "runs_in: [e/a, e/b, w/a, n/a]"
      let isLocked = route == .lock || route == .calledLock
      let isDependent = route == .dependsOn || route == .transitiveDependsOn
      return """
        topology: {regions: {e: [a, b, c], w: [a, b], n: [a]}}
        services:
          edge: {\(places)\(route == .transitiveDependsOn ? ", depends_on: [app]" : "")}
          hub: {\(places)}
          app: {\(places)\(isDependent ? ", depends_on: [db]" : "")}
        stores: {db: {\(store)}}
        \(route.reachesData ? "data: {item: {store: db, class: content}}" : "")
        \(isLocked ? "coordination: {turn: {purpose: mutual-exclusion, store: db, lease: 60s}}" : "")
        operations: {\(operations)}
        """
    }
  }

  private static let zones = "replicas: [e/a, e/b, e/c]"

  /// A majority of the voters must remain after the loss of any one zone or region.
  private static let quorums: [Case] = [
    ("zone", ["e/a", "e/a", "e/b"]), ("zone", ["e/a", "e/b", "e/c"]),
    ("zone", ["e/a", "e/a", "e/a", "e/b", "e/c"]), ("region", ["e/a", "e/b", "w/a"]),
    ("region", ["e/a", "w/a", "n/a"]), ("region", ["e/a", "e/b", "e/c", "w/a", "n/a"]),
  ].flatMap { (level: String, voters: [String]) -> [Case] in
    let domains = Dictionary(grouping: voters) { $0.prefix(level == "zone" ? 3 : 1) }
    let left = voters.count - domains.values.map(\.count).max()!
    return ["etcd", "zookeeper"].map {
      Case(
        store: "product: \($0), replicas: \(voters)", requirement: "survive: \(level)",
        weaker: "survive: node", isSafe: 2 * left > voters.count,
        categories: ["quorum-shared-domain", "hidden-site-dependency"])
    }
  }

  /// Tolerating f Byzantine nodes takes a Byzantine protocol and 3f + 1 nodes.
  private static let byzantine: [Case] = [("cometbft", 4), ("cometbft", 7), ("etcd", 7)].flatMap {
    (product: String, nodes: Int) -> [Case] in
    let places = (0..<nodes).map { ["e/a", "e/b", "e/c"][$0 % 3] }
    return [1, 2].map { (faults: Int) -> Case in
      Case(
        store: "product: \(product), replicas: \(places)",
        requirement: "byzantine: true, tolerate_faults: \(faults)",
        weaker: "byzantine: false, tolerate_faults: 1",
        isSafe: product == "cometbft" && nodes >= 3 * faults + 1,
        categories: ["byzantine-outside-model", "too-few-replicas"])
    }
  }

  /// A failover must start before the recovery time is over.
  private static let recovery: [Case] = [10, 300].map { (seconds: Int) -> Case in
    Case(
      store: "product: postgresql, \(zones), failover: {mode: automatic, timeout: \(seconds)s}",
      requirement: "recovery_time: 120s", weaker: "recovery_time: 1h", isSafe: seconds < 120,
      categories: ["recovery-time-infeasible"])
  }

  /// An acknowledged write survives a failover only if a majority has it.
  private static let dataLoss: [Case] = ["1", "majority"].map { (concern: String) -> Case in
    Case(
      store: "product: mongodb, \(zones), settings: {w: \(concern), j: true}",
      requirement: "data_loss: none", weaker: "data_loss: 1h", isSafe: concern == "majority",
      categories: ["ack-write-loss"], isAboutData: true)
  }

  /// Only a read that confirms the leader is linearizable.
  private static let consistency: [Case] = [true, false].map { (isLocal: Bool) -> Case in
    Case(
      store: "product: etcd, \(zones), settings: {serializable: \(isLocal)}",
      requirement: "consistency: linearizable", weaker: "consistency: eventual", isSafe: !isLocal,
      categories: ["consistency-not-met", "stale-read"], access: "reads: [item]", isAboutData: true)
  }

  @Test(arguments: quorums + byzantine + recovery + dataLoss + consistency)
  func `a store has a serious finding exactly if it misses a requirement that reaches it`(
    _ sample: Case
  )
    throws
  {
    for route in Route.allCases where route.reachesData || !sample.isAboutData {
      let spec = sample.spec(by: route)
      let found = try analyze(spec, with: ProjectKnowledge.base).findings.filter {
        $0.rule.severity >= .high && sample.categories.contains($0.rule.category)
      }
      #expect(
        found.isEmpty == (sample.isSafe || !route.isBinding),
        "\(route): \(found.map(\.rule.id)) in\n\(spec)")
    }
  }

  @Test func `requirements flow around a cycle of calls`() throws {
    let analysis = try analyze(
      """
      services: {a: {}, b: {}}
      operations:
        first: {service: a, calls: [b], requirements: {survive: zone}}
        second: {service: b, calls: [a], requirements: {recovery_time: 1m}}
      """, with: ProjectKnowledge.base)
    for operation in analysis.facts.graph.operations {
      let required = operation.plan.requirements
      #expect(required.survive?.value == .zone && required.recoveryTime?.value == .seconds(60))
    }
  }
}
