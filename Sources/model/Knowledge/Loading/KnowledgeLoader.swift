import Diagnostics
import Expressions
import YAMLDocument

/// Loads knowledge files in order. Later files may add entries, but never silently replace one.
///
/// An entry that fails to load is an error rather than being skipped.
struct KnowledgeLoader {
  private var base = KnowledgeBase()
  private var readers: [EntryReader] = []
  /// Where each ID was first defined, for reporting duplicates. It is `nil` if all files are trusted.
  private var idLocations: [String: SourceLocation]?

  static func load(
    _ parts: [KnowledgeFiles], deferred: DeferredProducts?
  ) -> (KnowledgeBase, [Diagnostic]) {
    var loader = KnowledgeLoader()
    loader.base.deferred = deferred
    var diagnostics: [Diagnostic] = []
    let files = parts.flatMap(\.readings)
    if files.contains(where: { !$0.reader.isTrusted }) { loader.idLocations = [:] }
    for file in files { diagnostics += loader.add(file) }
    diagnostics += loader.linkProducts()
    diagnostics += loader.checkReferences()
    return (loader.base, diagnostics)
  }

  /// Resolves base products, and checks the references of products from untrusted files.
  private mutating func linkProducts() -> [Diagnostic] {
    let find = base.product(id:)
    base.products = base.products.map { $0.linked(by: find) }
    let untrusted = readers.filter { !$0.isTrusted }.map(\.file)
    return base.products.filter { product in untrusted.contains { $0 === product.location.file } }
      .flatMap { $0.linkProblems(find) }
  }

  private mutating func add(_ file: ParsedKnowledgeFile) -> [Diagnostic] {
    let (path, reader) = (file.path, file.reader)
    readers.append(reader)
    switch file.content {
    case .requirements(let rules): add(rules, to: \.requirements, path, reader)
    case .findings(let rules): add(rules, to: \.findings, path, reader)
    case .approaches(let topics): base.lazyApproaches.append(topics)
    case .adviser(let root): base.adviserFiles.append((reader.file, root, reader.isTrusted))
    case .outlines(let topics): base.lazyOutlines.append(topics)
    case .products(let products):
      for (offset, product) in products.enumerated() {
        for key in product.keys where base.productIndex[key] == nil {
          base.productIndex[key] = base.products.count + offset
        }
      }
      add(products, to: \.products, path, reader)
    case .citations(let works): works.forEach { base.citations[$0.key] = $0 }
    case .categories(let categories):
      base.categories += categories
      base.categoryIndex.merge(categories.map { ($0.id, $0) }) { first, _ in first }
    case .questions(let questions): base.questions += questions
    case .harms(let harms):
      base.harms.merge(harms) { $0.merging($1) { _, later in later } }
    case .weights(let weights): base.weights = weights
    case .presumptions(let presumptions): base.presumptions += presumptions
    case .learning(let topics): base.learning += topics
    case .defaults(let numbers): numbers.forEach { base.defaults[$0.id] = $0 }
    case .regions(let regions): base.regions = regions
    case .definitions(let facts): base.definitions += facts
    case .terms(let terms): base.lazyTerms.append(terms)
    case .chapter(let chapter): base.lazyChapters.append(chapter)
    case .patternSpecs(let specs): base.lazyPatternSpecs.append(specs)
    case .checklist(let items): add(items, to: \.checklist, path, reader)
    case .scenarios(let scenarios): base.lazyScenarios.append(scenarios)
    case .measured(let setups): base.lazyMeasured.append(setups)
    case .archetypes(let catalog): base.lazyArchetypes = catalog
    case .fixes(let catalog): base.lazyFixes.append(catalog)
    case .prices(let prices): base.lazyPrices.append(prices)
    case .nothing: break
    }
    return file.problems + reader.diagnostics
  }

  private mutating func add<Entry: LocatedEntry>(
    _ entries: [Entry], to list: WritableKeyPath<KnowledgeBase, [Entry]>, _ path: String,
    _ reader: EntryReader
  ) {
    for entry in entries where idLocations != nil {
      if let first = idLocations?[entry.id] {
        reader.diagnostics.append(
          Diagnostic(
            .error, "the ID '\(entry.id)' is already in use", at: entry.location,
            notes: [.init("first defined here", at: first)]))
      } else {
        idLocations?[entry.id] = entry.location
      }
    }
    base[keyPath: list] += entries
    base.files.append(KnowledgeFile(path: path, ids: entries.map(\.id)))
  }

  /// Checks that referenced citations, categories, learning topics and scenarios exist.
  private func checkReferences() -> [Diagnostic] {
    let readers = readers.filter { !$0.isTrusted }
    guard !readers.isEmpty else { return [] }
    let categories = base.categories.map(\.id)
    let topics = base.learning.map(\.id)
    let citations = base.citations.keys.sorted()
    let rules = base.findings.map(\.id)
    let scenarios = base.scenarios.map(\.id)
    let options = base.approaches.flatMap { topic in topic.options.map { "\(topic.id)/\($0.id)" } }
    let pages = readers.contains { !$0.pagesUsed.isEmpty } ? base.pageIDs : []
    var diagnostics: [Diagnostic] = []
    for reader in readers {
      let uses: [([(key: String, node: YAMLNode)], [String], String)] = [
        (reader.citedKeys, citations, "citation"), (reader.categoriesUsed, categories, "category"),
        (reader.learnUsed, topics, "learning topic"), (reader.pagesUsed, pages, "page"),
        (reader.rulesUsed, rules, "finding rule"),
        (reader.scenariosUsed, scenarios, "scenario"), (reader.optionsRun, options, "option"),
      ]
      for (used, known, what) in uses {
        let knownSet = Set(known)
        for (key, node) in used where !knownSet.contains(key) {
          let near = Spelling.nearest(to: key, among: known)
          diagnostics.append(
            Diagnostic(
              .error, "there is no \(what) '\(key)'", at: reader.location(node),
              help: near.map { "did you mean '\($0)'?" }))
        }
      }
    }
    return diagnostics
  }
}

/// An entry whose ID must be unique.
private protocol LocatedEntry {
  var id: String { get }
  var location: SourceLocation { get }
}

extension RequirementRule: LocatedEntry {}
extension FindingRule: LocatedEntry {}

extension Product: LocatedEntry {}
extension ChecklistItem: LocatedEntry {}

extension KnowledgeBase {
  /// Loads all files and checks the references between them.
  ///
  /// - Returns: The knowledge base and all diagnostics. The knowledge base is usable only if there
  ///   are no errors.
  package static func load(
    _ sources: [KnowledgeSource], schema: FactSchema
  ) -> (KnowledgeBase, [Diagnostic]) {
    load([KnowledgeFiles(sources, schema: schema)])
  }

  /// Loads files that have already been parsed, in order.
  ///
  /// - Parameter deferred: Trusted product files that are loaded when the whole `catalogue` is
  ///   needed.
  package static func load(
    _ parts: [KnowledgeFiles], deferring deferred: DeferredProducts? = nil
  ) -> (KnowledgeBase, [Diagnostic]) {
    KnowledgeLoader.load(parts, deferred: deferred)
  }
}
