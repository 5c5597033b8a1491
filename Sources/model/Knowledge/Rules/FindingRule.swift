import SystemModel
import Diagnostics
import Expressions
import Parallel

/// A rule that detects a problem in a design.
///
/// The rule's condition is evaluated for every subject, and its text is loaded only if the
/// condition holds.
public final class FindingRule: KnowledgeEntry {
  public let id: String
  public let severity: Severity
  package let subject: SubjectKind
  package let when: Program
  /// Specs that must and must not trigger the rule.
  package let examples: RuleExamples
  package let location: SourceLocation
  /// Whether the model checker reports this rule's findings. If so, `when` is always false.
  package let isSearched: Bool
  /// The requirements that this rule is the fallback for. If one of them is "not met" and no more
  /// specific rule reports the cause, this rule reports the failure.
  package let reports: [RequirementKind]
  private let texts: Once<Texts>
  /// The kind of violation that a finding reports. Its texts override those of the rule.
  private let kind: SearchKind?
  /// The IDs of other rules that describe the same violation.
  private let aliases: [String]

  init(
    id: String, severity: Severity, subject: SubjectKind, when: Program, examples: RuleExamples,
    location: SourceLocation, isSearched: Bool, reports: [RequirementKind], texts: Once<Texts>,
    kind: SearchKind? = nil, aliases: [String] = []
  ) {
    self.id = id
    self.severity = severity
    self.subject = subject
    self.when = when
    self.examples = examples
    self.location = location
    self.isSearched = isSearched
    self.reports = reports
    self.texts = texts
    self.kind = kind
    self.aliases = aliases
  }

  /// Returns a variant of the rule for a violation that the model checker found.
  package func variant(severity: Severity, kind: SearchKind? = nil, aliases: [String] = [])
    -> FindingRule
  {
    FindingRule(
      id: id, severity: severity, subject: subject, when: when, examples: examples,
      location: location, isSearched: isSearched, reports: reports, texts: texts,
      kind: kind ?? self.kind,
      aliases: self.aliases + aliases)
  }

  /// A kind of violation that the model checker distinguishes.
  package struct SearchKind: Sendable {
    package let id: String
    package let title: String
    package let category: String
    /// The IDs of other rules that report the same problem.
    package let describedBy: [String]
    let why: TextTemplate?
    let instead: TextTemplate?
  }

  /// The kinds of violation that the rule reports. The list is empty unless `isSearched` is true.
  package var searchKinds: [SearchKind] { texts.value.searchKinds }
  /// The model-checked properties, such as `atomicity`, that refute a finding of this rule if they
  /// hold for its subject.
  package var refutedBy: [String] { texts.value.refutedBy }
  /// The condition under which `refutedBy` applies, or `nil` if it always applies.
  package var refutedIf: Program? { texts.value.refutedIf }

  public var title: String { kind?.title ?? texts.value.title }
  /// The ID of a `FindingCategory`.
  public var category: String { kind?.category ?? texts.value.category }
  /// The root cause that the rule's fix removes, followed by any other causes. Removing one of the
  /// others also resolves the finding.
  package var causes: [String] { texts.value.causes }
  /// Whether the rule reports a gap in the analysis rather than a problem in the design.
  package var isAnalysisGap: Bool { causes.contains("not-analyzed") }
  /// The condition under which the problem occurs without any rare event. If it holds, the finding
  /// ranks higher.
  package var pressing: Program? { texts.value.pressing }
  /// The user impact, which overrides the category's impact statement (see `KnowledgeBase.harm`).
  package var harm: TextTemplate? { texts.value.harm }
  /// The problem, in one sentence.
  package var message: TextTemplate { texts.value.message }
  /// The explanation shown to the user.
  package var why: TextTemplate { kind?.why ?? texts.value.why }
  /// The advice on what to do instead, in prose.
  package var instead: TextTemplate { kind?.instead ?? texts.value.instead }
  /// A caveat to show with the fix, even if concrete settings replace the text of the fix. The
  /// caveat can be empty.
  package var caution: TextTemplate? { texts.value.caution }
  /// When the finding can be ignored.
  package var except: TextTemplate? { texts.value.except }
  /// The fact paths that the finding points to, such as `store.failover.fencing`. Defaults to the
  /// subject.
  package var points: [String] { texts.value.points }
  package var sources: [Source] { texts.value.sources }
  /// The scenario that demonstrates the problem.
  package var counterexample: String? { texts.value.counterexample }
  /// The IDs of older rules that this one replaces. Baselines and accepted risks may still use
  /// them.
  package var formerly: [String] { texts.value.formerly + aliases }
  /// The categories of more informative findings that suppress this rule's finding.
  ///
  /// A suppressing finding must be about the same subject or one of its dependencies. It must come
  /// from a rule whose own `unlessFound` is empty, and whose severity is at least the lower of
  /// medium and this rule's severity.
  package var unlessFound: [String] { texts.value.unlessFound }
  /// Overrides `FindingCategory.threatens` for this rule's findings.
  var threatens: [RequirementKind]? { texts.value.threatens }
  /// For a threatened requirement, the condition on an operation under which a finding leaves it intact.
  package var spares: [RequirementKind: Program] { texts.value.spares }
  /// The failure that the rule is about. Its findings leave the results for other failures intact.
  package var failure: Loss? { texts.value.failure }
  /// The description of the conflict, if the rule reports conflicting requirements.
  package var conflict: ConflictText? { texts.value.conflict }

