import Adviser
import Algorithms
import Knowledge
import Markup
import ReportModel
import SystemGraph
import SystemModel
import TextFormatting

/// Selects and orders the options' texts for the sections of a report. It writes no sentence of its own
/// about a design.
package struct AdviceReport: Sendable {
  /// How many decisions lead, and how many forks and tests the default report prints.
  private static let limits = (leads: 2, forks: 3, tests: 3)

  private let advice: SystemAdvice
  private let isFull: Bool
  /// The question that the user's `problem` names most often.
  private let asked: DesignTopic?
  /// The decisions, most important first.
  package let ranked: [Decision]
  private let leading: [Passage]
  private let forks: [Passage]

  package init(_ advice: SystemAdvice, isFull: Bool = false) {
    (self.advice, self.isFull) = (advice, isFull)
    let replies = advice.decisions.filter { $0.choice.paragraphs[.reply] != nil }
    let asked = grouped(replies.compactMap(\.question)) { $0 }
      .max { $0.members.count < $1.members.count }?.key
    func rank(_ decision: Decision) -> Int {
      decision.choice.rank + (asked != nil && decision.question == asked ? 100 : 0)
    }
    self.asked = asked
    ranked = advice.decisions.sorted { rank($0) > rank($1) }
    // Only the asked question can lead twice, and then with another option.
    let candidates = advice.passages(.lead, of: ranked).uniqued { lead -> [String?] in
      let question = lead.first.question
      return [question?.rawValue, question != nil && question == asked ? lead.first.option : nil]
    }
    leading = Array(candidates.prefix(Self.limits.leads))
    forks = Array(
      advice.passages(of: ranked) { [$0.fork?.text] }.prefix(isFull ? .max : Self.limits.forks))
  }

  /// The benchmarks of the decisions, and how many of them a report has: that of a leading decision,
  /// and one more on a question that the user's `problem` names.
  var benchmarks: (all: [BenchmarkRequest], reported: Int) {
    let named = Set(advice.decisions.filter { $0.choice.paragraphs[.reply] != nil }.map(\.question))
    let measured = (leading.map(\.first) + ranked.uniqued { [$0.topic, $0.option] }).compactMap {
      decision in
      advice.benchmark(of: decision).map { (decision: decision, request: $0) }
    }
    let first = measured.prefix(1).filter { pair in
      leading.contains { $0.first.id == pair.decision.id }
    }
    let second = measured.first {
      named.contains($0.decision.question) && $0.request.fault != first.first?.request.fault
    }
    let reported = first + [second].compactMap(\.self)
    let all = (reported + measured).map(\.request).uniqued {
      [$0.fault.rawValue, $0.options[1].rawValue]
    }
    return (all, reported.count)
  }

  /// The first sentences of the report.
  var leads: [String] { leading.map(\.text) }

  var sections: ReportedAdvice {
    var sections = ReportedAdvice()
    sections.context = [prose(texts(.context) + texts(.assumption))]
    sections.reasons = [prose(texts(.reply) + texts(.why, of: explained))].filter { !$0.isEmpty }
    (sections.decisions, sections.requirements) = (decisionRows, requirementRows)
    (sections.steps, sections.tradeOffs) = (steps.map(\.text), tradeOffs)
    (sections.failures, sections.nextSteps) = (failures, nextSteps)
    sections.omissions = prose(omissions)
    return sections
  }

  private func texts(_ paragraph: Paragraph, of decisions: [Decision]? = nil) -> [String] {
    advice.passages(paragraph, of: decisions ?? advice.decisions).map(\.text)
  }

  private func prose(_ sentences: [String]) -> String { sentences.joined(separator: " ") }

  /// The decisions whose reasons and costs are printed: the leading ones, and those about the system.
  private var explained: [Decision] {
    isFull
      ? ranked
      : leading.flatMap(\.decisions)
        + advice.decisions.filter { $0.isAboutSystem || $0.table.isCustom }
  }

  /// The decisions that have a row in the table, by question, starting with the one that was asked.
  var answered: [Decision] {
    let order = DesignTopic.asked.sorted { $0 == asked && $1 != asked } + [nil]
    return order.flatMap { question in
      advice.decisions.filter {
        $0.question == question && $0.choice.paragraphs[.answer] != nil
          && ($0.table.isCustom || question != nil && advice.fact(of: $0) != nil)
      }
    }
  }

  private var decisionRows: [[String]] {
    grouped(answered, by: \.heading).flatMap { heading, decisions in
      advice.passages(.answer, of: decisions).map { answer in
        let facts = unique(answer.decisions.compactMap(advice.fact)).prefix(2)
        return [
          heading, advice.names(of: answer.decisions), answer.text, facts.joined(separator: "; "),
        ]
      }
    }
  }

  private var requirementRows: [[String]] {
    let all = advice.requirements
    let statuses = Dictionary(grouping: all, by: \.kind).mapValues { Set($0.map(\.status)).count }
    return RequirementCoverage.Status.allCases.flatMap { status in
      let kinds = grouped(all.filter { $0.status == status }, by: \.kind).map { kind, results in
        // Name the subjects only if they are exceptions to the requirement's result elsewhere.
        let isException = statuses[kind] != 1 && status != .toImplement
        let subjects = isException ? results.compactMap(\.subject) : []
        let names = Phrasing.subjects(subjects, limit: 2, style: MarkdownText.code)
        let mechanisms = advice.passages(.answer, of: results.flatMap(\.decisions)).map(\.text)
        return (
          name: MarkdownText.code(kind.rawValue) + (subjects.isEmpty ? "" : " of \(names)"),
          mechanism: status == .toImplement ? unique(mechanisms).joined(separator: "; ") : ""
        )
      }
      return grouped(kinds, by: \.mechanism).map { mechanism, members in
        let text = [.notMet: "See the conflicts below", .notVerified: "None"][status] ?? mechanism
        return [members.map(\.name).joined(separator: ", "), status.rawValue, text]
      }
    }
  }

  /// The steps in the order of the tables, with those of the asked question first.
  var steps: [Passage] {
    let printed = Set(forks.flatMap(\.decisions).map(\.id))
    let ordered = advice.decisions.sorted {
      asked != nil && $0.question == asked && $1.question != asked
    }
    return advice.passages(of: ordered) { decision in
      let fork = printed.contains(decision.id) ? decision.fork?.text : decision.fork?.assumption
      return [decision.choice.paragraphs[.step], fork]
    }
  }

  private var tradeOffs: [String] {
    let all = texts(.conflict, of: ranked) + texts(.gap, of: ranked) + texts(.cost, of: explained)
    return all.isEmpty ? Array(texts(.cost, of: ranked).prefix(1)) : all
  }

  private var failures: [ReportedAdvice.Failure] {
    ChecklistFailure.allCases.map { failure in
      // An option of rank 0 answers for any design. Two failures affect operations and data
      // differently, so they get two answers.
      let all = advice.passages(of: ranked) { [$0.choice.failures[failure]] }
      let specific = all.filter { !($0.first.isAboutSystem && $0.first.choice.rank == 0) }
      let shown = (specific.isEmpty ? all : specific).prefix(
        [.partition, .leader].contains(failure) ? 2 : 1)
      return .init(
        item: failure.item, title: failure.title, answer: prose(shown.map(\.text)),
        isSpecific: !specific.isEmpty)
    }
  }

  private var nextSteps: [String] {
    let keys = unique(forks.compactMap(\.first.openKey)).map(MarkdownText.code)
    let tests = advice.passages(.test, of: ranked).uniqued { $0.first.option }
    return (keys.isEmpty ? [] : ["Settle the open choices by stating \(English.list(keys))."])
      + tests.prefix(isFull ? .max : Self.limits.tests).map(\.text)
  }

  private var omissions: [String] {
    // A key that is stated in several places is named once, without its path.
    let keys = grouped(advice.unaddressedKeys) { $0.last! }.map { key, paths in
      MarkdownText.code(paths.count == 1 ? paths[0].joined(separator: ".") : key)
    }
    return texts(.leaves) + (keys.isEmpty ? [] : ["Keys not addressed: \(English.list(keys))."])
  }
}

extension DesignTopic {
  /// The eight questions, in the order of the advice.
  package static let asked: [DesignTopic?] = [
    .consistency, .partitions, .replication, .transactions, .election, .clocks, .conflicts,
    .detection,
  ]

  package var question: String {
    switch self {
    case .partitions: "CP or AP"
    case .election: "Leader election"
    case .detection: "Failure detection"
    default: English.capitalized(rawValue)
    }
  }
}

extension Decision {
  /// The question that it answers, or the title of the user's own table.
  var heading: String { question?.question ?? MarkdownText.fragment(table.title) }
}

extension ChecklistFailure {
  fileprivate var title: String {
    switch self {
    case .leader: "Leader failure"
    case .restart: "Full restart"
    default: English.capitalized(rawValue.replacing("-", with: " "))
    }
  }
}
