// swift-tools-version:6.1
import PackageDescription

let common: [SwiftSetting] = [.enableUpcomingFeature("ExistentialAny")]
let algorithms = Target.Dependency.product(name: "Algorithms", package: "swift-algorithms")
let argumentParser = Target.Dependency.product(
  name: "ArgumentParser", package: "swift-argument-parser")
let mustache = Target.Dependency.product(name: "Mustache", package: "swift-mustache")
let subprocess = Target.Dependency.product(name: "Subprocess", package: "swift-subprocess")

func module(_ name: String, _ dependencies: [Target.Dependency] = []) -> Target {
  .target(name: name, dependencies: dependencies, swiftSettings: common)
}

/// A C library, which `make dependencies` installs.
func library(_ name: String, pkgConfig: String, apt: [String], brew: String) -> Target {
  .systemLibrary(name: name, pkgConfig: pkgConfig, providers: [.apt(apt), .brew([brew])])
}

func executable(_ name: String, _ dependencies: [Target.Dependency], in folder: String? = nil)
  -> Target
{
  .executableTarget(name: name, dependencies: dependencies, path: folder, swiftSettings: common)
}

/// The tests of a module, or with `of`, tests of another name that run on that module.
func tests(_ name: String, of module: String? = nil, _ support: [Target.Dependency] = []) -> Target
{
  .testTarget(
    name: "\(name)Tests", dependencies: [.target(name: module ?? name), "TestScale"] + support,
    swiftSettings: common)
}

/// Places each target in a subfolder of `path`.
func folder(_ path: String, _ targets: Target...) -> [Target] {
  for target in targets { target.path = "\(path)/\(target.path ?? target.name)" }
  return targets
}

// A module depends only on modules above it; ARCHITECTURE.md says what each contains.
let modules: [Target] = [
  folder(
    "Sources/support",
    library("CLibYAML", pkgConfig: "yaml-0.1", apt: ["libyaml-dev"], brew: "libyaml"),
    library(
      "CMarkGFM", pkgConfig: "libcmark-gfm",
      apt: ["libcmark-gfm-dev", "libcmark-gfm-extensions-dev"], brew: "cmark-gfm"),
    library("CPCRE2", pkgConfig: "libpcre2-8", apt: ["libpcre2-dev"], brew: "pcre2"),
    library("CLibMD", pkgConfig: "libmd", apt: ["libmd-dev"], brew: "libmd"),
    .systemLibrary(name: "CMalloc"),
    module("TextFormatting"),
    module("Diagnostics", ["TextFormatting"]),
    module("Parallel"),
    module("YAMLDocument", ["CLibYAML", "Diagnostics", "TextFormatting"]),
    module("JSONDocument", ["Diagnostics"]),
    module(
      "Markup", ["CLibMD", "CMarkGFM", "Diagnostics", "Parallel", "TextFormatting", mustache]),
    module("Expressions", ["CPCRE2", "Diagnostics", "Parallel", "TextFormatting"])),
  folder(
    "Sources/algorithms",
    module("Consistency"),
    module("Quantities"),
    module("ModelChecking"),
    module("Checkers", ["Consistency", "JSONDocument", "TextFormatting", algorithms]),
    module("ReferenceAlgorithms", ["Quantities"]),
    module("Simulation", ["ReferenceAlgorithms", "Checkers"]),
    module("Benchmarks", ["Parallel", "Simulation"])),
  folder(
    "Sources/model",
    // The vocabulary is not in EmbeddedFiles, or any change to the knowledge would rebuild every module.
    .target(
      name: "SystemModel", dependencies: ["JSONDocument", "Parallel", "YAMLDocument", algorithms],
      resources: [.embedInCode("Vocabulary/vocabulary.yaml")], swiftSettings: common),
    module("Knowledge", ["Consistency", "Expressions", "SystemModel", algorithms]),
    executable("embed-files", ["YAMLDocument"]),
    .target(name: "EmbeddedFiles", swiftSettings: common, plugins: [.plugin(name: "EmbedFiles")]),
    module("Blueprints", ["Expressions", "Markup", "SystemModel", mustache]),
    module("SystemGraph", ["Knowledge", "Quantities", "SystemModel"]),
    module("Deployments", ["Knowledge", "SystemModel"]),
    module("Drafts", ["SystemGraph"])),
  folder(
    "Sources/analysis",
    module("FactDefinitions", ["SystemGraph"]),
    module("Budgets", ["SystemGraph"]),
    module("Verification", ["ModelChecking", "SystemGraph"]),
    module("Analysis", ["Blueprints", "Budgets", "FactDefinitions", "Verification"]),
    module("Checklist", ["Analysis"]),
    module("Evidence", ["Analysis", "Benchmarks"])),
  folder(
    "Sources/design",
    module("Adviser", ["Analysis", "Markup", algorithms]),
    module("Design", ["Adviser"]),
    module("StoreSchemas", ["Design"])),
  folder(
    "Sources/result",
    module("ReportModel", ["Knowledge", "Markup", "ModelChecking"]),
    module("ReportBuilder", ["Deployments", "Evidence", "ReportModel", "StoreSchemas"])),
  folder(
    "Sources/output",
    module("DataFormats", ["ReportModel", algorithms]),
    module("MarkdownReports", ["Deployments", "ReportModel"]),
    module("ReportDiff", ["ReportModel"]),
    module("DesignReview", ["MarkdownReports"]),
    module("HTMLPages", ["DesignReview"]),
    module("CommandReports", ["Checklist", "DesignReview", "ReportBuilder", "ReportDiff"]),
    module("HandbookPages", ["HTMLPages", "ReportBuilder"])),
  folder(
    "Sources/protocols",
    .systemLibrary(name: "CProcess"),
    module("Postgres", ["CProcess"]),
    module("ProtocolModel", ["Postgres", "SystemModel"]),
    module("ProtocolTesting", ["ProtocolModel", "Quantities"]),
    module("ProtocolReports", ["Markup", "ProtocolTesting"])),
  folder(
    "Sources/interfaces",
    module("SystemIO", ["Markup", "SystemModel", subprocess]),
    module(
      "DSDesignKit",
      [
        "CommandReports", "DataFormats", "Drafts", "EmbeddedFiles", "HandbookPages",
        "ProtocolReports", "SystemIO",
      ]),
    module("Calculators", ["Analysis", "EmbeddedFiles", "SystemIO", argumentParser]),
    module("AgentServer", ["Calculators", "DSDesignKit", subprocess]),
    executable("dsdesign", ["AgentServer", "CMalloc"])),
  [.plugin(name: "EmbedFiles", capability: .buildTool(), dependencies: ["embed-files"])],
].flatMap { $0 }

