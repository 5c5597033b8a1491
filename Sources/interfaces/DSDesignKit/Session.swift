import Adviser
import Expressions
import Parallel
import SystemIO
import Verification

@_exported import Analysis
import Blueprints
import Design
@_exported import Diagnostics
@_exported import Knowledge
@_exported import SystemModel

/// The entry point of the library: analyzes specs with the built-in knowledge and any additions.
///
/// A session is immutable. It can be shared between threads and used for any number of analyses.
public struct Session: Sendable {
  /// As much of a spec as could be decoded, and the file that its spans refer to.
  typealias SpecReading = (spec: SystemDescription?, file: SourceFile, problems: [Diagnostic])

  public static let version = "0.4.0"

  let additions: [KnowledgeSource]
  package let blueprints: BlueprintCatalog

  /// Creates a session. `knowledge` adds rule, product and blueprint files to the built-in ones.
  public init(knowledge: [KnowledgeSource] = []) {
    additions = knowledge
    blueprints = BlueprintCatalog(
      builtIn: BuiltIn.blueprints,
      added: knowledge.compactMap { source in source.blueprintPath.map { ($0, source.file) } })
  }

  /// Reads additional knowledge from folders that are laid out like the built-in knowledge.
  public init(knowledgeFolders: [String]) throws(DiagnosticError) {
    var sources: [KnowledgeSource] = []
    for folder in knowledgeFolders { sources += try KnowledgeFolder.files(in: folder) }
    self.init(knowledge: sources)
  }

  /// Analyzes one spec, which may be split over several files.
  ///
  /// - Throws: Every error in the spec, in the additional knowledge or in `options.rules`.
  public func analyze(
    _ sources: [SourceFile], options: AnalysisOptions = .init()
  ) throws(DiagnosticError) -> AnalysisResult {
    try analyze(sources, options: options, withChecklist: true)
  }

  /// Analyzes one spec. `withChecklist` also loads the checklist, which only some commands need.
  package func analyze(
    _ sources: [SourceFile], options: AnalysisOptions, withChecklist: Bool
  ) throws(DiagnosticError) -> AnalysisResult {
    BuiltIn.prefetchKnowledge()
    // The background load of the knowledge base builds the record schemas in declaration order.
    // Build the last ones on this thread, so that the two threads work on different schemas.
    _ = (Operation.fields, DataItem.fields)
    let (spec, file, warnings) = try read(sources)
    return try analyze(
      spec, in: file, options: options, warnings: warnings, withChecklist: withChecklist)
  }

  /// Analyzes a spec that is already decoded.
  ///
  /// - Parameter file: The file, or the joined files, that the spans of the spec refer to. The
  ///   ignore comments in this file are applied.
  package func analyze(
    _ spec: SystemDescription, in file: SourceFile, options: AnalysisOptions,
    warnings: [Diagnostic] = [], withChecklist: Bool = false
  ) throws(DiagnosticError) -> AnalysisResult {
    let knowledge = try knowledge(products: spec.productNames, withChecklist: withChecklist)
    try options.rules.validate(against: knowledge)
    var options = options
    options.budgetCheck = CostEstimate.budgetCheck
    let tables = Once { Result { () throws(DiagnosticError) in try Tables(knowledge) } }
    // A spec without stores needs the tables, which can load during the analysis.
    if spec.stores.isEmpty { Background { _ = tables.value } }
    let analysis = Analyzer(knowledge: knowledge).analyze(
      spec, in: file, options: options)
    return try AnalysisResult(analysis: analysis, tables: tables) { analysis in
      warnings + SettingCheck.diagnostics(spec, in: file, knowledge: knowledge)
        + GuaranteeCheck.diagnostics(spec, in: file, knowledge: knowledge)
        + AcceptedRiskCheck.diagnostics(analysis) + analysis.commentWarnings
        + analysis.skippedRuleWarnings + analysis.outlines.warnings
    }
  }

  /// Collects the errors and warnings of a spec without producing findings.
  ///
  /// - Throws: Errors in the additional knowledge.
  public func validate(_ sources: [SourceFile]) throws(DiagnosticError) -> Validation {
    var (draft, file, problems) = readDraft(try joined(sources))
    guard let spec = draft.take() else { return Validation(spec: nil, diagnostics: problems) }
    let isValid = !problems.contains { $0.severity == .error }
    let knowledge = try knowledge(products: spec.productNames)
    problems += SettingCheck.diagnostics(spec, in: file, knowledge: knowledge)
    if isValid { problems += GuaranteeCheck.diagnostics(spec, in: file, knowledge: knowledge) }
    if isValid, !spec.acceptedRisks.isEmpty {
      problems += AcceptedRiskCheck.diagnostics(
        Analyzer(knowledge: knowledge).analyze(spec, in: file))
    }
    func order(_ problem: Diagnostic) -> (Int, UInt32) {
      guard let location = problem.location else { return (.max, 0) }
      return (sources.firstIndex { $0.name == location.file.name } ?? 0, location.span.start)
    }
    problems.sort { order($0) < order($1) }
    return Validation(spec: isValid ? spec : nil, diagnostics: problems)
  }

