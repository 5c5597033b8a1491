import SystemGraph
import TextFormatting

/// Whether and how a design meets a need of the spec, such as a requirement or an invariant.
package struct Answer: Sendable {
  /// Whether the need is met, from best to worst.
  package enum Status: String, Sendable, CaseIterable {
    case met
    case metIf = "met-if"
    case yoursToBuild = "yours-to-build"
    case notDesigned = "not-designed"
    case missed

    package init(_ status: Conclusion.Status) {
      switch status {
      case .met: self = .met
      case .metIf: self = .metIf
      case .notShown: self = .notDesigned
      case .notMet: self = .missed
      }
    }

    var rank: Int { Self.allCases.firstIndex(of: self)! }
  }

  package let status: Status
  /// The explanation of the status, as sentences: a mechanism, an estimate or a reason.
  package var how: String
  /// Further explanations, for operations that have the same status for a different reason.
  package var others: [String] = []
  /// Breaks ties between answers with the same status. Larger is worse.
  var figure = 0.0

  static func met(_ how: String, figure: Double = 0) -> Answer {
    .init(status: .met, how: how, figure: figure)
  }
  static func yours(_ how: String) -> Answer { .init(status: .yoursToBuild, how: how) }
  static func missed(_ how: String, figure: Double = 0) -> Answer {
    .init(status: .missed, how: how, figure: figure)
  }
  static func notDesigned(_ how: String) -> Answer { .init(status: .notDesigned, how: how) }
}

extension Answer {
  package init(_ conclusion: Conclusion) {
    let status = Status(conclusion.status)
    let reason = (status == .metIf ? "it holds if " : "") + conclusion.reason
    let sentence = reason.hasPrefix("dsdesign") ? reason : English.capitalized(reason)
    self.init(status: status, how: sentence + ".", figure: conclusion.ratio)
  }

  /// The worst answer, with the operations that it applies to. In a tie, the first answer is used.
  package static func worst(of answers: [(name: String, answer: Answer)]) -> Answer? {
    answers.map(\.answer).max { ($0.status.rank, $0.figure) < ($1.status.rank, $1.figure) }?.naming(
      among: answers)
  }

  /// Adds the names of the affected operations to the explanation, unless it applies to all.
  package func naming(among answers: [(name: String, answer: Answer)]) -> Answer {
    let same = answers.filter { $0.answer.how == how }.map(\.name)
    guard same.count < answers.count, let names = codes(unique(same)) else { return self }
    var named = self
    func addressed(_ how: String, to names: String) -> String {
      how.contains(names) ? how : "For \(names), \(English.lowercasingFirst(how))"
    }
    if status == .met {
      named.how =
        addressed(how, to: names) + (figure > 0 ? " The other operations do at least as well." : "")
      return named
    }
    named.how = addressed(how, to: names)
    let others = answers.filter { $0.answer.status == status && $0.answer.how != how }
    named.others = others.groups(by: \.answer.how).map {
      addressed($0[0].answer.how, to: codes(unique($0.map(\.name))) ?? "")
    }
    return named
  }
}
