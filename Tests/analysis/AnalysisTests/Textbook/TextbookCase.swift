/// A tiny system, and whether theory says that it is safe from one hazard.
///
/// The operation `work` has the fact in question, and `db` is the store in question. The case is
/// written as YAML text, so it shares no code with the analysis.
struct TextbookCase {
  /// The way in which the operation with the requirement depends on the fact.
  enum Route: CaseIterable {
    case direct, call, twoCalls, invokedCall, anyHandler, consumer
    case lock, calledLock, dependsOn, transitiveDependsOn
    case optionalCall, fallback, weakerCallee

    static let calls: [Route] = [.direct, .call, .twoCalls, .invokedCall, .anyHandler]
    static let indirect: [Route] = [.lock, .calledLock, .dependsOn, .transitiveDependsOn]
    /// The routes on which the requirement does not reach the fact.
    static let exempt: [Route] = [.optionalCall, .fallback, .weakerCallee]
  }

  /// A safeguard for something other than the fact.
  enum Bystander: CaseIterable {
    case absent, rowLock, version, uniqueIndex, repairJob, fencedLock
  }

  var isSafe: Bool
  var routes: [Route]
  /// The keys of `db`, and of its `item`.
  var store = "product: postgresql, \(zones), \(synchronous)"
  var item = "class: content"
  /// The keys of the steps of `work`, and its other keys.
  var steps = ["writes: [item], update: overwrite"]
  var work: [String] = []
  /// The requirements and other keys of the outermost operation.
  var requirement = ""
  var outer: [String] = []
  /// A value of the requirement that the system meets.
  var weaker = ""
  /// Further entries, by section.
  var entries: [String: [String]] = [:]
  var places = "e/a, e/b, w/a, n/a"
  var roundTripMilliseconds = 80
  /// Further keys of each link, after a comma.
  var link = ""

  static let zones = "replicas: [e/a, e/b, e/c]"
  static let regions = "replicas: [e/a, w/a, n/a]"
  static let synchronous = "settings: {synchronous_standby_names: ANY 1 (*)}"
  static let bus = "bus: {product: kafka, \(zones), settings: {min.insync.replicas: 2}}"

  func spec(by route: Route, beside bystander: Bystander) -> String {
    var sections = entries
    func add(_ section: String, _ entries: String...) {
      sections[section] =
        sections[section, default: []]
        + entries.filter {
          !sections[section, default: []].contains($0)
        }
    }
    var steps = Route.indirect.contains(route) ? [] : steps
    let profile = "profile: {store: side, key: user-id}"
    let side = "side: {product: cockroachdb, \(Self.regions)}"
    switch bystander {
    case .absent: break
    case .rowLock, .version, .uniqueIndex:
      let keys =
        bystander == .uniqueIndex
        ? "writes: {profile: {update: insert, guard: unique-index}}"
        : "reads: [profile], writes: [profile], guard: \(bystander == .rowLock ? "row-lock" : "version")"
      // The safeguard shares the transaction of the fact, if there is one.
      let isShared = steps.first?.contains("transaction: t") == true
      // An earlier write would show a retry that the request has run, and so be related.
      let isRetried = outer.contains { $0.hasPrefix("retries") }
      steps.insert(keys + (isShared ? ", transaction: t" : ""), at: isRetried ? steps.count : 0)
      add("data", isShared ? profile.replacing("side", with: "db") : profile)
      if !isShared { add("stores", side) }
    case .repairJob:
      add("stores", side)
      add("data", profile)
      add("operations", "rename: {writes: [profile]}", "mend: {every: 1m, repairs: [rename]}")
    case .fencedLock:
      add("stores", side)
      add("data", profile)
      add("coordination", "other: {store: side, lease: 5m, fencing: token, protects: [side]}")
      add("operations", "tidy: {every: 1h, holds: other, writes: [profile]}")
    }
    let listed = steps.enumerated().map { "{do: s\($0), \($1)}" }.joined(separator: ", ")
    var work = ["service: app"] + work + (steps.isEmpty ? [] : ["steps: [\(listed)]"])
    let outer = outer + (requirement.isEmpty ? [] : ["requirements: {\(requirement)}"])
    func addOperation(_ name: String, _ keys: [String]) {
      add("operations", "\(name): {\(keys.joined(separator: ", "))}")
    }
    func addEntry(_ keys: String...) { addOperation("entry", ["service: edge"] + keys + outer) }
    if route == .lock || route == .calledLock {
      work.append("holds: turn")
      add("coordination", "turn: {purpose: mutual-exclusion, store: db, lease: 60s}")
    }
    switch route {
    case .direct, .lock, .dependsOn: work += outer
    case .call, .calledLock: addEntry("calls: [app]")
    case .twoCalls:
      addEntry("calls: [hub]")
      addOperation("pass", ["service: hub", "calls: [app]"])
    case .invokedCall:
      addEntry("calls: [app]", "invokes: {work: 1}")
      addOperation("status", ["service: app"])
    case .anyHandler:
      addEntry("calls: [app]")
      addOperation("rework", work)
    case .consumer:
      work += ["consumes: {Asked: {from: bus, dead_letter: true}}"] + outer
      add("stores", Self.bus)
      addOperation("emit", ["publishes: {Asked: {to: bus, key: request-id}}"])
    case .transitiveDependsOn: addEntry()
    case .optionalCall: addEntry("calls: [app]", "optional: [app]")
    case .fallback: addEntry("calls: [app]", "fallback: true")
    case .weakerCallee:
      addEntry("calls: [app]")
      work.append("requirements: {\(weaker)}")
    }
    addOperation("work", work)
    let isDependent = route == .dependsOn || route == .transitiveDependsOn
    add(
      "services",
      "edge: {runs_in: [\(places)]\(route == .transitiveDependsOn ? ", depends_on: [app]" : "")}",
      "hub: {runs_in: [\(places)]}",
      "app: {instances: 4, runs_in: [\(places)]\(isDependent ? ", depends_on: [db]" : "")}")
    add("stores", "db: {\(store)}")
    if !Route.indirect.contains(route) { add("data", "item: {store: db, \(item)}") }
    let links = ["e, w", "e, n", "w, n"].map {
      "{between: [\($0)], rtt: \(roundTripMilliseconds)ms\(link)}"
    }
    add(
      "topology", "regions: {e: [a, b, c], w: [a, b, c], n: [a]}",
      "links: [\(links.joined(separator: ", "))]")
    return sections.sorted { $0.key < $1.key }.map {
      "\($0.key):\n  " + $0.value.joined(separator: "\n  ")
    }
    .joined(separator: "\n")
  }
}

/// The cases of one result from theory.
struct TextbookFamily {
  static let all = replication + protocols + paths + sums

  let name: String
  /// The categories of the findings that name its hazard.
  let categories: Set<String>
  let cases: [TextbookCase]

  init(_ name: String, _ categories: Set<String>, cases: (inout [TextbookCase]) -> Void) {
    var all: [TextbookCase] = []
    cases(&all)
    (self.name, self.categories, self.cases) = (name, categories, all)
  }
}