let testTargets: [Target] = [
  folder(
    "Tests/support",
    module("TestScale"),
    module("SchemaChecking", ["JSONDocument"]),
    tests("Diagnostics", ["TextFormatting"]),
    tests("Parallel"),
    tests("YAMLDocument"),
    tests("JSONDocument"),
    tests("Expressions")),
  folder(
    "Tests/algorithms",
    module("SimulationHarness", ["Simulation"]),
    executable("seeds", ["SimulationHarness"], in: "Seeds"),
    executable("search-benchmark", ["ModelChecking"], in: "SearchBenchmark"),
    tests("Consistency"),
    tests("Quantities"),
    tests("ModelChecking"),
    tests("Checkers"),
    tests("ReferenceAlgorithms"),
    tests("Simulation", ["SimulationHarness"]),
    tests("Benchmarks")),
  folder(
    "Tests/model", tests("SystemModel", ["SchemaChecking"]), tests("Knowledge"),
    tests("Deployments")),
  folder(
    "Tests/analysis",
    tests("Analysis", ["ReportBuilder"]),
    tests("Checklist"),
    tests("Verification", ["Analysis"]),
    tests("Evidence", ["SimulationHarness"])),
  folder(
    "Tests/design",
    module("GeneratedSpecs", ["Quantities"]),
    tests("Adviser", ["Design", "EmbeddedFiles", "GeneratedSpecs"]),
    tests("Design", ["EmbeddedFiles", "GeneratedSpecs"])),
  folder(
    "Tests/output",
    tests(
      "Reporting", of: "ReportBuilder",
      ["CommandReports", "DataFormats", "HandbookPages"])),
  folder(
    "Tests/protocols", tests("ProtocolModel"),
    tests("ProtocolTesting", ["ProtocolReports", "SystemIO"])),
  folder(
    "Tests/interfaces",
    executable("fuzz", ["DSDesignKit"], in: "Fuzz"),
    tests("DSDesignKit", ["SchemaChecking"]),
    tests("Coherence", of: "DSDesignKit", ["GeneratedSpecs", "SchemaChecking"]),
    tests("Command", of: "dsdesign")),
].flatMap { $0 }

