import Diagnostics
import Expressions
import Knowledge
import SystemModel
import Testing
import YAMLDocument

@testable import Analysis

/// Tests of the built-in knowledge base.
@Suite struct ProjectKnowledgeTests {
  private let renderer = DiagnosticRenderer(color: false)

  @Test func `the knowledge base loads without diagnostics`() {
    #expect(ProjectKnowledge.files.count > 100)
    #expect(ProjectKnowledge.checked.1.map { renderer.render($0) } == [])
  }

  @Test func `every example passes`() {
    let outcome = ExampleRunner(knowledge: ProjectKnowledge.base).run()
    #expect(outcome.failures.map { renderer.render($0) } == [])
    #expect(outcome.passed > 1000)
  }

  @Test func `every category has a rule`() {
    let used = Set(ProjectKnowledge.base.findings.map(\.category))
    #expect(ProjectKnowledge.base.categories.map(\.id).filter { !used.contains($0) } == [])
  }

  @Test func `each report-wide question is decided by exactly one topic`() {
    for matter in ApproachTopic.DecidedAspect.allCases {
      let topics = ProjectKnowledge.base.approaches.filter { $0.decides == matter }
      #expect(topics.count == 1, "\(matter): \(topics.map(\.id))")
    }
    let stances = ProjectKnowledge.base.topic(deciding: .partition)?.options.map(\.id) ?? []
    #expect(CAPChoice.allCases.allSatisfy { stances.contains($0.rawValue) }, "\(stances)")
  }

  @Test func `every finding rule has two examples of each kind, and sources`() {
    for rule in ProjectKnowledge.base.findings {
      #expect(rule.examples.caught.count + rule.examples.presumed.count >= 2, "\(rule.id)")
      #expect(rule.examples.allowed.count >= 2, "\(rule.id)")
      #expect(!rule.sources.isEmpty, "\(rule.id)")
    }
  }

  @Test func `every presumed-missing safeguard can be declared for the whole system`() {
    #expect(
      Set(ProjectKnowledge.base.presumptions.map(\.id)) == Set(Practices.fields.map(\.key)))
  }

  @Test func `every conflict names its requirements and has more than one relaxation`() {
    for rule in ProjectKnowledge.base.findings {
      guard let conflict = rule.conflict else { continue }
      #expect(!conflict.between.isEmpty, "\(rule.id)")
      #expect(conflict.relaxations.count >= 2, "\(rule.id)")
    }
  }

  @Test func `the compact form loads the same as the source text`() {
    let (trusted, problems) = Self.trusted
    #expect(problems.isEmpty)
    #expect(Self.texts(trusted) == Self.texts(ProjectKnowledge.base))
    #expect(trusted.defaults.keys.sorted() == ProjectKnowledge.base.defaults.keys.sorted())
    #expect(trusted.citations.keys.sorted() == ProjectKnowledge.base.citations.keys.sorted())
  }

  @Test func `lazily compiled conditions read the same facts`() {
    let (parts, whole) = (Self.conditions(Self.trusted.0), Self.conditions(ProjectKnowledge.base))
    #expect(parts.count == whole.count)
    for (part, whole) in zip(parts, whole) {
      #expect(
        part.referencedFields.map { "\($0.record).\($0.field)" }
          == whole.referencedFields.map { "\($0.record).\($0.field)" }, "\(whole.source)")
    }
  }

  @Test func `an option covers only existing rules about a related subject`() throws {
    let base = ProjectKnowledge.base
    for topic in base.approaches {
      for id in topic.options.flatMap(\.texts.covers) {
        let rule = try #require(base.findings.first { $0.id == id }, "\(topic.id) covers \(id)")
        // A fix can apply to an operation, the data that it writes or its service.
        let pair = [topic.subject, rule.subject]
        #expect(
          rule.subject == topic.subject
            || [[.operation, .data], [.data, .operation], [.operation, .service]].contains(pair),
          "\(topic.id) covers \(id)")
      }
    }
  }

  @Test func `an option's simpler option exists, and no two topics have one ID`() {
    for topic in ProjectKnowledge.base.approaches {
      let named = topic.options.compactMap(\.texts.simpler)
      #expect(Set(named).subtracting(topic.options.map(\.id)) == [], "\(topic.id)")
    }
    for kind in [ProjectKnowledge.base.approaches, ProjectKnowledge.base.outlines] {
      #expect(Set(kind.map(\.id)).count == kind.count)
    }
  }

  @Test func `an outline covers only existing rules and categories`() {
    let base = ProjectKnowledge.base
    let covered = Set(base.outlines.flatMap(\.options).flatMap(\.texts.covers))
    #expect(covered.subtracting(base.findings.map(\.id) + base.categories.map(\.id)) == [])
  }

  /// Loaded as in the executable: not checked again, and compiled on demand.
  private static let trusted = KnowledgeBase.load(
    ProjectKnowledge.files.map { path, file in
      KnowledgeSource(path: path, file: file, compact: YAMLComposer.compose(file).root?.compact)
    }, schema: FactTypes.schema)

  private static func conditions(_ base: KnowledgeBase) -> [Program] {
    var conditions = base.requirements.map(\.when) + base.findings.map(\.when)
    for topic in base.approaches {
      conditions += [topic.when, topic.current].compactMap(\.self)
      for option in topic.options {
        conditions += option.objections.map(\.when)
      }
    }
    for product in base.products { conditions += product.profiles.compactMap(\.when) }
    return conditions
  }

  /// All IDs, conditions and texts, in order.
  private static func texts(_ base: KnowledgeBase) -> [String] {
    var texts = base.requirements.flatMap {
      [$0.id, $0.when.source, "\($0.requires)", $0.why.source]
    }
    for rule in base.findings {
      texts += [rule.id, rule.title, rule.category, rule.severity.rawValue, rule.when.source]
      texts += [rule.message.source, rule.why.source, rule.instead.source]
      texts += rule.points + rule.sources.map { "\($0)" }
    }
    for topic in base.approaches {
      texts += [topic.id, topic.when?.source ?? "", topic.asks?.source ?? ""]
      texts += [topic.current?.source ?? ""]
      for option in topic.options {
        texts += [option.id, option.texts.summary.source] + option.texts.costs.map(\.source)
        texts += option.objections.flatMap { [$0.when.source, $0.why.source] }
      }
    }
    for product in base.products {
      texts += [product.id] + product.settings.flatMap(\.names)
      texts += product.profiles.flatMap { profile in
        [profile.when?.source ?? ""] + profile.set.map { "\($0.fact) \($0.value.source)" }
      }
    }
    return texts + base.questions.map(\.asks.source)
  }
}