  /// Runs only the model checker.
  package func verify(_ sources: [SourceFile], stateLimit: Int = Verifier.defaultStateLimit)
    throws(DiagnosticError) -> (report: VerificationReport, warnings: [Diagnostic])
  {
    let (spec, file, warnings) = try read(sources)
    let knowledge = try knowledge(products: spec.productNames)
    let facts = Analyzer(knowledge: knowledge).facts(of: spec, in: file)
    let unbuilt = Diagnostic(
      .note, "this spec has no architecture yet, so its operations are checked without safeguards",
      at: nil,
      help:
        "to check the advised design, run `dsdesign design -o target.yaml` and verify that file")
    return (
      Verifier(knowledge: knowledge, stateLimit: stateLimit).verify(spec, facts: facts),
      warnings + SettingCheck.diagnostics(spec, in: file, knowledge: knowledge)
        + (facts.graph.isUnbuilt ? [unbuilt] : [])
    )
  }

  /// The facts of a spec, without decisions and findings.
  package func facts(of sources: [SourceFile]) throws(DiagnosticError) -> (
    facts: FactBase, knowledge: KnowledgeBase, warnings: [Diagnostic]
  ) {
    let (spec, file, warnings) = try read(sources)
    let knowledge = try knowledge(products: spec.productNames)
    return (Analyzer(knowledge: knowledge).facts(of: spec, in: file), knowledge, warnings)
  }

  /// The built-in knowledge with the session's additions.
  ///
  /// - Parameter products: The products to load now; the others load on demand. `nil` loads all
  ///   products and the checklist.
  package func knowledge(
    products: Set<String>? = nil, withExamples: Bool = false, withChecklist: Bool = false
  ) throws(DiagnosticError) -> KnowledgeBase {
    let schema = BuiltIn.schema
    let own = KnowledgeFiles(additions, schema: schema)
    let loaded: (base: KnowledgeBase, diagnostics: [Diagnostic])
    if let products {
      let files = BuiltIn.knowledge()
      let wanted = files.filter {
        $0.productName.map(products.contains) ?? (withChecklist && $0.isChecklist)
      }
      // Include every product in the list for on-demand loading, because a product that loads later
      // can be based on one that loads now.
      let all = files.filter { $0.productName != nil }
      loaded = KnowledgeBase.load(
        [BuiltIn.coreKnowledge, KnowledgeFiles(wanted, schema: schema), own],
        deferring: DeferredProducts(all, schema: schema))
    } else {
      let all = BuiltIn.knowledge(withExamples: withExamples)
      loaded = KnowledgeBase.load([KnowledgeFiles(all, schema: schema), own])
    }
    if loaded.diagnostics.contains(where: { $0.severity == .error }) {
      throw DiagnosticError(loaded.diagnostics)
    }
    // Report the errors in the user's tables even if this command does not run them.
    if loaded.base.adviserFiles.contains(where: { !$0.isTrusted }) { _ = try Tables(loaded.base) }
    return loaded.base
  }

  private func joined(_ sources: [SourceFile]) throws(DiagnosticError) -> SourceFile {
    guard !sources.isEmpty else { throw DiagnosticError("there is no file to analyze") }
    return sources.count == 1 ? sources[0] : SourceFile(joining: sources)
  }

  private func read(_ sources: [SourceFile]) throws(DiagnosticError) -> (
    SystemDescription, SourceFile, [Diagnostic]
  ) {
    let (spec, file, diagnostics) = readDraft(try joined(sources))
    guard let spec, !diagnostics.contains(where: { $0.severity == .error }) else {
      throw DiagnosticError(diagnostics)
    }
    return (spec, file, diagnostics)
  }

  /// Decodes as much of a spec as possible, and adds hints that the parser alone cannot give, such
  /// as for misplaced product settings.
  private func readDraft(_ saved: SourceFile) -> SpecReading {
    let (first, found) = SystemDescription.readDraft(saved, uses: .expanding(blueprints))
    var (draft, file, problems) = readAsWritten(saved, with: found) ?? (first, saved, found)
    if problems.first?.details.isEmpty == false { return (nil, file, problems) }
    if let draft, problems.contains(where: { $0.strayKey != nil }),
      let knowledge = try? knowledge(products: draft.productNames)
    {
      problems = problems.map(MisplacedSettings(spec: draft, knowledge: knowledge).explaining)
    }
    return (draft, file, ChoiceMeanings.added(to: problems))
  }
}

/// The outcome of checking a spec.
public struct Validation: Sendable {
  /// The decoded spec, or `nil` if it has errors.
  package let spec: SystemDescription?
  /// Errors and warnings, in source order.
  public let diagnostics: [Diagnostic]
}

extension SourceFile {
  /// Reads a file of at most 64 MiB, in UTF-8 or in UTF-16 with a byte order mark.
  public static func contents(ofFile path: String) throws(DiagnosticError) -> SourceFile {
    try Files.read(path)
  }
}

extension SystemDescription {
  fileprivate var productNames: Set<String> { Set(stores.compactMap { $0.value.product?.value }) }
}
