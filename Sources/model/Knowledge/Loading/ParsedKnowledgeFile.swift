import Diagnostics
import Expressions
import Parallel
import YAMLDocument

/// The contents of one knowledge file, parsed independently of other files.
struct ParsedKnowledgeFile: @unchecked Sendable {
  /// The kind of content, which is determined by the folder or file name.
  enum Content {
    case requirements([RequirementRule])
    case findings([FindingRule])
    case approaches(Once<[ApproachTopic]>)
    case outlines(Once<[ApproachTopic]>)
    case adviser(YAMLNode)
    case products([Product])
    case citations([Citation])
    case categories([FindingCategory])
    case questions([QuestionText])
    case presumptions([Presumption])
    case weights(FindingWeights)
    case harms([String: [SubjectKind: Once<TextTemplate>]])
    case learning([LearningTopic])
    case defaults([AssumedNumber])
    case regions(KnownRegions)
    case definitions([DefinedField])
    case terms(Once<[Term]>)
    case chapter(Once<Chapter>)
    case patternSpecs(Once<[PatternSpec]>)
    case checklist([ChecklistItem])
    case scenarios(Once<[Scenario]>)
    case measured(Once<[MeasuredSetup]>)
    case archetypes(Once<ArchetypeCatalog>)
    case fixes(Once<FixCatalog>)
    case prices(Once<[ListPrice]>)
    case nothing
  }

  let path: String
  /// The reader, which holds the references to check once all files are read. No other thread uses
  /// it.
  let reader: EntryReader
  let content: Content
  /// The parsed document. It is retained only because deallocating it would increase the load time
  /// by about a tenth.
  private let document: Document
  /// YAML syntax problems.
  var problems: [Diagnostic] { document.problems }

  /// A file's parsed YAML, which does not depend on the fact schema.
  struct Document: Sendable {
    let source: KnowledgeSource
    let root: YAMLNode?
    let problems: [Diagnostic]
    let isTrusted: Bool

    init(_ source: KnowledgeSource) {
      self.source = source
      let checked = source.compact.flatMap(YAMLNode.init(compact:))
      isTrusted = checked != nil
      (root, problems) = checked.map { ($0, []) } ?? YAMLComposer.compose(source.file)
    }
  }

  init(_ document: Document, _ schema: FactSchema) {
    let source = document.source
    path = source.path
    reader = EntryReader(file: source.file, schema: schema, isTrusted: document.isTrusted)
    self.document = document
    if let root = document.root, !document.problems.contains(where: { $0.severity == .error }) {
      content = Self.content(of: source.path, root, reader)
    } else {
      content = .nothing
    }
  }

  private static func content(of path: String, _ root: YAMLNode, _ reader: EntryReader) -> Content {
    let parts = path.utf8.split(separator: UInt8(ascii: "/")).map { String(Substring($0)) }
    let folder = parts.count > 1 ? parts[parts.count - 2] : ""
    switch (folder, parts.last ?? "") {
    case ("requirements", _):
      return .requirements(
        reader.list(root, "a file of requirement rules").compactMap(reader.requirementRule))
    case ("findings", _):
      return .findings(reader.list(root, "a file of finding rules").compactMap(reader.findingRule))
    case ("approaches", _):
      return .approaches(reader.parseLazily { [$0.approachTopic(root)].compactMap(\.self) })
    case (_, "outlines.yaml"):
      return .outlines(
        reader.parseLazily { $0.list(root, "outlines").compactMap($0.approachTopic) })
    case ("decisions", _):
      reader.fail(
        "'\(path)' has weighted decision topics, which are no longer supported", at: root,
        help: "write each topic as a table in adviser/; see `man dsdesign-rules`")
      return .nothing
    case ("products", _): return .products([reader.product(root)].compactMap(\.self))
    case ("handbook", "specs.yaml") where root.items != nil:  // A map is a chapter of that name.
      return .patternSpecs(reader.parseLazily { $0.patternSpecs(root) })
    case ("handbook", _): return .chapter(reader.parseLazily { $0.chapter(root) })
    case (_, "citations.yaml"): return .citations(reader.citations(root))
    case (_, "categories.yaml"): return .categories(reader.categories(root))
    case (_, "questions.yaml"): return .questions(reader.questions(root))
    case (_, "harms.yaml"): return .harms(reader.harms(root))
    case (_, "weights.yaml"): return .weights(reader.weights(root))
    case (_, "presumptions.yaml"): return .presumptions(reader.presumptions(root))
    case (_, "terms.yaml"): return .terms(reader.parseLazily { $0.terms(root) })
    case (_, "checklist.yaml"):
      return .checklist(reader.list(root, "the checklist").compactMap(reader.checklistItem))
    case (_, "scenarios.yaml"): return .scenarios(reader.parseLazily { $0.scenarios(root) })
    case (_, "measured.yaml"): return .measured(reader.parseLazily { $0.measuredSetups(root) })
    case (_, "archetypes.yaml"):
      return .archetypes(reader.parseLazily { $0.archetypeCatalog(root) })
    case (_, "fixes.yaml"), (_, "remedies.yaml"), (_, "directions.yaml"):
      return .fixes(reader.parseLazily { $0.fixCatalog(root) })
    case (_, "prices.yaml"): return .prices(reader.parseLazily { $0.prices(root) })
    case (_, "learning.yaml"): return .learning(reader.learning(root))
    case (_, "defaults.yaml"): return .defaults(reader.defaults(root))
    case (_, "regions.yaml"): return .regions(reader.regions(root))
    case (_, "facts.yaml"): return .definitions(reader.definitions(root, in: reader.scope(of:)))
    case ("deployments", _): return .nothing  // Only a scan reads these.
    case ("adviser", _): return .adviser(root)
    default:
      reader.fail(
        "'\(path)' is not a recognized knowledge file", at: root,
        help: "put rules in requirements/, adviser/, findings/ or products/")
      return .nothing
    }
  }
}
