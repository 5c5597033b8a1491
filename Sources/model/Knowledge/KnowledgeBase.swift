import Consistency
import Diagnostics
import Expressions
import Parallel
import SystemModel
import YAMLDocument

/// The rules, products and reference material, loaded and validated.
package struct KnowledgeBase: Sendable {
  /// Requirement rules, in the order loaded.
  package internal(set) var requirements: [RequirementRule] = []
  /// Finding rules, in the order loaded.
  package internal(set) var findings: [FindingRule] = []
  /// The products that the spec uses, or all that were loaded.
  package internal(set) var products: [Product] = []
  /// The citations, indexed by citation key.
  package internal(set) var citations: [String: Citation] = [:]
  /// Finding categories, in report order.
  package internal(set) var categories: [FindingCategory] = []
  /// The questions that ask for missing facts.
  package internal(set) var questions: [QuestionText] = []
  /// Impact statements by category and kind of subject.
  var harms: [String: [SubjectKind: Once<TextTemplate>]] = [:]
  /// The weights that rank findings.
  package internal(set) var weights = FindingWeights()
  /// Protections that are assumed to be missing unless the spec mentions them.
  package internal(set) var presumptions: [Presumption] = []
  /// The glossary.
  package var terms: [Term] { lazyTerms.flatMap(\.value) }
  /// The handbook's chapters, in file order.
  package var chapters: [Chapter] { lazyChapters.map(\.value) }
  /// The handbook's pages.
  package var articles: [Article] { chapters.flatMap(\.articles) }
  /// The correct example specs that the handbook shows for design patterns.
  package var patternSpecs: [PatternSpec] { lazyPatternSpecs.flatMap(\.value) }
  /// The failures that the checklist asks about.
  package internal(set) var checklist: [ChecklistItem] = []
  /// Simulations that compare options or demonstrate findings.
  package var scenarios: [Scenario] { lazyScenarios.flatMap(\.value) }
  /// Behavior measured on real servers.
  package var measured: [MeasuredSetup] { lazyMeasured.flatMap(\.value) }
  /// Learning resources for the topics that options require.
  package internal(set) var learning: [LearningTopic] = []
  /// Facts that are defined as expressions over other facts.
  package internal(set) var definitions: [DefinedField] = []
  /// The default numbers that are used if the spec omits them, keyed by ID.
  package internal(set) var defaults: [String: AssumedNumber] = [:]
  /// The coordinates of well-known provider regions and the measured round trips between them.
  package internal(set) var regions = KnownRegions()
  /// The rule files in load order, with the IDs in each. Used by `rules test`.
  package internal(set) var files: [KnowledgeFile] = []

  /// Rarely used lists, loaded lazily with one entry per file.
  var lazyTerms: [Once<[Term]>] = []
  var lazyChapters: [Once<Chapter>] = []
  var lazyPatternSpecs: [Once<[PatternSpec]>] = []
  var lazyScenarios: [Once<[Scenario]>] = []
  var lazyMeasured: [Once<[MeasuredSetup]>] = []
  var lazyArchetypes: Once<ArchetypeCatalog>?
  var lazyPrices: [Once<[ListPrice]>] = []
  var lazyApproaches: [Once<[ApproachTopic]>] = []
  /// The files of the adviser's tables, which only the adviser interprets.
  package internal(set) var adviserFiles: [(file: SourceFile, root: YAMLNode, isTrusted: Bool)] = []
  var lazyOutlines: [Once<[ApproachTopic]>] = []
  var lazyFixes: [Once<FixCatalog>] = []

  /// The topics that describe the approach of a spec with stores.
  package var approaches: [ApproachTopic] { lazyApproaches.flatMap(\.value) }
  /// The protocols that a spec can name under `outline`, by topic.
  package var outlines: [ApproachTopic] { lazyOutlines.flatMap(\.value) }

  /// The topic that settles an aspect of the design, such as replication.
  package func topic(deciding matter: ApproachTopic.DecidedAspect) -> ApproachTopic? {
    lazyApproaches.lazy.flatMap(\.value).first { $0.decides == matter }
  }

  package func category(of rule: FindingRule) -> FindingCategory? {
    categoryIndex[rule.category]
  }

  /// The requirements that a finding of this rule prevents from being reported as met.
  package func threatened(by rule: FindingRule) -> [RequirementKind] {
    rule.threatens ?? (rule.reports.isEmpty ? category(of: rule)?.threatens ?? [] : rule.reports)
  }

  /// Returns a one-sentence description of the user impact of a rule's findings, or `nil` if only
  /// the rule's title describes the impact.
  package func harm(of rule: FindingRule) -> TextTemplate? {
    rule.harm ?? harms[rule.category]?[rule.subject]?.value
  }

  /// Finds a product by ID, display name or alias, ignoring case, punctuation and any version.
  /// Returns `nil` if it is not in the catalog.
  package func product(named name: String) -> Product? {
    product(called: name) ?? reference(to: name)?.product
  }

  /// The names that are never in the catalog, so that looking them up loads no product.
  private static let vendorFreeKeys =
    ["custom"] + StoreKind.allCases.map { Product.key($0.rawValue) }

  func product(called name: String) -> Product? {
    let key = Product.key(name)
    if let index = productIndex[key] { return products[index] }
    return Self.vendorFreeKeys.contains(key) ? nil : deferred?.product(key)
  }

  package func product(id: String) -> Product? {
    products.first { $0.id == id } ?? deferred?.product(id: id)
  }

  /// Indices into `products` by `Product.key`.
  var productIndex: [String: Int] = [:]
  var categoryIndex: [String: FindingCategory] = [:]

  /// The IDs of all handbook pages, with options as `topic/option`.
  package var pageIDs: [String] { entryIDs + articles.map(\.id) }

  private var entryIDs: [String] {
    requirements.map(\.id) + findings.map(\.id)
      + approaches.flatMap { topic in [topic.id] + topic.options.map { "\(topic.id)/\($0.id)" } }
      + products.map(\.id) + categories.map(\.id) + terms.map(\.id)
      + checklist.map(\.id) + learning.map(\.id)
      + ConsistencyModel.all.map(\.id) + Anomaly.allCases.map(\.id)
  }

  /// Every product sorted by ID, including those that have not been loaded yet.
  package var catalogue: [Product] {
    let loaded = Set(products.map(\.id))
    return (products + (deferred?.products ?? []).filter { !loaded.contains($0.id) }).sorted {
      $0.id.utf8.lexicographicallyPrecedes($1.id.utf8)
    }
  }
  var deferred: DeferredProducts?

  package init() {}
}

