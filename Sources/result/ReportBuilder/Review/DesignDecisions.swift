import Analysis
import Design
import Evidence
import Knowledge
import Markup
import ReportModel
import SystemGraph
import SystemModel
import TextFormatting

/// A choice of the target design, with the designs that the search weighed against it.
struct DesignDecision {
  /// The monthly cost of the whole chosen design, for comparison with the alternatives.
  let price: Double
  /// The IDs and the subject names that identify the decision's record.
  let topic: String
  let option: String
  let subjects: [String]
  let title: String
  let chosen: String
  /// The question to decide, followed by the design problems that raise it.
  let context: String
  /// The choice in a sentence or two.
  let summary: String
  var steps: [String] = []
  var benefits: [String] = []
  var consequences: [String] = []
  var alternatives: [Alternative] = []
  /// The indices of the report's benchmarks that support the choice.
  var benchmarks: [Int] = []
  /// The options that lost in a benchmark. They are used only if `alternatives` is empty.
  var variants: [String] = []
  /// How hard the choice is to reverse.
  var weight = Weight.routine

  enum Weight: Int {
    /// The choice of a store, of a protocol that solves a design problem, or of an event transport.
    case store, hardPart, transport
    /// A choice that had alternatives or solves a problem, but can be changed without moving data.
    case reversible
    case routine
  }

  /// The options that were not chosen.
  var options: [ReviewContent.Decision.Option] {
    alternatives.map {
      .init(
        title: $0.summary,
        reason:
          "\($0.reason) That design costs \(dollarText($0.score.cost.total)) a month, against \(dollarText(price))."
      )
    } + variants.map { .init(title: $0, reason: "The benchmarks show its effect.") }
  }
}

/// Divides a target design into decisions.
struct DesignDecisions {
  /// The topic under which the choice of a store is recorded.
  static let storeTopic = "store"
  /// The usual number of decisions that deserve a record. A simple system can have fewer.
  static let limits = 3...6

  let sections: TargetSections
  private let prose: Prose
  private let comparisons: [Comparison]
  private var target: TargetDesign { sections.target }

  init?(_ report: Report) {
    guard report.describesTarget, let sections = TargetSections(report) else { return nil }
    (self.sections, comparisons) = (sections, report.evidence.comparisons)
    prose = Prose(sections.target.analysis)
  }

  /// A proposal's design choices, grouped by pattern. The array is empty for an existing system,
  /// because changes to such a system are reported as findings.
  var patterns: [[TargetDesign.Choice]] {
    target.choices.filter { choice in
      target.isProposal
        && topic(of: choice).map { choice.page != nil || $0.use?.compares == true }
          == true
    }.groups { [$0.topic, $0.id] }
  }

  /// The decisions that are hard to reverse, with the hardest first.
  var key: [DesignDecision] {
    let stores = target.stores.map(decision(for:)).filter { $0.weight == .store }
    let others = patterns.compactMap(decision(for:)).filter { $0.weight != .routine }
      .sorted { $0.weight.rawValue < $1.weight.rawValue }
    let lasting = others.filter { $0.weight != .reversible }
    // Limit the store decisions, to leave room for other decisions that are hard to reverse.
    let room = max(Self.limits.lowerBound, Self.limits.upperBound - lasting.count)
    let all = stores.prefix(room) + others
    let count = max(stores.count + lasting.count, Self.limits.lowerBound)
    return Array(all.prefix(min(count, Self.limits.upperBound)))
  }

  private func topic(of choice: TargetDesign.Choice) -> DecisionTopic? {
    target.analysis.knowledge.topics.first { $0.id == choice.topic }
  }

  // MARK: Stores

  func decision(for store: TargetDesign.NewStore) -> DesignDecision {
    let own = target.choices.filter { $0.path == ["stores", store.name] }
    let node = target.analysis.facts.graph.store(store.name)
    // Record the partition keys with the store, because they are equally hard to change.
    let keys = (node?.data ?? []).filter { $0.home === node }.groups { $0.value.key?.value }
      .compactMap { alike in
        alike[0].value.key.map {
          "Key \(Phrasing.joined(alike.map { MarkdownText.code($0.name) })) by \(MarkdownText.code($0.value))."
        }
      }
    let price = target.score.cost.lines.first { $0.name == store.name }.map {
      "\(MarkdownText.code(store.name)) costs \(CostEstimate.rangeText($0.dollars)) a month\($0.isProxy ? " at the price of comparable cloud machines" : "")"
        + ($0.sizing.isEmpty ? "." : ", for \(English.lowercasingFirst($0.sizing)).")
    }
    return DesignDecision(
      price: target.score.cost.total,
      topic: Self.storeTopic, option: "\(store.archetype)-\(store.layout)", subjects: [store.name],
      title: "Store \(store.purpose): \(store.title)", chosen: Phrasing.capitalized(store.title),
      context: "Which store should the system use \(store.purpose)?",
      summary: "Create \(MarkdownText.code(store.name)) as \(store.summary).",
      steps: keys + store.notes, benefits: [store.reason].filter { !$0.isEmpty },
      consequences: [price].compactMap(\.self) + own.flatMap(\.caveats) + Self.toConfirm(own),
      alternatives: alternatives(to: store),
      benchmarks: comparisons.indices.filter { comparisons[$0].subject == store.name },
      weight: store.items.isEmpty ? .routine : .store)
  }