  /// The lazily loaded text. The rule's properties document each field.
  final class Texts: Sendable {
    let title: String
    let category: String
    let causes: [String]
    let pressing: Program?
    let harm: TextTemplate?
    let message: TextTemplate
    let why: TextTemplate
    let instead: TextTemplate
    let caution: TextTemplate?
    let except: TextTemplate?
    let points: [String]
    let sources: [Source]
    let counterexample: String?
    let formerly: [String]
    let unlessFound: [String]
    let conflict: ConflictText?
    let searchKinds: [SearchKind]
    let refutedBy: [String]
    let refutedIf: Program?
    let threatens: [RequirementKind]?
    let spares: [RequirementKind: Program]
    let failure: Loss?

    init(
      title: String, category: String, causes: [String], pressing: Program?, harm: TextTemplate?,
      message: TextTemplate,
      why: TextTemplate, instead: TextTemplate, caution: TextTemplate?, except: TextTemplate?,
      points: [String],
      sources: [Source],
      counterexample: String?, formerly: [String], unlessFound: [String],
      conflict: ConflictText?, searchKinds: [SearchKind], refutedBy: [String], refutedIf: Program?,
      threatens: [RequirementKind]?, spares: [RequirementKind: Program], failure: Loss?
    ) {
      self.title = title
      self.category = category
      self.causes = causes
      self.pressing = pressing
      self.harm = harm
      self.message = message
      self.why = why
      self.instead = instead
      self.caution = caution
      self.except = except
      self.points = points
      self.sources = sources
      self.counterexample = counterexample
      self.formerly = formerly
      self.unlessFound = unlessFound
      self.conflict = conflict
      self.searchKinds = searchKinds
      self.refutedBy = refutedBy
      self.refutedIf = refutedIf
      self.threatens = threatens
      self.spares = spares
      self.failure = failure
    }
  }
}

/// Requirements that cannot all be met, and every minimal way to resolve the conflict.
package struct ConflictText: Sendable {
  /// Fact paths of the requirements, such as `operation.requirements.staleness`.
  package let between: [String]
  package let relaxations: [Relaxation]
  /// The resolutions in `relaxations`, with their preconditions and costs.
  package let options: [RemedyOption]
  /// The title to show for the conflict instead of the rule's title. Likewise, `because` replaces
  /// the finding's message. Reports merge conflicts with the same title into one decision.
  package let title: TextTemplate?
  package let because: TextTemplate?
  /// The rules and categories whose findings about the same subject follow from the conflict.
  package let explains: [String]

  /// A resolution that drops or weakens one requirement.
  package struct Relaxation: Sendable {
    /// A description of the requirement that is dropped or weakened, and of the resulting benefit.
    package let to: TextTemplate
    /// The priority that this resolution serves.
    package let favours: String
    /// The resulting behavior during a network partition; `nil` if partitions are irrelevant.
    package let stance: CAPChoice?
  }
}

/// One of the fixed categories of findings.
package struct FindingCategory: Sendable {
  package let id: String
  /// The definition shown to the user.
  package let meaning: String
  /// The minimum severity at which a finding indicates a missing guarantee, or `nil` if no finding
  /// in this category does. The `diff` command applies this threshold to findings that are new or
  /// have become more severe.
  package let guarantee: Severity?
  /// The role (store or coordination) whose product determines this guarantee; `nil` if the
  /// guarantee does not depend on a product.
  package let givenBy: SubjectKind?
  /// The category's impact, if reports treat the category specially.
  package let harm: SpecialImpact?
  /// Whether the category applies to almost any system. If so, reports group its findings with
  /// similar ones.
  package let isUsual: Bool
  /// The requirements that a finding in this category prevents from being reported as met.
  package var threatens: [RequirementKind] = []
  /// The kind of flaw that a finding counts as when designs are compared, or `nil` if it counts
  /// only through the requirements that it affects.
  package var flaw: Flaw?
  /// Whether the category's rules examine an operation's steps. Their findings are dropped for a
  /// blueprint's operations, which describe only the protocol's load.
  package var isAboutProtocol = false

  package enum Flaw: String, Sendable, CaseIterable {
    /// The design breaks a constraint or cannot be deployed.
    case forbidden
    case incorrect, overloaded
  }

  /// An impact that reports treat specially.
  package enum SpecialImpact: String, Sendable, CaseIterable {
    /// Acknowledged writes can be lost.
    case lostWrites = "lost-writes"
    /// Split brain: both sides of a network partition accept writes, and one side's writes are
    /// discarded.
    case twoLeaders = "two-leaders"
    /// Nothing fails: a target is unattainable, or the design provides more than is required.
    case noFailure = "no-failure"
  }
}