/// A knowledge file to load.
public struct KnowledgeSource: Sendable {
  /// The path relative to the knowledge folder, such as `findings/locks.yaml`. The folder
  /// determines the kind of content.
  public let path: String
  /// The source text that diagnostics refer to.
  public let file: SourceFile
  /// The compact form of a document that was validated earlier. If set, expressions are compiled
  /// lazily and examples are omitted.
  public let compact: String?

  /// Creates a knowledge source. If `compact` is `nil`, the file is parsed and validated on
  /// loading.
  public init(path: String, file: SourceFile, compact: String? = nil) {
    self.path = path
    self.file = file
    self.compact = compact
  }

  /// Whether the file defines facts that rules share.
  package var definesFacts: Bool { path == "facts.yaml" || path.hasSuffix("/facts.yaml") }

  /// The path relative to the `blueprints` folder, or `nil` if the file is elsewhere.
  package var blueprintPath: String? {
    ["knowledge/blueprints/", "blueprints/"].first(where: path.hasPrefix).map {
      String(path.dropFirst($0.count))
    }
  }

  /// The product ID, if this is a product file. Each such file is named after its product.
  package var productName: String? {
    let folder = "knowledge/products/"
    guard path.hasPrefix(folder) else { return nil }
    return String(path.dropFirst(folder.utf8.count).dropLast(".yaml".utf8.count))
  }
}

/// A rule file and the IDs that it defines.
package struct KnowledgeFile: Sendable {
  /// The path relative to the knowledge folder.
  package let path: String
  /// The IDs, in file order.
  package let ids: [String]
}

/// A default that the analysis uses if the spec omits a number.
package struct AssumedNumber: Sendable {
  package let id: String
  /// The number as written, including its unit.
  package let text: String
  let note: Once<Note>

  /// A one-sentence description.
  package var meaning: String { note.value.meaning }
  package var sources: [Source] { note.value.sources }
  /// The spec field that overrides this default.
  package var overriddenBy: String? { note.value.overriddenBy }
  /// How reliable the number is: measured, documented, derived, planning or format.
  package var basis: String { note.value.basis }

  struct Note: Sendable {
    let meaning: String
    let sources: [Source]
    let overriddenBy: String?
    let basis: String
  }
}