// SwiftPM recompiles a target only when a dependency that it lists changes. Without the indirect
// dependencies, an incremental build can keep object files that assume an outdated struct layout.
for target in modules + testTargets {
  let listed = Set(target.dependencies.compactMap(\.targetName))
  let indirect = modules.filter { $0.type == .regular && listed.contains($0.name) }
    .flatMap { $0.dependencies.compactMap(\.targetName) }
  target.dependencies += Set(indirect).subtracting(listed).sorted().map { .target(name: $0) }
}

extension Target.Dependency {
  var targetName: String? {
    switch self {
    case .byNameItem(let name, _), .targetItem(let name, _): name
    default: nil
    }
  }
}

let package = Package(
  name: "dsdesign",
  platforms: [.macOS(.v15)],
  products: [
    .executable(name: "dsdesign", targets: ["dsdesign"]),
    .library(name: "DSDesignKit", targets: ["DSDesignKit"]),
  ],
  dependencies: [
    .package(url: "https://github.com/apple/swift-algorithms", from: "1.2.1"),
    .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
    .package(url: "https://github.com/hummingbird-project/swift-mustache", from: "2.1.1"),
    .package(url: "https://github.com/swiftlang/swift-subprocess", from: "1.0.2", traits: []),
  ],
  targets: modules + testTargets
)

// `swift test` builds every target of a package. `DSDESIGN_TESTS=Design` leaves only what
// `DesignTests` needs.
let tested = Context.environment["DSDESIGN_TESTS"]?.split(separator: ",").map(String.init) ?? []
if !tested.isEmpty {
  var needed = Set(tested.map { "\($0)Tests" } + ["EmbedFiles", "embed-files"])
  for target in package.targets.reversed() where needed.contains(target.name) {
    needed.formUnion(target.dependencies.compactMap(\.targetName))
  }
  package.targets.removeAll { !needed.contains($0.name) }
  package.products = []
}

/// These dominate the run time of an analysis and of the tests.
let hotModules: Set = [
  "Diagnostics", "Parallel", "YAMLDocument", "JSONDocument", "Expressions", "Consistency",
  "Quantities", "ModelChecking", "ReferenceAlgorithms", "Simulation", "Benchmarks", "SystemModel",
  "Knowledge", "SystemGraph", "FactDefinitions", "Verification", "Analysis", "Postgres",
  "ProtocolModel", "ProtocolTesting",
]
/// Users wait for these in `bench`, `check`, `scan` and the reports, but the tests do not.
let warmModules: Set = [
  "TextFormatting", "Markup", "Checkers", "Blueprints", "Deployments", "Evidence", "Adviser",
  "Design", "ReportBuilder",
]
/// Only these have the tight loops that repay LLVM's passes. The others gain mostly from
/// specialized generics.
let innerLoops: Set = [
  "Diagnostics", "Parallel", "YAMLDocument", "JSONDocument", "Expressions", "Quantities",
  "ModelChecking", "ReferenceAlgorithms", "Simulation", "Benchmarks", "SystemModel", "Knowledge",
  "SystemGraph", "Verification",
]

// Optimizing a module takes four times as long as compiling it, so the Makefile optimizes only where
// the time is spent. This is opt-in, because it makes the hot modules hard to debug and because
// SwiftPM can reject a dependency that sets compiler flags.
if Context.environment["DSDESIGN_OPTIMIZE_HOT_MODULES"] == "1" {
  let withoutLLVM = ["-Xfrontend", "-disable-llvm-optzns"]
  let asWhole = ["-whole-module-optimization", "-disable-batch-mode", "-num-threads", "2"]
  for target in modules {
    func add(_ flags: [String], in configuration: BuildConfiguration) {
      target.swiftSettings?.append(.unsafeFlags(flags, .when(configuration: configuration)))
    }
    // Each edit of a tested module recompiles it and its dependents.
    let isEdited = ([target.name] + target.dependencies.compactMap(\.targetName))
      .contains(where: tested.contains)
    if hotModules.contains(target.name), !isEdited {
      add(["-O"] + withoutLLVM + asWhole, in: .debug)
    }
    if !hotModules.union(warmModules).contains(target.name) {
      add(["-Onone"], in: .release)
    } else if !innerLoops.contains(target.name) {
      add(withoutLLVM, in: .release)
    }
  }
}
