import Analysis
import Markup
import ReportModel
import TextFormatting

/// The open questions, most consequential first.
struct QuestionsSection {
  let builder: ReviewBuilder

  /// How many questions are shown with the consequences of each answer.
  private static let fullLimit = 10
  /// The minimum and maximum number of questions that the short review shows.
  private static let keyLimits = 3...8

  private var analysis: Analysis { builder.analysis }

  /// The number of top questions whose answer could reveal a high-severity or critical finding.
  /// Only the questions that even the short review lists are counted.
  var seriousCount: Int {
    let listed = min(analysis.keyQuestionCount, Self.keyLimits.upperBound)
    return analysis.questions.prefix(listed).count { question in
      question.couldReveal.contains { $0.severity >= .high }
    }
  }

  var questions: ReviewContent.Questions {
    let prose = builder.prose
    let next = QuestionText(builder.report.analysis, prose: prose)
    let full = next.questionLines(Self.fullLimit)
    // List every question that could reveal a serious finding. The JSON report gives the
    // consequences of the answers.
    let short = next.shortQuestionLines(full.count..<max(full.count, analysis.keyQuestionCount))
    let lines = full + short
    let limit = min(
      max(analysis.keyQuestionCount, Self.keyLimits.lowerBound), Self.keyLimits.upperBound)
    let key = zip(next.shortQuestionLines(0..<min(limit, lines.count)), analysis.questions).map {
      $0 + risk($1)
    }
    return .init(
      items: numbered(lines), key: numbered(key),
      further: ReviewContent.omissionNote(analysis.questions.count, shown: lines.count, "question"))
  }

  private func risk(_ question: Question) -> String {
    guard let rule = question.couldReveal.max(by: { $0.severity < $1.severity }) else { return "" }
    let title = English.lowercasingFirst(MarkdownText.fragment(rule.title))
    return " The answer could reveal this finding: *\(title)* (\(rule.severity.rawValue))."
  }

  private func numbered(_ lines: [String]) -> [ReviewContent.Questions.Item] {
    lines.enumerated().map { .init(id: "Q\($0.offset + 1)", text: $0.element) }
  }
}
