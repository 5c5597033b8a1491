/// The purpose of a deployment, as far as the path of its files shows it. The cases are in the
/// order in which they are reported.
package enum DeploymentPurpose: String, Sendable, Comparable, CaseIterable {
  case production, unspecified, staging
  /// Development, tests and examples.
  case development

  private static let examples: Set<Substring> = [
    "example", "examples", "sample", "samples", "demo", "demos", "doc", "docs", "tutorial",
    "tutorials", "quickstart", "hack", "benchmark", "benchmarks",
  ]
  private static let productionWords: Set<Substring> = ["prod", "production", "prd"]
  private static let stagingWords: Set<Substring> = [
    "staging", "stage", "stg", "preprod", "nonprod", "qa", "uat",
  ]
  private static let developmentWords: Set<Substring> = [
    "dev", "devel", "develop", "development", "sandbox", "e2e", "minikube", "devcontainer", "debug",
    "pentest", "loadtest", "perftest",
  ]
  /// These words also start the names of production components, as in `local-storage`.
  private static let developmentEndings: Set<Substring> = [
    "local", "ci", "test", "tests", "testing", "example", "sample", "demo",
  ]

  init(path: String) {
    let names = path.lowercased().replacing("pre-prod", with: "preprod")
      .replacing("non-prod", with: "nonprod").split(separator: "/")
    var words: Set<Substring> = []
    var endings: Set<Substring> = []
    for name in names {
      let parts = Self.words(in: name)
      words.formUnion(parts)
      endings.formUnion(parts.suffix(1))
    }
    if names.contains(where: Self.examples.contains) {
      self = .development
    } else if !words.isDisjoint(with: Self.productionWords) {
      self = .production
    } else if !words.isDisjoint(with: Self.stagingWords) {
      self = .staging
    } else if !words.isDisjoint(with: Self.developmentWords)
      || !endings.isDisjoint(with: Self.developmentEndings)
    {
      self = .development
    } else {
      self = .unspecified
    }
  }

  /// The words of a name, without file extensions and without numbers such as that of `dev2`.
  static func words(in name: Substring) -> [Substring] {
    name.split { !$0.isLetter && !$0.isNumber }.compactMap { word in
      guard !["yaml", "yml", "json", "tfvars"].contains(word) else { return nil }
      let stem = word.lastIndex(where: \.isLetter).map { word[...$0] } ?? word
      // `stage1` is usually a step of a deployment.
      return stem == "stage" ? word : stem
    }
  }

  /// These words name an environment or a production component, as in `model-training`.
  private static let ambiguousWords: Set<Substring> = [
    "training", "integration", "int", "sit", "acceptance", "perf", "performance", "load", "preview",
    "lab", "playground",
  ]

  /// The paths that would show that a name in `path` is an environment other than production, such
  /// as `envs/prod` for `envs/training/db`.
  static func productionCounterparts(of path: String) -> [String] {
    path.split(separator: "/").flatMap { name in
      words(in: name).filter(ambiguousWords.contains).flatMap { word in
        productionWords.map {
          String(path[..<word.startIndex] + $0)
            + path[word.endIndex..<name.endIndex].drop(while: \.isNumber)
        }
      }
    }
  }

  private static let collections: Set<Substring> = ["apps", "applications", "namespaces"]

  /// The folders, such as `apps/dev`, that hold development tools and are not an environment. An
  /// environment would have a base, or another environment, beside it.
  static func categories(among paths: [String]) -> Set<String> {
    var children: [Substring: Set<String>] = [:]
    for folder in Set(paths.map(FileTree.folder)) {
      let names = folder.split(separator: "/")
      for (parent, name) in zip(names, names.dropFirst()) where collections.contains(parent) {
        children[folder[..<name.startIndex], default: []].insert(String(name))
      }
    }
    var categories: Set<String> = []
    for (parent, names) in children {
      let hasEnvironments = names.contains {
        $0 == "base" || [.production, .staging].contains(DeploymentPurpose(path: $0))
      }
      for name in names where !hasEnvironments && name.hasPrefix("dev") {
        categories.insert(String(parent) + name)
      }
    }
    return categories
  }

  package static func < (left: Self, right: Self) -> Bool {
    allCases.firstIndex(of: left) ?? 0 < allCases.firstIndex(of: right) ?? 0
  }
}

extension Inventory {
  /// Gives an environment to each resource that its reader left unspecified.
  mutating func assignEnvironments(in tree: FileTree) {
    for index in resources.indices where resources[index].environment == .unspecified {
      resources[index].environment = tree.environment(of: resources[index].scope)
    }
    // A Compose project that restarts nothing, or has only disposable services, is for local use if
    // the system is also deployed in another way.
    let services = resources.indices.filter { resources[$0].isComposeService }
    let hasOtherPlatform = resources.contains {
      !$0.isComposeService && $0.environment < .development
    }
    let restarting = Set(
      services.filter { resources[$0].attributes["restarts"].bool != false }.map {
        resources[$0].scope
      })
    let lasting = restarting.intersection(
      services.filter { !resources[$0].isDisposable }.map { resources[$0].scope })
    let deployed = Set(
      services.filter { resources[$0].environment == .production }.map { resources[$0].name })
    for index in services where resources[index].environment == .unspecified {
      let service = resources[index]
      if hasOtherPlatform || deployed.contains(service.name), !lasting.contains(service.scope),
        !tree.starts.contains(service.scope)
      {
        resources[index].environment = .development
      }
    }
  }

  /// Keeps the resources of the environment that is closest to production.
  ///
  /// - Returns: The sorted paths of the deployments that were left out.
  mutating func keepOneEnvironment() -> [String] {
    let closest = resources.filter(\.mayRunSomething).map(\.environment).min()
    let limit = max(closest ?? .development, .unspecified)
    let eligible = resources.filter { $0.environment <= limit }
    let units = Dictionary(grouping: eligible, by: \.unit).sorted {
      ($0.value[0].environment, $0.key) < ($1.value[0].environment, $1.key)
    }
    var seen: Set<String> = []
    var kept: Set<String> = []
    for (unit, members) in units {
      // A deployment that mostly repeats the names of another one is a second environment.
      let names = Set(members.map { "\($0.kind) \($0.name)" })
      guard 2 * names.count(where: seen.contains) <= names.count else { continue }
      seen.formUnion(names)
      kept.insert(unit)
    }
    let all = Set(resources.map(\.unit))
    resources = eligible.filter { kept.contains($0.unit) }
    return all.subtracting(kept).sorted()
  }
}

extension Resource {
  fileprivate var isComposeService: Bool { kind == "container" && namespace == nil }

  /// Whether a Compose service runs a stock image, keeps no data and uses no other service.
  fileprivate var isDisposable: Bool {
    attributes["image"].text != nil && attributes["custom_image"].bool == false
      && attributes["depends_on"].elements.isEmpty && attributes["connects_to"].elements.isEmpty
      && attributes["mounts"].elements.allSatisfy { $0["storage"].text == "configuration" }
  }

  /// False for the basic Kubernetes objects that only support a workload, such as a ConfigMap.
  fileprivate var mayRunSomething: Bool {
    namespace == nil || kind.has(".") || ["container", ChartRelease.kind].contains(kind)
  }

  /// The file or folder that is applied to deploy this resource.
  fileprivate var unit: String { overlays.last ?? scope }
}