  private func alternatives(to store: TargetDesign.NewStore) -> [Alternative] {
    target.alternatives.filter { $0.options.isEmpty && $0.store == store.name }
  }

  // MARK: Patterns

  /// Builds one decision from the choices that apply the same option to different subjects.
  func decision(for choices: [TargetDesign.Choice]) -> DesignDecision? {
    guard let first = choices.first, let topic = topic(of: first),
      let option = topic.options.first(where: { $0.id == first.id })
    else { return nil }
    let facts = target.analysis.facts
    let subject = facts.all(topic.subject).first {
      topic.subject == .system || $0.name == first.subject
    }
    guard let bindings = subject.map(facts.bindings) else { return nil }
    let names = choices.filter { $0.path.count == 2 }.map { MarkdownText.code($0.subject) }
    let isTransport = topic.use?.stage == .events
    let brokers = target.stores.filter {
      isTransport && facts.graph.store($0.name)?.role == .broker
    }
    let rivals =
      target.alternatives.filter { other in
        other.options.contains { own in
          own.topic == topic.id && (names.isEmpty || choices.contains { $0.subject == own.subject })
        }
      } + brokers.flatMap(alternatives(to:))
    let problems = unique(choices.compactMap(\.problem))
    let chosen =
      MarkdownText.fragment(first.title)
      + (brokers.isEmpty ? "" : ", with \(Phrasing.joined(brokers.map(\.title)))")
    let isReversible = [.reads, .workers, .recovery].contains(topic.use?.stage)
    let benchmarks = comparisons.indices.filter { index in
      choices.contains {
        comparisons[index].topic.decisions.contains($0.topic)
          && $0.subject == comparisons[index].subject
      }
    }
    let variants = benchmarks.prefix(rivals.isEmpty ? 1 : 0).flatMap { comparisons[$0].rows }
      .filter { !$0.isChosen }.map { MarkdownText.inline($0.title) }
    return DesignDecision(
      price: target.score.cost.total,
      topic: topic.id, option: first.id, subjects: choices.map(\.subject),
      title: chosen + (names.isEmpty ? "" : " for \(Phrasing.subjects(names, limit: 4) { $0 })"),
      chosen: chosen, context: Self.joined([prose.full(topic.asks, bindings)] + problems),
      summary: prose.full(option.summary, bindings),
      steps: brokers.map { decision(for: $0).summary } + BuildSteps(sections).notes(of: choices),
      consequences: unique(choices.flatMap(\.caveats)) + Self.toConfirm(choices)
        + unique(choices.flatMap { $0.outline?.decisions ?? [] }).map {
          "To decide: \(English.lowercasingFirst($0))"
        },
      alternatives: rivals, benchmarks: benchmarks, variants: variants,
      weight: isTransport
        ? .transport
        : !problems.isEmpty && !isReversible
          ? .hardPart : problems.isEmpty && rivals.isEmpty ? .routine : .reversible)
  }

  // MARK: Other topics

  /// Builds the decision for a topic that needed no design search. The knowledge base's reasons for
  /// the option are omitted, because their wording assumes an existing system.
  func decision(for group: DecisionGroup) -> DesignDecision {
    let bindings = target.analysis.facts.bindings(group.decisions[0].subject)
    let chosen = MarkdownText.fragment(group.option.title)
    return DesignDecision(
      price: target.score.cost.total,
      topic: group.topic.id, option: group.option.id, subjects: group.decisions.map(\.subject.name),
      title:
        "\(MarkdownText.fragment(group.topic.title)) for \(group.subjectNames): \(English.lowercasingFirst(chosen))",
      chosen: chosen, context: prose.full(group.topic.asks, bindings),
      summary: prose.full(group.option.summary, bindings),
      consequences: group.option.costs.map { prose.full($0, bindings) })
  }

  private static func toConfirm(_ choices: [TargetDesign.Choice]) -> [String] {
    unique(choices.flatMap(\.assumptions)).map { "Confirm: \(English.lowercasingFirst($0))" }
  }

  private static func joined(_ sentences: [String]) -> String {
    sentences.filter { !$0.isEmpty }.joined(separator: " ")
  }
}
